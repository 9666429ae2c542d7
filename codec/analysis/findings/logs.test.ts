/** Findings from three logs of one incident: broker 3 is killed, and deposits-0 is left with too few replicas. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { formatSummary } from '../../index.ts'
import { analyseCapture } from '../../testdata/sequences.ts'
import { summarise } from '../../public/read-capture.ts'

const read = (name: string) => summarise(readFileSync(`codec/testdata/logs/${name}.log.gz`))

it.each([
  ['java-debug', 'warning broker-down', /^Broker 3 .* went down .* bookings-2 moved to broker 1/],
  [
    'java-trace',
    'error slow-replication',
    /deposits-0 refused writes, and accepted none again.* min\.insync\.replicas/,
  ],
  [
    'broker-2-requests',
    'error broker-down',
    /^Broker 3 left .* too few replicas are in sync to write to deposits-0 \(min\.insync\.replicas\)/,
  ],
])('%s gives %s', { tags: 'landing' }, async (name, kind, pattern) => {
  const { findings } = await read(name)
  expect(`${findings[0]!.severity} ${findings[0]!.code}`).toBe(kind)
  expect(findings[0]!.message).toMatch(pattern)
  expect(findings[0]!.message).not.toContain('slow disk')
  expect(findings.map(({ code }) => code)).not.toContain('offsets-skipped')
  const aboutDeposits = findings.filter(({ client }) => client === 'deposit-api')
  expect(aboutDeposits.filter(({ message }) => /request succeeded/.test(message))).toEqual([])
})

it.each([
  ['java-debug', 'booking-api', { 'omitted-records': 116 }],
  // The first two lines lack their requests.
  ['broker-2-requests', 'search-api', { 'omitted-records': 708, 'truncated-frame': 2 }],
])('%s does not say that %s produced no records', { tags: 'landing' }, async (name, id, truncated) => {
  const summary = await read(name)
  expect(summary.clients.find((one) => one.id === id)).toMatchObject({ produced: null, fetched: 0 })
  expect(summary.coverage.truncated).toEqual(truncated)
  expect(formatSummary(summary, 'text')).toContain('frames are logged without their records')
})

it('draws a logged Produce without a number of records, and does not call it truncated', async () => {
  const { draw } = await analyseCapture(gunzipSync(readFileSync('codec/testdata/logs/java-trace.log.gz')))
  const writes = draw().lines.filter((line) => line.includes('Produce deposits-0, Acks -1'))
  expect(writes.length).toBeGreaterThan(5)
  expect(writes.join()).not.toContain('truncated')
})

it('takes the records that a log omits for no seek', { tags: 'landing' }, async () => {
  expect((await read('omitted-records')).findings).toEqual([])
})
