/** Finds out how a dump is written from its first row and the next address: the difference is the number of bytes in a row. */
import type { SourceText } from '../model/source-text.ts'
import { countMatchingCharacters, showsBytes } from './characters.ts'
import { type DumpRow, rowAfter } from './row.ts'
import { bytesIn, characterByte, readRow, type DumpStyle } from './style.ts'

/** The parts of a style that follow from the form the user chose. */
export interface StyleHint {
  readonly kind?: DumpStyle['kind']
  readonly little?: boolean
  readonly radix?: DumpStyle['radix']
}

/** An address as a number, or NaN where it has digits that do not exist in its base. */
export function addressOf(row: DumpRow, radix: number): number {
  if (radix === 8 && /[89a-f]/i.test(row.digits)) return NaN
  if (radix === 10 && /[a-f]/i.test(row.digits)) return NaN
  return parseInt(row.digits, radix)
}

const RADIXES = [16, 8, 10] as const

/** Rows that are compared to find the order of the bytes in a word. */
const ROWS_TO_COMPARE = 12

/** The style of a dump that begins with a row, or undefined. `following` are the next lines with an address. */
export function inferStyle(
  source: SourceText,
  row: DumpRow,
  following: readonly DumpRow[],
  squeezed: boolean,
  hint?: StyleHint,
): DumpStyle | undefined {
  const [next] = following
  const scoreStyle = (style: DumpStyle): number => {
    if (!next) return style.radix === 16 ? scoreSingleRow(source, row, style, hint) : 0
    return scoreWith(source.text, row, next, squeezed, style) || scoreWithGap(source.text, row, following, style)
  }
  let best: DumpStyle | undefined
  let bestScore = 0
  for (const { kind, width, unit, little } of kindsOf(row, hint)) {
    for (const radix of hint?.radix === undefined ? RADIXES : [hint.radix]) {
      const style = { kind, width, unit, little, radix }
      const score = scoreStyle(style)
      const lead = countConsecutiveRows(source.text, following, style) - rarityOfRadix(row, style)
      const all = score > 0 ? score + lead / 100 : 0
      if (all > bestScore) {
        best = style
        bestScore = all
      }
    }
  }
  if (!best || best.unit === 1) return best
  const little = best.kind === 'hex' ? isLittleEndian(source, row, next, best) : best.little
  return { ...best, little: hint?.little ?? little }
}

/** The bytes of an octal cell by its digits. */
const OCTAL_UNITS: Partial<Record<number, number>> = { 3: 1, 6: 2, 11: 4, 22: 8 }

/** The kinds that the first cell could be, most likely first. */
function kindsOf(row: DumpRow, hint: StyleHint | undefined): Omit<DumpStyle, 'radix'>[] {
  const [start = 0, end = 0] = row.cells
  const width = end - start
  const kinds: Omit<DumpStyle, 'radix'>[] = []
  if (width === 8) kinds.push({ kind: 'binary', width, unit: 1, little: false })
  if (width % 2 === 0 && width > 0) {
    kinds.push({ kind: 'hex', width, unit: width / 2, little: width > 2 && !row.colon && !row.prefixed && width <= 16 })
  }
  const octal = OCTAL_UNITS[width]
  if (octal !== undefined) kinds.push({ kind: 'octal', width, unit: octal, little: true })
  if (width > 0 && row.digits.length >= 6 && !row.colon) {
    for (const unit of [1, 2, 4, 8]) kinds.push({ kind: 'decimal', width: unit === 8 ? 20 : 11, unit, little: true })
  }
  if (row.digits.length >= 6 && !row.colon) kinds.push({ kind: 'characters', width: 4, unit: 1, little: false })
  return hint?.kind === undefined ? kinds : kinds.filter(({ kind }) => kind === hint.kind)
}

/**
 * Scores a style by the row and the next address: 4 if the ASCII column confirms it, 3 for a full match, less if text
 * is left over, 0 if impossible.
 */
