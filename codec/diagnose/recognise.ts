/** Decides how to read one piece of bytes: as the user chose, as the bytes say, as the best candidate, or as the closest one. */
import { int32At } from '../bytes/numbers.ts'
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../records/value.ts'
import { SASL_FRAME } from '../nested/sasl/frame.ts'
import type { Candidate } from './candidates.ts'
import { type Chosen, matchSize } from './possible-specs.ts'
import { byRank, candidatesFor, isSure, mayBeTruncatedFrame, mayBeOtherResponse } from './candidates.ts'
import type { Foreign } from './diagnosis.ts'
import { foreignProtocol } from './foreign.ts'
import { isOfUnknownApi, mayBeBrokenRequest, mayBeKeyAndVersion, requestAt } from './possible-specs.ts'
import { oddSizeOf, withRightSize } from './hypotheses/size.ts'
import type { Meter } from './meter.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { hasSize, isFrame, UNRECOGNISED_FORMAT } from '../frame/frame-spec.ts'
import { isValueSpec, PROVEN_VALUE } from './value-reading.ts'

/** Below this score a candidate is not used. Records and values are recognised by how they begin, so they may contain an error. */
const minScore = ({ format }: FrameSpec, sized: boolean): number =>
  format === 'size+header+body' || (sized && isFrame({ format })) ? 0 : format.startsWith('reading:') ? -24 : -60

/**
 * Many short keys and values fit some body by chance. If the bytes may be one, a frame without a size needs this score.
 */
const MIN_SCORE_AGAINST_VALUE = -10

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
  /** Specs of earlier frames, which are tried first. */
  readonly seen: readonly FrameSpec[]
  /** The bytes as a key or value, if they can be one. */
  readonly value?: Candidate | undefined
}

/** What the bytes are, without the request that they may belong to. */
export function recognise(bytes: Uint8Array, chosen: Chosen, meter: Meter, context: RecognitionContext): Recognised {
  const { framed, seen, value } = context
  const foreign = mayBeForeign(chosen, bytes) ? foreignProtocol(bytes) : undefined
  if (foreign?.protocol === 'text' && value && value.score > 0)
    return { spec: value.spec, sure: value.score >= PROVEN_VALUE, candidates: [value] }
  if (foreign) return { spec: fallbackSpec(bytes, chosen), sure: true, candidates: [], foreign }
  if (isCompleteSpec(chosen)) return { spec: chosen, sure: true, candidates: [] }
  const own = ownFormat(bytes, chosen)
  if (own) return { spec: { format: own }, sure: true, candidates: [] }
  if (chosen.side !== 'response' && chosen.apiKey === undefined && chosen.format === undefined && isOfUnknownApi(bytes))
    return { spec: { format: 'size+header+body', side: 'request' }, sure: true, candidates: [] }
  const others = candidatesFor(bytes, framed ? { format: 'size+header+body', ...chosen } : chosen, meter, seen)
  const candidates = value ? withValue(bytes, others, value) : others
  const [best] = candidates
  const odd = chosen.apiKey === undefined ? oddSizeOf(bytes) : undefined
  // A frame that decodes cleanly can still have a second size where its correlation id seems to be. A client id after
  // it proves that.
  if (odd && (requestAt(bytes, odd.width)?.hasClientId === true || !(best?.clean && hasSize(best.spec)))) {
    const inner = candidatesFor(withRightSize(bytes, odd), { ...chosen, format: 'size+header+body' }, meter, seen)
    const [inside] = inner
    if (inside && (inside.clean || inside.named)) {
      const sure = (inside.clean && inside.named === true) || isSure(inner)
      return { spec: { ...inside.spec, sizeWidth: odd.width }, sure, candidates: inner }
    }
  }
  const known = chosen.apiKey !== undefined && chosen.version !== undefined
  // A candidate that may fit by chance is offered, but not used.
  const isLikely = ({ spec, score }: Candidate): boolean =>
    known ||
    score > (value && isFrame(spec) && !hasSize(spec) ? MIN_SCORE_AGAINST_VALUE : minScore(spec, sizeIsRight(bytes)))
  const accepted = candidates.find(
    (one) => ((one === best || isValueSpec(one.spec)) && isLikely(one)) || one.named,
  )?.spec
  if (accepted && isValueSpec(accepted)) {
    const sure = accepted === best?.spec && best.score >= PROVEN_VALUE && isSure(candidates)
    return { spec: accepted, sure, candidates }
  }
  if (value && !accepted && !startsLikeFrame(bytes))
    return { spec: { format: UNRECOGNISED_FORMAT }, sure: false, candidates }
  const spec = { ...chosen, ...(accepted ?? fallbackSpec(bytes, chosen)) }
  const doubtful =
    odd !== undefined ||
    (chosen.apiKey === undefined && best !== undefined && mayBeOtherResponse(best)) ||
    (accepted && chosen.side === undefined && mayBeBrokenRequest(bytes, accepted))
  const sure =
    (known && chosen.side !== undefined && !mayBeTruncatedFrame(candidates)) ||
    (accepted !== undefined && !doubtful && isSure(candidates))
  // Bytes that fit only as a truncated body may as well be a truncated frame with its size.
  const mayHaveSize =
    known && best?.clean === false && !hasSize(spec) && candidates.some(({ nearly }) => nearly === true)
  return { spec, sure: sure && !mayHaveSize, candidates }
}

