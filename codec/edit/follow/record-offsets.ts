/**
 * Keeps a record set in order after records or batches were added, removed or moved: offsets, producers' sequences, and
 * the watermarks beside it. What was out of order before the edit stays so, because it may be wrong on purpose.
 *
 *     batch 0-2, batch 3-4, HighWatermark 5     add a record to the first     batch 0-3, batch 4-5, HighWatermark 6
 */
import { sameBytes, viewOf } from '../../bytes/byte-arrays.ts'
import { encodeScalar } from '../../bytes/scalars.ts'
import type { Layout } from '../../layout/layout.ts'
import { BATCH_OFFSETS, BatchCursor, MESSAGE_OFFSETS } from '../../records/batch-header.ts'
import { encodeLoadedBatch } from '../../records/encode.ts'
import { openLoadedBatches } from '../../records/opened-batches.ts'
import { decodeRecordSet } from '../../records/record-set.ts'
import { NO_TIMESTAMP, type RecordBatch } from '../../records/value.ts'
import { fieldRow } from '../derived-fields.ts'
import { sealBatch } from '../edit-inside.ts'
import { applyWithBatch, updateEnclosingLengths } from '../enclosing-lengths.ts'
import { Patches } from '../patches.ts'

/** A batch or a message. */
export interface Entry {
  /** Its offset in the layout. */
  readonly start: number
  readonly bytes: Uint8Array
  readonly magic: 0 | 1 | 2
  readonly attributes: number
  readonly isPartial: boolean
  readonly isControl: boolean
  /** The offset of its first record, and the one after its last. */
  readonly first: bigint
  readonly next: bigint
  readonly maxTimestamp: bigint
  readonly producerId: bigint
  readonly producerEpoch: number
  readonly baseSequence: number
  /** The content of a compressed message. */
  readonly wrapped?: RecordBatch | undefined
}

/** The bytes of a record set, without the length before them. */
export const recordSetBytes = (layout: Layout, set: number): Uint8Array | null =>
  set === 0 ? layout.bytes : (layout.content(set) ?? null)

/** The entries of the record set at a row, as far as their headers are whole. The codecs of messages must be loaded. */
export function listEntries(layout: Layout, set: number): Entry[] {
  const end = layout.end(set)
  const cursor = new BatchCursor().open(layout.bytes, end - (recordSetBytes(layout, set)?.length ?? 0), end)
  const entries: Entry[] = []
  while (cursor.next()) entries.push(readEntry(cursor, end))
  return entries
}

function readEntry(cursor: BatchCursor, end: number): Entry {
  const { start, magic, attributes, isLegacy, isControl, producerEpoch, baseSequence } = cursor
  const bytes = cursor.bytes.subarray(start, Math.min(end, start + cursor.size))
  const view = viewOf(bytes)
  const offset = view.getBigInt64(0)
  const wrapped = isLegacy && cursor.isCompressed ? openWrapper(bytes) : undefined
  const timestampAt = isLegacy ? MESSAGE_OFFSETS.timestamp : BATCH_OFFSETS.maxTimestamp
  return {
    ...{ start, bytes, attributes, isControl, producerEpoch, baseSequence, wrapped },
    magic: magic as Entry['magic'],
    isPartial: cursor.isTruncated,
    first: wrapped?.baseOffset ?? offset,
    next: offset + 1n + (isLegacy ? 0n : BigInt(view.getInt32(BATCH_OFFSETS.lastOffsetDelta))),
    maxTimestamp: magic === 0 ? NO_TIMESTAMP : view.getBigInt64(timestampAt),
    producerId: isLegacy ? -1n : view.getBigInt64(BATCH_OFFSETS.producerId),
  }
}

/** Undefined if it cannot be read; it then counts as one message. */
function openWrapper(bytes: Uint8Array): RecordBatch | undefined {
  try {
    return openLoadedBatches(decodeRecordSet(bytes))[0]
  } catch {
    return undefined
  }
}

/** How the list of entries changed: `count` were inserted at `index`, or removed from there if it is negative. */
export interface EntryChange {
  readonly index: number
  readonly count: number
}

export const SAME_ENTRIES: EntryChange = { index: 0, count: 0 }

/** `bytes` are those of `before` after an edit inside its record set at the row `set`. Returns them in order. */
export function putInOrder(before: Layout, set: number, bytes: Uint8Array, change: EntryChange): Uint8Array {
  const after = before.subject.read(bytes)
  const row = set === 0 ? 0 : after.row(before.path(set))
  const [old, entries] = [listEntries(before, set), row < 0 ? [] : listEntries(after, row)]
  if (row < 0 || entries.length !== old.length + change.count) return bytes
  const start = old[0]?.first ?? firstOffsetOfEmptySet(before, set)
  const firsts = assignOffsets(old, entries, start, change)
  const sequences = assignSequences(old, entries)
  const patches = new Patches(bytes)
  entries.forEach((entry, i) => {
    const moved = renumber(entry, firsts[i]!, sequences[i]!)
    if (moved !== entry.bytes) patches.add(entry.start, entry.start + entry.bytes.length, moved)
  })
  const lastOf = (list: readonly Entry[]): number => list.findLastIndex(({ isPartial }) => !isPartial)
  const last = entries[lastOf(entries)]
  const end = last ? firsts[lastOf(entries)]! + last.next - last.first : start
  if (row > 0) moveWatermarks(after, row, old[lastOf(old)]?.next ?? start, end, patches)
  if (patches.size === 0) return bytes
  updateEnclosingLengths(after, row, patches)
  return applyWithBatch(after, row, patches)
}

