/** The value of a row as one line of text, and its kind, which decides how it looks. */
import { formatQuantity } from '../../bytes/quantities.ts'
import { hexDigits, hexEncode } from '../../bytes/hex.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { Layout } from '../../layout/layout.ts'
import { MASK } from '../../layout/secrets.ts'
import type { NodeShape } from '../../layout/shape.ts'
import type { Value } from '../../schema/types.ts'
import { formatPartialValue } from './partial-value.ts'
import { summarizeRow } from './row-summary.ts'

export interface ShownValue {
  readonly text: string
  /** The style: `count` is a size or count in place of the content, and `idle` a zero that means "none". */
  readonly look: 'plain' | 'null' | 'count' | 'idle' | 'none'
}

/** Characters and bytes that a row shows before it says how many there are in all. */
const MAX_CHARACTERS = 160
const MAX_HEX_BYTES = 16

const NO_VALUE: ShownValue = { text: '', look: 'none' }

/** The value of a row; a secret is masked unless `showSecrets` is set. */
export function formatValue(layout: Layout, row: number, showSecrets = false): ShownValue {
  const shape = layout.shape(row)
  const partial = formatPartialValue(layout, row, { showSecrets, formatText: formatStart, maxHexBytes: MAX_HEX_BYTES })
  if (partial !== undefined) return { text: partial, look: shape.startOf ? 'plain' : 'count' }
  if (shape.secret === true && !showSecrets && layout.end(row) > layout.start(row)) return { text: MASK, look: 'plain' }
  if (shape.role === 'undecoded' || shape.role === 'opaque' || isOpened(layout, row))
    return {
      text: formatQuantity(layout.content(row)?.length ?? layout.end(row) - layout.start(row), 'byte'),
      look: 'count',
    }
  const summary = summarizeRow(layout, row)
  if (summary !== undefined) return { text: summary, look: shape.role === 'group' ? 'count' : 'plain' }
  const content = layout.content(row)
  if (!content) return showValue(shape, layout.value(row))
  switch (shape.code) {
    case 'records':
    case 'compactRecords':
      return { text: formatQuantity(content.length, 'byte'), look: 'count' }
    case 'string':
    case 'compactString':
    case 'rawText':
      // A character takes at most four bytes.
      return { text: quotedText(utf8Decode(content.subarray(0, MAX_CHARACTERS * 4)), MAX_CHARACTERS), look: 'plain' }
    default:
      return { text: bytesText(content), look: content.length === 0 ? 'count' : 'plain' }
  }
}

/** The start of a truncated text. An ellipsis follows it, so it needs none of its own. */
function formatStart(bytes: Uint8Array): string | null {
  const text = printable(bytes.subarray(0, MAX_CHARACTERS), true)
  return text ? quotedText(text) : null
}

/** Whether the rows below show what the bytes of this one hold. */
const isOpened = (layout: Layout, row: number): boolean =>
  layout.shape(row).carries !== undefined && !layout.isLeaf(row)

/** `String` drops the sign of -0. */
export const signedText = (value: unknown): string => (Object.is(value, -0) ? '-0' : String(value))

/** Formats a value that is neither a string nor bytes. */
function showValue({ code, role }: NodeShape, value: Value | undefined): ShownValue {
  if (value === null) return { text: 'null', look: 'null' }
  if (value === undefined || typeof value === 'object') return NO_VALUE
  if (code === 'array' || code === 'compactArray')
    return { text: formatQuantity(Number(value), 'element'), look: 'count' }
  if (role === 'tagCount' && Number(value) === 0) return { text: '0', look: 'idle' }
  if (role === 'checksum') return { text: `0x${hexDigits(Number(value), 8)}`, look: 'plain' }
  return { text: signedText(value), look: 'plain' }
}

/** Text where the bytes are printable UTF-8, otherwise hex. */
export function bytesText(bytes: Uint8Array): string {
  if (bytes.length === 0) return '0 bytes'
  const text = printable(bytes.subarray(0, MAX_CHARACTERS * 3), bytes.length > MAX_CHARACTERS * 3)
  if (text !== null) return quotedText(text, MAX_CHARACTERS)
  const hex = hexText(bytes, MAX_HEX_BYTES)
  return bytes.length > MAX_HEX_BYTES ? `${hex} ${formatQuantity(bytes.length, 'byte')}` : hex
}

/** `07 6f 72`, at most `limit` bytes before an ellipsis. */
export const hexText = (bytes: Uint8Array, limit = Infinity): string =>
  hexEncode(bytes.subarray(0, limit), ' ') + (bytes.length > limit ? ' …' : '')

/** The bytes as text, or null where they are not UTF-8 or hold control characters. */
export function printable(bytes: Uint8Array, isTruncated = false): string | null {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream: isTruncated })
    return /[\p{Cc}\p{Co}\p{Cn}\uFEFF]/u.test(text.replace(/[\n\r\t]/g, '')) ? null : text
  } catch {
    return null
  }
}
