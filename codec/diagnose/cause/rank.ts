/**
 * Puts the explanations of a frame in order.
 *
 *     cap scores -----------> sort ------> shorten ----------> ask the request, if it is known
 *     of mistakes that only   by score     drop what is far    add rewrites, and move back
 *     mimic another one                    behind              what the request speaks against
 */
import { spliced } from '../../bytes/byte-arrays.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { checkResponse } from '../../rules/response/check-response.ts'
import { type Explanation, type ExplanationCode, WHOLE_FRAME_CODES } from '../diagnosis.ts'
import { isOtherLayout, withRewrite } from '../rewrite/with-rewrites.ts'
import { MAX_SCORE_GAPS, RIVAL_MARGIN } from '../weights.ts'

/** The largest number of explanations with the same code. */
const MAX_PER_CODE = 4
const MAX_EXPLANATIONS = 16

/** The broken frame, and its request if it is a response to a known one. */
export interface RankContext {
  readonly layout: Layout
  readonly request?: Layout | undefined
}

/** Best first. */
export function rank(all: readonly Explanation[], context?: RankContext): Explanation[] {
  const capped = preferStatedVersion(preferValueVersion(preferWrittenUuid(all)))
  const explanations = shorten(capped.toSorted(byScore))
  return context?.request ? rankByRequest(explanations, context.layout, context.request) : explanations
}

/** Of equal scores, the one with fewer mistakes comes first. */
const byScore = (a: Explanation, b: Explanation): number =>
  b.score - a.score || (a.also?.length ?? 0) - (b.also?.length ?? 0)

/** -Infinity if none matches. */
const bestScore = (explanations: readonly Explanation[], matches: (one: Explanation) => boolean): number =>
  Math.max(...explanations.filter(matches).map(({ score }) => score))

function capScores(
  explanations: readonly Explanation[],
  limit: number,
  isMimic: (code: ExplanationCode) => boolean,
): readonly Explanation[] {
  if (limit === -Infinity) return explanations
  return explanations.map((one) => (isMimic(one.code) && one.score > limit ? { ...one, score: limit } : one))
}

/** An older version reads a UUID in text as the topic's name, and text scores higher than an id. But few topics have such a name. */
function preferWrittenUuid(explanations: readonly Explanation[]): readonly Explanation[] {
  const limit = Math.floor(bestScore(explanations, ({ code }) => code === 'uuid-form')) - RIVAL_MARGIN
  return capScores(explanations, limit, (code) => code === 'other-version' || code === 'other-api')
}

/** Content that is whole in another version also reads as the stated one in the wrong encoding, and classic lengths score higher. */
function preferValueVersion(explanations: readonly Explanation[]): readonly Explanation[] {
  const limit = bestScore(explanations, ({ code }) => code === 'value-version') - RIVAL_MARGIN
  return capScores(explanations, limit, (code) => WHOLE_FRAME_CODES.has(code))
}

/**
 * A body in the wrong encoding often is a valid body of another version. The fix that keeps the stated version comes
 * first, unless it is too far behind to be listed.
 */
function preferStatedVersion(explanations: readonly Explanation[]): readonly Explanation[] {
  const score = bestScore(
    explanations,
    ({ code, also }) => !also && (code === 'classic-body' || code === 'flexible-body'),
  )
  const isListed = score > bestScore(explanations, () => true) - MAX_SCORE_GAPS.leading
  return score > 0 && isListed ? capScores(explanations, score - 1, (code) => code === 'other-version') : explanations
}

/** Extra bytes without a name fit wherever any mistake adds some, so they are listed only if nothing fits better. */
const isLastResort = ({ code, facts }: Explanation): boolean => code === 'field-surplus' && facts.name === undefined

function shorten(sorted: readonly Explanation[]): Explanation[] {
  const best = sorted[0]?.score ?? 0
  const counts = new Map<ExplanationCode, number>()
  return sorted
    .filter((one) => !isLastResort(one) || isLastResort(sorted[0]!))
    .filter(({ score, also, asIs, doubt }, i) => {
      if (also || doubt === 'values') return score > best - MAX_SCORE_GAPS.weak
      return asIs || score > best - (i < 3 ? MAX_SCORE_GAPS.leading : MAX_SCORE_GAPS.later)
    })
    .filter(({ code }) => {
      const count = (counts.get(code) ?? 0) + 1
      counts.set(code, count)
      return count <= MAX_PER_CODE
    })
    .slice(0, MAX_EXPLANATIONS)
}

/**
 * Moves behind the other version what the request speaks against: another API, or a fix that breaks more rules. A rewrite
 * also wins a tie, because it reads the bytes as they are.
 */
function rankByRequest(sorted: Explanation[], layout: Layout, request: Layout): Explanation[] {
  if (!sorted.some(isOtherLayout)) return sorted
  // The request settles the API, so "Other API" with that API only repeats "Other version".
  const explanations = sorted
    .filter(
      ({ code, apiKey, side }) => code !== 'other-api' || apiKey !== request.subject.apiKey || side !== 'response',
    )
    .map((one) => withRewrite(one, layout, request))
  const end = explanations.findIndex(isOtherLayout) + 1
  const { rewrite, score: ownScore } = explanations[end - 1]!
  const countMismatches = (fixed: Uint8Array, spec: FrameSpec): number =>
    checkResponse(decodePlain(fixed, spec), request).length
  const allowed = rewrite && end > 1 ? countMismatches(rewrite.bytes, rewrite.spec) : Infinity
  const isRefuted = ({ code, fix, fixedSpec, score }: Explanation): boolean => {
    if (!fix || !fixedSpec) return code === 'other-api'
    return (
      (rewrite !== undefined && score <= ownScore) ||
      countMismatches(spliced(layout.bytes, fix.changes), fixedSpec) > allowed
    )
  }
  const refuted = explanations.slice(0, end).filter(isRefuted)
  const doubted = refuted.map((one): Explanation => (one === explanations[0] ? { ...one, doubt: 'others' } : one))
  return [...explanations.slice(0, end).filter((one) => !refuted.includes(one)), ...doubted, ...explanations.slice(end)]
}
