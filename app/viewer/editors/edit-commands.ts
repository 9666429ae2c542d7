/** The editing commands of the tree, its tables, the Fields view and a comparison. Each view keeps its focus and scrolling. */
import {
  elementsFromJson,
  type Edit,
  formatSize,
  type Layout,
  MAX_FRAME_BYTES,
  type Value,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { markSelectionIncidental } from '../../document/selection.ts'
import { layoutWith, READ_ONLY_NOTE } from '../../document/shown-bytes.ts'
import { say } from '../../ui/messages.ts'
import { editKind } from './edit-kind.ts'
import type { EditorHost } from './editor-host.ts'
import { beginElement } from './new-element.ts'
import { nullEdit } from './new-value.ts'
import { rowContent } from './row-content.ts'

export interface RowAddress {
  readonly layout: Layout
  readonly row: number
  readonly path: string
}

/** Splits `Topics[1].Partitions[0]` into `Topics[1].Partitions` and 0; null if the path does not end in an index. */
export function splitElementPath(path: string): { readonly list: string; readonly index: number } | null {
  const match = /^(.*)\[(\d+)\]$/.exec(path)
  return match === null ? null : { list: match[1]!, index: Number(match[2]) }
}

/** The path of an element of the same list. */
export const siblingPath = (path: string, index: number): string => path.replace(/\[\d+\]$/, `[${String(index)}]`)

/** Batches and messages are inserted into the records field itself. */
const insertPath = (list: string): string => list.replace(/\.(batch|message)$/, '')

export const hasPath = ({ store }: ByteDocument, path: string): boolean =>
  layoutWith(store.getState(), path).row(path) >= 0

async function apply(view: EditorHost, edit: Edit, thenSelect?: string): Promise<void> {
  await view.edit(edit, thenSelect)
  markSelectionIncidental()
}

/** Returns whether there is new content at `path`, with an input. */
export function editNewContent(view: EditorHost, path: string): boolean {
  const hasInput = hasPath(view.document, path) && view.editFirstValue(path)
  markSelectionIncidental()
  return hasInput
}

/** Sets a field to null, or from null to its smallest value, which is then edited. */
export async function setNull(view: EditorHost, { layout, row, path }: RowAddress, isNull: boolean): Promise<void> {
  await apply(view, nullEdit(layout, row, isNull))
  if (!isNull) editNewContent(view, path)
}

/** Makes an edit that adds the row at `path`, and starts editing it. */
export async function insert(view: EditorHost, layout: Layout, edit: Edit, path: string): Promise<void> {
  if (layout.subject.fixed) {
    say(READ_ONLY_NOTE)
    return
  }
  await apply(view, edit)
  if (editNewContent(view, path)) beginElement(view.document, path)
}

/** Adds an element to a list, by default at its end. */
export const add = (view: EditorHost, layout: Layout, list: string, index = countOf(layout, list)): Promise<void> =>
  insert(view, layout, { op: 'insert', path: insertPath(list), index }, `${list}[${index}]`)

/** Where several elements go: to the end of a list, or after `original`, of which they are copies. */
export interface Addition {
  readonly list: string
  readonly original?: number
}

/** Adds a number of elements, or those of a JSON array. Rejects where the text is not one for this list. */
export async function addSeveral(
  view: EditorHost,
  layout: Layout,
  { list, original }: Addition,
  what: number | string,
): Promise<void> {
  const index = original === undefined ? countOf(layout, list) : layout.indexOf(original) + 1
  const values = typeof what === 'string' ? elementsFromJson(layout, list, what) : repeat(layout, original, what)
  // The keys in JSON stay as they were typed, even if they repeat. Records have none, and move the watermarks.
  const follow = typeof what === 'number' || list.endsWith('.records')
  await apply(view, { op: 'insert', path: insertPath(list), index, values, follow }, `${list}[${index}]`)
}

/** Copies of a row, or without one, elements that the edit makes. */
function repeat(layout: Layout, original: number | undefined, count: number): (Value | undefined)[] {
  const size = original === undefined ? 0 : count * (layout.end(original) - layout.start(original))
  if (size > MAX_FRAME_BYTES)
    throw new RangeError(`the copies would take ${formatSize(size)}, more than a broker accepts`)
  return Array<Value | undefined>(count).fill(original === undefined ? undefined : rowContent(layout, original))
}

/** The edit that inserts a copy of an element right after it; null if the row is not an element. */
export function duplicateElement(layout: Layout, row: number, path: string): Edit | null {
  const element = splitElementPath(path)
  if (element === null) return null
  return { op: 'insert', path: insertPath(element.list), index: element.index + 1, value: rowContent(layout, row) }
}

/** Inserts that copy, and selects it. */
export async function duplicate(view: EditorHost, { layout, row, path }: RowAddress): Promise<void> {
  const edit = duplicateElement(layout, row, path)
  if (edit?.op === 'insert') await apply(view, edit, siblingPath(path, edit.index!))
}

/** Moves an element one position up or down, but not beyond either end of its list. */
export async function move(view: EditorHost, { layout, path }: RowAddress, by: -1 | 1): Promise<void> {
  const element = splitElementPath(path)
  const to = (element?.index ?? -1) + by
  if (element !== null && to >= 0 && to < countOf(layout, element.list)) await moveTo(view, path, to)
}

/** Moves an element to the index `to` of its list. */
export const moveTo = (view: EditorHost, path: string, to: number): Promise<void> =>
  apply(view, { op: 'move', path, to }, siblingPath(path, to))

/** Removes an element and selects the next, removes a tagged field, or sets a nullable field to null. */
export async function remove(view: EditorHost, address: RowAddress): Promise<void> {
  const { layout, row, path } = address
  const shape = layout.shape(row)
  const element = splitElementPath(path)
  if (element !== null) {
    const left = countOf(layout, element.list) - 1
    const next = left === 0 ? element.list : siblingPath(path, Math.min(element.index, left - 1))
    await apply(view, { op: 'remove', path }, next)
  } else if (shape.field !== undefined && shape.field.tag >= 0) await apply(view, { op: 'remove', path })
  else if (shape.nullable === true && editKind(shape, path) !== null) await setNull(view, address, true)
}

/** Empties the list of the row at `path` in one edit, and selects that row. Only an array is a row itself. */
export const removeAll = (view: EditorHost, path: string, list: string): Promise<void> =>
  apply(view, list === path ? { op: 'set', path, value: [] } : { op: 'remove', path: list }, path)

export function countOf(layout: Layout, list: string): number {
  const first = layout.row(`${list}[0]`)
  if (first >= 0) {
    const role = layout.shape(first).role
    return layout.children(layout.parent(first)).filter((row) => layout.shape(row).role === role).length
  }
  // Compressed records have no rows here.
  const declared = list.endsWith('.records') ? layout.row(list.replace(/records$/, 'recordCount')) : -1
  return declared < 0 ? 0 : Number(layout.value(declared))
}
