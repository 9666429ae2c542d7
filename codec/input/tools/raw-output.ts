/**
 * `kcat -J` and the console consumer write the bytes of records as they are, so their output is not UTF-8. It is turned into
 * text with `\xNN` for those bytes, which loses nothing and can be shown, edited and stored.
 */
import { isUtf8, utf8Decode } from '../../bytes/utf8.ts'

/** How much of a line identifies the tool. */
const LINE_HEAD_BYTES = 400
const KCAT_LINE = /\{"topic":"[^"]*","partition":-?\d+,"offset":-?\d+,/
const CONSOLE_LABELS = /^(?:(?:(?:CreateTime|LogAppendTime|Partition|Offset|Delivery|Epoch):[-\w]+|NO_TIMESTAMP)\t)+/
const TAB = 0x09
const LF = 0x0a
const BACKSLASH = 0x5c

const headOf = (bytes: Uint8Array): string => utf8Decode(bytes.subarray(0, LINE_HEAD_BYTES))
const ESCAPES = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`)

export const hasKcatLine = (text: string): boolean => KCAT_LINE.test(text)
export const startsWithConsoleLabel = (bytes: Uint8Array): boolean => CONSOLE_LABELS.test(headOf(bytes))

/** kcat escapes every backslash, so `\x` cannot occur otherwise. A line with only text stays as it is. */
export function escapeKcatLine(line: Uint8Array): string {
  const text = utf8Decode(line)
  if (isUtf8(line, 0, line.length) && !/\\u00[01]|\x7f/.test(text)) return text
  const bytes = text.startsWith('\ufeff') && hasKcatLine(text) ? line.subarray(3) : line
  const escaped = new Uint8Array(4 * bytes.length)
  let length = 0
  for (const byte of bytes)
    if (byte < 0x7f) escaped[length++] = byte
    else for (let i = 0; i < 4; i++) escaped[length++] = ESCAPES[byte]!.charCodeAt(i)
  return utf8Decode(escaped.subarray(0, length))
}

/**
 * Rewrites the console consumer's raw output as BytesDeserializer would have printed it. A line break ends a record only in
 * front of a label. After a byte that is not text, a tab separates only in front of a registry prefix.
 */
export class ConsoleEscaper {
  #isFirst = true
  #hasLineBreak = false
  #isBinary = false

  /** Escapes one line including its LF, or one part of a long line. */
  escape(line: Uint8Array): string {
    const isNewRecord = this.#isFirst || (this.#hasLineBreak && startsWithConsoleLabel(line))
    if (this.#hasLineBreak && /^Processed a total of \d+ messages\s*$/.test(headOf(line))) return ''
    let escaped = this.#hasLineBreak ? (isNewRecord ? '\n' : ESCAPES[LF]!) : ''
    this.#isBinary = !isNewRecord
    this.#isFirst = false
    this.#hasLineBreak = line.at(-1) === LF
    for (let at = 0; at < line.length - Number(this.#hasLineBreak); at++) {
      const byte = line[at]!
      const isBeforePrefix = line[at + 1] === 0 && line[at + 2] === 0 && line[at + 3]! <= 1
      const isLiteral =
        byte === TAB ? !this.#isBinary || isBeforePrefix : byte >= 0x20 && byte < 0x7f && byte !== BACKSLASH
      this.#isBinary ||= !isLiteral && byte < 0x20
      escaped += isLiteral ? String.fromCharCode(byte) : ESCAPES[byte]!
    }
    return escaped
  }
}
