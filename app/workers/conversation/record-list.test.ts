/** The worker's list of records: the same as the CLI's, with filters, notes and cancelling. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { runWith } from '../../../cli/testing/fake-io.ts'
import { encodeRecords, hexDecode, RECORD_FORMATS, utf8Encode } from '../../../codec/index.ts'
import { jsonRecord } from '../../../codec/testdata/planted-secrets.ts'
import { readCapture, schemaFiles } from '../../../codec/testdata/values.ts'
import { ConversationReader } from './conversation-reader.ts'
import type { RecordsState } from './record-list.ts'
import type { ConversationState } from './types.ts'

async function open(bytes: Uint8Array, name = 'a.pcap') {
  const seen: { records?: RecordsState | null; state?: ConversationState; warning?: string } = {}
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  const listed = (count: number) => expect.poll(() => seen.records).toMatchObject({ status: 'done', count })
  await reader.open([new File([new Uint8Array(bytes)], name)], '')
  return { reader, seen, listed }
}

it.each(RECORD_FORMATS)('exports the same %s as the CLI', async (format) => {
  const { reader, seen, listed } = await open(readCapture('protobuf'))
  await listed(14)
  const blob = await reader.records.export(seen.records!.run, 0, 14, format, true)
  expect(await blob.text()).toBe((await runWith(['records', '-f', format], readCapture('protobuf'))).out)
})

it('filters again when schemas arrive, and warns when a saved part loses topic names', async () => {
  const { reader, seen, listed } = await open(readCapture('protobuf'))
  reader.filter('Fetch value:PACKED')
  await expect.poll(() => seen.state?.searchNotes.join()).toContain('No schema for id 15')
  await reader.setSchemas({ files: schemaFiles() })
  await listed(2)
  expect(await reader.records.rows(0, 9)).toMatchObject([{ offset: '1', key: { text: 'ship-1' } }, { offset: '4' }])
  await expect.poll(() => seen.state?.matches).toBe(1)
  await reader.export('pcapng')
  expect(seen.warning).toMatch(/lose topic names.*shipments-proto/)
})

it.each([1, 3, 500])(
  'says that the last of %i records is masked: in the table, for a filter and when it is saved',
  async (count) => {
    const others = Array.from({ length: count - 1 }, (_, i) => jsonRecord(`order-${i}`, { n: i }))
    const records = [...others, jsonRecord('connector-pg', { properties: { uri: 'made-up' } })]
    const { reader, seen, listed } = await open(await encodeRecords([{ records }]), 'a-0/00000000000000000000.log')
    await listed(count)
    expect(seen.records!.maskNote).toMatch(/^Secrets in records are masked\. .*Show secrets/)
    await reader.export('raw', 'list', true)
    expect(seen.warning).toBeUndefined()
    await reader.export('raw')
    expect(seen.warning).toMatch(/^Secrets in records are masked\. .*Include secrets/)
    reader.filter('value:made-up')
    await listed(0)
    expect(seen.records!.maskNote).toContain('the filter could not search them')
    await expect.poll(() => seen.state?.searchNotes.join()).toContain('the filter could not search them')
    reader.filter('key:order')
    await expect.poll(() => seen.records).toMatchObject({ status: 'done', count: count - 1, maskNote: undefined })
  },
)

it('reads any rows of a segment, and can be cancelled', async () => {
  const records = Array.from({ length: 100 }, (_, i) => ({ key: null, value: utf8Encode(`v${i}`) }))
  const batches = Array.from({ length: 30 }, (_, i) => ({ baseOffset: BigInt(100 * i), records }))
  const { reader, seen, listed } = await open(await encodeRecords(batches), 'orders-2/00000000000000000000.log')
  reader.records.restart()
  reader.records.cancel()
  expect(seen.records).toMatchObject({ status: 'cancelled', count: 0 })
  reader.records.restart()
  await listed(3000)
  expect(await reader.records.rows(1999, 2001)).toMatchObject([
    { topic: 'orders', partition: 2, offset: '1999', index: 99 },
    { offset: '2000', value: { text: 'v0' } },
  ])
})

it('marks the records of a batch with a wrong CRC, counts it once, and starts CSV with a BOM', async () => {
  const { reader, seen, listed } = await open(
    readFileSync(new URL('../../../codec/testdata/captures/damaged/wrong-crc.pcap', import.meta.url)),
  )
  await listed(1)
  expect(await reader.records.rows(0, 1)).toMatchObject([{ marks: ['wrong CRC'] }])
  expect([seen.state!.coverage.corrupt, seen.records!.notes]).toEqual([{ 'wrong-crc': 1 }, []])
  const part = async (isFirst: boolean) =>
    Buffer.from(await (await reader.records.export(seen.records!.run, 0, 1, 'csv', isFirst)).arrayBuffer()).toString()
  expect(await part(true)).toMatch(/^\ufefftopic,[^]*"wrong CRC"/)
  expect(await part(false)).toMatch(/^orders,/)
})

it('shows the fields of a commit’s key first, and exports its type first', async () => {
  const key = hexDecode('000100016700017400000003')!
  const segment = await encodeRecords([{ records: [{ key, value: null }] }])
  const { reader, seen, listed } = await open(segment, '__consumer_offsets-0/00000000000000000000.log')
  await listed(1)
  const data = '{"group":"g","topic":"t","partition":3}'
  expect(await reader.records.rows(0, 1)).toMatchObject([
    { key: { text: `${data} OffsetCommitKey` }, hasStructKey: true },
  ])
  const exported = await reader.records.export(seen.records!.run, 0, 1, 'jsonl', true)
  expect(await exported.text()).toContain(`{"type":"OffsetCommitKey","data":${data}}`)
})

it('selects exactly the rows with a mark, also if the filter is set before the end of a transaction is read', async () => {
  const file = new File([gunzipSync(readFileSync('codec/testdata/captures/transactions/timeout.pcap.gz'))], 'a.pcap')
  const seen: { records?: RecordsState | null; state?: ConversationState } = {}
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  const listRows = async (count: number) => {
    await expect.poll(() => seen.records).toMatchObject({ status: 'done', count })
    return reader.records.rows(0, count)
  }
  await reader.open([file], 'aborted')
  const aborted = await listRows(10)
  expect(aborted.every(({ marks }) => marks.includes('aborted'))).toBe(true)
  await expect.poll(() => seen.state?.matches).toBe(4)
  expect(await reader.readTransactions(aborted[0]!.exchange)).toEqual([
    { start: aborted[0]!.batchStart, mark: 'aborted' },
  ])
  reader.filter('is:committed')
  expect((await listRows(30)).every(({ marks }) => marks.includes('committed'))).toBe(true)
  for (const [filter, matches] of [
    ['EndTxn commit', 4],
    ['EndTxn committed', 3],
    ['EndTxn -is:committed', 1],
  ] as const) {
    reader.filter(filter)
    await expect.poll(() => seen.state?.matches).toBe(matches)
  }
})
