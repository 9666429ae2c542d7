/** Values read back from frames: moved to another version, or kept as header. */
import {
  decodeFrame,
  encodeFrame,
  getMessage,
  resolveMessage,
  sampleValue,
  smallestFrame,
  valueOf,
  type ApiInfo,
  type Layout,
  type SampleKind,
  type Side,
  type StructValue,
} from '../../../codec/index.ts'
import { FILLING_WORDS, type Filling } from '../../document/examples.ts'
import { carryOver } from './carry-over.ts'

/** The header of a frame that decodes, or undefined. */
export function headerOf(layout: Layout): StructValue | undefined {
  return frameValue(layout)?.header
}

/** A frame whose body is a sample of any kind, with `header` where it is given. */
export function filledFrame(
  api: ApiInfo,
  side: Side,
  version: number,
  kind: SampleKind,
  header: StructValue | undefined,
): Uint8Array {
  const body = sampleValue(getMessage(api[side]), version, kind)
  return encodeFrame({ side, apiKey: api.apiKey, version, header, body })
}

/** The values of a frame at another version, as far as that version has them; undefined where the frame does not decode. */
export function frameAtVersion(api: ApiInfo, side: Side, layout: Layout, version: number): Uint8Array | undefined {
  const old = frameValue(layout)
  if (old === undefined) return undefined
  const schema = getMessage(api[side])
  const smallest = frameValue(decodeFrame(smallestFrame(api, side, version), { side, apiKey: api.apiKey, version }))
  const headerSchema = getMessage(side === 'request' ? 'RequestHeader' : 'ResponseHeader')
  const headerVersion = side === 'request' ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version)
  const header = carryOver(resolveMessage(headerSchema, headerVersion), old.header, smallest?.header ?? {})
  if (side === 'request') Object.assign(header, { requestApiKey: api.apiKey, requestApiVersion: version })
  const body = carryOver(
    resolveMessage(schema, version),
    old.body,
    sampleValue(schema, version, 'smallest') as StructValue,
  )
  try {
    return encodeFrame({ side, apiKey: api.apiKey, version, header, body })
  } catch {
    return undefined
  }
}

function frameValue(layout: Layout): { header: StructValue; body: StructValue } | undefined {
  try {
    return valueOf(layout) as unknown as { header: StructValue; body: StructValue }
  } catch {
    return undefined
  }
}

/** What the page says of a side that another version could not take over, and of the one before it. */
export const startedAfresh = (before: string | null, side: Side, from: number, to: number, filling: Filling): string =>
  `The ${before === null ? '' : 'request and the '}${side} at v${String(from)} could not be read to the end, so ` +
  `v${String(to)} starts from ${FILLING_WORDS[filling]}. Undo brings the bytes back.`
