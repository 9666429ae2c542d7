/**
 * Lets an API's name in the text decide among the ways in which bytes decode cleanly. With a side and a version, it also
 * names bytes that have one mistake. It makes nothing certain, and does not overrule bytes that clearly are another API.
 */
import { decodePlain } from '../../frame/decode.ts'
import { type Format, type FrameSpec, hasHeader, hasSize, headerStart, sameSpec } from '../../frame/frame-spec.ts'
import type { ApiHint, InputChunk } from '../../input/model/parsed-input.ts'
import { MIN_UNSIZED_BYTES } from '../../input/proof/proof.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { getApi } from '../../catalog/apis.ts'
import { BATCH_HYPOTHESES } from '../cause/try-attempts.ts'
import { surplusBytes, wrongSize } from '../hypotheses/size.ts'
import { wrongFieldOrder } from '../hypotheses/field-order.ts'
import { Meter } from '../meter.ts'
import { netScore, searchRepairs } from '../repair/search.ts'
import { byRank, priorOf, rankOf } from './candidate-scores.ts'
import { scoreRepaired } from './repaired-specs.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { CLEAN_BONUS, CLEAR_LEAD, MAX_COMMON_COST } from '../weights.ts'
import { type Candidate, candidatesFor } from './candidates.ts'
import { allowed, type Chosen, matchSize, requestAt } from '../possible-specs.ts'
import { MAX_FRAGMENT_BYTES, type Recognised } from './recognise.ts'

/**
 * How far another reading must outrank the named message with its mistake, in the points of `weights.ts`. So against a
 * clean one, the name pays for a common mistake and no more: names go stale when tests are copied.
 */
const NAME_BONUS = CLEAN_BONUS + MAX_COMMON_COST

/**
 * The reading that a whole name states, such as Copy gives to code, if the bytes decode so. Odd values and removed versions
 * do not count against it.
 */
export const readAsNamed = (
  bytes: Uint8Array,
  { apiHints, formatHint }: NamesBeside,
  chosen: Chosen,
): Candidate | undefined =>
  readAsNamedMessage(bytes, apiHints?.[0], chosen) ?? readAsNamedFormat(bytes, formatHint, chosen)

type NamesBeside = Pick<InputChunk, 'apiHints' | 'formatHint'>

function readAsNamedFormat(bytes: Uint8Array, format: Format | undefined, chosen: Chosen): Candidate | undefined {
  if (format === undefined || chosen.format !== undefined || !allowed({ format }, chosen)) return undefined
  // A frame or a batch is often named after what it holds.
  const isSound = !startsValidRecords(bytes) && !hasRightSize(bytes) && decodesCleanly(decodePlain(bytes, { format }))
  return isSound ? { spec: { format }, clean: true, score: CLEAN_BONUS } : undefined
}

/** In fewer bytes, a structure's version and first length can look like a size. */
const hasRightSize = (bytes: Uint8Array): boolean => matchSize(bytes) === 'whole' && bytes.length > MIN_UNSIZED_BYTES

function readAsNamedMessage(bytes: Uint8Array, hint: ApiHint | undefined, chosen: Chosen): Candidate | undefined {
  if (hint?.side === undefined || hint.version === undefined || chosen.apiKey !== undefined) return undefined
  const { apiKey, side, version, isBody } = hint
  const { lo, hi } = getApi(apiKey)!.versions
  const spec: FrameSpec = { format: isBody ? 'body' : 'size+header+body', side, apiKey, version }
  const isPossible = version >= lo && version <= hi && allowed(spec, chosen) && !hasOtherHeader(bytes, spec)
  return isPossible && decodesCleanly(decodePlain(bytes, spec)) ? { spec, clean: true, score: CLEAN_BONUS } : undefined
}

/** `value` is the reading of the bytes as a key or value. The nearest name comes first in `hints`. */
export function readAsHinted(
  bytes: Uint8Array,
  hints: readonly ApiHint[],
  chosen: Chosen,
  value: Candidate | undefined,
): Candidate | undefined {
  const [nearest] = hints
  if (!nearest || chosen.apiKey !== undefined) return undefined
  const sound = readAsSound(bytes, hints, chosen)
  const isAsNamed = sound?.spec.apiKey === nearest.apiKey && sound.spec.version === nearest.version
  if (bytes.length <= MAX_FRAGMENT_BYTES || (isAsNamed && sound.score >= 0)) return sound
  const broken = readAsBroken(bytes, nearest, chosen)
  if (!broken || (sound && (sameSpec(sound.spec, broken.spec) || rankOf(sound) >= broken.score))) return sound
  const fitting = candidatesFor(bytes, chosen, new Meter(), [], false).filter(hasSoundFields)
  // The named message is among them if it has only a wrong size, an early end or odd values.
  const named = fitting.find(({ spec }) => sameSpec(spec, broken.spec)) ?? broken
  const rivals = value ? [value, ...fitting] : fitting
  const score = Math.max(named.score, broken.score)
  const isStale = rivals.some((rival) => rankOf(rival) >= score + NAME_BONUS)
  return isStale ? sound : { ...named, score }
}

