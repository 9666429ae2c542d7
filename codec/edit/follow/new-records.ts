/** New records and batches that continue their neighbours. `record-offsets.ts` numbers them. */
import { concat, sameBytes, viewOf } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'
import { recordFormatsAt } from '../../nested/batch-topic.ts'
import { keyTypeOf, type RecordFormats } from '../../nested/field-formats.ts'
import type { NestedFormat } from '../../nested/nested-format.ts'
import { BATCH_OFFSETS, TRANSACTIONAL } from '../../records/batch-header.ts'
import { encodeLoadedBatch } from '../../records/encode.ts'
import { LOG_APPEND_TIME, type RecordBatch, type RecordValue } from '../../records/value.ts'
import type { ResolvedMessage } from '../../schema/types.ts'
import { fieldRow, recordRows } from '../derived-fields.ts'
import { elementRows } from '../edit.ts'
import { sealBatch } from '../edit-inside.ts'
import { EXAMPLE_TIMESTAMP, magicOf } from '../samples.ts'
import { type Entry, listEntries } from './record-offsets.ts'

const EMPTY = new Uint8Array(0)
const LEADER_EPOCH_OFFSET = 12

/** The smallest value of a format: of the structure and version of `like`, if the format has that. */
export function smallestLike(format: NestedFormat | undefined, like?: ResolvedMessage): Uint8Array | undefined {
  const instances = format?.instances?.(like) ?? []
  return (instances.find(({ label }) => label === like?.schema.name) ?? instances[0])?.bytes
}

/** The structure in the field `name` of a record or message; `record` can be -1. */
export function structureIn(layout: Layout, record: number, name: 'key' | 'value'): ResolvedMessage | undefined {
  const row = record < 0 ? -1 : fieldRow(layout, record, name)
  return row < 0 ? undefined : messageOfShape(layout.shape(row))
}

/** The smallest value that belongs to a key. */
export const valueForKey = (formats: RecordFormats, key: Uint8Array | null, like?: ResolvedMessage): Uint8Array =>
  smallestLike(formats.value(keyTypeOf(formats, key), key), like) ?? EMPTY

type Content = Pick<RecordValue, 'key' | 'value'>

/** The key and value of a new record below `row`. `model` is a record or message near it, or -1. */
export function newContent(layout: Layout, row: number, model: number): Content {
  const formats = recordFormatsAt(layout, row)
  const [key, value] = [structureIn(layout, model, 'key'), structureIn(layout, model, 'value')]
  if (!formats || (formats.isGuess === true && !key))
    return { key: zeroLike(layout, model, 'key') ?? null, value: zeroLike(layout, model, 'value') ?? EMPTY }
  // The type of a control record is in the body of its key.
  const isControl = key?.schema.name === 'ControlRecordTypeSchema'
  const newKey = (isControl ? layout.content(fieldRow(layout, model, 'key')) : smallestLike(formats.key, key)) ?? null
  return { key: newKey, value: valueForKey(formats, newKey, value) }
}

/** For a key or value that a user's schema decodes: the same prefix, and every field at zero. */
function zeroLike(layout: Layout, record: number, name: 'key' | 'value'): Uint8Array | undefined {
  const row = record < 0 ? -1 : fieldRow(layout, record, name)
  const payload = row < 0 ? -1 : fieldRow(layout, row, 'payload')
  const zero = payload < 0 ? undefined : layout.shape(payload).encodeZero?.()
  // Without a prefix, nothing would say that zeros have this schema.
  if (!zero || layout.start(payload) === layout.start(row)) return undefined
  return concat([layout.bytes.subarray(layout.start(row), layout.start(payload)), zero])
}

/** A record for position `index` of a batch, with the time of the one before it. */
export function newRecord(layout: Layout, batch: number, index: number): RecordValue {
  const rows = recordRows(layout, batch)
  const model = rows[Math.max(0, Math.min(index, rows.length) - 1)] ?? -1
  const delta = model < 0 ? -1 : fieldRow(layout, model, 'timestampDelta')
  return { timestampDelta: delta < 0 ? 0n : (layout.value(delta) as bigint), ...newContent(layout, batch, model) }
}

/** The version of the message around a row decides the format of its first batch. */
export function magicAt(layout: Layout, row: number): 0 | 1 | 2 {
  if (layout.shape(row).role === 'root') return 2
  const message = messageAround(layout, row)
  return message ? magicOf(message.schema.name, message.version) : 2
}

