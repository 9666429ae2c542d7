/**
 * Puts the explanations of a frame in order.
 *
 *     cap scores -----------> sort ------> shorten ---------> add rewrites ---> compare the values
 *     of mistakes that only   by score     drop what is far   to the other      of a request, or of a
 *     mimic another one                    behind             versions          response to a known one
 */
import { isSameValue } from '../../edit/versions/carry-over.ts'
import type { Layout } from '../../layout/layout.ts'
import { type Explanation, type ExplanationCode, WHOLE_FRAME_CODES } from '../diagnosis.ts'
import { withDerivedValue } from '../rewrite/derived-value.ts'
import { decodeAsExplained, isOtherLayout, withRewrite } from '../rewrite/with-rewrites.ts'
import { implausibility } from '../score/plausibility.ts'
import { MAX_SCORE_GAPS, RIVAL_MARGIN } from '../weights.ts'
import { changesRequest, isFieldOfVersion } from './doubts.ts'
import { findOutcome, findStatedBody, type Outcome } from './outcome.ts'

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
  const capped = preferStatedVersion(preferValueVersion(preferWrittenUuid(preferNeededValue(all))))
  const listed = shorten(capped.toSorted(byScore))
  if (!context) return listed
  const { layout, request } = context
  const explanations = listed.map((one) => withRewrite(withDerivedValue(one, layout.bytes), layout, request))
  if (explanations.length <= 1) return explanations
  return request ? rankByRequest(explanations, layout, request) : rankRequestFixes(explanations, layout)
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

/**
 * A fix that changes what a request does comes behind the versions that have its field. They take its place, unless an
 * integer that is too wide explains the extra bytes better than they do.
 */
