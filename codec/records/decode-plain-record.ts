/** A fast loop for records that are correct and short. readRecord reads all others. */
import type { Tape } from '../layout/tape.ts'
import { DEPTH_UNIT, PARENT, SHAPE_BIT, CELLS_PER_ROW } from '../layout/tape.ts'
import * as S from './shapes.ts'

/** Rows of a record without headers: the record, six fields, two lengths, the count; and rows of a header. */
const ROWS_PER_RECORD = 10
const ROWS_PER_HEADER = 5

// Shapes in the form of a row's second integer. The base of the record's table and the depth are added later.
const RECORD = S.RECORD << SHAPE_BIT
const LENGTH = S.LENGTH << SHAPE_BIT
const ATTRIBUTES = S.ATTRIBUTES << SHAPE_BIT
const TIMESTAMP_DELTA = S.TIMESTAMP_DELTA << SHAPE_BIT
const OFFSET_DELTA = S.OFFSET_DELTA << SHAPE_BIT
const KEY_LENGTH = S.KEY_LENGTH << SHAPE_BIT
const KEY = S.KEY << SHAPE_BIT
const NULL_KEY = S.NULL_KEY << SHAPE_BIT
const VALUE_LENGTH = S.VALUE_LENGTH << SHAPE_BIT
const VALUE = S.VALUE << SHAPE_BIT
const NULL_VALUE = S.NULL_VALUE << SHAPE_BIT
const HEADER_COUNT = S.HEADER_COUNT << SHAPE_BIT
const HEADER = S.HEADER << SHAPE_BIT
const HEADER_KEY_LENGTH = S.HEADER_KEY_LENGTH << SHAPE_BIT
const HEADER_KEY = S.HEADER_KEY << SHAPE_BIT
const HEADER_VALUE_LENGTH = S.HEADER_VALUE_LENGTH << SHAPE_BIT
const HEADER_VALUE = S.HEADER_VALUE << SHAPE_BIT
const NULL_HEADER_VALUE = S.NULL_HEADER_VALUE << SHAPE_BIT

/** The end of the varint length at `at`, which has one or two bytes. */
const lengthEnd = (bytes: Uint8Array, at: number): number => at + (bytes[at]! < 0x80 ? 1 : 2)

/**
 * The zigzag form of the length at `at`, which is odd if it is negative. -1, also odd, if it has more than two bytes.
 */
function lengthAt(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!
  if (first < 0x80) return first
  const second = bytes[at + 1]!
  return second < 0x80 ? (first & 0x7f) | (second << 7) : -1
}

/**
 * Adds the rows of ordinary records from `start` on, until there are `maxRecords` of them or the tape has more than
 * `maxRows` rows. Returns their number; `tape.reach` is where the last one ends.
 */
