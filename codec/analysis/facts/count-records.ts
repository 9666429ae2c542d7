/** Counts and fingerprints record batches from their bytes, without decoding them into a layout. */
import { hashOf } from '../../conversation/names.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { BATCH_HEADER, MESSAGE_HEAD } from '../../records/value.ts'
import { countWrapped, findKeyStart } from '../../records/walk-records.ts'
import type { PartitionRow } from './partition-rows.ts'

const batches = new BatchCursor()

/**
 * Counts the records in the batches of a row. Control records and truncated batches do not count: a broker ends a Fetch response
 * at the size limit, and the consumer fetches that batch again. False if the count is only a minimum.
 * `isAligned`: whether the row begins with a batch, which a piece of a snapshot need not.
 */
export function countRowRecords(bytes: Uint8Array, row: PartitionRow, isAligned = true): boolean {
  const { start, end } = row
  let isExact = true
  for (batches.open(bytes, start, end); batches.next();) {
    if (batches.isControl) continue
    const { isTruncated } = batches
    const wrapped = batches.isLegacy && batches.isCompressed && !isTruncated ? countWrapped(batches) : undefined
    const count = wrapped ? Math.max(1, wrapped.count) : batches.count
    if (wrapped?.isExact === false) isExact = false
    row.declaredRecords += count
    if (!isTruncated) row.records += count
  }
  // A first batch that is truncated before its count has at least one.
  if (isAligned && start < end && batches.start === start && end - start < BATCH_HEADER) row.declaredRecords = 1
  return isExact
}

const MAX_HASHED_BYTES = 512

/** A hash of the first record of an uncompressed batch, without its timestamp. */
export function hashFirstRecord({ bytes, start, size, magic }: BatchCursor): number {
  const end = Math.min(start + size, bytes.length)
  const hash = (from: number, to: number): number => hashOf(bytes, from, Math.min(to, end, from + MAX_HASHED_BYTES))
  const messageHead = MESSAGE_HEAD[magic]
  if (messageHead !== undefined) return hash(start + messageHead, end)
  const record = findKeyStart(bytes, start + BATCH_HEADER)
  return record ? hash(record.key, record.end) : 0
}
