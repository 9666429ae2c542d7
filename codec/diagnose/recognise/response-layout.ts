/**
 * Finds the layout of a response whose request is known. The request fixes API and version, so only three readings are left:
 *
 *     size  correlation id  body
 *           correlation id  body
 *                           body
 *
 * A matching correlation id shows little by itself: a count or a throttle time often equals 0 or 1 too.
 */
import { int32At } from '../../bytes/numbers.ts'
import { decodePlain } from '../../frame/decode.ts'
import { type Format, type FrameSpec, hasHeader, headerStart } from '../../frame/frame-spec.ts'
import { MIN_FRAME_BYTES } from '../../input/proof/proof.ts'
import { areFrames } from '../../input/proof/whole-frames.ts'
import { rankOf } from './candidate-scores.ts'
import { type Candidate, candidatesFor } from './candidates.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from '../meter.ts'
import { matchSize } from '../possible-specs.ts'
import { findRequestHeader } from './request-header.ts'
import { decodesCleanly, lacksOnlyItsEnd } from '../severe-problems.ts'
import { CORRELATION_ID_BONUS, REQUESTED_VERSION_BONUS } from '../weights.ts'

/** What a request says about its response. */
export interface Asked extends Pick<FrameSpec, 'apiKey' | 'version'> {
  readonly id: number
}

/** Counts, partitions and node ids often equal a correlation id up to this. */
export const MAX_COMMON_NUMBER = 3

/** Undefined unless the bytes are a request, with or without its size. */
export function askedBy(request: Uint8Array): Asked | undefined {
  const spec = findRequestHeader(request)
  return spec && { apiKey: spec.apiKey, version: spec.version, id: int32At(request, headerStart(spec) + 4) }
}

export const responseSpec = ({ apiKey, version }: Asked, format: Format): FrameSpec => ({
  format,
  side: 'response',
  apiKey,
  version,
})

/** The layout without a size in which all bytes are a sound response. Undefined also if they are rather a frame with its size. */
export function findUnsizedLayout(bytes: Uint8Array, asked: Asked): Format | undefined {
  const startsWithId = hasIdAt(bytes, 0, asked)
  // The response to an earlier request can have the length of this one without its size.
  if (areFrames(bytes) && !startsWithId) return undefined
  const formats: readonly Format[] = startsWithId ? ['header+body', 'body'] : ['body', 'header+body']
  const format = formats.find(
    (one) => isSound(bytes, responseSpec(asked, one)) && !hasFalseThrottleTime(bytes, responseSpec(asked, one), asked),
  )
  return format && !hasSizeField(bytes, asked) ? format : undefined
}

/** The most likely layout, also of a response that is broken or has another version. */
export function findLayout(bytes: Uint8Array, asked: Asked, meter: Meter): Format {
  const unsized = findUnsizedLayout(bytes, asked)
  if (unsized) return unsized
  const startsWithId = hasIdAt(bytes, 0, asked)
  if (matchSize(bytes) === 'whole' || hasSizeField(bytes, asked)) return 'size+header+body'
  const usual = startsWithId ? 'header+body' : 'size+header+body'
  const isIdDistinct = Math.abs(asked.id) > MAX_COMMON_NUMBER
  const hasDistinctId = isIdDistinct && (startsWithId || hasIdAt(bytes, 4, asked))
  if (hasDistinctId || bytes.length < MIN_FRAME_BYTES) return usual
  const rankAsResponse = (one: Candidate): number =>
    rankOf(one) +
    (one.spec.version === asked.version ? REQUESTED_VERSION_BONUS : 0) +
    (hasHeader(one.spec) && hasIdAt(bytes, headerStart(one.spec), asked) ? CORRELATION_ID_BONUS : 0)
  const ofApi = { side: 'response', apiKey: asked.apiKey } as const
  const ofOtherVersions = candidatesFor(bytes, ofApi, meter, [], false).filter(
    ({ clean, isAbsurd }) => clean && !isAbsurd,
  )
  const candidates = [...candidatesFor(bytes, { ...ofApi, version: asked.version }, meter), ...ofOtherVersions].filter(
    ({ spec }) => !hasFalseThrottleTime(bytes, spec, asked),
  )
  return candidates.sort((a, b) => rankAsResponse(b) - rankAsResponse(a))[0]?.spec.format ?? usual
}

const hasIdAt = (bytes: Uint8Array, at: number, { id }: Asked): boolean =>
  bytes.length >= at + 4 && int32At(bytes, at) === id

/**
 * Any bytes of the right length are a body of fixed fields. Few responses are throttled, so its first number is rather the
 * correlation id, or the size of a frame that is truncated before its id.
 */
function hasFalseThrottleTime(bytes: Uint8Array, spec: FrameSpec, asked: Asked): boolean {
  const mayStartFrame = hasIdAt(bytes, 0, asked) || bytes.length < MIN_FRAME_BYTES
  if (hasHeader(spec) || !mayStartFrame || int32At(bytes, 0) === 0) return false
  const layout = decodePlain(bytes, spec)
  const row = layout.row('body.ThrottleTimeMs')
  return row >= 0 && layout.start(row) === 0
}

/** Whether a sound response follows the first four bytes, or the start of one that is as long as they say. */
function hasSizeField(bytes: Uint8Array, asked: Asked): boolean {
  const sizeMatch = matchSize(bytes)
  const hasId = hasIdAt(bytes, 4, asked)
  const isLikeSize = sizeMatch === 'whole' || (sizeMatch === 'near' && !hasIdAt(bytes, 0, asked))
  if (!hasId && !isLikeSize) return false
  if (isSound(bytes.subarray(4), responseSpec(asked, 'header+body'))) return true
  if (!hasId || hasIdAt(bytes, 0, asked) || sizeMatch === 'none') return false
  return sizeMatch === 'whole' || lacksOnlyItsEnd(decodePlain(bytes, responseSpec(asked, 'size+header+body')))
}

const isSound = (bytes: Uint8Array, spec: FrameSpec): boolean =>
  mayFit(bytes, spec) && decodesCleanly(decodePlain(bytes, spec))
