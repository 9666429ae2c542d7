/**
 * Decides whether four bytes that are not the frame's size are a wrong size, or the correlation id of a response that
 * has no size. Clients remove the size before they log a response, and their ids pass through the range of sizes.
 *
 *     00 00 01 2c      00 00 00 00      00 00 00 01 ...
 *     correlation id   ThrottleTimeMs   Topics             a sound ListOffsets response v2
 *     size             correlation id   Topics             v1, with a wrong size
 *
 * So such a size is no evidence, and the sound reading wins unless the values speak against it, as when the
 * correlation id would be ThrottleTimeMs. A sound message whose size counts itself or is little-endian keeps its size.
 */
import { int32At } from '../../bytes/numbers.ts'
import { decodePlain } from '../../frame/decode.ts'
import { hasSize } from '../../frame/frame-spec.ts'
import { byRank, type Context, priorOf, rankOf } from './candidate-scores.ts'
import type { Candidate } from './candidates.ts'
import { withRightSize } from '../hypotheses/size.ts'
import { hasSwappedSize } from '../possible-specs.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { scoreAsTruncated } from './truncated-message.ts'
import { CLASSIC_LENGTH_BONUS, CLEAN_BONUS, FRAMED_SCORE, SURE_MARGIN, UNSIZED_RESPONSE } from '../weights.ts'

export const isSoundWithoutSize = ({ spec, clean, isAbsurd }: Candidate): boolean =>
  clean && !isAbsurd && spec.format === 'header+body' && spec.side === 'response'

/** Whether the best candidate rests on a size that neither the length nor a request header confirms. */
export const hasDoubtfulSize = ({ sizeMatch }: Context, best: Candidate | undefined): boolean =>
  sizeMatch !== 'whole' && best !== undefined && hasSize(best.spec) && !best.clean && !best.named

/** Ranks the sorted candidates again. If the reading that loses is likely too, it is marked as the rival. */
export function weighSizeAgainstId(context: Context, candidates: Candidate[]): Candidate[] {
  const sized = candidates.find(({ spec }) => hasSize(spec))
  const unsized = candidates.find(isSoundWithoutSize)
  if (!sized || !unsized || !hasDoubtfulSize(context, sized)) return candidates
  const sizedValues = scoreSizedValues(context, sized)
  const unsizedValues = unsized.score - priorOf(context, unsized.spec)
  const doubts = countDoubts(context, sized, unsized)
  const needed =
    doubts > 0
      ? Math.max(0, sizedValues) + doubts * UNSIZED_RESPONSE.minLead
      : sizedValues - UNSIZED_RESPONSE.maxDeficit
  const isContender = sized.score > FRAMED_SCORE || rankOf(sized) >= rankOf(unsized)
  const keepsSize = isContender && (unsizedValues < needed || hasCommonSizeMistake(context, sized))
  const [winner, loser] = keepsSize ? [sized, unsized] : [unsized, sized]
  const mayBeSize = keepsSize || (sized.nearly === true && context.sizeMatch !== 'none')
  const leadInValues = keepsSize ? sizedValues - unsizedValues : unsizedValues - sizedValues
  const areBothLikely = mayBeSize && leadInValues <= SURE_MARGIN
  // All readings in the loser's layout move behind the winner, and keep their order.
  const penalty = Math.max(0, rankOf(loser) - rankOf(winner) + 1)
  return candidates
    .map((one): Candidate => (one === loser && areBothLikely ? { ...one, isRival: true } : one))
    .map((one) => (one.spec.format === loser.spec.format && !one.named ? { ...one, score: one.score - penalty } : one))
    .sort(byRank)
}

/** The plausibility of the values as far as they go, or else after the best fix. The size's own points are left out. */
function scoreSizedValues(context: Context, { spec, score, nearly }: Candidate): number {
  const asTheyAre = scoreAsTruncated(context.bytes.subarray(4), { ...spec, format: 'header+body' }, context.meter)
  const needsNoFix = nearly === true && asTheyAre > -Infinity
  const afterFix = needsNoFix ? -Infinity : score - priorOf(context, spec) - CLEAN_BONUS
  return Math.max(asTheyAre, afterFix) - CLASSIC_LENGTH_BONUS
}

/** Whether the size counts itself or is little-endian, and nothing else is wrong. */
function hasCommonSizeMistake({ bytes, meter }: Context, { spec, isAbsurd }: Candidate): boolean {
  const isCommon = int32At(bytes, 0) === bytes.length || hasSwappedSize(bytes)
  return isCommon && !isAbsurd && decodesCleanly(meter.count(decodePlain(withRightSize(bytes, { width: 4 }), spec)))
}

/** The signs of a fit by chance. Nearly any number reads as a throttle time, but few responses have one. */
function countDoubts({ bytes, meter }: Context, sized: Candidate, unsized: Candidate): number {
  const layout = meter.count(decodePlain(bytes, unsized.spec))
  const throttle = layout.row('body.ThrottleTimeMs')
  const isThrottled = throttle >= 0 && layout.value(throttle) !== 0
  return [isThrottled, hasUsualHeader(bytes, sized), bytes.length <= SIZE_AND_ID_BYTES].filter(Boolean).length
}

const SIZE_AND_ID_BYTES = 8
/** The next number has the bytes of the error code 0 and a null message. */
const MAX_USUAL_ID = 0xfffe

/** Zeros do not count: most bodies begin with them, and only a first request has the correlation id 0. */
function hasUsualHeader(bytes: Uint8Array, { spec }: Candidate): boolean {
  const id = int32At(bytes, 4)
  return id > 0 && (spec.side === 'request' || id <= MAX_USUAL_ID)
}

/** The candidates in the order in which they are offered: the best, its rival, and then the others. */
export function withRivalSecond(candidates: readonly Candidate[]): readonly Candidate[] {
  const [best, ...others] = candidates
  const rival = others.find(({ isRival }) => isRival)
  return best && rival ? [best, rival, ...others.filter((one) => one !== rival)] : candidates
}
