/**
 * Ranks the ways to decode unknown bytes: every format, API and version that fits, by the evidence for it.
 *
 * A request header names its API and version, and a record batch has a checksum, so those give few candidates. A
 * response or a bare body names nothing, so it is decoded as every version of every API, within the budget of a
 * `Meter`. Scores are in the points of `weights.ts`:
 *
 *     plausibility of the values   readable strings, known error codes, valid checksums
 *   + prior                        how common the format and the API are; whether the size prefix matches
 *   = score
 *   + CLEAN_BONUS                  if decoding ends exactly at the last byte
 *   = rank
 *
 * Unless one candidate is convincing, broken ones are scored again as they would be after their best fix. So a Metadata
 * response with one mistake can beat an unrelated message that fits by chance. The best candidate is only called sure
 * if it leads the next by more than `SURE_MARGIN`, and is clean or a request that its header or its fix confirms.
 */
import { int32At } from '../../bytes/numbers.ts'
import { spliced } from '../../bytes/byte-arrays.ts'
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { byRank, type Context, priorOf, rankOf, scoreLayout } from './candidate-scores.ts'
import { int16Bytes, int32Bytes } from '../hypotheses/change-bytes.ts'
import { decodesCleanly, severeProblems } from '../severe-problems.ts'
import { MAX_SPARE_BYTES } from '../hypotheses/size.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from '../meter.ts'
import { scoreWithoutEnd, scoreWithSpareBytes } from './near-end.ts'
import { TRUNCATION_CODES, evidence } from '../score/plausibility.ts'
import type { Chosen } from '../possible-specs.ts'
import {
  allowed,
  BARE_FORMATS,
  hasSwappedSize,
  matchSize,
  mayBeNewer,
  specsOfEveryApi,
  recordSpecs,
  requestAt,
  requestSpecs,
  SIZED_FORMATS,
  startsPartialBatch,
} from '../possible-specs.ts'
import { findRepairable, fitsWithMovedThrottleTime, scoreRepaired } from './repaired-specs.ts'
import { isDoubtfulRequest } from './request-header.ts'
import { hasDoubtfulSize, isSoundWithoutSize, weighSizeAgainstId } from './size-or-id.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { decodePlain } from '../../frame/decode.ts'
import { hasHeader, hasSize, headerStart, isFrame, sameSpec } from '../../frame/frame-spec.ts'
import {
  BROKEN_BODY_PENALTY,
  CLEAN_BONUS,
  CONVINCING_SCORE,
  FRAMED_SCORE,
  GUESS_PENALTY,
  HEADER_TAGS_PENALTY,
  MIN_HEADER_SCORE,
  MIN_SCORE_WITH_VALID_SIZE,
  MIN_START_SCORE,
  MIN_SURE_RESPONSE,
  MISREAD_LENGTH_PENALTY,
  MISTAKE_PENALTY,
  NEAR_END_BONUS,
  PARTIAL_BATCH_BONUS,
  STRONG_EVIDENCE,
  SURE_MARGIN,
} from '../weights.ts'

/** One way to read the bytes. */
export interface Candidate {
  readonly spec: FrameSpec
  /** Whether it uses up all bytes without an error. */
  readonly clean: boolean
  /** The evidence for it, roughly in bits. */
  readonly score: number
  /** Whether it would be clean if the size were right, or if the frame were not truncated. */
  readonly nearly?: true
  /**
   * For a broken one: whether its message ends within a few bytes of the last one, which is seldom chance.
   * @internal
   */
  readonly endsNear?: true
  /** Whether the bytes name the API and version themselves, in a request header with a client id. */
  readonly named?: true
  /**
   * Whether its values are absurd. It is ranked with the others, but not offered as an alternative.
   * @internal
   */
  readonly isAbsurd?: true
  /**
   * Whether it is a request with a plausible header that is well-formed after a fix.
   * @internal
   */
  readonly isRepairedRequest?: true
  /** @internal Whether it is the likely other reading of the first four bytes: as a size, or as a correlation id. */
  readonly isRival?: true
}

/** On large input, every spec decodes only this prefix, and only the best ones go on to decode all bytes. */
const PREFIX_BYTES = 2048
const MAX_FULL_DECODES = 32
const MAX_CANDIDATES = 400

