/** Decodes bytes that are one nested format, such as a key or value of Kafka's own topics. */
import { Layout } from '../layout/layout.ts'
import { messageOfShape, type NodeShape } from '../layout/shape.ts'
import { Tape } from '../layout/tape.ts'
import type { NestedFormat } from './nested-format.ts'

const ROOT: NodeShape = {
  name: '',
  label: 'value',
  type: 'value',
  region: 'request',
  role: 'root',
  code: 'none',
  words: 'value',
}

/** Rows over bytes of a nested format. Never throws on bytes. */
export function decodeNested(bytes: Uint8Array, format: NestedFormat): Layout {
  const tape = new Tape(bytes)
  const root = tape.open(tape.use([ROOT]), 0)
  const { label, struct } = format.read(tape, 0, bytes.length, ROOT.region, new Map())
  // Not a spread, which is slow with new keys: see `annotate`.
  const shape: NodeShape = Object.assign({}, ROOT, { label }, struct && { struct })
  tape.reshape(root, shape)
  tape.close(root, bytes.length)
  const message = messageOfShape(shape)
  return new Layout(tape, {
    kind: 'value',
    format: format.name,
    read: (other) => decodeNested(other, format),
    ...(message ? { schema: message.schema, version: message.version } : {}),
  })
}
