/** Counts the records of batches by their headers alone. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import { BATCH_HEADER, MAGIC_OFFSET } from '../records/value.ts'

const LENGTH_OFFSET = 8
const ATTRIBUTES_OFFSET = 21
const COUNT_OFFSET = 57
/** Such a batch only ends a transaction. */
const CONTROL = 32

/** Records that applications wrote. A compressed message of an old format counts as one, and so does a first batch that is truncated before its count. */
export function countRecords(bytes: Uint8Array, start: number, end: number): number {
  if (start < end && end - start < BATCH_HEADER && !(start + MAGIC_OFFSET < end && bytes[start + MAGIC_OFFSET]! < 2))
    return 1
  let count = 0
  for (let at = start; at + MAGIC_OFFSET < end;) {
    const length = int32At(bytes, at + LENGTH_OFFSET)
    if (length <= 0) return count
    if (bytes[at + MAGIC_OFFSET]! < 2) count++
    else if (at + BATCH_HEADER <= end && (uint16At(bytes, at + ATTRIBUTES_OFFSET) & CONTROL) === 0)
      count += Math.max(0, int32At(bytes, at + COUNT_OFFSET))
    at += LENGTH_OFFSET + 4 + length
  }
  return count
}
