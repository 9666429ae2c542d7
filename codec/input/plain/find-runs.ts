/** Finds runs of hexadecimal bytes in lines of other text, and excludes words, dates, ids and addresses. */
import { endOfHex, hexValue, isSpace, isWordPart, type SourceText } from '../model/source-text.ts'

/** A sequence of hexadecimal digits on one line, in one or more pieces: `0000 000f 0012` has three. */
export interface HexRun {
  readonly line: number
  readonly start: number
  readonly end: number
  /** Offsets in the text, in pairs: the start and the end of each piece. */
  readonly pieces: readonly number[]
  /**
   * A `strong` run looks like bytes. The others could be numbers or words: a `labelled` one stands as a field's value would,
   * and a `loose` one anywhere.
   */
  readonly kind: 'strong' | 'labelled' | 'loose'
}

/** The fewest digits that make a run strong. */
const MIN_STRONG_DIGITS = 8

/** Longer than any decimal id: 128 bits have 39 digits. */
const MIN_NON_DECIMAL_DIGITS = 40

const SEPARATORS = new Set([' ', ':', '-', ',', '_', '|', '\t'])

/** The runs of a line. `before` is the last run of the lines before it. */
export function findRuns(source: SourceText, line: number, before?: HexRun): HexRun[] {
  const { text } = source
  const end = source.lineEnd(line)
  const runs: HexRun[] = []
  const fields = fieldsAtEnd(text, source.lineStart(line), end)
  let at = source.lineStart(line)
  while (at < end) {
    if (hexValue(text.charCodeAt(at)) < 0 || !isStart(text, at, source.lineStart(line))) {
      at++
      continue
    }
    // The size of a frame begins with zeros.
    const pieces = at === fields[0] && text.startsWith('00', at) ? fields : piecesFrom(text, at, end)
    const after = pieces.at(-1) ?? at
    const run = toRun(source, line, at, pieces, before)
    if (run) runs.push(run)
    at = afterWord(text, after, end)
  }
  return runs
}

/** With this many groups of different lengths, they are a frame's fields rather than numbers in prose. */
const MIN_FIELDS = 4

/**
 * The pieces at the end of a line that has one word for each field, such as `0000000f 0012 0000 00000001`. Unlike other
 * pieces, they can differ in length. Empty if there are too few.
 */
