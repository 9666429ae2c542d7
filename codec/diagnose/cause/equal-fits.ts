/**
 * Compares fixes that read the same numbers as different fields. A small number is as likely in one field as in the next,
 * so plausible values hardly tell such fixes apart. Implausible values do.
 */
import { type Explanation, type ExplanationCode, WHOLE_FRAME_CODES } from '../diagnosis.ts'
import { NEIGHBOUR_MARGIN } from '../weights.ts'
import { fieldNameOf } from './sites.ts'

export interface WithMisfit extends Explanation {
  /** The negative part of the score: the cost of the mistakes, and the implausible values after the fix. */
  readonly misfit: number
}

const placesOf = ({ facts }: Explanation): number => Number(facts.places ?? 1)
const gainOf = ({ score, misfit }: WithMisfit): number => score + misfit

/**
 * A point more in each of 500 elements would outweigh any cost. So the lead of a repeated mistake in plausible values
 * counts for one element only.
 */
export function withLeadPerElement<T extends WithMisfit>(explanations: readonly T[]): readonly T[] {
  const [best] = explanations.toSorted((a, b) => b.score - a.score)
  if (!best || WHOLE_FRAME_CODES.has(best.code)) return explanations
  const shareOfOthers = 1 - 1 / placesOf(best)
  return explanations.map((one) => ({
    ...one,
    score: one.score + Math.round((gainOf(best) - gainOf(one)) * shareOfOthers),
  }))
}

/**
 * If a number is missing or has the wrong width, the facts `orMissing` and `orResized` name the other fields that fit as
 * well. Explanations with the same fix must not have been merged yet.
 */
export function withNeighbours<T extends WithMisfit>(explanations: readonly T[]): T[] {
  return explanations.map((one) => {
    const equals = explanations.filter((other) => fitsAsWell(other, one)).sort((a, b) => a.at.offset - b.at.offset)
    if (equals.length === 0) return one
    const namesWith = (code: ExplanationCode): string =>
      [...new Set(equals.filter((other) => other.code === code).map(({ at }) => fieldNameOf(at.path)))].join(', ')
    const facts = { ...one.facts, orMissing: namesWith('field-missing'), orResized: namesWith('integer-width') }
    return { ...one, facts, doubt: one.doubt === 'values' ? one.doubt : 'others' }
  })
}

const shiftsNeighbours = ({ code }: Explanation): boolean => code === 'field-missing' || code === 'integer-width'

function fitsAsWell(other: WithMisfit, one: WithMisfit): boolean {
  if (!shiftsNeighbours(other) || !shiftsNeighbours(one)) return false
  const isOtherField = fieldNameOf(other.at.path) !== fieldNameOf(one.at.path)
  return isOtherField && other.misfit <= one.misfit + NEIGHBOUR_MARGIN
}
