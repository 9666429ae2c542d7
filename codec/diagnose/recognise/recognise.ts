/**
 * Decides how to read one piece of bytes: as the user chose, as the bytes say, as the best candidate, or as the closest
 * one. Bytes that fit nothing get `UNRECOGNISED_FORMAT`, unless a right size, a request header or their connection shows
 * that they are a frame.
 */
import { int16At, int32At } from '../../bytes/numbers.ts'
import { MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { API } from '../../catalog/api-keys.ts'
import { MAX_SMALL_NUMBER, MIN_UNSIZED_BYTES } from '../../input/proof/proof.ts'
import { hasRequestHeader } from '../../input/proof/whole-frames.ts'
import { startsShiftedBatch } from '../hypotheses/batch-fields.ts'
import { hasWrongMagic } from '../hypotheses/batch-magic.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { findValidBatch } from '../../records/unaligned.ts'
import { BATCHES_WITHIN } from '../../nested/batches-within.ts'
import { SASL_FRAME, startsLikeSasl } from '../../nested/sasl/frame.ts'
import type { Candidate } from './candidates.ts'
import { type Chosen, matchSize } from '../possible-specs.ts'
import { byRank } from './candidate-scores.ts'
import { candidatesFor, isSure, mayBeTruncatedFrame, mayBeOtherResponse } from './candidates.ts'
import type { Foreign } from '../diagnosis.ts'
import { foreignProtocol } from './foreign.ts'
import { isOfUnknownApi, mayBeBrokenRequest, requestAt } from '../possible-specs.ts'
import { type OddSize, oddSizeOf, withRightSize } from '../hypotheses/size.ts'
import type { Meter } from '../meter.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { findRequestHeader, isDoubtfulRequest } from './request-header.ts'
import { hasHeader, hasSize, isFrame, isOfMessage, isPart, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { findFittingParts, readAsChosenPart } from './part-readings.ts'
import { withRivalSecond } from './size-or-id.ts'
import { isValueSpec } from './value-reading.ts'
import {
  MIN_CHOSEN_SCORE,
  MIN_RESIZED_SCORE,
  MIN_SCORES,
  MIN_SCORE_AGAINST_VALUE,
  PROVEN_VALUE,
  SIZE_PRIORS,
  STRONG_EVIDENCE,
  VALID_SIZE_PENALTY,
} from '../weights.ts'
import { isText } from '../score/value-scores.ts'
import { isMarkerKey, MARKER_KEY_FORMAT } from '../../frame/nested-formats.ts'

export interface Recognised {
  readonly spec: FrameSpec
  /** Whether it was chosen or the bytes show it; otherwise it is a guess. */
  readonly sure: boolean
  /** All that fit, best first. */
  readonly candidates: readonly Candidate[]
  readonly foreign?: Foreign
}

/** What the surrounding bytes imply. */
export interface RecognitionContext {
  /** Whether they are one of several frames, so that their size is certain. */
  readonly framed: boolean
  /** Whether the text shows that they were sent over a connection. */
  readonly isSent?: boolean
  /** Specs of earlier frames, which are tried first. */
  readonly seen: readonly FrameSpec[]
  /** The bytes as a key or value, if they can be one. */
  readonly value?: Candidate | undefined
}

/** What the bytes are, without the request that they may belong to. The first stage that has a result decides. */
export function recognise(bytes: Uint8Array, chosen: Chosen, meter: Meter, context: RecognitionContext): Recognised {
  const { framed, isSent = false, seen, value } = context
  const evident = asOtherProtocol(bytes, chosen, value) ?? asStated(bytes, chosen) ?? asFragment(bytes, chosen, value)
  if (evident) return evident
  const part = isPart(chosen) && readAsChosenPart(bytes, chosen, meter)
  if (part) return part
  const others = candidatesFor(bytes, framed ? { format: 'size+header+body', ...chosen } : chosen, meter, seen)
  const candidates = value ? withValue(bytes, others, value) : others
  const odd = chosen.apiKey === undefined ? oddSizeOf(bytes) : undefined
  const ranking = { bytes, chosen, value, candidates, odd, isSent }
  const found = behindOddSize(ranking, meter, seen) ?? asBestCandidate(ranking)
  // An error code of 0 and the length of a message, as many elements begin, look like a right size.
  const isDoubtfulFrame = !found.sure && !isSent && candidates[0]?.clean !== true && matchSize(bytes) === 'whole'
  const parts = isDoubtfulFrame ? findFittingParts(bytes, chosen, meter) : []
  if (parts.length > 0) return { ...found, candidates: [...found.candidates, ...parts] }
  const mayBeStartOfRequest = found.sure && !isFrame(found.spec) && hasRequestHeader(bytes, 4)
  if (mayBeStartOfRequest) return { ...found, sure: false }
  const isWeak = found.spec.format === UNRECOGNISED_FORMAT || (isValueSpec(found.spec) && !found.sure)
  return isWeak ? (behindWrongSize(ranking, meter) ?? found) : found
}

/** The bytes with their candidates, best first. */
interface Ranking {
  readonly bytes: Uint8Array
  readonly chosen: Chosen
  readonly value: Candidate | undefined
  readonly candidates: readonly Candidate[]
  readonly odd: OddSize | undefined
  readonly isSent: boolean
}

/** HTTP, TLS and the like. Plain text can also be a key or value. */
function asOtherProtocol(bytes: Uint8Array, chosen: Chosen, value: Candidate | undefined): Recognised | undefined {
  const foreign = mayBeForeign(chosen, bytes) ? foreignProtocol(bytes) : undefined
  if (foreign?.protocol === 'text' && value && value.score > 0)
    return { spec: value.spec, sure: value.score >= PROVEN_VALUE, candidates: [value] }
  return foreign && { spec: fallbackSpec(bytes, chosen), sure: true, candidates: [], foreign }
}

/** What the user chose or the bytes state, so that nothing needs to be compared. */
function asStated(bytes: Uint8Array, chosen: Chosen): Recognised | undefined {
  if (isCompleteSpec(chosen)) return { spec: chosen, sure: true, candidates: [] }
  if (endsInChosenHeader(bytes, chosen))
    return { spec: { ...chosen, format: 'size+header+body', side: 'request' }, sure: true, candidates: [] }
  if (chosen.format !== undefined || chosen.apiKey !== undefined) return undefined
  const format = ownFormat(bytes)
  if (format) return { spec: { format }, sure: true, candidates: [] }
  if (chosen.side === 'response' || !isOfUnknownApi(bytes)) return undefined
  return { spec: { format: 'size+header+body', side: 'request' }, sure: true, candidates: [] }
}

/** From the size to the length of the client id. */
const REQUEST_HEAD_BYTES = 14

/** Whether the four bytes after a size are the key and version of the chosen request. */
const hasChosenKeyAfterSize = (bytes: Uint8Array, { side, apiKey = 0, version }: Chosen): boolean =>
  side !== 'response' && version !== undefined && bytes.length >= 8 && int32At(bytes, 4) === ((apiKey << 16) | version)

/** Whether a size is followed by the chosen API and version, and the bytes end too early for a client id to confirm that. */
function endsInChosenHeader(bytes: Uint8Array, chosen: Chosen): boolean {
  if (chosen.format !== undefined || !hasChosenKeyAfterSize(bytes, chosen)) return false
  const size = int32At(bytes, 0)
  const headerEnd = REQUEST_HEAD_BYTES + (bytes.length < REQUEST_HEAD_BYTES ? 1 : int16At(bytes, 12))
  const isTruncated = bytes.length < headerEnd && headerEnd - 4 <= size && size <= MAX_FRAME_BYTES
  // Zeros begin too many bodies to name Produce v0.
  return isTruncated && int32At(bytes, 4) !== 0
}

/** So few bytes fit dozens of structures. */
export const MAX_FRAGMENT_BYTES = 4
const INTEGER_FORMATS: Readonly<Record<number, FrameSpec['format']>> = {
  1: 'reading:int8',
  2: 'reading:int16',
  4: 'reading:int32',
  8: 'reading:int64',
}
/** From 2001 to 2100, in milliseconds. */
const USUAL_TIMES = { min: 1e12, max: 4.1e12 }

/** A count or a time as LongSerializer writes it. With fewer zeros, the bytes can be a size or a schema id. */
function isUsualLong(bytes: Uint8Array): boolean {
  if (bytes.length !== 8) return false
  const value = int32At(bytes, 0) * 2 ** 32 + (int32At(bytes, 4) >>> 0)
  return Math.abs(value) < 2 ** 24 || (value >= USUAL_TIMES.min && value <= USUAL_TIMES.max && bytes[4] !== 0)
}

/** A few zeros are the empty form of most structures. */
const areFewZeros = (bytes: Uint8Array): boolean => bytes.length < 8 && bytes.every((byte) => byte === 0)

/** A number, or too short to tell. Bytes that were sent over a connection, and so are no `value`, begin a frame. */
function asFragment(bytes: Uint8Array, chosen: Chosen, value: Candidate | undefined): Recognised | undefined {
  const isPlainValue = value !== undefined && (isUsualLong(bytes) || areFewZeros(bytes))
  const isFragment = bytes.length > 0 && (bytes.length <= MAX_FRAGMENT_BYTES || isPlainValue)
  if (!isFragment || chosen.format !== undefined || chosen.apiKey !== undefined) return undefined
  if (!value) return { spec: fallbackSpec(bytes, chosen), sure: false, candidates: [] }
  // JSON, or a value that fits the user's schema.
  if (value.score > 0) return { spec: value.spec, sure: value.score >= PROVEN_VALUE, candidates: [value] }
  const integer = INTEGER_FORMATS[bytes.length]
  const formats = [integer, bytes.every(isText) && 'reading:text', isMarkerKey(bytes) && MARKER_KEY_FORMAT] as const
  const candidates = formats.flatMap((format) => (format ? [{ spec: { format }, clean: true, score: 0 }] : []))
  return { spec: { format: integer ?? UNRECOGNISED_FORMAT }, sure: false, candidates: [...candidates, value] }
}

/** The frame after a size that is no single int32. */
function behindOddSize(
  { bytes, chosen, candidates: [best], odd }: Ranking,
  meter: Meter,
  seen: readonly FrameSpec[],
): Recognised | undefined {
  if (!odd) return undefined
  // A frame that decodes cleanly can still have a second size where its correlation id seems to be. A client id after
  // it proves that.
  if (best?.clean && hasSize(best.spec) && requestAt(bytes, odd.width)?.hasClientId !== true) return undefined
  const candidates = candidatesFor(withRightSize(bytes, odd), { ...chosen, format: 'size+header+body' }, meter, seen)
  const [inside] = candidates
  if (!inside || !(inside.clean || inside.named)) return undefined
  const sure = (inside.clean && inside.named === true) || isSure(candidates)
  return { spec: { ...inside.spec, sizeWidth: odd.width }, sure, candidates }
}

/** The last resort: a sound response after a size that is far off, such as a 0 that was never filled in. */
function behindWrongSize({ bytes, chosen, value }: Ranking, meter: Meter): Recognised | undefined {
  const mayBeSize = bytes.length >= MIN_UNSIZED_BYTES && int32At(bytes, 0) >>> 0 <= MAX_SMALL_NUMBER
  if (!mayBeSize || chosen.side === 'request') return undefined
  const asResponse = { ...chosen, format: 'size+header+body', side: 'response' } as const
  // It is not charged to the budget, which later frames of the input need for likelier readings.
  const own = meter.part()
  const candidates = candidatesFor(withRightSize(bytes, { width: 4 }), asResponse, own, [], false)
    .filter(({ clean, isAbsurd, score }) => clean && !isAbsurd && score >= MIN_RESIZED_SCORE)
    .map(({ spec, score }) => ({ spec, clean: false, score: score - SIZE_PRIORS.whole }))
  meter.add(own)
  const [best] = candidates
  if (!best || (value && value.score >= best.score)) return undefined
  return { spec: best.spec, sure: false, candidates: value ? [...candidates, value] : candidates }
}

/** The best candidate that is likely enough, or else the closest spec. */
function asBestCandidate(ranking: Ranking): Recognised {
  const { chosen, value, candidates } = ranking
  const [best] = candidates
  const accepted = candidates.find(
    (one) => ((one === best || isValueSpec(one.spec)) && isLikely(one, ranking)) || one.named,
  )?.spec
  const isWeak = !accepted || (isValueSpec(accepted) && (value?.score ?? 0) < PROVEN_VALUE)
  if (isWeak && hasBatchInside(ranking))
    return { spec: { format: `reading:${BATCHES_WITHIN.name}` }, sure: false, candidates }
  if (accepted && isValueSpec(accepted)) {
    const sure = accepted === best?.spec && best.score >= PROVEN_VALUE && isSure(candidates)
    return { spec: accepted, sure, candidates }
  }
  if (!accepted && mayBeBareLogin(ranking)) return { spec: { format: 'reading:sasl' }, sure: false, candidates }
  if (!accepted && !isMeantAsFrame(ranking)) return { spec: { format: UNRECOGNISED_FORMAT }, sure: false, candidates }
  const spec = { ...chosen, ...(accepted ?? closestSpec(ranking)) }
  const sure = isSettledByChoice(ranking) || (accepted !== undefined && isSettledByBytes(accepted, ranking))
  return { spec, sure: sure && !mayHaveSize(spec, ranking), candidates: withRivalSecond(candidates) }
}

/** A piece from the middle of a frame or a segment. With a size that fits, it is rather a frame with a mistake. */
function hasBatchInside({ bytes, chosen }: Ranking): boolean {
  if (chosen.format !== undefined || chosen.apiKey !== undefined) return false
  const sizeMatch = matchSize(bytes)
  return sizeMatch !== 'whole' && sizeMatch !== 'near' && findValidBatch(bytes, 0, bytes.length) < bytes.length
}

/** Behind other frames or on a connection only frames are ranked, but a login without a size must be masked there too. */
const mayBeBareLogin = ({ bytes, chosen }: Ranking): boolean =>
  chosen.format === undefined && chosen.apiKey === undefined && startsLikeSasl(bytes)

const namesMessage = ({ apiKey, version }: Chosen): boolean => apiKey !== undefined && version !== undefined

/** A candidate that may fit by chance is offered, but not used. */
function isLikely(
  { spec, score, clean, nearly, endsNear, isRepairedRequest }: Candidate,
  { bytes, chosen, value }: Ranking,
): boolean {
  if (namesMessage(chosen)) return true
  const isConfirmedByFix = isRepairedRequest === true && matchSize(bytes) !== 'none'
  const isConfirmedByValues = spec.apiKey !== API.Produce && score >= STRONG_EVIDENCE
  if (!clean && !isConfirmedByFix && !isConfirmedByValues && isDoubtfulRequest(bytes, spec)) return false
  if (isFrame(spec) && chosen.apiKey !== undefined) {
    // A size vouches for a frame that is sound as far as it goes, even if that ends inside its first name.
    if (nearly && matchSize(bytes) === 'truncated' && score > MIN_SCORES.frame) return true
    const { nearEnd, min, perByte, max } = MIN_CHOSEN_SCORE
    return clean || score > (endsNear ? nearEnd : Math.min(max, Math.max(min, perByte * bytes.length)))
  }
  if (value && isFrame(spec) && !hasSize(spec)) return score > MIN_SCORE_AGAINST_VALUE
  if (spec.format === 'size+header+body' || (sizeIsRight(bytes) && isFrame(spec))) return score > MIN_SCORES.frame
  return score > (spec.format.startsWith('reading:') ? MIN_SCORES.nestedFormat : MIN_SCORES.other)
}

const isSettledByChoice = ({ chosen, candidates }: Ranking): boolean =>
  namesMessage(chosen) && chosen.side !== undefined && !mayBeTruncatedFrame(candidates)

function isSettledByBytes(accepted: FrameSpec, { bytes, chosen, candidates, odd }: Ranking): boolean {
  const mayBeOtherApi = chosen.apiKey === undefined && mayBeOtherResponse(candidates[0]!)
  const mayBeOtherSide = chosen.side === undefined && mayBeBrokenRequest(bytes, accepted)
  return !odd && !mayBeOtherApi && !mayBeOtherSide && isSure(candidates)
}

/** Bytes that fit only as a truncated body may as well be a truncated frame with its size. */
function mayHaveSize(spec: FrameSpec, { bytes, chosen, candidates }: Ranking): boolean {
  const isBrokenWithoutSize = namesMessage(chosen) && candidates[0]?.clean === false && !hasSize(spec)
  return isBrokenWithoutSize && (candidates.some(({ nearly }) => nearly) || hasChosenKeyAfterSize(bytes, chosen))
}

function withValue(bytes: Uint8Array, others: readonly Candidate[], value: Candidate): readonly Candidate[] {
  if ((others[0]?.named && value.score <= PROVEN_VALUE) || (sizeIsRight(bytes) && value.score < 0)) return others
  const ranked = sizeIsRight(bytes) ? { ...value, score: value.score - VALID_SIZE_PENALTY.value } : value
  // Plain JSON, text and Protobuf are less specific readings of the same bytes.
  const isLesser = ({ spec }: Candidate): boolean => value.score > 0 && PLAIN_FORMATS.test(spec.format)
  return [ranked, ...others.filter((other) => !isLesser(other))].sort(byRank)
}

const PLAIN_FORMATS = /^reading:(?:text|json|json-members|protobuf)$/

/** Whether the user, a connection, a size or a header says that bytes which fit nothing are a frame. It then helps to show where they break. */
function isMeantAsFrame({ bytes, chosen, isSent }: Ranking): boolean {
  if (chosen.format !== undefined || isSent || bytes.length === 0) return true
  return sizeIsRight(bytes) || findRequestHeader(bytes) !== undefined
}

/** With the API known, the version that fits a response best. */
function closestSpec({ bytes, chosen, candidates }: Ranking): FrameSpec {
  const fallback = fallbackSpec(bytes, chosen)
  const isSameLayout = ({ spec }: Candidate): boolean => spec.format === fallback.format && spec.side === fallback.side
  return (chosen.apiKey === undefined ? undefined : candidates.find(isSameLayout)?.spec) ?? fallback
}

/** Bytes that the user chose to read as something other than a frame are not checked for other protocols. */
const mayBeForeign = ({ format }: Chosen, bytes: Uint8Array): boolean =>
  bytes.length > 0 && (format === undefined || format === 'size+header+body')

/** Whether nothing needs to be recognised. A request names its API and version itself. */
export function isCompleteSpec(chosen: Chosen): chosen is FrameSpec {
  const { format, side, apiKey, version } = chosen
  if (format === undefined) return false
  if (!isOfMessage({ format })) return true
  const isInHeader = side === 'request' && hasHeader({ format })
  return side !== undefined && (isInHeader || (apiKey !== undefined && version !== undefined))
}

/** A format that bytes cannot have by chance, whoever sent them. */
function ownFormat(bytes: Uint8Array): FrameSpec['format'] | undefined {
  if (startsValidRecords(bytes) || hasWrongMagic(bytes) || startsShiftedBatch(bytes)) return 'recordset'
  return SASL_FRAME.fits(bytes) ? `reading:${SASL_FRAME.name}` : undefined
}

const sizeIsRight = (bytes: Uint8Array): boolean => bytes.length >= 8 && int32At(bytes, 0) === bytes.length - 4

/** How to read bytes that fit nothing. */
function fallbackSpec(bytes: Uint8Array, chosen: Chosen): FrameSpec {
  const request = findRequestHeader(bytes)
  const hasZeroKey = bytes.length >= 8 && int32At(bytes, 4) >>> 16 === 0
  const isResponse =
    namesMessage(chosen) || (sizeIsRight(bytes) ? !(request && hasSize(request)) : !request && hasZeroKey)
  const side = chosen.side ?? (isResponse ? 'response' : 'request')
  const format = side === 'request' && request ? request.format : 'size+header+body'
  return { format, side, ...chosen }
}
