/**
 * Edits a layout by splicing its bytes. The message is never encoded again as a whole, so all that the edit does not
 * touch stays byte for byte: unknown tags, overlong varints, even mistakes. An edit takes three steps:
 *
 * 1. `addPatches` encodes the changed node, and the count of its array if that changes, as patches to the old bytes.
 * 2. `updateEnclosingLengths` walks up to the root and patches each length by the growth of the bytes after it.
 * 3. `applyWithBatch` applies the patches, then updates the batch's derived fields and its CRC.
 *
 *     set a record's value from "ab" to "abcd":
 *     size | ... | records length | batchLength | crc | ... | length | ... | valueLength value
 *      +2                +2             +2        new          +2            step 1
 *
 * Paths into compressed content are handled by `apply-edit.ts`, which calls this on the decompressed bytes.
 */
import { EncodeError } from '../bytes/encode-error.ts'
import type { Layout } from '../layout/layout.ts'
import { isMeasure, type NodeShape, type Role } from '../layout/shape.ts'
import { encodeField } from '../message/encode.ts'
import { isDefault } from '../message/equal.ts'
import { checkTag, encodeTag } from '../message/tags.ts'
import { valueOfRow } from '../message/value.ts'
import type { ResolvedField, Value } from '../schema/types.ts'
import { arrangeRecords } from './arrange-records.ts'
import { fieldRow, recordRows } from './derived-fields.ts'
import { applyWithBatch, updateEnclosingLengths, writeCount } from './enclosing-lengths.ts'
import { concat } from '../bytes/byte-arrays.ts'
import { encodeNewElement, encodeNode, hasElements } from './encode-node.ts'
import { Patches } from './patches.ts'

/**
 * With `follow: true` the frame stays coherent: new elements continue their neighbours, offsets and watermarks follow the
 * records, and content follows its version.
 */
export type Edit =
  /** Gives a node another value. Adds a tagged field that is missing, and removes one that gets its default value. */
  | { readonly op: 'set'; readonly path: string; readonly value: Value; readonly follow?: boolean }
  | { readonly op: 'null'; readonly path: string; readonly follow?: boolean }
  /** Inserts an element into an array, a record into a batch, a header into a record, a batch (as bytes) into records. */
  | {
      readonly op: 'insert'
      readonly path: string
      readonly index?: number
      readonly value?: Value
      /** Instead of `value`: several elements to insert in order. An undefined one is an empty element. */
      readonly values?: readonly (Value | undefined)[]
      readonly follow?: boolean
    }
  /** Removes an element, a record, a header, a batch or a tagged field. Without its index, all records, headers or batches. */
  | { readonly op: 'remove'; readonly path: string; readonly follow?: boolean }
  | { readonly op: 'move'; readonly path: string; readonly to: number; readonly follow?: boolean }
  /** Adds a tagged field by number to the struct at `path`. */
  | {
      readonly op: 'addTag'
      readonly path: string
      readonly tag: number
      readonly data: Uint8Array
      readonly follow?: boolean
    }

export type EditOf<Op extends Edit['op']> = Extract<Edit, { op: Op }>

/** The new bytes. Throws EncodeError, with nothing changed, if the edit does not fit. */
export function spliceEdit(layout: Layout, edit: Edit): Uint8Array {
  const bytes = apply(layout, edit)
  // A tagged struct that has its default value after the edit is removed, because encoding would not write it either.
  return removeDefaultTag(layout, edit, bytes) ?? bytes
}

function apply(layout: Layout, edit: Edit): Uint8Array {
  const patches = new Patches(layout.bytes)
  const row = addPatches(layout, edit, patches)
  updateEnclosingLengths(layout, row, patches)
  return applyWithBatch(layout, row, patches)
}

