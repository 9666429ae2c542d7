/** `encode` and `send` never complete a truncated frame, and never join the two sides of a gap. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { decodeRequest, hexEncode, toKafkaJson, valueOf, type Value } from '../../../codec/index.ts'
import { seededPick } from '../../../codec/testdata/diagnosis-trials.ts'
import { xxd } from '../../../codec/testdata/paste/dump-writers.ts'
import { RECORDED } from '../../../codec/testdata/recorded-frames.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { pcapFile } from '../../../codec/testdata/traffic/files.ts'
import { scripted, toPackets } from '../../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../../testing/fake-io.ts'
import { requestOf, type ScriptedBroker, startScriptedBroker } from '../../testing/scripted-broker.ts'

const SEED = Number(process.env.TEST_SEED ?? 1 + Math.floor(Math.random() * 1e6))
const ROW_BYTES = 16
/** Ethernet, IPv4, and TCP with timestamps. */
const PACKET_HEAD_BYTES = 66
/** Size, API key, version, correlation id and the length of the client id. */
const HEAD_BYTES = 14
const LOGIN_APIS = [17, 36]
const CAUSE = /truncated|leaves out/

const REQUESTS = [
  ...Map.groupBy(
    RECORDED.filter(
      ({ bytes, known }) =>
        known.side === 'request' && bytes.length > 3 * ROW_BYTES && !LOGIN_APIS.includes(known.apiKey),
    ),
    ({ known }) => known.apiKey,
  ).values(),
]

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i)
const rowsOf = (bytes: Uint8Array): string[] => xxd(bytes, { unit: 2, size: ROW_BYTES }).trimEnd().split('\n')
/** It fits into any snap length here, and shows that the connection is Kafka's. */
const API_VERSIONS = Buffer.from('0000000a001200007fffffffffff', 'hex')
const captureOf = (bytes: Uint8Array, snapLength: number): Uint8Array =>
  pcapFile(
    toPackets(
      scripted([
        ['client', API_VERSIONS],
        ['client', bytes],
      ]),
    ),
    { snapLength },
  )

function* generateTrials(count: number) {
  const pick = seededPick(SEED)
  for (let i = 0; i < count; i++) {
    const { bytes: whole, known } = pick(pick(REQUESTS))
    const rows = rowsOf(whole)
    const from = pick(range(1, rows.length - 1))
    const end = pick(range(HEAD_BYTES, whole.length))
    const inputs = [
      rows.toSpliced(from, pick(range(1, rows.length - from))).join('\n'),
      hexEncode(whole.subarray(0, end)),
      captureOf(whole, PACKET_HEAD_BYTES + end),
    ]
    const input = inputs[i % inputs.length]!
    const name = `seed ${SEED}, trial ${i}: ${typeof input === 'string' ? input : `${end} bytes of ${hexEncode(whole)}`}`
    yield { whole, known, input, name }
  }
}

const print = async (command: string, input: string | Uint8Array, ...options: string[]): Promise<string> =>
  (await runWith([command, '-f', 'jsonl', '--show-secrets', ...options], input)).out

const printLast = async (...args: Parameters<typeof print>): Promise<string> =>
  (await print(...args)).trimEnd().split('\n').at(-1)!

/** Also with a `body` that the bytes do not have, as a program or a person can fill it in. */
async function listJson(input: string | Uint8Array, whole: Uint8Array): Promise<string[]> {
  const decoded = await printLast('decode', input, '--side', 'request', '--layout', 'size+header+body')
  const layout = decodeRequest(whole)
  const body = toKafkaJson(layout.subject.schema!, layout.subject.version!, (valueOf(layout) as { body: Value }).body)
  const filled = { ...(JSON.parse(decoded) as object), body }
  const without = (...keys: string[]) => JSON.stringify({ ...filled, ...Object.fromEntries(keys.map((key) => [key])) })
  const stripped = [[], ['hex', 'nodes'], ['problems', 'rootCause'], ['problems', 'rootCause', 'nodes', 'hexCrc']]
  // A list leaves out bytes that it does not recognise.
  const listed = await printLast('frames', input)
  return [decoded, ...(listed === '' ? [] : [listed]), ...stripped.map((keys) => without(...keys))]
}

const isWhole = (bytes: Uint8Array): boolean => decodeRequest(new Uint8Array(bytes)).problems.length === 0

let broker: ScriptedBroker
beforeAll(async () => {
  broker = await startScriptedBroker()
  broker.respond = (socket) => (isWhole(broker.received.at(-1)!) ? {} : void socket.end())
})
afterAll(() => broker.close())

