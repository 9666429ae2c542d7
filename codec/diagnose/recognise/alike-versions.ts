/** Versions that the bytes cannot tell apart. The paste page uses this without the code that finds candidates. */
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, sameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Candidate } from './candidates.ts'

/** The clean candidates that differ from `spec` only in their version, and have the same fields and values. */
export function listAlikeVersions(bytes: Uint8Array, spec: FrameSpec, candidates: readonly Candidate[]): Candidate[] {
  const layout = decodePlain(bytes, spec)
  const isVersion = (one: Candidate): boolean => one.clean && sameSpec({ ...one.spec, version: spec.version }, spec)
  return candidates.filter((one) => isVersion(one) && haveSameFields(layout, decodePlain(bytes, one.spec)))
}

/** Over the same bytes, equal rows have equal values. */
export function haveSameFields(a: Layout, b: Layout): boolean {
  if (a.rowCount !== b.rowCount) return false
  for (let row = 1; row < a.rowCount; row++) {
    const [one, other] = [a.shape(row), b.shape(row)]
    if (one.name !== other.name || one.code !== other.code || a.end(row) !== b.end(row)) return false
  }
  return true
}
