/** Turns pasted text into bytes: recognises its form, or uses the one that was chosen. The entry to this folder. */
import { withoutMarks } from './added-marks.ts'
import { type ChangedText, readChanged } from './changed-text.ts'
import { inexactRows } from './dumps/inexact-rows.ts'
import { DETECTION_ORDER, RELATED, VALUE_READERS, readerOf } from './forms.ts'
import { withoutLineNumbers } from './line-numbers.ts'
import { withoutComments } from './literals/comments.ts'
import { LIST_FORMS } from './literals/number-lists.ts'
import { withoutLogPrefixes } from './log-prefixes.ts'
import { unreadMessages } from './logs/unread-messages.ts'
import { withoutNesting } from './nested-strings.ts'
import { withRowsOnOwnLines, withWholeWords } from './own-lines.ts'
import {
  type InputForm,
  type InputProblem,
  type InputProblemCode,
  isInputProblem,
  type ParsedInput,
} from './parsed-input.ts'
import { withLineBreaks, withoutLineMarks, withoutOuterMarks, withStraightMarks } from './quotation-marks.ts'
import { problemAt, type Recovered } from './recovery.ts'
import { withSize } from './size-apart.ts'
import { Source } from './source.ts'
import { TOOL_FORMS } from './tools/shapes.ts'
import { readToolOutput } from './tools/tool-output.ts'
import { readAround } from './unread.ts'
import { findApiMentions } from './words/api-mentions.ts'

export { describeCaveats, formatInputProblem, formatSkipReason, formatUnderstood } from './format-input.ts'
export { type InputFormInfo, listInputForms } from './forms.ts'
export type {
  InputChunk,
  InputDirection,
  InputFact,
  InputForm,
  InputHole,
  InputProblem,
  InputProblemCode,
  InputSkip,
  ParsedInput,
  PartCaveat,
  PrintedPart,
  PrintedRecord,
  RequestLogEntry,
  SizeMeaning,
  SkipReason,
  Understood,
} from './parsed-input.ts'
export { isInputProblem } from './parsed-input.ts'
export { TOOL_FORMS } from './tools/shapes.ts'
export { sizeMeaning } from './words/size-meaning.ts'

/** Longer texts are not read again to find other forms that fit. */
const LONGEST_TO_COMPARE = 1 << 18

/** What is changed in a text before bytes are searched in it, in this order. */
const CHANGES: readonly ((source: Source) => ChangedText | undefined)[] = [
  withoutNesting,
  withoutNesting,
  withLineBreaks,
  withoutLineNumbers,
  withoutLogPrefixes,
  withoutLineMarks,
  withStraightMarks,
  withoutOuterMarks,
  withRowsOnOwnLines,
  withWholeWords,
]

/** What was pasted, as bytes; a problem points at the token that caused it. Never throws. Takes time in proportion to the text. */
export function parseInput(
  text: string,
  { form, spans }: { form?: InputForm; spans?: boolean } = {},
): ParsedInput | InputProblem {
  const pasted = new Source(text, spans)
  // What looks like a mark, a comment or a quotation elsewhere is data in a record.
  const records = (form === undefined ? !FRAME_IN_JSON.test(text) : TOOL_FORMS.includes(form))
    ? readToolOutput(pasted, form)
    : undefined
  if (records && !isInputProblem(records) && !text.includes('\x1b['))
    return { ...records, alternatives: alternativesTo(pasted, records) }
  return readChanged(pasted, withoutMarks(pasted), (source) => {
    // Only the rest shows whether `#` and `//` begin comments: in dumps, base64 and logs they are data.
    const code = text.length <= MAX_COMMENTED ? withoutComments(source) : undefined
    const literal = code && readChanged(source, code, (rest) => parseText(rest, form))
    if (!literal?.form || !HAVE_COMMENTS.includes(literal.form)) return parseText(source, form)
    if (!('problem' in literal)) return literal
    // A typing error in commented code is an error, and no reason to search the comments for bytes.
    const whole = parseText(source, form)
    return whole.form === 'hex-in-text' || 'problem' in whole ? literal : whole
  })
}

/** A frame can have records in it too, so its readers come first. */
const FRAME_IN_JSON = /"(?:apiKey|requestHeader)"\s?:/

