/** Quotation marks around bytes: typographic ones become straight, and a literal with marks of its own loses the outer ones. */
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import type { SourceText } from '../model/source-text.ts'
import { quotedExtent } from '../strings/read-quoted.ts'

const OPENING = /(?<!\w)["'`“„‘‚«‹]/
/** Word processors write these in place of straight marks; guillemets are a language's own marks. */
const STRAIGHT = { '“„‘‚': /[“”„‟]|[‘’‚‛]/g, '«‹': /[«»]|[‹›]/g }

/**
 * Straightens typographic quotes. Undefined if the first opening quote is straight, because the others are then
 * content.
 */
export function withStraightMarks({ text }: SourceText): ChangedText | undefined {
  const first = OPENING.exec(text)?.[0] ?? ''
  const marks = Object.entries(STRAIGHT).find(([opening]) => first !== '' && opening.includes(first))?.[1]
  if (!marks) return undefined
  // Literals inside may have straight marks of their own.
  const double = text.includes('"') ? '`' : '"'
  return applyTextChanges(
    text,
    Array.from(text.matchAll(marks), ({ 0: mark, index }): TextChange => {
      return { start: index, end: index + 1, by: '“”„‟«»'.includes(mark) ? double : "'" }
    }),
  )
}

/** An opening quote. After `b` or a similar prefix it belongs to a literal. */
const QUOTATION = /(?<!\w)([bBuUL$]?)["'`]/g
/**
 * A mark before a literal with its own marks: directly, in a call, or behind words. If both have the same marks, an escape
 * shows where the inner one opens.
 */
const OUTER = /(["'`])(?:(?:\s*\w*\(\s*)?(?=[bB$]?["'`])|[^"'`\\\n]{0,80}\W(?=[bB$]?(?:(?!\1)["'`]|\1\\)))/y

/** Cells of `od -c`. A quotation mark among them is a byte of the dump. */
export const CHARACTER_CELLS = /(?:\s{2}\\[0abtnvfr]|\s{3}[!-~]|\s[0-3][0-7]{2}){4}/

/** `"b'\x00'"` without the outer marks. */
export function withoutOuterMarks({ text }: SourceText): ChangedText | undefined {
  if (CHARACTER_CELLS.test(text)) return withoutMarksAroundCells(text)
  const changes: TextChange[] = []
  const unclosed = new Map<string, number>()
  QUOTATION.lastIndex = 0
  for (let found = QUOTATION.exec(text); found; found = QUOTATION.exec(text)) {
    const at = QUOTATION.lastIndex - 1
    const marks = found[1] === '' ? outerMarks(text, at, unclosed) : []
    for (const mark of marks) changes.push({ start: mark, end: mark + 1, by: '' })
    const { end, closed } = quotedExtent(text, at, unclosed)
    // An unclosed outer quote covers the rest of the text.
    if (marks.length === 1) break
    QUOTATION.lastIndex = marks.length > 0 ? marks[1]! + 1 : closed ? end : at + 1
  }
  return changes.length === 0 ? undefined : applyTextChanges(text, changes)
}

/** The end of the quoted text that opens at `at`. The marks in a literal between outer marks do not end it. */
export function findQuotationEnd(text: string, at: number): number {
  const isLiteral = /[bBuUL$]/.test(text[at - 1] ?? '')
  const [open, close = text.length - 1] = isLiteral ? [] : outerMarks(text, at, new Map())
  return open === undefined ? quotedExtent(text, at).end : close + 1
}

