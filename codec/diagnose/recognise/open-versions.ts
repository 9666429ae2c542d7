/** Tells a guess from a frame whose API is proven, and whose version its bytes cannot show. */
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, sameSpec } from '../../frame/frame-spec.ts'
import { haveSameFields } from './alike-versions.ts'
import { groupCandidates } from './candidate-groups.ts'
import { type Candidate, isSure, mayBeOtherResponse } from './candidates.ts'

/** `v11 or v12`, if all clean readings are versions of one API with the same fields and values, and `spec` is one of them. */
export function nameOpenVersions(
  bytes: Uint8Array,
  spec: FrameSpec,
  candidates: readonly Candidate[],
): string | undefined {
  const [group, otherApi] = groupCandidates(candidates.filter(({ clean }) => clean))
  if (!group || otherApi || group.all.length < 2 || !sameSpec(group.best.spec, spec)) return undefined
  const { best, all, versions } = group
  const isApiProven = isSure([best, ...candidates.filter(({ clean }) => !clean)]) && !mayBeOtherResponse(best)
  if (!isApiProven) return undefined
  const layout = decodePlain(bytes, spec)
  if (!all.slice(1).every((other) => haveSameFields(layout, decodePlain(bytes, other.spec)))) return undefined
  return all.length === 2 ? versions.replace(/ to |, /, ' or ') : versions
}
