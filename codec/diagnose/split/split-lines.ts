/**
 * Finds the lines of a text that begin a frame although no size leads there. Without that, a frame with a wrong size
 * would swallow the next one:
 *
 *     00000013 0012 0000 00000001 0005 68656c6c6f    the size is 4 too large
 *     0000000f 0012 0000 00000002 0005 68656c6c6f    begins a frame, by its header
 *
 * If a request and its response are both broken, the response is found by its correlation id.
 */
import { int32At } from '../../bytes/numbers.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from '../../input/proof/proof.ts'
import { areFrames, hasOwnSize, hasRequestHeader, MAX_SIZE_ERROR } from '../../input/proof/whole-frames.ts'
import { candidatesFor } from '../recognise/candidates.ts'
import { Meter } from '../meter.ts'
import { matchSize, requestAt } from '../possible-specs.ts'
import { findRequestHeader } from '../recognise/request-header.ts'
import { askedBy, findUnsizedLayout, MAX_COMMON_NUMBER } from '../recognise/response-layout.ts'
import { decodesCleanly, lacksOnlyItsEnd } from '../severe-problems.ts'
import { decodeAsTruncated } from '../recognise/truncated-message.ts'

const FORMAT = 'size+header+body'

/** The offsets, among `lineStarts`, at which the bytes are to be divided. */
export function findOwnLines(bytes: Uint8Array, lineStarts: readonly number[]): number[] {
  const cuts = [
    ...findUnsizedResponses(bytes, lineStarts),
    ...(areFrames(bytes) ? [] : findAfterBroken(bytes, lineStarts)),
  ]
  return [...new Set(cuts)].filter((at) => at < bytes.length).sort((a, b) => a - b)
}

/** Both ends of each line that answers the line above without a size. Its first field would be taken for one. */
const findUnsizedResponses = (bytes: Uint8Array, lineStarts: readonly number[]): number[] =>
  lineStarts.flatMap((start, line) => {
    const [above, end = bytes.length] = [lineStarts[line - 1], lineStarts[line + 1]]
    if (above === undefined || int32At(bytes, start) === end - start - 4) return []
    const [request, own] = [bytes.subarray(above, start), bytes.subarray(start, end)]
    const asked = askedBy(request)
    const format = asked && findUnsizedLayout(own, asked)
    if (!format) return []
    // Without its correlation id, the line could be the next row of the request, or the first of a frame.
    const hasId = format !== 'body' && int32At(own, 0) === asked.id
    const isApart = (): boolean =>
      !areFrames(bytes.subarray(start)) && (areFrames(request) || isRequestWithoutSize(request))
    return hasId || isApart() ? [start, end] : []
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
    const followsOneLine = lineStarts[line - 1] === broken
    const areSingleLines = followsOneLine && end === (lineStarts[line + 1] ?? bytes.length)
    const isSound = isWhole && (isRequest(own) || isResponseTo(before, own) || isBeyondSize(before, own))
    const isFrame = isSound || isAnotherAttempt(own, before) || (isWhole && areSingleLines && isPlausible(own, meter))
    const isBrokenFrame = (): boolean =>
      isRequestWithoutSize(own) ||
      (followsOneLine && isNextRequest(before, own)) ||
      isBrokenResponse(bytes.subarray(broken, start + own.length), before.length, followsOneLine)
    if (!isFrame && !isBrokenFrame()) continue
    cuts.push(start)
    broken = skipWholeFrames(bytes, start, boundaries)
  }
  return cuts
}

/** The start of the last lines, if whole frames precede them and they are a value. */
export function findValueBelow(
  bytes: Uint8Array,
  lineStarts: readonly number[],
  isValue: (rest: Uint8Array) => boolean,
): number[] {
  if (areFrames(bytes)) return []
  const end = skipWholeFrames(bytes, 0, new Set(lineStarts))
  return end > 0 && isValue(bytes.subarray(end)) ? [end] : []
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

/** The body of many responses decodes as Produce v0 too, so that needs usual values. */
export function isRequestWithoutSize(line: Uint8Array): boolean {
  const isDistinct = hasRequestHeader(line, 0) && int32At(line, 0) !== 0
  return (isDistinct || findRequestHeader(line)?.format === 'header+body') && decodesAsRequest(line, 'header+body')
}

function isResponseTo(before: Uint8Array, frame: Uint8Array): boolean {
  const request = requestAt(before, 4)
  if (!request || int32At(frame, 4) !== int32At(before, 8)) return false
  const { apiKey, version } = request
  return decodesCleanly(decodePlain(frame, { format: FORMAT, side: 'response', apiKey, version }))
}

/** Whether a message without its size is sound as far as it goes. */
const startsMessage = (bytes: Uint8Array, spec: FrameSpec): boolean =>
  decodesCleanly(decodePlain(bytes, spec)) || lacksOnlyItsEnd(decodeAsTruncated(bytes, spec))

/** A wrapped request is decoded again for each row that has its correlation id. */
const MAX_WRAPPED_BYTES = 4096
/** Fewer bytes from the middle of a request can begin its response by chance. */
const MIN_DISTINCT_BYTES = 24

/** Whether the line at `start` answers the request before it, although neither has the length that its size says. */
function isBrokenResponse(bytes: Uint8Array, start: number, followsOneLine: boolean): boolean {
  if (bytes.length - start < MIN_FRAME_BYTES || (!followsOneLine && start > MAX_WRAPPED_BYTES)) return false
  const [before, line] = [bytes.subarray(0, start), bytes.subarray(start)]
  const header = [4, 0].find((at) => int32At(before, at + 4) === int32At(line, 4) && requestAt(before, at))
  if (header === undefined) return false
  const { apiKey, version, hasClientId } = requestAt(before, header)!
  if (apiKey === 0 && !hasClientId) return false
  const request = { format: 'header+body', side: 'request', apiKey, version } as const
  const response = { ...request, side: 'response' } as const
  if (int32At(line, 0) === 0 || !startsMessage(line.subarray(4), response)) return false
  if (followsOneLine && hasOwnSize(before) && hasOwnSize(line)) return true
  if (!startsMessage(before.subarray(header), request)) return false
  const mayContinueRequest = startsMessage(bytes.subarray(header), request)
  if (!mayContinueRequest) return matchSize(line) !== 'none' || decodesAsRequest(before.subarray(header), 'header+body')
  if (!followsOneLine || decodesAsRequest(bytes.subarray(header), 'header+body')) return false
  return isDistinctResponse(line, response, before.length)
}

/** For a line that could also be the next row of a request, which would be no wider than the row above. */
function isDistinctResponse(line: Uint8Array, spec: FrameSpec, widthAbove: number): boolean {
  if (hasOwnSize(line) && decodesCleanly(decodePlain(line.subarray(4), spec))) return true
  if (line.length <= widthAbove && int32At(line, 4) <= MAX_COMMON_NUMBER) return false
  return hasOwnSize(line) || (line.length >= MIN_DISTINCT_BYTES && matchSize(line) !== 'none')
}

/** Whether a line begins a request with a size of any kind. Envelope has a request inside it, so none may come before. */
const isNextRequest = (before: Uint8Array, line: Uint8Array): boolean =>
  hasRequestHeader(line, 4) &&
  !hasRequestHeader(before, 4) &&
  [before, line].every((frame) => matchSize(frame) !== 'none') &&
  (hasOwnSize(line) || requestAt(line, 4)?.apiKey !== 0) &&
  startsMessage(line.subarray(4), { format: 'header+body', side: 'request' })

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
