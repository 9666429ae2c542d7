/** Which record formats have a row that is not a field of a schema. */
import type { NodeShape } from '../../../codec/index.ts'

/** A sentence about the formats that have such a row; undefined for rows outside of records. */
export function recordFormat({ words, role }: NodeShape): string | undefined {
  if (words === undefined || role === 'opaque' || role === 'root') return undefined
  if (words === 'message.timestamp') return 'Message format v1 only, since Kafka 0.10 (KIP-32).'
  if (words.startsWith('message.')) return 'Message formats v0 and v1, before Kafka 0.11.'
  if (/^(batch|record)(\.|$)|^header\.(?!re)/.test(words)) return 'Record batches (magic 2), since Kafka 0.11 (KIP-98).'
  return undefined
}