function preferNeededValue(explanations: readonly Explanation[]): readonly Explanation[] {
  const dropsValueOf = (one: Explanation, version: Explanation): boolean =>
    isOtherBody(version) &&
    [one, ...(one.also ?? [])].some((cause) => changesRequest(cause) && isFieldOfVersion(cause, version))
  const widthScore = bestScore(explanations, ({ code, also }) => code === 'integer-width' && !also)
  const raised = explanations.map((version) => {
    const score = bestScore(explanations, (one) => dropsValueOf(one, version)) + 1
    return score > version.score && widthScore <= version.score ? { ...version, score } : version
  })
  return raised.map((one) => {
    const score = bestScore(raised, (version) => dropsValueOf(one, version)) - 1
    return score > -Infinity && score < one.score ? { ...one, score } : one
  })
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

interface Judged<T = Outcome> {
  readonly explanation: Explanation
  readonly outcome: T
}

const MIMICKED_BY_VERSIONS: ReadonlySet<ExplanationCode> = new Set([
  'classic-body',
  'flexible-body',
  'classic-length',
  'compact-length',
  'uuid-form',
])

/**
 * A version that fits a request exactly comes before a fix that reads other values. That does not hold if it only mimics
 * a mistake that is listed before it, or if the leading explanation fits exactly too, as with another header version.
 */
function rankRequestFixes(sorted: readonly Explanation[], { bytes }: Layout): Explanation[] {
  const best = sorted[0]!
  const isMimicked = sorted
    .slice(0, sorted.findIndex(isOtherBody))
    .some(({ code, also }) => MIMICKED_BY_VERSIONS.has(code) && !also)
  if (best.asIs || isMimicked || !sorted.some(isOtherBody)) return [...sorted]
  const judged = sorted.map((explanation) => ({ explanation, outcome: { body: findStatedBody(explanation, bytes) } }))
  const lossOf = (one: Explanation): number => implausibility(decodeAsExplained(bytes, one))
  // Odd values speak against a version only if the leading fix does without them.
  return preferExactVersion(judged, (one) => isOtherBody(one) && (!one.doubt || lossOf(one) <= lossOf(best)))
}

const isOtherBody = ({ code, side, also }: Explanation): boolean =>
  code === 'other-version' && side === 'request' && !also

/**
 * The request decides before the scores do. Of these rules, the earlier wins:
 *
 * 1. An explanation that breaks more rules than another comes behind it, and is only a possible cause.
 * 2. A version that fits exactly comes before a fix that reads other values. That fix is only a possible cause, and so
 *    is the version if it has a lower score.
 *
 * Explanations that the request cannot judge come last, unless one of them leads without it.
 */
function rankByRequest(sorted: readonly Explanation[], { bytes }: Layout, request: Layout): Explanation[] {
  const judged = sorted.flatMap((explanation): Judged | [] => {
    const outcome = findOutcome(explanation, bytes, request)
    return outcome ? { explanation, outcome } : []
  })
  const byRules = judged.toSorted((a, b) => byBrokenRules(a, b) || byScoreThenRewrite(a.explanation, b.explanation))
  const kept = byRules.filter((one) => byBrokenRules(one, byRules[0]!) === 0)
  const refuted = byRules.slice(kept.length).map(({ explanation }) => asPossibleCause(explanation))
  const others = listUnjudged(sorted, judged, request)
  const staysFirst = others[0] === sorted[0] && !(sorted[0]!.code === 'other-api' && sorted.some(isOtherLayout))
  const [first, last] = staysFirst ? [others.slice(0, 1), others.slice(1)] : [[], others]
  return [...first, ...preferExactVersion(kept, isExactLayout), ...refuted, ...last]
}

/** A mismatch that both have cancels out. A rule counts once, however many elements break it; those only settle a tie. */
function byBrokenRules({ outcome: a }: Judged, { outcome: b }: Judged): number {
  const countRules = ({ mismatches }: Outcome): number => new Set(mismatches.map(({ rule }) => rule)).size
  return countRules(a) - countRules(b) || a.mismatches.length - b.mismatches.length
}

/** A rewrite wins a tie, because it reads the bytes as they are. */
const byScoreThenRewrite = (a: Explanation, b: Explanation): number =>
  b.score - a.score || Number(b.rewrite !== undefined) - Number(a.rewrite !== undefined)

const asPossibleCause = (one: Explanation): Explanation => ({ ...one, doubt: one.doubt ?? 'weak' })

/** An older version also fits if it skips a broken tagged field as unknown. It then has weak evidence, and no rewrite. */
const isExactLayout = (one: Explanation): boolean => isOtherLayout(one) && !(one.noRewrite && one.doubt === 'weak')

/** A fix with the same values, such as a missing tag buffer, says more than the version does, and keeps its place. */
function preferExactVersion(
  judged: readonly Judged<Pick<Outcome, 'body'>>[],
  fitsExactly: (one: Explanation) => boolean,
): Explanation[] {
  const versions = judged.filter(({ explanation }) => fitsExactly(explanation))
  const hasOtherValues = ({ body }: Pick<Outcome, 'body'>): boolean =>
    versions.length > 0 && !versions.some(({ outcome }) => isSameValue(outcome.body, body))
  const beaten = judged.filter(({ explanation, outcome }) => explanation.fix && hasOtherValues(outcome))
  const [best, ...others] = judged.filter((one) => !beaten.includes(one)).map(({ explanation }) => explanation)
  if (!best) return []
  const hasOvertaken = best !== judged[0]!.explanation
  // Such a version can only say that a value would be lost, and the fix says which field to leave out.
  const first = (best.noRewrite && others.find((one) => isFieldOfVersion(one, best))) ?? best
  return [
    hasOvertaken ? { ...first, doubt: 'others' } : first,
    ...[best, ...others].filter((one) => one !== first),
    ...beaten.map(({ explanation }) => asPossibleCause(explanation)),
  ]
}

function listUnjudged(sorted: readonly Explanation[], judged: readonly Judged[], { subject }: Layout): Explanation[] {
  // The request settles the API, so "Other API" with that API only repeats "Other version".
  const repeatsVersion = ({ code, apiKey, side }: Explanation): boolean =>
    code === 'other-api' && apiKey === subject.apiKey && side === 'response' && sorted.some(isOtherLayout)
  return sorted.filter((one) => !repeatsVersion(one) && !judged.some(({ explanation }) => explanation === one))
}