/** The candidates that fit, best first. If none fits, the closest ones. `seen`: specs of earlier frames, to try first. */
export function candidatesFor(
  bytes: Uint8Array,
  chosen: Chosen,
  meter: Meter,
  seen: readonly FrameSpec[] = [],
  repairs = true,
): Candidate[] {
  const context = { bytes, meter, sizeMatch: matchSize(bytes) }
  if (chosen.format !== undefined && !isFrame({ format: chosen.format }))
    return [candidate(context, { ...chosen, format: chosen.format })]
  const search = (keepsBroken: boolean): Candidate[] => {
    const candidates = listCandidates(context, chosen, seen, keepsBroken)
    return repairs ? withRepaired(context, candidates, chosen, keepsBroken).sort(byRank) : candidates
  }
  const fitting = search(chosen.apiKey !== undefined && chosen.version !== undefined)
  const needsBrokenVersions = chosen.apiKey !== undefined && chosen.version === undefined && !isGoodEnough(fitting[0])
  const ranked = weighSizeAgainstId(context, needsBrokenVersions ? mergeCandidates(fitting, search(true)) : fitting)
  // Next to a request with a client id, a lower-ranked response is a coincidence.
  return ranked[0]?.named ? ranked.filter((one) => one.named) : ranked.slice(0, MAX_CANDIDATES)
}

const isGoodEnough = (best: Candidate | undefined): boolean =>
  best !== undefined && (best.named === true || (best.clean && !best.isAbsurd))

/** Both lists, with the better score for each spec. */
const mergeCandidates = (some: readonly Candidate[], others: readonly Candidate[]): Candidate[] =>
  [...some, ...others]
    .sort(byRank)
    .filter(({ spec }, i, all) => all.findIndex((other) => sameSpec(other.spec, spec)) === i)

/** Sorted. `known`: whether the API is known, so that broken readings of it count too. */
function listCandidates(context: Context, chosen: Chosen, seen: readonly FrameSpec[], known: boolean): Candidate[] {
  const { bytes } = context
  const candidates = [
    ...[...requestSpecs(bytes)].filter((spec) => allowed(spec, chosen)).flatMap((spec) => fromHeader(context, spec)),
    ...[...recordSpecs(bytes)]
      .filter((spec) => allowed(spec, chosen))
      .map((spec) => candidate(context, spec))
      .filter(({ score }) => context.sizeMatch !== 'whole' || score > MIN_SCORE_WITH_VALID_SIZE),
  ]
  const before = seen.filter((spec) => allowed(spec, chosen))
  // Only a response that reads to its last byte can be more likely than a request with a client id.
  const named = context.sizeMatch !== 'whole' && candidates.some((one) => one.named)
  if (known || (context.sizeMatch !== 'none' && !named)) {
    candidates.push(...findFitting(context, new Set([...before, ...specsOfEveryApi(chosen, SIZED_FORMATS)]), known))
    if (!known) candidates.push(...withHeaderTags(context, chosen))
  }
  if (known || !candidates.some(({ clean, spec, score }) => hasSize(spec) && (clean || score > FRAMED_SCORE)))
    candidates.push(...findFitting(context, specsOfEveryApi(chosen, BARE_FORMATS), known))
  else if (hasDoubtfulSize(context, candidates.sort(byRank)[0])) {
    const unsized = specsOfEveryApi(chosen, [['header+body', 'response']])
    candidates.push(...findFitting(context, unsized, false).filter(isSoundWithoutSize))
  }
  return candidates.sort(byRank)
}

/** For longer responses, repairs are not tried with every API. */
const MAX_GUESSED_BYTES = 4096
const MAX_REPAIRED = 6

