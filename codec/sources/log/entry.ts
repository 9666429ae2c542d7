/** What the header of a batch, or of a message of the older formats, says about it. */
import { int32At, int64At } from '../../bytes/numbers.ts'
import { BATCH_OFFSETS, MESSAGE_OFFSETS } from '../../records/batch-header.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET, MESSAGE_HEAD } from '../../records/value.ts'
import { hasRightChecksum } from '../../records/walk-records.ts'

/** Bytes up to the magic, which say where an entry ends. */
export const ENTRY_HEAD = MAGIC_OFFSET + 1
/** A larger size means that the bytes are damaged. Brokers accept 1 MiB, unless they are configured for more. */
const MAX_ENTRY_BYTES = 1 << 27
/** The entries of both formats have a key and a value, or their lengths. */
const MESSAGE_LENGTHS = 8

/** The size of the entry at `at`; -1 if none can begin there, 0 if there are too few bytes to say it. */
export function entrySize(bytes: Uint8Array, at: number, end: number): number {
  if (end - at < ENTRY_HEAD) return 0
  const magic = bytes[at + MAGIC_OFFSET]!
  const size = LOG_OVERHEAD + int32At(bytes, at + BATCH_OFFSETS.length)
  const minSize = magic === 2 ? BATCH_HEADER : (MESSAGE_HEAD[magic] ?? Infinity) + MESSAGE_LENGTHS
  return size >= minSize && size <= MAX_ENTRY_BYTES ? size : -1
}

/** A quick check whether an entry can start at an arbitrary offset. It has few false positives. */
export function mayBegin(bytes: Uint8Array, at: number, end: number): boolean {
  // The first byte of an offset; offsets are never that large.
  if (bytes[at] !== 0 || entrySize(bytes, at, end) <= 0) return false
  if (bytes[at + MAGIC_OFFSET] !== 2 || end - at < BATCH_HEADER) return true
  const { attributes, lastOffsetDelta, recordCount } = BATCH_OFFSETS
  return bytes[at + attributes] === 0 && bytes[at + lastOffsetDelta]! < 0x80 && bytes[at + recordCount]! < 0x80
}

export function beginsWithBatch(head: Uint8Array): boolean {
  const size = entrySize(head, 0, head.length)
  if (size <= 0 || size > head.length) return size > 0 && isBatchHeader(head)
  return hasRightChecksum(head, 0, size)
}

/** Other bytes look like a message of the older formats too often. */
const isBatchHeader = (head: Uint8Array): boolean =>
  head.length >= BATCH_HEADER && head[MAGIC_OFFSET] === 2 && mayBegin(head, 0, head.length)

/** The latest timestamp in an entry, in ms since 1970; undefined if it has none. */
export function timestampOf(bytes: Uint8Array, at: number, end: number): number | undefined {
  const magic = bytes[at + MAGIC_OFFSET]!
  const from = at + (magic === 2 ? BATCH_OFFSETS.maxTimestamp : MESSAGE_OFFSETS.timestamp)
  if (magic === 0 || from + 8 > end) return undefined
  const time = int64At(bytes, from)
  return time < 0 ? undefined : time
}
