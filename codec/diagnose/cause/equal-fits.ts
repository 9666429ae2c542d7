/**
 * Compares fixes that read the same numbers as different fields. A small number is as likely in one field as in the next,
 * so plausible values hardly tell such fixes apart. Implausible values do.
 */
import {
  type Cause,
  type Explanation,
  type ExplanationDetails,
  type ExplanationCode,
  WHOLE_FRAME_CODES,
} from '../diagnosis.ts'
import { NEIGHBOUR_MARGIN } from '../weights.ts'
import { fieldNameOf } from '../hypotheses/sites.ts'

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
    if (!shiftsNeighbours(one)) return one
    const equals = explanations.filter((other) => other.misfit <= one.misfit + NEIGHBOUR_MARGIN)
    const neighbours = causesOf(one).map((cause) => equals.flatMap((other) => findReplacement(cause, one, other) ?? []))
    if (neighbours.every(({ length }) => length === 0)) return one
    const [first, ...also] = causesOf(one).map(({ code, at, facts }, i) => ({
      code,
      at,
      facts: { ...facts, ...nameNeighbours(neighbours[i]!) },
    }))
    return { ...one, ...first, ...(one.also && { also }), doubt: one.doubt === 'values' ? one.doubt : 'others' }
  })
}

const causesOf = (one: Explanation): Cause[] => [one, ...(one.also ?? [])]

const shiftsNeighbours = ({ code }: Cause): boolean => code === 'field-missing' || code === 'integer-width'

const isSameField = (a: Cause, b: Cause): boolean => fieldNameOf(a.at.path) === fieldNameOf(b.at.path)

/** The mistake that `other` has in place of `cause`, if that is all in which it differs from `one`. */
function findReplacement(cause: Cause, one: Explanation, other: Explanation): Cause | undefined {
  const kept = causesOf(one).filter((own) => own !== cause)
  const [replacement, ...more] = causesOf(other).filter((its) => !kept.some((own) => isSameField(own, its)))
  if (!replacement || more.length > 0 || causesOf(other).length !== kept.length + 1) return undefined
  return [cause, replacement].every(shiftsNeighbours) && !isSameField(replacement, cause) ? replacement : undefined
}

function nameNeighbours(neighbours: readonly Cause[]): ExplanationDetails {
  const inOrder = neighbours.toSorted((a, b) => a.at.offset - b.at.offset)
  const namesWith = (code: ExplanationCode): string =>
    [...new Set(inOrder.filter((other) => other.code === code).map(({ at }) => fieldNameOf(at.path)))].join(', ')
  return inOrder.length === 0 ? {} : { orMissing: namesWith('field-missing'), orResized: namesWith('integer-width') }
}
