/**
 * Reads the output of `od -An`: rows without addresses, with cells in fixed-width columns. Two rows may show the same
 * bytes.
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import type { InputForm } from '../model/parsed-input.ts'
import { ByteSink, type FormReader, type ReaderResult, Skips } from '../model/form-reader.ts'
import { type SourceText, skipSpace } from '../model/source-text.ts'
import { beginWithRequest, endOfFrames } from '../proof/whole-frames.ts'
import { charactersFit } from './infer-style.ts'
import { DumpRow } from './row.ts'
import { bytesIn, readRow, type DumpStyle } from './style.ts'

interface OdFormat {
  readonly form: InputForm
  /** The width of a cell in characters, including the space before it. */
  readonly column: number
  readonly style: DumpStyle
}

const format = (form: InputForm, column: number, kind: DumpStyle['kind'], width: number, unit: number): OdFormat => ({
  form,
  column,
  style: { kind, width, unit, little: true, radix: 8 },
})

/** Formats of single bytes that od prints in columns of the same width, if it prints several of them. */
const SINGLE_BYTE_FORMATS: readonly OdFormat[] = [
  format('od-octal', 4, 'octal', 3, 1),
  format('od-decimal', 4, 'decimal', 3, 1),
  format('od-characters', 4, 'characters', 4, 1),
]
const WIDE_HEX = format('od-hex', 4, 'hex', 2, 1)

const FORMATS: readonly OdFormat[] = [
  ...SINGLE_BYTE_FORMATS,
  format('od-decimal', 5, 'decimal', 4, 1),
  format('od-decimal', 6, 'decimal', 5, 2),
  format('od-decimal', 7, 'decimal', 6, 2),
  format('od-decimal', 11, 'decimal', 10, 4),
  format('od-decimal', 12, 'decimal', 11, 4),
  format('od-decimal', 21, 'decimal', 20, 8),
]

/** Their cells may also be plain hexadecimal. Only whole frames show that they are not. */
const HEX_LIKE_FORMATS: readonly OdFormat[] = [
  format('od-hex-words', 5, 'hex', 4, 2),
  format('od-hex-words', 9, 'hex', 8, 4),
  format('od-hex-words', 17, 'hex', 16, 8),
  format('xxd-binary', 9, 'binary', 8, 1),
  format('od-octal-words', 7, 'octal', 6, 2),
  format('od-octal-words', 12, 'octal', 11, 4),
  format('od-octal-words', 23, 'octal', 22, 8),
]

/** The same from a big-endian machine. Then cells of hexadecimal digits are plain hexadecimal. */
const BIG_ENDIAN: readonly OdFormat[] = [...FORMATS, ...HEX_LIKE_FORMATS]
  .filter(({ style: { kind, unit } }) => unit > 1 && kind !== 'hex')
  .map((one) => ({ ...one, style: { ...one.style, little: false } }))

const ALL_FORMATS: readonly OdFormat[] = [...FORMATS, ...HEX_LIKE_FORMATS, ...BIG_ENDIAN]

/**
 * Accepts only unambiguous rows: those that give whole frames, the start of a request, or the same bytes in two
 * formats.
 */
export const readBareFrames: FormReader = (source) => {
  if (NO_CELL.test(source.text.slice(0, 200))) return undefined
  const read = (lines: readonly number[]): ReaderResult =>
    readFrames(source, lines, ALL_FORMATS) ?? readPairs(source, lines)
  const lines = linesOf(source)
  // A row of characters can have only spaces.
  const rows = linesOf(source, false)
  return (rows.length > lines.length ? read(rows) : undefined) ?? read(lines)
}

function readFrames(
  source: SourceText,
  lines: readonly number[],
  formats: readonly OdFormat[],
  forced?: InputForm,
): ReaderResult {
  const readIf = (isFrame: (sink: ByteSink, unit: number) => boolean): ReaderResult =>
    firstOf(formats, (one) => {
      const sink = readRows(source, lines, one)
      return sink && isFrame(sink, one.style.unit) ? toRead(source, forced ?? one.form, sink) : undefined
    })
  return readIf(isWhole) ?? readIf((sink) => beginWithRequest(sink.view()))
}

/** Rows that can be read as the chosen form, or that have cells in columns and no other meaning. */
export const readBareRows: FormReader = (source, forced) => {
  const lines = linesOf(source)
  const wanted = forced === 'hexdump' ? 'od-hex-words' : forced
  if (NO_CELL.test(source.text.slice(0, 200))) return undefined
  if (wanted === undefined && !ALIGNED.test(source.text)) return undefined
  const formats = wanted === undefined ? FORMATS : ALL_FORMATS.filter(({ form }) => form === wanted)
  return (
    readFrames(source, lines, formats, forced) ??
    firstOf(formats, (one) => toRead(source, forced ?? one.form, readRows(source, lines, one)))
  )
}

/** A word, an address, or more digits than any cell has. Most texts have one early, and need not be tried in each format. */
const NO_CELL = /[g-z]{2}|\w\w[:,]|\S{24}/i

