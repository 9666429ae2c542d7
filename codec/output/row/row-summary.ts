/**
 * The text that replaces the plain value of two kinds of row inside a record's key or value: the Protobuf message
 * indexes after a schema id, and the tokens of JSON. They are recognised by their description key, `words`.
 */
import { formatQuantity } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { Layout } from '../../layout/layout.ts'
import { childRows } from '../../message/value.ts'

const MAX_TOKEN_LENGTH = 160

/** The text for message indexes or a JSON token; undefined for all other rows. */
export function summarizeRow(layout: Layout, row: number): string | undefined {
  const { words, type, code } = layout.shape(row)
  if (words === 'registry.indexes') {
    const indexes = childRows(layout.tape, row)
      .slice(1)
      .map((child) => Number(layout.value(child)))
    return indexes.length === 0 ? '[0]' : `${formatQuantity(indexes.length, 'element')}: [${indexes.join(', ')}]`
  }
  if (words !== 'json.syntax' && (words !== 'json.value' || code === 'none')) return undefined
  // JSON is already escaped.
  const token = layout.value(row) as string
  const text = visibleText(token.length > MAX_TOKEN_LENGTH ? `${token.slice(0, MAX_TOKEN_LENGTH)}…` : token)
  return type === 'string' ? `"${text}"` : text
}
