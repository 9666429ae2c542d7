/** Older and other brokers, and events that only coincide. The README of the files says what happens in each. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { formatSummary, parseInput, type Summary } from '../../codec/index.ts'
import { memoize } from '../../codec/testdata/memoize.ts'
import { runWith } from '../testing/fake-io.ts'

const run = async (name: string, ...command: string[]): Promise<string> =>
  (await runWith(command, readFileSync(`codec/testdata/captures/misleading-symptoms/${name}`))).out
const summaryOf = memoize(async (name) => JSON.parse(await run(name, 'summary', '-f', 'json')) as Summary)

it.each([
  [
    'mock-cluster.pcapng.gz',
    ['warning busy-polling', 'info malformed-frame', 'info response-mismatch'],
    /^Raise fetch/,
  ],
  ['no-replicas.jsonl.gz', ['error offsets-skipped'], /retention\.ms/],
  ['storm-after-deletion.jsonl.gz', ['warning request-storm', 'info topic-deleted'], /^Commit less often/],
  ['unknown-once.jsonl.gz', ['info error-response'], /^$/],
  ['crash-two-topics.jsonl.gz', ['info read-again'], /Otherwise, commit after processing\.$/],
  ['wrong-after-3-mb.pcapng.gz', ['warning response-mismatch'], /Correct the broker/],
  ['idle-partition.pcap.gz', ['error offsets-skipped'], /In future, set auto\.offset\.reset to earliest\.$/],
  ['describe-group.pcap.gz', [], /^$/],
  ['zookeeper-stop.pcap.gz', ['info broker-down', 'info malformed-frame'], /^$/],
  ['closes.pcap.gz', ['error closed-by-broker'], /^The log of the broker/],
  ['fetch-version.pcap.gz', ['warning malformed-frame'], /^Correct or upgrade the broker/],
])('%s has the causes %j', async (name, expected, advice) => {
  const { findings, coverage } = await summaryOf(name)
  const causes = findings.filter(({ cause }) => cause === null).map(({ severity, code }) => `${severity} ${code}`)
  expect([...new Set(causes)]).toEqual(expected)
  expect(findings[0]?.advice ?? '').toMatch(advice)
  expect(coverage.skipped).not.toHaveProperty('unchecked-response')
})

it('lists a harmless oddity once for its broker, whichever clients get it', async () => {
  const { findings } = await summaryOf('mock-cluster.pcapng.gz')
  expect(findings.filter(({ code }) => code === 'response-mismatch')).toMatchObject([
    { count: 7, subject: { kind: 'broker', name: 'broker 1' } },
  ])
})

it('names no field for a finding that has none', async () => {
  const summary = await summaryOf('fetch-version.pcap.gz')
  expect(formatSummary(summary, 'text')).toContain("See body in --filter 'connection:4 id:3'")
  const findings = summary.findings.map((finding) => ({ ...finding, path: null }))
  expect(formatSummary({ ...summary, findings }, 'text')).toContain("See --filter 'connection:4 id:3'")
})

it.each([
  ['idle-consumer.log.gz', 25],
  ['former-names.log.gz', 184],
  ['newer-client.log', 1],
  ['acks0.log', 1],
])('reads all requests of %s, and blames nobody', { tags: 'landing' }, async (name, requests) => {
  const { coverage, findings } = await summaryOf(name)
  expect(coverage.requests).toBe(requests)
  expect(findings.filter(({ severity }) => severity !== 'info')).toEqual([])
  expect((await run(name, 'decode')).match(/^(?:warning:|error:|incomplete:|Cause:|Brokers ).*/gm)).toBeNull()
})

it('gives no length to the fields that a log leaves out, and still reads the former wording', async () => {
  const lines = await run('newer-client.log', 'frames', '--format', 'jsonl')
  expect(lines).toContain('The input lacks an unknown number of bytes of the frame at offset 16.')
  expect(lines).not.toContain('lacks 0')
  for (const text of [lines, lines.replaceAll('an unknown number of', '0')])
    expect(parseInput(text)).toMatchObject({ chunks: [{ holes: [{ at: 0 }, { at: 16 }, { at: 16 }] }, { holes: [] }] })
})

it('names both readings of a high watermark that a race can explain', async () => {
  expect(await run('watermark-last-offset.hex', 'decode')).toMatch(
    /^info: .*HighWatermark is 5.* too low, or the log grew/m,
  )
})

it('names the releases that reject a topic config', async () => {
  expect(await run('segment-bytes.hex', 'decode')).toContain('Kafka 4.4 and later reject this with INVALID_CONFIG')
})
