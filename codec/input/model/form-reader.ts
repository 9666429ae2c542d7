/** The type of a form's reader, and what it collects from a text: bytes with holes, skipped parts, and problems with their position. */
import type { Range } from '../../bytes/range.ts'
import type {
  InputChunk,
  InputDirection,
  InputForm,
  InputHole,
  InputProblem,
  InputProblemCode,
  InputSkip,
  ParsedInput,
  SkipReason,
} from './parsed-input.ts'
import { hexValue, SourceText, skipSpace, trimEnd } from './source-text.ts'

/** What a reader found. Each chunk has its `extent`, and the text that the reader did not use is in `skipped`. */
export type Reading = Omit<ParsedInput, 'alternatives'>

/** Undefined where the text does not have the reader's form. */
export type ReaderResult = Reading | InputProblem | undefined

/** Reads one form. `forced` is the form that the user chose; undefined is then reported as `not-this-form`. */
export type FormReader = (source: SourceText, forced?: InputForm) => ReaderResult

const NOTHING = new Uint8Array(0)

/** The spans of this many bytes are always recorded, to point at the headers of a packet. */
const MIN_SPANS = 160
/** Limits the recorded spans, because one `*` line in a dump can stand for any number of bytes. */
const MAX_SPANS = 1 << 18

/** Collects bytes one by one, and where they are in the text. */
export class ByteSink {
  length = 0
  readonly holes: InputHole[] = []
  /** As in `InputChunk`. Unless they are tracked, only those of the first bytes. */
  readonly spans: number[] = []
  readonly tracksSpans: boolean
  #bytes = NOTHING
  #start = Infinity
  #end = 0
  readonly #source: SourceText | undefined
  readonly #lineStarts = { indexes: [] as number[], offsets: [] as number[] }
  #lineEnd = -1
  /** How many bytes have their text range. */
  #located = 0

  /** `capacity` is how many bytes are expected. Lines are noted only for a whole `SourceText`. */
  constructor(source?: Pick<SourceText, 'tracksSpans'>, capacity = 0) {
    if (capacity > 0) this.#bytes = new Uint8Array(capacity)
    this.tracksSpans = source?.tracksSpans === true
    this.#source = source instanceof SourceText ? source : undefined
  }

  /** Records the text range of the bytes added since the last call. */
  locate(start: number, end: number): void {
    this.cover(start, end)
    if (start > this.#lineEnd && this.#source) {
      this.#startLine(this.#located, start)
      this.#lineEnd = this.#source.lineEnd(this.#source.lineAt(start))
    }
    this.#located = this.length
    const count = Math.min(this.length, this.tracksSpans ? MAX_SPANS : MIN_SPANS)
    while (this.spans.length < 2 * count) this.spans.push(start, end)
  }