/** Adds the edit's own patches and returns the row from which lengths are corrected. */
function addPatches(layout: Layout, edit: Edit, patches: Patches): number {
  switch (edit.op) {
    case 'set':
      return setValue(layout, edit.path, edit.value, patches)
    case 'null':
      return setValue(layout, edit.path, null, patches)
    case 'insert':
      return insert(layout, edit, patches)
    case 'remove':
      return remove(layout, edit.path, patches)
    case 'move':
      return move(layout, edit, patches)
    case 'addTag':
      return addTag(layout, rowAt(layout, edit.path), edit.tag, edit.data, patches)
  }
}

function rowAt(layout: Layout, path: string): number {
  const row = layout.row(path)
  if (row < 0) throw new EncodeError(path, 'a field that is there', 'none at this path')
  return row
}

/** The row of the path, or of the longest part of it that has one; -1 without any. */
export function nearestRow(layout: Layout, whole: string): number {
  for (let path = whole; ;) {
    const row = layout.row(path)
    const shorter = path.replace(/(?:\.[^.[\]]+|\[\d+\])$/, '')
    if (row >= 0 || shorter === path) return row
    path = shorter
  }
}

function setValue(layout: Layout, path: string, value: Value, patches: Patches): number {
  const row = layout.row(path)
  if (row < 0) return setAbsent(layout, path, value, patches)
  const shape = layout.shape(row)
  const bytes = encodeNode(layout, row, value, path)
  const parent = layout.parent(row)
  if (shape.encodesParent === true) {
    if (value !== layout.value(row)) patches.add(layout.start(parent), layout.end(parent), bytes)
    return parent
  }
  const before = layout.children(parent).findLast((sibling) => sibling < row)
  const prefixed = before !== undefined && layout.shape(before).role === 'prefix'
  patches.add(prefixed ? layout.start(before) : layout.start(row), layout.end(row), bytes)
  return isMeasure(shape.role) ? parent : row
}

/** The tagged field that a path names, whether it is in the bytes or not, and the row of its struct. */
export function taggedFieldAt(layout: Layout, path: string): { field: ResolvedField; parent: number } | undefined {
  const [, parentPath = '', name = ''] = /^(.*?)\.?([^.[\]]+)$/.exec(path) ?? []
  const parent = layout.row(parentPath)
  const field = parent < 0 ? undefined : layout.shape(parent).struct?.tagged.find((tagged) => tagged.name === name)
  return field && { field, parent }
}

/** Sets a tagged field that is not in the bytes yet. */
function setAbsent(layout: Layout, path: string, value: Value, patches: Patches): number {
  const tagged = taggedFieldAt(layout, path)
  if (!tagged) throw new EncodeError(path, 'a field that is there', 'none at this path')
  const { field, parent } = tagged
  const data = encodeField(field, value, path)
  if (isDefault(field, value)) return parent
  return addTag(layout, parent, field.tag, data, patches)
}

function addTag(layout: Layout, struct: number, tag: number, data: Uint8Array, patches: Patches): number {
  const path = layout.path(struct)
  checkTag(tag, `${path}._tags`)
  const rows = layout.children(struct)
  const count = rows.find((row) => layout.shape(row).role === 'tagCount')
  if (count === undefined)
    throw new EncodeError(`${path}._tags`, 'a struct of a flexible version', 'one without tagged fields')
  const entries = rows.filter((row) => layout.shape(row).role === 'tag')
  const tagOf = (row: number): number => Number(layout.value(row + 1))
  if (entries.some((row) => tagOf(row) === tag))
    throw new EncodeError(`${path}._tags`, 'each tag once', `tag ${String(tag)} twice`)
  const before = entries.find((row) => tagOf(row) > tag)
  const at = before === undefined ? layout.end(entries.at(-1) ?? count) : layout.start(before)
  patches.add(layout.start(count), layout.end(count), writeCount(layout, count, entries.length + 1))
  patches.add(at, at, encodeTag(tag, data))
  return struct
}

/** The entries of a record set. Batches and legacy messages differ only in their format, so they share one list. */
const BATCH_ROLES: readonly Role[] = ['batch', 'message', 'opaqueMessage']
const ELEMENT_ROLES: readonly Role[] = ['element', 'entry', ...BATCH_ROLES, 'record', 'recordHeader']