function scoreWith(text: string, row: DumpRow, next: DumpRow, squeezed: boolean, style: DumpStyle): number {
  const distance = addressOf(next, style.radix) - addressOf(row, style.radix)
  const byteCount = bytesIn(text, row, style)
  if (!(distance > 0) || byteCount === 0) return 0
  if (style.kind === 'characters') {
    // Spaces at the end of a row are bytes that may be lost when the text is pasted.
    const unfinished = distance < byteCount && text.slice(row.dataStart + 4 * distance, row.end).trim() === ''
    if (unfinished && charactersFit(text, row, distance)) return 3
    if (
      !charactersFit(text, row, byteCount) ||
      (!squeezed && (distance < byteCount || distance > Math.max(byteCount, 16)))
    )
      return 0
    return distance === byteCount ? 3 : 2
  }
  if ((style.kind === 'octal' || style.kind === 'decimal') && !/^\s*(?:[>|].*)?$/.test(restOf(text, row))) return 0
  // An ASCII column that matches the cells is conclusive.
  if (!squeezed && style.unit === 1 && cellsShown(text, row, style) === distance) return 4
  // Words of hex can begin with one that has only the digits 0 and 1.
  if (squeezed && style.kind === 'binary' && 4 * byteCount <= row.cells.length) return 0
  if (squeezed) return distance % byteCount === 0 ? 3 : distance > byteCount ? 1 : 0
  // The last word is padded: the address shows how many of its bytes are real.
  const mayBePadded = next.cells.length === 0 && style.unit <= 8
  if (distance === byteCount || (mayBePadded && distance < byteCount && distance > byteCount - style.unit)) return 3
  // Words after the cells may look like cells, with a gap before them. A row cannot end in half a cell.
  if (distance > byteCount || distance % style.unit !== 0 || row.digits.length < 4) return 0
  if (style.kind !== 'hex' || !hasGapAfter(text, row, distance * 2)) return 0
  return style.radix === 16 ? 2 : 1
}

/** Tie-breakers, as parts of the lead that one more consecutive row gives. */
const UNMARKED_GAP = 0.4
const RARE_RADIX = 0.6

/** od prints seven digits, in octal or rarely in decimal. So does hexdump in hex, for its words. All others print hex. */
function rarityOfRadix({ digits, colon }: DumpRow, { kind, unit, radix }: DumpStyle): number {
  if (digits.length !== 7 || colon) return radix === 16 ? 0 : RARE_RADIX
  if (radix === 16) return kind === 'hex' && unit === 2 ? 0 : RARE_RADIX
  return radix === 8 ? 0 : RARE_RADIX / 2
}

/** Fewer bytes in a row lead to a later address by chance. */
const MIN_BYTES_BEFORE_GAP = 6

/**
 * The score if whole rows are left out after the first, with nothing that says so. It takes an ASCII column, the plain
 * start of a dump, or consecutive rows after the gap.
 */
function scoreWithGap(text: string, row: DumpRow, following: readonly DumpRow[], style: DumpStyle): number {
  const next = following[0]!
  const shown = cellsShown(text, row, style)
  const isCharacters = style.kind === 'characters'
  // Spaces at the end of a row of characters can be lost.
  const size = shown || Math.max(bytesIn(text, row, style), isCharacters ? 16 : 0)
  const distance = addressOf(next, style.radix) - addressOf(row, style.radix)
  if (size < MIN_BYTES_BEFORE_GAP || !(distance > size) || distance % size !== 0) return 0
  if (next.digits.length !== row.digits.length || bytesIn(text, next, style) === 0) return 0
  const isZero = /^0{6,}$/.test(row.digits) || (/^0+$/.test(row.digits) && (row.colon || style.unit === 1))
  const isFirstRow = isZero && !isLikeItsCells(row)
  if (shown > 0) return (style.unit === 1 ? 4 : 3) - UNMARKED_GAP / 100
  const isResumed = (): boolean =>
    bytesIn(text, next, style) === bytesIn(text, row, style) && countConsecutiveRows(text, following, style) > 0
  const score = isFirstRow || isResumed() ? scoreWith(text, row, next, true, style) : 0
  return score >= (isCharacters ? 2 : 3) ? score - UNMARKED_GAP / 100 : 0
}

/** Whether nothing sets the address apart, as in plain hex that is written in words. */
function isLikeItsCells({ digits, colon, dataStart, cells }: DumpRow): boolean {
  const [start = 0, end = 0, nextStart = 0] = cells
  return !colon && digits.length === end - start && start - dataStart === nextStart - end
}

/** How many rows hold as many bytes as the next address says; shows the base of the addresses where the first rows do not. */
function countConsecutiveRows(text: string, rows: readonly DumpRow[], style: DumpStyle): number {
  let count = 0
  for (let i = 1; i < rows.length; i++) {
    const [row, next] = [rows[i - 1]!, rows[i]!]
    const distance = addressOf(next, style.radix) - addressOf(row, style.radix)
    const byteCount = bytesIn(text, row, style)
    // A star between them replaces whole rows.
    if (distance === byteCount || (next.line > row.line + 1 && distance % byteCount === 0)) count++
  }
  return count
}

/** The text after the cells of a row. */
const restOf = (text: string, row: DumpRow): string =>
  text.slice(row.cells.at(-1), Math.min(row.end, row.cells.at(-1)! + 400))

