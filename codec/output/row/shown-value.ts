/** The value of a row for the CLI's output: with the text of record keys and values, and with secrets on request. */
import { hexEncode } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { Layout } from '../../layout/layout.ts'
import { contentStart } from '../../layout/read-value.ts'
import { hexPairs, MASK, overlaps } from '../../layout/secrets.ts'
import { BYTES_CODES } from '../../layout/shape.ts'
import { partialText, valueText } from './value-text.ts'

/** Empty for groups. */
export function shownValue(layout: Layout, row: number, showSecrets: boolean): string {
  const shape = layout.shape(row)
  if (shape.code === 'none' || (shape.role === 'group' && shape.name === 'body')) return ''
  const partial = partialText(layout, row, showSecrets)
  if (partial !== undefined) return partial
  const value = showSecrets && shape.secret === true ? layout.value(row) : undefined
  if (typeof value === 'string') return quotedText(value)
  if (value instanceof Uint8Array) return `${value.length} bytes: ${hexEncode(value, ' ')}`
  const text = recordText(layout, row)
  return text === undefined ? valueText(layout, row, showSecrets) : `${text}, ${valueText(layout, row)}`
}

/** The key or value of a record in quotation marks, if its bytes are readable text. */
function recordText(layout: Layout, row: number): string | undefined {
  const { region, secret, code } = layout.shape(row)
  if (region !== 'record' || !BYTES_CODES.has(code) || secret === true || !layout.isLeaf(row)) return undefined
  const bytes = layout.content(row)
  const text = bytes && bytes.length > 0 ? decoder.decode(bytes) : ''
  // Most texts are plain, and the tables of all characters are slow.
  if (/^[ !#-[\]-~]+$/.test(text)) return `"${text}"`
  return /^[^\p{Cc}\p{Cn}\ufffd]+$/u.test(text) ? quotedText(text) : undefined
}

const decoder = new TextDecoder()

/** The value of a row in JSON output; null for groups. */
export function nodeValue(layout: Layout, row: number, secrets: readonly Range[]): null | boolean | number | string {
  const value = layout.value(row)
  if (value === undefined || value === null) return null
  const [start, end] = [contentStart(layout.shape(row), layout.bytes, layout.start(row)), layout.end(row)]
  const hides = overlaps(secrets, start, end)
  if (hides && layout.shape(row).secret === true) return MASK
  if (typeof value === 'boolean') return value
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value.toString()
  // JSON cannot hold NaN and infinity.
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value)
  if (value instanceof Uint8Array)
    return hides ? hexPairs(layout.bytes, secrets, end - value.length, end).join('') : hexEncode(value)
  if (typeof value !== 'string') return null
  return hides ? MASK : value
}