/** The lines that are not empty. */
const linesOf = (source: SourceText, areSpacesEmpty = true): number[] =>
  Array.from({ length: source.lineCount }, (_, line) => line).filter((line) => {
    const start = source.lineStart(line)
    const end = source.lineEnd(line)
    return (areSpacesEmpty ? skipSpace(source.text, start, end) : start) < end
  })

function firstOf<T>(formats: readonly OdFormat[], read: (format: OdFormat) => T | undefined): T | undefined {
  for (const one of formats) {
    const found = read(one)
    if (found !== undefined) return found
  }
  return undefined
}

const toRead = (
  source: SourceText,
  form: InputForm,
  sink: ByteSink | undefined,
  skips = new Skips(source),
): ReaderResult => sink && { form, chunks: [sink.chunk()], skipped: skips.list() }

/** Whether the bytes are whole frames; zeros that only fill the last cell are removed. */
function isWhole(sink: ByteSink, unit: number): boolean {
  const end = endOfFrames(sink.view())
  if (end === 0 || sink.length - end >= unit || sink.view(end).some((byte) => byte !== 0)) return false
  sink.truncate(end)
  return true
}

/** `od -An -t x1 -c`: every second line has the bytes of the line before it in another format. */
function readPairs(source: SourceText, lines: readonly number[]): ReaderResult {
  if (lines.length === 0 || lines.length % 2 !== 0) return undefined
  const odd = lines.filter((_, i) => i % 2 === 0)
  const even = lines.filter((_, i) => i % 2 === 1)
  const formats = [WIDE_HEX, ...SINGLE_BYTE_FORMATS]
  return firstOf(formats, (one) => {
    const sink = readRows(source, odd, one)
    const again = (other: OdFormat): boolean | undefined =>
      (other !== one && sink && isSame(sink, readRows(source, even, other))) || undefined
    if (!sink || !firstOf(formats, again)) return undefined
    const skips = new Skips(source)
    for (const line of even) skips.addLine(line, 'repeat')
    return toRead(source, one.form, sink, skips)
  })
}

const isSame = (sink: ByteSink, other: ByteSink | undefined): boolean =>
  other !== undefined && sameBytes(sink.view(), other.view())

/** More cells than od prints in a row, for binary digits that are all in one line. */
const MAX_CELLS_PER_ROW = 512
/** Cells that are aligned or padded, and not only numbers with a space between them. */
const ALIGNED = /(?:^|\S)[ \u00a0]{2,}\S| 0/m

/** The bytes of lines that have only cells of a format; undefined where something else is in one of them. */
function readRows(source: SourceText, lines: readonly number[], format: OdFormat): ByteSink | undefined {
  const sink = new ByteSink(source)
  const { column, style } = format
  let width = 0
  for (const line of lines) {
    if (source.lineEnd(line) - source.lineStart(line) > MAX_CELLS_PER_ROW * column) return undefined
    const shown = source.line(line).replaceAll('\u00a0', ' ')
    // Among characters, a star after spaces is one of them.
    if ((style.kind === 'characters' ? shown.trimEnd() : shown.trim()) === '*' && width > 0) {
      sink.hole()
      continue
    }
    // Spaces before the first cell are often lost when text is pasted. Spaces at the end can be bytes.
    const lost = -shown.trimEnd().length % column
    const length = shown.length + (lost < 0 ? column + lost : 0)
    const text = shown
      .padStart(length)
      .slice(0, length - (length % column))
      .padEnd(line === lines.at(-1) ? 0 : width)
    const row = new DumpRow(text, { ...NO_ADDRESS, end: text.length })
    const count = bytesIn(text, row, style)
    if (!fits(text, row, count, format)) return undefined
    const offset = source.lineStart(line) + shown.length - length
    readRow(text, row, style, count, (byte, _, start, end) =>
      sink.pushAt(byte, Math.max(0, offset + start), offset + end),
    )
    width = Math.max(width, text.length)
  }
  return sink.length > style.unit ? sink : undefined
}

/** It has `end` because V8 is many times slower at a spread that adds a property. */
const NO_ADDRESS = { line: 0, words: 0, start: 0, end: 0, digits: '', colon: false, prefixed: false, dataStart: 0 }

/** Whether a line has only cells of a format, each at the end of its column. */
function fits(text: string, row: DumpRow, count: number, { column, style }: OdFormat): boolean {
  if (style.kind === 'characters') return charactersFit(text, row, count)
  const { cells } = row
  if (cells.at(-1) !== text.trimEnd().length || count * 2 !== cells.length * style.unit) return false
  return cells.every((at, i) => {
    if (i % 2 === 1) return at % column === 0
    // `0x10` is not decimal, and no number begins within a word.
    return !/\w/.test(text.charAt(at - 1)) && (style.kind !== 'decimal' || !/^0\d/.test(text.slice(at, at + 2)))
  })
}