/** Lets broken candidates compete by what they are after their best fix. The candidates are sorted. */
function withRepaired(context: Context, candidates: Candidate[], chosen: Chosen, isKnown: boolean): Candidate[] {
  const { bytes, meter, sizeMatch } = context
  const [best] = candidates
  const isFrameFit = best?.clean === true && hasSize(best.spec)
  const isOfChosenApi = chosen.apiKey !== undefined && chosen.version === undefined && best?.isAbsurd !== true
  if (best?.named || (isFrameFit && (isOfChosenApi || best.score >= CONVINCING_SCORE))) return candidates
  // With the API known and the size right, only an exact fit of another part of a frame could compete.
  const sized = candidates.filter(({ spec }) => hasSize(spec))
  const isFramed = isKnown && (sizeMatch === 'whole' || hasSwappedSize(bytes)) && !candidates.some(({ clean }) => clean)
  if (isFramed && sized.length === 1 && candidates.length > 1) return sized
  // Bytes that fit as they are outweigh a fix that needs another size too.
  const isSizeDoubtful =
    isKnown &&
    sizeMatch !== 'whole' &&
    !hasSwappedSize(bytes) &&
    candidates.some(({ clean, score }) => clean && score >= 0)
  const prior = (spec: FrameSpec): number => priorOf(context, spec)
  const repaired = (spec: FrameSpec): Candidate => {
    const { score, isRequest } = scoreRepaired(bytes, spec, meter)
    const bonus = hasSize(spec) && isSizeDoubtful ? 0 : CLEAN_BONUS
    const total = score + prior(spec) + bonus - MISTAKE_PENALTY
    return { spec, clean: false, score: total, ...(isRequest && { isRepairedRequest: true }) }
  }
  const broken = candidates
    .filter(({ clean, nearly }) => !clean && (isKnown || !nearly))
    .filter(({ spec }, i) => i < MAX_REPAIRED || (isKnown && fitsWithMovedThrottleTime(bytes, spec, meter)))
  const scored = candidates.map((one) => {
    const fixed = broken.includes(one) ? repaired(one.spec) : one
    return { ...one, ...fixed, score: Math.max(one.score, fixed.score) }
  })
  const isSettled = isKnown || (best?.clean === true && best.score >= CONVINCING_SCORE)
  if (isSettled || bytes.length > MAX_GUESSED_BYTES || !(sizeMatch === 'whole' || sizeMatch === 'near')) return scored
  const others = [...specsOfEveryApi(chosen, SIZED_FORMATS)].filter(
    (spec) => !candidates.some((one) => sameSpec(one.spec, spec)),
  )
  const guesses = findRepairable(bytes, others, prior, meter).map((spec) => ({
    spec,
    clean: false,
    score: repaired(spec).score - GUESS_PENALTY,
  }))
  // Beside an exact fit, a guess needs evidence of its own, and not only fewer oddities.
  const hasFit = isFrameFit && best.score > 0
  return [...scored, ...guesses.filter(({ spec, score }) => score > (hasFit ? prior(spec) + CLEAN_BONUS : 0))]
}

/** Whether the first candidate is certain, not only the best of several guesses. */
export function isSure([best, ...others]: readonly Candidate[]): boolean {
  if (!best || best.score <= 0) return false
  const [next] = others
  if (next && rankOf(best) - rankOf(next) <= SURE_MARGIN) return false
  // A broken response stays a guess: it names no API, and most mistakes are not tried with every API.
  return best.clean || best.named === true || (best.isRepairedRequest === true && !others.some(isFrameWithoutMistake))
}

const isFrameWithoutMistake = ({ spec, clean, score, isAbsurd }: Candidate): boolean =>
  clean && hasSize(spec) && score > 0 && !isAbsurd

export const mayBeOtherResponse = ({ spec, score }: Candidate): boolean =>
  spec.side === 'response' && hasHeader(spec) && score - (hasSize(spec) ? FRAMED_SCORE : 0) < MIN_SURE_RESPONSE

/** Whether bytes that decode cleanly without a size could equally be a truncated frame, or one with a wrong size. */
export const mayBeTruncatedFrame = ([best, ...others]: readonly Candidate[]): boolean =>
  best?.clean === true && others.some((other) => other.nearly === true && rankOf(best) - rankOf(other) <= SURE_MARGIN)

/** Without a size, longer lengths are taken as misread rather than as truncated. */
const MAX_UNSIZED_LENGTH = 65_536