function fieldsAtEnd(text: string, from: number, end: number): readonly number[] {
  const pieces: number[] = []
  let stop = end
  while (stop > from && /[\s"'`)\].,;]/.test(text[stop - 1]!)) stop--
  for (let start = stop; stop > from; stop = start) {
    while (start > from && hexValue(text.charCodeAt(start - 1)) >= 0) start--
    if (start === stop || (stop - start) % 2 !== 0 || (start > from && isWordPart(text.charCodeAt(start - 1)))) break
    pieces.push(stop, start)
    if (start === from || !isSpace(text.charCodeAt(start - 1))) break
    start--
  }
  return pieces.length >= 2 * MIN_FIELDS ? pieces.reverse() : []
}

/** Not inside a word, unless the characters before it are a prefix: `0x`, `\x`, `X'`. */
function isStart(text: string, at: number, from: number): boolean {
  if (at === from) return true
  const before = text.charCodeAt(at - 1)
  if (!isWordPart(before)) return true
  return (before | 0x20) === 0x78 && (text[at - 2] === '0' || text[at - 2] === '\\')
}

function afterWord(text: string, at: number, end: number): number {
  while (at < end && isWordPart(text.charCodeAt(at))) at++
  return at
}

/** Whether padding follows the digits, which are then base64. */
const isPadded = (text: string, start: number, end: number): boolean =>
  text[end] === '=' && (end - start + /^=+/.exec(text.slice(end, end + 3))![0].length) % 4 === 0

/** The digits of a frame's size and header, up to its client id. */
const MIN_CUT_DIGITS = 24
const TRUNCATION_MARK = /^\s?(?:\.\.|…|\W{0,3}truncated)/

/** Whether a logger has truncated a frame inside a byte. */
const isCutInByte = (text: string, start: number, end: number): boolean =>
  (end - start) % 2 !== 0 &&
  end - start > MIN_CUT_DIGITS &&
  text.startsWith('0000', start) &&
  TRUNCATION_MARK.test(text.slice(end, end + 14))

/** Where pieces of digits with the same separator start and end. */
function piecesFrom(text: string, start: number, end: number): number[] {
  const pieces: number[] = []
  let separator = ''
  let at = start
  while (at < end) {
    const from = text.startsWith('0x', at) || text.startsWith('\\x', at) ? at + 2 : at
    const stop = endOfHex(text, from, end)
    const length = stop - from
    if (length === 0 || (stop < end && isWordPart(text.charCodeAt(stop))) || isPadded(text, from, stop)) break
    const first = pieces.length > 0 ? pieces[1]! - pieces[0]! : length
    if (pieces.length === 0 && isCutInByte(text, from, stop)) return [from, stop - 1]
    // All pieces have the same length; the last may be shorter.
    if (length % 2 !== 0 || length > first) break
    pieces.push(from, stop)
    if (length < first) break
    const next = stop < end ? text[stop]! : ''
    if (!SEPARATORS.has(next) || (separator !== '' && next !== separator)) break
    separator = next
    let after = stop + 1
    while (after < end && after < stop + 4 && isSpace(text.charCodeAt(after))) after++
    at = after
  }
  return pieces
}

/** The run that some pieces make, or undefined where there are too few or they are something else. */
function toRun(
  source: SourceText,
  line: number,
  start: number,
  pieces: readonly number[],
  before: HexRun | undefined,
): HexRun | undefined {
  const { text } = source
  const length = (pieces[1] ?? 0) - (pieces[0] ?? 0)
  const count = pieces.length >> 1
  if (count === 0) return undefined
  const run = { line, start, end: pieces.at(-1)!, pieces }
  const isLong = length * count >= MIN_STRONG_DIGITS
  const looksStrong = isLong && isStrong(text, pieces)
  if (before && continuesRun(text, before, run)) return { ...run, kind: looksStrong ? 'strong' : before.kind }
  if (isIdentifier(text, run)) return undefined
  if (looksStrong) return { ...run, kind: 'strong' }
  const first = text.slice(pieces[0], pieces[1])
  // A line of only decimal digits may also be one of many lines of hexadecimal.
  const mayBeField = !isLong || length > 8 || (length === 2 && count >= 4) || /^0|[a-f]/i.test(first)
  if (mayBeField && isLabelled(source, run)) return { ...run, kind: 'labelled' }
  return isLong || /^0|^f+$|\d[a-f]|[a-f]\d/i.test(first) ? { ...run, kind: 'loose' } : undefined
}

function isStrong(text: string, pieces: readonly number[]): boolean {
  const count = pieces.length >> 1
  const length = pieces[1]! - pieces[0]!
  const all = text.slice(pieces[0], pieces.at(-1))
  const looksHex = /[a-f]/i.test(all) || /(?:^|\W|x)0[\da-f]/i.test(all)
  if (length === 2) return count >= 4 && looksHex
  if (count >= 2) return count * length >= 12 && looksHex && (length !== 4 || count >= 3)
  if (length >= MIN_NON_DECIMAL_DIGITS) return true
  return length >= 12 && (all.startsWith('00') || (/[a-f]/i.test(all) && /\d/.test(all)))
}

/** What can be between the last bytes of a line and the first of the next. */
const LINE_BREAK = /^[ \t,:|-]{0,9}\r?\n[ \t]{0,40}$/

/** Whether a run continues the one on the previous line: it has several pieces, or no word follows it. */
function continuesRun(
  text: string,
  before: HexRun,
  { start, end, pieces }: Pick<HexRun, 'start' | 'end' | 'pieces'>,
): boolean {
  if (start - before.end > 60 || !LINE_BREAK.test(text.slice(before.end, start))) return false
  if (pieces[1]! - pieces[0]! > before.pieces[1]! - before.pieces[0]!) return false
  if (pieces.length > 2) return text[pieces[1]!] === text[before.pieces[1]!]
  return /^(?:\s*(?:[\r\n]|$)|[^\w\s](?!\w))/.test(text.slice(end, end + 20))
}

const DATE_OR_TIME = /^(?:\d{4}-\d\d-\d\d|\d\d-\d\d-\d{4}|\d\d:\d\d:\d\d|[12]\d{7}[-_]\d{6})(?![-:_]?[\da-f])/i

/** With its row of 16 bytes, the address 0x10 would be a frame's size. */
const ROW_ADDRESS = /^0{4}[\da-f]{3}0: [\da-f]{4}/i

/** The addresses of dumps, UUIDs, MAC and IPv6 addresses, dates, times, ports and decimal fractions. */
function isIdentifier(text: string, { start, end, pieces }: Pick<HexRun, 'start' | 'end' | 'pieces'>): boolean {
  const before = text.slice(Math.max(0, start - 12), start)
  const after = text.slice(end, end + 30)
  if (/^-[\da-f]{4}-[\da-f]{4}/i.test(after) || /[\da-f]{4}-$/i.test(before)) return true
  if (/^[.:/]\d/.test(after) || /\d[.:/-]$/.test(before)) return true
  if (ROW_ADDRESS.test(text.slice(start, start + 14))) return true
  if (DATE_OR_TIME.test(text.slice(start, start + 20))) return true
  const separator = text[pieces[1]!]
  if (separator === ':' && pieces.length <= 16 && pieces[1]! - pieces[0]! === 4 && pieces.length > 2) return true
  return pieces.length === 12 && (separator === ':' || separator === '-') && pieces[1]! - pieces[0]! === 2
}

/** Whether a weak run has a label or a comment: `size: 00 0a`, `00 0a   size`. */
function isLabelled(source: SourceText, { line, start, end }: Pick<HexRun, 'line' | 'start' | 'end'>): boolean {
  const { text } = source
  const lineStart = source.lineStart(line)
  const lineEnd = source.lineEnd(line)
  const after = text.slice(end, Math.min(lineEnd, end + 40))
  const before = text.slice(Math.max(lineStart, start - 40), start)
  const first = before.trim() === '' && start - lineStart <= 40
  if (first && (after.trim() === '' || /^(?:\s{2,}|\s*[#/;(<=|:←-]|\t)/.test(after))) return true
  return after.trim() === '' && lineEnd - end <= 40 && /[:=|>→]\s*(?:0x)?$/.test(before)
}
