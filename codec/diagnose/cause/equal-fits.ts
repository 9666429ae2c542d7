/**
 * Compares fixes that read the same numbers as different fields. A small number is as likely in one field as in the next,
 * so plausible values hardly tell such fixes apart. Implausible values do.
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import {
  type Cause,
  type Explanation,
  type ExplanationDetails,
  type ExplanationCode,
  WHOLE_FRAME_CODES,
} from '../diagnosis.ts'
import { NEIGHBOUR_MARGIN } from '../weights.ts'
import { fieldNameOf } from '../../layout/path.ts'

export interface WithMisfit extends Explanation {
  /** The negative part of the score: the cost of the mistakes, and the implausible values after the fix. */
  readonly misfit: number
  /** The bytes after the fix. */
  readonly fixed?: Uint8Array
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
 * well. `orExtra` names the fields of other versions whose removal gives the same fix. Explanations with the same fix
 * must not have been merged yet.
 */
export function withNeighbours<T extends WithMisfit>(explanations: readonly T[]): T[] {
  return explanations.map((one) => {
    const neighbours = causesOf(one).map((cause) =>
      explanations.flatMap((other) => findNeighbour(cause, one, other) ?? []),
    )
    if (neighbours.every(({ length }) => length === 0)) return one
    const [first, ...also] = causesOf(one).map(({ code, at, facts }, i) => ({
      code,
      at,
      facts: { ...facts, ...nameNeighbours(neighbours[i]!) },
    }))
    const hasOtherFixes = neighbours.flat().some(shiftsNeighbours) && one.doubt !== 'values'
    return { ...one, ...first, ...(one.also && { also }), ...(hasOtherFixes && { doubt: 'others' }) }
  })
}

/** The mistake of `other` that explains the bytes as well as `cause` does in `one`. */
function findNeighbour(cause: Cause, one: WithMisfit, other: WithMisfit): Cause | undefined {
  const replacement = one === other ? undefined : findReplacement(cause, one, other)
  if (!replacement) return undefined
  if (replacement.code === 'field-surplus' && replacement.facts.name !== undefined)
    return one.fixed && other.fixed && sameBytes(one.fixed, other.fixed) ? replacement : undefined
  const fitsAsWell = other.misfit <= one.misfit + NEIGHBOUR_MARGIN
  return fitsAsWell && [cause, replacement].every(shiftsNeighbours) ? replacement : undefined
}

const causesOf = (one: Explanation): Cause[] => [one, ...(one.also ?? [])]

const shiftsNeighbours = ({ code }: Cause): boolean => code === 'field-missing' || code === 'integer-width'

const isSameField = (a: Cause, b: Cause): boolean => fieldNameOf(a.at.path) === fieldNameOf(b.at.path)

/** The mistake that `other` has in place of `cause`, if that is all in which it differs from `one`. */
function findReplacement(cause: Cause, one: Explanation, other: Explanation): Cause | undefined {
  const kept = causesOf(one).filter((own) => own !== cause)
  const [replacement, ...more] = causesOf(other).filter((its) => !kept.some((own) => isSameField(own, its)))
  if (!replacement || more.length > 0 || causesOf(other).length !== kept.length + 1) return undefined
  return isSameField(replacement, cause) ? undefined : replacement
}

function nameNeighbours(neighbours: readonly Cause[]): ExplanationDetails {
  const inOrder = neighbours.toSorted((a, b) => a.at.offset - b.at.offset)
  const namesWith = (code: ExplanationCode): string =>
    [...new Set(inOrder.filter((other) => other.code === code).map(({ at }) => fieldNameOf(at.path)))].join(', ')
  const orExtra = namesWith('field-surplus')
  return {
    ...(inOrder.some(shiftsNeighbours) && {
      orMissing: namesWith('field-missing'),
      orResized: namesWith('integer-width'),
    }),
    ...(orExtra !== '' && { orExtra }),
  }
}
