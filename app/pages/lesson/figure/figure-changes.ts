/** Finds how the fields of a figure differ from its start. `describe-changes.ts` puts the result into words. */
import { contentStart, type Layout, structureName } from '../../../../codec/index.ts'
import type { WithLayouts } from '../../../document/schema-store.ts'
import { describeCell } from '../../../viewer/fields/describe-cell.ts'
import { elementsWithSiblings, isEditedWhole, type Line } from '../../../viewer/fields/field-lines.ts'
import { cellBytes, figureLines, isChanged } from './figure-lines.ts'
import type { FigureRow } from './figure.ts'

/** The size of a field, and the bytes that state it. */
type Extent =
  | { readonly kind: 'null'; readonly length: Uint8Array }
  | { readonly kind: 'content'; readonly length: Uint8Array; readonly size: number; readonly isZigzag: boolean }
  | { readonly kind: 'stream'; readonly size: number; readonly startSize: number | undefined }

export interface NamedField {
  readonly name: string
  /** The row of the figure, or the element, if the name alone is ambiguous. */
  readonly place: string | undefined
}

export interface MeasuredField extends NamedField {
  readonly extent: Extent
}

export interface FigureChanges {
  /** The fields that the start shows with other bytes. */
  readonly changed: readonly NamedField[]
  readonly added: readonly NamedField[]
  readonly removed: readonly NamedField[]
  /** The fields that the start shows as `count` fields. */
  readonly merged: readonly (NamedField & { readonly count: number })[]
  /** The changed, added and merged fields whose size can vary. */
  readonly measured: readonly MeasuredField[]
}

interface FigureCell {
  readonly line: Line
  readonly row: number
  readonly path: string
}

const listCells = (lines: readonly Line[]): FigureCell[] =>
  lines.flatMap((line) => line.rows.map((row) => ({ line, row, path: line.layout.path(row) })))

/** A value that is one cell at the start stays one field, even if it is now shown in parts, as JSON is. */
function joinParts(cells: readonly FigureCell[], start: readonly FigureCell[]): FigureCell[] {
  const joined = cells.map((cell): FigureCell => {
    const { layout } = cell.line
    const isStartValue = (outer: number): boolean =>
      isEditedWhole(layout, outer) && start.some(({ path }) => path === layout.path(outer))
    const row = layout.lineage(cell.row).find(isStartValue)
    return row === undefined ? cell : { line: { layout, rows: [row], isFigure: true }, row, path: layout.path(row) }
  })
  return joined.filter(({ path }, i) => path !== joined[i - 1]?.path)
}

/** The bytes of a value's length: its own first bytes or, in a record and for an unknown tag, the row before it. */
function findLength(layout: Layout, row: number): Uint8Array {
  const start = layout.start(row)
  const hasLengthRow = layout.shape(row - 1).role === 'prefix' || layout.shape(row).role === 'tagData'
  return hasLengthRow
    ? layout.bytes.subarray(layout.start(row - 1), start)
    : layout.bytes.subarray(start, Math.max(start, contentStart(layout.shape(row), layout.bytes, start)))
}

function measure({ line, row, path }: FigureCell, start: readonly FigureCell[]): Extent | undefined {
  const { layout } = line
  const bytes = cellBytes(line, row)
  if (layout.shape(row).role === 'opaque') {
    const before = start.find((cell) => cell.path === path)
    return { kind: 'stream', size: bytes.length, startSize: before && cellBytes(before.line, before.row).length }
  }
  if (layout.isLeaf(row) && layout.value(row) === null) return { kind: 'null', length: bytes }
  const [content, length] = [layout.content(row), findLength(layout, row)]
  if (!content || length.length === 0) return undefined
  const { role, code } = layout.shape(row - 1)
  return { kind: 'content', length, size: content.length, isZigzag: role === 'prefix' && code === 'varint' }
}

function nameField(cell: FigureCell, all: readonly FigureCell[], label: string | undefined): NamedField {
  const nameOf = ({ line, row }: FigureCell): string => describeCell(line, row).name
  const name = nameOf(cell)
  const isAmbiguous = all.some((other) => other !== cell && nameOf(other) === name)
  if (label !== undefined || !isAmbiguous) return { name, place: label }
  const { layout } = cell.line
  return {
    name,
    place: structureName(layout, elementsWithSiblings(layout, cell.row).at(-1) ?? layout.parent(cell.row)),
  }
}

function findRowChanges(row: FigureRow, state: WithLayouts, startLines: readonly Line[]): FigureChanges {
  const start = listCells(startLines)
  const cells = joinParts(listCells(figureLines(row, state)), start)
  const isAmong = (others: readonly FigureCell[], cell: FigureCell): boolean =>
    others.some(({ path }) => path === cell.path)
  const isInside = (inner: FigureCell, outer: FigureCell): boolean => inner.path.startsWith(`${outer.path}.`)
  const countParts = (cell: FigureCell): number => start.filter((inner) => isInside(inner, cell)).length
  const name = (cell: FigureCell): NamedField => nameField(cell, cells, row.label)

  const changed = cells.filter((cell) => isAmong(start, cell) && isChanged(cell.line, cell.row, startLines))
  const merged = cells.filter((cell) => countParts(cell) > 1)
  const added = cells.filter((cell) => !isAmong(start, cell) && !merged.includes(cell))
  const removed = start.filter((cell) => !isAmong(cells, cell) && !merged.some((outer) => isInside(cell, outer)))
  return {
    changed: changed.map(name),
    added: added.map(name),
    removed: removed.map((cell) => nameField(cell, start, row.label)),
    merged: merged.map((cell) => ({ ...name(cell), count: countParts(cell) })),
    measured: [...changed, ...merged, ...added].flatMap((cell) => {
      const extent = measure(cell, start)
      return extent ? { ...name(cell), extent } : []
    }),
  }
}

/** `states` and `start` have an element for each row. */
export function findChanges(
  rows: readonly FigureRow[],
  states: readonly WithLayouts[],
  start: readonly (readonly Line[])[],
): FigureChanges {
  const all = rows.map((row, i) => findRowChanges(row, states[i]!, start[i]!))
  return {
    changed: all.flatMap(({ changed }) => changed),
    added: all.flatMap(({ added }) => added),
    removed: all.flatMap(({ removed }) => removed),
    merged: all.flatMap(({ merged }) => merged),
    measured: all.flatMap(({ measured }) => measured),
  }
}
