/**
 * Edits with `follow`, which keep a frame coherent. Such an edit is completed first (a new element gets its value, a new
 * version its content), then spliced like any other, and last the offsets around it are put in order.
 */
import { concat } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import type { Layout } from '../../layout/layout.ts'
import { recordFormatsAt } from '../../nested/batch-topic.ts'
import { keyTypeOf } from '../../nested/field-formats.ts'
import type { Value } from '../../schema/types.ts'
import { fieldRow } from '../derived-fields.ts'
import {
  type Edit,
  type EditOf,
  elementRows,
  isRecordSet,
  listOwnerAt,
  listRowAt,
  nearestRow,
  spliceEdit,
  taggedFieldAt,
} from '../edit.ts'
import { withFreeKeys } from '../element-keys.ts'
import { convertContent, type EditReport, LEAD_PATH } from '../versions/nested-version.ts'
import { continueElements, exampleElement } from './new-elements.ts'
import { continueCopy, newBatch, newRecord, valueForKey } from './new-records.ts'
import { type EntryChange, listEntries, putInOrder, recordSetBytes, SAME_ENTRIES } from './record-offsets.ts'

/** Whether anything can follow from the edit. A typed value takes the plain path. */
export const hasConsequences = (edit: Edit): boolean =>
  edit.follow === true &&
  edit.op !== 'addTag' &&
  (edit.op !== 'set' || LEAD_PATH.test(edit.path) || edit.path.endsWith('Records'))

/** Batches and messages have no row around them, so their list is named by their record set. */
export const withListPath = (layout: Layout, edit: Edit): Edit =>
  edit.op === 'insert' && layout.row(edit.path) < 0
    ? { ...edit, path: edit.path.replace(/\.(batch|message)$/, '') }
    : edit

/** Like `spliceEdit`. What a new version loses or makes up is added to `report`. */
export function followEdit(layout: Layout, edit: Edit, report: EditReport): Uint8Array {
  if (edit.op === 'set') return setValue(layout, edit, report)
  if (edit.op === 'insert') return insert(layout, edit)
  const emptied = edit.op === 'remove' ? listOwnerAt(layout, edit.path) : -1
  if (emptied >= 0 && isRecordSet(layout.shape(emptied))) {
    const count = -listEntries(layout, emptied).length
    return putInOrder(layout, emptied, spliceEdit(layout, edit), { index: 0, count })
  }
  const row = layout.row(edit.path)
  const set = row > 0 ? layout.parent(row) : -1
  if (set < 0 || !isRecordSet(layout.shape(set))) return followRecords(layout, edit, spliceEdit(layout, edit))
  const index = layout.indexOf(row)
  const entries = listEntries(layout, set)
  const wholeCount = entries.filter(({ isPartial }) => !isPartial).length
  const passesPartial =
    edit.op === 'move' && Math.max(index, edit.to) >= wholeCount && wholeCount < elementRows(layout, set).length
  if (passesPartial) throw new EncodeError(edit.path, 'a partial batch to stay last', 'a batch after it')
  const change = edit.op === 'remove' && index < entries.length ? { index, count: -1 } : SAME_ENTRIES
  return putInOrder(layout, set, spliceEdit(layout, edit), change)
}

/** Puts the batches in order after an edit that added, removed or moved records inside one of them. */
export function followRecords(layout: Layout, edit: Edit, bytes: Uint8Array): Uint8Array {
  if (edit.op === 'set' || edit.op === 'null') return bytes
  const row = nearestRow(layout, edit.path)
  const set = row < 0 ? undefined : layout.lineage(row).findLast((at) => isRecordSet(layout.shape(at)))
  return set === undefined ? bytes : putInOrder(layout, set, bytes, SAME_ENTRIES)
}

function insert(layout: Layout, edit: EditOf<'insert'>): Uint8Array {
  const { path, index = Infinity, values = [edit.value] } = edit
  const absent = layout.row(path) < 0 ? taggedFieldAt(layout, path) : undefined
  if (absent?.field.type.kind === 'array') {
    const model = exampleElement(layout, absent.parent, absent.field)
    const made = [model, ...withFreeKeys(absent.field, model, values.length - 1, { siblings: [model] })]
    return spliceEdit(layout, { op: 'set', path, value: values.map((value, i) => value ?? made[i]!) })
  }
  const row = listRowAt(layout, path)
  const shape = layout.shape(row)
  if (isRecordSet(shape)) return insertBatches(layout, row, index, values)
  if (shape.role !== 'batch')
    return spliceEdit(layout, { ...edit, values: continueElements(layout, row, index, values) })
  const record = newRecord(layout, row, index) as unknown as Value
  return followRecords(layout, edit, spliceEdit(layout, { ...edit, values: values.map((value) => value ?? record) }))
}

function insertBatches(
  layout: Layout,
  set: number,
  wanted: number,
  values: readonly (Value | undefined)[],
): Uint8Array {
  const path = layout.path(set)
  const entries = listEntries(layout, set)
  // Nothing can come after a partial batch.
  const index = Math.max(0, Math.min(wanted, entries.filter(({ isPartial }) => !isPartial).length))
  const batch = values.includes(undefined) ? newBatch(layout, set, index) : undefined
  const batches = values.map((value = batch) => {
    if (value instanceof Uint8Array) return value === batch ? value : continueCopy(value, entries, index, path)
    throw new EncodeError(path, 'a batch as bytes', typeof value)
  })
  const isNull = recordSetBytes(layout, set) === null
  const bytes = spliceEdit(
    layout,
    isNull ? { op: 'set', path, value: concat(batches) } : { op: 'insert', path, index, values: batches },
  )
  const change: EntryChange = { index, count: batches.length }
  return putInOrder(layout, set, bytes, change)
}

function setValue(layout: Layout, edit: EditOf<'set'>, report: EditReport): Uint8Array {
  const row = layout.row(edit.path)
  const startsRecords = row > 0 && isRecordSet(layout.shape(row)) && recordSetBytes(layout, row) === null
  if (startsRecords && edit.value instanceof Uint8Array) return insertBatches(layout, row, 0, [edit.value])
  const content =
    row > 0 && typeof edit.value === 'number' ? convertContent(layout, row, edit.value, report) : undefined
  if (!content) return spliceEdit(layout, edit)
  const { carrier } = content
  if (carrier === 0) return content.bytes
  const bytes = spliceEdit(layout, { op: 'set', path: layout.path(carrier), value: content.bytes })
  return layout.shape(carrier).name === 'key' ? followKey(layout, carrier, content.bytes, bytes, report) : bytes
}

/** A key of another type needs a value of another format. A tombstone stays one. */
function followKey(layout: Layout, keyRow: number, key: Uint8Array, bytes: Uint8Array, report: EditReport): Uint8Array {
  const formats = recordFormatsAt(layout, keyRow)
  const valueRow = fieldRow(layout, layout.parent(keyRow), 'value')
  if (!formats || valueRow < 0 || layout.content(valueRow) === null) return bytes
  const { format: oldFormat, carries } = layout.shape(valueRow)
  const format = formats.value(keyTypeOf(formats, key), key)
  if (!format || format.name === oldFormat) return bytes
  if (layout.end(valueRow) > layout.start(valueRow)) report.dropped.add(carries ?? 'value')
  return spliceEdit(layout.subject.read(bytes), {
    op: 'set',
    path: layout.path(valueRow),
    value: valueForKey(formats, key),
  })
}
