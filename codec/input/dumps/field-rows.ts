/**
 * Reads bytes with their fields, as `fieldLines` and `markdownTable` write them. Their rows have any number of bytes, so
 * only the row itself shows where its bytes end.
 */
import { directionFromText } from '../proof/sides.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { ByteSink, type FormReader, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'

/** A table that was copied from a page has tabs in place of its marks. */
const GAP = '[ \\t|`]+'
/**
 * A row has a field's offset, bytes, path and type; a continuation row has only offset and bytes. Asterisks stand for
 * masked bytes.
 */
const ROW = new RegExp(
  `^[ \\t|\`]*([\\da-f]{4,16})${GAP}([\\da-f*][\\da-f* ]*[\\da-f*])(?:${GAP}[\\w.[\\]]+${GAP}([\\w\\\\]+)(?![^\\s|]).*|[ \\t]*)$`,
  'gm',
)
/** The first field has such a type. No other dump has these words behind its bytes. */
const TYPE = /^(?:\w+\\?_)*(?:string|bytes|bool|uuid|u?int\d+|float64|u?varint|varlong)$/
/** The CLI's heading for decompressed bytes. The frame before them already contains them. */
const DERIVED = /^Decompressed: /

export const readFieldRows: FormReader = (source) => {
  const { text } = source
  const skips = new Skips(source)
  const parts: RowGroup[] = []
  let part: RowGroup | undefined
  let end = 0
  for (const { 0: row, 1: offset = '', 2: bytes = '', 3: type = '', index } of text.matchAll(ROW)) {
    const at = parseInt(offset, 16)
    const digits = bytes.replaceAll(' ', '')
    const isNew = !part || at < part.next
    if (digits.length % 2 === 1 || (isNew && !TYPE.test(type))) continue
    if (!part || isNew) {
      part = new RowGroup(source, at, headingOf(text.slice(end, index)))
      parts.push(part)
    }
    part.add(at, bytes, index + row.indexOf(bytes, row.indexOf(offset) + offset.length))
    skips.addTrimmed(end, index, 'words-around-a-dump')
    end = index + row.length
    part.sink.cover(index, end)
    if (DERIVED.test(part.heading)) skips.addTrimmed(index, end, 'derived-section')
  }
  if (!part) return undefined
  skips.addTrimmed(end, text.length, 'words-around-a-dump')
  const frames = parts.filter(({ heading }) => !DERIVED.test(heading))
  return { form: 'fields', chunks: frames.map((frame) => frame.chunk()), skipped: skips.list() }
}

/** The last line of a text that is not a table header. */
const headingOf = (words: string): string =>
  words
    .split('\n')
    .filter((line) => /^[^|\t]*\w[^|\t]*$/.test(line))
    .at(-1) ?? ''

/** Rows whose offsets increase. What is secret, or missing between them, is a hole. */
class RowGroup {
  readonly heading: string
  /** The offset after the last row. */
  next: number
  readonly sink: ByteSink
  #missing = 0

  constructor(source: SourceText, start: number, heading: string) {
    this.sink = new ByteSink(source)
    this.next = start
    this.heading = heading
  }

  add(at: number, cells: string, offset: number): void {
    this.#missing += at - this.next
    this.next = at
    for (const { 0: digits, index } of cells.matchAll(/\S *\S/g)) {
      const byte = parseInt(digits.replaceAll(' ', ''), 16)
      this.next++
      if (Number.isNaN(byte)) this.#missing++
      else {
        this.#endHole()
        this.sink.pushAt(byte, offset + index, offset + index + digits.length)
      }
    }
  }

  chunk(): InputChunk {
    this.#endHole()
    return this.sink.chunk(directionFromText(this.heading))
  }

  #endHole(): void {
    if (this.#missing > 0) this.sink.hole(this.#missing)
    this.#missing = 0
  }
}
