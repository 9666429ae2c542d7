/**
 * Reads bytes in one form: dumps, literals, hex and base64. The text first loses labels, quotation marks, comments and line numbers.
 * Each such cleanup is only a candidate, and a proven reading of the text as it is beats it.
 */
import { applyTextChanges, readAfter, readAround, readChanged } from '../model/changed-text.ts'
import { byStart, extentOf, subtract, sumLengths } from '../model/claims.ts'
import { CLEANUP_STEPS, FIRST_STEPS } from '../cleanup/cleanup.ts'
import { findInexactRows } from '../dumps/inexact-rows.ts'
import { problemAt, type ReaderResult } from '../model/form-reader.ts'
import { ENTRY_READERS, readerOf, VERBATIM_READERS } from './forms.ts'
import { LABEL_STEPS } from '../cleanup/line-labels.ts'
import { MAX_COMMENTED_LENGTH, withoutComments } from '../literals/comments.ts'
import { findUnreadMessages } from '../logs/unread-messages.ts'
import { withPayloads } from '../packets/strip.ts'
import { type InputForm, type InputProblem, isInputProblem, type ParsedInput } from '../model/parsed-input.ts'
import { withPlainSentences } from '../plain/sentences.ts'
import { isProven } from '../proof/proof.ts'
import { noBytesIn } from '../prose/no-bytes.ts'
import { challenge, chooseReading, isSettled, isWhollyProven } from './rank-readings.ts'
import { findSentenceNumbers } from '../by-field/sentence-numbers.ts'
import { prependSize } from './size-apart.ts'
import type { SourceText } from '../model/source-text.ts'
import { hasTrait, isReadBy, INPUT_FORMS } from '../model/input-forms.ts'

type Parsed = ParsedInput | InputProblem

export interface ByteOptions {
  /** The form that the user chose. */
  readonly form?: InputForm | undefined
  /** Whether other things of the text were read already. A typing error then does not hide proven bytes. */
  readonly isRest?: boolean
}

/** Longer texts are not read again to find other forms that fit. */
const MAX_COMPARED_LENGTH = 1 << 18

export function readBytes(pasted: SourceText, options: ByteOptions): Parsed {
  const found = readAfter(FIRST_STEPS, pasted, (source) => parseAmongSentences(source, options))
  return isInputProblem(found) ? found : withGuesses(pasted, found)
}

const isDoubtfulHex = (found: Parsed): boolean =>
  hasTrait(found.form, 'hex') && (isInputProblem(found) || !isWhollyProven(found))

/** Where the number of a sentence was read or was in the way, the text is read again with words in place of its numbers. */
function parseAmongSentences(source: SourceText, options: ByteOptions): Parsed {
  const asPasted = parseLabelled(source, options)
  const plain = options.form === undefined && isDoubtfulHex(asPasted) ? withPlainSentences(source) : undefined
  const frames = plain && readChanged(source, plain, (text) => parseLabelled(text, options))
  // In another form, the letters could have become bytes.
  if (frames && !isInputProblem(frames) && hasTrait(frames.form, 'hex')) return frames
  const mayHaveWords = isInputProblem(asPasted) || asPasted.form !== 'hex' || asPasted.skipped.length > 0
  const numbers = mayHaveWords ? findSentenceNumbers(source) : []
  const unread = isInputProblem(asPasted) ? [] : subtract(numbers, asPasted.chunks.map(extentOf).sort(byStart))
  if (sumLengths(unread) === sumLengths(numbers)) return asPasted
  const words = numbers.map(({ start, line }) => {
    const end = source.lineEnd(line)
    return {
      start,
      end,
      by: source.text.slice(start, end).replace(/^\d+|\b[1-9]\d*\b/g, ({ length }) => 'n'.repeat(length)),
    }
  })
  const masked = readChanged(source, applyTextChanges(source.text, words), (text) => parseLabelled(text, options))
  // Inside a string of several lines, the word is read as the number was.
  return isInputProblem(masked) || byteCount(masked) === byteCount(asPasted) ? asPasted : masked
}

function parseLabelled(source: SourceText, options: ByteOptions): Parsed {
  let cleanedText = source
  const cleaned = readAfter(LABEL_STEPS, source, (text) => parseCommented((cleanedText = text), options))
  if (cleanedText === source || source.text.length > MAX_COMMENTED_LENGTH) return cleaned
  const asPasted = parseCommented(source, options)
  if (isInputProblem(asPasted)) return cleaned
  // A frame that lacks its last byte would be proven with the number before the next one.
  const skipsNumbers = asPasted.skipped.some(({ text, why }) => why !== 'comment' && /\d/.test(text))
  const extraBytes = byteCount(asPasted) - byteCount(cleaned)
  const isWhole = isWhollyProven(asPasted) && (extraBytes === 0 || (extraBytes > 0 && !skipsNumbers))
  return isWhole || hasAddresses(source, asPasted) ? asPasted : cleaned
}

/** Whether the numbers before the lines lead from one row of a dump to the next. */
const hasAddresses = (source: SourceText, { form, chunks }: ParsedInput): boolean =>
  isReadBy(form, 'dump') &&
  chunks.some(
    (chunk) => chunk.holes.length === 0 && source.lineAt(extentOf(chunk).start) < source.lineAt(extentOf(chunk).end),
  )

