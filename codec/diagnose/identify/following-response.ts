/** Decides whether bytes are the response to a request that they follow, although no correlation id after a size shows it. */
import { int32At } from '../../bytes/numbers.ts'
import { type Format, type FrameSpec, hasHeader, sameSpec, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { startsLikeSasl } from '../../nested/sasl/frame.ts'
import { rankOf } from '../recognise/candidate-scores.ts'
import { type Candidate, candidatesFor, mayBeOtherResponse } from '../recognise/candidates.ts'
import { isClearlyOther } from '../recognise/hinted-readings.ts'
import type { Meter } from '../meter.ts'
import { allowed, type Chosen } from '../possible-specs.ts'
import type { Recognised } from '../recognise/recognise.ts'
import { type Asked, responseSpec } from '../recognise/response-layout.ts'
import { isValueSpec } from '../recognise/value-reading.ts'
import { FOLLOWS_BONUS, LABELLED_RESPONSE_BONUS, WEAK_SCORE } from '../weights.ts'

/** The response that a request calls for, in the layout that fits the bytes best. */
export interface ExpectedResponse extends Asked {
  readonly format: Format
}

/** The bytes as that response, sound or faulty, unless they are more plausible as what they are `alone`. */
export function asResponseTo(
  expected: ExpectedResponse,
  bytes: Uint8Array,
  chosen: Chosen,
  alone: Recognised,
  meter: Meter,
): Recognised | undefined {
  const rival = alone.spec.format === UNRECOGNISED_FORMAT ? undefined : alone.candidates[0]
  const spec = responseSpec(expected, expected.format)
  if (!allowed(spec, chosen) || (alone.sure && !rival) || rival?.named) return undefined
  // Among many frames, the search for `alone` uses up the budget. A new part always has a few reads.
  const ownMeter = meter.part()
  const [own] = candidatesFor(bytes, spec, ownMeter)
  meter.use(ownMeter)
  // As a broken response, a login would not be masked.
  if (!own || (!own.clean && startsLikeSasl(bytes))) return undefined
  const isStated = chosen.side === 'response'
  const isWhole = int32At(bytes, 0) === bytes.length - 4
  const startsWithId = spec.format === 'header+body' && int32At(bytes, 0) === expected.id
  const isSoundBody = spec.format === 'body' && own.clean && !isClearlyOther(alone, own)
  // A registry's prefix begins with zeros, which are neither a size nor, by themselves, the correlation id 0.
  const isFramedValue = rival !== undefined && isValueSpec(rival.spec) && rival.score >= 0 && !isWhole && !own.clean
  // Bytes too short for a header are no evidence against it.
  const isUnopposed = startsWithId || isSoundBody || bytes.length <= 8 || (rival ? mayBeChance(rival, spec) : isWhole)
  const isLikely =
    (isUnopposed && !isFramedValue) ||
    (rival
      ? rankOf(own) + (isStated ? LABELLED_RESPONSE_BONUS : FOLLOWS_BONUS) >= rankOf(rival)
      : isStated || own.score > 0)
  if (!isLikely) return undefined
  const others = isStated ? [] : alone.candidates.filter((other) => !sameSpec(other.spec, spec))
  // Many bodies are all zeros, and so is padding. Zeros do not show the correlation id 0 either.
  const isShown = (startsWithId || isSoundBody) && bytes.some((byte) => byte !== 0)
  return { spec, sure: isShown || isStated, candidates: [own, ...others] }
}

/** Whether a rival is too weak to rule out the response: it has the same API, or it may fit by chance. */
function mayBeChance(rival: Candidate, { apiKey }: FrameSpec): boolean {
  const { spec, score } = rival
  if (spec.side === 'response' && spec.apiKey === apiKey) return true
  if (!hasHeader(spec)) return score < WEAK_SCORE
  return spec.side === 'request' ? spec.apiKey === 0 && score < WEAK_SCORE : mayBeOtherResponse(rival)
}