/** Whether a cell ends after exactly `digits` digits, and a gap separates it from any further digits. */
function hasGapAfter(text: string, row: DumpRow, digits: number): boolean {
  let left = digits
  for (let i = 0; i < row.cells.length; i += 2) {
    left -= row.cells[i + 1]! - row.cells[i]!
    if (left <= 0) return left === 0 && !/^ ?[\da-f]/i.test(text.slice(row.cells[i + 1], row.cells[i + 1]! + 2))
  }
  return false
}

/** Whether the first cells of a row are characters as `od -c` prints them. */
export function charactersFit(text: string, row: DumpRow, count: number): boolean {
  for (let i = 0; i < Math.min(count, 64); i++) {
    const start = row.dataStart + 4 * i + 1
    if (start >= row.end) return i > 0
    if (text[start - 1] !== ' ' || characterByte(text.slice(start, Math.min(row.end, start + 3))) < 0) return false
  }
  return true
}

/** A row without a neighbour needs more evidence: it begins at 0, or also shows its bytes as characters. */
function scoreSingleRow(source: SourceText, row: DumpRow, style: DumpStyle, hint: StyleHint | undefined): number {
  const { text } = source
  const count = bytesIn(text, row, style)
  if (count === 0) return 0
  if (style.kind === 'characters') return hint?.kind === 'characters' && charactersFit(text, row, count) ? 1 : 0
  const shown = cellsShown(text, row, style) > 0
  if (shown) return 4
  if (hint?.kind === style.kind) return 2
  if (Number.parseInt(row.digits, 16) !== 0)
    return row.prefixed && row.colon && style.unit === 1 && style.kind === 'hex' ? 1 : 0
  if (style.kind === 'hex' && style.unit === 1) return row.colon || row.digits.length >= 4 ? 2 : 0
  if (style.kind === 'hex') return row.colon || row.prefixed || row.digits.length === 7 ? 2 : 0
  if (style.kind === 'octal') return row.digits.length === 7 ? 2 : 0
  return style.kind === 'binary' && row.colon && count <= 6 ? 3 : 0
}

/** How many bytes of a row are also shown as characters after the cells, or 0. */
export function cellsShown(text: string, row: DumpRow, style: DumpStyle): number {
  const count = bytesIn(text, row, style)
  if (count > 64 || style.kind === 'characters') return 0
  const bytes: number[] = []
  const ends: number[] = []
  readRow(text, row, style, count, (byte, end) => {
    bytes.push(byte)
    ends.push(end)
  })
  for (let k = bytes.length; k > 0; k--) {
    if (k < bytes.length && ends[k] === ends[k - 1]) continue
    if (showsBytes(text, ends[k - 1]!, row.end, Uint8Array.from(bytes.slice(0, k)))) return k
  }
  return 0
}

/** Whether words are little-endian: the characters beside them decide, else what tools without a colon usually write. */
function isLittleEndian(source: SourceText, first: DumpRow, next: DumpRow | undefined, style: DumpStyle): boolean {
  const size = next
    ? addressOf(next, style.radix) - addressOf(first, style.radix)
    : Math.max(...[true, false].map((little) => cellsShown(source.text, first, { ...style, little }))) ||
      bytesIn(source.text, first, style)
  let lead = 0
  for (let line = first.line; line < Math.min(source.lineCount, first.line + ROWS_TO_COMPARE); line++) {
    const row = rowAfter(source, line, first.words)
    if (!row) continue
    if (hasShortCellToTheRight(row, style.width, size / style.unit)) return true
    lead +=
      countMatchesInStyle(source.text, row, { ...style, little: true }, size) -
      countMatchesInStyle(source.text, row, { ...style, little: false }, size)
  }
  return lead === 0 ? style.little : lead > 0
}

/** `xxd -e` right-aligns an incomplete group with the groups above. The ASCII column begins after `maxCells` cells. */
function hasShortCellToTheRight({ cells, colon, dataStart }: DumpRow, width: number, maxCells: number): boolean {
  // No other tool leaves a gap of that size before a first group that is short.
  if (colon && width < 8 && cells[0]! - dataStart === 9 - width) return true
  for (let i = 2; i < Math.min(cells.length, 2 * maxCells); i += 2) {
    const short = width - (cells[i + 1]! - cells[i]!)
    if (short !== 0) return short > 0 && short % 2 === 0 && cells[i]! - cells[i - 1]! === short + 1
  }
  return false
}

/** How many bytes are shown as their own character. Words behind the characters are no sign of another order. */
function countMatchesInStyle(text: string, row: DumpRow, style: DumpStyle, size: number): number {
  const bytes: number[] = []
  let last = row.dataStart
  readRow(text, row, style, Math.min(size, bytesIn(text, row, style), 256), (byte, end) => {
    bytes.push(byte)
    last = end
  })
  return Math.max(0, countMatchingCharacters(text, last, row.end, Uint8Array.from(bytes)))
}
