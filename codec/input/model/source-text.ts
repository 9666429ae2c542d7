/** A pasted text with its lines, which are counted when first needed, and the classes of characters that readers use. */
import type { Range } from '../../bytes/range.ts'
import type { Reading } from './form-reader.ts'
import type { InputChunk, InputForm } from './parsed-input.ts'

/** The index of the last of `starts`, up to `last`, that is not larger than `value`; 0 where all are. */
export function lastNotAfter(starts: ArrayLike<number>, value: number, last = starts.length - 1): number {
  let low = 0
  let high = last
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (starts[middle]! <= value) low = middle
    else high = middle - 1
  }
  return low
}

const HEX = new Int8Array(128).fill(-1)
for (let i = 0; i < 16; i++) {
  HEX[i.toString(16).charCodeAt(0)] = i
  HEX[i.toString(16).toUpperCase().charCodeAt(0)] = i
}

/** 0 to 15, or -1 for what is not a hexadecimal digit (also for NaN, at the end of a text). */
export const hexValue = (code: number): number => (code < 128 ? HEX[code]! : -1)

export const isDecimal = (code: number): boolean => code >= 0x30 && code <= 0x39

/** A to Z, a to z, digits and underscore. */
export const isWordPart = (code: number): boolean =>
  isDecimal(code) || (code >= 0x41 && code <= 0x5a) || (code >= 0x61 && code <= 0x7a) || code === 0x5f

/** White space and control characters, and what web pages use in their place: no-break and zero-width spaces, the BOM. */
export const isSpace = (code: number): boolean =>
  code <= 0x20 || code === 0xa0 || code === 0xfeff || (code >= 0x2000 && code <= 0x200b) || code === 0x3000

/** The first offset from `at` on that is not white space, or `end`. */
export function skipSpace(text: string, at: number, end: number): number {
  while (at < end && isSpace(text.charCodeAt(at))) at++
  return at
}

/** The offset after the last character before `end` that is not white space, or `start`. */
export function trimEnd(text: string, start: number, end: number): number {
  while (end > start && isSpace(text.charCodeAt(end - 1))) end--
  return end
}

/** The offset after the run of hex digits that starts at `at`. */
export function endOfHex(text: string, at: number, end: number): number {
  while (at < end && hexValue(text.charCodeAt(at)) >= 0) at++
  return at
}

const END_OF_ROW = /={0,2}[ \t]*(?:[.,;?|]?[ \t]*$|["'`”’»“)\]<>*#]|\/\/)/my

/** Whether only padding, a closing mark or a comment follows on the line. Digits before anything else begin a sentence. */
export function endsRow(text: string, at: number): boolean {
  END_OF_ROW.lastIndex = at
  return END_OF_ROW.test(text)
}

/** Line and column of an offset, from 1. */
export interface TextPosition {
  readonly line: number
  readonly column: number
}

const LF = 0x0a
const CR = 0x0d
const LINE_END = /\n|\r\n?/g

/** Where the line after the one at an offset begins, or 0. */
function endOfLine(text: string, from: number): number {
  LINE_END.lastIndex = from
  return LINE_END.test(text) ? LINE_END.lastIndex : 0
}

/** What is known of the wrapping that was removed from a text. */
export interface Wrapping {
  /** The commands above the output and the trailers below it, such as `Processed a total of 3 messages`. */
  readonly terminalLines: readonly string[]
  /** Whether an offset is in a program's output: between its command or fence and its trailer. */
  readonly isOutputAt: (offset: number) => boolean
  readonly originAt: (offset: number) => LineOrigin
}

/** What the wrapping of a line says about it. Both are empty if it says nothing. */
export interface LineOrigin {
  /** Text with its times, for `parsePrefixTime`. */
  readonly stamp: string
  /** Names the container, pod or process that printed it. */
  readonly container: string
}

/** What readers ask about the random words of a long log. `long/strays.ts` answers. */
export interface StrayFilter {
  drop(source: SourceText, reading: Reading): Reading | undefined
  takeBytesIn(source: SourceText, parts: readonly Range[]): boolean
  isToken(source: SourceText, chunk: InputChunk, form: InputForm): boolean
}

/** The long log that a text is made from. */
export interface LongLog {
  readonly strays: StrayFilter
  /** The offset in the log's current section of an offset in the text. */
  readonly original: (offset: number) => number
}

/** A text by lines. A line ends at LF, CR LF or a single CR, which are not part of it. */
export class SourceText {
  readonly text: string
  /** Where lines begin, then the length plus one. */
  #starts: Int32Array | undefined

  /** `tracksSpans`: whether readers record where each byte is in the text. */
  constructor(
    text: string,
    readonly tracksSpans = false,
    readonly wrapping?: Wrapping,
    readonly log?: LongLog,
  ) {
    this.text = text
  }

  get lineCount(): number {
    return this.#lines().length - 1
  }

  lineStart(line: number): number {
    return this.#lines()[line]!
  }

  lineEnd(line: number): number {
    const end = this.#lines()[line + 1]! - 1
    const isCrLf = this.text.charCodeAt(end) === LF && this.text.charCodeAt(end - 1) === CR
    return isCrLf && end > this.lineStart(line) ? end - 1 : end
  }

  line(line: number): string {
    return this.text.slice(this.lineStart(line), this.lineEnd(line))
  }

  /** The line, from 0, that holds an offset. */
  lineAt(offset: number): number {
    const starts = this.#lines()
    return lastNotAfter(starts, offset, starts.length - 2)
  }

  positionOf(offset: number): TextPosition {
    const line = this.lineAt(offset)
    return { line: line + 1, column: offset - this.lineStart(line) + 1 }
  }

  #lines(): Int32Array {
    if (this.#starts) return this.#starts
    const { text } = this
    // Several times as fast as the pattern.
    const next = text.includes('\r') ? endOfLine : (all: string, from: number) => all.indexOf('\n', from) + 1
    let count = 1
    for (let at = next(text, 0); at > 0; at = next(text, at)) count++
    const starts = new Int32Array(count + 1)
    let line = 1
    for (let at = next(text, 0); at > 0; at = next(text, at)) starts[line++] = at
    starts[count] = text.length + 1
    this.#starts = starts
    return starts
  }
}