export function readPlainRecords(
  tape: Tape,
  base: number,
  start: number,
  limit: number,
  maxRecords: number,
  maxRows: number,
): number {
  const { bytes } = tape
  const info = (base << SHAPE_BIT) | ((tape.depth + 1) * DEPTH_UNIT)
  let cells = tape.cells
  /** The cell after the last record. Rows are only valid when the tape's length includes them. */
  let record = tape.length * CELLS_PER_ROW
  let begin = start
  let read = 0
  for (; read < maxRecords && record <= maxRows * CELLS_PER_ROW; read++) {
    // Length: two bytes; attributes and deltas: three; two lengths and the count: at most two each.
    if (begin + 12 > limit) break
    const body = lengthEnd(bytes, begin)
    const length = lengthAt(bytes, begin)
    const end = body + (length >>> 1)
    if ((length & 1) !== 0 || length < 12 || end > limit) break
    const timestamp = body + 1
    let at = timestamp
    while (bytes[at]! >= 0x80) at++
    const offset = ++at
    if (offset - timestamp > 9 || offset >= end) break
    while (bytes[at]! >= 0x80) at++
    const keyLead = at + 1
    if (keyLead - offset > 4 || keyLead + 2 >= end) break

    if (record + ROWS_PER_RECORD * CELLS_PER_ROW > cells.length) {
      tape.length = record / CELLS_PER_ROW
      cells = tape.room(ROWS_PER_RECORD)
    }
    let to = record + CELLS_PER_ROW
    to = put(cells, to, info + LENGTH, begin)
    to = put(cells, to, info + ATTRIBUTES, body)
    to = put(cells, to, info + TIMESTAMP_DELTA, timestamp)
    to = put(cells, to, info + OFFSET_DELTA, offset)

    to = putContent(bytes, cells, to, keyLead, info + KEY_LENGTH, info + KEY, info + NULL_KEY)
    if (to < 0 || after + 1 >= end) break
    to = putContent(bytes, cells, to, after, info + VALUE_LENGTH, info + VALUE, info + NULL_VALUE)
    if (to < 0) break
    at = after
    // An even byte below 128: the zigzag form of 0 to 63 headers.
    if (at >= end || (bytes[at]! & 0x81) !== 0) break
    to = put(cells, to, info + HEADER_COUNT, at)
    at++
    if (bytes[at - 1] !== 0) {
      const rows = ROWS_PER_RECORD + ROWS_PER_HEADER * (bytes[at - 1]! >> 1)
      if (record + rows * CELLS_PER_ROW > cells.length) {
        tape.length = record / CELLS_PER_ROW
        cells = tape.room(rows)
      }
      at = readHeaders(bytes, cells, to, info + DEPTH_UNIT, at, end)
      to = cellAfter
    }
    if (at !== end) break
    put(cells, record, info + RECORD - DEPTH_UNIT + PARENT, to / CELLS_PER_ROW)
    record = to
    begin = end
  }
  if (read > 0) tape.reach = begin
  tape.length = record / CELLS_PER_ROW
  return read
}

/** The cell after the headers that were read last. */
let cellAfter = 0

/** Adds the headers after the count before `start`. Returns where they end, or -1 if they are not usual. */
function readHeaders(
  bytes: Uint8Array,
  cells: Int32Array,
  cell: number,
  info: number,
  start: number,
  end: number,
): number {
  let at = start
  let to = cell
  for (let left = bytes[start - 1]! >> 1; left > 0; left--) {
    const header = to
    if (at + 1 >= end) return -1
    const nameLength = lengthAt(bytes, at)
    const name = lengthEnd(bytes, at)
    const lead = name + (nameLength >>> 1)
    if ((nameLength & 1) !== 0 || lead >= end) return -1
    to = put(cells, to + CELLS_PER_ROW, info + HEADER_KEY_LENGTH, at)
    to = put(cells, to, info + HEADER_KEY, name)
    to = putContent(bytes, cells, to, lead, info + HEADER_VALUE_LENGTH, info + HEADER_VALUE, info + NULL_HEADER_VALUE)
    if (to < 0) return -1
    at = after
    if (at > end) return -1
    put(cells, header, info + HEADER + PARENT - DEPTH_UNIT, to / CELLS_PER_ROW)
  }
  cellAfter = to
  return at
}

/** The end of the content that `putContent` read last. */
let after = 0

/** Adds the length at `lead` and the content behind it, or null. Returns the next cell; -1 for a length that is not usual. */
function putContent(
  bytes: Uint8Array,
  cells: Int32Array,
  cell: number,
  lead: number,
  lengthRow: number,
  contentRow: number,
  nullRow: number,
): number {
  const length = lengthAt(bytes, lead)
  after = lengthEnd(bytes, lead)
  if (length === 1) return put(cells, cell, nullRow, lead)
  if ((length & 1) !== 0) return -1
  const content = after
  after += length >>> 1
  return put(cells, put(cells, cell, lengthRow, lead), contentRow, content)
}

/** Writes the two integers of one row. Returns the next cell. */
function put(cells: Int32Array, at: number, info: number, first: number): number {
  cells[at] = first
  cells[at + 1] = info
  return at + CELLS_PER_ROW
}
