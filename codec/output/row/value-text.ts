/** The value of a row in one line of text. */
import { hexDigits, hexEncode } from '../../bytes/hex.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { Layout } from '../../layout/layout.ts'
import { contentStart } from '../../layout/read-value.ts'
import { MASK } from '../../layout/secrets.ts'
import { BYTES_CODES } from '../../layout/shape.ts'
import type { Value } from '../../schema/types.ts'
import { printable, signedText } from './format-value.ts'
import { meaningOf, meaningOfValue } from './meaning.ts'
import { formatPartialValue } from './partial-value.ts'
import { summarizeRow } from './row-summary.ts'
import { valueMeaningOf } from './value-meaning.ts'

/** Content longer than this is not shown, only its size. */
const MAX_HEX_BYTES = 32

/** Empty for groups; `26`, `47 (OffsetDelete)`, `"orders"`, `1 element`, `null`, `struct`, `3 bytes: 01 02 03`. */
export function valueText(layout: Layout, row: number, showSecrets = false): string {
  const shape = layout.shape(row)
  if (shape.code === 'none') return ''
  const partial = partialText(layout, row, showSecrets)
  if (partial !== undefined) return partial
  const summary = shape.secret === true ? undefined : summarizeRow(layout, row)
  if (summary !== undefined) return summary
  // Bytes are only read, so they are not copied.
  const value = BYTES_CODES.has(shape.code) ? layout.content(row) : layout.value(row)
  switch (shape.code) {
    case 'struct':
      return value === null ? 'null' : 'struct'
    case 'array':
    case 'compactArray':
      // Undefined if the count could not be read.
      if (value === undefined) return ''
      return value === null ? 'null' : withMeaning(layout, row, value, elementCount(Number(value)))
    case 'records':
    case 'compactRecords':
      // Undefined if the length could not be read.
      if (value === undefined) return ''
      return value instanceof Uint8Array ? byteCount(value.length) : 'null'
    default:
      return value === null ? 'null' : scalarText(layout, row, value, showSecrets)
  }
}

/** The start of a truncated value, with all its text; undefined for other rows. */
export const partialText = (layout: Layout, row: number, showSecrets = false): string | undefined =>
  formatPartialValue(layout, row, { showSecrets, formatText, maxHexBytes: MAX_HEX_BYTES })

function formatText(bytes: Uint8Array): string | null {
  const text = printable(bytes, true)
  return text ? quotedText(text) : null
}

function scalarText(layout: Layout, row: number, value: Value | undefined, showSecrets: boolean): string {
  if (value === undefined) return ''
  const shape = layout.shape(row)
  if (shape.secret === true && !showSecrets) return MASK
  if (typeof value === 'string')
    return shape.code === 'uuid' ? withMeaning(layout, row, value, value) : quotedText(value)
  if (value instanceof Uint8Array) {
    if (shape.carries !== undefined && !layout.isLeaf(row)) return byteCount(value.length)
    const meaning = shape.role === 'opaque' || shape.meaning ? meaningOf(layout, row) : undefined
    return meaning === undefined ? bytesText(value) : `${bytesText(value)} (${meaning})`
  }
  const text = shape.role === 'checksum' ? `0x${hexDigits(Number(value), 8)}` : signedText(value)
  return withMeaning(layout, row, value, text)
}

function withMeaning(layout: Layout, row: number, value: Value, text: string): string {
  const meaning = meaningOfValue(layout, row, value)
  return meaning === undefined || valueMeaningOf(layout, row)?.quiet === true ? text : `${text} (${meaning})`
}

const elementCount = (count: number): string => (count === 1 ? '1 element' : `${count} elements`)

const byteCount = (count: number): string => (count === 1 ? '1 byte' : `${count} bytes`)

function bytesText(bytes: Uint8Array): string {
  const count = byteCount(bytes.length)
  if (bytes.length === 0) return count
  return bytes.length > MAX_HEX_BYTES
    ? `${count}: ${hexEncode(bytes.subarray(0, MAX_HEX_BYTES), ' ')} ...`
    : `${count}: ${hexEncode(bytes, ' ')}`
}

/**
 * How the length of a string or bytes is written, as shown in the text form: `int16 len=0`, `uvarint 7, len=6`. For the
 * compact length of an array or of records, whose value is the real length: `uvarint 7`. Undefined for other rows.
 */
export function lengthText(layout: Layout, row: number): string | undefined {
  const shape = layout.shape(row)
  const start = layout.start(row)
  if (shape.role === 'nullContent')
    return shape.words?.startsWith('message') === true ? 'int32 len=-1' : 'varint len=-1'
  if (shape.role === 'compactCount' || shape.role === 'compactMeasure')
    return `uvarint ${Number(layout.value(row)) + 1}`
  if (!layout.isWhole(row)) return undefined
  const length = layout.end(row) - contentStart(shape, layout.bytes, start)
  switch (shape.code) {
    case 'string':
      return `int16 len=${layout.content(row) === null ? -1 : length}`
    case 'bytes':
      return `int32 len=${layout.content(row) === null ? -1 : length}`
    case 'compactString':
    case 'compactBytes':
      return layout.content(row) === null ? 'uvarint 0, len=-1' : `uvarint ${length + 1}, len=${length}`
    default:
      return undefined
  }
}

/** The type of a row and the format of its bytes; for the first row also the topic that its records show. */
export function typeText(layout: Layout, row: number): string {
  const { type, carries } = layout.shape(row)
  const topic = row === 0 ? layout.subject.topic : undefined
  if (carries === undefined && topic === undefined) return type
  return [type, carries, topic && `records of ${topic}`].filter((part) => part !== undefined && part !== '').join(', ')
}