/** Cells are four characters wide and begin with a space, so a mark in the first column is not a byte. */
function withoutMarksAroundCells(text: string): ChangedText | undefined {
  if (!/^["'`]\s/.test(text)) return undefined
  const end = text.trimEnd().length - 1
  const column = end - Math.max(1, text.lastIndexOf('\n', end) + 1)
  const marks = text[end] === text[0] && column % 4 === 0 ? [0, end] : [0]
  return applyTextChanges(
    text,
    marks.map((mark) => ({ start: mark, end: mark + 1, by: '' })),
  )
}

/** The offsets of an outer quote and its closing quote, if literals are between them. */
function outerMarks(text: string, at: number, unclosed: Map<string, number>): number[] {
  OUTER.lastIndex = at
  const outer = OUTER.exec(text)
  if (!outer) return []
  let isBytes = false
  // The outer mark closes after the last literal.
  MARK.lastIndex = OUTER.lastIndex
  for (let next = MARK.exec(text); next; next = MARK.exec(text)) {
    const opensLiteral = text[next.index + 1] === '\\' || /\W[bB]/.test(text.slice(next.index - 2, next.index))
    if (isBytes && next[0] === outer[1] && !opensLiteral) return [at, next.index]
    const { end, innerStart, innerEnd, closed } = quotedExtent(text, next.index, unclosed)
    isBytes ||= closed && text.slice(innerStart, innerEnd).includes('\\')
    if (!isBytes) return []
    MARK.lastIndex = end
  }
  return isBytes ? [at] : []
}

const MARK = /["'`]/g

/** A numeric escape. In a text that has one, `\n` is a byte and not a line break. */
export const NUMERIC_ESCAPE = /\\(?:x[\da-f]|u00|u\{|[0-3][0-7]{2}|0)/i
const ESCAPES: Partial<Record<string, string>> = { '\\n': '\n', '\\t': '\t', '\\r': '', '\\"': '"', '\\\\': '\\' }

/**
 * An escaped line break before digits, perhaps with bars or white space between them, or in a long word of base64. Between
 * spaces it is a cell of `od -c`.
 */
const LINE_OF_BYTES =
  /(?<!\s\s(?=\\n\s))\\n(?:(?:\\t|[^\w\\"'`]){0,99}(?:0x)?[\da-f]{2}(?:[\da-f]{2}|\b)|\s{1,99}\d{1,3}\b)|[\w+/=]{16}(?:\\r)?\\n[\w+/=]/i

/** Restores the line breaks of a dump that was logged as one JSON string. */
export function withLineBreaks({ text }: SourceText): ChangedText | undefined {
  if (!text.includes('\\n') || !LINE_OF_BYTES.test(text) || NUMERIC_ESCAPE.test(text.replaceAll('\\\\', '')))
    return undefined
  return applyTextChanges(
    text,
    Array.from(text.matchAll(/\\[ntr"\\]/g), ({ 0: escape, index }) => {
      return { start: index, end: index + 2, by: ESCAPES[escape] ?? '' }
    }),
  )
}

/** A literal with marks of its own inside the same marks. Three of them are one mark. */
const TWO_MARKS = /(?<!["'`])(["'`])\1\\/

/** Marks around every line, as in a list of lines; not the own marks of literals with numbered escapes. */
export function withoutLineMarks({ text }: SourceText): ChangedText | undefined {
  const first = /^[\s[(]{0,9}(["'`])[^\n]*\n/.exec(text)?.[1]
  if (first === undefined) return undefined
  if (NUMERIC_ESCAPE.test(text) && !CHARACTER_CELLS.test(text) && !TWO_MARKS.test(text)) return undefined
  const line = new RegExp(`^([\\s[(]{0,9}${first})[^\\n]+(${first}[\\s,;)\\]]{0,9})$`)
  const changes: TextChange[] = []
  let start = 0
  for (const one of text.split('\n')) {
    const [, before, behind] = line.exec(one) ?? []
    if (before !== undefined && behind !== undefined) {
      changes.push({ start, end: start + before.length, by: '' })
      changes.push({ start: start + one.length - behind.length, end: start + one.length, by: '' })
    } else if (one.trim() !== '') return undefined
    start += one.length + 1
  }
  return applyTextChanges(text, changes)
}
