/**
 * Guesses that bytes are whole elements of an array of the chosen API. Without an API nothing is searched: among all
 * arrays, a fifth of any numbers and strings fit one.
 */
import { decodePart } from '../../frame/decode-part.ts'
import { type FrameSpec, isFrame, sameSpec } from '../../frame/frame-spec.ts'
import { listPartSpecs } from '../../frame/part-specs.ts'
import { areFrames } from '../../input/proof/whole-frames.ts'
import type { Meter } from '../meter.ts'
import { type Chosen, matchSize, requestAt } from '../possible-specs.ts'
import { hasAbsurdValues, plausibility } from '../score/plausibility.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { byRank } from './candidate-scores.ts'
import type { Candidate } from './candidates.ts'
import type { Recognised } from './recognise.ts'

function scorePart(bytes: Uint8Array, spec: FrameSpec, meter: Meter): Candidate {
  const layout = decodePart(bytes, spec)
  // In the wrong array, most bytes fail at once.
  meter.spend(layout.steps)
  const clean = decodesCleanly(layout)
  return { spec, clean, score: plausibility(layout), ...(clean && hasAbsurdValues(layout) && { isAbsurd: true }) }
}

const fits = ({ clean, isAbsurd, score }: Candidate): boolean => clean && !isAbsurd && score >= 0

const rankParts = (bytes: Uint8Array, specs: readonly FrameSpec[], meter: Meter): Candidate[] =>
  specs.flatMap((spec) => (meter.mayTry ? scorePart(bytes, spec, meter) : [])).sort(byRank)

/** A right size or a request header outweighs any part, also in a broken frame. */
const startsFrame = (bytes: Uint8Array, { apiKey }: Chosen): boolean =>
  matchSize(bytes) === 'whole' ||
  [requestAt(bytes, 0), requestAt(bytes, 4)].some((header) => header?.hasClientId && header.apiKey === apiKey)

/** The arrays whose elements end at the last byte and have plausible values, best first. */
export const findFittingParts = (bytes: Uint8Array, chosen: Chosen, meter: Meter): Candidate[] =>
  chosen.format === undefined && bytes.length > 0 ? rankParts(bytes, listPartSpecs(chosen), meter).filter(fits) : []

/** The same for bytes that may well be no frame; undefined if there is none. */
export function readAsElements(bytes: Uint8Array, chosen: Chosen, meter: Meter): Candidate[] | undefined {
  const mayBeElements = chosen.apiKey !== undefined && !areFrames(bytes) && !startsFrame(bytes, chosen)
  const fitting = mayBeElements ? findFittingParts(bytes, chosen, meter) : []
  return fitting.length > 0 ? fitting : undefined
}

/** The elements, unless the bytes are a frame or body with sound fields. Either way, the other is an alternative. */
export function preferElements(found: Recognised, elements: readonly Candidate[]): Recognised {
  const [best] = found.candidates
  const hasOnlyWrongSize = best?.nearly === true && best.endsNear === true && best.score >= elements[0]!.score
  const isSound =
    (best?.clean === true || hasOnlyWrongSize) &&
    !best.isAbsurd &&
    isFrame(best.spec) &&
    sameSpec(best.spec, found.spec)
  return isSound
    ? { ...found, candidates: [...found.candidates, ...elements] }
    : { spec: elements[0]!.spec, sure: false, candidates: [...elements, ...found.candidates] }
}

/** The side and version that fit a chosen array best. Undefined if no message has that array. */
export function readAsChosenPart(bytes: Uint8Array, chosen: Chosen, meter: Meter): Recognised | undefined {
  const candidates = rankParts(bytes, listPartSpecs(chosen), meter)
  return candidates[0] && { spec: candidates[0].spec, sure: false, candidates }
}
