import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../process/folders.ts'

import { decodeFrame, hexDecode, type Side, type Summary } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { runWith } from '../testing/fake-io.ts'

const FOLDER = 'codec/testdata/captures'
const capture = (name: string): Buffer => readFileSync(`${FOLDER}/${name}.pcap.gz`)
const summaryOf = async (input: Uint8Array): Promise<Summary> =>
  JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary
/** Warnings and errors, and their effects. */
const serious = ({ findings }: Summary) =>
  findings.filter(
    ({ severity, cause }) =>
      findings.some(({ id, severity }) => id === cause && severity !== 'info') || severity !== 'info',
  )

interface Line {
  stream: number
  n: number | null
  dir: Side
  apiKey: number
  version: number
  hex: string
}

const linesOf = async (input: Uint8Array, ...options: readonly string[]): Promise<Line[]> =>
  (await runWith(['frames', '-f', 'jsonl', ...options], input)).out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Line)

const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(
    listFolder(`${FOLDER}/findings`).map((file) => [`findings/${file.replace('.pcap.gz', '')}`, [file.split('.')[0]!]]),
  ),
  // Its third-party broker leaves ThrottleTimeMs out of DeleteTopics v1.
  'sarama-versions': ['malformed-frame'],
  'findings/healthy': [],
  'findings/retries': ['error-response', 'retries'],
  // Its producer sends the refused batch twice more.
  'findings/wrong-crc': ['wrong-crc', 'retries'],

  'consumer/rebalance-loop': ['poll-interval-exceeded', 'rebalance-loop', 'read-again'],
  'consumer/unreachable-address': ['advertised-listener-unreachable'],
  'consumer/unreachable-host': ['advertised-listener-unreachable'],
}

describe('recordings', () => {
  it.each(Object.entries(EXPECTED))('%s has only %j, each with its frame and field', async (name, codes) => {
    const findings = serious(await summaryOf(capture(name)))
    expect(findings.map(({ code }) => code)).toEqual(codes)
    for (const { frames, path, filter } of findings.filter(({ code }) => code !== 'tls-to-plaintext')) {
      const lines = await linesOf(capture(name), `--filter=${filter!}`)
      const { dir, apiKey, version, hex } = lines.find(
        ({ stream, n }) => stream === frames[0]!.stream && n === frames[0]!.n,
      )!
      const layout = decodeFrame(hexDecode(hex)!, { side: dir, apiKey, version })
      expect(layout.row(path!) >= 0 || layout.problems.some((problem) => problem.path === path), path!).toBe(true)
    }
  })

  it.each([
    ...[
      'java-client',
      'kafka-python-xerial',
      'kafkajs-admin-txn',
      'kafkajs-session',
      'kcat-0.9-0.10',
      'kcat-group-sll',
    ],
    ...['kcat-midstream', 'kcat-produce-codecs', 'kcat-snaplen192', 'kcat-tls-opaque', 'midstream-cut'],
    ...['sasl-authenticate', 'sasl-raw-tokens', 'clients/json-schema', 'clients/new-protocol-rebalance'],
  ])('%s is healthy', async (name) => {
    expect(serious(await summaryOf(capture(name)))).toEqual([])
  })
})

it('judges a wait that the capture cuts short by its length so far', async () => {
  expect((await summaryOf(capture('consumer/open-transaction'))).findings).toMatchObject([
    {
      code: 'open-transaction',
      severity: 'info',
      outcome: 'open',
      message: expect.stringContaining('waited 4.6 s') as string,
    },
  ])
})

it('names seven failing clients of one broker', async () => {
  const { findings, brokers } = await summaryOf(capture('clients/failing-clients'))
  expect(findings.map(({ client, code, count }) => `${client} ${code} ${String(count)}`)).toEqual([
    'wrong-password sasl-failed 1',
    'no-sasl sasl-required 1',
    'no-tls tls-required 1',
    '127.0.0.1 tls-to-plaintext 1',
    'sasl-to-plain sasl-not-enabled 1',
    'old unsupported-version 4',
    'no-key error-response 1',
    'old retries 3',
  ])
  expect(findings.at(-1)).toMatchObject({ severity: 'info', cause: findings[5]!.id })
  expect(findings.at(-2)!.message).toContain('Compacted topic cannot accept message without key')
  expect(brokers).toMatchObject([
    { id: 1, errors: 9, addresses: ['127.0.0.1:27092', '127.0.0.1:27093', '127.0.0.1:27094'] },
  ])
})

it.each(['jsonl', 'pcapng'])('finds the same in a capture saved as %s; JSON Lines have only frames', async (format) => {
  const input = capture('clients/failing-clients')
  const [original, saved] = [
    await summaryOf(input),
    await summaryOf((await runWith(['frames', '-f', format], input)).bytes),
  ]
  expect(saved.findings.map(({ message }) => message)).toEqual(
    original.findings.flatMap(({ message, filter }) => (filter === null && format === 'jsonl' ? [] : message)),
  )
  expect(saved.clients).toEqual(original.clients)
})

