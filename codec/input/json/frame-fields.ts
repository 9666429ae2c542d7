/** The JSON of `decode` has a frame twice: as `hex`, and as fields. This encodes the fields, and tells whether they were edited. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import { getApi } from '../../catalog/apis.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { fromKafkaJson, toKafkaJson } from '../../message/kafka-json.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { isCount, type Line } from './line-numbers.ts'
import { inRange } from '../../schema/versions.ts'

interface RecordedFrame {
  readonly bytes: Uint8Array
  readonly decode: (bytes: Uint8Array) => Layout
  /** Whether the JSON has the fields of the header. */
  readonly hasHeader: boolean
}

/**
 * `encoded` is what the fields give. A sound frame need not be encoded as Kafka would, so its own fields are encoded for
 * the comparison. Those of a broken frame are incomplete, so a difference from them is `unknown`.
 */
export function detectEdit(
  encoded: Uint8Array | undefined,
  { bytes, decode, hasHeader }: RecordedFrame,
): 'same' | 'edited' | 'unknown' {
  if (encoded && sameBytes(encoded, bytes)) return 'same'
  const layout = decode(bytes)
  const unedited = reencodeFields(layout, hasHeader)
  if (!unedited) return 'unknown'
  if (encoded && sameBytes(encoded, unedited)) return 'same'
  return layout.problems.some(({ severity }) => isBroken(severity)) ? 'unknown' : 'edited'
}

/** What `decode` and then `encode` make of a frame; undefined if it has no body. */
function reencodeFields(layout: Layout, withHeader: boolean): Uint8Array | undefined {
  const { schema, side, apiKey, version, readAs } = layout.subject
  const body = partOf(layout, 'body')
  if (!schema || version === undefined || readAs !== undefined || body === undefined) return undefined
  const header = withHeader ? partOf(layout, 'header') : undefined
  return encodeFields({ side, apiKey, version, header, body: toKafkaJson(schema, version, body) })?.bytes
}

export function encodeFields({ side, apiKey, version, header, body }: Line): InputChunk | undefined {
  const api = isCount(apiKey) ? getApi(apiKey) : undefined
  if (side !== 'request' && side !== 'response') return undefined
  if (!api || !isCount(version) || !inRange(api.versions, version)) return undefined
  const { correlationId, clientId } = Object(header) as Line
  const frame = { side, apiKey: api.apiKey, version } as const
  try {
    const bytes = encodeFrame({
      ...frame,
      header: {
        correlationId: typeof correlationId === 'number' ? correlationId : 0,
        ...(side === 'request' && (typeof clientId === 'string' || clientId === null) && { clientId }),
      },
      body: fromKafkaJson(messageOf(api, side), version, body),
    })
    return { bytes, direction: side === 'request' ? 'client' : 'server', holes: [], frame }
  } catch (error) {
    if (error instanceof EncodeError || error instanceof RangeError) return undefined
    throw error
  }
}
