/**
 * Separates bytes in several lines from the words on their first and last line, such as a label and quotation marks.
 * Readers then find the first row of a dump like its other rows, and a long word in lines as one word.
 */
import { base64Decode } from '../../bytes/base64.ts'
import { hexDecode } from '../../bytes/hex.ts'
import { HEX_FRAME, isProven } from '../proof/proof.ts'
import { isLabelledAsId } from '../proof/not-bytes.ts'
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import { endsWithStar } from '../dumps/left-out.ts'
import { base64Value } from '../model/base64-decoder.ts'
import { endOfHex, endsRow, isWordPart, skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'
import { areFrames } from '../proof/whole-frames.ts'

const changedBy =
  (find: (source: SourceText) => Iterable<TextChange>) =>
  (source: SourceText): ChangedText | undefined => {
    const changes = [...find(source)]
    return changes.length === 0 ? undefined : applyTextChanges(source.text, changes)
  }

/** Puts the first and last row of a dump on lines of their own. Undefined if they already are. */
export const withRowsOnOwnLines = changedBy(firstAndLastRows)

/** Long words without the line breaks in them. Undefined for a text without such words. */
export const withWholeWords = changedBy(wordsInLines)

const ADDRESS = /(?:0x)?([\da-f]{4,16}):?(?![\w:-]|`[\da-f])/iy
/** The same after other characters, with the mark before it and the first cell. gdb prints a symbol between them. */
const LATER_ADDRESS =
  /(?<=(\w?\W))(?:0x)?([\da-f]{4,16})(:?)(?=(?: <[^<>\n]{1,80}>:)?(\s+)([\da-f\\]{2}|0x[\da-f]|-?\d))/gi

/** The largest difference between the addresses of consecutive rows. */
const MAX_ROW_BYTES = 512
const MAX_SCANNED_LENGTH = 2000

/** Inserts a line break before a dump's first row if text precedes it, and after its final address if text follows. */
function* firstAndLastRows(source: SourceText): Generator<TextChange> {
  const { text } = source
  let before: Address | undefined
  let isStarred = false
  for (let line = 0; line < source.lineCount; line++) {
    const end = source.lineEnd(line)
    const start = skipSpace(text, source.lineStart(line), end)
    if (start === end) continue
    const own = addressAt(text, start)
    const following = addressOf(source, line + 1)
    const behind = start + (own?.length ?? 0)
    // Between two rows, the characters of the bytes can look like another dump.
    const isBetween = own && before && following && isNextRow(own, following)
    const at = own
      ? Math.max(endOfSize(text, behind, own, before, isStarred), isBetween ? -1 : nextDump(text, behind, end))
      : start + addressInside(text.slice(start, Math.min(end, start + MAX_SCANNED_LENGTH)), following)
    const isBroken = at > start && at < end
    if (isBroken) yield { start: at, end: at, by: '\n' }
    // A star is between the last row and the size if it repeats that row.
    isStarred = !own && endsWithStar(source, line, 0)
    if (!isStarred) before = own ?? (isBroken ? addressAt(text, at) : undefined)
  }
}

/** What can follow the size: a mark, or a word that is no cell of any dump. */
const TRAILING_TEXT = /["'`”’»“)\]{}>,.;?!<*]| (?:\(|<[-=]|\|\s*$|[a-z]{0,9}[g-z][a-z]?)/imy

/** The last line of many dumps is the address after the last byte: where that address ends, or -1 for other rows. */
function endOfSize(text: string, at: number, own: Address, before: Address | undefined, isStarred: boolean): number {
  TRAILING_TEXT.lastIndex = at
  const isNext = before && (isStarred ? own.value > before.value : isNextRow(before, own))
  return isNext && TRAILING_TEXT.test(text) ? at : -1
}

/** Where another dump begins behind a quotation mark on the last line of one, or -1. */
function nextDump(text: string, from: number, end: number): number {
  const line = text.slice(from, Math.min(end, from + MAX_SCANNED_LENGTH))
  const found = /["'`](?=(?:0x)?0{4,16}:?\s+[\da-f\\]{2})/i.exec(line)
  return found ? from + found.index + 1 : -1
}

interface Address {
  readonly value: number
  readonly length: number
}

function addressAt(text: string, at: number): Address | undefined {
  ADDRESS.lastIndex = at
  const found = ADDRESS.exec(text)
  return found ? { value: parseInt(found[1]!, 16), length: found[0].length } : undefined
}

const isNextRow = (row: Address, next: Address): boolean =>
  next.value > row.value && next.value - row.value <= MAX_ROW_BYTES

/** The address at the start of a line. */
const addressOf = (source: SourceText, line: number): Address | undefined =>
  line < source.lineCount
    ? addressAt(source.text, skipSpace(source.text, source.lineStart(line), source.lineEnd(line)))
    : undefined

/** Where an address begins in a line that begins with something else: the next row shows it, or a quotation mark before it. */
function addressInside(line: string, following: Address | undefined): number {
  for (const found of line.matchAll(LATER_ADDRESS)) {
    const { 0: all, 1: mark = '', 2: digits = '', 3: colon = '', 4: gap = '', 5: cell = '', index } = found
    // A number below zero is a cell.
    if (mark === '-') continue
    const own = { value: parseInt(digits, 16), length: all.length }
    if (following?.length === own.length && isNextRow(own, following)) return index
    if (cell.length < 2) continue
    // The only row of a dump: its address is zero and has more room behind it than the cells.
    if (gap.length > 1 && /^0+$/.test(digits)) return index
    if (/[^\s:;,.|-]$|[a-z]:/i.test(mark) && (colon !== '' || gap.length > 1 || digits.length === 7)) return index
  }
  return -1
}

/** Shorter words are seldom broken into lines. */
const MIN_WRAP_WIDTH = 16
const MIN_CELL_DIGITS = 8
const PADDING = 0x3d
/** Not a word of letters, unless a quotation mark or a bracket ends it. */
const ENCODED = /^(?!--).*(?:\d|=|[a-z][A-Z]|[A-Z]{2}|["'`)])/

/** The line breaks in words of hexadecimal or base64 digits that have other words before or after them on their lines. */
function* wordsInLines(source: SourceText): Generator<TextChange> {
  const { text } = source
  for (let line = 0; line + 1 < source.lineCount; line++) {
    const first = line
    const end = trimEnd(text, source.lineStart(line), source.lineEnd(line))
    const start = startOfWord(text, source.lineStart(line), end)
    const width = end - start
    const before = trimEnd(text, source.lineStart(line), start)
    if (width < MIN_WRAP_WIDTH || hasRows(source, line) || isFirstRow(source, line + 1)) continue
    if (isCell(text, startOfWord(text, source.lineStart(line), before), before)) continue
    if (isLabelledAsId(text, start) || isBeforeBytes(source, line, start)) continue
    const isHex = endOfHex(text, start, end) === end
    const breaks: TextChange[] = []
    let last = end
    let length = width
    for (let whole = true; whole && line + 1 < source.lineCount; line++) {
      const from = skipSpace(text, source.lineStart(line + 1), source.lineEnd(line + 1))
      const to = endOfWord(text, from, source.lineEnd(line + 1), isHex)
      if (
        to === from ||
        to - from > width ||
        isWordPart(text.charCodeAt(to)) ||
        !(isHex || ENCODED.test(text.slice(from, to + 1)))
      )
        break
      // Hex in groups is not the end of a long word.
      if (isHex && MORE_GROUPS.test(text.slice(to, Math.min(to + 80, source.lineEnd(line + 1))))) break
      if (startsOtherBytes(text, from, to, isHex)) break
      if (!isHex && line === first && isOwnFrame(text, start, from, to)) break
      // A whole frame ends with its line, although the next sentence can begin with digits.
      if (!endsRow(text, to) && isProvenWord(text, start, last, isHex)) break
      breaks.push({ start: last, end: from, by: '' })
      last = to
      length += to - from
      whole = to - from === width && trimEnd(text, to, source.lineEnd(line + 1)) === to
    }
    const alone = skipSpace(text, source.lineStart(first), start) === start
    const bare = trimEnd(text, last, source.lineEnd(line)) === last
    // Lines that end inside a byte are no words of their own either.
    const isBroken = !(alone && bare) || (isHex && width % 2 === 1)
    if (isBroken && length % (isHex ? 2 : 4) === 0) yield* breaks
  }
}

const MORE_GROUPS = /^(?: +|:)(?:[\da-f]{2})+\b(?:(?: +|:)(?:[\da-f]{2})+\b|\s*$)/i
/** A number or a letter that labels other bytes on its line, or the marker of their claim. */
const LABEL_OF_BYTES = /^(?:[1-9]\d{0,6}|[A-Z])[^\w\n"'`=].{0,50}(?:0000|00 00|AAA|x00|0,? 0|\ufffc)/
const BYTES_LITERAL = /^b["']\\/
const ZERO_START = /^\s*(?:00|0[xb]0|AA|\[0|0[, ])/

/** Whether the first word of a line labels or begins bytes of their own. `isHex` is of the word above it. */
function startsOtherBytes(text: string, from: number, to: number, isHex: boolean): boolean {
  const head = text.slice(from, from + 80)
  if (LABEL_OF_BYTES.test(head) || BYTES_LITERAL.test(head)) return true
  return HEX_FRAME.test(head) && (!isHex || isProvenWord(text, from, to, true))
}

/** Whether a line of base64 is a frame by its size, and does not complete the word from `start` on. */
function isOwnFrame(text: string, start: number, from: number, to: number): boolean {
  const bytes = text.startsWith('AA', from) ? base64Decode(text.slice(from, to)) : undefined
  return Boolean(bytes && areFrames(bytes)) && !isProvenWord(text, start, to, false)
}

/** Whether a word ends a sentence, and the next line begins with zero bytes while the word does not. */
const isBeforeBytes = (source: SourceText, line: number, start: number): boolean =>
  skipSpace(source.text, source.lineStart(line), start) < start &&
  !ZERO_START.test(source.text.slice(start, start + 4)) &&
  ZERO_START.test(source.line(line + 1).slice(0, 80))

function isProvenWord(text: string, start: number, end: number, isHex: boolean): boolean {
  const digits = text.slice(start, end).replace(/\s/g, '')
  const bytes = isHex ? hexDecode(digits) : base64Decode(digits)
  return bytes ? isProven(bytes) : false
}

/** Whether a word is a long number. A word next to it is then another cell, not part of a wrapped word. */
function isCell(text: string, start: number, end: number): boolean {
  const digits = text[start] === '-' ? start + 1 : start
  return end - digits >= MIN_CELL_DIGITS && endOfHex(text, digits, end) === end
}

/** An address of zero, and the first cell. */
const FIRST_ROW = /^\s*(?:0x)?0{4,16}[:|]?\s+(?:\| )?(?:[\da-f]{2}|\\0|\d\s)/i

const isFirstRow = (source: SourceText, line: number): boolean =>
  hasRows(source, line) || FIRST_ROW.test(source.line(line).slice(0, 80))

/** Whether a line and the next are rows of a dump. */
function hasRows(source: SourceText, line: number): boolean {
  const [row, next] = [addressOf(source, line), addressOf(source, line + 1)]
  return row !== undefined && next !== undefined && isNextRow(row, next)
}

function startOfWord(text: string, from: number, end: number): number {
  let at = end
  while (at > from && base64Value(text.charCodeAt(at - 1)) >= 0) at--
  return at
}

function endOfWord(text: string, from: number, end: number, isHex: boolean): number {
  if (isHex) return endOfHex(text, from, end)
  let at = from
  while (at < end && base64Value(text.charCodeAt(at)) >= 0) at++
  while (at < end && text.charCodeAt(at) === PADDING) at++
  return at
}
