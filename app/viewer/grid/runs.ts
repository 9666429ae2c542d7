/**
 * Splits grid rows into runs, one for each field and half row, so that a row needs a few elements instead of sixteen.
 */
import { hexDigits, type Layout, type Region } from '../../../codec/index.ts'
import type { Columns } from './columns.ts'
import { leafAt, nextLeaf, prefixLength } from './leaves.ts'

/** Bytes of one field in one row, all drawn alike. */
export interface ByteRun {
  /** Offsets of its first byte and of the byte after its last. */
  readonly start: number
  readonly end: number
  readonly region: Region | null
  /** `prefix` for lengths, counts and null markers, `undecoded` for what nothing could read. */
  readonly shade: 'content' | 'prefix' | 'undecoded'
  /** Whether it is a password or a token. */
  readonly secret: boolean
  /** Whether it continues the field of the previous run, which was split at the end of a row or half row. */
  readonly continued: boolean
}

/** The runs of the grid rows from `firstRow` to before `lastRow`, a list for each row. */
export function runsOfRows(layout: Layout, columns: Columns, firstRow: number, lastRow: number): ByteRun[][] {
  const length = layout.bytes.length
  const from = firstRow * columns
  const to = Math.min(lastRow * columns, length)
  const rows: ByteRun[][] = []
  for (let row = firstRow; row * columns < to; row++) rows.push([])

  const push = (start: number, end: number, row: number, shade: ByteRun['shade']): void => {
    const secret = row >= 0 && layout.shape(row).secret === true
    const region = row < 0 || shade === 'undecoded' ? null : layout.shape(row).region
    for (let at = Math.max(start, from); at < Math.min(end, to);) {
      const line = Math.floor(at / columns)
      const stop = Math.min(end, to, (line + 1) * columns)
      rows[line - firstRow]!.push({ start: at, end: stop, region, shade, secret, continued: at > start })
      at = stop
    }
  }

  let at = from
  for (let leaf = leafAt(layout, from); at < to;) {
    if (leaf < 0 || layout.start(leaf) >= to) {
      push(at, to, -1, 'undecoded')
      break
    }
    const start = layout.start(leaf)
    const end = layout.end(leaf)
    if (start > at) push(at, start, -1, 'undecoded')
    if (layout.shape(leaf).role === 'undecoded' && !layout.shape(leaf).startOf) push(start, end, leaf, 'undecoded')
    else {
      const content = start + prefixLength(layout, leaf)
      if (content > start && content > from) push(start, content, leaf, 'prefix')
      if (end > content && content < to) push(content, end, leaf, 'content')
    }
    at = end
    leaf = nextLeaf(layout, leaf)
  }
  return rows
}

const HEX = Array.from({ length: 256 }, (_, byte) => hexDigits(byte, 2))

/** The hexadecimal text of a run. */
export function hexOf(bytes: Uint8Array, start: number, end: number): string {
  let text = ''
  for (let at = start; at < end; at++) text += (at === start ? '' : ' ') + HEX[bytes[at]!]!
  return text
}

/** Dots in place of a secret's hex, with the same width as `hexOf`. */
export const maskedHex = (start: number, end: number): string =>
  Array(end - start)
    .fill('\u2022\u2022')
    .join(' ')

/** Bytes as ASCII, with a dot for what is not printable. */
export function asciiOf(bytes: Uint8Array, start: number, end: number): string {
  let text = ''
  for (let at = start; at < end; at++) {
    const byte = bytes[at]!
    text += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·'
  }
  return text
}
