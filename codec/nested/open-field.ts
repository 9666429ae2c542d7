/** Opens the compressed content of a bytes field. */
import { Layout } from '../layout/layout.ts'
import type { NodeShape } from '../layout/shape.ts'
import { Tape } from '../layout/tape.ts'
import { noteStream } from '../records/open-compressed.ts'
import type { OpenOptions } from '../records/open-compressed.ts'
import { decompress } from '../records/decompress.ts'
import type { CompressedField } from './compressed-field.ts'
import type { NestedFormat } from './nested-format.ts'

/** The decompressed content as a separate layout, read as `format`. Its paths continue the path of the field. */
export async function openCompressedField(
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
      label: `${field.codec}, ${compressed.length} -> ${bytes.length} bytes`,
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