/** The rows of the elements of an array, a batch, a record or a record set. */
export function elementRows(layout: Layout, row: number): readonly number[] {
  return layout.children(row).filter((child) => ELEMENT_ROLES.includes(layout.shape(child).role))
}

/** Rewrites an array that is stored in blocks (Avro) with other elements. */
function rewriteBlocks(
  layout: Layout,
  row: number,
  patches: Patches,
  change: (elements: Uint8Array[]) => Uint8Array[],
): number {
  const elements = elementRows(layout, row).map((at) => layout.bytes.subarray(layout.start(at), layout.end(at)))
  patches.add(layout.start(row), layout.end(row), layout.shape(row).joinElements!(change(elements)))
  return row
}

/** The row that an insert at this path adds to. Records and headers have no row of their own around them. */
export const listRowAt = (layout: Layout, path: string): number =>
  rowAt(layout, layout.row(path) >= 0 ? path : path.replace(/\.(records|headers)$/, ''))

/** Whether the elements of a row are batches or messages. */
export const isRecordSet = ({ code, words }: NodeShape): boolean =>
  code === 'records' || code === 'compactRecords' || words === 'records'

function insert(layout: Layout, edit: EditOf<'insert'>, patches: Patches): number {
  const { path, index, values = [edit.value] } = edit
  const row = listRowAt(layout, path)
  const shape = layout.shape(row)
  const holdsBatches = isRecordSet(shape)
  if (!hasElements(shape) && !holdsBatches) throw new EncodeError(path, 'an array', shape.type)
  const rows = elementRows(layout, row)
  const to = Math.max(0, Math.min(index ?? rows.length, rows.length))
  const added = values.map((value, i) => {
    if (!holdsBatches) return encodeNewElement(shape, value, `${path}[${String(to + i)}]`)
    if (value instanceof Uint8Array) return value
    throw new EncodeError(path, 'a batch as bytes', typeof value)
  })
  if (shape.joinElements)
    return rewriteBlocks(layout, row, patches, (all) => [...all.slice(0, to), ...added, ...all.slice(to)])
  if (shape.role === 'batch') {
    const order = rows.map((_, i) => i)
    order.splice(to, 0, ...added.map((_, i) => -1 - i))
    arrangeRecords(layout, row, order, added, patches, edit.follow)
    return row
  }
  const count = layout
    .children(row)
    .find((child) => layout.shape(child).role === 'count' || layout.shape(child).role === 'compactCount')
  if (count !== undefined)
    patches.add(
      layout.start(count),
      layout.end(count),
      writeCount(layout, count, Math.max(0, Number(layout.value(count))) + added.length),
    )
  const lead = count ?? layout.children(row).find((child) => isMeasure(layout.shape(child).role))
  const contentStart = lead === undefined ? layout.start(row) : layout.end(lead)
  const [next, last] = [rows[to], rows.at(-1)]
  const contentEnd = last === undefined ? contentStart : layout.end(last)
  const at = next === undefined ? contentEnd : layout.start(next)
  patches.add(at, at, concat(added))
  return row
}

/** The batch, record or record set whose records, headers or entries a path without an index names; -1 for other paths. */
export function listOwnerAt(layout: Layout, path: string): number {
  const [, ownerPath, list] = /^(.*)\.(records|headers|batch|message)$/.exec(path) ?? []
  const owner = ownerPath === undefined ? -1 : layout.row(ownerPath)
  if (owner < 0) return -1
  const shape = layout.shape(owner)
  const isOwner =
    list === 'records' ? shape.role === 'batch' : list === 'headers' ? shape.role === 'record' : isRecordSet(shape)
  return isOwner ? owner : -1
}