function hasOtherHeader(bytes: Uint8Array, spec: FrameSpec): boolean {
  if (spec.side !== 'request' || !hasHeader(spec)) return false
  const header = requestAt(bytes, headerStart(spec))
  return !header || header.apiKey !== spec.apiKey || header.version !== spec.version
}

const hasSoundFields = ({ clean, nearly }: Candidate): boolean => clean || nearly === true

/** Enough for a rare mistake and an odd value. Any bytes of about the right length fit a body of numbers with less. */
const MIN_BROKEN_SCORE = -36
const LAYOUTS = ['size+header+body', 'header+body', 'body'] as const
/** The mistakes that are not in the encoding of a field. */
const OTHER_MISTAKES = [wrongSize, wrongFieldOrder, surplusBytes, ...BATCH_HYPOTHESES]

/** The layout of the named message that one mistake explains best. Its values may be odd, as those of tests are. */
function readAsBroken(bytes: Uint8Array, { apiKey, side, version }: ApiHint, chosen: Chosen): Candidate | undefined {
  const { lo, hi } = getApi(apiKey)!.versions
  if (side === undefined || version === undefined || version < lo || version > hi) return undefined
  const meter = new Meter()
  const context = { bytes, meter, sizeMatch: matchSize(bytes) }
  const limits = {
    maxSteps: meter.searchSteps(bytes.length),
    maxMistakes: 1,
    maxCost: Infinity,
    maxPenalty: Infinity,
    triesEdits: true,
  } as const
  return LAYOUTS.map((format): FrameSpec => ({ format, side, apiKey, version }))
    .filter(
      (spec) =>
        allowed(spec, chosen) && !hasOtherHeader(bytes, spec) && !(hasSize(spec) && context.sizeMatch === 'none'),
    )
    .map((spec): Candidate => {
      const repairs = searchRepairs(bytes, spec, limits).walks.slice(0, 1).map(netScore)
      const score = Math.max(...repairs, scoreRepaired(bytes, spec, meter, OTHER_MISTAKES).score)
      return { spec, clean: false, score: score + priorOf(context, spec) }
    })
    .filter(({ score }) => score > MIN_BROKEN_SCORE)
    .sort(byRank)[0]
}

/** The best clean reading of all bytes as the first of the named APIs that has one. */
function readAsSound(bytes: Uint8Array, hints: readonly ApiHint[], chosen: Chosen): Candidate | undefined {
  for (const { apiKey, side, version } of hints) {
    const candidates = candidatesFor(bytes, { ...chosen, apiKey }, new Meter(), [], false)
    const clean = candidates.filter((one) => one.clean && !one.isAbsurd)
    // Only the name of a side makes that of an API more than a word, so the other side is no match.
    const ofSide = clean.filter(({ spec }) => side === undefined || spec.side === side)
    const best = ofSide.find(({ spec }) => spec.version === version) ?? ofSide[0]
    if (best) return best
  }
  return undefined
}

/** Whether the bytes alone show that they are something other than a reading that their context suggests. */
export function isClearlyOther({ sure, foreign, candidates: [best] }: Recognised, suggested: Candidate): boolean {
  if (foreign !== undefined || (sure && !best)) return true
  if (!best || best.spec.apiKey === suggested.spec.apiKey) return best?.named === true
  return best.named === true || (best.clean && rankOf(best) - rankOf(suggested) > CLEAR_LEAD)
}

/** Undefined if the name changes nothing. `named` is from `readAsNamed`, and `loose` from `readAsHinted`. */
export function preferHinted(
  alone: Recognised,
  named: Candidate | undefined,
  loose: Candidate | undefined,
): Recognised | undefined {
  const hinted = named ?? loose
  if (!hinted) return undefined
  // The name settles which of the versions with these fields is meant.
  const isOtherVersion = ({ spec }: Candidate): boolean =>
    named !== undefined && !sameSpec(spec, named.spec) && sameSpec({ ...spec, version: named.spec.version }, named.spec)
  const isOpen = !alone.sure && alone.candidates.some((one) => one.clean && isOtherVersion(one))
  if (sameSpec(alone.spec, hinted.spec) && !isOpen) return undefined
  const isSameApi = alone.spec.apiKey === hinted.spec.apiKey
  // A body has no size or header that could prove another reading.
  const isDisproved = named
    ? alone.sure && !isSameApi && hasSize(named.spec)
    : (alone.sure && isSameApi) || isClearlyOther(alone, hinted)
  if (isDisproved) return undefined
  const others = alone.candidates.filter((one) => !sameSpec(one.spec, hinted.spec) && !isOtherVersion(one))
  return { spec: hinted.spec, sure: false, candidates: [hinted, ...others] }
}
