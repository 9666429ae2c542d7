/**
 * Finds the decimal numbers of sentences below bytes. Any reader could take one for a last byte, and a size cannot
 * decide that: the number may fill the very gap of a truncated frame. So the lines around it decide.
 *
 *     73 00 00 75                          0004 length
 *     36 bytes written    a sentence       70697473 group    a field, written like its neighbour
 */
import { concat } from '../../bytes/byte-arrays.ts'
import { hexDecode } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { decodePlain } from '../../frame/decode.ts'
import { endsInLength, type FieldLine, hasLabel, readFieldLine } from './field-line.ts'
import { isProven, ZERO_BYTES } from '../proof/proof.ts'
import type { SourceText } from '../model/source-text.ts'

export interface SentenceNumber extends Range {
  readonly line: number
}

/** A number that begins its line or follows a label, on a line without other bytes. */
interface DoubtfulNumber extends SentenceNumber {
  readonly place: 'before-unit' | 'before-word' | 'before-mark' | 'after-label'
}

/** Indentation, bullets, quotation and brackets. */
const MARKS = String.raw`[ \t>*•([=-]{0,40}`
/** It has a letter that is no hex digit. */
const WORD = String.raw`[a-fA-F]{0,9}(?![a-fA-F]|x[\da-fA-F]{2})\p{L}`
/** Also a fraction, a release or an address. */
const NUMBER = String.raw`(?:0|[1-9]\d{0,18})(?:[./+]\d{1,9}){0,3}`
const UNIT = String.raw`(?:,\d{3})*(?:[\t\p{Zs}:(-]{0,4}(?:[bB]ytes?|[kKM]i?B|ms)\b(?!\(|\) ?[\d-])| B(?=[).\]]?$|,? ${WORD}))`
const NEXT_WORD = String.raw`(?:(?:[,%]|(?<=\d\d)\.)?\p{Zs}|-)(?:a )?${WORD}`
/** These can also begin the note of a last byte. A comment mark or a wider gap always does. */
const PUNCTUATION = String.raw`: ${WORD}| (?:[-–—=<>/]|[!=]=) | \((?!byte\))`
const LEADING = String.raw`(?<leading>${NUMBER})(?=(?<unit>${UNIT})|(?<word>${NEXT_WORD})|${PUNCTUATION})`
const LABELLED = String.raw`(?<label>${WORD}[\p{L}_. -]{0,60}[:=][ \t]{0,40})(?<value>${NUMBER})(?=[ \t]*$| ${WORD})`
const DOUBTFUL_NUMBER = new RegExp(`^(?<marks>${MARKS})(?:${LEADING}|${LABELLED})(?<rest>.{0,400})$`, 'gmu')
const SEVERAL_BYTES = /\b(?:0x)?[\da-f]{1,4}([ ,:-] ?)(?:(?:0x)?[\da-f]{1,4}\1){3}|(?=\d{0,11}[a-f]|0)[\da-f]{12}|\\x/i
const ANY_BYTES = new RegExp(`${ZERO_BYTES.source}|${SEVERAL_BYTES.source}`, 'i')
/** How far the notation of the lines around a number is compared. */
const MAX_NEIGHBOUR_LINES = 6
/** Shorter lines of one width can be fields. */
const MIN_ROW_BYTES = 8
/** The bytes in a row of most dumps, and of `xxd -p`. */
const USUAL_ROW_BYTES = [16, 32, 30]

export function findSentenceNumbers(source: SourceText): SentenceNumber[] {
  const numbers = findDoubtfulNumbers(source)
  const lines = new Surroundings(source, new Set(numbers.map(({ line }) => line)))
  return numbers.filter((number) => !lines.mayBeField(number))
}

function findDoubtfulNumbers(source: SourceText): DoubtfulNumber[] {
  const { text } = source
  const firstBytes = text.search(DOUBTFUL_NUMBER) < 0 ? -1 : text.search(ANY_BYTES)
  if (firstBytes < 0) return []
  return [...text.matchAll(DOUBTFUL_NUMBER)].flatMap((match): DoubtfulNumber | [] => {
    const { marks = '', leading = '', unit, word, label = '', value = leading, rest = '' } = match.groups!
    const { index } = match
    // As in `... 12 more bytes`, where a line was wrapped.
    const countsOmitted = /(?:\.{3}|…)\s*\d+ more/.test(text.slice(Math.max(0, index - 6), index + 20))
    if (index <= firstBytes || countsOmitted || SEVERAL_BYTES.test(rest)) return []
    const start = index + marks.length + label.length
    const place = label ? 'after-label' : unit ? 'before-unit' : word ? 'before-word' : 'before-mark'
    return { start, end: start + value.length, line: source.lineAt(start), place }
  })
}

class Surroundings {
  readonly #fields = new Map<number, FieldLine | undefined>()

  constructor(
    readonly source: SourceText,
    /** The lines with such a number. They are no evidence for each other. */
    readonly doubtful: ReadonlySet<number>,
  ) {}

