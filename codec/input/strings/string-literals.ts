/** Reads bytes written as strings with escapes, with the quotes of any language or without quotes. */
import { hexDecode } from '../../bytes/hex.ts'
import type { InputChunk, InputForm, InputProblem, InputSkip, SkipReason } from '../model/parsed-input.ts'
import { chunkOf, guessFields, joinLiterals, type Literal, splitWhere } from '../proof/join-literals.ts'
import { ByteSink, type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import { isWordPart, type SourceText } from '../model/source-text.ts'
import { isProven, PROOF, proofOf } from '../proof/proof.ts'
import { areFrames, repeatsCorrelationId } from '../proof/whole-frames.ts'
import { type EscapeMode, isEscapedBytes, REPLACEMENT_IN_TEXT } from './escapes.ts'
import { matchAt } from './literal.ts'
import { type QuotedExtent, quotedExtent, readInner } from './read-quoted.ts'

/** An escape that gives a byte by its number, not text. */
const NUMERIC_ESCAPE = /\\(?:x[0-9a-fA-F]|x\{|[0-3][0-7]{2}|u00|u\{|0)/

/** What may be between two literals that are one string: operators, and comments at the ends of lines. */
const CONCATENATION = /(?:[\s+.&()\\]|(?:#|\/\/)[^\n"'`]{0,200}\n|\/\*[^*"'`]{0,200}\*\/){0,400}(?:[bB]|\$)?/y
const MAX_CONCATENATION_LENGTH = 400

/** What follows a string that was truncated when it was printed. */
const TRUNCATION_MARK = /^ ?(?:\.{3}|…)(?: ?[[(<]?\+?(\d{1,12})(?: more)? bytes[\])>]?)?/

export interface QuotedLiteral extends QuotedExtent {
  readonly start: number
  /** Written as bytes: `b'...'`. */
  readonly bytes: boolean
}

export const readStringLiterals: FormReader = (source, forced) => {
  const { text } = source
  if (forced === undefined && !NUMERIC_ESCAPE.test(text) && !/\b[bB]['"]/.test(text)) return undefined
  const all = forced === undefined ? withoutHexFrames(text, literalsOf(text)) : literalsOf(text)
  const chosen = all.filter((literal) => isOfBytes(text, literal))
  const joined = chosen.length > 0 ? withNeighbours(source, all, chosen) : forced === undefined ? [] : all
  const [first] = joined
  if (!first) {
    if (forced === undefined) return undefined
    return problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: 'quotes', actual: '', form: forced })
  }
  const { form, mode } = modeOf(text, joined, forced)
  const wanted = new Set(joined)
  const literals: StringChain[] = []
  // A plain string among several of bytes can be a field too, such as the client id.
  const strings = joined.length > 1 ? all : joined
  const isApart = (last: QuotedLiteral, next: QuotedLiteral): boolean =>
    wanted.has(last) !== wanted.has(next) ||
    !isConcatenation(text.slice(endOf(text, last), next.start)) ||
    isBesideFrame(source, last, next)
  for (const chain of splitWhere(strings, isApart)) {
    const isDoubtful = !wanted.has(chain[0]!)
    const sink = readChain(source, chain, mode, form)
    if (!('problem' in sink)) literals.push({ sink, chain, start: chain[0]!.start, end: chain.at(-1)!.end, isDoubtful })
    else if (!isDoubtful) return sink
  }
  const groups = joinLiterals(
    literals.filter(({ sink }) => sink.length > 0),
    guessFields(text),
  )
  const chunks = groups.map((group): InputChunk => {
    const chunk = chunkOf(group)
    const isGuess = group.literals.some((one) => mayBeStatements(text, one)) && !isProven(chunk.bytes)
    return isGuess ? { ...chunk, isGuess } : chunk
  })
  const used = groups.flatMap((group) => group.literals.flatMap(({ chain }) => chain))
  return { form, chunks, skipped: skipCodeAround(source, used) }
}

const isPlainText = (text: string, { innerStart, innerEnd }: QuotedLiteral): boolean =>
  !text.slice(innerStart, innerEnd).includes('\\')

const EXPRESSION_END = /\s*[);,]/y

/** Whether only line breaks join the strings, and one at either end has no escape. That can be a statement of its own. */
function mayBeStatements(text: string, { chain }: StringChain): boolean {
  const [first, last] = [chain[0]!, chain.at(-1)!]
  if (first === last || matchAt(EXPRESSION_END, text, last.end)) return false
  const startsLine = ({ start }: QuotedLiteral, i: number): boolean =>
    /^[ \t\r]*\n\s*$/.test(text.slice(chain[i]!.end, start))
  return (isPlainText(text, first) || isPlainText(text, last)) && chain.slice(1).every(startsLine)
}

/** Strings that are concatenated. */
export interface StringChain extends Literal {
  readonly chain: readonly QuotedLiteral[]
}

const truncationOf = (text: string, { closed, end }: QuotedLiteral): RegExpExecArray | null =>
  closed ? TRUNCATION_MARK.exec(text.slice(end, end + 40)) : null

const endOf = (text: string, literal: QuotedLiteral): number =>
  literal.end + (truncationOf(text, literal)?.[0].length ?? 0)

function readChain(
  source: SourceText,
  chain: readonly QuotedLiteral[],
  mode: EscapeMode,
  form: InputForm,
): ByteSink | InputProblem {
  const sink = new ByteSink(source)
  for (const literal of chain) {
    const problem = readInner(source, literal.innerStart, literal.innerEnd, sink, mode, form)
    if (problem) return problem
    const truncation = truncationOf(source.text, literal)
    if (truncation) sink.hole(truncation[1] === undefined ? undefined : Number(truncation[1]))
    if (!literal.closed) sink.hole()
  }
  return sink
}

/** The text around the strings that gave bytes. */
export function skipCodeAround(source: SourceText, used: readonly QuotedLiteral[]): InputSkip[] {
  const { text } = source
  const skips = new Skips(source)
  let end = 0
  for (const literal of used) {
    addSkip(
      skips,
      text,
      end,
      literal.start,
      end > 0 && isConcatenation(text.slice(end, literal.start)) ? 'comment' : 'code',
    )
    end = endOf(text, literal)
  }
  addSkip(skips, text, end, text.length)
  return skips.list()
}

/** A text that is one string with `\x`, whatever its other characters are. */
export const readOneString: FormReader = (source) => {
  const { text } = source
  const at = /^\s*[bB]?(?=["'])/.exec(text)?.[0].length
  if (at === undefined || !text.includes('\\x')) return undefined
  const { end, closed } = quotedExtent(text, at)
  return closed && text.slice(end).trim() === '' ? readStringLiterals(source) : undefined
}

/** Numbers in strings with only `\u00..` are code points that mean bytes, as JSON writes a binary string. */
function modeOf(
  text: string,
  literals: readonly QuotedLiteral[],
  forced: InputForm | undefined,
): { form: InputForm; mode: EscapeMode } {
  if (forced === 'json-string') return { form: forced, mode: 'latin1' }
  let unicode = false
  let isOfRust = false
  let other = false
  let isReplaced = false
  let hasLatin1 = false
  for (const { innerStart, innerEnd, bytes } of literals) {
    const inner = text.slice(innerStart, innerEnd).replaceAll('\\\\', '')
    // Rust prints a zero byte as `\0`, Python as `\x00`.
    if (bytes && text[innerStart - 1] === '"' && inner.includes('\\0') && !/\\[1-7]/.test(inner)) isOfRust = true
    if (/\\u00/.test(inner)) unicode = true
    if (/\\u\{/.test(inner)) isOfRust = true
    if (/\\(?:x|[0-7])/.test(inner)) other = true
    isReplaced ||= REPLACEMENT_IN_TEXT.test(inner)
    hasLatin1 ||= /[\x80-\xff]|\\u00[89a-f]/i.test(inner)
  }
  if (isOfRust) return { form: 'quoted-string', mode: 'text' }
  if (unicode && !other && !(isReplaced && hasLatin1) && forced === undefined)
    return { form: 'json-string', mode: 'latin1' }
  return { form: 'quoted-string', mode: 'utf8' }
}

const NUMBER = /\\(?:x[\da-f]{2}|[0-3][0-7]{2})/gi
const PRINTABLE = /\\(?:x[2-7][\da-f]|0[4-7][0-7]|1[0-7]{2})/i

/** If even printable characters are escaped, nothing unescaped is a byte: returns where the last escape ends. */
function endOfEscapes(text: string): number | undefined {
  if (!PRINTABLE.test(text)) return undefined
  const last = Array.from(text.matchAll(NUMBER)).at(-1)
  return last && last.index + last[0].length
}

/** All literals of a text. An apostrophe after a letter does not open one. */
export function literalsOf(text: string): QuotedLiteral[] {
  const literals: QuotedLiteral[] = []
  const opening = /["'`]/g
  for (let found = opening.exec(text); found; found = opening.exec(text)) {
    const at = found.index
    const before = at > 0 ? text.charCodeAt(at - 1) : 0x20
    const prefixed = isPrefix(text, at)
    if (isWordPart(before) && !prefixed) continue
    const extent = withoutWords(text, quotedExtent(text, at))
    const start = prefixed ? at - 1 : at
    literals.push({ ...extent, start, bytes: prefixed && text[at - 1]!.toLowerCase() === 'b' })
    opening.lastIndex = Math.max(extent.end, at + 1)
  }
  return literals
}

/** A literal that is not closed ends with its last escape, where that is known. */
function withoutWords(text: string, extent: QuotedExtent): QuotedExtent {
  const { innerStart, innerEnd, closed } = extent
  const length = closed ? undefined : endOfEscapes(text.slice(innerStart, innerEnd))
  return length === undefined ? extent : { ...extent, innerEnd: innerStart + length, end: innerStart + length }
}

/** `b'` and similar prefixes, not the end of a word. */
function isPrefix(text: string, at: number): boolean {
  if (at === 0 || !/[bBuUL$]/.test(text[at - 1]!)) return false
  // A label can be printed directly before Python's bytes: `datab'\x00'`.
  if (text[at - 1] === 'b' && text.startsWith('\\x', at + 1)) return true
  return at === 1 || !isWordPart(text.charCodeAt(at - 2)) || /\b[rR][bB]$/.test(text.slice(Math.max(0, at - 3), at))
}

const isOfBytes = (text: string, { bytes, innerStart, innerEnd }: QuotedLiteral): boolean =>
  innerEnd > innerStart && (bytes || NUMERIC_ESCAPE.test(text.slice(innerStart, innerEnd)))

/** Without those that have the hex digits of a frame, as Python's `hexlify` returns them. A key such as `b'1234'` is text. */
function withoutHexFrames(text: string, literals: readonly QuotedLiteral[]): QuotedLiteral[] {
  let previous: Uint8Array | undefined
  return literals.filter(({ bytes: isBytes, innerStart, innerEnd }) => {
    const digits = isBytes ? text.slice(innerStart, innerEnd).replace(/[ :-]/g, '') : ''
    const bytes = digits === '' ? null : hexDecode(digits)
    if (!bytes) return true
    const isResponse = previous !== undefined && repeatsCorrelationId(previous, bytes)
    previous = bytes
    return !isResponse && proofOf(bytes) === PROOF.none
  })
}

/** The chosen literals, and those beside them with only an operator or a comment between. */
function withNeighbours(
  source: SourceText,
  all: readonly QuotedLiteral[],
  chosen: readonly QuotedLiteral[],
): QuotedLiteral[] {
  const included = new Set(chosen)
  const join = (literal: QuotedLiteral | undefined, neighbour: QuotedLiteral | undefined): void => {
    if (!literal || !neighbour || included.has(literal) || !included.has(neighbour)) return
    const [left, right] = literal.start < neighbour.start ? [literal, neighbour] : [neighbour, literal]
    if (isConcatenation(source.text.slice(left.end, right.start)) && !isBesideFrame(source, left, right))
      included.add(literal)
  }
  for (let i = 1; i < all.length; i++) join(all[i], all[i - 1])
  for (let i = all.length - 2; i >= 0; i--) join(all[i], all[i + 1])
  return all.filter((literal) => included.has(literal))
}

/** Whether one string is a whole frame, and the other has no escape and is on another line, in no expression with it. */
function isBesideFrame(source: SourceText, above: QuotedLiteral, below: QuotedLiteral): boolean {
  const { text } = source
  const isPlain = (literal: QuotedLiteral): boolean => isPlainText(text, literal)
  const other = isPlain(below) ? above : isPlain(above) ? below : undefined
  if (!other || !/^[^+.&\\]*\n[^+.&\\]*$/.test(text.slice(above.end, below.start))) return false
  if (matchAt(EXPRESSION_END, text, below.end)) return false
  const sink = readChain(source, [other], 'utf8', 'quoted-string')
  return !('problem' in sink) && areFrames(sink.view())
}

export function isConcatenation(between: string): boolean {
  CONCATENATION.lastIndex = 0
  return between.length <= MAX_CONCATENATION_LENGTH && CONCATENATION.exec(between)?.[0].length === between.length
}

function addSkip(skips: Skips, text: string, start: number, end: number, why: SkipReason = 'code'): void {
  if (/\w/.test(text.slice(start, end))) skips.addTrimmed(start, end, why)
}

/** Reads escapes without quotes: `\x00\x15` in a line, with text around them. */
export const readBareEscapes: FormReader = (source, forced) => {
  const { text } = source
  if (forced === undefined && (text.match(/\\(?:x[0-9a-fA-F]{2}|[0-3][0-7]{2})/g)?.length ?? 0) < 2) return undefined
  const skips = new Skips(source)
  const lines: Literal[] = []
  for (let line = 0; line < source.lineCount; line++) {
    const range = escapesIn(source, line)
    if (!range) {
      skips.addLine(line, 'prose')
      continue
    }
    skips.add(source.lineStart(line), range.start, 'prose')
    const sink = new ByteSink(source)
    const problem = readInner(source, range.start, range.end, sink, 'utf8', 'escapes')
    if (problem) return problem
    lines.push({ ...range, sink })
    skips.add(range.end, source.lineEnd(line), 'prose')
  }
  const groups = joinLiterals(lines, (unproven) => [unproven]).filter(({ sink }) => sink.length > 0)
  if (groups.length > 0)
    return { form: 'escapes', chunks: groups.map(({ sink }) => sink.chunk()), skipped: skips.list() }
  if (forced === undefined) return undefined
  return problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: '\\x', actual: '', form: 'escapes' })
}

/** After the size of a frame comes the zero that API keys and most correlation ids begin with. A schema id seldom ends in one. */
const REGISTRY_PREFIX = /^\\x00\\x00(?:\\x00\\x00|\\x01\\x8|\\x0[01](?:\\x..|[^\\])(?!\\x00))/

/**
 * Whether this is the output of Kafka's `Bytes.toString()`, with upper-case escapes, rather than a frame in a sentence.
 */
function isPrintedValue(before: string, printed: string): boolean {
  if (!isEscapedBytes(printed) || /\\x(?:[a-f].|.[a-f])/.test(printed)) return false
  const hasPrefix = REGISTRY_PREFIX.test(printed)
  return (
    hasPrefix ||
    (/[:=>|]\s*$|\s\s$|\t$/.test(before) && /\\x(?:[A-F].|.[A-F])/.test(printed) && !/^(?:\\x00){3}/.test(printed))
  )
}

/**
 * From the first backslash of the line to the last escape if letters are escaped too; else also the words after it, if the
 * line begins with an escape, or the rest of its word.
 */
function escapesIn(source: SourceText, line: number): { start: number; end: number } | undefined {
  const text = source.line(line)
  const first = text.indexOf('\\')
  if (first < 0) return undefined
  const start = source.lineStart(line)
  const last = endOfEscapes(text)
  // After a label or key, a value that Kafka's Bytes printed lasts to the end of the line.
  if (isPrintedValue(text.slice(0, first), text.slice(first)))
    return { start: start + first, end: start + text.trimEnd().length }
  if (last !== undefined) return { start: start + first, end: start + last }
  if (text.slice(0, first).trim() === '') return { start: start + first, end: start + text.trimEnd().length }
  let end = text.lastIndexOf('\\') + 1
  while (end < text.length && !/\s/.test(text[end]!)) end++
  return { start: start + first, end: start + end }
}
