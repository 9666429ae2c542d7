/** Partitions whose transactions span segments, for tests of files that go missing. */
import { concat } from '../bytes/byte-arrays.ts'
import { encodeRecords } from '../index.ts'

export const segmentName = (offset: number): string => `${String(offset).padStart(20, '0')}.log`

function encodeBatch(offset: number, marker?: 'abort' | 'commit'): Promise<Uint8Array> {
  const record = marker
    ? { key: Uint8Array.of(0, 0, 0, marker === 'commit' ? 1 : 0), value: new Uint8Array(6) }
    : // Too large for the site to keep in memory.
      { key: null, value: new Uint8Array(20_000).fill(0x78) }
  return encodeRecords([
    {
      baseOffset: BigInt(offset),
      attributes: marker ? 0x30 : 0x10,
      producerId: 7n,
      producerEpoch: 0,
      records: [record],
    },
  ])
}

/** By base offset. Record 0 is committed at 1, record 2 is aborted at 3, and record 4 is open. */
export const SEGMENTS = {
  0: await encodeBatch(0),
  1: concat([await encodeBatch(1, 'commit'), await encodeBatch(2)]),
  3: concat([await encodeBatch(3, 'abort'), await encodeBatch(4)]),
}

/** By path: these segments in each of so many partitions of the topic `paid`. */
export const logFiles = (
  partitions: number,
  offsets: readonly (keyof typeof SEGMENTS)[] = [0, 1, 3],
): Record<string, Uint8Array> =>
  Object.fromEntries(
    Array.from({ length: partitions }).flatMap((_, i) =>
      offsets.map((offset) => [`paid-${i}/${segmentName(offset)}`, SEGMENTS[offset]]),
    ),
  )