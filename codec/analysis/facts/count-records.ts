/** Quick looks at record batches, without making rows: counts, fingerprints and keys. */
import { int32At, uint16At } from '../../bytes/numbers.ts'
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import { BATCH_HEADER, MAGIC_OFFSET, MESSAGE_HEAD } from '../../records/value.ts'
import { hashOf } from '../../conversation/names.ts'

export const LENGTH_OFFSET = 8
const ATTRIBUTES_OFFSET = 21
const PRODUCER_OFFSET = 43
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

export const attributesOf = (bytes: Uint8Array, batch: number): number =>
  bytes[batch + MAGIC_OFFSET]! < 2 ? bytes[batch + MAGIC_OFFSET + 1]! : uint16At(bytes, batch + ATTRIBUTES_OFFSET)

export const isCompressedBatch = (bytes: Uint8Array, batch: number): boolean => (attributesOf(bytes, batch) & 7) !== 0

/** Bytes of the first record that a fingerprint covers. */
const MAX_HASHED = 512

/** A hash without timestamps and checksum: of producer, sequence and count, and unless compressed of the first record. */
export function fingerprintBatch(bytes: Uint8Array, start: number, end: number): number {
  const hash = (from: number, to: number): number => hashOf(bytes, from, Math.min(to, end, from + MAX_HASHED))
  const messageHead = MESSAGE_HEAD[bytes[start + MAGIC_OFFSET]!]
  if (messageHead !== undefined)
    return hash(start + messageHead, start + LENGTH_OFFSET + 4 + int32At(bytes, start + LENGTH_OFFSET))
  const header = hash(start + PRODUCER_OFFSET, start + BATCH_HEADER)
  const record = isCompressedBatch(bytes, start) ? undefined : locateRecord(bytes, start + BATCH_HEADER, end)
  return record ? header ^ hash(record.keyLength, record.end) : header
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
