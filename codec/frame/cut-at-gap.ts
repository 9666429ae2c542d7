/** Finds the gap at which decoding must stop, in a frame whose gaps are known. */
import { decodePlain } from './decode.ts'
import type { FrameSpec } from './frame-spec.ts'
import { MAX_PROBLEMS_PER_CODE } from '../layout/tape.ts'

interface FrameBytes {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
}

/**
 * The frame up to its first gap. Decoding goes on after one of `spec.holes` that is exactly a field or its content, as a
 * log omits them. A gap at 0 is a missing size. The length is 0 or undefined if it is not known.
 */
export function cutAtGap(frame: FrameBytes, gaps: NonNullable<FrameSpec['holes']>): FrameBytes {
  const { bytes, spec } = frame
  const problems = spec.holes?.length ? decodePlain(bytes, spec).tape.problems : []
  const passed = problems.filter(({ code }) => code === 'left-out').length
  const lastPassed = spec.holes?.[passed - 1]?.at ?? 0
  // The list of problems is limited.
  if (passed >= MAX_PROBLEMS_PER_CODE) return frame
  const gap = gaps.find(({ at, length = 0 }) => at > lastPassed && (at < bytes.length || length > 0))
  if (!gap) return frame
  const { at, length = 0 } = gap
  return {
    bytes: bytes.subarray(0, at),
    spec: { ...spec, holes: spec.holes?.slice(0, passed), gap: length > 0 ? { length } : {} },
  }
}
