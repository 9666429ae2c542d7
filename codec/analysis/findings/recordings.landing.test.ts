/** The evidence of every finding in the recordings, and the rare cases of codec/testdata/captures/rare-incidents/. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { decodeFrame, hexDecode } from '../../index.ts'
import type { FrameLine } from '../../output/writers/line-types.ts'
import { readExchanges, readRecords, summarise } from '../../public/read-capture.ts'
import { listEvidenceFaults } from '../../testdata/evidence.ts'
import { sweep } from '../../testdata/levels.ts'
import { memoize } from '../../testdata/memoize.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'

const read = (path: string): Buffer => readFileSync(`codec/testdata/${path}`)
const summaryOf = memoize((path: string) => summarise(read(path)))
const edgeCase = (name: string) => summaryOf(`captures/rare-incidents/${name}.pcap.gz`)

const RECORDINGS = ['incidents', 'captures/findings', 'captures/consumer', 'captures/rare-incidents']
  .flatMap((folder) => listFolder(`codec/testdata/${folder}`).map((name) => `${folder}/${name}`))
  .filter((path) => path.includes('.pcap') && !/healthy|six-stories/.test(path))

it.each(sweep(RECORDINGS))(
  'the evidence in %s names frames and fields that exist, in the order of time',
  async (path) => {
    const summary = await summaryOf(path)
    expect(summary.coverage.skipped).not.toHaveProperty('failed-rule')
    const lines = new Map<string, FrameLine>()
    for await (const { request, response } of readExchanges(read(path), { showSecrets: true }))
      for (const line of [request, response]) if (line) lines.set(`${line.stream} ${line.n}`, line)
    const layoutOf = (stream: number, n: number) => {
      const line = lines.get(`${stream} ${n}`)
      return (
        line && decodeFrame(hexDecode(line.hex)!, { side: line.dir!, apiKey: line.apiKey!, version: line.version! })
      )
    }
    expect(listEvidenceFaults(summary, layoutOf)).toEqual([])
    for (const { id, evidence } of summary.findings) {
      const starts = evidence.map(({ frames, events }) =>
        Math.min(
          ...frames.map(({ stream, n }) => lines.get(`${stream} ${n}`)?.t ?? NaN),
          ...events.map(({ time }) => time!),
        ),
      )
      // A truncated frame has no line, and so no time.
      const known = starts.filter((time) => !Number.isNaN(time))
      expect(known, id).toEqual(known.toSorted((a, b) => a - b))
    }
  },
)

it('proves each claim about a dead broker in a step of its own', async () => {
  const { evidence } = (await summaryOf('incidents/broker-killed.pcap.gz')).findings[0]!
  expect(evidence.map(({ text }) => text)).toEqual([
    'order-api writes with acks=all, and waits for the response.',
    expect.stringMatching(/^Broker 3 .* went down at 9\.3 s/),
    'Partition orders-2 moved to broker 1 after 11.2 s.',
    'Writes with acks=all stalled for 12.0 s.',
  ])
  expect(evidence[3]!.frames[0]!.paths).toEqual([])
  expect(evidence[1]!.events).toContainEqual(expect.objectContaining({ kind: 'refused', by: 'broker' }))
  expect(evidence[2]!.frames[0]!.paths).toEqual([
    expect.stringMatching(/^body\.Topics\[\d]\.Partitions\[\d]\.LeaderId$/),
  ])
})

it.each([
  ['slow-follower', /twice/, ['Writes wait for the followers', 'A response is late', 'A response is late']],
  ['certificate-expired', /certificate/, ['The client sends an alert', 'The failure repeats']],
])('proves that the fault of %s repeats', async (name, what, titles) => {
  const { analysis } = await analyseCapture(incidentBytes(name))
  const [finding] = analysis.inspection.findings.report()
  expect(finding!.what).toMatch(what)
  expect(finding!.evidence.map(({ title }) => title)).toEqual(titles)
})

it.each([
  ['certificate-expired', [/^The client at .* TLS alert 45, certificate_expired\.$/, /^8 connections/]],
  ['client-certificate-missing', [/^127\.0\.0\.1:22113 sends .* encrypted record/, /^15 connections/]],
  ['one-address', [/all advertise/, /NOT_LEADER_OR_FOLLOWER/]],
  [
    'hot-partition',
    [/the key "anonymous"/, /1,411 of 1,500/, /other 5 partitions get 89 records together.* gets 24\.$/],
  ],
  ['slow-follower', [/ISR of trades-0 .* acks=all/, /at 4\.0 s\. .* 4\.0 s late/, /at 10\.1 s\. .* 4\.0 s late/]],
])('the steps of %s say what their proofs show', async (name, patterns) => {
  const { evidence } = (await summaryOf(`incidents/${name}.pcap.gz`)).findings[0]!
  expect(evidence.map(({ text }) => text)).toEqual(patterns.map((pattern): unknown => expect.stringMatching(pattern)))
})

it.each([
  ['log-truncated', 'error log-truncated', /lost 20 records, at offsets 100 to 119.* acks=1.* Set acks to all\.$/],
  ['not-leader-after-append', 'warning duplicate-records', /likely duplicated 10 records.* leaves a gap/],
  ['fenced-after-commit', 'error producer-fenced', /had no open transaction.* outside the capture/],
  ['kafkajs-acks0', 'error acks0-connection-closed', /Set acks to -1,/],
  ['sarama-timeout', 'warning duplicate-records', /Producer\.Idempotent.* Net\.MaxOpenRequests to 1\.$/],
  ['connect-poll-timeout', 'error poll-interval-exceeded', /"\. Find out .* rebalance\.timeout\.ms\.$/],
  ['tiered-list-offsets', 'warning slow-request', /^ListOffsets of replay took 6\.0 s .* in time\.$/],
  ['slow-heartbeat', 'warning slow-broker', /Heartbeat of billing, by 7\.0 s.* or the network was slow\.$/],
  ['sticky-no-keys', 'info hot-partition', /The records have no keys.* batch is full\.$/],
])('%s gives %s', async (name, kind, pattern) => {
  const { severity, code, message } = (await edgeCase(name)).findings[0]!
  expect(`${severity} ${code}`).toBe(kind)
  expect(message).toMatch(pattern)
})

it.each([
  ['follower-out-of-range', []],
  ['follower-back-to-leader', []],
  ['static-member-restarts', []],
  ['leader-moves-back', ['info error-response']],
  ['abort-and-retry', ['info error-response']],
  ['two-packets-lost', ['info broker-down']],
])('%s loses and repeats nothing', async (name, expected) => {
  const { findings } = await edgeCase(name)
  expect(findings.flatMap(({ cause, severity, code }) => (cause === null ? `${severity} ${code}` : []))).toEqual(
    expected,
  )
})

it("takes a static member's restart for no rebalance, and a Connect worker for no consumer", async () => {
  const rebalancing: number[] = []
  for await (const { request } of readExchanges(read('captures/rare-incidents/static-member-restarts.pcap.gz'), {
    filter: 'rebalance',
  }))
    rebalancing.push(request!.stream)
  expect(rebalancing).toEqual([0, 0])
  expect((await edgeCase('connect-poll-timeout')).groups).toEqual([])
})

it('has no negative time after a lost packet, and reads a connection that begins with a response', async () => {
  expect(Math.min(...(await edgeCase('lost-packet')).apis.map(({ queuedMs }) => queuedMs))).toBe(0)
  expect((await summarise(read('captures/rare-incidents/response-first.jsonl'))).findings).toMatchObject([
    { code: 'stale-leader' },
  ])
})

it('lists the records of a transaction that a new epoch has ended as aborted', async () => {
  const aborted = []
  for await (const record of readRecords(read('incidents/zombie-producer.pcap.gz')))
    if (record.offset === 0) aborted.push(record.aborted)
  expect(new Set(aborted)).toEqual(new Set([true]))
})

it('proves a committed offset by the request that has it', async () => {
  const { findings } = await summaryOf('incidents/poison-record.pcap.gz')
  const step = findings[0]!.evidence.find(({ text }) => text.includes('has committed offset 7'))
  expect(JSON.stringify(step?.frames)).toMatch(/CommittedOffset.*ErrorCode/)
})
