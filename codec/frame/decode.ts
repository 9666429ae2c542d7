/** Decodes frames, bodies, records and all other formats to layouts, and opens the nested formats in them. */
import { quotedText } from '../bytes/visible-text.ts'
import type { FrameContext } from './decode-frame.ts'
import { decodePlainFrame } from './decode-frame.ts'
import { decodePlainMessage } from './decode-message.ts'
import type { Layout } from '../layout/layout.ts'
import { ROWS_AT_ONCE } from '../layout/tape.ts'
import { decodeNested } from '../nested/decode-value.ts'
import { METADATA_RECORD } from '../nested/versioned.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import type { MessageSchema } from '../schema/types.ts'
import type { FrameSpec } from './frame-spec.ts'
import { hasHeader, hasSize } from './frame-spec.ts'
import { opened, formatNamed } from './nested-formats.ts'

/**
 * Rows over a frame with its size: a request, if `context` does not say anything else. A response needs the API and
 * version of its request. Never throws.
 */
export const decodeFrame = (bytes: Uint8Array, context: FrameContext = { side: 'request' }): Layout =>
  opened(decodePlainFrame(bytes, context))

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
      const name = /^(?:value|reading):(.+)$/.exec(format)?.[1]
      const nested = name === undefined ? undefined : formatNamed(name)
      if (!nested) throw new RangeError(`There is no format ${quotedText(format)}`)
      return decodeNested(bytes, nested)
    }
  }
}