function parseCommented(source: SourceText, options: ByteOptions): Parsed {
  // Only the rest shows whether `#` and `//` begin comments: in dumps, base64 and logs they are data.
  const code = source.text.length <= MAX_COMMENTED_LENGTH ? withoutComments(source) : undefined
  const literal = code && readChanged(source, code, (rest) => parseText(rest, options))
  if (!literal || !hasTrait(literal.form, 'comments')) return parseText(source, options)
  if (!('problem' in literal)) return literal
  // A typing error in commented code is an error, and no reason to search the comments for bytes.
  const whole = parseText(source, options)
  return whole.form === 'hex-in-text' || 'problem' in whole ? literal : whole
}

function parseText(source: SourceText, options: ByteOptions): Parsed {
  const { form } = options
  if (form !== undefined) {
    const isVerbatim = [...ENTRY_READERS, ...VERBATIM_READERS].includes(readerOf(form))
    return isVerbatim ? parsePlain(source, options) : parseCleaned(source, options)
  }
  for (const read of VERBATIM_READERS) {
    const found = read(source)
    if (found) return { ...found, alternatives: alternativesTo(source, found) }
  }
  const unread = findUnreadMessages(source) ?? findInexactRows(source)
  return unread ? readAround(source, unread, (rest) => parseCleaned(rest, options)) : parseCleaned(source, options)
}

function parseCleaned(source: SourceText, options: ByteOptions): Parsed {
  let cleanedText = source
  const cleaned = readAfter(CLEANUP_STEPS, source, (plain) => parsePlain((cleanedText = plain), options))
  if (cleanedText === source || isSettled(source, cleaned)) return cleaned
  const skipsTypos = options.isRest === true || (isInputProblem(cleaned) && cleaned.problem === 'no-bytes')
  return { alternatives: [], ...challenge(source, cleaned, [parsePlain(source, options)], skipsTypos) }
}

function parsePlain(source: SourceText, { form, isRest = false }: ByteOptions): Parsed {
  const found =
    form === undefined
      ? detect(source, isRest)
      : (readAs(source, form) ??
        problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: form, actual: '', form }))
  const alternatives = isRest ? [] : alternativesTo(source, found)
  if ('problem' in found) return { ...found, alternatives }
  return { ...(form === undefined ? found : prependSize(source, found)), alternatives }
}

function readAs(source: SourceText, form: InputForm): ReaderResult {
  const found = readerOf(form)(source, form)
  return found && !('problem' in found) ? withPayloads(source, found) : found
}

/** The digits of an int64, with their spaces. */
const MAX_FIELD_LENGTH = 24

/** Whether the only comment is behind a short line above or below longer rows. That can repeat a field to explain it. */
function hasExplainedField(source: SourceText, { form, skipped, chunks }: ParsedInput): boolean {
  const [comment, ...others] = skipped.filter(({ why }) => why === 'comment')
  if (form !== 'hex' || !comment || others.length > 0 || !chunks[0]) return false
  const { start, end } = extentOf(chunks[0])
  const [first, last, line] = [source.lineAt(start), source.lineAt(end), source.lineAt(comment.start)]
  if (first === last || (line !== first && line !== last)) return false
  const field = source.text.slice(source.lineStart(line), comment.start).trim()
  const neighbour = source.line(line === first ? line + 1 : line - 1).trim()
  return field.length <= MAX_FIELD_LENGTH && neighbour.length > MAX_FIELD_LENGTH
}

/** Marks the chunks that were picked out of other words without proof. The readers mark those that they joined. */
function withGuesses(source: SourceText, input: ParsedInput): ParsedInput {
  const { form, skipped, chunks } = input
  const isPicked = hasTrait(form, 'undelimited') && skipped.some(({ why }) => why === 'prose' || why === 'code')
  if (!isPicked && !hasExplainedField(source, input)) return input
  return {
    ...input,
    chunks: chunks.map((chunk) => (chunk.connection || isProven(chunk.bytes) ? chunk : { ...chunk, isGuess: true })),
  }
}

/** The best reading of a text, or why there is none. */
function detect(source: SourceText, skipsTypos: boolean): NonNullable<ReaderResult> {
  const { text } = source
  const start = text.length - text.trimStart().length
  if (start === text.length) return problemAt(source, 'empty', { start: 0, end: 0 }, { expected: 'bytes', actual: 0 })
  const reading = chooseReading(source, skipsTypos)
  return reading && !quotesSingleBytes(reading) ? reading : noBytesIn(source)
}

/** A message that quotes single bytes, such as the one it got and the one it expected, has nothing to decode. */
const quotesSingleBytes = (found: NonNullable<ReaderResult>): boolean =>
  !('problem' in found) &&
  found.chunks.length > 1 &&
  found.chunks.every(({ bytes }) => bytes.length === 1) &&
  found.skipped.some(({ why }) => why !== 'stream-header')

/** Other forms in which the text gives other bytes, and not only from a small part of it. */
export function alternativesTo(source: SourceText, found: NonNullable<ReaderResult>): InputForm[] {
  const { form } = found
  if (source.text.length > MAX_COMPARED_LENGTH || form === undefined) return []
  const seen = [fingerprint(found)]
  return (INPUT_FORMS[form].related ?? []).filter((other) => {
    if (other === form || isFarFetched(source.text, other)) return false
    const read = readAs(source, other)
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
