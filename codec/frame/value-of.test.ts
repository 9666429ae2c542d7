import { expect, it } from 'vitest'
import { decodeFrame, decodeRecords, encodeRecords, openCompressed, valueOf } from '../index.ts'
import { bytesOf } from '../testdata/fixtures.ts'

it('says where and why the bytes are unreadable', () => {
  expect(() => valueOf(decodeFrame(bytesOf('0000000f00120000')))).toThrow(
    /^At 0x0000, size declares 15 bytes but 4 follow/,
  )
})

it('gives records in wire order, with copies of their bytes', async () => {
  const record = { key: Uint8Array.of(1), value: Uint8Array.of(2), headers: [{ key: 'h', value: Uint8Array.of(3) }] }
  const bytes = await encodeRecords([{ records: [record] }])
  const [batch] = valueOf(decodeRecords(bytes)) as [{ records: [Record<string, never>] }]
  bytes.fill(0)
  const expected = { attributes: 0, timestampDelta: 0n, offsetDelta: 0, ...record }
  expect(Object.entries(batch.records[0])).toEqual(Object.entries(expected))
})

it('gives no value for a record in a truncated compressed batch, whose headers are not known', async () => {
  // The gzip stream ends after the record's offset delta and the length of its key.
  const header = '000000000000000000000054ffffffff025fdeaf8b000100000000' + '0000018bcfe56800'.repeat(2)
  const layout = decodeRecords(bytesOf(`${header}${'ff'.repeat(14)}000000011f8b08000000000000ff9361606060cb`))
  const content = await openCompressed(layout, 1)
  expect(() => valueOf(content)).toThrow('records.batch[0] is truncated.')
  expect(content.node(content.row('records.batch[0].records[0].offsetDelta')).value).toBe(0)
})
