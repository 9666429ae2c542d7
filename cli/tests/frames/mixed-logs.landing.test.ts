/** Whole logs that have more than logged messages. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const readLog = (name: string): string =>
  gunzipSync(readFileSync(new URL(`../../../codec/testdata/logs/${name}.log.gz`, import.meta.url))).toString()

it.each(['2.3.3', '3.0.13'])('lists each request of kafka-python %s once', async (release) => {
  const log = readLog(`kafka-python-${release}`)
  const sent = Array.from(log.matchAll(/>:? Request \d+.*?: (\w+)Request/g), ([, name]) => name!)
  const { out } = await runWith(['frames'], log)
  const listed = Array.from(out.matchAll(/(\w+) v\d+ /g), ([, name]) => name!)
  expect(listed.sort()).toEqual(sent.sort())
  expect(out).not.toMatch(/no response|error \d/)
})

it('has the same findings with a printed record among the messages', async () => {
  const log = readLog('java-trace')
  const record =
    'ProducerRecord(topic=orders, partition=null, headers=RecordHeaders(headers = [], isReadOnly = false), key=k1, value=paid, timestamp=null)\n'
  const [alone, mixed] = await Promise.all(
    [log, log + record].map(async (text) => {
      const { status, out } = await runWith(['summary', '-f', 'json', '--fail-on', 'error'], text)
      return { status, findings: (JSON.parse(out) as { findings: unknown[] }).findings }
    }),
  )
  expect(mixed).toEqual({ status: 1, findings: alone!.findings })
})
