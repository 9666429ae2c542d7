/**
 * Aborted transactions in a Fetch response. A marker alone aborts nothing: a consumer with read_committed drops only
 * transactional batches, and only those of the producers in `AbortedTransactions` (KIP-98).
 */
import { viewOf } from '../../bytes/byte-arrays.ts'
import { uint16At } from '../../bytes/numbers.ts'
import type { Layout } from '../../layout/layout.ts'
import { valueOfRow } from '../../message/value.ts'
import { recordFormats } from '../../nested/field-formats.ts'
import { BATCH_OFFSETS, CONTROL, TRANSACTIONAL } from '../../records/batch-header.ts'
import { encodeLoadedBatch } from '../../records/encode.ts'
import { decodeRecordSet } from '../../records/record-set.ts'
import { fieldRow, recordRows } from '../derived-fields.ts'
import { type Edit, elementRows, isRecordSet, nearestRow, spliceEdit } from '../edit.ts'
import { sealBatch } from '../edit-inside.ts'
import { headerAfter, magicAt, messageAround, newBatch, smallestLike, valueForKey } from './new-records.ts'
import { type Entry, listEntries } from './record-offsets.ts'

interface MarkerEdit {
  readonly edit: Edit
  /** The path that the marker's type has after the edit. */
  readonly typePath: string
}

const isFetched = (layout: Layout, row: number): boolean =>
  isRecordSet(layout.shape(row)) &&
  messageAround(layout, row)?.schema.name === 'FetchResponse' &&
  magicAt(layout, row) === 2

const listWholeEntries = (layout: Layout, set: number): Entry[] =>
  listEntries(layout, set).filter(({ isPartial }) => !isPartial)

const isDataBatch = ({ magic, isControl }: Entry): boolean => magic === 2 && !isControl

/**
 * The edit that aborts the latest open transaction, or else the last batch, or else a new one. Undefined unless the row is
 * the records of a Fetch response with batches.
 */
export function abortMarkerAt(layout: Layout, row: number): MarkerEdit | undefined {
  if (!isFetched(layout, row)) return undefined
  const entries = listWholeEntries(layout, row)
  const aborted = [...findTransactions(entries).open.values()].at(-1) ?? entries.slice(-1).find(isDataBatch)
  const producerBatch = aborted ?? entries.findLast(isDataBatch)
  const freeId = entries.reduce((next, { producerId }) => (producerId < next ? next : producerId + 1n), 0n)
  const { producerId, producerEpoch } =
    producerBatch && producerBatch.producerId >= 0n ? producerBatch : { producerId: freeId, producerEpoch: 0 }
  const formats = recordFormats('control')!
  const key = smallestLike(formats.key)!
  const marker = encodeLoadedBatch({
    ...headerAfter(layout, row, entries.at(-1)),
    magic: 2,
    attributes: TRANSACTIONAL | CONTROL,
    producerId,
    producerEpoch,
    records: [{ key, value: valueForKey(formats, key) }],
  })
  const values = aborted ? [marker] : [newBatch(layout, row, entries.length, { magic: 2 }), marker]
  const path = layout.path(row)
  return {
    edit: { op: 'insert', path, index: entries.length, values, follow: true },
    typePath: `${path}.batch[${String(entries.length + values.length - 1)}].records[0].key.Type`,
  }
}

/** The type in a control record's key, after its version. */
const ABORT = 0

function isAbortMarker({ isControl, bytes }: Entry): boolean {
  if (!isControl) return false
  const layout = decodeRecordSet(bytes)
  const [record] = elementRows(layout, 0).flatMap((batch) => recordRows(layout, batch))
  const row = record === undefined ? -1 : fieldRow(layout, record, 'key')
  const key = row < 0 ? undefined : layout.content(row)
  return key?.length === 4 && uint16At(key, 2) === ABORT
}

/** An element of `AbortedTransactions`. */
type Abort = Readonly<Record<'producerId' | 'firstOffset', bigint>>