it('counts a loss with acks=0 as an error, and a first join as none', async () => {
  const { findings, clients } = await summaryOf(capture('clients/acks0-lost'))
  expect(findings[0]!.message).toContain('checkout likely lost at least 1 record')
  expect(clients).toMatchObject([{ id: 'checkout', errors: 1 }])
  expect((await summaryOf(capture('clients/json-schema'))).brokers).toMatchObject([{ errors: 0 }])
})

it('shows who causes the load', async () => {
  const { findings, clients, apis } = await summaryOf(capture('clients/load'))
  expect(findings).toMatchObject([{ code: 'small-batches', client: 'chatty', count: 150 }])
  expect(clients).toMatchObject([
    { id: 'chatty', software: 'kgo', version: 'v1.22.4', records: 150, recordsPerBatch: 1, compressionRatio: 1 },
    { id: 'packed', records: 1500, compressionRatio: expect.closeTo(7.7, 1) as number },
    { id: 'bulk', records: 600 },
  ])
  expect(apis[0]).toMatchObject({ name: 'Produce', requests: 165, requestBytes: 40_719 + 95_201 + 31_436 })
})

it('recognises retries with new timestamps', async () => {
  expect((await summaryOf(capture('clients/kafka-go-retries'))).findings).toMatchObject([
    { code: 'error-response', severity: 'info', outcome: 'recovered' },
    { code: 'retries', count: 5, cause: 'error-response-1' },
  ])
})

it('follows partitions under both group protocols', async () => {
  const periods = async (input: Uint8Array) =>
    (await summaryOf(input)).groups[0]!.assignments.map(
      ({ client, topics, to }) => `${client} ${topics[0]?.partitions.join() ?? '-'} ${to!.toFixed(1)}`,
    )
  const input = capture('clients/new-protocol-rebalance')
  expect(await periods(input)).toEqual(['first 0,1 5.1', 'second - 5.3', 'first 0 5.4', 'second 1 5.5'])
  expect(await periods(readFileSync('public/captures/samples/rebalance.pcap'))).toEqual([
    'shipping-1 0,1,2 4.1',
    'shipping-2 2 5.2',
    'shipping-1 0,1 5.6',
    'shipping-1 0,1,2 7.1',
  ])
  expect((await runWith(['frames', '--filter=rebalance'], input)).out).toContain('Part of a rebalance of click-readers')
  expect((await runWith(['frames', '--filter=coordinator || is:no-response'], input)).out).toBe('')
})

it('adds client, topics, records, errors and latency to JSON Lines', async () => {
  expect(await linesOf(capture('clients/failing-clients'), '--filter=Produce error')).toMatchObject([
    { clientId: 'no-key', topics: ['compacted'], records: 1, errors: [], latencyMs: null },
    { clientId: 'no-key', errors: [{ code: 87, name: 'INVALID_RECORD' }], latencyMs: 5.004 },
  ])
})

it.each([
  ['clients/acks0-lost', [], 0],
  ['clients/acks0-lost', ['--fail-on=warning'], 1],
  ['clients/load', ['--fail-on=error'], 0],
  ['clients/load', ['--fail-on=warning'], 1],
  ['clients/load', ['--fail-on=never'], 2],
  ['kcat-tls-opaque', [], 0],
  ['kcat-tls-opaque', ['--fail-on=warning'], 1],
])('%s with %j exits with %i', async (name, options, status) => {
  expect((await runWith(['summary', ...options], capture(name))).status).toBe(status)
})

it('summarises a capture without packets, but refuses what is no capture', async () => {
  expect(await runWith(['summary'], pcapFile([]))).toMatchObject({
    status: 0,
    out: '0 requests, 0 clients, 0 brokers\n\nNothing was checked: the input has no readable Kafka request.\n',
  })
  expect((await runWith(['summary'], 'Dear all, see you tomorrow.')).status).toBe(1)
})

it.each(['java-client', 'clients/failing-clients'])(
  'has sound figures for %s with random bytes changed',
  async (name) => {
    const whole = gunzipSync(capture(name))
    const changes = fc.array(fc.tuple(fc.integer({ min: 40, max: whole.length - 1 }), fc.nat(255)), {
      minLength: 150,
      maxLength: 150,
    })
    const property = fc.property(fc.noBias(fc.noShrink(changes)), async (all) => {
      const bytes = new Uint8Array(whole)
      for (const [at, byte] of all) bytes[at] = byte
      const { out } = await runWith(['summary'], bytes)
      expect(out).toMatch(/^\d+ requests/)
      expect(out).not.toMatch(/NaN|undefined|Infinity/)
    })
    await fc.assert(property, { numRuns: sweep(20) })
  },
)
