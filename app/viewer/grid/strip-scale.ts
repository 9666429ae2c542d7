/** The scale of a strip. Small stretches are drawn wider than their share, so x is not proportional to the offset. */
import type { RegionSegment } from './segments.ts'

/** Bytes of one region, and where they are drawn. */
export interface Stretch extends RegionSegment {
  readonly x: number
  readonly width: number
}

/** The x of the byte at `offset`. */
export function xOfOffset(stretches: readonly Stretch[], offset: number): number {
  const on = stretches.findLast(({ start }) => start <= offset) ?? stretches[0]
  return on ? on.x + within(offset - on.start, on.end - on.start) * on.width : 0
}

/** The offset of the byte at `position`. */
export function offsetAt(stretches: readonly Stretch[], position: number): number {
  const on = stretches.findLast(({ x }) => x <= position) ?? stretches[0]
  return on ? on.start + within(position - on.x, on.width) * (on.end - on.start) : 0
}

const within = (part: number, whole: number): number => Math.min(Math.max(part / whole, 0), 1)