function removeAll(layout: Layout, owner: number, patches: Patches): number {
  const [first] = elementRows(layout, owner)
  if (first === undefined) return owner
  const { role } = layout.shape(owner)
  if (role === 'batch') arrangeRecords(layout, owner, [], [], patches)
  else patches.add(layout.start(first), layout.end(owner), new Uint8Array(0))
  const count = role === 'record' ? fieldRow(layout, owner, 'headerCount') : -1
  if (count >= 0) patches.add(layout.start(count), layout.end(count), writeCount(layout, count, 0))
  return owner
}

function remove(layout: Layout, path: string, patches: Patches): number {
  const owner = listOwnerAt(layout, path)
  if (owner >= 0) return removeAll(layout, owner, patches)
  const found = rowAt(layout, path)
  const parentOfFound = layout.parent(found)
  const row =
    layout.shape(found).role === 'field' && parentOfFound >= 0 && layout.shape(parentOfFound).role === 'tag'
      ? parentOfFound
      : found
  const parent = layout.parent(row)
  const { role } = layout.shape(row)
  if (role !== 'tag' && !ELEMENT_ROLES.includes(role))
    throw new EncodeError(path, 'an element or a tagged field', layout.shape(row).type)
  if (layout.shape(parent).joinElements)
    return rewriteBlocks(layout, parent, patches, (all) => all.toSpliced(layout.indexOf(row), 1))
  if (role === 'record') {
    const rows = recordRows(layout, parent)
    arrangeRecords(
      layout,
      parent,
      rows.map((_, i) => i).filter((i) => rows[i] !== row),
      [],
      patches,
    )
    return parent
  }
  patches.add(layout.start(row), layout.end(row), new Uint8Array(0))
  const counting = role === 'tag' ? ['tagCount'] : BATCH_ROLES.includes(role) ? [] : ['count', 'compactCount']
  const count = layout.children(parent).find((child) => counting.includes(layout.shape(child).role))
  if (count !== undefined)
    patches.add(layout.start(count), layout.end(count), writeCount(layout, count, Number(layout.value(count)) - 1))
  return parent
}

function move(layout: Layout, { path, to, follow }: EditOf<'move'>, patches: Patches): number {
  const row = rowAt(layout, path)
  const parent = layout.parent(row)
  const rows = parent < 0 ? [] : elementRows(layout, parent)
  const from = rows.indexOf(row)
  if (from < 0) throw new EncodeError(path, 'an element', layout.shape(row).type)
  if (!Number.isInteger(to) || to < 0 || to >= rows.length)
    throw new EncodeError(path, `an index from 0 to ${String(rows.length - 1)}`, String(to))
  const order = rows.map((_, i) => i)
  order.splice(to, 0, ...order.splice(from, 1))
  if (layout.shape(parent).joinElements)
    return rewriteBlocks(layout, parent, patches, (all) => order.map((i) => all[i]!))
  if (layout.shape(row).role === 'record') arrangeRecords(layout, parent, order, [], patches, follow)
  else {
    const low = Math.min(from, to)
    const high = Math.max(from, to)
    const parts = order
      .slice(low, high + 1)
      .map((i) => layout.bytes.subarray(layout.start(rows[i]!), layout.end(rows[i]!)))
    patches.add(layout.start(rows[low]!), layout.end(rows[high]!), concat(parts))
  }
  return parent
}

/** Removes the outermost tagged field around the edit that now has its default value. */
function removeDefaultTag(layout: Layout, edit: Edit, bytes: Uint8Array): Uint8Array | undefined {
  const row = layout.row(edit.path)
  if (row < 0) return undefined
  const tagged = layout
    .lineage(row)
    .filter((at, i, line) => i > 0 && layout.shape(line[i - 1]!).role === 'tag' && layout.shape(at).role === 'field')
  if (tagged.length === 0) return undefined
  const after = layout.subject.read(bytes)
  for (const at of tagged) {
    const path = layout.path(at)
    const now = after.row(path)
    const field: ResolvedField | undefined = now < 0 ? undefined : after.shape(now).field
    if (field && after.subtreeEnd(now) > now && isDefault(field, valueOfRow(after.tape, now)))
      return apply(after, { op: 'remove', path })
  }
  return undefined
}
