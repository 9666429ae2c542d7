/** Values read back from frames: the header that stays when a body is filled. */
import {
  encodeFrame,
  getMessage,
  sampleValue,
  valueOf,
  type ApiInfo,
  type Layout,
  type SampleKind,
  type Side,
  type StructValue,
} from '../../../codec/index.ts'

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

function frameValue(layout: Layout): { header: StructValue; body: StructValue } | undefined {
  try {
    return valueOf(layout) as unknown as { header: StructValue; body: StructValue }
  } catch {
    return undefined
  }
}
