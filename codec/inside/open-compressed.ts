/** Opens the compressed content of batches, wrapper messages and telemetry. */
import type { Layout } from '../layout/layout.ts'
import { compressedField } from '../payloads/compressed-field.ts'
import { openCompressedField } from '../payloads/open-field.ts'
import { TELEMETRY } from '../payloads/telemetry.ts'
import { openCompressedRecords, type OpenOptions } from '../records/open-compressed.ts'
import { openedLike } from './nested-formats.ts'

/**
 * The content of a compressed row, or of the batch or message around it, as a separate layout over the decompressed
 * bytes, with `origin`. Its paths continue those of the batch. For a broken stream it has the part that could be read
 * and a problem. Rejects with RangeError if the row holds nothing compressed.
 */
export async function openCompressed(layout: Layout, row: number, options: OpenOptions = {}): Promise<Layout> {
  const field = compressedField(layout, row)
  const plain = field
    ? await openCompressedField(layout, field, TELEMETRY, options)
    : await openCompressedRecords(layout, row, options)
  return openedLike(layout, plain)
}
