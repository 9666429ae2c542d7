/** Moves a known frame with its text. */
import type { Range } from '../../codec/index.ts'
import type { KnownFrame } from './paste-types.ts'

export const shiftRange = <T extends Range>(range: T, by: number): T => ({
  ...range,
  start: range.start + by,
  end: range.end + by,
})

export const moveFrame = ({ place, ...frame }: KnownFrame, by: number): KnownFrame => ({
  ...frame,
  place: { ...place, range: shiftRange(place.range, by), block: shiftRange(place.block, by) },
})
