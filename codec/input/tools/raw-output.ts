/**
 * `kcat -J` and the console consumer write the bytes of records as they are, so their output is not UTF-8. It is turned into
 * text with `\xNN` for those bytes, which loses nothing and can be shown, edited and stored.
 */
import { isUtf8, utf8Decode } from '../../bytes/utf8.ts'
import { findHeadersEnd, HEADERS_START, LABEL, OTHER_LINE } from './console-syntax.ts'
import { matchAt } from '../strings/literal.ts'

/** How much of a line identifies the tool. */
const LINE_HEAD_BYTES = 400
const KCAT_LINE = /\{"topic":"[^"]*","partition":-?\d+,"offset":-?\d+,/
const TAB = 0x09

const ESCAPES = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`)

export const hasKcatLine = (text: string): boolean => KCAT_LINE.test(text)

/** Whether kcat's lines have control characters. */
export const hasBinaryValue = (text: string): boolean => /\\u00[01]|\x7f/.test(text)

/** kcat escapes every backslash, so `\x` cannot occur otherwise. A line with only text stays as it is. */
export function escapeKcatLine(line: Uint8Array): string {
  const text = utf8Decode(line)
  if (isUtf8(line, 0, line.length) && !hasBinaryValue(text)) return text
  const bytes = text.startsWith('\ufeff') && hasKcatLine(text) ? line.subarray(3) : line
  const escaped = new Uint8Array(4 * bytes.length)
  let length = 0
  for (const byte of bytes)
    if (byte < 0x7f) escaped[length++] = byte
    else for (let i = 0; i < 4; i++) escaped[length++] = ESCAPES[byte]!.charCodeAt(i)
  return utf8Decode(escaped.subarray(0, length))
}

const LABELS = new RegExp(`(?:(?:${LABEL.source})\\t)+`, 'y')
/** Without labels, a record starts with its headers, or with its key in front of a registry prefix. */
const RECORD_STARTS: readonly RegExp[] = [LABELS, HEADERS_START, /[ -~\x80-\xff]*\t(?:\0\0\p{Cc}|null\n)/uy]
/** What comes before the first control character, for each of them. */
const FIRST_RECORDS: readonly RegExp[] = [
  new RegExp(`^${LABELS.source}`, 'm'),
  /^NO_HEADERS\t|^[A-Za-z_][\w.-]*:(?:[^\s,][^\t\n]*,[\w.-]+:)?(?![^])/m,
  /^[ -~]+\t(?![^])/m,
]

const toLatin1 = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')

export const startsWithConsoleLabel = (bytes: Uint8Array): boolean =>
  matchAt(LABELS, toLatin1(bytes.subarray(0, LINE_HEAD_BYTES)), 0) !== null

/** Whether bytes are the console consumer's output. `textEnd` is the offset of their first control character, or their length. */
export function isConsoleOutput(bytes: Uint8Array, textEnd: number): boolean {
  const text = utf8Decode(bytes.subarray(0, textEnd))
  const layout = FIRST_RECORDS.findIndex((pattern) => pattern.test(text))
  if (layout < 0) return false
  if (layout === 0 || text.includes('NO_HEADERS\t')) return true
  return bytes[textEnd] === 0 && bytes[textEnd + 1] === 0 && bytes.includes(TAB)
}

/** A backslash that starts an escape of BytesDeserializer stays: headers are raw beside it. */
const NOT_LITERAL = /[^ -~]|\\(?!x(?:[0189A-F][\dA-F]|5C|7F))/g
const escapeField = (raw: string): string => raw.replace(NOT_LITERAL, (char) => ESCAPES[char.charCodeAt(0)]!)

/** After a byte that is not text, a tab separates only after a binary integer, or in front of what a value starts with. */
const isSeparator = (before: string, after: string): boolean =>
  !/[^ -\xff]/.test(before) || /^(?:\0\0\p{Cc}|\{"|null$)/u.test(after) || /^\0\0(?:[^]{2}|\0\0\0[^]{3})$/.test(before)

function escapeRecord(raw: string): string {
  const labels = matchAt(LABELS, raw, 0)?.[0] ?? ''
  const hasHeaders = matchAt(HEADERS_START, raw, labels.length)?.[0].endsWith(':') === true
  const headersEnd = hasHeaders ? findHeadersEnd(raw, labels.length, raw.length) : -1
  const fields = headersEnd < 0 ? [] : [raw.slice(labels.length, headersEnd)]
  const [first = '', ...parts] = raw.slice(Math.max(labels.length, headersEnd + 1)).split('\t')
  fields.push(first)
  // Only its start is looked at, because a long binary value has many tabs.
  let head = first.slice(0, LINE_HEAD_BYTES)
  for (const part of parts) {
    const isNew = isSeparator(head, part)
    fields.push(isNew ? part : `${fields.pop()!}\t${part}`)
    head = (isNew ? part : `${head}\t${part}`).slice(0, LINE_HEAD_BYTES)
  }
  return labels + fields.map(escapeField).join('\t')
}

/** Rewrites the console consumer's raw output as BytesDeserializer would have printed it, with each record on one line. */
export class ConsoleEscaper {
  #recordStart: RegExp | undefined
  /** The record so far, with a character for each byte. */
  #record = ''
  #isAtLineStart = true

  /** Takes one line including its LF, or one part of a long line. Returns the text that is complete. */
  escape(bytes: Uint8Array): string {
    const line = toLatin1(bytes)
    const isAtLineStart = this.#isAtLineStart
    this.#isAtLineStart = line.endsWith('\n')
    // A prompt or a label-like word above the output must not decide the layout.
    if (matchAt(LABELS, line, 0)) this.#recordStart = LABELS
    else if (/[\0\t]/.test(line)) this.#recordStart ??= RECORD_STARTS.find((start) => matchAt(start, line, 0))
    const isRecord = isAtLineStart && this.#recordStart && matchAt(this.#recordStart, line, 0)
    const isOther =
      this.#record === '' || (isAtLineStart && /^[ -~]*\r?\n?$/.test(line) && matchAt(OTHER_LINE, line, 0))
    if (!isRecord && !isOther) {
      this.#record += line
      return ''
    }
    const complete = this.flush()
    if (!isRecord) return complete + utf8Decode(bytes)
    this.#record = line
    return complete
  }

  flush(): string {
    const record = this.#record
    this.#record = ''
    return record === '' ? '' : `${escapeRecord(record.replace(/\n$/, ''))}\n`
  }
}
