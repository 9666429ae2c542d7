import { describe, expect, it } from 'vitest'
import { encodeRecords } from '../index.ts'
import { compress, decompressContent } from './decompress.ts'
import { listBatches, listRecords } from './walk-records.ts'

describe.each([
  ['gzip', 1],
  ['snappy', 2],
  ['lz4', 3],
  ['zstd', 4],
] as const)('a search that decompresses %s into one buffer', (codec, attributes) => {
  it('keeps the records of a batch when it reads later ones', async () => {
    const values = [1, 2, 3].map((byte) => new Uint8Array(600 / byte).fill(byte))
    const set = await encodeRecords(values.map((value) => ({ attributes, records: [{ key: null, value }] })))
    const records = [...listBatches(set)].flatMap((batch, i) => [...listRecords(batch, undefined, {}, () => i === 1)])
    expect(records.map(({ value }) => value)).toEqual([values[0], values[2]])
  })

  it('reads content that outgrows the buffer, and keeps a limit below its size', async () => {
    const content = Uint8Array.from({ length: 1000 }, (_, i) => i % 7)
    const bytes = await compress(codec, content)
    expect(decompressContent(codec, bytes, { scratch: new Uint8Array(100).fill(9) })?.bytes).toEqual(content)
    const limited = decompressContent(codec, bytes, { scratch: new Uint8Array(2000), limit: 999 })
    expect(limited?.problem?.code).toBe('over-limit')
  })
})
