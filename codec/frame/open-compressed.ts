/** Opens the compressed content of batches, wrapper messages and telemetry. */
import type { Layout } from '../layout/layout.ts'
import { compressedField, isCompressed } from '../nested/compressed-field.ts'
import { openCompressedField } from '../nested/open-field.ts'
import { TELEMETRY } from '../nested/protobuf/telemetry.ts'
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

/** Compressed batches that are opened for one frame. */
const MAX_BATCHES = 10_000

interface OpenAllOptions {
  readonly limit?: number | undefined
  /** Gets a sentence if batches are left compressed. */
  readonly onLimit?: ((note: string) => void) | undefined
}

/** The frame itself, then the decompressed content of its batches, in order. */
export async function openAllCompressed(frame: Layout, { limit, onLimit }: OpenAllOptions = {}): Promise<Layout[]> {
  const spaces = [frame]
  for (let space = 0; space < spaces.length; space++) {
    const layout = spaces[space]!
    for (let row = 0; row < layout.rowCount; row++) {
      if (!mayBeCompressed(layout, row) || !isCompressed(layout, row)) continue
      if (spaces.length > MAX_BATCHES) {
        onLimit?.(
          `Only ${MAX_BATCHES} batches of a frame are decompressed: ${layout.path(row)} and later ones are not.`,
        )
        return spaces
      }
      spaces.push(await openCompressed(layout, row, limit === undefined ? {} : { limit }))
    }
  }
  return spaces
}

/** A quick check before isCompressed. True only for the content itself, not for the batch or message around it. */
function mayBeCompressed(layout: Layout, row: number): boolean {
  const { role, code } = layout.shape(row)
  return role === 'opaque' || (role === 'field' && (code === 'bytes' || code === 'compactBytes'))
}
