/**
 * Reads the bit strings of Erlang and Elixir: `<<0, 21:32, "text", 16#ff>>`, also truncated with `...` as by
 * IO.inspect.
 */
import type { Range } from '../../bytes/range.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { chunksOf, type Literal } from '../proof/join-literals.ts'
import type { InputProblem } from '../model/parsed-input.ts'
import { ByteSink, type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import { isSpace, skipSpace, type SourceText } from '../model/source-text.ts'
import { readQuoted } from '../strings/read-quoted.ts'

const NUMBER = /-?(?:16#[0-9a-fA-F]+|0x[0-9a-fA-F]+|0b[01]+|0o[0-7]+|\d[\d_]*|\?\\?.)/y
/** What can follow a segment's value: `:32`, `:4/unit:8`, `::32`, `::big-size(16)`, `/utf8`. */
const TYPE = /\s{0,99}(?:::?|\/)\s{0,99}([\w():*]{1,40}(?:\s{0,9}[-/]\s{0,9}[\w():*]{1,40}){0,8})/y
/** Between values: white space, and comments as Erlang and Elixir have them. */
const COMMENT = /[%#][^\n]*/y
/** Elixir's operator that joins two bit strings. */
const CONCATENATION = /\s{0,999}<>\s{0,999}(?=["<])/y

/** Limits a segment, so that a short text cannot allocate much memory. */
const MAX_SEGMENT_BITS = 512

export const readBitStrings: FormReader = (source, forced) => {
  const { text } = source
  const skips = new Skips(source)
  const literals: Literal[] = []
  let end = 0
  for (let start = text.indexOf('<<'); start >= 0; start = text.indexOf('<<', end)) {
    const comments: Range[] = []
    const read = readOne(source, start, comments)
    if (read === undefined) {
      // Comments are not searched again, which keeps the time linear.
      const after = comments.at(-1)?.end ?? start + 2
      skips.add(end, after, 'prose')
      end = after
      continue
    }
    if ('problem' in read) return read
    if (text.slice(end, start).trim() !== '') skips.add(end, start, 'code')
    for (const comment of comments) skips.add(comment.start, comment.end, 'comment')
    literals.push({ ...read, start })
    end = read.end
  }
  if (literals.length > 0) {
    if (text.slice(end).trim() !== '') skips.add(end, text.length, 'code')
    return { form: 'bit-string', chunks: chunksOf(text, literals), skipped: skips.list() }
  }
  if (forced === undefined) return undefined
  return problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: '<<', actual: '', form: 'bit-string' })
}

interface Read {
  readonly sink: ByteSink
  readonly end: number
}

/** One bit string, with those joined to it; undefined where `<<` does not begin one, as in a shift or a here-document. */
function readOne(source: SourceText, start: number, comments: Range[]): Read | InputProblem | undefined {
  const { text } = source
  const bits = new Bits(new ByteSink(source))
  let end = start
  let whole = 0
  for (let at = start; ; at += CONCATENATION.exec(text)![0].length) {
    const after = text[at] === '"' ? readText(source, at, bits) : readSegments(source, at, bits, comments)
    if (after === undefined && at > start) {
      // Anything may follow an operator: the part that was read before it is valid.
      bits.sink.truncate(whole)
      bits.sink.hole()
      break
    }
    if (typeof after !== 'number') return after
    whole = bits.sink.length
    end = at = after
    CONCATENATION.lastIndex = at
    if (!CONCATENATION.test(text)) break
    CONCATENATION.lastIndex = at
  }
  return bits.sink.length === 0 ? undefined : { sink: bits.sink, end }
}

/** From `<<` to the end of `>>`. */
function readSegments(
  source: SourceText,
  start: number,
  bits: Bits,
  comments: Range[],
): number | InputProblem | undefined {
  const { text } = source
  if (!text.startsWith('<<', start)) return undefined
  let at = skipComments(text, start + 2, comments)
  for (let first = true; ; first = false) {
    if (text.startsWith('>>', at)) break
    if (!first) {
      if (text[at] !== ',') return undefined
      at = skipComments(text, at + 1, comments)
    }
    if (text.startsWith('...', at)) {
      bits.sink.hole()
      at = skipComments(text, at + 3, comments)
      continue
    }
    const after = text[at] === '"' ? readText(source, at, bits) : readNumber(source, at, bits)
    if (after === undefined || typeof after !== 'number') return after
    at = skipComments(text, after, comments)
  }
  if (bits.count % 8 !== 0) {
    const details = { expected: 8, actual: bits.count % 8, form: 'bit-string' as const }
    return problemAt(source, 'bits-left-over', { start: at, end: at + 2 }, details)
  }
  return at + 2
}

function skipComments(text: string, from: number, comments: Range[]): number {
  let at = skipSpace(text, from, text.length)
  for (;;) {
    COMMENT.lastIndex = at
    const length = COMMENT.exec(text)?.[0].length
    if (length === undefined) return at
    comments.push({ start: at, end: at + length })
    at = skipSpace(text, at + length, text.length)
  }
}

function readText(source: SourceText, at: number, bits: Bits): number | InputProblem | undefined {
  const sink = new ByteSink()
  const read = readQuoted(source, at, sink, 'utf8', 'bit-string')
  if (typeof read !== 'number') return read
  for (const byte of sink.view()) bits.add(byte, 8)
  bits.sink.locate(at, read)
  TYPE.lastIndex = read
  return read + (TYPE.exec(source.text)?.[0].length ?? 0)
}

function readNumber(source: SourceText, at: number, bits: Bits): number | InputProblem | undefined {
  const { text } = source
  NUMBER.lastIndex = at
  const literal = NUMBER.exec(text)?.[0]
  if (literal === undefined || literal.length > 4096) return undefined
  TYPE.lastIndex = at + literal.length
  const found = TYPE.exec(text)
  const type = found?.[1] ?? ''
  const stated = widthOf(type)
  const width = stated ?? 8
  const value = numberOf(literal)
  const token = { start: at, end: at + literal.length }
  const end = token.end + (found?.[0].length ?? 0)
  if (width > MAX_SEGMENT_BITS || width === 0) return undefined
  if (stated === undefined && type === '' && (value > 255n || value < -128n)) {
    return problemAt(source, 'value-over-255', token, {
      expected: 255,
      actual: literal.slice(0, 40),
      form: 'bit-string',
    })
  }
  const encoded = /utf8/.test(type) ? utf8Encode(String.fromCodePoint(Number(value) & 0x1fffff)) : undefined
  if (encoded) for (const byte of encoded) bits.add(byte, 8)
  else bits.addInteger(value, width, /little/.test(type))
  bits.sink.locate(at, end)
  return end
}

/** The bits that a segment's type states. */
function widthOf(type: string): number | undefined {
  const size = /\bsize\((\d+)\)/.exec(type)?.[1] ?? /(?:^|[-/\s])(\d+)(?=$|[-/\s*])/.exec(type)?.[1]
  const unit = /\bunit[(:](\d+)/.exec(type)?.[1] ?? /^\d+\*(\d+)/.exec(type)?.[1]
  return size === undefined ? undefined : Number(size) * Number(unit ?? 1)
}

function numberOf(literal: string): bigint {
  const negative = literal.startsWith('-')
  const digits = literal.replace(/^-|_/g, '')
  const value = digits.startsWith('?')
    ? BigInt(digits.codePointAt(digits.length > 2 ? 2 : 1) ?? 0)
    : BigInt(digits.startsWith('16#') ? `0x${digits.slice(3)}` : digits)
  return negative ? -value : value
}

/** Joins bits to bytes. */
class Bits {
  count = 0
  #held = 0

  constructor(readonly sink: ByteSink) {}

  /** Adds the lowest `width` bits of a number, 8 at most. */
  add(value: number, width: number): void {
    for (let i = width - 1; i >= 0; i--) {
      this.#held = (this.#held << 1) | ((value >> i) & 1)
      if (++this.count % 8 === 0) {
        this.sink.push(this.#held)
        this.#held = 0
      }
    }
  }

  addInteger(value: bigint, width: number, little: boolean): void {
    if (width <= 8) {
      this.add(Number(BigInt.asUintN(8, value)), width)
      return
    }
    if (value >= 0n && value < 256n && width % 8 === 0 && this.count % 8 === 0) {
      const bytes = new Uint8Array(width / 8)
      bytes[little ? 0 : bytes.length - 1] = Number(value)
      this.sink.append(bytes)
      this.count += width
      return
    }
    const hex = BigInt.asUintN(width, value)
      .toString(16)
      .padStart(Math.ceil(width / 8) * 2, '0')
    const bytes = Array.from({ length: hex.length / 2 }, (_, i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16))
    if (little) bytes.reverse()
    bytes.forEach((byte, i) => {
      this.add(byte, i === 0 && width % 8 !== 0 ? width % 8 : 8)
    })
  }
}

/** Whether a text may hold a bit string; cheaper than reading it. */
export const mayHoldBitString = (text: string): boolean => {
  const at = text.indexOf('<<')
  return at >= 0 && (isSpace(text.charCodeAt(at + 2)) || /["\d?.>-]/.test(text[at + 2] ?? ''))
}
