/**
 * Turns pasted text into bytes. The entry to this folder.
 *
 * The text is unwrapped (`unwrap/`), and offered to the readers of tool output. For the other readers it also loses quotation
 * marks, comments and line numbers. Each step is a `ChangedText`, which maps positions back to the pasted text. Then the chosen
 * form's reader runs, or `rank-readings.ts` chooses among all of them. `forms.ts` lists the steps to add a form.
 */
import { readAfter, readAround, readChanged } from './changed-text.ts'
import { CLEANUP_STEPS, withoutMarks } from './cleanup.ts'
import { SourceText } from './source-text.ts'
import { findInexactRows } from './dumps/inexact-rows.ts'
import { readerOf, RELATED_FORMS, VERBATIM_READERS } from './forms.ts'
import { withoutComments } from './literals/comments.ts'
import { LIST_FORMS } from './literals/number-lists.ts'
import { readUnwrapped } from './unwrap/unwrap.ts'
import { findUnreadMessages } from './logs/unread-messages.ts'
import { type InputForm, type InputProblem, isInputProblem, type ParsedInput } from './parsed-input.ts'
import { problemAt, type ReaderResult } from './form-reader.ts'
import { isProven } from './proof.ts'
import { chooseReading } from './rank-readings.ts'
import { prependSize } from './size-apart.ts'
import { TOOL_FORMS } from './tools/shapes.ts'
import { readToolOutput } from './tools/tool-output.ts'
import { asKafkaProse, noBytesIn } from './prose/no-bytes.ts'

export { formatInputProblem, formatUnderstood } from './format-input.ts'
export { listInputForms } from './forms.ts'
export type { InputForm, InputProblem, ParsedInput, PrintedRecord } from './parsed-input.ts'
export { isInputProblem } from './parsed-input.ts'

/** Longer texts are not read again to find other forms that fit. */
const MAX_COMPARED_LENGTH = 1 << 18

/** What was pasted, as bytes; a problem points at the token that caused it. Never throws. Takes time in proportion to the text. */
export function parseInput(
  text: string,
  { form, spans }: { form?: InputForm; spans?: boolean } = {},
): ParsedInput | InputProblem {
  const pasted = new SourceText(text, spans)
  const found = readUnwrapped(pasted, (source) => {
    const input = parseUnwrapped(source, form)
    return isInputProblem(input) ? input : withGuesses(input)
  })
  return form === undefined ? asKafkaProse(pasted, found) : found
}

function parseUnwrapped(pasted: SourceText, form: InputForm | undefined): ParsedInput | InputProblem {
  const { text } = pasted
  // What looks like a mark, a comment or a quotation elsewhere is data in a record.
  const records = (form === undefined ? !FRAME_IN_JSON.test(text) : TOOL_FORMS.includes(form))
    ? readToolOutput(pasted, form)
    : undefined
  if (records && !isInputProblem(records)) return { ...records, alternatives: alternativesTo(pasted, records) }
  return readChanged(pasted, withoutMarks(pasted), (source) => {
    // Only the rest shows whether `#` and `//` begin comments: in dumps, base64 and logs they are data.
    const code = text.length <= MAX_COMMENTED_LENGTH ? withoutComments(source) : undefined
    const literal = code && readChanged(source, code, (rest) => parseText(rest, form))
    if (!literal?.form || !FORMS_WITH_COMMENTS.includes(literal.form)) return parseText(source, form)
    if (!('problem' in literal)) return literal
    // A typing error in commented code is an error, and no reason to search the comments for bytes.
    const whole = parseText(source, form)
    return whole.form === 'hex-in-text' || 'problem' in whole ? literal : whole
  })
}

/** A frame can have records in it too, so its readers come first. */
const FRAME_IN_JSON = /"(?:apiKey|requestHeader)"\s?:/

/** Longer texts are not parsed twice. The readers of lists and of hex still skip their comments. */
const MAX_COMMENTED_LENGTH = 1 << 19
const FORMS_WITH_COMMENTS: readonly InputForm[] = [
  ...LIST_FORMS,
  'hex',
  'bit-string',
  'quoted-string',
  'json-string',
  'node-buffer-json',
]

function parseText(source: SourceText, form: InputForm | undefined): ParsedInput | InputProblem {
  const readCleaned = (text: SourceText) => readAfter(CLEANUP_STEPS, text, (plain) => parsePlain(plain, form))
  if (form !== undefined)
    return VERBATIM_READERS.includes(readerOf(form)) ? parsePlain(source, form) : readCleaned(source)
  for (const read of VERBATIM_READERS) {
    const found = read(source)
    if (found) return { ...found, alternatives: alternativesTo(source, found) }
  }
  const unread = findUnreadMessages(source) ?? findInexactRows(source)
  return unread ? readAround(source, unread, readCleaned) : readCleaned(source)
}

function parsePlain(source: SourceText, form: InputForm | undefined): ParsedInput | InputProblem {
  const found =
    form === undefined
      ? detect(source)
      : (readerOf(form)(source, form) ??
        problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: form, actual: '', form }))
  const alternatives = alternativesTo(source, found)
  if ('problem' in found) return { ...found, alternatives }
  return { ...(form === undefined ? found : prependSize(source, found)), alternatives }
}

/** Forms in which nothing marks where the bytes begin and end. */
const UNDELIMITED_FORMS: readonly InputForm[] = [
  'hex-in-text',
  'base64',
  'base64url',
  'escapes',
  '0x-list',
  'hex-list',
  'decimal-list',
]

/** Marks the chunks that were picked out of other words without proof. The readers mark those that they joined. */
function withGuesses(input: ParsedInput): ParsedInput {
  const { form, skipped, chunks } = input
  const isPicked = UNDELIMITED_FORMS.includes(form) && skipped.some(({ why }) => why === 'prose' || why === 'code')
  if (!isPicked) return input
  return {
    ...input,
    chunks: chunks.map((chunk) => (chunk.connection || isProven(chunk.bytes) ? chunk : { ...chunk, isGuess: true })),
  }
}

/** The best reading of a text, or why there is none. */
function detect(source: SourceText): NonNullable<ReaderResult> {
  const { text } = source
  const start = text.length - text.trimStart().length
  if (start === text.length) return problemAt(source, 'empty', { start: 0, end: 0 }, { expected: 'bytes', actual: 0 })
  const reading = chooseReading(source)
  return reading && !quotesSingleBytes(reading) ? reading : noBytesIn(source)
}

/** A message that quotes single bytes, such as the one it got and the one it expected, has nothing to decode. */
const quotesSingleBytes = (found: NonNullable<ReaderResult>): boolean =>
  !('problem' in found) &&
  found.chunks.length > 1 &&
  found.chunks.every(({ bytes }) => bytes.length === 1) &&
  found.skipped.length > 0

/** Other forms in which the text gives other bytes, and not only from a small part of it. */
function alternativesTo(source: SourceText, found: NonNullable<ReaderResult>): InputForm[] {
  const { form } = found
  if (source.text.length > MAX_COMPARED_LENGTH || form === undefined) return []
  const seen = [fingerprint(found)]
  return (RELATED_FORMS[form] ?? []).filter((other) => {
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

const byteCount = (found: NonNullable<ReaderResult>): number =>
  'problem' in found ? 0 : found.chunks.reduce((sum, { bytes }) => sum + bytes.length, 0)

/** Equal for two forms that give the same bytes. */
function fingerprint(found: NonNullable<ReaderResult>): string {
  if ('problem' in found) return 'problem'
  if (found.chunks.length === 0) return found.form
  return found.chunks.map(({ bytes }) => bytes.join(',')).join(';')
}
