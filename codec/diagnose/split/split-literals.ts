/** Literals that were joined as the fields of a frame, without proof, can each be a message of their own. */
import { Meter } from '../meter.ts'
import type { Chosen } from '../possible-specs.ts'
import { candidatesFor } from '../recognise/candidates.ts'
import { PROOF, proofOf } from '../../input/proof/proof.ts'

/** A size, a correlation id with its tags, or another single field decodes as some message too. */
const MAX_FIELD_BYTES = 5
const MAX_LITERALS = 32

/** The offsets at which to divide the bytes: none, unless each literal decodes and the whole does not. */
export function findOwnLiterals(bytes: Uint8Array, ends: readonly number[], chosen: Chosen): number[] {
  if (ends.at(-1) !== bytes.length || ends.length > MAX_LITERALS) return []
  const literals = ends.map((end, i) => bytes.subarray(ends[i - 1] ?? 0, end))
  const fields = literals.filter(({ length }) => length <= MAX_FIELD_BYTES)
  if (fields.length > 1 || proofOf(bytes) > PROOF.zeroHeader) return []
  const decodes = (part: Uint8Array): boolean =>
    candidatesFor(part, chosen, new Meter(), [], false).some(({ clean, isAbsurd }) => clean && !isAbsurd)
  return !decodes(bytes) && literals.every((one) => fields.includes(one) || decodes(one)) ? ends.slice(0, -1) : []
}
