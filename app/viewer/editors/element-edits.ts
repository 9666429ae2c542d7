/**
 * Edits that add, remove and move the elements of a list: structs, scalars, batches, records, headers and tagged
 * fields.
 */
import type { Edit, Layout } from '../../../codec/index.ts'
import { rowContent } from './row-content.ts'

/** An element's path, split into its list and its index. */
export interface ElementPath {
  /** The path that names the array, or the list (`...batch[0].records`, `..._tags`). */
  readonly list: string
  readonly index: number
}

/** Splits `Topics[1].Partitions[0]` into `Topics[1].Partitions` and 0; null if the path does not end in an index. */
export function splitElementPath(path: string): ElementPath | null {
  const match = /^(.*)\[(\d+)\]$/.exec(path)
  return match === null ? null : { list: match[1]!, index: Number(match[2]) }
}

export const removeElement = (path: string): Edit => ({ op: 'remove', path })

/** The edit that inserts a copy of an element right after it; null if the row is not an element. */
export function duplicateElement(layout: Layout, row: number, path: string): Edit | null {
  const element = splitElementPath(path)
  if (element === null) return null
  return { op: 'insert', path: insertPath(element.list), index: element.index + 1, value: rowContent(layout, row) }
}

/** The edit that moves an element one position up (-1) or down (1); null at either end of its list. */
export function moveElement(path: string, by: -1 | 1, count: number): Edit | null {
  const element = splitElementPath(path)
  const to = (element?.index ?? -1) + by
  return element === null || to < 0 || to >= count ? null : { op: 'move', path, to }
}

/** The edit that inserts an element which continues its neighbours, by default at the end. */
export const addElement = (list: string, index?: number): Edit => ({ op: 'insert', path: insertPath(list), index })

/** The path that an insert edit takes for a list. Batches and messages are inserted into the records field itself. */
export const insertPath = (list: string): string => list.replace(/\.(batch|message)$/, '')

/** The path of an element of the same list. */
export const siblingPath = (path: string, index: number): string => path.replace(/\[\d+\]$/, `[${String(index)}]`)
