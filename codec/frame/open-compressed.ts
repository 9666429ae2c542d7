/** Opens the compressed content of batches, wrapper messages and telemetry. */
import { Layout } from '../layout/layout.ts'
import { compressedField, type CompressedField, isCompressed } from '../nested/compressed-field.ts'
import { isBroken } from '../layout/problem.ts'
import type { NodeShape } from '../layout/shape.ts'
import { Tape } from '../layout/tape.ts'
import { noteStream, openCompressedRecords, type OpenOptions } from '../records/open-compressed.ts'
import { formatCompressedSizes } from '../records/compressed-sizes.ts'
import { decompress, loadCodecs } from '../records/decompress.ts'
import type { NestedFormat } from '../nested/nested-format.ts'
import { TELEMETRY } from '../nested/protobuf/telemetry.ts'
import { openedLike } from './nested-formats.ts'

/**
 * The decompressed content of a bytes field as a separate layout, read as `format`. Its paths continue the path of the
 * field.
 */
async function openCompressedField(
  layout: Layout,
  field: CompressedField,
  format: NestedFormat,
  { limit, decompress: open = decompress }: OpenOptions = {},
): Promise<Layout> {
  const compressed = layout.bytes.subarray(field.start, field.end)
  const { codec } = field
  const { readInflated } = layout.shape(field.row)
  const options = limit === undefined ? {} : { limit }
  const content = await (codec === 'zlib' || codec === 'deflate'
    ? decompress(codec, compressed, options)
    : open(codec, compressed, options))
  const read = (bytes: Uint8Array, first: boolean): Layout => {
    const tape = new Tape(bytes)
    const shape: NodeShape = {
      name: layout.path(field.row),
      label: `${field.codec}, ${formatCompressedSizes(compressed.length, bytes.length)}`,
      type: 'decompressed',
      region: layout.shape(field.row).region,
      role: 'root',
      code: 'none',
      words: 'opaque.content',
    }
    const root = tape.open(tape.use([shape]), 0)
    if (readInflated) readInflated(tape)
    else format.read(tape, 0, bytes.length, shape.region, new Map())
    if (first) noteStream(tape, content, 2)
    tape.close(root, bytes.length)
    return new Layout(tape, { kind: 'value', read: (other) => read(other, false) }, { layout, row: field.row })
  }
  return read(content.bytes, true)
}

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
  /** Called with a note for the user if batches stay compressed because of `MAX_BATCHES`. */
  readonly onLimit?: ((note: string) => void) | undefined
}

/** The frame itself, then the decompressed content of its batches, in order. */
export async function openAllCompressed(frame: Layout, { limit, onLimit }: OpenAllOptions = {}): Promise<Layout[]> {
  const layouts = [frame]
  for (let index = 0; index < layouts.length; index++) {
    const layout = layouts[index]!
    for (let row = 0; row < layout.rowCount; row++) {
      if (!mayBeCompressed(layout, row) || !isCompressed(layout, row)) continue
      if (layouts.length > MAX_BATCHES) {
        onLimit?.(
          `Only ${MAX_BATCHES} batches of a frame are decompressed: ${layout.path(row)} and later ones are not.`,
        )
        return layouts
      }
      layouts.push(await openCompressed(layout, row, limit === undefined ? {} : { limit }))
    }
  }
  // Undecoded bytes can hold compressed records too, and are masked while their codec is not loaded.
  const isBrokenFrame = frame.problems.some(({ severity }) => isBroken(severity))
  if (isBrokenFrame && (frame.subject.findCompressedSecrets?.(frame).length ?? 0) > 0) await loadCodecs()
  return layouts
}

/** A quick check before isCompressed. True only for the content itself, not for the batch or message around it. */
function mayBeCompressed(layout: Layout, row: number): boolean {
  const { role, code } = layout.shape(row)
  return role === 'opaque' || (role === 'field' && (code === 'bytes' || code === 'compactBytes'))
}
