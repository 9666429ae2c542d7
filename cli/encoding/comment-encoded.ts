/** The fields of what `encode` writes, for `--comments`. */
import { type CommentedBytes, commentFields } from '../../codec/index.ts'
import type { Encoded } from './encode-document.ts'

export function commentEncoded({ bytes, decode, leads = [] }: Encoded): CommentedBytes[] {
  const layout = decode()
  if (!layout) return [{ bytes, comment: 'not decoded' }]
  const end = layout.bytes.length
  const length = leads.reduce((left, lead) => left - lead.bytes.length, bytes.length)
  return [...leads, ...commentFields(layout, { range: { start: end - length, end } })]
}
