/** Reads all dumps of a text: rows with consecutive addresses are a block; lines between blocks are noted as skipped. */
import type { Range } from '../../bytes/range.ts'
import { ByteSink, type Skips } from '../model/form-reader.ts'
import { skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'
import { endOfCharacters } from './characters.ts'
import { omittedLength, endsWithStar, isOmissionLine } from './left-out.ts'
import { addressOf, cellsShown, inferStyle, type StyleHint } from './infer-style.ts'
import { type DumpRow, rowAfter, candidateRows } from './row.ts'
import { badCell, bytesIn, readRow, type DumpStyle } from './style.ts'

/** One dump. */
export interface Block {
  readonly style: DumpStyle
  readonly first: DumpRow
  readonly sink: ByteSink
  /** The last line of words before it, empty where another block comes before. */
  readonly heading: string
  /** Where the last row ends in the text. */
  end: number
  /** Where the words begin that follow the bytes and characters of the last row. */
  trailingTextStart: number
  /** The first cell that is not valid, in a row that should be longer by the next address or the rows before. */
  bad?: Range
}

/** A `*` line stands for repeated rows. Beyond this many repeated bytes in all, they become a hole. */
const MAX_REPEATED_BYTES = 1 << 26

/** All blocks of a text, in order. */
export function readBlocks(source: SourceText, skips: Skips, hint?: StyleHint): Block[] {
  const blocks: Block[] = []
  const between: number[] = []
  const repeats = { left: MAX_REPEATED_BYTES }
  /** The latest reader, and that of each container, because their rows can interleave. */
  let latest: BlockReader | undefined
  const readers = new Map<string, BlockReader>()
  /** The last line of prose since the previous block, which becomes the next block's heading; -1 if there is none. */
  let headingLine = -1
  for (let line = 0; line < source.lineCount; line++) {
    const reader = readers.size > 1 ? (readers.get(containerOf(source, line)) ?? latest) : latest
    if (reader?.consume(line)) continue
    const found = firstRow(source, line, hint)
    if (found) {
      const container = containerOf(source, line)
      readers.get(container)?.finish()
      latest = new BlockReader(
        source,
        found.style,
        found.row,
        headingLine < 0 ? '' : headingAt(source, headingLine),
        repeats,
      )
      readers.set(container, latest)
      blocks.push(latest.block)
      headingLine = -1
    } else if (skipSpace(source.text, source.lineStart(line), source.lineEnd(line)) < source.lineEnd(line)) {
      between.push(line)
      headingLine = line
    }
  }
  for (const reader of readers.values()) reader.finish()
  if (blocks.length > 0) {
    for (const { trailingTextStart, end } of blocks) skips.addTrimmed(trailingTextStart, end, 'words-around-a-dump')
    for (const line of between)
      skips.addLine(line, isColumnHeader(source, line) ? 'column-header' : 'words-around-a-dump')
  }
  return blocks
}

const containerOf = (source: SourceText, line: number): string =>
  source.wrapping?.originAt(source.lineStart(line)).container ?? ''

/** How many lines are searched for those of the same container. */
const MAX_INTERLEAVED_LINES = 16

/** Up to `count` lines after one: those of its container, or any if that prints no more, as where each has its own process id. */
function linesAfter(source: SourceText, line: number, count: number): number[] {
  const container = containerOf(source, line)
  const end = Math.min(source.lineCount, line + 1 + (container === '' ? count : MAX_INTERLEAVED_LINES))
  const [own, all]: [number[], number[]] = [[], []]
  for (let next = line + 1; next < end && own.length < count; next++) {
    all.push(next)
    if (container === '' || containerOf(source, next) === container) own.push(next)
  }
  return own.length > 0 ? own : all.slice(0, count)
}

/** The nearest line of words before a block, without the headings of its columns. */
function headingAt(source: SourceText, line: number): string {
  let at = line
  while (at > Math.max(0, line - 4) && isColumnHeader(source, at)) at--
  return source.line(at).slice(0, 2000).trim()
}

/** The row with which a dump begins on a line. */
function firstRow(
  source: SourceText,
  line: number,
  hint: StyleHint | undefined,
): { row: DumpRow; style: DumpStyle } | undefined {
  for (const row of candidateRows(source, line)) {
    if (row.cells.length === 0 && row.digits.length < 6) continue
    const { next, squeezed } = nextRow(source, row)
    const chained =
      next && isNear(row, next) ? inferStyle(source, row, rowsFrom(source, next), squeezed, hint) : undefined
    const style = chained ?? (mayStandAlone(row) ? inferStyle(source, row, [], false, hint) : undefined)
    if (style) return { row, style }
  }
  return undefined
}

/** No row holds more than a few hundred bytes, and the rows that a star replaces seldom hold more than this. */
function isNear(row: DumpRow, next: DumpRow): boolean {
  const distance = parseInt(next.digits, 16) - parseInt(row.digits, 16)
  return distance > 0 && distance < 2 ** 40
}

const mayStandAlone = (row: DumpRow): boolean =>
  row.colon || (row.words === 0 && parseInt(row.digits, 16) === 0) || /^0+$/.test(row.digits)

/** The next row with its address in the same position, and whether rows were left out before it. */
function nextRow(source: SourceText, row: DumpRow): { next?: DumpRow; squeezed: boolean } {
  let squeezed = false
  let count = 0
  for (const line of linesAfter(source, row.line, 4)) {
    // A mark of omission can have an empty line on each side.
    if (++count > 3 && !squeezed) break
    const next = rowAfter(source, line, row.words)
    if (next && Math.abs(next.digits.length - row.digits.length) <= 1 && next.colon === row.colon)
      return { next, squeezed }
    if (endsWithStar(source, line, row.words) || isOmissionLine(source.line(line))) squeezed = true
  }
  return { squeezed }
}

/** Rows that are compared to find the base of the addresses. */
const ROWS_TO_CHAIN = 6

/** A row and those directly after it. */
function rowsFrom(source: SourceText, first: DumpRow): DumpRow[] {
  const rows = [first]
  for (const line of linesAfter(source, first.line, ROWS_TO_CHAIN - 1)) {
    if (endsWithStar(source, line, first.words)) continue
    const row = rowAfter(source, line, first.words)
    if (row?.colon !== first.colon) break
    rows.push(row)
  }
  return rows
}

/** A row of column numbers, or of lines that draw a table. */
function isColumnHeader(source: SourceText, line: number): boolean {
  const text = source.text.slice(source.lineStart(line), Math.min(source.lineEnd(line), source.lineStart(line) + 400))
  return (
    /\b0?0 +0?1 +0?2 +0?3\b/.test(text) || /[-+=|─┬┌┐└┘┴┼│├┤]{10}\s*$/.test(text) || /\bhex\b.*\bascii\b/i.test(text)
  )
}

class BlockReader {
  readonly block: Block
  readonly #source: SourceText
  readonly #repeats: { left: number }
  #row: DumpRow
  #rowSize = 0
  /** How far from the address the last cell of a full row ends. */
  #cellsEnd = 0
  /** No characters follow the cells of full rows. */
  #bare = false
  #starred = false
  #omission: { readonly length?: number } | undefined
  #done = false

  constructor(source: SourceText, style: DumpStyle, first: DumpRow, heading: string, repeats: { left: number }) {
    this.#source = source
    this.#row = first
    this.#repeats = repeats
    // All frames of a dump have its first line.
    const sink = new ByteSink({ tracksSpans: source.tracksSpans })
    this.block = { style, first, sink, heading, end: first.end, trailingTextStart: Infinity }
  }

  /** Whether a line belongs to the block. */
  consume(line: number): boolean {
    if (this.#done) return false
    const row = rowAfter(this.#source, line, this.#row.words)
    if (row && this.#continues(row)) return true
    if (row?.words !== 0) {
      for (const other of candidateRows(this.#source, line))
        if (this.#follows(other) && this.#continues(other)) return true
    }
    const start = this.#source.lineStart(line)
    const end = this.#source.lineEnd(line)
    if (end - start > 300) return false
    const headingLine = this.#source.text.slice(start, end).trim()
    if (endsWithStar(this.#source, line, this.#row.words)) this.#starred = true
    else if (isOmissionLine(headingLine)) this.#omission = omittedLength(headingLine)
    else return false
    return true
  }

  #follows(row: DumpRow): boolean {
    return addressOf(row, this.block.style.radix) - addressOf(this.#row, this.block.style.radix) === this.#size()
  }

  #continues(row: DumpRow): boolean {
    const { style } = this.block
    const distance = addressOf(row, style.radix) - addressOf(this.#row, style.radix)
    // Spaces are bytes in a dump of characters; in others, a row without cells is the size.
    const last = (style.kind === 'characters' ? row.dataStart : row.contentStart) >= row.end
    if (!(distance > 0) || (!last && bytesIn(this.#source.text, row, style) === 0)) return false
    const byteCount = bytesIn(this.#source.text, this.#row, style)
    // Spaces at the end of a row of characters may be lost; after a star, the rows that it replaces are what is missing.
    const mayBeTrimmed = style.kind === 'characters' && !this.#starred
    if (distance <= byteCount || (mayBeTrimmed && distance <= Math.max(16, this.#rowSize))) this.#emitRow(distance)
    else {
      if (row.words !== this.#row.words || row.colon !== this.#row.colon) return false
      const isStrayNumber = last && row.line > this.#row.line + 1 && !this.#starred && !this.#omission
      if (isStrayNumber) return false
      const size = this.#rowSize > 0 && this.#rowSize <= byteCount ? this.#rowSize : this.#size()
      const beside = row.line === this.#row.line + 1 && distance <= (this.#rowSize || 64)
      if (beside && size < distance) this.#recordBadCell()
      this.#emitRow(size)
      this.#bridge(distance - size, size)
    }
    this.#row = row
    this.#starred = false
    this.#omission = undefined
    this.block.end = row.end
    if (last) this.#done = true
    return true
  }

  /** Fills the gap between two rows: with the same bytes again after a star, otherwise with a hole. */
  #bridge(distance: number, size: number): void {
    const { sink } = this.block
    if (!this.#starred || distance > this.#repeats.left || size === 0) {
      sink.hole(distance)
      return
    }
    this.#repeats.left -= distance
    const pattern = sink.view(sink.length - size).slice()
    let left = distance
    for (; left >= size; left -= size) sink.append(pattern)
    if (left > 0) sink.append(pattern.subarray(0, left))
    sink.locate(this.#source.lineStart(this.#row.line + 1), this.#source.lineEnd(this.#row.line + 1))
  }

  finish(): void {
    if (!this.#done) {
      const size = this.#size()
      if (size < this.#rowSize && cellsShown(this.#source.text, this.#row, this.block.style) === 0)
        this.#recordBadCell()
      const { sink } = this.block
      const start = sink.length
      const last = this.#emitRow(size)
      this.block.trailingTextStart = endOfCharacters(this.#source.text, last, this.#row.end, sink.view(start))
      if (this.#omission) sink.hole(this.#omission.length)
    }
    this.#done = true
  }

  #recordBadCell(): void {
    const { style, bad } = this.block
    const last = this.#cellsEnd === 0 ? Infinity : this.#row.dataStart + this.#cellsEnd
    const cell = bad ?? badCell(this.#source.text, this.#row, style, last)
    if (cell) this.block.bad = cell
  }

  /** Adds the bytes of the row, and returns where its last cell ends. */
  #emitRow(count: number): number {
    const { sink, style } = this.block
    let last = this.#row.dataStart
    readRow(this.#source.text, this.#row, style, count, (byte, cellEnd, start, end) => {
      sink.pushAt(byte, start, end)
      last = cellEnd
    })
    if (count >= this.#rowSize) {
      this.#rowSize = count
      this.#cellsEnd = Math.max(this.#cellsEnd, last - this.#row.dataStart)
      this.#bare = trimEnd(this.#source.text, last, this.#row.end) === last
    }
    return last
  }

  /**
   * How many bytes the row holds if no next address says so: judged by its ASCII column, the width of full rows, or its
   * cells.
   */
  #size(): number {
    const { style } = this.block
    const byteCount = bytesIn(this.#source.text, this.#row, style)
    if (style.kind === 'characters') return byteCount
    const shown = this.#bare ? 0 : cellsShown(this.#source.text, this.#row, style)
    if (shown > 0) return shown
    const { cells, dataStart, end } = this.#row
    // Rows of different lengths: nothing but cells is in them.
    const isBare = this.#bare && trimEnd(this.#source.text, dataStart, end) === cells.at(-1)
    if (this.#cellsEnd === 0 || isBare) return byteCount
    const inside = bytesIn(this.#source.text, this.#row, style, this.#row.dataStart + this.#cellsEnd)
    return Math.min(inside, this.#rowSize)
  }
}
