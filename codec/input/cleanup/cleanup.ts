/** Changes a text for the readers of bytes, after unwrapping. In a tool's output, all of this would be data. */
import { hexDecode } from '../../bytes/hex.ts'
import { applyTextChanges, type ChangedText, type TextChange, type TextStep } from '../model/changed-text.ts'
import { showsBytes } from '../dumps/characters.ts'
import { withRowsOnOwnLines, withWholeWords } from './own-lines.ts'
import {
  NUMERIC_ESCAPE,
  withLineBreaks,
  withoutLineMarks,
  withoutOuterMarks,
  withStraightMarks,
} from './quotation-marks.ts'
import { withoutRepeatedLabels } from './repeated-labels.ts'
import { isWordPart, skipSpace, type SourceText } from '../model/source-text.ts'
import { type QuotedExtent, quotedExtent } from '../strings/read-quoted.ts'

/** What is removed in any case, before comments are searched. */
export const FIRST_STEPS: readonly TextStep[] = [withoutDiffs, withoutMarks, withoutTextColumn]

/** What is changed in a text before bytes are searched in it, in this order. */
export const CLEANUP_STEPS: readonly TextStep[] = [
  withoutNesting,
  withoutNesting,
  withLineBreaks,
  withoutLineNumbers,
  withoutRepeatedLabels,
  withoutLineMarks,
  withStraightMarks,
  withoutOuterMarks,
  withRowsOnOwnLines,
  withWholeWords,
]

