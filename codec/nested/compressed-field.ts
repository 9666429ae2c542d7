/**
 * Finds bytes fields with compressed content: the metrics of PushTelemetry (KIP-714). The field CompressionType names
 * the codec.
 */
import type { Layout } from '../layout/layout.ts'
import { messageOfShape } from '../layout/shape.ts'
import { contentStart } from '../layout/read-value.ts'
import { codecWithId } from '../records/compression/codecs.ts'
import type { AnyCodec } from '../records/decompress.ts'
import { findCompressedRecords } from '../records/find-compressed.ts'
import { laterIn } from '../records/later-records.ts'

export interface CompressedField {
  readonly row: number
  readonly codec: AnyCodec
  /** Half-open range of the compressed bytes, after the field's length. */
  readonly start: number
  readonly end: number
}

/** The compressed content of the row, or undefined. */
export function compressedField(layout: Layout, row: number): CompressedField | undefined {
  if (row < 1 || row >= layout.rowCount) return undefined
  const own = layout.shape(row).codec
  if (own) return { row, codec: own, start: layout.start(row), end: layout.end(row) }
  if (layout.shape(row).name !== 'Metrics' || !layout.isLeaf(row)) return undefined
  const parent = layout.parent(row)
  if (messageOfShape(layout.shape(parent))?.schema.name !== 'PushTelemetryRequest') return undefined
  const type = layout.children(parent).find((child) => layout.shape(child).name === 'CompressionType')
  const codec = type === undefined ? undefined : codecWithId(Number(layout.value(type)))
  const start = contentStart(layout.shape(row), layout.bytes, layout.start(row))
  const end = layout.end(row)
  return codec === undefined || start < 0 || start === end ? undefined : { row, codec, start, end }
}

/**
 * Whether openCompressed can open the row: compressed records, a message that wraps others, compressed telemetry, and the
 * records of a large batch.
 */
export const isCompressed = (layout: Layout, row: number): boolean =>
  findCompressedRecords(layout, row) !== undefined ||
  compressedField(layout, row) !== undefined ||
  laterIn(layout, row) >= 0
