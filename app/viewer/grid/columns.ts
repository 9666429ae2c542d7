/** Where a byte is in a row of the grid. Every byte has a cell of the same width, with a gap after the eighth of sixteen. */

/** Bytes per row: sixteen, or eight if sixteen do not fit. */
export type Columns = 16 | 8

/** The gap after the eighth byte. It must equal `--gap` in byte-grid.css. */
const GAP_PX = 5

/** The distance from the left edge of the first cell to that of `column`. */
export const columnX = (column: number, cell: number): number => column * cell + (column >= 8 ? GAP_PX : 0)

/** The width in pixels of `count` cells, starting at column `from`. */
export const spanWidth = (from: number, count: number, cell: number): number =>
  count === 0 ? 0 : columnX(from + count - 1, cell) + cell - columnX(from, cell)

/** How many hex digits the offsets of `length` bytes need; at least four. */
export const offsetDigits = (length: number): number => Math.max(4, Math.max(0, length - 1).toString(16).length)

/** The column at `x` pixels from the left edge of the first cell, or -1 outside the cells. The gap belongs to its neighbours. */
export function columnAt(x: number, columns: Columns, cell: number): number {
  const column =
    x < 8 * cell + GAP_PX / 2 ? Math.min(7, Math.floor(x / cell)) : Math.max(8, Math.floor((x - GAP_PX) / cell))
  return column >= 0 && column < columns ? column : -1
}

/** The part of one grid row that a byte range covers. */
export interface RowBox {
  /** The row, counted from 0. */
  readonly row: number
  /** Its first column. */
  readonly from: number
  /** How many bytes; 0 for an empty range. */
  readonly count: number
  /** Whether the range began in a row before. */
  readonly continued: boolean
  /** Whether the range goes on in the row after. */
  readonly continues: boolean
}

/** The boxes that cover the bytes from `start` to `end`, of the rows from `firstRow` to before `lastRow` only. */
export function boxesOf(start: number, end: number, columns: Columns, firstRow = 0, lastRow = Infinity): RowBox[] {
  const boxes: RowBox[] = []
  const last = Math.min(lastRow - 1, end > start ? Math.floor((end - 1) / columns) : Math.floor(start / columns))
  for (let row = Math.max(firstRow, Math.floor(start / columns)); row <= last; row++) {
    const from = Math.max(start, row * columns)
    const to = Math.min(end, (row + 1) * columns)
    boxes.push({ row, from: from - row * columns, count: to - from, continued: from > start, continues: to < end })
  }
  return boxes
}