/** An escape that gives a byte by its number, with its backslash escaped again. */
const NESTED = /\\\\(?:x[\da-f]{2}|u00|u\{|[0-3][0-7]{2}|0)/i
/** A quotation mark that is still open at the end. */
const OPEN_QUOTE = /(?:^|\W)[bB]?["'`][^"'`]{0,400}$/
/** The `b` before the quotation mark of a bytes literal. */
const BYTES_PREFIX = /(?:^|\W)[bB]$/
/** The first address of a dump. Backslashes in its rows are characters, also those that od -c shows before a number. */
const FIRST_ROW = /(?:^|\W|\\[nt])(?:0x)?0{4,16}[:|│]?\s+(?:[\da-f]{2}|\\)/i
const ESCAPES: Partial<Record<string, string>> = { n: '\n', t: '\t', r: '' }

/**
 * Unescapes strings that contain another string of bytes, as a debugger prints it: `"b'\\x00\\x15'"`. Removes one
 * level. Undefined if there are none.
 */
function withoutNesting({ text }: SourceText): ChangedText | undefined {
  if (!NESTED.test(text)) return undefined
  const changes: TextChange[] = []
  const opening = /["'`]/g
  for (let found = opening.exec(text); found; found = opening.exec(text)) {
    const at = found.index
    const isPrefixed = BYTES_PREFIX.test(text.slice(Math.max(0, at - 2), at))
    if (at > 0 && isWordPart(text.charCodeAt(at - 1)) && !isPrefixed) continue
    const extent = quotedExtent(text, at)
    const inner = text.slice(extent.innerStart, extent.innerEnd)
    const isOfBytes = NUMERIC_ESCAPE.test(inner.replaceAll('\\\\', ''))
    if (isPrefixed && !isOfBytes) continue
    if (!isOfBytes && NESTED.test(inner) && !FIRST_ROW.test(inner))
      for (const change of unescapeString(text, at, extent, inner)) changes.push(change)
    opening.lastIndex = Math.max(extent.end, at + 1)
  }
  return changes.length === 0 ? undefined : applyTextChanges(text, changes)
}

/** The changes that unescape one string. */
function unescapeString(text: string, at: number, extent: QuotedExtent, inner: string): TextChange[] {
  const { innerStart, innerEnd, end } = extent
  const before = inner.slice(0, NESTED.exec(inner)!.index)
  const isQuoted = OPEN_QUOTE.test(before.replace(/\\[ntr]?/g, ' '))
  // Escapes without quotation marks of their own keep the outer ones, but not around the words beside them.
  const words = isQuoted ? 0 : before.length - (/(?<![^\s:=])[^\s:=]*$/.exec(before)?.[0].length ?? 0)
  const last = inner.lastIndexOf('\\\\')
  const length = words > 0 ? last + /^\S*/.exec(inner.slice(last))![0].length : inner.length
  const mark = isQuoted ? '' : text[at]!
  const escapes = Array.from(inner.matchAll(/\\([^])/g), ({ 1: char = '', index }): TextChange => {
    const isByte = !isQuoted && index >= words && index < length
    const by = isByte ? (char === '\\' ? '\\' : `\\${char}`) : (ESCAPES[char] ?? char)
    return { start: innerStart + index, end: innerStart + index + 2, by }
  })
  return [
    { start: at, end: innerStart, by: '' },
    ...escapes.filter(({ start }) => start < innerStart + words),
    { start: innerStart + words, end: innerStart + words, by: mark },
    ...escapes.filter(({ start }) => start >= innerStart + words && start < innerStart + length),
    { start: innerStart + length, end: innerStart + length, by: mark },
    ...escapes.filter(({ start }) => start >= innerStart + length),
    { start: innerEnd, end, by: '' },
  ]
}

/** A line number. Unlike bytes and addresses, it has no leading zeros. */
const NUMBER = /^(0|[1-9]\d{0,8})(?:([.)])(?=\s)|[:|](?=\s)|\t)/
/** A line numbered 0 or 1. With a tab it needs a second line, because in a single row the number is a value. */
const HAS_LINE_NUMBERS = /^[ \t]{0,20}[01](?:[:.)|]|\t.*\n\s*\S)/m

/** Removes line numbers and list numbering, such as in `1) 0x00, 0x15`. Undefined if there are none. */
function withoutLineNumbers(source: SourceText): ChangedText | undefined {
  const { text } = source
  if (!HAS_LINE_NUMBERS.test(text)) return undefined
  const removed: TextChange[] = []
  let lines = 0
  let expected: number | undefined
  let areItems = !text.includes('(')
  for (let line = 0; line < source.lineCount; line++) {
    const start = skipSpace(text, source.lineStart(line), source.lineEnd(line))
    if (start === source.lineEnd(line)) continue
    lines++
    const [label = '', digits = '', sign] = NUMBER.exec(text.slice(start, start + 12)) ?? []
    const number = Number(digits || NaN)
    if (number !== expected && !(number <= 1 && (expected === undefined || sign !== undefined))) continue
    removed.push({ start, end: start + label.length, by: '', why: 'line-number' })
    areItems &&= sign !== undefined
    expected = number + 1
  }
  // An item can have several lines. Other numbers at the start of only some lines can be bytes.
  const isSure = areItems ? removed.length > 0 : removed.length === lines
  return isSure ? { ...applyTextChanges(text, removed), removed } : undefined
}

/** A Markdown fence inside a sentence. */
const INLINE_FENCE = /(?<![^\s(:])`{3,9}|`{3,9}(?![^\s).,;:!?])/
/** PostgreSQL writes it once before all digits of a value. */
const BYTEA = /(?<![\w\\]|\b[bB]['"])\\{1,2}x(?=00(?:[\da-fA-F]{2}){7,}(?![\w\\]))/
const MARKS = new RegExp(`${INLINE_FENCE.source}|${BYTEA.source}`, 'g')

/** Removes marks directly beside bytes. Undefined if there are none. */
function withoutMarks({ text }: SourceText): ChangedText | undefined {
  if (!text.includes('```') && !text.includes('\\x00')) return undefined
  const changes = Array.from(text.matchAll(MARKS), ({ 0: mark, index }) => ({
    start: index,
    end: index + mark.length,
    by: '',
  }))
  return changes.length === 0 ? undefined : applyTextChanges(text, changes)
}

/** Cells without an address, and what follows them. */
const ROW_WITH_TEXT =
  /^([ \t]{0,16}[\da-f]{2}(?: [\da-f]{2}){0,7}(?: {1,2}[\da-f]{2}(?: [\da-f]{2}){1,23}| [\da-f]{2})?)(?: {2}|\t).{1,130}$/gim
/** Behind fewer bytes, dots can be an ellipsis. */
const MIN_SPELLED_BYTES = 8

/** Removes the column that spells each row in the output of `socat -x -v`. Undefined if there is none. */
function withoutTextColumn({ text }: SourceText): ChangedText | undefined {
  // `matchAll` copies its pattern, which shows in the time of a small paste.
  if (text.search(ROW_WITH_TEXT) < 0) return undefined
  const columns = Array.from(text.matchAll(ROW_WITH_TEXT)).flatMap(({ 0: row, 1: cells = '', index }) => {
    const bytes = hexDecode(cells.replace(/\s/g, ''))!
    const [start, end] = [index + cells.length, index + row.length]
    return showsBytes(text, start, end, bytes) ? { start, end, by: '', count: bytes.length } : []
  })
  return columns.some(({ count }) => count >= MIN_SPELLED_BYTES) ? applyTextChanges(text, columns) : undefined
}

/** testify prints it below both values. Its rows are a mixture of the two. */
const ASSERTION_DIFF = /^([ \t]*)--- Expected\r?\n\1\+\+\+ Actual\r?\n(?:\1[-+@ ].*(?:\r?\n|$))+/gm

/** Removes the diffs of failed assertions whose values the text has too. Undefined if there are none. */
function withoutDiffs({ text }: SourceText): ChangedText | undefined {
  if (!text.includes('+++ Actual') || !/\bactual\s*:/.test(text)) return undefined
  const removed = Array.from(text.matchAll(ASSERTION_DIFF), ({ 0: diff, index }): TextChange => ({
    start: index,
    end: index + diff.trimEnd().length,
    by: '',
    why: 'derived-section',
  }))
  return { ...applyTextChanges(text, removed), removed }
}