async function send(input: string | Uint8Array, ...options: string[]) {
  const stopped = () => new Promise<void>(() => undefined)
  const outcome = await runWith(['send', '--broker', broker.address, '--allow-writes', ...options], input, { stopped })
  return { ...outcome, sent: broker.received.splice(0).map((bytes) => bytes.toString('hex')) }
}

it('encode refuses a truncated frame with any option, and says why', async () => {
  const pick = seededPick(SEED)
  for (const { whole, known, input, name } of generateTrials(sweep(300, { quick: 5 })))
    for (const json of await listJson(input, whole)) {
      const options = pick([
        [],
        ['--to', 'raw'],
        ['--to', 'go', '--comments'],
        ['--client-id', 'other'],
        ['--correlation-id', '77'],
        ['--layout', pick(['size+header+body', 'header+body', 'body'])],
        ['--version', String(Math.max(0, known.version - 1))],
      ])
      const { status, out, notes } = await runWith(['encode', ...options], json)
      const refusal = { status: 1, out: '', notes: expect.stringContaining('Frame 1 is truncated: ') as string }
      expect({ status, out, notes }, `${name}\n${json}\n${options.join(' ')}`).toEqual(refusal)
    }
})

it('send refuses a truncated frame, or sends only its start, with its own size', async () => {
  for (const { whole, input, name } of generateTrials(sweep(120, { quick: 2 })))
    for (const given of [input, ...(await listJson(input, whole))]) {
      const { status, sent, notes } = await send(given)
      const isStart = (hex: string): boolean => hexEncode(whole).startsWith(hex) && hex.length < 2 * whole.length
      expect([status, sent.filter((hex) => !isStart(hex))], `${name}\n${String(given)}`).toEqual([1, []])
      if (sent.length === 0) expect(notes, `${name}\n${String(given)}`).toMatch(CAUSE)
    }
})

it('send sends only whole frames of a dump with a gap', async () => {
  const pick = seededPick(SEED)
  for (let i = 0; i < sweep(120, { quick: 2 }); i++) {
    const frames = range(0, 3).map(() => pick(pick(REQUESTS)).bytes)
    // A gap that begins exactly after a frame belongs to no frame.
    const first = requestOf('DescribeGroups', 0, { groups: ['a'.repeat(8 + pick([0, 0, 1]))] })
    const rows = rowsOf(Buffer.concat([first, ...frames]))
    const from = pick([2, pick(range(1, rows.length - 1))])
    const text = rows.toSpliced(from, pick(range(1, rows.length - from))).join('\n')
    const wholes = [first, ...frames].map((bytes) => hexEncode(bytes))
    for (const given of [text, await print('decode', text), await print('frames', text)]) {
      const { sent } = await send(given)
      const { out } = await runWith(['encode'], given)
      const others = [...sent, ...(out.match(/\w+/g) ?? [])].filter((hex) => !wholes.includes(hex))
      expect(others, `seed ${SEED}:\n${given}`).toEqual([])
    }
  }
})

const COMMIT = requestOf('OffsetCommit', 8, {
  groupId: 'shipping',
  topics: [{ name: 'orders', partitions: [0, 1, 2].map((partitionIndex) => ({ partitionIndex })) }],
})

describe('a size is not added to a truncated request', { tags: 'landing' }, () => {
  const start = hexEncode(COMMIT.subarray(4, 60))

  it('by send', async () => {
    const { sent, notes } = await send(start, '--layout', 'header+body')
    expect([sent, notes]).toEqual([[], expect.stringContaining('Frame 1 is truncated')])
  })

  it('by encode', async () => {
    const line = JSON.stringify({ dir: 'request', apiKey: 8, version: 8, correlationId: 5, hex: start })
    expect(await runWith(['encode', '--layout', 'size+header+body'], line)).toMatchObject({ status: 1, out: '' })
  })
})

describe('a whole request with a size that is too large is not truncated', { tags: 'landing' }, () => {
  const wrong = Buffer.from(COMMIT.with(3, COMMIT[3]! + 4))

  it.each([hexEncode(wrong), captureOf(wrong, 9999)])('in input %#', async (input) => {
    expect((await runWith(['encode'], await printLast('frames', input))).out).toBe(`${hexEncode(wrong)}\n`)
    const json = await printLast('decode', input)
    expect((await runWith(['encode'], json)).out).toBe(`${hexEncode(COMMIT)}\n`)
    expect((await send(json)).sent).toEqual([hexEncode(wrong)])
  })
})
