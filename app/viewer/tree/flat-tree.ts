/**
 * The rows that the tree lists, in display order; those below a collapsed row are left out. Each is an entry: a few integers
 * in one array, not an object, that refer to a row of the layout. `flatten.ts` builds the list.
 */
import type { Layout, NodeShape, ResolvedField } from '../../../codec/index.ts'
import { isFrameGroup, ownerRow } from './compact-rules.ts'
import { rowKey } from './expansion.ts'
import type { TablePlan } from './table-columns.ts'

/** The integers of an entry. `host` is -1 for the document's own rows. */
export const SLOT = { row: 0, parent: 1, ordinal: 2, position: 3, host: 4, flags: 5, level: 6 } as const
export const ENTRY_STRIDE = 7

/** `absent`: a tagged field that is not sent; its row is the struct's, its ordinal the index among the tagged fields. */
export const FLAG = { open: 1, closed: 2, absent: 4, tableRow: 8, cell: 16 } as const

/** Decompressed layouts by their host: the compressed row that they came from, and are listed under. */
export type DecompressedLayouts = ReadonlyMap<number, Layout>

export interface RowLocation {
  readonly layout: Layout
  readonly row: number
  /** -1 for the document's own rows. */
  readonly host: number
}

export interface FlatTreeParts {
  readonly layout: Layout
  readonly contents: DecompressedLayouts
  readonly isCompact: boolean
  readonly length: number
  readonly slots: Int32Array
  /** The number of children of each entry, at the index `entry + 1`. Index 0 is for the top level. */
  readonly sizes: Int32Array
  /** The plan of each table, by the entry of its array. */
  readonly tables: ReadonlyMap<number, TablePlan>
}

/** An entry is an index into this list. A table's cells are entries too, after the entry of their element. */
export class FlatTree {
  readonly layout: Layout
  readonly isCompact: boolean
  readonly length: number
  readonly #parts: FlatTreeParts
  readonly #paths = new Map<number, string>()

  constructor(parts: FlatTreeParts) {
    this.#parts = parts
    this.layout = parts.layout
    this.isCompact = parts.isCompact
    this.length = parts.length
  }

  /** The layout that the entry's row belongs to. */
  layoutOf(entry: number): Layout {
    return this.#parts.contents.get(this.#slot(entry, SLOT.host)) ?? this.layout
  }

  /** The row of a path, whether it is listed or not. */
  locate(path: string): RowLocation | undefined {
    return locate(this.layout, this.#parts.contents, path)
  }

  /** The entry of a path; -1 if it is not listed. */
  find(path: string): number {
    const found = this.locate(path)
    return found ? this.entryOf(found.row, found.host) : -1
  }

  /** The entry of a tape row; -1 if it is not listed. */
  entryOf(row: number, host = -1): number {
    const wanted = sortKey(row, host)
    let low = 0
    let high = this.length - 1
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.#order(middle) < wanted) low = middle + 1
      else high = middle
    }
    return this.length > 0 && this.#order(low) === wanted ? low : -1
  }

  /** The entry that stands for a row: its own, that of the field that it belongs to, or the nearest one above. */
  nearest({ layout, row, host }: RowLocation): number {
    const own = this.entryOf(row, host)
    if (own >= 0) return own
    const owner = this.isCompact ? ownerRow(layout, row) : row
    for (const at of layout.lineage(owner).reverse()) {
      const entry = this.entryOf(at, host)
      if (entry >= 0) return entry
    }
    if (host >= 0) return this.nearest({ layout: this.layout, row: host, host: -1 })
    // The body has no entry, so its tag count belongs to its first tagged field.
    if (layout.shape(row).role !== 'tagCount') return -1
    const struct = layout.parent(row)
    return this.#findEntry((entry) => (this.absent(entry) ? this.row(entry) === struct : this.row(entry) > row))
  }

  /** The entry of a row that no selection can name: an absent field, or a group without a path segment. */
  entryOfKey(key: string): number {
    const isNameless = (entry: number): boolean => this.#has(entry, FLAG.absent) || this.shape(entry).name === ''
    const parent = this.locate(key.replace(/(^|[./])[^./]*$/, ''))
    const start = parent ? Math.max(this.entryOf(parent.row, parent.host), 0) : 0
    return this.#findEntry((entry) => isNameless(entry) && this.key(entry) === key, start)
  }

