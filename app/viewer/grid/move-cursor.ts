/** Where a key moves the caret of the grid. */
import { printable } from '../../../codec/index.ts'
import type { Columns } from './columns.ts'

/** The size of the grid, as far as caret movement needs it. */
export interface GridExtent {
  readonly columns: Columns
  /** The number of bytes. */
  readonly length: number
  /** How many rows Page Up and Page Down move. */
  readonly pageRows: () => number
}

/** The offset that a key moves to from `cursor`, or null for other keys. `far` is Ctrl or Command. */
export function moveCursor(
  key: string,
  cursor: number,
  { columns, length, pageRows }: GridExtent,
  far = false,
): number | null {
  const last = length - 1
  const column = cursor % columns
  const row = cursor - column
  switch (key) {
    case 'ArrowLeft':
      return Math.max(0, cursor - 1)
    case 'ArrowRight':
      return Math.min(last, cursor + 1)
    case 'ArrowUp':
      return cursor >= columns ? cursor - columns : cursor
    case 'ArrowDown':
      return cursor + columns <= last ? cursor + columns : Math.floor(last / columns) * columns > row ? last : cursor
    case 'Home':
      return far ? 0 : row
    case 'End':
      return far ? last : Math.min(last, row + columns - 1)
    case 'PageUp':
      return Math.max(column, cursor - pageRows() * columns)
    case 'PageDown':
      return Math.min(last, cursor + pageRows() * columns)
    default:
      return null
  }
}

/** The size in bytes of the character after an offset, or before it; 1 if the bytes are not text. */
export function characterSize(bytes: Uint8Array, at: number, forward: boolean): number {
  const isOne = (size: number): boolean => {
    const some = forward ? bytes.subarray(at, at + size) : bytes.subarray(Math.max(0, at - size), at)
    return some.length === size && /^.$/u.test(printable(some) ?? '')
  }
  return [2, 3, 4].find(isOne) ?? 1
}
