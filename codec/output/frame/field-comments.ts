/** The bytes of a layout field by field, each with the words that name it in a comment of source code. */
import { formatQuantity } from '../../bytes/quantities.ts'
import type { Range } from '../../bytes/range.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets, MASK, overlaps } from '../../layout/secrets.ts'
import { printable } from '../row/format-value.ts'
import { labelValue } from '../row/labels.ts'
import { valueText } from '../row/value-text.ts'
import { type FieldLineOptions, listLeaves } from './field-lines.ts'

export interface CommentedBytes {
  readonly bytes: Uint8Array
  /** Any text. `commentedLiteral` makes it safe. */
  readonly comment: string
}

/** The comments above say which partition a batch is in, so its fields need not repeat that. */
const IMPLIED_PATH = /^body\.(?:.*\.(?=(?:batch|message)\[))?/

/** Enough to tell text from other bytes. */
const SAMPLE_BYTES = 480

/** Together they are exactly the bytes of the range. A secret has its real bytes, and a mask as its value. */
export function commentFields(layout: Layout, options: Omit<FieldLineOptions, 'paint'> = {}): CommentedBytes[] {
  const { range, showSecrets = false, secrets = showSecrets ? [] : findSecrets(layout) } = options
  return Array.from(listLeaves(layout, range), ({ row, path, start, end }) => {
    const isMasked = !showSecrets && overlaps(secrets, layout.start(row), layout.end(row))
    const value = isMasked ? MASK : describeValue(layout, row, showSecrets)
    const isWhole = start === layout.start(row) && end === layout.end(row)
    const name = `${isWhole ? '' : 'part of '}${path.replace(IMPLIED_PATH, '') || layout.name(row)}`
    return { bytes: layout.bytes.subarray(start, end), comment: value === '' ? name : `${name} = ${value}` }
  })
}

function describeValue(layout: Layout, row: number, showSecrets: boolean): string {
  const { text, look, encoding } = labelValue(layout, row, showSecrets)
  const { code, notation, secret } = layout.shape(row)
  const content = layout.content(row)
  if (!layout.isWhole(row)) return text
  if (content) {
    const isText = /string|text/i.test(code) || printable(content.subarray(0, SAMPLE_BYTES), true) !== null
    // Hex would only repeat the line.
    return isText || notation ? text : formatQuantity(content.length, 'byte')
  }
  const value = look === 'plain' && secret !== true ? valueText(layout, row) : text
  return encoding === undefined ? value : `${value}, ${encoding}`
}

/** Whether the range has more fields than `limit`. It stops counting there. */
export function hasMoreFields(layout: Layout, { start, end }: Range, limit: number): boolean {
  let count = 0
  for (let row = 0; row < layout.rowCount && layout.start(row) < end && count <= limit; row++)
    if (layout.isLeaf(row) && layout.end(row) > Math.max(start, layout.start(row))) count++
  return count > limit
}
