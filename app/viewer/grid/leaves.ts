/** Finds the leaves of a layout by offset, and walks them in the order of their bytes. */
import type { Layout } from '../../../codec/index.ts'

/**
 * The first row that starts at `offset` or later. A binary search, since rows in pre-order are sorted by their start.
 */
export function firstRowFrom(layout: Layout, offset: number): number {
  let low = 0
  let high = layout.rowCount
  while (low < high) {
    const middle = (low + high) >>> 1
    if (layout.start(middle) < offset) low = middle + 1
    else high = middle
  }
  return low
}

/** The leaf over the byte at `offset`, or -1. */
export function leafAt(layout: Layout, offset: number): number {
  const row = firstRowFrom(layout, offset + 1) - 1
  return row >= 0 && layout.isLeaf(row) && layout.end(row) > offset ? row : -1
}

/** The row of the length prefix of `row`, if that is a separate row, as before a record's key; otherwise -1. */
export const prefixRow = (layout: Layout, row: number): number =>
  row > 0 && layout.shape(row - 1).role === 'prefix' && layout.depth(row - 1) === layout.depth(row) ? row - 1 : -1

/** The offset at which a field starts, including its length prefix. */
export function fieldStart(layout: Layout, row: number): number {
  const prefix = prefixRow(layout, row)
  return layout.start(prefix < 0 ? row : prefix)
}

/** The next leaf after `row` that has bytes, or -1. */
export function nextLeaf(layout: Layout, row: number): number {
  for (let next = row + 1; next < layout.rowCount; next++)
    if (layout.isLeaf(next) && layout.end(next) > layout.start(next)) return next
  return -1
}

/** The leaf with bytes before `row`; -1 if there is none. For a group: the leaf before its first byte. */
export function previousLeaf(layout: Layout, row: number): number {
  for (let before = row - 1; before >= 0; before--)
    if (layout.isLeaf(before) && layout.end(before) > layout.start(before)) return before
  return -1
}

const CODES_WITH_INT16 = new Set(['string'])
const CODES_WITH_INT32 = new Set(['bytes'])
const CODES_WITH_VARINT = new Set(['compactString', 'compactBytes'])
const LENGTH_ROLES = new Set(['count', 'compactCount', 'measure', 'compactMeasure', 'prefix', 'marker'])
const NULL_CODES = new Set(['array', 'compactArray', 'records', 'compactRecords', 'struct'])

/** How many of a leaf's first bytes are a length or null marker and not content. */
export function prefixLength(layout: Layout, row: number): number {
  const { code, role } = layout.shape(row)
  const start = layout.start(row)
  const size = layout.end(row) - start
  if (LENGTH_ROLES.has(role)) return size
  // In a frame as it was meant, the written length can have another width, or be missing.
  const meant = layout.subject.fixed?.content(row)
  if (meant) return Math.max(0, size - meant.length)
  if (CODES_WITH_INT16.has(code)) return Math.min(2, size)
  if (CODES_WITH_INT32.has(code)) return Math.min(4, size)
  if (CODES_WITH_VARINT.has(code)) {
    let length = 1
    while (length < size && length < 5 && layout.bytes[start + length - 1]! > 0x7f) length++
    return length
  }
  if (NULL_CODES.has(code)) return size
  return (code === 'rawBytes' || code === 'rawText') && size === 1 && layout.value(row) === null ? 1 : 0
}
