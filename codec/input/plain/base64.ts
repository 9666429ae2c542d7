/** Reads base64 and base64url: a whole text of it, with or without line breaks, or long words of it among others. */
import { int32At } from '../../bytes/numbers.ts'
import { LONE_RECORD } from '../../nested/lone-record.ts'
import type { InputChunk, InputForm } from '../model/parsed-input.ts'
import { ByteSink, type FormReader, problemAt, type ReaderResult, type Reading, Skips } from '../model/form-reader.ts'
import { hexValue, isDecimal, isSpace, skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'
import { HEX_FRAME, isProven } from '../proof/proof.ts'
import { isAccessToken, isLabelledAsBytes, isLabelledAsId } from '../proof/not-bytes.ts'
import { areFrames } from '../proof/whole-frames.ts'
import { base64Value, decodeBase64 } from '../model/base64-decoder.ts'
import { findTypoInBase64 } from './typos.ts'

const PADDING = 0x3d
/** For a whole text, and for a word among others. */
const MIN_LENGTH = 6
const MIN_WORD_LENGTH = 12
/** A name before its value, such as `throttleTimeMs=`: the mark is no padding. Or a function, such as `decodeBase64(`. */
const NAME = /^(?:[a-z]{1,30}(?:[A-Z][a-z]{1,30}){1,9}=(?!=)|(?!AA)\w+\()/
/** A word of this length is hardly a variable name or a path. */
const MAX_NAME_LENGTH = 80

export const readBase64: FormReader = (source, forced) => {
  const { text } = source
  const { start, end } = wholeRange(text)
  if (forced === undefined && !(isOneBlock(source, start, end) && looksEncoded(text, start, end, MIN_LENGTH)))
    return undefined
  const outcome = decodeBase64(text, start, end, new ByteSink(source))
  if ('problem' in outcome) {
    if (forced === undefined && outcome.problem === 'base64-character') return undefined
    const details = {
      expected: outcome.problem === 'base64-length' ? 2 : 'base64',
      actual: text[outcome.at] ?? '',
      form: forced ?? 'base64',
    }
    return problemAt(source, outcome.problem, { start: outcome.at, end: outcome.at + 1 }, details)
  }
  const skips = new Skips(source)
  if (/\w/.test(text.slice(0, start))) skips.addTrimmed(0, start, 'prose')
  const chunks = [outcome.sink.chunk()]
  return { form: forced ?? (outcome.urlSafe ? 'base64url' : 'base64'), chunks, skipped: skips.list() }
}

/** Reads a text of nothing but base64. Unless that form is chosen, it must be one block, and no word. */
export function readPlainBase64(source: SourceText, form?: InputForm): Reading | undefined {
  const { text } = source
  const start = skipSpace(text, 0, text.length)
  const end = trimEnd(text, start, text.length)
  if (wholeRange(text).start > start || (form === undefined && !isOneBlock(source, start, end))) return undefined
  const outcome = decodeBase64(text, start, end, new ByteSink(source))
  if ('problem' in outcome || outcome.sink.length === 0) return undefined
  const { sink, urlSafe } = outcome
  const isEncoded = form !== undefined || looksEncoded(text, start, end, MIN_LENGTH) || looksStructured(sink.view())
  return isEncoded
    ? { form: form ?? (urlSafe ? 'base64url' : 'base64'), chunks: [sink.chunk()], skipped: [] }
    : undefined
}

/** A word decodes to random bytes. */
const looksStructured = (bytes: Uint8Array): boolean =>
  hasNumbers(bytes) || startsNegative(bytes) || endsWithNoTags(bytes) || LONE_RECORD.fits(bytes)

/** Kafka's structures have zeros: beside a 0 or a -1 of 16 bits, or among ASCII. */
const hasNumbers = (bytes: Uint8Array): boolean =>
  bytes.includes(0) &&
  (bytes.some((byte, i) => (byte === 0 || byte === 0xff) && bytes[i + 1] === byte) ||
    (bytes.length >= MIN_LENGTH && bytes.every((byte) => byte < 0x80)))

/** An int32 such as -1. A line of nothing but slashes is a comment. */
const startsNegative = (bytes: Uint8Array): boolean =>
  int32At(bytes, 0) >> 8 === -1 && (bytes.length === 4 || bytes.some((byte) => byte !== 0xff))

/** A flexible body without tagged fields, in whole groups. Words do not end in `AA`, `QA`, `gA` or `wA`. */
const endsWithNoTags = (bytes: Uint8Array): boolean =>
  bytes.length >= MIN_LENGTH && bytes.length % 3 === 0 && bytes.at(-1) === 0

/** `payload:`, `payload=` and `print(`: their letters are not base64. */
const LABEL = /^(?:[A-Za-z]?[a-z]{1,40}[:=]|(?!AA)\w{1,40}[.("'`])$/

/** A typo has base64 digits on both sides; other characters surround the base64. */
const isInside = (text: string, at: number): boolean =>
  base64Value(text.charCodeAt(at - 1)) >= 0 && base64Value(text.charCodeAt(at + 1)) >= 0

/** A text of base64 with a wrong character in it, which is then the problem. */
export const readBrokenBase64: FormReader = (source) => {
  const { start, end } = wholeRange(source.text)
  const at = findTypoInBase64(source.text, start, end)
  if (at < 0 || !isInside(source.text, at) || LABEL.test(source.text.slice(start, at + 1))) return undefined
  if (isWordBelowFrames(source, start, source.lineAt(at))) return undefined
  const details = { expected: 'base64', actual: source.text[at]!, form: 'base64' as const }
  return problemAt(source, 'base64-character', { start: at, end: at + 1 }, details)
}

/** Reads base64 that is surrounded by other text. */
export const readBase64InText: FormReader = (source, forced) => readWords(source, false, forced !== undefined)

/** Reads the only long word that can begin with a zero byte, even if it looks like a name. For a text that states the number of bytes. */
export const readOnlyWord: FormReader = (source) => {
  const found = readWords(source, true)
  return found && !('problem' in found) && found.chunks.length === 1 ? found : undefined
}

function readWords(source: SourceText, names: boolean, isForced = false): ReaderResult {
  const { text } = source
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let urlSafe = false
  let end = 0
  for (let at = 0; at < text.length;) {
    const start = at
    if (base64Value(text.charCodeAt(at)) < 0) {
      at++
      continue
    }
    at = endOfWord(text, start)
    // Most words are inside a sentence, and finding their line would take longer than all else.
    const isInSentence = text[at] === ' ' && base64Value(text.charCodeAt(at + 1)) >= 0
    if (!isInSentence) at = endOfLines(source, start)
    if (at - start < MIN_WORD_LENGTH || (names && text[start] !== 'A')) continue
    const isNamed = names || isValueMember(text, start, at)
    if (!isNamed && !looksEncoded(text, start, at, MIN_WORD_LENGTH)) continue
    if (!isNamed && at - start < MAX_NAME_LENGTH && NAME.test(text.slice(start, at + 1))) continue
    const outcome = decodeBase64(text, start, at, new ByteSink(source))
    if ('problem' in outcome) continue
    if (!names && isId(text, start, at) && !isProven(outcome.sink.view())) continue
    if (!names && !isForced && isAccessToken(source, start, outcome.sink.view())) continue
    if (!isForced && isSshKey(outcome.sink.view())) continue
    if (
      !isNamed &&
      text[at - 1] !== '=' &&
      isNoise(outcome.sink.view()) &&
      !/base64/i.test(text.slice(Math.max(0, start - 40), start))
    )
      continue
    skips.add(end, start, 'prose')
    chunks.push(outcome.sink.chunk())
    urlSafe ||= outcome.urlSafe
    end = at
  }
  if (chunks.length === 0) return undefined
  skips.add(end, text.length, 'prose')
  return { form: urlSafe ? 'base64url' : 'base64', chunks, skipped: skips.list() }
}

/** A public key is strings behind int32 lengths, as frames are. The first one names its algorithm (RFC 4253, 6.6). */
const isSshKey = (bytes: Uint8Array): boolean =>
  bytes[0] === 0 && /^(?:sk-)?(?:ssh|ecdsa)-/.test(String.fromCharCode(...bytes.subarray(4, 13)))

/** Kafka prints the ids of topics and clusters as 22 characters without padding. */
const UUID_LENGTH = 22

const isId = (text: string, start: number, end: number): boolean =>
  isLabelledAsId(text, start) || (end - start === UUID_LENGTH && !isLabelledAsBytes(text, start))

/** A member such as `"value": "DGxvY2stMkXAydzt7mYA"`, whose length needs no padding. Words and hex ids are not. */
function isValueMember(text: string, start: number, end: number): boolean {
  if ((end - start) % 4 !== 0 || !`"'`.includes(text[end] ?? ' ')) return false
  if (!/(?:value|payload|data|body|bytes)["']?\s?[:=]\s?["']$/i.test(text.slice(Math.max(0, start - 16), start)))
    return false
  const word = text.slice(start, Math.min(end, start + MAX_NAME_LENGTH))
  const count = (pattern: RegExp): number => word.match(pattern)?.length ?? 0
  return !/[-_]/.test(word) && count(/[A-Z](?![a-z]{2})/g) * 6 >= word.length && count(/[g-z]/g) > 0
}

/** Kafka's names have at most 249 characters. */
const MAX_NAME_BYTES = 187

/** Names and ids decode to random bytes. Kafka's structures have runs of zeros, or are mostly ASCII. */
const isNoise = (bytes: Uint8Array): boolean =>
  bytes.length <= MAX_NAME_BYTES &&
  !bytes.some((byte, i) => byte === 0 && bytes[i + 1] === 0) &&
  (bytes.includes(0)
    ? bytes.filter((byte) => byte >= 0x80).length * 8 > bytes.length
    : bytes.some((byte) => byte >= 0x7f || byte < 0x20))

/** Where the word at an offset ends. Lines of a single word each are one word, up to the first shorter line. */
function endOfLines(source: SourceText, start: number): number {
  const { text } = source
  let end = endOfWord(text, start)
  const width = end - start
  let line = source.lineAt(start)
  const whole = skipSpace(text, source.lineStart(line), start) === start && isLast(source, line, end)
  if (!whole || startsHex(text, start) || text.charCodeAt(end - 1) === PADDING) return end
  for (line++; line < source.lineCount; line++) {
    const from = skipSpace(text, source.lineStart(line), source.lineEnd(line))
    const to = endOfWord(text, from)
    if (to === from || to - from > width || !isLast(source, line, to) || startsHex(text, from)) break
    if (to - from < width && isWordBelowFrames(source, start, line)) break
    end = to
    if (to - from < width || text.charCodeAt(to - 1) === PADDING) break
  }
  return end
}

const startsHex = (text: string, at: number): boolean => HEX_FRAME.test(text.slice(at, at + 12))

const isLast = (source: SourceText, line: number, end: number): boolean =>
  trimEnd(source.text, end, source.lineEnd(line)) === end

function endOfWord(text: string, at: number): number {
  while (at < text.length && base64Value(text.charCodeAt(at)) >= 0) at++
  while (at < text.length && text.charCodeAt(at) === PADDING) at++
  return at
}

/** A name such as `payload=` can be padded base64 too. It is a word, or stands before zeros without beginning with them. */
const ASSIGNED_NAME = /^(?:[A-Za-z]?[a-z]{1,40}=(?=[^=\s])|(?!AA)[\w-]{1,40}=(?=AA))/

/** Without quotes, and without the words that say that it is base64. */
function wholeRange(text: string): { start: number; end: number } {
  let start = skipSpace(text, 0, text.length)
  let end = trimEnd(text, start, text.length)
  const near = text.slice(start, Math.min(end, start + 120))
  const label = /^(?:data:[^,]{0,80};base64,|base64\s*[:=,]\s*)/i.exec(near) ?? ASSIGNED_NAME.exec(near)
  start += label?.[0].length ?? 0
  while (start < end && '"\'`'.includes(text[start]!)) start++
  while (end > start && '"\'`,;'.includes(text[end - 1]!)) end--
  return { start, end }
}

/** Only base64 characters, with only line breaks between them. */
function isOneBlock(source: SourceText, start: number, end: number): boolean {
  const { text } = source
  let width = 0
  let isLast = false
  for (let line = source.lineAt(start); line <= source.lineAt(end); line++) {
    const from = skipSpace(text, Math.max(start, source.lineStart(line)), Math.min(end, source.lineEnd(line)))
    const to = trimEnd(text, from, Math.min(end, source.lineEnd(line)))
    for (let at = from; at < to; at++) {
      const code = text.charCodeAt(at)
      if (base64Value(code) < 0 && code !== PADDING) return false
    }
    if (to === from) continue
    if (startsHex(text, from)) return false
    // All lines except the last have the same length where an encoder broke them.
    if (isLast || (width > 0 && to - from > width)) return false
    isLast = to - from < width
    if (isLast && isWordBelowFrames(source, start, line)) return false
    width = width === 0 ? to - from : width
  }
  return end > start
}

/** The base64 of several zero bytes, which frames have and prose does not. */
const BASE64_ZERO_BYTES = /^AA|AAAA|AAA.{1,20}AAA/s

function areFramesIn(text: string, start: number, end: number): boolean {
  const outcome = decodeBase64(text, start, end)
  return 'sink' in outcome && areFrames(outcome.sink.view())
}

/** Such as `done`, `OK`, `KeyError` or `v1.2.3`. A further frame begins with zeros, and other base64 mixes the cases. */
const PLAIN_WORD = /^(?!AA)(?:[A-Z]?[^A-Z=]+(?:[A-Z][a-z]{2,})*|[^a-z=]+|\w+\.[a-z]+)$/

/** Whole frames end with their line, although the letters of the next are base64 digits too. */
const isWordBelowFrames = (source: SourceText, start: number, line: number): boolean =>
  PLAIN_WORD.test(source.line(line).trim()) && areFramesIn(source.text, start, source.lineStart(line))

/** Not hexadecimal, not a word or a path: characters of several kinds, or many zero bytes, or padding, or whole frames. */
function looksEncoded(text: string, start: number, end: number, minLength: number): boolean {
  let upper = 0
  let lower = 0
  let digits = 0
  let marks = 0
  let hex = 0
  let kindChanges = 0
  let last = 0
  for (let at = start; at < end; at++) {
    const code = text.charCodeAt(at)
    if (isSpace(code) || code === PADDING) continue
    if (hexValue(code) >= 0) hex++
    const kind = isDecimal(code) ? 1 : code >= 0x61 ? 2 : code >= 0x41 ? 3 : 4
    if (code === 0x5f || kind === 4) marks++
    else if (kind === 1) digits++
    else if (kind === 2) lower++
    else upper++
    if (kind !== last) kindChanges++
    last = kind
  }
  const length = upper + lower + digits + marks
  if (upper === 0) return false
  const isPadded = text[end - 1] === '='
  if (length < minLength || (hex === length && !isPadded)) return areFramesIn(text, start, end)
  if (isPadded || BASE64_ZERO_BYTES.test(text.slice(start, end))) return true
  if (marks > 2 && marks * 8 > length) return false
  return lower > 0 && digits > 0 && (kindChanges * 5 >= length * 1.5 || length >= MAX_NAME_LENGTH)
}