/** Longer texts are not parsed twice. The readers of lists and of hex still skip their comments. */
const MAX_COMMENTED = 1 << 19
const HAVE_COMMENTS: readonly InputForm[] = [
  ...LIST_FORMS,
  'hex',
  'bit-string',
  'quoted-string',
  'json-string',
  'node-buffer-json',
]

function parseText(source: Source, form: InputForm | undefined): ParsedInput | InputProblem {
  if (form !== undefined) return parseFrom(source, form, VALUE_READERS.includes(readerOf(form)) ? [] : CHANGES)
  for (const read of VALUE_READERS) {
    const found = read(source)
    if (found) return { ...found, alternatives: alternativesTo(source, found) }
  }
  const unread = unreadMessages(source) ?? inexactRows(source)
  const readRest = (rest: Source): ParsedInput | InputProblem => parseFrom(rest, form, CHANGES)
  return unread ? readAround(source, unread, readRest) : readRest(source)
}

/** With the changes, one after another. */
const parseFrom = (
  source: Source,
  form: InputForm | undefined,
  [change, ...others]: typeof CHANGES,
): ParsedInput | InputProblem =>
  change ? readChanged(source, change(source), (text) => parseFrom(text, form, others)) : parsePlain(source, form)

function parsePlain(source: Source, form: InputForm | undefined): ParsedInput | InputProblem {
  const found =
    form === undefined
      ? detect(source)
      : (readerOf(form)(source, form) ??
        problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: form, actual: '', form }))
  const alternatives = alternativesTo(source, found)
  return 'problem' in found ? { ...found, alternatives } : { ...withSize(source, found), alternatives }
}

/** Problems of texts that surely have the form they were read as; after other problems the next form is tried. */
const CERTAIN: readonly InputProblemCode[] = [
  'odd-digits',
  'bad-character',
  'value-over-255',
  'base64-character',
  'base64-length',
]

/** The first reader that accepts the text. */
function detect(source: Source): NonNullable<Recovered> {
  const { text } = source
  const start = text.length - text.trimStart().length
  if (start === text.length) return problemAt(source, 'empty', { start: 0, end: 0 }, { expected: 'bytes', actual: 0 })
  let doubtful: InputProblem | undefined
  for (const read of DETECTION_ORDER) {
    const found = read(source)
    if (!found) continue
    if (!('problem' in found) || CERTAIN.includes(found.problem)) return found
    doubtful ??= found
  }
  if (doubtful) return doubtful
  const word = /^\S*/.exec(text.slice(start, start + 60))![0]
  const problem = problemAt(
    source,
    'no-bytes',
    { start, end: start + word.length },
    { expected: 'bytes', actual: word },
  )
  const mentions = findApiMentions(text)
  return mentions.length > 0 ? { ...problem, mentions } : problem
}

/** Other forms in which the text gives other bytes, and not only from a small part of it. */
function alternativesTo(source: Source, found: NonNullable<Recovered>): InputForm[] {
  const { form } = found
  if (source.text.length > LONGEST_TO_COMPARE || form === undefined) return []
  const seen = [fingerprint(found)]
  return (RELATED[form] ?? []).filter((other) => {
    if (other === form || isFarFetched(source.text, other)) return false
    const read = readerOf(other)(source, other)
    if (!read || 'problem' in read || byteCount(read) * 2 < byteCount(found)) return false
    const print = fingerprint(read)
    if (seen.includes(print)) return false
    seen.push(print)
    return true
  })
}

/** Base64 has no spaces within a line, `xxd -e` groups of four bytes, and decimal numbers no leading zeros. */
function isFarFetched(text: string, form: InputForm): boolean {
  if (form === 'base64') return /\S[ \t:,-]+\S|^\s*(?:0|\\)x/i.test(text)
  if (form === 'xxd-little-endian') return !/ [0-9a-f]{8} /i.test(text)
  return form === 'decimal-list' && /\b0\d\b/.test(text)
}

const byteCount = (found: NonNullable<Recovered>): number =>
  'problem' in found ? 0 : found.chunks.reduce((sum, { bytes }) => sum + bytes.length, 0)

/** Equal for two forms that give the same bytes. */
function fingerprint(found: NonNullable<Recovered>): string {
  if ('problem' in found) return 'problem'
  if (found.chunks.length === 0) return found.form
  return found.chunks.map(({ bytes }) => bytes.join(',')).join(';')
}
