/**
 * The fields of a worksheet. Answers are removed here, before anything is measured or drawn, so neither a text nor the
 * width of a blank can give one away.
 */
import type { Layout } from '../../layout/layout.ts'
import { MASK, MASKED_BYTE } from '../../layout/secrets.ts'
import { BYTES_CODES } from '../../layout/shape.ts'
import { explainValue } from '../row/explain-value.ts'
import { labelValue } from '../row/labels.ts'
import { type Blank, BLANK_BYTE } from './shapes.ts'
import type { ShownPart } from './shown-parts.ts'

/** A shorter answer, such as "s", occurs in other texts by chance. */
const MIN_ANSWER_LENGTH = 3
const BYTES_IN_DIAGRAM_ROW = 4
/** A checksum, the first bytes of binary data, or a UUID. */
const HEX_VALUE = /^(?:0x[\da-f]+|[\da-f]{2}(?: [\da-f]{2})*(?= …|$)|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})/
/** What follows `3 of 44 bytes`, if the start of a truncated value is no text. */
const HEX_START = /(?<=^[^:]*): [\da-f]{2} .*/

const wordsOf = (text: string): string =>
  ` ${
    text
      .toLowerCase()
      .match(/[\p{L}\p{N}_]+/gu)
      ?.join(' ') ?? ''
  } `

/** The first answer that a text has as whole words, in any case. */
export function findAnswer(text: string, answers: readonly string[]): string | undefined {
  const words = wordsOf(text)
  return answers.find((answer) => wordsOf(answer).trim() !== '' && words.includes(wordsOf(answer)))
}

/** The answers in words: the names of fields, their strings, and the names of their values. */
export function listAnswers(layout: Layout, parts: readonly ShownPart[], blank: readonly Blank[]): string[] {
  const fields = parts.filter(({ isSummary }) => !isSummary)
  const names = fields.map(({ name }) => name.replace(/(?:\[\d+\])+$/, ''))
  const values = fields.flatMap(({ row, value }) => [
    /^"(.*)"$/.exec(value)?.[1] ?? '',
    explainValue(layout, row)?.name ?? '',
  ])
  const answers = [...(blank.includes('names') ? names : []), ...(blank.includes('values') ? values : [])]
  return [...new Set(answers)].filter(({ length }) => length >= MIN_ANSWER_LENGTH)
}

/** `answers` are those of the whole sheet. */
export function leaveBlank(
  layout: Layout,
  parts: readonly ShownPart[],
  blank: readonly Blank[],
  answers: readonly string[],
): ShownPart[] {
  return parts.map((part) => {
    const asks = blank.filter((kind) => canAsk(layout, part, kind))
    const { brackets } = part
    // A structure is named after the field that counts it.
    const hidesLabel = brackets && (blank.includes('names') || findAnswer(brackets.label, answers) !== undefined)
    return {
      ...part,
      asks,
      name: nameOnSheet(part, blank),
      value: valueOnSheet(layout, part, blank, answers),
      ...(blank.includes('bytes') && (asks.includes('bytes') ? emptyBytes(part) : omitBytes(part))),
      ...(hidesLabel && { brackets: { ...brackets, label: '' } }),
    }
  })
}

/** Nothing is asked that the rest of the sheet cannot tell, or that the key does not have. */
function canAsk(layout: Layout, part: ShownPart, kind: Blank): boolean {
  if (part.isSummary) return false
  if (isJsonSyntax(layout, part)) return kind === 'bytes'
  if (kind === 'names') return true
  const isRead = !['opaque', 'undecoded'].includes(layout.shape(part.row).role)
  if (kind === 'bytes') return isRead
  const repeatsBytes = findHex(layout, part) !== undefined
  return isRead && part.value !== '' && !isMasked(part) && !repeatsBytes
}

/** Its value has the name of the next member. */
const isJsonSyntax = (layout: Layout, { row }: ShownPart): boolean => layout.shape(row).words === 'json.syntax'

const isMasked = ({ value }: ShownPart): boolean => value.includes(MASK)

/** The hex digits of a value that only repeats its bytes. */
function findHex(layout: Layout, { row, isSummary }: ShownPart): string | undefined {
  const { role, code } = layout.shape(row)
  if (isSummary || (role !== 'checksum' && !BYTES_CODES.has(code))) return undefined
  const { text } = labelValue(layout, row, true)
  const hex = HEX_VALUE.exec(text)?.[0]
  const isDecimal = layout.shape(row).notation !== undefined && !hex?.includes('-')
  return isDecimal ? undefined : hex
}

function nameOnSheet({ name, isSummary }: ShownPart, blank: readonly Blank[]): string {
  // "497 more" would tell the count of the array.
  if (isSummary) return blank.includes('values') ? name.replace(/^\d+ /, '') : name
  return blank.includes('names') ? '' : name
}

function valueOnSheet(layout: Layout, part: ShownPart, blank: readonly Blank[], answers: readonly string[]): string {
  if (blank.includes('values')) return isMasked(part) ? MASK : ''
  const value = blank.includes('names') ? withoutNames(layout, part, answers) : part.value
  if (!blank.includes('bytes')) return value
  if (layout.shape(part.row).startOf) return value.replace(HEX_START, '')
  const hex = findHex(layout, part)
  return hex === undefined ? value.replace(/^(null) \(stored as -?\d\)/, '$1') : value.replace(hex, toDecimal(hex))
}

/** What follows a value can name its field, as "CRC-32C" does. */
function withoutNames(layout: Layout, part: ShownPart, names: readonly string[]): string {
  const { row, value, isSummary } = part
  if (isSummary) return value
  if (isJsonSyntax(layout, part)) return ''
  const own = labelValue(layout, row, true).text
  const at = value.indexOf(own)
  if (at < 0) return value
  const end = at + own.length
  return findAnswer(value.slice(end), names) === undefined ? value : value.slice(0, end)
}

/** A checksum as a number, and other bytes as a list of numbers. */
function toDecimal(hex: string): string {
  if (hex.startsWith('0x')) return String(Number(hex))
  return `[${hex
    .match(/\w\w/g)!
    .map((pair) => Number.parseInt(pair, 16))
    .join(', ')}]`
}

const emptyBytes = ({ pairs }: ShownPart): Partial<ShownPart> => ({
  pairs: (start, end) => pairs(start, end).map((pair) => (pair === MASKED_BYTE ? pair : BLANK_BYTE)),
})

/** An ellipsis in place of the bytes. It lacks only whole rows, so that the next field of a diagram keeps its column. */
const omitBytes = ({ start, end }: ShownPart): Partial<ShownPart> => ({
  content: start,
  end: start + 1 + ((end - start - 1) % BYTES_IN_DIAGRAM_ROW),
  pairs: (from, to) => Array.from({ length: to - from }, (_, i) => (from + i === start ? ' …' : BLANK_BYTE)),
})