/** Candidates for the specs that decode the bytes to their end, or for all specs if `keepAll` is set. */
function findFitting(context: Context, specs: Iterable<FrameSpec>, keepAll: boolean): Candidate[] {
  const { bytes, meter, sizeMatch } = context
  const found: Candidate[] = []
  const shortlist = bytes.length > PREFIX_BYTES ? shortlistByPrefix(context, specs, keepAll) : specs
  const size =
    sizeMatch === 'near' || (keepAll && sizeMatch === 'none')
      ? [{ start: 0, end: 4, bytes: int32Bytes(bytes.length - 4) }]
      : []
  const mayBeTruncated = !hasSwappedSize(bytes)
  const mayLackSize = sizeMatch === 'none' || sizeMatch === 'truncated'
  const hasMistakenSize = !mayBeTruncated || int32At(bytes, 0) === bytes.length
  const resized = spliced(bytes, size)
  for (const spec of shortlist) {
    if (!meter.mayTry) break
    const isSized = hasSize(spec) && sizeMatch !== 'whole'
    const shown = isSized ? resized : bytes
    const maxSpare = !hasSize(spec) && (mayLackSize || keepAll) ? MAX_SPARE_BYTES : 0
    if (!keepAll && !mayFit(shown, spec, isSized && mayBeTruncated ? int32At(bytes, 0) : undefined, maxSpare)) {
      meter.spend(0)
      continue
    }
    const layout = meter.count(decodePlain(shown, spec))
    const fits = decodesCleanly(layout)
    const uneven = fits || maxSpare === 0 ? undefined : withUnevenEnd(context, spec, layout, keepAll)
    if (uneven) {
      if (keepAll || uneven.score >= MIN_START_SCORE) found.push(uneven)
      continue
    }
    const truncated = !fits && isSized && mayBeTruncated && isOnlyTruncated(layout, int32At(bytes, 0))
    if (!fits && !truncated && !keepAll) continue
    const judgement = scoreLayout(context, spec, layout, truncated)
    // For a known API, a body that reads to its last byte outweighs a wrong size, and a truncated one fits too easily.
    // For any API, so does one whose size has a common mistake.
    const outweighsSize = isSized && fits && (keepAll || hasMistakenSize)
    const bonus = outweighsSize ? CLEAN_BONUS : keepAll && truncated ? -MISTAKE_PENALTY : 0
    const one = { ...judgement, score: judgement.score + bonus }
    const endsNear = fits || (truncated && sizeMatch === 'near')
    found.push(
      isSized
        ? { ...one, clean: false, ...((fits || truncated) && { nearly: true }), ...(endsNear && { endsNear }) }
        : one,
    )
  }
  return found
}

/** For a message without a size. Truncation is tried only for a known API, because nearly any bytes begin some message. */
function withUnevenEnd(context: Context, spec: FrameSpec, layout: Layout, isKnown: boolean): Candidate | undefined {
  const mayBeTruncated = isKnown && isOnlyTruncated(layout, MAX_UNSIZED_LENGTH)
  const end = mayBeTruncated ? scoreWithoutEnd(context.bytes, spec, context.meter) : scoreWithSpareBytes(layout)
  if (!end) return undefined
  // A size that is nearly right explains an uneven end better.
  const score = end.score + priorOf(context, spec) - (context.sizeMatch === 'near' ? NEAR_END_BONUS : 0)
  return { spec, clean: false, score, ...(end.isNear && { endsNear: true }) }
}

/** ApiVersions responses with the tag buffer of header v1, which they never have: the most common mistake of new brokers. */
function withHeaderTags(context: Context, chosen: Chosen): Candidate[] {
  const { bytes } = context
  if (bytes[8] !== 0) return []
  const { lo, hi } = getApi(API.ApiVersions)!.versions
  const specs = Array.from({ length: hi - lo + 1 }, (_, i): FrameSpec => {
    return { format: 'size+header+body', side: 'response', apiKey: API.ApiVersions, version: hi - i, headerVersion: 1 }
  })
  return findFitting(
    context,
    specs.filter((spec) => allowed(spec, chosen)),
    false,
  ).map(({ spec: { headerVersion: _, ...spec }, score }) => {
    return { spec, clean: false, score: score + CLEAN_BONUS - HEADER_TAGS_PENALTY }
  })
}

/** Whether only the end of the frame is missing: all lengths are possible in a frame of this size. */
const isOnlyTruncated = (layout: Layout, size: number): boolean =>
  severeProblems(layout).every(({ code, actual }) => TRUNCATION_CODES.has(code) && Number(actual) <= size)

function candidate(context: Context, spec: FrameSpec): Candidate {
  const layout = context.meter.count(decodePlain(context.bytes, spec))
  const one = scoreLayout(context, spec, layout)
  const isPartial = spec.format === 'recordset' && startsPartialBatch(context.bytes)
  if (isPartial) return { ...one, score: one.score + PARTIAL_BATCH_BONUS }
  const isMisreadValue = layout.subject.kind === 'value' && hasMisreadLength(layout)
  return isMisreadValue ? { ...one, score: one.score - MISREAD_LENGTH_PENALTY } : one
}

