/** Quick looks at record batches, without making rows: counts, fingerprints and keys. */
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import { hashOf } from '../../conversation/names.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { BATCH_HEADER, MESSAGE_HEAD } from '../../records/value.ts'

const batches = new BatchCursor()

/**
 * Records that applications wrote. A compressed message of an old format counts as one. With `isWhole`, a truncated last batch
 * does not count: a broker ends a Fetch response at the size limit, and the consumer fetches that batch again.
 */
export function countRecords(bytes: Uint8Array, start: number, end: number, isWhole = false): number {
  let count = 0
  for (batches.open(bytes, start, end); batches.next();)
    if (!batches.isControl && !(isWhole && batches.isTruncated)) count += batches.count
  // A first batch that the capture has truncated before its count has at least one.
  return !isWhole && start < end && batches.start === start && end - start < BATCH_HEADER ? 1 : count
}

/** Bytes of the first record that a hash covers. */
const MAX_HASHED = 512

/** A hash of the first record of an uncompressed batch, without its timestamp. */
export function hashFirstRecord({ bytes, start, size, magic }: BatchCursor): number {
  const end = Math.min(start + size, bytes.length)
  const hash = (from: number, to: number): number => hashOf(bytes, from, Math.min(to, end, from + MAX_HASHED))
  const messageHead = MESSAGE_HEAD[magic]
  if (messageHead !== undefined) return hash(start + messageHead, end)
  const record = locateRecord(bytes, start + BATCH_HEADER, end)
  return record ? hash(record.keyLength, record.end) : 0
}

/** The offsets of a record's key length and of its end. Undefined if it is malformed. */
function locateRecord(bytes: Uint8Array, start: number, end: number): { keyLength: number; end: number } | undefined {
  const attributes = varintEnd(bytes, start, end, 5)
  const offsetDelta = attributes < 0 ? -1 : varintEnd(bytes, attributes + 1, end, 10)
  const keyLength = offsetDelta < 0 ? -1 : varintEnd(bytes, offsetDelta, end, 5)
  const next = keyLength < 0 ? -1 : attributes + unzigzag32(uvarintAt(bytes, start))
  return next > keyLength ? { keyLength, end: next } : undefined
}

/** Visits the keys that are neither null nor empty. */
export function forEachKey(records: Uint8Array, visit: (start: number, end: number, record: number) => void): void {
  const { length } = records
  for (
    let i = 0, record = locateRecord(records, 0, length);
    record && record.end <= length;
    record = locateRecord(records, record.end, length), i++
  ) {
    const start = varintEnd(records, record.keyLength, length, 5)
    const end = start < 0 ? start : start + unzigzag32(uvarintAt(records, record.keyLength))
    if (end > start && end <= record.end) visit(start, end, i)
  }
}
