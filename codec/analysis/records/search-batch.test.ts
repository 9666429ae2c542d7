import { expect, it, vi } from 'vitest'
import { API, crc32c, encodeFrame, encodeRecords } from '../../index.ts'
import { BATCH_HEADER, CRC_START } from '../../records/value.ts'
import { type BytesTest, RecordReader } from './record-reader.ts'

const GZIP = 1
const SNAPPY = 2

const batchOf = async (text: string, attributes = SNAPPY, baseOffset = 0n) =>
  Buffer.from(await encodeRecords([{ attributes, baseOffset, records: [{ key: null, value: Buffer.from(text) }] }]))
const containing = (text: string) => vi.fn<BytesTest>((bytes) => Buffer.from(bytes).includes(text))
const [kettle, teapot] = await Promise.all([batchOf('kettle'), batchOf('teapot')])

/** Searches a Produce request whose records the broker stored from offset 100 on. */
function search(batches: readonly Uint8Array[], mayMatch: BytesTest, name = 'orders') {
  const bodies = {
    request: { topicData: [{ name, partitionData: [{ records: Buffer.concat(batches) }] }] },
    response: { responses: [{ name, partitionResponses: [{ baseOffset: 100n }] }] },
  }
  const frames = (['request', 'response'] as const).map((side, index) => {
    const spec = { side, apiKey: API.Produce, version: 9 }
    return {
      index,
      spec: { ...spec, format: 'size+header+body' as const },
      bytes: encodeFrame({ ...spec, body: bodies[side] }),
    }
  })
  const faults: string[] = []
  const records = [...new RecordReader().read(frames, (fault) => faults.push(fault), { mayMatch })]
  return { offsets: records.map(({ offset }) => offset), faults }
}

it('looks into a batch without a match once, and lists every copy of one with a match', async () => {
  const mayMatch = containing('teapot')
  const batches = [kettle, await batchOf('kettle', SNAPPY, 7n), teapot, kettle, teapot]
  expect(search(batches, mayMatch)).toEqual({ offsets: [102, 104], faults: [] })
  expect(mayMatch).toHaveBeenCalledTimes(3)
})

it('lists a skipped batch for another search, and in a topic whose records are decoded', () => {
  const mayMatch = containing('teapot')
  expect(search([kettle], mayMatch).offsets).toEqual([])
  expect(search([kettle], containing('kettle')).offsets).toEqual([100])
  expect(search([kettle], mayMatch, '__consumer_offsets').offsets).toEqual([100])
})

it('searches other records behind the same header', () => {
  const changed = Buffer.concat([kettle.subarray(0, BATCH_HEADER), teapot.subarray(BATCH_HEADER)])
  expect(search([kettle, changed], containing('teapot'))).toEqual({ offsets: [101], faults: ['wrong-crc'] })
  expect(search([changed, kettle], containing('kettle'))).toEqual({ offsets: [101], faults: ['wrong-crc'] })
})

it('searches other records behind the same header with a right CRC', () => {
  const stored = (text: string): Buffer => {
    const records = Buffer.from([2 * (6 + text.length), 0, 0, 0, 1, 2 * text.length, ...Buffer.from(text), 0])
    // A Snappy block of one literal.
    const content = Buffer.from([records.length, (records.length - 1) << 2, ...records])
    const batch = Buffer.concat([kettle.subarray(0, BATCH_HEADER), content])
    batch.writeInt32BE(batch.length - 12, 8)
    batch.writeUInt32BE(crc32c(batch.subarray(CRC_START)), CRC_START - 4)
    return batch
  }
  // Two texts with one CRC-32C.
  const [one, other] = [stored('bozamcidft'), stored('oxchojupsn')]
  expect(one.subarray(0, BATCH_HEADER)).toEqual(other.subarray(0, BATCH_HEADER))
  expect(search([one, other], containing('oxchojupsn'))).toEqual({ offsets: [101], faults: [] })
})

it('reports each copy of a damaged stream', async () => {
  const damaged = await batchOf('kettle', GZIP)
  // A gzip stream ends with its own CRC and length.
  damaged[damaged.length - 8]! ^= 1
  damaged.writeUInt32BE(crc32c(damaged.subarray(CRC_START)), CRC_START - 4)
  expect(search([damaged, damaged], containing('teapot')).faults).toEqual(['corrupt-batch', 'corrupt-batch'])
})
