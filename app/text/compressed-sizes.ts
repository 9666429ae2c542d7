/** What follows the value of a compressed row, in the tree and in the Fields view. */
import { formatAfterWireSize, formatCompressedSizes, type Layout } from '../../codec/index.ts'

/** The value of compressed records is their size, and the text continues it. That of a field is its bytes. */
export function describeSizes(layout: Layout, row: number, { bytes }: Layout): string {
  if (layout.shape(row).role !== 'opaque') return formatCompressedSizes(layout.content(row)?.length ?? 0, bytes.length)
  return formatAfterWireSize(bytes.length, layout.isWhole(row))
}