/** A consumer that gets no records has read up to the high watermark. */
function firstOffsetOfEmptySet(layout: Layout, set: number): bigint {
  const row = set === 0 ? -1 : fieldRow(layout, layout.parent(set), 'HighWatermark')
  const watermark = row < 0 ? 0n : (layout.value(row) as bigint)
  return watermark < 0n ? 0n : watermark
}

/** The first offset of each entry. Each position keeps its distance to the one before; a new one has none. */
function assignOffsets(
  old: readonly Entry[],
  entries: readonly Entry[],
  start: bigint,
  { index, count }: EntryChange,
): bigint[] {
  const oldGaps = old.map(({ first }, i) => (i === 0 ? 0n : first - old[i - 1]!.next))
  const isNew = (i: number): boolean => i >= index && i < index + count
  const isInOrder = oldGaps.every((gap) => gap >= 0n)
  const gapAt = (i: number): bigint => (i === 0 || isNew(i) ? 0n : oldGaps[i < index ? i : i - count]!)
  let next = start
  return entries.map((entry, i) => {
    const first = isInOrder || isNew(i) ? next + gapAt(i) : entry.first
    next = first + entry.next - entry.first
    return first
  })
}

/** Sequences start again at 0 after the largest int32. */
const SEQUENCE_LIMIT = 2 ** 31

const producerOf = ({ producerId, producerEpoch, baseSequence, isControl }: Entry): string | undefined =>
  producerId < 0n || baseSequence < 0 || isControl ? undefined : `${String(producerId)} ${String(producerEpoch)}`

const sequenceAfter = (base: number, { first, next }: Entry): number => (base + Number(next - first)) % SEQUENCE_LIMIT

/** The base sequence of each entry. The batches of a producer that followed each other still do. */
function assignSequences(old: readonly Entry[], entries: readonly Entry[]): number[] {
  const next = new Map<string | undefined, number>()
  const expected = new Map<string | undefined, number>()
  const unordered = new Set<string | undefined>([undefined])
  for (const entry of old) {
    const producer = producerOf(entry)
    if (!next.has(producer)) next.set(producer, entry.baseSequence)
    else if (expected.get(producer) !== entry.baseSequence) unordered.add(producer)
    expected.set(producer, sequenceAfter(entry.baseSequence, entry))
  }
  return entries.map((entry) => {
    const producer = producerOf(entry)
    if (unordered.has(producer) || entry.isPartial) return entry.baseSequence
    const sequence = next.get(producer) ?? entry.baseSequence
    next.set(producer, sequenceAfter(sequence, entry))
    return sequence
  })
}

/** The same bytes if nothing changes. No checksum covers the offset. */
function renumber(entry: Entry, first: bigint, baseSequence: number): Uint8Array {
  if (first === entry.first && baseSequence === entry.baseSequence) return entry.bytes
  // Only with magic 0 are the offsets inside a compressed message absolute.
  if (entry.wrapped && entry.magic === 0) return encodeLoadedBatch({ ...entry.wrapped, baseOffset: first })
  const bytes = entry.bytes.slice()
  const view = viewOf(bytes)
  view.setBigInt64(0, view.getBigInt64(0) + first - entry.first)
  if (baseSequence === entry.baseSequence) return bytes
  view.setInt32(BATCH_OFFSETS.baseSequence, baseSequence)
  return sealBatch(bytes)
}

/**
 * A watermark that stood at the end of the records stays there, and one beyond it is never passed. One before it is
 * left alone: a transaction is open, or a follower is fetching.
 */
function moveWatermarks(layout: Layout, set: number, oldEnd: bigint, end: bigint, patches: Patches): void {
  const write = (row: number, value: bigint): void => {
    const bytes = encodeScalar('int64', value, layout.path(row))
    if (!sameBytes(bytes, layout.bytes.subarray(layout.start(row), layout.end(row))))
      patches.add(layout.start(row), layout.end(row), bytes)
  }
  const partition = layout.parent(set)
  for (const name of ['HighWatermark', 'LastStableOffset']) {
    const row = fieldRow(layout, partition, name)
    const watermark = row < 0 ? undefined : (layout.value(row) as bigint)
    if (watermark === undefined || watermark < oldEnd) continue
    if (watermark === oldEnd || watermark < end) write(row, end)
  }
  // ShareFetch has no watermark, but says which of the records the consumer has acquired.
  const acquired = fieldRow(layout, partition, 'AcquiredRecords')
  const range = acquired < 0 ? undefined : layout.children(acquired).at(-1)
  const last = range === undefined ? -1 : fieldRow(layout, range, 'LastOffset')
  if (last < 0 || layout.value(last) !== oldEnd - 1n) return
  if ((layout.value(fieldRow(layout, range!, 'FirstOffset')) as bigint) < end) write(last, end - 1n)
}
