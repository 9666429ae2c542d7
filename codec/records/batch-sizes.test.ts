import { expect, test } from 'vitest'
import { measureBatch } from './batch-sizes.ts'
import { encodeRecords } from './record-set.ts'

const record = { key: null, value: new Uint8Array(100) }
const repeat = (count: number) => Array.from({ length: count }, () => record)

test('a record of 100 bytes has a header of 61 and 9 of framing', async () => {
  const bytes = await encodeRecords([{ records: [record] }])
  expect(measureBatch(bytes)).toEqual({ header: 61, records: { framing: 9, payload: 100 } })
})

test.each([0, 3, 500])('the parts of %i records with headers add up to the batch', async (count) => {
  const headers = [{ key: 'é', value: new Uint8Array(3) }]
  const bytes = await encodeRecords([{ records: repeat(count).map((one) => ({ ...one, headers })) }])
  const payload = count * 105
  expect(measureBatch(bytes)).toEqual({ header: 61, records: { framing: bytes.length - 61 - payload, payload } })
})

test.each([
  [0, 18],
  [1, 26],
] as const)('a message of magic %i has a header of %i, and two lengths', async (magic, header) => {
  const bytes = await encodeRecords([{ magic, records: [record] }])
  expect(measureBatch(bytes)).toEqual({ header, records: { framing: 8, payload: 100 } })
})

test.each([
  [2, 61, 27],
  [1, 34, 102],
] as const)('compressed records of magic %i are split once they are open', async (magic, header, framing) => {
  const bytes = await encodeRecords([{ magic, attributes: 1, records: repeat(3) }])
  const content = (await encodeRecords([{ magic, records: repeat(3) }])).subarray(magic === 2 ? 61 : 0)
  const closed = { header, compressed: bytes.length - header }
  expect(measureBatch(bytes)).toEqual(closed)
  expect(measureBatch(bytes, content)).toEqual({ ...closed, records: { framing, payload: 300 } })
})

test('a truncated batch, or one with a wrong length inside, has no sizes', async () => {
  const bytes = await encodeRecords([{ records: repeat(2) }])
  expect(measureBatch(bytes.subarray(0, -1))).toBeUndefined()
  expect(measureBatch(bytes.with(61, bytes[61]! + 2))).toBeUndefined()
})