/** The innermost message that a row is a part of. */
export const messageAround = (layout: Layout, row: number): ResolvedMessage | undefined =>
  layout
    .lineage(row)
    .slice(0, -1)
    .map((at) => messageOfShape(layout.shape(at)))
    .findLast((message) => message !== undefined)

/** The header of a batch that continues `entry`. Zero is the time of a frame that nobody has filled in. */
export function headerAfter(layout: Layout, set: number, entry: Entry | undefined): Omit<RecordBatch, 'records'> {
  const isResponse = messageAround(layout, set)?.schema.type === 'response'
  if (!entry)
    return { magic: magicAt(layout, set), baseTimestamp: EXAMPLE_TIMESTAMP, partitionLeaderEpoch: isResponse ? 0 : -1 }
  const { magic, maxTimestamp, bytes } = entry
  return {
    magic,
    attributes: entry.attributes & LOG_APPEND_TIME,
    baseTimestamp: maxTimestamp === 0n ? EXAMPLE_TIMESTAMP : maxTimestamp,
    ...(magic === 2 && { partitionLeaderEpoch: viewOf(bytes).getInt32(LEADER_EPOCH_OFFSET) }),
  }
}

/** The entry before position `index`, or the first one. */
const neighbourOf = <T>(list: readonly T[], index: number): T | undefined =>
  list[Math.max(0, Math.min(index, list.length) - 1)]

/** A batch of one record, or one message, for position `index` of a record set. */
export function newBatch(layout: Layout, set: number, index: number, overrides: Partial<RecordBatch> = {}): Uint8Array {
  const entries = listEntries(layout, set)
  const header = headerAfter(layout, set, neighbourOf(entries, index))
  const data = entries.slice(0, Math.max(1, index)).findLast(({ isControl }) => !isControl)
  const model = data ? lastRecordOf(layout, set, data) : -1
  const producer = data?.magic === 2 &&
    header.magic === 2 && {
      attributes: (header.attributes ?? 0) | (data.attributes & TRANSACTIONAL),
      producerId: data.producerId,
      producerEpoch: data.producerEpoch,
      baseSequence: data.baseSequence,
    }
  return encodeLoadedBatch({ ...header, ...producer, records: [newContent(layout, set, model)], ...overrides })
}

/** The row of the last record of an entry, or of the message itself; -1 if it has no rows. */
function lastRecordOf(layout: Layout, set: number, { start, magic }: Entry): number {
  const row = elementRows(layout, set).find((one) => layout.start(one) === start) ?? -1
  return magic < 2 || row < 0 ? row : (recordRows(layout, row).at(-1) ?? -1)
}

/**
 * The records of a new partition that is modelled on the one with the record set at `set`. In a response they end where
 * those do, so that the copied watermarks are right.
 */
export function recordsOfNewPartition(layout: Layout, set: number): Uint8Array | null {
  const entries = listEntries(layout, set).filter(({ isPartial }) => !isPartial)
  const last = entries.at(-1)
  if (messageAround(layout, set)?.schema.type === 'request') {
    // Each partition has its own sequences.
    const hasSequence = (entries.findLast(({ isControl }) => !isControl)?.baseSequence ?? -1) >= 0
    return newBatch(layout, set, entries.length, hasSequence ? { baseSequence: 0 } : {})
  }
  if (!last) return layout.content(set) === null ? null : EMPTY
  return newBatch(layout, set, entries.length, { baseOffset: last.next - 1n })
}

/** A batch to insert at `index`. If it is a copy of one in the set, its records are as late as the one before it. */
export function continueCopy(bytes: Uint8Array, entries: readonly Entry[], index: number, path: string): Uint8Array {
  const original = entries.find((entry) => sameBytes(entry.bytes, bytes))
  if (original?.isPartial === true) throw new EncodeError(path, 'a whole batch', 'a partial one')
  const previous = entries[index - 1]
  if (original?.magic !== 2 || !previous) return bytes
  const shift = previous.maxTimestamp - viewOf(bytes).getBigInt64(BATCH_OFFSETS.baseTimestamp)
  if (shift <= 0n) return bytes
  const copy = bytes.slice()
  const view = viewOf(copy)
  for (const at of [BATCH_OFFSETS.baseTimestamp, BATCH_OFFSETS.maxTimestamp])
    view.setBigInt64(at, view.getBigInt64(at) + shift)
  return sealBatch(copy)
}
