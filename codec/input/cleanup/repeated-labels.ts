/**
 * Rows of bytes can have the same words before each of them, such as `kafka-client: `. Unwrapping leaves these, because in a
 * tool's output they may be a key. For the readers of bytes they are a label, which is kept once, above the rows.
 */
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import { isLabelledAsId, isLabelledAsToken } from '../proof/not-bytes.ts'
import type { SourceText } from '../model/source-text.ts'

const NUMBER = '(?:0x)?[\\da-fA-F]{2,}:?'
/** Words up to an address or bytes: two numbers in a row, or a last word of hex or base64. */
const LABEL = new RegExp(
  `[ \\t]{0,40}(?!(?![1-9]\\d{2,6} )${NUMBER}\\s)(?:\\S{1,120}[ \\t]{1,40}){1,12}?(?=(\\|?${NUMBER}[ \\t|]{1,4}(?:0x)?[\\da-fA-F]{2,}(?:\\s|$))|([\\w+/-]{2,}={0,2})[ \\t]*$|\\*$)`,
  'my',
)
/** The first byte or the address of a row, directly after a mark. No label ends in one. */
const TOUCHING_NUMBER = /(?:["'([][\da-f]{2}|(?<!\d)[:="'|](?:0x)?0(?:0|[\da-f]{3,15}:?))\s+$/i
/** Wrapped bytes fill their lines. A shorter word could be any word. */
const MIN_WRAP_WIDTH = 16

interface Row {
  readonly start: number
  readonly labelEnd: number
  /** The label with every number replaced by 0, for comparing lines. */
  readonly shape: string
  /** Of a row that is one word; else undefined. */
  readonly width: number | undefined
  readonly hasCells: boolean
}

/** Undefined if no label is repeated. */
export function withoutRepeatedLabels(source: SourceText): ChangedText | undefined {
  const changes: TextChange[] = []
  for (let line = 0; line + 1 < source.lineCount; line++) {
    const first = rowAt(source, line)
    if (!first || !(first.hasCells || (first.width ?? 0) >= MIN_WRAP_WIDTH)) continue
    const hasHeading = line > 0 && shapeOf(source.line(line - 1)).startsWith(first.shape)
    const rows = [first]
    for (let next; line + 1 < source.lineCount && (next = rowAt(source, line + 1)); line++) {
      if (next.shape !== first.shape || !(first.hasCells || continuesWord(first, rows.at(-1)!, next))) break
      rows.push(next)
    }
    if (rows.length === 1) continue
    if (!hasHeading) changes.push({ start: first.labelEnd, end: first.labelEnd, by: '\n' })
    for (const { start, labelEnd } of rows.slice(hasHeading ? 0 : 1)) changes.push({ start, end: labelEnd, by: '' })
  }
  if (changes.length === 0) return undefined
  return { ...applyTextChanges(source.text, changes), removed: changes.filter(({ by }) => by === '') }
}

/** A wrapped word has lines of the same length, and then one that is shorter. */
const continuesWord = (first: Row, last: Row, next: Row): boolean =>
  last.width === first.width && next.width !== undefined && next.width <= first.width!

const shapeOf = (words: string): string => words.trim().replace(/\d+/g, '0')

function rowAt(source: SourceText, line: number): Row | undefined {
  const start = source.lineStart(line)
  LABEL.lastIndex = start
  const [label, cells, word] = LABEL.exec(source.text) ?? []
  if (label === undefined || !/[g-z]{2}/i.test(label) || TOUCHING_NUMBER.test(label)) return undefined
  const labelEnd = start + label.length
  const isIdOrToken = (): boolean => isLabelledAsId(source.text, labelEnd) || isLabelledAsToken(source.text, labelEnd)
  if (word !== undefined && isIdOrToken()) return undefined
  return {
    start,
    labelEnd,
    shape: shapeOf(label),
    width: word?.length,
    hasCells: cells !== undefined,
  }
}
