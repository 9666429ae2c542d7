/**
 * Finds the lines of a text that begin a frame although no size leads there. Without that, a frame with a wrong size
 * would swallow the next one:
 *
 *     00000013 0012 0000 00000001 0005 68656c6c6f    the size is 4 too large
 *     0000000f 0012 0000 00000002 0005 68656c6c6f    begins a frame, by its header
 */
import { int32At } from '../bytes/numbers.ts'
import { decodePlain } from '../frame/decode.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from '../input/proof.ts'
import { areFrames, hasRequestHeader } from '../input/whole-frames.ts'
import { candidatesFor } from './candidates.ts'
import { Meter } from './meter.ts'
import { MAX_SIZE_ERROR, requestAt } from './possible-specs.ts'
import { decodesCleanly } from './severe-problems.ts'

const FORMAT = 'size+header+body'

/** The offsets, among `lineStarts`, at which the bytes are to be divided. */
export function findOwnLines(bytes: Uint8Array, lineStarts: readonly number[]): number[] {
  const cuts = [
    ...findUnsizedResponses(bytes, lineStarts),
    ...(areFrames(bytes) ? [] : findAfterBroken(bytes, lineStarts)),
  ]
  return [...new Set(cuts)].filter((at) => at < bytes.length).sort((a, b) => a - b)
}

/** Both ends of each line that answers the line above without a size. Its correlation id would be taken for one. */
const findUnsizedResponses = (bytes: Uint8Array, lineStarts: readonly number[]): number[] =>
  lineStarts.flatMap((start, line) => {
    const [above, end = bytes.length] = [lineStarts[line - 1], lineStarts[line + 1]]
    if (above === undefined || int32At(bytes, start) === end - start - 4) return []
    const header = [above + 4, above].find(
      (at) => int32At(bytes, at + 4) === int32At(bytes, start) && hasRequestHeader(bytes, at),
    )
    const request = header === undefined ? undefined : requestAt(bytes, header)
    if (!request) return []
    const spec = { format: 'header+body', side: 'response', apiKey: request.apiKey, version: request.version } as const
    return decodesCleanly(decodePlain(bytes.subarray(start, end), spec)) ? [start, end] : []
  })

function findAfterBroken(bytes: Uint8Array, lineStarts: readonly number[]): number[] {
  const boundaries = new Set([...lineStarts, bytes.length])
  const meter = new Meter()
  const cuts: number[] = []
  let broken = skipWholeFrames(bytes, 0, boundaries)
  for (const [line, start] of lineStarts.entries()) {
    if (start === 0 || (start !== broken && start - broken < MIN_FRAME_BYTES)) continue
    const end = start + 4 + int32At(bytes, start)
    const isWhole = end - start >= MIN_FRAME_BYTES && boundaries.has(end)
    const before = bytes.subarray(broken, start)
    const own = bytes.subarray(start, isWhole ? end : lineStarts[line + 1])
    const areSingleLines = lineStarts[line - 1] === broken && end === (lineStarts[line + 1] ?? bytes.length)
    const isSound = isWhole && (isRequest(own) || isResponseTo(before, own) || isBeyondSize(before, own))
    const isFrame = isSound || isAnotherAttempt(own, before) || (isWhole && areSingleLines && isPlausible(own, meter))
    if (!isFrame && !isRequestWithoutSize(own)) continue
    cuts.push(start)
    broken = skipWholeFrames(bytes, start, boundaries)
  }
  return cuts
}

/** Follows the sizes from an offset, and returns the last end of a line that they lead to. */
function skipWholeFrames(bytes: Uint8Array, from: number, boundaries: ReadonlySet<number>): number {
  let last = from
  for (let at = from; at + 4 <= bytes.length && int32At(bytes, at) > 0;) {
    at += 4 + int32At(bytes, at)
    if (boundaries.has(at)) last = at
  }
  return last
}

/** A number before zeros reads as Produce v0, so that API needs a client id. */
const isRequest = (frame: Uint8Array): boolean =>
  requestAt(frame, 4)?.hasClientId === true ||
  (Boolean(requestAt(frame, 4)?.apiKey) && decodesCleanly(decodePlain(frame, { format: FORMAT, side: 'request' })))

export const isRequestWithoutSize = (line: Uint8Array): boolean =>
  hasRequestHeader(line, 0) && decodesAsRequest(line, 'header+body')

function isResponseTo(before: Uint8Array, frame: Uint8Array): boolean {
  const request = requestAt(before, 4)
  if (!request || int32At(frame, 4) !== int32At(before, 8)) return false
  const { apiKey, version } = request
  return decodesCleanly(decodePlain(frame, { format: FORMAT, side: 'response', apiKey, version }))
}

/** A field with an int32 length looks like a frame too, but its own frame's size has about enough room for it. */
const isBeyondSize = (before: Uint8Array, frame: Uint8Array): boolean =>
  hasNearlyRightSize(before) && frame.length > 2 * MAX_SIZE_ERROR

function isPlausible(frame: Uint8Array, meter: Meter): boolean {
  const [best] = candidatesFor(frame, { format: FORMAT }, meter)
  return best !== undefined && best.clean && !best.isAbsurd
}

const hasNearlyRightSize = (frame: Uint8Array): boolean =>
  frame.length > MIN_FRAME_BYTES &&
  int32At(frame, 0) > 0 &&
  Math.abs(int32At(frame, 0) + 4 - frame.length) <= MAX_SIZE_ERROR

/** Whether a line whose own size may be wrong too repeats the header of the frame before it, or is a request of its own. */
function isAnotherAttempt(line: Uint8Array, before: Uint8Array): boolean {
  const repeatsHeader = int32At(line, 4) === int32At(before, 4)
  const areNearlyRight = hasNearlyRightSize(line) && hasNearlyRightSize(before)
  if (!hasRequestHeader(line, 4)) return repeatsHeader && areNearlyRight
  return hasNearlyRightSize(line) || (repeatsHeader && hasRequestHeader(before, 4))
}
