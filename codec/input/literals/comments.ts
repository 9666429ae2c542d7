/** Removes comments and notes from program text before anything else looks at it, so that their content cannot matter. */
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import { CHARACTER_CELLS, findQuotationEnd } from '../cleanup/quotation-marks.ts'
import { skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'
import { endOfBlockComment, Tokens } from './tokens.ts'

/** A quote that opens a string, or the mark of a comment. `#x0f` and `%0f` are bytes. */
const MARK =
  /(?<=(?:^|\W)[bBuU$]?)["'`]|\/\*|(?<=^|[\s,;[{("']|\b(?:0x)?[\da-f]{1,3})\/\/|(?<=^|[\s,[{("'])(?:#(?!x[\da-f]{1,2}\b)|%(?![\da-f]{2})|--\s|<-|←)|(?<=\s);(?=.{0,80}[g-z])/gi
/** How code ends before a comment. After other text, `#` and the like are ordinary characters. */
const END_OF_CODE = /(?:^|[,;[\]{}()<>+=\\"'`/]|\d\w*|\b[\da-f]{2,})$/i

/** Longer texts are not parsed twice. The readers of lists and of hex still skip their comments. */
export const MAX_COMMENTED_LENGTH = 1 << 19

const MAIL_SIGNATURE = '-- '

/** Removes the comments of source code, and notes beside the values of a list; undefined if there are none. */
export function withoutComments(source: SourceText): ChangedText | undefined {
  const { text } = source
  if (CHARACTER_CELLS.test(text) && !text.includes(',')) return undefined
  const removed: TextChange[] = []
  let from = 0
  let isInList = false
  for (let line = 0; line < source.lineCount; line++) {
    const end = source.lineEnd(line)
    const start = skipSpace(text, Math.max(from, source.lineStart(line)), end)
    if (start >= end) continue
    if (end - start <= 3 && source.line(line) === MAIL_SIGNATURE) break
    const note: number = findNote(source, line, start, isInList)
    const count = removed.length
    from = findComments(text, start, note, end, removed)
    if (note < end && from <= note) removed.push(comment(note, end))
    const codeEnd = trimEnd(text, start, removed[count]?.start ?? end)
    if (codeEnd > start) isInList = ',[{(<'.includes(text[codeEnd - 1]!)
  }
  return removed.length === 0 ? undefined : { ...applyTextChanges(text, removed), removed }
}

/** An indented row of a literal, in numbers with commas or as a string of hex, and then its comment. */
const ROW_COMMENT =
  /^([ \t]+(?:(?:(?:0x|16#|-)?[\da-f]{1,3}, *){1,32}(?:(?:0x|16#)[\da-f]{2} +)?|(?:0x|16#)[\da-f]{2} +|"[\da-f]+"[ +,]+))(?:\/\/|[#%]) .*/gm

/**
 * Removes the comments beside the rows of a literal, in a text of any length; undefined if there are none. They hold the
 * values of fields, which can be anything: other bytes, a log's entry, a printed record.
 */
export function withoutRowComments(text: string): ChangedText | undefined {
  const removed = Array.from(text.matchAll(ROW_COMMENT), ({ 0: row, 1: code, index }) =>
    comment(index + code!.length, index + row.length),
  )
  return removed.length === 0 ? undefined : { ...applyTextChanges(text, removed), removed }
}

const comment = (start: number, end: number): TextChange => ({ start, end, by: ' ', why: 'comment' })

/** Adds the comments that begin before `limit` on a line. Returns where the last comment or string ends. */
function findComments(text: string, start: number, limit: number, lineEnd: number, found: TextChange[]): number {
  let from = start
  for (const { 0: mark, index } of text.slice(start, limit).matchAll(MARK)) {
    const at = start + index
    if (at < from) continue
    if ('"\'`'.includes(mark)) {
      from = findQuotationEnd(text, at)
      continue
    }
    const codeEnd = trimEnd(text, start, at)
    if (!END_OF_CODE.test(text.slice(Math.max(start, codeEnd - 20), codeEnd))) continue
    from = mark === '/*' ? endOfBlockComment(text, at, text.length) : lineEnd
    found.push(comment(at, from))
  }
  return from
}

/**
 * Text that continues a list rather than annotating it: its end, an ellipsis, a comment, a typed value, or another
 * element.
 */
const NO_NOTE =
  /^(?:[\]})>:'…]|\.\s+-?\d|"[^"]*"(?! +\w)|\.\.|\/\*|\d\S*\s*(?:$|[#%/])|\S+\s*,\s*(?:[\d#/]|$)|[\w.]+\s*[\]})])/
/** The lines that can follow a note. */
const NEXT_VALUE = /\s*(?:-?\d|[\da-f]{2},|\(byte\)|[#/])/iy
const CLOSE = /\s*(?:[\]})]|>>|$)/y

/** Where a note without a comment mark begins on a line of a list, or else the end of the line. */
function findNote(source: SourceText, line: number, start: number, isInList: boolean): number {
  const { text } = source
  const end = source.lineEnd(line)
  const isFollowedBy = (pattern: RegExp): boolean => {
    pattern.lastIndex = end
    return pattern.test(text)
  }
  const opening = isInList ? '' : (/^[^"'#%/]{0,80}?(?:[[{]|<<)(?=\s*-?\d\w*,)/.exec(text.slice(start, end))?.[0] ?? '')
  const tokens = new Tokens(text, start + opening.length, end)
  let note = start
  for (let kind = tokens.next(); kind === 'value' || kind === 'cast'; kind = tokens.next()) {
    if (kind === 'cast') continue
    const after = skipSpace(text, tokens.end, end)
    const hasComma = text[after] === ','
    // Only the last value of a line, or of the list, needs no comma.
    const isNumber = /^(?:.*\d|..$|')/.test(text.slice(tokens.start, tokens.end))
    if (!isNumber || (!hasComma && after < end && !isFollowedBy(CLOSE))) break
    note = hasComma ? skipSpace(text, after + 1, end) : after
    if (!hasComma) break
  }
  const rest = text.slice(note, end)
  const isInside =
    note > start
      ? isInList || !isFollowedBy(CLOSE)
      : isInList && isFollowedBy(NEXT_VALUE) && /^\p{L}[^[{"']*$/u.test(rest)
  return isInside &&
    /[\p{L}?]/u.test(rest) &&
    !NO_NOTE.test(rest) &&
    !/^(?:0x)?[\da-f]{2}(?:\W+(?:0x)?[\da-f]{2}\b){3}/i.test(rest)
    ? note
    : end
}
