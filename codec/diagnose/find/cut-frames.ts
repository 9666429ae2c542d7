/** The gaps of a found frame, and the bytes after them. */
import { decodeAs } from '../../frame/decode.ts'
import { bareSpec, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import type { InputChunk, InputHole } from '../../input/model/parsed-input.ts'
import { secrecyOfLayout, strongestOf } from '../../layout/secrets.ts'
import { bisect } from '../../bytes/bisect.ts'
import { type FoundFrame, secrecyOfFound } from './found-frame.ts'

type BytesWithHoles = Pick<InputChunk, 'bytes' | 'holes'>

function holesWithin(holes: readonly InputHole[], start: number, end: number): InputHole[] {
  const from = bisect(0, holes.length, (i) => holes[i]!.at < start)
  const to = bisect(from, holes.length, (i) => holes[i]!.at <= end)
  return holes.slice(from, to).map((hole) => ({ ...hole, at: hole.at - start }))
}

/** The offsets of the holes in a part of a chunk. A gap between two whole frames belongs to neither. */
export function listHoles({ bytes, holes }: BytesWithHoles, start: number, end: number, isCut: boolean): number[] {
  const followsFrame = start > 0
  const precedesFrame = end < bytes.length && !isCut
  const isBetween = ({ at, isReplaced }: InputHole): boolean => {
    if (isReplaced) return false
    return (at === 0 && followsFrame) || (start + at === end && precedesFrame)
  }
  return holesWithin(holes, start, end).flatMap((hole) => (isBetween(hole) ? [] : hole.at))
}

export const sliceWithHoles = ({ bytes, holes }: BytesWithHoles, start: number, end: number): BytesWithHoles => ({
  bytes: bytes.subarray(start, end),
  holes: holesWithin(holes, start + 1, end).map((hole) => ({ ...hole, at: hole.at + 1 })),
})

/** Adds what the input has after the frame's first gap. The text shows those bytes too, so their secrets count. */
export function withRest(frame: FoundFrame, all: BytesWithHoles): FoundFrame {
  const rest = all.bytes.subarray(frame.bytes.length)
  if (rest.length === 0) return { ...frame, withRest: all }
  const readings = [decodeAs(all.bytes, bareSpec(frame.spec)), decodeAs(rest, { format: UNRECOGNISED_FORMAT })]
  const secrecy = strongestOf([secrecyOfFound(frame), ...readings.map(secrecyOfLayout)])
  return { ...frame, withRest: all, ...(secrecy && { hasSecrets: true, isUnvetted: secrecy === 'unvetted' }) }
}