/** Points against a value whose first bytes are also the right size of a frame. */
const VALID_SIZE_PENALTY = 30

function withValue(bytes: Uint8Array, others: readonly Candidate[], value: Candidate): readonly Candidate[] {
  if ((others[0]?.named && value.score <= PROVEN_VALUE) || (sizeIsRight(bytes) && value.score < 0)) return others
  const ranked = sizeIsRight(bytes) ? { ...value, score: value.score - VALID_SIZE_PENALTY } : value
  // Plain JSON, text and Protobuf are less specific readings of the same bytes.
  const isLesser = ({ spec }: Candidate): boolean => value.score > 0 && PLAIN_FORMATS.test(spec.format)
  return [ranked, ...others.filter((other) => !isLesser(other))].sort(byRank)
}

const PLAIN_FORMATS = /^reading:(?:text|json|json-members|protobuf)$/

/** Whether bytes that fit nothing still have a size or a header, so that it helps to show where they break as a frame. */
function startsLikeFrame(bytes: Uint8Array): boolean {
  if (bytes.length < 8) return [0, 1, 4].every((at) => (bytes[at] ?? 0) === 0)
  if (sizeIsRight(bytes) || requestAt(bytes, 0) || requestAt(bytes, 4)) return true
  return matchSize(bytes) === 'near' || (bytes[0] === 0 && bytes[4] === 0 && mayBeKeyAndVersion(bytes, 4))
}

/** Bytes that the user chose to read as something other than a frame are not checked for other protocols. */
const mayBeForeign = ({ format }: Chosen, bytes: Uint8Array): boolean =>
  bytes.length > 0 && (format === undefined || format === 'size+header+body')

/** Whether nothing needs to be recognised. A request names its API and version itself. */
export function isCompleteSpec(chosen: Chosen): chosen is FrameSpec {
  const { format, side, apiKey, version } = chosen
  if (format === undefined) return false
  if (!isFrame({ format })) return true
  const isInHeader = side === 'request' && format !== 'body'
  return side !== undefined && (isInHeader || (apiKey !== undefined && version !== undefined))
}

/** A format that bytes cannot have by chance, whoever sent them. */
function ownFormat(bytes: Uint8Array, { format, apiKey }: Chosen): FrameSpec['format'] | undefined {
  if (format !== undefined || apiKey !== undefined) return undefined
  if (startsValidRecords(bytes)) return 'recordset'
  return SASL_FRAME.fits(bytes) ? `reading:${SASL_FRAME.name}` : undefined
}

/** Whether the bytes begin with a whole batch or message with a correct checksum. */
export function startsValidRecords(bytes: Uint8Array): boolean {
  const magic = bytes[MAGIC_OFFSET] ?? 3
  if (magic > 2 || bytes.length < CRC_START) return false
  const end = LOG_OVERHEAD + int32At(bytes, 8)
  if (end < CRC_START || end > bytes.length) return false
  return magic === 2
    ? crc32c(bytes, CRC_START, end) === int32At(bytes, MAGIC_OFFSET + 1) >>> 0
    : crc32(bytes, MAGIC_OFFSET, end) === int32At(bytes, LOG_OVERHEAD) >>> 0
}

const sizeIsRight = (bytes: Uint8Array): boolean => bytes.length >= 8 && int32At(bytes, 0) === bytes.length - 4

/** How to read bytes that fit nothing. */
function fallbackSpec(bytes: Uint8Array, chosen: Chosen): FrameSpec {
  const [bare, sized] = [requestAt(bytes, 0) !== undefined, requestAt(bytes, 4) !== undefined]
  const known = chosen.apiKey !== undefined && chosen.version !== undefined
  const side = chosen.side ?? (known || (sizeIsRight(bytes) && !sized) ? 'response' : 'request')
  return { format: bare && !sized && side === 'request' ? 'header+body' : 'size+header+body', side, ...chosen }
}
