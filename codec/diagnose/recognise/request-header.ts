/** Tells the header of a broken request from numbers that only look like one. */
import { API } from '../../catalog/api-keys.ts'
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, hasHeader, hasSize, headerStart } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { findValidBatch } from '../../records/unaligned.ts'
import { hasAbsurdValues, TRUNCATION_CODES } from '../score/plausibility.ts'
import { matchSize, mayBeNewer, requestAt, requestSpecs } from '../possible-specs.ts'
import { decodesCleanly, severeProblems } from '../severe-problems.ts'
import { decodeAsTruncated } from './truncated-message.ts'
import { isText } from '../score/value-scores.ts'

/** The request that the bytes begin with, unless its header is a coincidence. */
export const findRequestHeader = (bytes: Uint8Array): FrameSpec | undefined =>
  [...requestSpecs(bytes)].find((spec) => !isDoubtfulRequest(bytes, spec))

/**
 * Whether no size, client id or sound body supports the API key in broken bytes. Produce needs more: a throttle time of 0, a
 * count and a topic read as its key and version, a correlation id and a client id.
 */
export function isDoubtfulRequest(bytes: Uint8Array, spec: FrameSpec): boolean {
  if (spec.side !== 'request' || !hasHeader(spec)) return false
  const at = headerStart(spec)
  const sizeMatch = hasSize(spec) ? matchSize(bytes) : 'none'
  const hasNullClientId = bytes[at + 8] === 0xff && bytes[at + 9] === 0xff
  const hasClientId = hasNullClientId || requestAt(bytes, at)?.hasClientId === true
  const request = bytes.subarray(at)
  const unsized: FrameSpec = { ...spec, format: 'header+body' }
  const isSound = (): boolean => decodesCleanly(decodePlain(request, unsized))
  if (spec.apiKey !== API.Produce) {
    if (hasClientId || sizeMatch !== 'none') return false
    const hasOnlyWrongSize = hasSize(spec) && !mayBeNewer(spec) && isSound()
    return !hasOnlyWrongSize
  }
  if (hasClientId && sizeMatch === 'whole') return false
  if (isSound() && hasBatch(request)) return false
  const isHeaderDistinct = hasClientId && spec.version !== 0
  if (isHeaderDistinct && sizeMatch === 'near') return false
  const layout = decodeAsTruncated(request, unsized)
  if (hasUsualSettings(layout)) return !hasClientId && sizeMatch === 'none'
  return !(isHeaderDistinct && sizeMatch === 'truncated' && isSoundSoFar(layout))
}

const hasBatch = (bytes: Uint8Array): boolean => findValidBatch(bytes, 0, bytes.length) < bytes.length

/** Clients set it in whole tenths of a second. */
const TIMEOUT_STEP_MS = 100
const MAX_USUAL_TIMEOUT_MS = 600_000

/** Whether a Produce request has a valid Acks and a timeout that a client would set, or any short one before a topic. */
function hasUsualSettings(layout: Layout): boolean {
  const [acks, timeoutMs] = ['body.Acks', 'body.TimeoutMs'].map((path) => {
    const row = layout.row(path)
    return row < 0 ? NaN : Number(layout.value(row))
  }) as [number, number]
  const isRound = timeoutMs > 0 && timeoutMs % TIMEOUT_STEP_MS === 0
  const precedesTopic = timeoutMs >= 0 && timeoutMs <= MAX_USUAL_TIMEOUT_MS && hasTopic(layout)
  return Math.abs(acks) <= 1 && (isRound || precedesTopic)
}

function hasTopic(layout: Layout): boolean {
  const row = layout.row('body.TopicData[0].Name')
  const name = row < 0 ? undefined : layout.content(row)
  return Boolean(name?.length) && name!.every(isText)
}

const isSoundSoFar = (layout: Layout): boolean =>
  severeProblems(layout).every(({ code }) => TRUNCATION_CODES.has(code)) && !hasAbsurdValues(layout)
