/** Tells a guess from a frame whose API is proven, and whose version its bytes cannot show. */
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, sameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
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

/** The clean candidates that differ from `spec` only in their version, and have the same fields and values. */
export function listAlikeVersions(bytes: Uint8Array, spec: FrameSpec, candidates: readonly Candidate[]): Candidate[] {
  const layout = decodePlain(bytes, spec)
  const isVersion = (one: Candidate): boolean => one.clean && sameSpec({ ...one.spec, version: spec.version }, spec)
  return candidates.filter((one) => isVersion(one) && haveSameFields(layout, decodePlain(bytes, one.spec)))
}

/** Over the same bytes, equal rows have equal values. */
function haveSameFields(a: Layout, b: Layout): boolean {
  if (a.rowCount !== b.rowCount) return false
  for (let row = 1; row < a.rowCount; row++) {
    const [one, other] = [a.shape(row), b.shape(row)]
    if (one.name !== other.name || one.code !== other.code || a.end(row) !== b.end(row)) return false
  }
  return true
}