  mayBeField(number: DoubtfulNumber): boolean {
    const { line, place } = number
    const [above, below] = [this.#neighbours(line, -1), this.#neighbours(line, 1)]
    const own = this.#fieldAt(line)
    // As in `2 bytes: 00 12`.
    if (own && own.sink.extent.start >= number.end) return true
    const isEnclosed = [above[0], below[0]].every((other) => other && this.#areAdjacent(line, other.line))
    const hasNotesBelow = below[0] !== undefined && this.#gapBeforeNote(below[0]) !== undefined
    if (place === 'before-unit') return isEnclosed && hasNotesBelow
    if (place === 'before-mark' && !this.#haveBytesEnded(number)) return true
    if (isEnclosed || (own && this.#followsItsLength(own)) || this.#completesRows(number)) return true
    // A line of code that assigns a byte has no label.
    if (place === 'after-label') return !own || !hasLabel(own) || [...above, ...below].filter(hasLabel).length > 1
    const gap = this.#gapBeforeWords(line, number.end) ?? ''
    const isWrittenAlike = !this.#isApart(line) && above.some((other) => this.#gapBeforeNote(other) === gap)
    return hasNotesBelow || isWrittenAlike || this.#continuesList(number)
  }

  #isApart(line: number): boolean {
    return this.source.line(line - 1).trim() === ''
  }

  /** In a list of decimal numbers, a comma above promises another. */
  #continuesList({ line, start, end }: SentenceNumber): boolean {
    const isByte = Number(this.source.text.slice(start, end)) <= 0xff
    return isByte && /\b\d{1,3},\D*$/.test(this.source.line(line - 1).slice(-100))
  }

  #fieldAt(line: number): FieldLine | undefined {
    if (!this.#fields.has(line) && line >= 0 && line < this.source.lineCount) {
      const reading = readFieldLine(this.source, line)
      this.#fields.set(line, typeof reading === 'string' ? undefined : reading)
    }
    return this.#fields.get(line)
  }

  /** The lines with bytes in one direction, the nearest first. */
  #neighbours(line: number, step: 1 | -1): FieldLine[] {
    const found: FieldLine[] = []
    for (let at = line + step; Math.abs(at - line) <= MAX_NEIGHBOUR_LINES; at += step) {
      const field = this.doubtful.has(at) ? undefined : this.#fieldAt(at)
      if (field) found.push(field)
    }
    return found
  }

  /** Whether no blank line or prose is between two lines. */
  #areAdjacent(a: number, b: number): boolean {
    for (let line = Math.min(a, b) + 1; line < Math.max(a, b); line++) if (!this.#fieldAt(line)) return false
    return true
  }

  /** Undefined unless the line begins with its bytes, and words follow them. */
  #gapBeforeNote(field: FieldLine): string | undefined {
    return hasLabel(field) ? undefined : this.#gapBeforeWords(field.line, field.sink.extent.end)
  }

  #gapBeforeWords(line: number, from: number): string | undefined {
    return /^\P{L}+(?=\p{L})/u.exec(this.source.text.slice(from, this.source.lineEnd(line)))?.[0]
  }

  /** The hex of a name can have only digits. A shorter one follows a small number too often. */
  #followsItsLength({ line, sink }: FieldLine): boolean {
    const above = this.#fieldAt(line - 1)
    const isName = /^[a-z][\w-]+$/i.test(String.fromCharCode(...sink.view()))
    return above !== undefined && isName && endsInLength(above.sink, sink.length)
  }

  /** The bytes of the adjacent lines that end above a line, in order. */
  #rowsAbove(line: number): Uint8Array[] {
    const rows: Uint8Array[] = []
    for (let at = line - 1; !this.doubtful.has(at) && this.#fieldAt(at); at--) rows.push(this.#fieldAt(at)!.sink.view())
    return rows.reverse()
  }

  /** Proof counts only if it is hardly chance: one more row is due, the number is an int32, or its note names its field. */
  #completesRows({ line, start, end, place }: DoubtfulNumber): boolean {
    const { source } = this
    const own = place === 'after-label' ? null : hexDecode(source.text.slice(start, end))
    if (!own) return false
    const rows = this.#rowsAbove(line)
    const bytes = concat([...rows, own])
    if (!isProven(bytes)) return false
    return areFull(rows) || own.length === 4 || namesLastField(source.text.slice(end, source.lineEnd(line)), bytes)
  }

  /** Whether a short row or a blank line has ended the rows above, or the number counts their bytes. */
  #haveBytesEnded({ line, start, end }: SentenceNumber): boolean {
    const isApart = this.#isApart(line)
    const rows = this.#rowsAbove(isApart ? line - 1 : line)
    const width = rows[0]?.length ?? 0
    if (width < MIN_ROW_BYTES || !areOfOneWidth(rows.slice(0, -1))) return false
    return isApart || rows.at(-1)!.length < width || concat(rows).length === Number(this.source.text.slice(start, end))
  }
}

const areOfOneWidth = (rows: readonly Uint8Array[]): boolean => rows.every(({ length }) => length === rows[0]!.length)

const areFull = (rows: readonly Uint8Array[]): boolean =>
  rows.length === 1 ? USUAL_ROW_BYTES.includes(rows[0]!.length) : areOfOneWidth(rows)

/** As `timeout` names TimeoutMs. Only a request says by itself which fields it has. */
function namesLastField(note: string, frame: Uint8Array): boolean {
  const layout = decodePlain(frame, { format: 'size+header+body', side: 'request' })
  const [firstWord] = /^[A-Z][a-z]{3,}/.exec(layout.shape(layout.rowCount - 1).name) ?? []
  return firstWord !== undefined && new RegExp(String.raw`\b${firstWord}`, 'i').test(note)
}