  /** The tape's row. For an absent field: the row of its struct. */
  row(entry: number): number {
    return this.#slot(entry, SLOT.row)
  }
  /** The tagged field that the entry offers to add, if it has no bytes. */
  absent(entry: number): ResolvedField | undefined {
    return this.#has(entry, FLAG.absent) ? this.shape(entry).struct?.tagged[this.ordinal(entry)] : undefined
  }
  /** The parent's entry; -1 at the top level. */
  parent(entry: number): number {
    return this.#slot(entry, SLOT.parent)
  }
  /** Same-role siblings before this one: the n of `[n]`. */
  ordinal(entry: number): number {
    return this.#slot(entry, SLOT.ordinal)
  }
  /** The position among all siblings, from 1. */
  position(entry: number): number {
    return this.#slot(entry, SLOT.position)
  }
  /** The number of siblings, including the entry itself. */
  siblings(entry: number): number {
    return this.#parts.sizes[this.parent(entry) + 1]!
  }
  /** The depth in the tree, from 1. */
  level(entry: number): number {
    return this.#slot(entry, SLOT.level)
  }
  shape(entry: number): NodeShape {
    return this.layoutOf(entry).shape(this.row(entry))
  }
  isCell(entry: number): boolean {
    return entry < this.length && this.#has(entry, FLAG.cell)
  }
  /** The table that the entry is an element or a cell of. */
  table(entry: number): TablePlan | undefined {
    const line = this.lineOf(entry)
    return this.#has(line, FLAG.tableRow) ? this.#parts.tables.get(this.parent(line)) : undefined
  }
  /** The first entry of the line that shows this one. */
  lineOf(entry: number): number {
    return this.isCell(entry) ? this.parent(entry) : entry
  }
  /** The first entry of each line. */
  lines(): number[] {
    const lines: number[] = []
    for (let entry = 0; entry < this.length; entry++) if (!this.#has(entry, FLAG.cell)) lines.push(entry)
    return lines
  }

  /** Whether this is the compact tree's one row for size and header. */
  isSizeAndHeader(entry: number): boolean {
    return this.isCompact && isFrameGroup(this.shape(entry)) && this.layout.row('header') >= 0
  }

  path(entry: number): string {
    let path = this.#paths.get(entry)
    if (path !== undefined) return path
    path = this.isSizeAndHeader(entry) ? 'header' : this.layoutOf(entry).path(this.row(entry))
    const field = this.absent(entry)
    if (field) path = path === '' ? field.name : `${path}.${field.name}`
    this.#paths.set(entry, path)
    return path
  }

  /** The entry's key in an `Expansion`. Unlike its path, it is unique. */
  key(entry: number): string {
    const path = this.isSizeAndHeader(entry) ? '' : this.path(entry)
    return this.absent(entry) ? path : rowKey(this.shape(entry), path)
  }

  /** Whether the rows below are listed; undefined for a row that has none. */
  expanded(entry: number): boolean | undefined {
    return this.#has(entry, FLAG.open | FLAG.closed) ? this.#has(entry, FLAG.open) : undefined
  }

  #slot(entry: number, slot: number): number {
    return this.#parts.slots[entry * ENTRY_STRIDE + slot]!
  }

  #has(entry: number, flags: number): boolean {
    return (this.#slot(entry, SLOT.flags) & flags) !== 0
  }

  #findEntry(matches: (entry: number) => boolean, start = 0): number {
    for (let entry = start; entry < this.length; entry++) if (matches(entry)) return entry
    return -1
  }

  /** A sort key that never decreases along the list: an absent field sorts like the entry before it. */
  #order(entry: number): number {
    if (entry < 0) return -1
    return this.#has(entry, FLAG.absent)
      ? this.#order(entry - 1)
      : sortKey(this.row(entry), this.#slot(entry, SLOT.host))
  }
}

/** Decompressed rows sort as fractions right after their host. */
const sortKey = (row: number, host: number): number => (host < 0 ? row : host + (row + 1) / 2 ** 28)

/** The row of a path, in a layout or in its decompressed content. */
export function locate(layout: Layout, contents: DecompressedLayouts, path: string): RowLocation | undefined {
  const own = layout.row(path)
  if (own >= 0) return { layout, row: own, host: -1 }
  for (const [host, content] of contents) {
    const row = content.row(path)
    if (row >= 0) return { layout: content, row, host }
  }
  return undefined
}