const hasMisreadLength = (layout: Layout): boolean =>
  severeProblems(layout).some(({ code, actual }) => TRUNCATION_CODES.has(code) && Number(actual) > MAX_UNSIZED_LENGTH)

/**
 * The candidate for the request that a header names. A broken or missing body does not count against a header with a
 * client id, but an unknown version needs a body that fits a known one.
 */
function fromHeader(context: Context, spec: FrameSpec): Candidate[] {
  const { bytes, meter, sizeMatch } = context
  // Any body decodes as a newer version, so the correlation id 14 before a count and a name would be Produce v14.
  if (!hasSize(spec) && mayBeNewer(spec) && isDoubtfulRequest(bytes, spec)) return []
  const layout = meter.count(decodePlain(bytes, spec))
  const hasClientId = requestAt(bytes, headerStart(spec))?.hasClientId === true
  if (decodesCleanly(layout)) return [{ ...scoreLayout(context, spec, layout), ...(hasClientId && { named: true }) }]
  const truncated = hasSize(spec) && sizeMatch !== 'whole' && isOnlyTruncated(layout, int32At(bytes, 0))
  if (!hasClientId) {
    const { score } = scoreLayout(context, spec, layout, truncated)
    // In a frame of the right size, a valid header outweighs one invalid field, also without a client id.
    const isValid = hasSize(spec) && sizeMatch === 'whole' && (requestAt(bytes, 4)?.apiKey ?? 0) > 0
    return [
      {
        spec,
        clean: false,
        score: isValid
          ? Math.max(score, Math.max(0, evidence(layout)) + priorOf(context, spec) - MISTAKE_PENALTY)
          : score,
      },
    ]
  }
  const known = getApi(spec.apiKey ?? -1)?.versions
  const isKnown = known !== undefined && spec.version! <= known.hi
  const nearest = isKnown ? layout : ofKnownVersion(context, spec)
  if (!nearest && !mayBeNewer(spec)) return []
  const shown = evidence(nearest ?? layout) - BROKEN_BODY_PENALTY
  // A response with a small correlation id looks like a header of API 0, so for that API the body must fit too.
  const fromApiKey = spec.apiKey !== 0 || (truncated && shown > STRONG_EVIDENCE)
  const score = (fromApiKey ? Math.max(MIN_HEADER_SCORE, shown) : shown) + priorOf(context, spec)
  const named = fromApiKey && hasSize(spec) && sizeMatch !== 'none'
  return [{ spec, clean: false, score, ...(named && { named }) }]
}

/** The layout under the newest known version that the bytes fit. */
function ofKnownVersion({ bytes, meter }: Context, spec: FrameSpec): Layout | undefined {
  const { lo, hi } = getApi(spec.apiKey ?? -1)!.versions
  const at = headerStart(spec) + 2
  for (let version = hi; version >= lo && meter.mayTry; version--) {
    const other = spliced(bytes, [{ start: at, end: at + 2, bytes: int16Bytes(version) }])
    const layout = meter.count(decodePlain(other, { ...spec, version }))
    if (decodesCleanly(layout)) return layout
  }
  return undefined
}

/** The specs that fit the start of the bytes best. With `keepsBroken`, a mistake there does not rule one out. */
function shortlistByPrefix(context: Context, specs: Iterable<FrameSpec>, keepsBroken: boolean): FrameSpec[] {
  const { bytes, meter } = context
  const start = bytes.subarray(0, PREFIX_BYTES)
  const length = Math.max(bytes.length, context.sizeMatch === 'none' ? 0 : int32At(bytes, 0))
  return [...specs]
    .flatMap((spec) => {
      if (!meter.mayTry || !(keepsBroken || mayFit(start, spec, length))) return []
      const layout = decodePlain(start, spec)
      meter.skim(layout)
      const fits = layout.problems.every(
        ({ code, severity, actual }) => !isBroken(severity) || (TRUNCATION_CODES.has(code) && Number(actual) <= length),
      )
      return fits || keepsBroken ? [{ spec, score: scoreLayout(context, spec, layout, true).score }] : []
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_FULL_DECODES)
    .map(({ spec }) => spec)
}
