/** The edits that a tree makes by key or by button. */
import { elementsFromJson, type Edit, type Layout } from '../../../codec/index.ts'
import { editKind } from '../editors/edit-kind.ts'
import {
  addElement,
  duplicateElement,
  insertPath,
  splitElementPath,
  moveElement,
  removeElement,
  siblingPath,
} from '../editors/element-edits.ts'
import { addTagged, nullEdit } from '../editors/new-value.ts'
import type { FlatTree } from './flat-tree.ts'
import { listOf } from './growth.ts'

/** Makes an edit, and then selects `thenSelect` if that path exists. */
export interface EditMaker {
  edit(edit: Edit, thenSelect?: string): Promise<void>
  /** Makes an edit that adds the row at `path`, and starts editing it. */
  insert(edit: Edit, path: string): Promise<void>
}

/** Sets a field to null, or from null to its smallest value. */
export const setNull = (maker: EditMaker, flat: FlatTree, entry: number, isNull: boolean): Promise<void> =>
  maker.edit(nullEdit(flat.layoutOf(entry), flat.row(entry), isNull))

/** Adds an absent field, or an element to the list that this entry is, or that it is an element of. */
export async function add(maker: EditMaker, flat: FlatTree, entry: number, chosenList?: string): Promise<void> {
  const path = flat.path(entry)
  const absent = flat.absent(entry)
  if (absent) return maker.insert(addTagged(path, absent), path)
  const element = splitElementPath(path)
  const list = chosenList ?? listOf(flat, entry)?.path ?? element?.list
  if (list === undefined) return
  const layout = flat.layoutOf(entry)
  // For an element that is not a list itself, the new element comes right after it.
  const index = list === element?.list ? element.index + 1 : countOf(layout, list)
  await maker.insert(addElement(list, index), `${list}[${index}]`)
}

/** Adds several elements to a list, or those of a JSON array. Rejects where the text is not one for this list. */
export async function addSeveral(
  maker: EditMaker,
  flat: FlatTree,
  entry: number,
  what: number | string,
): Promise<void> {
  const list = listOf(flat, entry)?.path ?? splitElementPath(flat.path(entry))?.list
  if (list === undefined) return
  const index = countOf(flat.layoutOf(entry), list)
  const values =
    typeof what === 'string'
      ? elementsFromJson(flat.layoutOf(entry), list, what)
      : Array.from({ length: what }, (): undefined => undefined)
  // The keys in JSON stay as they were typed, even if they repeat. Records have none, and move the watermarks.
  const follow = typeof what === 'number' || list.endsWith('.records')
  await maker.edit({ op: 'insert', path: insertPath(list), index, values, follow }, `${list}[${index}]`)
}

/** Inserts a copy of an element right after it, and selects the copy. */
export async function duplicate(maker: EditMaker, flat: FlatTree, entry: number): Promise<void> {
  const path = flat.path(entry)
  const edit = duplicateElement(flat.layoutOf(entry), flat.row(entry), path)
  const element = splitElementPath(path)
  if (edit !== null && element !== null) await maker.edit(edit, siblingPath(path, element.index + 1))
}

/** Moves an element one position up or down. */
export async function move(maker: EditMaker, flat: FlatTree, entry: number, by: -1 | 1): Promise<void> {
  const path = flat.path(entry)
  const element = splitElementPath(path)
  const edit = element === null ? null : moveElement(path, by, countOf(flat.layoutOf(entry), element.list))
  if (edit !== null && element !== null) await maker.edit(edit, siblingPath(path, element.index + by))
}

/** Moves an element to the index `to` of its list. */
export async function moveTo(maker: EditMaker, flat: FlatTree, entry: number, to: number): Promise<void> {
  const path = flat.path(entry)
  await maker.edit({ op: 'move', path, to }, siblingPath(path, to))
}

/** Removes an element or a tagged field, or sets a nullable field to null. */
export async function remove(maker: EditMaker, flat: FlatTree, entry: number): Promise<void> {
  if (flat.absent(entry)) return
  const path = flat.path(entry)
  const shape = flat.shape(entry)
  const element = splitElementPath(path)
  if (element !== null) {
    const left = countOf(flat.layoutOf(entry), element.list) - 1
    const next = left === 0 ? element.list : siblingPath(path, Math.min(element.index, left - 1))
    await maker.edit(removeElement(path), next)
  } else if (shape.field !== undefined && shape.field.tag >= 0) await maker.edit(removeElement(path))
  else if (shape.nullable === true && editKind(shape, path) !== null) await setNull(maker, flat, entry, true)
}

function countOf(layout: Layout, list: string): number {
  const first = layout.row(`${list}[0]`)
  if (first >= 0) {
    const role = layout.shape(first).role
    return layout.children(layout.parent(first)).filter((row) => layout.shape(row).role === role).length
  }
  // Compressed records have no rows here.
  const declared = list.endsWith('.records') ? layout.row(list.replace(/records$/, 'recordCount')) : -1
  return declared < 0 ? 0 : Number(layout.value(declared))
}
