/** Distinguishes text from binary data, detects its encoding and decodes it. */
import { concat } from '../../bytes/byte-arrays.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { hasOemSigns } from '../printed/code-pages.ts'
import {
  ConsoleEscaper,
  escapeKcatLine,
  hasBinaryValue,
  hasKcatLine,
  isConsoleOutput,
  startsWithConsoleLabel,
} from '../tools/raw-output.ts'
import { withoutPadding } from './zero-padding.ts'

/** Only a byte order mark gives UTF-16. `console` is the console consumer's output with raw bytes in it. */
export type TextEncoding = 'utf-8' | 'console' | 'utf-16le' | 'utf-16be'

/** The encoding is detected from this many bytes. */
export const SAMPLE_BYTES = 1 << 16
/** Fewer bytes are text only if they are valid UTF-8 or have a byte order mark. */
const MIN_GUESS_BYTES = 16
/** Binary formats have a control character within these first bytes. Later ones can be stray bytes in a log. */
const HEADER_BYTES = 64
const LF = 0x0a

/** White space and the escape of terminal colours do not count. */
const isControl = (code: number): boolean => (code < 0x20 ? (code < 9 || code > 13) && code !== 0x1b : code === 0x7f)

/** Undefined for binary data. */
export function detectEncoding(head: Uint8Array): TextEncoding | undefined {
  const sample = head.subarray(0, SAMPLE_BYTES)
  if (sample[0] === 0xff && sample[1] === 0xfe) return 'utf-16le'
  if (sample[0] === 0xfe && sample[1] === 0xff) return 'utf-16be'
  const firstControl = sample.findIndex(isControl)
  if (isConsoleOutput(sample, firstControl < 0 ? sample.length : firstControl))
    return firstControl >= 0 || decodeUtf8(sample, true) === undefined ? 'console' : 'utf-8'
  if (!sample.includes(0) && hasKcatLine(utf8Decode(sample))) return 'utf-8'
  // Ctrl+Z ends a DOS text file.
  const content = sample.length > MIN_GUESS_BYTES && sample.at(-1) === 0x1a ? sample.subarray(0, -1) : sample
  if (content.subarray(0, HEADER_BYTES).some(isControl)) return undefined
  // A log has the control characters of binary values that were deserialized as strings.
  if (/erRecord\(topic ?=| value[sS]ize: \d/.test(decodeUtf8(sample, true) ?? '')) return 'utf-8'
  const controls = content.filter(isControl).length
  if (controls > 0 && (controls * 100 > sample.length || !sample.includes(LF))) return undefined
  if (decodeUtf8(sample, sample.length === SAMPLE_BYTES) !== undefined) return 'utf-8'
  const isMostlyAscii = sample.filter((byte) => byte >= 0x80).length * 5 <= sample.length * 2
  return sample.length >= MIN_GUESS_BYTES && isMostlyAscii ? 'utf-8' : undefined
}

/** For bytes that `detectEncoding` calls binary: their encoding if they are lines of text between zeros. */
export function detectPaddedLog(head: Uint8Array): TextEncoding | undefined {
  const content = withoutPadding(head)
  const hasLines = content.length >= MIN_GUESS_BYTES && content.includes(LF)
  // That is a record's value from a buffer that was too large, and has its own diagnosis.
  const isPaddedJson = head.at(-1) === 0 && /[}\]]/.test(String.fromCharCode(content.at(-1) ?? 0))
  const encoding = hasLines && !isPaddedJson ? detectEncoding(content) : undefined
  return encoding?.startsWith('utf-16') === true ? undefined : encoding
}

function decodeUtf8(bytes: Uint8Array, isTruncated = false): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream: isTruncated })
  } catch {
    return undefined
  }
}

/** A longer line is decoded in parts. */
const MAX_BUFFERED_BYTES = 1 << 20

/** Decodes a text chunk by chunk. Drops byte order marks, also those between concatenated files. */
export class ChunkDecoder {
  readonly #utf16: InstanceType<typeof TextDecoder> | undefined
  readonly #console: ConsoleEscaper | undefined
  /** Once true, it stays so: a long line arrives in parts. */
  #isKcat = false
  #onInvalid: ((line: number) => void) | undefined
  /** The number of the next line. It is counted only for `#onInvalid`. */
  #line = 1
  /** The start of a line. */
  #rest: Uint8Array = new Uint8Array(0)

  /** `onInvalid` is called once, with the first line in which bytes that are not UTF-8 became U+FFFD. */
  constructor(encoding: TextEncoding, onInvalid?: (line: number) => void) {
    this.#utf16 = encoding.startsWith('utf-16') ? new TextDecoder(encoding) : undefined
    this.#console = encoding === 'console' ? new ConsoleEscaper() : undefined
    this.#onInvalid = onInvalid
  }

  decode(chunk: Uint8Array, isLast: boolean): string {
    const text = this.#utf16?.decode(chunk, { stream: !isLast }) ?? this.#decodeLines(chunk, isLast)
    if (this.#onInvalid) for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#line++
    return (isLast && text.endsWith('\x1a') ? text.slice(0, -1) : text).replace(/^\ufeff+/gm, '')
  }

  #decodeLines(chunk: Uint8Array, isLast: boolean): string {
    const bytes = this.#rest.length === 0 ? chunk : concat([this.#rest, chunk])
    let end = isLast ? bytes.length : bytes.lastIndexOf(LF) + 1
    if (bytes.length - end > MAX_BUFFERED_BYTES) {
      end = bytes.length - 1
      while (end > bytes.length - 4 && bytes[end]! >> 6 === 2) end--
    }
    this.#rest = new Uint8Array(bytes.subarray(end))
    const lines = bytes.subarray(0, end)
    const escaper = this.#console
    if (escaper) return mapLines(lines, (line) => escaper.escape(line)) + (isLast ? escaper.flush() : '')
    const text = decodeUtf8(lines)
    this.#isKcat ||= hasKcatLine(text ?? utf8Decode(lines))
    // Valid UTF-8 with these signs was converted from a code page, which the reader undoes.
    const hasRawBytes = this.#isKcat && (text === undefined || (hasBinaryValue(text) && !hasOemSigns(text)))
    if (hasRawBytes) return mapLines(lines, escapeKcatLine)
    return text ?? mapLines(lines, (line, index) => decodeUtf8(line) ?? this.#decodeInvalid(line, index))
  }

  #decodeInvalid(line: Uint8Array, index: number): string {
    if (startsWithConsoleLabel(line)) {
      const escaper = new ConsoleEscaper()
      return escaper.escape(line) + escaper.flush()
    }
    this.#onInvalid?.(this.#line + index)
    this.#onInvalid = undefined
    return utf8Decode(line)
  }
}

function mapLines(bytes: Uint8Array, decode: (line: Uint8Array, index: number) => string): string {
  const lines: string[] = []
  for (let start = 0; start < bytes.length;) {
    const line = bytes.subarray(start, bytes.indexOf(LF, start) + 1 || bytes.length)
    lines.push(decode(line, lines.length))
    start += line.length
  }
  return lines.join('')
}

/** The bytes as text; undefined for binary data. `isText` returns text in any case. */
export function textInBytes(bytes: Uint8Array, isText = false, onInvalid?: (line: number) => void): string | undefined {
  const encoding = detectEncoding(bytes)
  if (encoding) return new ChunkDecoder(encoding, onInvalid).decode(bytes, true)
  const padded = detectPaddedLog(bytes)
  if (padded) return new ChunkDecoder(padded, onInvalid).decode(withoutPadding(bytes), true)
  return isText ? new TextDecoder().decode(bytes) : undefined
}
