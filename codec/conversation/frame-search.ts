/** Finds whole frames in a segment of a stream whose frame boundaries are not known. */
import { int32At } from '../bytes/numbers.ts'
import { RESPONSE_HEAD, SIZE_LENGTH } from './frame-start.ts'

/** Whether a frame can start at this offset. */
type StartTest = (at: number) => boolean

/** The first offset from which whole frames fill the segment, or -1. Less is no proof: a few bytes can look like anything. */
export function findFrames(data: Uint8Array, start: number, end: number, isStart: StartTest): number {
  const tried = new Set<number>()
  for (let at = start; at + RESPONSE_HEAD <= end; at++) if (areFrames(data, at, end, isStart, tried)) return at
  return -1
}

/** Whether these bytes are one or more whole frames. `tried` collects the offsets from which they are not. */
export function areFrames(
  data: Uint8Array,
  start: number,
  end: number,
  isStart: StartTest,
  tried?: Set<number>,
): boolean {
  let at = start
  while (at + RESPONSE_HEAD <= end) {
    const next = at + SIZE_LENGTH + int32At(data, at)
    if (next < at + RESPONSE_HEAD || next > end || tried?.has(at) || !isStart(at)) return false
    tried?.add(at)
    at = next
  }
  return at === end
}
