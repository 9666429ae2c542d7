/** Scores a message without a size that does not end where the bytes do: it has spare bytes, or is truncated. */
import { concat } from '../../bytes/byte-arrays.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { MAX_SPARE_BYTES } from '../hypotheses/size.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from '../meter.ts'
import { plausibility } from '../score/plausibility.ts'
import { countSpareBytes } from '../severe-problems.ts'
import { scoreAsTruncated } from './truncated-message.ts'
import { CLASSIC_LENGTH_BONUS, MISTAKE_PENALTY, NEAR_END_BONUS, SEVERITY_PENALTIES } from '../weights.ts'

export interface UnevenEnd {
  /** The plausibility of the message. */
  readonly score: number
  /** Whether it ends within a few bytes of the last one. */
  readonly isNear: boolean
}

/** Any short message ends within a few bytes of any other. */
const maxDistance = ({ length }: Uint8Array): number => Math.min(MAX_SPARE_BYTES, length / 3)

/** For a whole message before a few spare bytes; undefined for any other layout. */
export function scoreWithSpareBytes(layout: Layout): UnevenEnd | undefined {
  const count = countSpareBytes(layout)
  if (count === 0 || count > maxDistance(layout.bytes)) return undefined
  return nearEnd(plausibility(layout) + SEVERITY_PENALTIES.error, count)
}

/** For a message that lacks its end; undefined if more is wrong. */
export function scoreWithoutEnd(bytes: Uint8Array, spec: FrameSpec, meter: Meter): UnevenEnd | undefined {
  // The size that it is decoded with is not in the bytes, and earns nothing.
  const score = scoreAsTruncated(bytes, spec, meter) - CLASSIC_LENGTH_BONUS
  if (score === -Infinity) return undefined
  const padded = concat([bytes, new Uint8Array(MAX_SPARE_BYTES)])
  for (let missing = 1; missing <= maxDistance(bytes); missing++)
    if (mayFit(padded.subarray(0, bytes.length + missing), spec)) return nearEnd(score, missing)
  return { score: score - MISTAKE_PENALTY, isNear: false }
}

/** The closer a message ends to the last byte, the less likely it fits by chance. */
const nearEnd = (score: number, distance: number): UnevenEnd => ({
  score: score + NEAR_END_BONUS - distance,
  isNear: true,
})
