/** Where marks go over the bytes, in pixels: the box of some cells, and the outline of a range with its rows joined. */
import type { CSSProperties } from 'react'
import type { Range } from '../../../codec/index.ts'
import { columnX, spanWidth } from './columns.ts'
import type { GridSize } from './use-grid-size.ts'

export interface RangeOutline {
  /** The SVG path around the range, in pixels from the top of the grid. */
  readonly path: string
  /** The SVG path of two vertical lines: before the first byte and after the last. */
  readonly ends: string
}

/** The outline of a range that is not empty. */
export function outlineOf(
  { start, end }: Range,
  { columns, rowHeight, runHeight, cell, gutter }: GridSize,
): RangeOutline {
  const left = (column: number): number => gutter + columnX(column, cell)
  const right = (column: number): number => left(column) + cell
  const top = (line: number): number => (line + 1) * rowHeight - runHeight - 1.5
  const bottom = (line: number): number => (line + 1) * rowHeight + 1.5
  const first = Math.floor(start / columns)
  const last = Math.floor((end - 1) / columns)
  const from = left(start % columns)
  const to = right((end - 1) % columns)
  const [begin, stop] = [left(0), right(columns - 1)]
  // Clockwise from the first byte.
  const corners =
    first === last
      ? [
          [from, top(first)],
          [to, top(first)],
          [to, bottom(first)],
          [from, bottom(first)],
        ]
      : [
          [from, top(first)],
          [stop, top(first)],
          [stop, bottom(last - 1)],
          [to, bottom(last - 1)],
          [to, bottom(last)],
          [begin, bottom(last)],
          [begin, top(first + 1)],
          [from, top(first + 1)],
        ]
  return {
    path: `M${corners.map((corner) => corner.join(' ')).join('L')}Z`,
    ends: `M${from} ${top(first)}V${bottom(first)}M${to} ${top(last)}V${bottom(last)}`,
  }
}

const boxAt = ({ rowHeight, runHeight }: GridSize, row: number, left: number, width: number): CSSProperties =>
  ({ left, '--w': `${width}px`, top: (row + 1) * rowHeight - runHeight }) as CSSProperties

/** The box of `count` cells of a row, from column `from` on. */
export const cellBox = (size: GridSize, row: number, from: number, count: number): CSSProperties =>
  boxAt(size, row, size.gutter + columnX(from, size.cell), spanWidth(from, count, size.cell))

/** Like `cellBox`, but in the text column. */
export const textBox = (size: GridSize, row: number, from: number, count: number): CSSProperties =>
  boxAt(size, row, textX(size) + from * size.ch, count * size.ch)

/** The gap before the text column, in pixels. It must equal that of `.byte-row` in byte-grid.css. */
const TEXT_GAP = 16

/** The x at which the text column begins. */
export const textX = ({ gutter, columns, cell }: GridSize): number => gutter + spanWidth(0, columns, cell) + TEXT_GAP
