/** Decodes frames, bodies, records and all other formats to layouts, and opens the nested formats in them. */
import { plainBytes } from '../bytes/plain-bytes.ts'
import { quotedText } from '../bytes/visible-text.ts'
import { decodePlainFrame, type FrameContext } from './decode-frame.ts'
import { decodePart } from './decode-part.ts'
import { Layout } from '../layout/layout.ts'
import type { NodeShape, Region } from '../layout/shape.ts'
import { ROWS_AT_ONCE, Tape } from '../layout/tape.ts'
import { readBody } from '../message/read-body.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { MessageSchema } from '../schema/types.ts'
import { recordsReader } from './records-reader.ts'
import { decodeNested } from '../nested/decode-nested.ts'
import { METADATA_RECORD } from '../nested/catalog-formats.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import { type FrameSpec, hasHeader, hasSize, isPart } from './frame-spec.ts'
import { formatNamed, opened } from './nested-formats.ts'
import { withGap, withoutStart } from './gap.ts'

/**
 * Rows over the body of one message, without size and header. Does not open nested formats. Throws SchemaError for a
 * version that the schema does not have.
 */
function decodePlainMessage(
  schema: MessageSchema,
  version: number,
  bytes: Uint8Array,
  rowsAtOnce = ROWS_AT_ONCE,
): Layout {
  const message = resolveMessage(schema, version)
  const region: Region = schema.type === 'response' ? 'response' : schema.type === 'header' ? 'header' : 'request'
  const tape = new Tape(bytes, rowsAtOnce)
  const shape: NodeShape = {
    name: 'body',
    label: schema.draftName ?? schema.name,
    type: `message v${String(version)}`,
    region,
    role: 'root',
    code: 'none',
    struct: message,
    words: 'body',
  }
  const root = tape.open(tape.use([shape]), 0)
  readBody(
    tape,
    schema,
    version,
    0,
    bytes.length,
    region,
    recordsReader(schema.type === 'request' ? 'request' : 'response'),
  )
  tape.close(root, bytes.length)
  return new Layout(tape, {
    kind: 'message',
    schema,
    version,
    read: (other, maxRows) => decodePlainMessage(schema, version, other, maxRows),
  })
}

/**
 * Rows over a frame with its size: a request, if `context` does not say anything else. A response needs the API and
 * version of its request. Never throws.
 */
export const decodeFrame = (bytes: Uint8Array, context: FrameContext = { side: 'request' }): Layout =>
  opened(decodePlainFrame(plainBytes(bytes), context))

/** Rows over the body of a message. Never throws on bytes; throws SchemaError for a version that does not exist. */
export const decodeMessage = (schema: MessageSchema, version: number, bytes: Uint8Array): Layout =>
  opened(decodePlainMessage(schema, version, bytes))

/** Rows over record batches and messages of every format, back to back; never throws. */
export const decodeRecords = (bytes: Uint8Array): Layout => opened(decodeRecordSet(bytes, 'info', ROWS_AT_ONCE))

/**
 * Rows over bytes in the format of `spec`. Never throws on bytes; throws RangeError for a format or schema that does
 * not exist.
 */
export const decodeAs = (bytes: Uint8Array, spec: FrameSpec): Layout => opened(decodePlain(bytes, spec))

/** Like decodeAs, but does not open nested formats. */
export function decodePlain(bytes: Uint8Array, spec: FrameSpec): Layout {
  if (spec.gap) return withGap(decodePlain(bytes, { ...spec, gap: undefined }), spec.gap)
  const { format, side = 'request', apiKey, version, headerVersion, holes, sizeWidth } = spec
  switch (format) {
    case 'size+header+body':
    case 'header+body':
    case 'body': {
      const parts = { hasSize: hasSize(spec), hasHeader: hasHeader(spec) }
      return decodePlainFrame(bytes, { side, apiKey, version, headerVersion, holes, sizeWidth, ...parts })
    }
    case 'recordset':
      return decodeRecordSet(bytes, 'info', ROWS_AT_ONCE)
    case 'metadata-record-value':
      return decodeNested(bytes, METADATA_RECORD)
    default: {
      if (isPart(spec)) return decodePart(bytes, spec)
      const name = /^(?:value|reading):(.+)$/.exec(format)?.[1]
      const nested = name === undefined ? undefined : formatNamed(name)
      if (!nested) throw new RangeError(`There is no format ${quotedText(format)}`)
      const layout = decodeNested(bytes, nested)
      return spec.lacksStart ? withoutStart(layout) : layout
    }
  }
}
