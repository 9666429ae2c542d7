import { expect, it } from 'vitest'
import { decodeRecords, encodeRecords, hexEncode } from '../../../codec/index.ts'
import { BATCH_SIZE, RECORD_SIZE, SNAPPY_FRAMINGS } from './batch-notes.ts'

/** The bytes at `path`, in a batch with one record whose value has `size` bytes. */
async function bytesOf(path: string, size: number, attributes = 0) {
  const layout = decodeRecords(
    await encodeRecords([{ attributes, records: [{ key: null, value: new Uint8Array(size) }] }]),
  )
  const row = layout.row(`records.batch[0]${path}`)
  return layout.bytes.subarray(layout.start(row), layout.end(row))
}

it('gives the sizes that the encoder writes', async () => {
  const [empty, record, batch] = await Promise.all([
    bytesOf('.records[0]', 0),
    bytesOf('.records[0]', 100),
    bytesOf('', 100),
  ])
  expect(BATCH_SIZE[0]).toContain(`has ${batch.length - record.length} bytes`)
  expect(RECORD_SIZE[0]).toContain(`at least ${empty.length} bytes`)
  expect(RECORD_SIZE[0]).toContain(`takes ${record.length} bytes as a record, and ${batch.length} bytes alone`)
})

it('gives the largest length of each width', async () => {
  const limits = RECORD_SIZE[1]!.match(/(?<=up to )\d+(?:,\d+)*/g)!.map((text) => Number(text.replaceAll(',', '')))
  const sizes = limits.flatMap((size) => [size, size + 1])
  const widths = await Promise.all(sizes.map(async (size) => (await bytesOf('.records[0].valueLength', size)).length))
  expect(widths).toEqual([1, 2, 2, 3, 3, 4])
})

it('gives the magic of the xerial framing', async () => {
  expect(SNAPPY_FRAMINGS[1]).toContain(hexEncode((await bytesOf('.compressedRecords', 100, 2)).subarray(0, 8), ' '))
})
