import { expect, it } from 'vitest'
import { readFileRecords } from './file-records.ts'

/** A record here is its length in four bytes, and that many more. */
const lengthAt = (bytes: Uint8Array, at: number): number =>
  4 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(at)

it('reads each record as soon as it is whole, because the next bytes of live traffic can come much later', async () => {
  const lengths = [20, 65_000, 3, 150_000, 0, 40_000]
  const stream = new Uint8Array(lengths.reduce((sum, length) => sum + 4 + length, 0))
  const ends: number[] = []
  let end = 0
  for (const length of lengths) {
    new DataView(stream.buffer).setUint32(end, length)
    ends.push((end += 4 + length))
  }
  for (const size of [1000, 4096, 65_536]) {
    let read = 0
    async function* chunks(): AsyncGenerator<Uint8Array> {
      for (let at = 0; at < stream.length; at += size) {
        yield await Promise.resolve(stream.subarray(at, at + size))
        expect(read).toBe(ends.filter((one) => one <= at + size).length)
      }
    }
    await readFileRecords(
      { name: '', chunks: chunks() },
      (bytes, at, until) => {
        if (at + 4 > until || at + lengthAt(bytes, at) > until) return at
        read++
        return at + lengthAt(bytes, at)
      },
      {},
    )
    expect(read).toBe(lengths.length)
  }
})
