/** One line of a dump: an address, cells of digits, and perhaps the same bytes as characters; also after log prefixes. */
import { endOfHex, hexValue, isDecimal, isSpace, type SourceText } from '../model/source-text.ts'

/** A line with an address. Offsets are in the whole text. */
export class DumpRow {
  readonly #text: string
  readonly line: number
  /** How many words are before the address. */
  readonly words: number
  readonly start: number
  readonly digits: string
  readonly colon: boolean
  /** The address is written with 0x. */
  readonly prefixed: boolean
  /** Where the address ends, with its colon. */
  readonly dataStart: number
  readonly end: number
  #cells: number[] | undefined

  constructor(text: string, fields: Omit<DumpRow, 'cells' | 'contentStart'>) {
    this.#text = text
    this.line = fields.line
    this.words = fields.words
    this.start = fields.start
    this.digits = fields.digits
    this.colon = fields.colon
    this.prefixed = fields.prefixed
    this.dataStart = fields.dataStart
    this.end = fields.end
  }

  /** Where something other than white space and bars follows the address. */
  get contentStart(): number {
    return skipGap(this.#text, this.dataStart, this.end)
  }

  /**
   * Start and end offset of each cell, as pairs, up to the first word that is not digits. Lazy, because many rows never
   * need them.
   */
  get cells(): readonly number[] {
    this.#cells ??= cellsFrom(this.#text, this.dataStart, this.end)
    return this.#cells
  }
}

/** How many words, such as a log prefix, may precede an address. */
const MAX_PREFIX_WORDS = 12
const MAX_CELLS_PER_ROW = 520
const BAR = 0x7c

/** Bars of every kind: `|` and those that hexyl prints. */
const isBar = (code: number): boolean => code === BAR || code === 0x2502 || code === 0x250a

/** Punctuation that may directly follow the last cell when a dump is quoted in other text. */
const CLOSING = new Set(Array.from('"\'`“”‘’‟«»‹›)]{}<>.;!?*…', (mark) => mark.charCodeAt(0)))

/** White space, or a bar between columns. */
export const isGap = (code: number): boolean => isSpace(code) || isBar(code)

/** The row whose address comes after this many words, or undefined. */
export function rowAfter(source: SourceText, line: number, words: number): DumpRow | undefined {
  const { text } = source
  const end = source.lineEnd(line)
  let at = skipGap(text, source.lineStart(line), end)
  for (let i = 0; i < words && at < end; i++) at = skipGap(text, endOfWord(text, at, end), end)
  return rowAt(text, line, words, at, end)
}

/** The rows that a line could be, by the word that would be its address. */
export function* candidateRows(source: SourceText, line: number): Generator<DumpRow> {
  const { text } = source
  const end = source.lineEnd(line)
  let at = skipGap(text, source.lineStart(line), end)
  let afterDigits = false
  for (let words = 0; words < MAX_PREFIX_WORDS && at < end; words++) {
    const stop = endOfWord(text, at, end)
    // After a word of digits, only a word with a colon can be the address.
    const row = afterDigits && text.charCodeAt(stop - 1) !== 0x3a ? undefined : rowAt(text, line, words, at, end)
    if (row) yield row
    afterDigits ||= stop - at >= 2 && endOfHex(text, at, stop) === stop
    at = skipGap(text, stop, end)
  }
}

export function skipGap(text: string, at: number, end: number): number {
  while (at < end && isGap(text.charCodeAt(at))) at++
  return at
}

function endOfWord(text: string, at: number, end: number): number {
  while (at < end && !isGap(text.charCodeAt(at))) at++
  return at
}

function rowAt(text: string, line: number, words: number, start: number, end: number): DumpRow | undefined {
  const prefixed = text.charCodeAt(start) === 0x30 && (text.charCodeAt(start + 1) | 0x20) === 0x78
  const from = prefixed ? start + 2 : start
  let to = endOfHex(text, from, end)
  if (to === from || to - from > 16) return undefined
  let digits = text.slice(from, to)
  // WinDbg writes the halves of a 64-bit address with a backquote between them.
  if (text[to] === '`') {
    const rest = endOfHex(text, to + 1, end)
    digits += text.slice(to + 1, rest)
    to = rest
  }
  if (to < end && (text.charCodeAt(to) | 0x20) === 0x68) to++
  if (text.startsWith(' <', to)) to = afterSymbol(text, to, end)
  const colon = text.charCodeAt(to) === 0x3a && to < end
  if (colon) to++
  if (digits.length < (colon ? 2 : 4) || (to < end && !isGap(text.charCodeAt(to)))) return undefined
  return new DumpRow(text, { line, words, start, digits, colon, prefixed, dataStart: to, end })
}

/** gdb prints the symbol after an address: ` <buffer+16>`. */
function afterSymbol(text: string, at: number, end: number): number {
  const close = text.indexOf('>', at)
  return close >= 0 && close < Math.min(end, at + 80) ? close + 1 : at
}

function cellsFrom(text: string, from: number, end: number): number[] {
  const cells: number[] = []
  let at = from
  while (cells.length < 2 * MAX_CELLS_PER_ROW) {
    while (at < end && isGap(text.charCodeAt(at))) {
      // The characters begin at a bar without a space after it; a bar with a space after it separates columns.
      if (isBar(text.charCodeAt(at)) && at + 1 < end && !isGap(text.charCodeAt(at + 1)) && cells.length > 0)
        return cells
      at++
    }
    if (at >= end) return cells
    const start = at
    const hexStart = text.startsWith('0x', at) ? at + 2 : at
    if (text[at] === '-' && isDecimal(text.charCodeAt(at + 1))) at++
    else at = hexStart
    const stop = endOfHex(text, at, end)
    if (stop === at) return cells
    const next = stop < end ? text.charCodeAt(stop) : 0x20
    const joins = next === 0x2d && hexValue(text.charCodeAt(stop + 1)) >= 0
    const isLast = CLOSING.has(next)
    if (!joins && !isLast && !isGap(next) && next !== 0x2c) return cells
    cells.push(hexStart === start ? start : hexStart, stop)
    if (isLast) return cells
    at = joins || next === 0x2c ? stop + 1 : stop
  }
  return cells
}
