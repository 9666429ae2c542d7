/** Lets an API's name in the text decide among the ways in which bytes decode cleanly. It makes nothing certain. */
import type { ApiHint } from '../../input/parsed-input.ts'
import { rankOf } from '../score/candidate-scores.ts'
import { type Candidate, candidatesFor } from './candidates.ts'
import { Meter } from '../meter.ts'
import type { Chosen } from './possible-specs.ts'
import type { Recognised } from './recognise.ts'
import { sameSpec } from '../../frame/frame-spec.ts'
import { CLEAR_LEAD } from '../weights.ts'

/** The best clean reading of all bytes as the first of the named APIs that has one. */
export function readAsHinted(bytes: Uint8Array, hints: readonly ApiHint[], chosen: Chosen): Candidate | undefined {
  if (chosen.apiKey !== undefined) return undefined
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

/** Whether the bytes alone show that they are something other than a clean reading that their context suggests. */
export function isClearlyOther({ sure, foreign, candidates: [best] }: Recognised, suggested: Candidate): boolean {
  if (foreign !== undefined || (sure && !best)) return true
  if (!best || best.spec.apiKey === suggested.spec.apiKey) return best?.named === true
  return best.named === true || (best.clean && rankOf(best) - rankOf(suggested) > CLEAR_LEAD)
}

/** Undefined if the name changes nothing. */
export function preferHinted(alone: Recognised, hinted: Candidate): Recognised | undefined {
  const isSettled = alone.sure && alone.spec.apiKey === hinted.spec.apiKey
  if (isSettled || sameSpec(alone.spec, hinted.spec) || isClearlyOther(alone, hinted)) return undefined
  const others = alone.candidates.filter(({ spec }) => !sameSpec(spec, hinted.spec))
  return { spec: hinted.spec, sure: false, candidates: [hinted, ...others] }
}
