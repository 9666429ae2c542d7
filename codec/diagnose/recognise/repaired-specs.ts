/** Scores a way to read broken bytes by what they are after their best fix. */
import { sameBytes, spliced } from '../../bytes/byte-arrays.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Explanation } from '../diagnosis.ts'
import { wrongEncoding } from '../hypotheses/encoding.ts'
import { wrongSize } from '../hypotheses/size.ts'
import { misplacedThrottleTime } from '../hypotheses/field-order.ts'
import { valueVersion } from '../hypotheses/value-version.ts'
import { onlyErrorCode } from '../hypotheses/versions.ts'
import type { Meter } from '../meter.ts'
import { hasPlausibleRequestHeader } from '../possible-specs.ts'
import { type Hypothesis, Probe } from '../hypotheses/probe.ts'
import { type SearchLimits, searchRepairs, netScore } from '../repair/search.ts'
import { BATCH_HYPOTHESES, tryHypotheses } from '../cause/try-attempts.ts'
import { CONCLUSIVE_REPAIR_SCORE, QUICK_SEARCH_LIMITS, SURE_MARGIN } from '../weights.ts'

/** The decode budget for scoring one candidate. It is small, because the winner gets a full search later. */
const MAX_READS = 120

interface RepairedScore {
  /** The plausibility after the best fix, minus the cost of its mistakes; -Infinity without a fix. */
  readonly score: number
  /** Whether the fixed bytes are a well-formed request with a plausible header, and no similar response fits as well. */
  readonly isRequest: boolean
}

const NO_FIX: RepairedScore = { score: -Infinity, isRequest: false }

/** It has records too, and its count of topics and first name read as a correlation id and a client id. */
const LIKE_PRODUCE: FrameSpec = { format: 'size+header+body', side: 'response', apiKey: API.Fetch, version: 0 }

const HYPOTHESES: readonly Hypothesis[] = [
  wrongSize,
  onlyErrorCode,
  valueVersion,
  misplacedThrottleTime,
  wrongEncoding,
  ...BATCH_HYPOTHESES,
]

export function scoreRepaired(
  bytes: Uint8Array,
  spec: FrameSpec,
  meter: Meter,
  hypotheses = HYPOTHESES,
): RepairedScore {
  if (!meter.mayTry) return NO_FIX
  const own = meter.part(MAX_READS)
  const probe = new Probe(bytes, spec, own.count(decodePlain(bytes, spec)), own, { isCandidate: true })
  const explanations = tryHypotheses(probe, hypotheses)
  meter.use(own)
  const best = explanations.find(({ format }) => format === spec.format)
  if (!best) return NO_FIX
  const { score, fix, problems } = best
  const fixed = fix && problems.length === 0 && score > 0 ? spliced(bytes, fix.changes) : undefined
  const isNamed =
    fixed !== undefined && hasPlausibleRequestHeader(fixed, spec) && keepsHeaderNumbers(bytes, fixed, best)
  if (!isNamed) return { score, isRequest: false }
  const rival = spec.apiKey === API.Produce ? scoreRepaired(bytes, LIKE_PRODUCE, meter) : NO_FIX
  return { score, isRequest: score - rival.score > SURE_MARGIN }
}

/** A misplaced ThrottleTimeMs breaks the right version at its first field, so that version ranks too low for a full search. */
export const fitsWithMovedThrottleTime = (bytes: Uint8Array, spec: FrameSpec, meter: Meter): boolean =>
  spec.side === 'response' && scoreRepaired(bytes, spec, meter, [misplacedThrottleTime]).score > -Infinity

/** Whether a fix leaves API key, version and correlation id in their places. If one is missing, any of them may be. */
const keepsHeaderNumbers = (bytes: Uint8Array, fixed: Uint8Array, { code, also = [] }: Explanation): boolean =>
  sameBytes(bytes.subarray(4, 12), fixed.subarray(4, 12)) ||
  [{ code }, ...also].some((one) => one.code.includes('little-endian'))

const QUICK_SEARCH: SearchLimits = { maxSteps: 12_000, maxMistakes: 1, ...QUICK_SEARCH_LIMITS }
const MAX_REPAIRABLE = 3

/** The specs that the bytes fit best with one mistake. */
export function findRepairable(
  bytes: Uint8Array,
  specs: Iterable<FrameSpec>,
  priorOf: (spec: FrameSpec) => number,
  meter: Meter,
): FrameSpec[] {
  const found: { spec: FrameSpec; score: number }[] = []
  // Common APIs first: a conclusive fit ends the search after the other versions of its API.
  for (const spec of [...specs].sort((a, b) => priorOf(b) - priorOf(a))) {
    if (!meter.mayTry || found.some((one) => one.score > CONCLUSIVE_REPAIR_SCORE && one.spec.apiKey !== spec.apiKey))
      break
    const { walks, sound, steps } = searchRepairs(bytes, spec, QUICK_SEARCH)
    meter.countSearch(steps)
    const best = sound ?? walks[0]
    if (best) found.push({ spec, score: netScore(best) + priorOf(spec) })
  }
  return found
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_REPAIRABLE)
    .map(({ spec }) => spec)
}
