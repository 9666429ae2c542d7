/**
 * Tells a dump whose addresses have no mark from plain hex. Both can be rows of nothing but digits:
 *
 *     0000 0023 0000 002f        000000 00 00 00 23
 *     0000 00                    000004 00 00 00 2f     the addresses rise by the bytes of a row
 */
import type { Range } from '../../bytes/range.ts'
import { areUniform, findHexGroups, widthOf } from '../model/hex-groups.ts'
import type { SourceText } from '../model/source-text.ts'

/** An address and its cells. */
type Row = readonly Range[]

/** Further rows add no evidence. */
const MAX_COMPARED_ROWS = 16
const RADIXES = [16, 8, 10]

/** Whether a part of a text that reads as a dump also looks like one. */
export function hasDumpShape(source: SourceText, { start, end }: Range): boolean {
  const [first, last] = [source.lineAt(start), source.lineAt(end)]
  const rows: Row[] = []
  for (let line = first; line <= last && rows.length < MAX_COMPARED_ROWS; line++) {
    const groups = findHexGroups(source, line, line === first ? start : undefined)
    // A colon, a column of characters or an address of seven digits is no plain hex.
    if (!groups || groups.some((group) => widthOf(group) % 2 === 1)) return true
    if (groups.length > 0) rows.push(groups)
  }
  const isAmongHex = [first - 1, last + 1].some(
    (line) => line >= 0 && line < source.lineCount && (findHexGroups(source, line)?.length ?? 0) > 0,
  )
  return haveRisingAddresses(source.text, rows, isAmongHex) || startAtZero(source.text, rows, isAmongHex)
}

const digitsOf = (text: string, { start, end }: Range): string => text.slice(start, end)

/** Tools print a multiple of this many bytes in a row. */
const USUAL_ROW_BYTES = 8
const MIN_ROW_BYTES = 4
/** For rows of any other length: several that rise, or one with its closing address. */
const MIN_ROW_CELLS = 5

function haveRisingAddresses(text: string, rows: readonly Row[], isAmongHex: boolean): boolean {
  const steps = rows.slice(0, -1).flatMap((row, i) => {
    const byteCount = measureStep(text, row, rows[i + 1]!)
    return byteCount === undefined ? [] : { row, byteCount }
  })
  if (!steps[0] || 2 * steps.length < rows.length - 1) return false
  const { row, byteCount } = steps[0]
  const [address, ...cells] = row
  const isOnlyRow = rows.length === 2 && rows[1]!.length === 1
  const hasLongRows = cells.length >= MIN_ROW_CELLS && (isOnlyRow || steps.length > 1)
  if (cells.length > 1 && areUniform(cells) && (hasLongRows || byteCount % USUAL_ROW_BYTES === 0)) return true
  // A zero, one more field, and a small number on the next line are a step too. So other rows must be all that is there.
  const isAddressDistinct = widthOf(address!) !== widthOf(cells[0]!) && byteCount >= MIN_ROW_BYTES
  return !isAmongHex && steps.length === rows.length - 1 && (steps.length > 1 || isAddressDistinct)
}

/** The bytes in an octal or decimal word of od, by the width of its column. Narrower columns have odd numbers of digits. */
const WORD_BYTES: Partial<Record<number, number>> = { 6: 2, 7: 2, 11: 4, 12: 4, 21: 8, 23: 8 }

/** The bytes of a row, if they lead to the next row's address. Before a closing address, the last cell can be padded. */
function measureStep(text: string, [address, ...cells]: Row, next: Row): number | undefined {
  if (!cells[0] || widthOf(address!) !== widthOf(next[0]!)) return undefined
  const distances = RADIXES.map(
    (radix) => parseInt(digitsOf(text, next[0]!), radix) - parseInt(digitsOf(text, address!), radix),
  )
  const leadsThere = (byteCount: number, cellBytes: number): boolean =>
    distances.some(
      (distance) =>
        distance === byteCount || (next.length === 1 && distance < byteCount && distance > byteCount - cellBytes),
    )
  const hexBytes = cells.reduce((sum, cell) => sum + widthOf(cell) / 2, 0)
  if (leadsThere(hexBytes, widthOf(cells[0]) / 2)) return hexBytes
  const wordBytes = WORD_BYTES[cells[0].end - address!.end]
  return wordBytes && leadsThere(wordBytes * cells.length, wordBytes) ? wordBytes * cells.length : undefined
}

const MAX_SINGLE_ROW_BYTES = 16
/** As od prints an address. No field has three bytes. */
const OD_ADDRESS_WIDTH = 6

/** For one row, or rows with gaps: the address 0 is set apart from the cells by more space, or else stands alone before single bytes. */
function startAtZero(text: string, rows: readonly Row[], isAmongHex: boolean): boolean {
  const [address, ...cells] = rows[0] ?? []
  const [cell, nextCell] = cells
  if (!address || !cell || !nextCell || parseInt(digitsOf(text, address), 16) !== 0 || !areUniform(cells)) return false
  if (cell.start - address.end > nextCell.start - cell.end) return true
  const isRowOfBytes = widthOf(cell) === 2 && cells.length >= MIN_ROW_BYTES
  const mayBeField = widthOf(address) !== OD_ADDRESS_WIDTH && (isAmongHex || cells.length > MAX_SINGLE_ROW_BYTES)
  return isRowOfBytes && !mayBeField && rows.every(([own]) => widthOf(own!) === widthOf(address))
}