  /** Makes a text range part of the chunk's extent. */
  cover(start: number, end: number): void {
    if (start < this.#start) this.#start = start
    if (end > this.#end) this.#end = end
  }

  get extent(): Range {
    return { start: Math.min(this.#start, this.#end), end: this.#end }
  }

  pushAt(byte: number, start: number, end: number): void {
    this.push(byte)
    this.locate(start, end)
  }

  /** Adds the bytes of a run of hex digits. */
  pushHex(text: string, start: number, end: number): void {
    for (let at = start; at + 1 < end; at += 2)
      this.pushAt(hexValue(text.charCodeAt(at)) * 16 + hexValue(text.charCodeAt(at + 1)), at, at + 2)
  }

  push(byte: number): void {
    if (this.length === this.#bytes.length) this.#grow(this.length + 1)
    this.#bytes[this.length++] = byte
  }

  append(bytes: Uint8Array): void {
    if (this.length + bytes.length > this.#bytes.length) this.#grow(this.length + bytes.length)
    this.#bytes.set(bytes, this.length)
    this.length += bytes.length
  }

  /** Adds the bytes of another sink, with their holes and spans. */
  appendSink(other: ByteSink): void {
    const isLocated = this.spans.length === 2 * this.length
    for (const hole of other.holes) this.holes.push({ ...hole, at: hole.at + this.length })
    const { indexes, offsets } = other.#lineStarts
    for (const [i, index] of indexes.entries()) this.#startLine(this.length + index, offsets[i]!)
    this.append(other.view())
    this.#located = this.length
    this.cover(other.#start, other.#end)
    if (isLocated) for (const at of other.spans) this.spans.push(at)
  }

  hole(length?: number): void {
    this.holes.push(length === undefined ? { at: this.length } : { at: this.length, length })
  }

  /** Removes the bytes beyond a length. */
  truncate(length: number): void {
    this.length = length
    this.#located = Math.min(this.#located, length)
    const { indexes, offsets } = this.#lineStarts
    indexes.length = offsets.length = indexes.findLastIndex((index) => index <= length) + 1
    this.spans.length = Math.min(this.spans.length, 2 * length)
  }

  /** The bytes so far, without a copy. */
  view(start = 0): Uint8Array {
    return this.#bytes.subarray(start, this.length)
  }

  chunk(direction?: InputDirection): InputChunk {
    const bytes = this.#bytes.slice(0, this.length)
    const lines = this.#lineStarts.indexes.length > 1 && { lineStarts: this.#lineStarts }
    const whole = { bytes, holes: this.holes, spans: this.spans, extent: this.extent, ...lines }
    return direction === undefined ? whole : { ...whole, direction }
  }

  #startLine(index: number, offset: number): void {
    this.#lineStarts.indexes.push(index)
    this.#lineStarts.offsets.push(offset)
  }

  #grow(needed: number): void {
    const larger = new Uint8Array(Math.max(needed, this.#bytes.length * 2, 32))
    larger.set(this.#bytes)
    this.#bytes = larger
  }
}

export const MAX_SKIP_TEXT_LENGTH = 400

/** The skipped parts of a text, in order; neighbours with the same reason are one part. */
export class Skips {
  readonly #source: SourceText
  readonly #ranges: { start: number; end: number; why: SkipReason }[] = []

  constructor(source: SourceText) {
    this.#source = source
  }

  add(start: number, end: number, why: SkipReason): void {
    if (end <= start) return
    const { text } = this.#source
    const last = this.#ranges.at(-1)
    const follows = last?.why === why && start >= last.start && skipSpace(text, last.end, start) >= start
    if (follows) last.end = Math.max(last.end, end)
    else this.#ranges.push({ start, end, why })
  }

  /** Adds the text between two offsets, without the white space around it. */
  addTrimmed(start: number, end: number, why: SkipReason): void {
    const from = skipSpace(this.#source.text, start, end)
    this.add(from, trimEnd(this.#source.text, from, end), why)
  }

  /** A line without the white space around it. */
  addLine(line: number, why: SkipReason): void {
    this.addTrimmed(this.#source.lineStart(line), this.#source.lineEnd(line), why)
  }

  list(): InputSkip[] {
    return this.#ranges
      .sort((a, b) => a.start - b.start)
      .map(({ start: from, end, why }) => {
        const start = startOfWords(this.#source.text, from, end)
        const text = this.#source.text.slice(start, Math.min(end, start + MAX_SKIP_TEXT_LENGTH))
        return { start, end, ...this.#source.positionOf(start), text, why }
      })
  }
}

/** A skipped part begins at its first character, and not at the line break before it. */
function startOfWords(text: string, start: number, end: number): number {
  const first = skipSpace(text, start, end)
  return first < end ? first : start
}

/** A problem at a token of the text. */
export function problemAt(
  source: SourceText,
  problem: InputProblemCode,
  range: { readonly start: number; readonly end: number },
  details: { readonly expected: string | number; readonly actual: string | number; readonly form?: InputForm },
): InputProblem {
  const token = source.text.slice(range.start, Math.min(range.end, range.start + 60))
  return { problem, ...source.positionOf(range.start), offset: range.start, token, ...details, alternatives: [] }
}
