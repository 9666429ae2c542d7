/** Scores a message without a size that does not end where the bytes do: it has spare bytes, or is truncated. */
import { concat } from '../bytes/byte-arrays.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { MAX_SPARE_BYTES } from './hypotheses/size.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from './meter.ts'
import { plausibility } from './plausibility.ts'
import { countSpareBytes } from './severe-problems.ts'
import { scoreAsTruncated } from './truncated-message.ts'
import { MISTAKE_PENALTY, NEAR_END_BONUS, SEVERITY_PENALTIES } from './weights.ts'

/** The plausibility of a whole message before a few spare bytes; -Infinity for any other layout. */
export function scoreWithSpareBytes(layout: Layout): number {
  const count = countSpareBytes(layout)
  if (count === 0 || count > MAX_SPARE_BYTES) return -Infinity
  return plausibility(layout) + SEVERITY_PENALTIES.error + scoreNearEnd(count)
}

/** The plausibility of a message that lacks its end; -Infinity if more is wrong. */
export function scoreWithoutEnd(bytes: Uint8Array, spec: FrameSpec, meter: Meter): number {
  const score = scoreAsTruncated(bytes, spec, meter)
  if (score === -Infinity) return score
  const padded = concat([bytes, new Uint8Array(MAX_SPARE_BYTES)])
  for (let missing = 1; missing <= MAX_SPARE_BYTES; missing++)
    if (mayFit(padded.subarray(0, bytes.length + missing), spec)) return score + scoreNearEnd(missing)
  return score - MISTAKE_PENALTY
}

/** The closer a message ends to the last byte, the less likely it fits by chance. */
const scoreNearEnd = (distance: number): number => NEAR_END_BONUS - distance
