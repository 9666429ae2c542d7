/** The outline of a range of bytes in the grid: its rows joined into one shape. */
import type { CSSProperties } from 'react'
import type { Range } from '../../../codec/index.ts'
import { columnX, gutterWidth } from './columns.ts'
import type { MarkArea } from './marks.tsx'

/** Distance of the bytes from the top of their row: the label line. */
export const LABEL_LINE = 11

/** Pixels from the top of the bytes to the line above and to the one below them. */
const ABOVE = 3
const BELOW = 21

export interface Outline {
  /** The path of a closed line in pixels from the first byte's row on. */
  readonly path: string
  /** The line before the first byte and the one behind the last. */
  readonly ends: string
  /** The corner above the first byte. */
  readonly x: number
  readonly y: number
}

/** The outline of a range that is not empty. */
export function outlineOf({ start, end }: Range, { layout, columns, rowHeight, ch }: MarkArea): Outline {
  const beside = ch * 0.36 + 2
  const left = (column: number): number => (gutterWidth(layout.bytes.length) + columnX(column)) * ch - beside
  const right = (column: number): number => left(column) + 2 * ch + 2 * beside
  const top = (line: number): number => line * rowHeight + LABEL_LINE - ABOVE
  const bottom = (line: number): number => line * rowHeight + LABEL_LINE + BELOW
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
    x: from,
    y: top(first),
  }
}

/** In pixels: the `ch` of a mark with a font of its own is not that of the bytes. */
export const place = (area: MarkArea, row: number, x: number, width: number): CSSProperties =>
  ({
    left: (gutterWidth(area.layout.bytes.length) + x) * area.ch,
    '--w': `${width * area.ch}px`,
    top: row * area.rowHeight + LABEL_LINE,
  }) as CSSProperties