/** `open` has the first batch of each transaction without a marker, by its producer. */
function findTransactions(entries: readonly Entry[]): { open: Map<bigint, Entry>; aborts: Abort[] } {
  const open = new Map<bigint, Entry>()
  const aborts: Abort[] = []
  for (const entry of entries) {
    const { producerId, attributes, isControl } = entry
    if (producerId < 0n || (attributes & TRANSACTIONAL) === 0) continue
    const start = open.get(producerId)
    if (start && isAbortMarker(entry)) aborts.push({ producerId, firstOffset: start.first })
    if (isControl) open.delete(producerId)
    else if (!start) open.set(producerId, entry)
  }
  return { open, aborts }
}

/** `bytes` are those of `before` after the edit. Returns them with the transactions that its markers now abort. */
export function followAborts(before: Layout, edit: Edit, bytes: Uint8Array): Uint8Array {
  const row = nearestRow(before, edit.path)
  const set = row < 0 ? undefined : before.lineage(row).findLast((at) => isFetched(before, at))
  if (set === undefined) return bytes
  const old = listWholeEntries(before, set)
  const addsBatches = edit.op === 'insert' && row === set
  if (!addsBatches && !old.some(({ isControl }) => isControl)) return bytes
  const path = before.path(set)
  const edited = before.subject.read(bytes)
  if (edited.row(path) < 0) return bytes
  const appends = addsBatches && (edit.index ?? Infinity) >= old.length
  const after = appends ? withTransaction(edited, edited.row(path)) : edited
  return updateAbortList(after, after.row(path), findTransactions(old).aborts)
}

/** If the last entry is an abort marker without a transaction, the batch before it becomes one. */
function withTransaction(layout: Layout, set: number): Layout {
  const entries = listWholeEntries(layout, set)
  const [marker, batch] = [entries.pop(), entries.at(-1)]
  if (!marker || !batch || !isDataBatch(batch) || !isAbortMarker(marker)) return layout
  const isOfOtherProducer = batch.producerId >= 0n && batch.producerId !== marker.producerId
  if (isOfOtherProducer || findTransactions(entries).open.has(marker.producerId)) return layout
  const changed = batch.bytes.slice()
  const view = viewOf(changed)
  view.setInt16(BATCH_OFFSETS.attributes, batch.attributes | TRANSACTIONAL)
  view.setBigInt64(BATCH_OFFSETS.producerId, marker.producerId)
  view.setInt16(BATCH_OFFSETS.producerEpoch, marker.producerEpoch)
  view.setInt32(BATCH_OFFSETS.baseSequence, Math.max(0, batch.baseSequence))
  const bytes = layout.bytes.slice()
  bytes.set(sealBatch(changed), batch.start)
  return layout.subject.read(bytes)
}

function without(aborts: readonly Abort[], others: readonly Abort[]): Abort[] {
  const keyOf = ({ producerId, firstOffset }: Abort): string => `${String(producerId)} ${String(firstOffset)}`
  const keys = new Set(others.map(keyOf))
  return aborts.filter((abort) => !keys.has(keyOf(abort)))
}

/** A list that lacked a changed transaction stays as it is: a fetch with read_uncommitted gets none. */
function updateAbortList(layout: Layout, set: number, old: readonly Abort[]): Uint8Array {
  const row = fieldRow(layout, layout.parent(set), 'AbortedTransactions')
  const listed = (valueOfRow(layout.tape, row) ?? []) as unknown as readonly Abort[]
  const { aborts } = findTransactions(listWholeEntries(layout, set))
  const [removed, added] = [without(old, aborts), without(aborts, old)]
  if (removed.length + added.length === 0 || without(removed, listed).length > 0) return layout.bytes
  const value = [...without(listed, removed), ...without(added, listed)]
  return spliceEdit(layout, { op: 'set', path: layout.path(row), value })
}
