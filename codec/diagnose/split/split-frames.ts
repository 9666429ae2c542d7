/** Splits bytes into frames by the sizes before them, where each size leads to the next. */
import { areFrames, beginWithRequest, MAX_SIZE_ERROR } from '../../input/proof/whole-frames.ts'
import { int32At } from '../../bytes/numbers.ts'
import { isBroken, MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, hasSize, isFrame } from '../../frame/frame-spec.ts'
import { SASL_FRAME } from '../../nested/sasl/frame.ts'
import { countNewlineBytes } from '../../nested/values/damage.ts'
import { rankOf } from '../recognise/candidate-scores.ts'
import { type Candidate, candidatesFor } from '../recognise/candidates.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { hasSizeTwice, withRightSize } from '../hypotheses/size.ts'
import { Meter } from '../meter.ts'
import { type Chosen, isOfUnknownApi, matchSize, requestAt, startsPartialBatch } from '../possible-specs.ts'
import { askedBy, findUnsizedLayout } from '../recognise/response-layout.ts'
import { findRequestHeader } from '../recognise/request-header.ts'
import { CONVINCING_SCORE, MIN_UNSIZED_SCORE, PROVEN_VALUE } from '../weights.ts'
import { countLeadingZeros } from '../../input/file/zero-padding.ts'

/** A range of bytes that is one frame, or that no size divides. */
export interface SplitPiece {
  readonly start: number
  readonly end: number
  /** Whether it begins with a correct size, or with one that would be correct if the frame were not truncated. */
  readonly sized: boolean
  /** The bytes of a line break after its end, as `echo` adds one, or of padding. They are in no piece. */
  readonly newline?: number
}

/** The shortest header is that of a response. */
const MIN_FRAME_SIZE = 4

/**
 * The pieces cover all bytes; there is just one if they hold no frames. `previousRequest` came before these bytes, and
 * `value` is their reading as a key or value.
 */
export function splitFrames(
  bytes: Uint8Array,
  chosen: Chosen = {},
  previousRequest?: Uint8Array,
  value?: Candidate,
): SplitPiece[] {
  if (bytes.length === 0) return []
  const whole = (sized: boolean): SplitPiece[] => [{ start: 0, end: bytes.length, sized }]
  if (hasSizeTwice(bytes)) return whole(true)
  if (chosen.apiKey === undefined && startsPartialBatch(bytes)) return whole(false)
  const pieces = followSizes(bytes)
  const last = pieces.at(-1)
  const unsized = last ? undefined : findUnsizedBeforeNewline(bytes)
  if (unsized) return [unsized]
  // The first bytes of a request without a size are not a size, although zeros after them may look like API 0.
  if (!last) return whole(!requestAt(bytes, 0)?.apiKey && startsFrame(bytes, 0) && requestAt(bytes, 4) !== undefined)
  const at = last.end + (last.newline ?? 0)
  const isDivided = pieces[0]!.end < bytes.length
  if (
    isDivided &&
    (isValue(bytes, pieces, previousRequest, value) || lacksSize(bytes, pieces, chosen, previousRequest))
  )
    return whole(false)
  const before = pieces.length > 1 ? bytes.subarray(pieces.at(-2)!.start) : previousRequest
  const { newline, ...frame } = last
  const withRest = [...pieces.slice(0, -1), { ...frame, end: bytes.length }]
  // The size may be too small for a frame whose last byte happens to be 0a.
  if (at === bytes.length)
    return newline && endsAfterSize(bytes.subarray(last.start), chosen, before) ? withRest : pieces
  // Bytes behind a frame that needs more than its size belong to it, unless they begin a request or its response.
  const startsNext =
    requestAt(bytes, at + 4)?.hasClientId === true ||
    (bytes.length - at > MAX_SIZE_ERROR &&
      int32At(bytes, at + 4) === int32At(bytes, last.start + 8) &&
      requestAt(bytes, last.start + 4)?.hasClientId === true)
  if (!startsNext && needsMore(bytes.subarray(last.start), last.end - last.start, chosen, before)) return withRest
  // The bytes after the last complete frame must be the start of another one; otherwise the sizes were not sizes.
  const sized = bytes.length - at < 4 || startsFrame(bytes, at)
  if (!sized && pieces.length === 1 && !standsAlone(bytes, last.end, chosen, previousRequest)) return whole(false)
  return isPadding(bytes.subarray(last.end))
    ? pieces.with(-1, { ...frame, newline: bytes.length - last.end })
    : [...pieces, { start: at, end: bytes.length, sized }]
}

/** The body of a response can be all zeros too, but is shorter and does not end in a line break. */
const MIN_ZEROS = { beforeNewline: 8, alone: 48 }

/** The unused rest of a buffer, with the line break of the program that printed it. */
function isPadding(rest: Uint8Array): boolean {
  const zeros = countLeadingZeros(rest)
  if (zeros === rest.length) return zeros >= MIN_ZEROS.alone
  return zeros >= MIN_ZEROS.beforeNewline && zeros + countNewlineBytes(rest, zeros) === rest.length
}

/** Whether the first piece is a frame although none follows it. Any small number looks like the key and version of Produce. */
function standsAlone(bytes: Uint8Array, end: number, chosen: Chosen, previousRequest?: Uint8Array): boolean {
  if (!requestAt(bytes, 4)) return false
  const piece = bytes.subarray(0, end)
  const isKnown = (findRequestHeader(piece) ?? knownSpec(piece, chosen, previousRequest)) !== undefined
  return isKnown || scoreFrame(piece, chosen) > -Infinity
}

/** The complete frames, as far as each size leads to the next. */
function followSizes(bytes: Uint8Array): SplitPiece[] {
  const pieces: SplitPiece[] = []
  // The tokens after SaslHandshake v0 can have any length, also none.
  let mayBeShort: boolean | undefined
  let at = 0
  while (at + 4 <= bytes.length) {
    const size = sizeAt(bytes, at)
    if (size < 0 || size > bytes.length - at - 4) break
    if (size < MIN_FRAME_SIZE && !(mayBeShort ??= isLogin(bytes, pieces, at))) break
    const end = at + 4 + size
    const newline = countNewlineAfter(bytes, end)
    pieces.push({ start: at, end, sized: true, ...(newline > 0 && { newline }) })
    if (precedesUnsizedResponse(bytes, at, end)) break
    at = end + newline
  }
  return pieces
}

/** Whether a frame is a request, and all bytes after it are its response without a size. A broken one shows by its id. */
function precedesUnsizedResponse(bytes: Uint8Array, start: number, end: number): boolean {
  const rest = bytes.subarray(end)
  const hasId = startsWithId(rest, int32At(bytes, start + 8))
  const asked = hasId || rest.length <= MAX_COMPARED_BYTES ? askedBy(bytes.subarray(start, end)) : undefined
  if (!asked) return false
  if (hasId && !isHandshake(bytes, { start, end, sized: true }) && !startsWithSize(rest, asked.id)) return true
  return rest.length <= MAX_COMPARED_BYTES && findUnsizedLayout(rest, asked) !== undefined
}

/** Whether the first number is a size, although it equals `id`: it leads to other frames, or is that of a request. */
function startsWithSize(bytes: Uint8Array, id: number): boolean {
  if (areFrames(bytes) || beginWithRequest(bytes)) return true
  const next = bytes.subarray(4 + Math.max(0, id))
  return startsFrame(next, 0) && (int32At(next, 4) === id || requestAt(next, 4)?.hasClientId === true)
}

/** Whether a correlation id is at byte 0, and not at byte 4, where it would follow a size. */
const startsWithId = (bytes: Uint8Array, id: number | undefined): boolean =>
  bytes.length >= 4 && id === int32At(bytes, 0) && id !== int32At(bytes, 4)

/** No size begins with a line break: it would exceed the largest frame. */
function countNewlineAfter(bytes: Uint8Array, end: number): number {
  const count = countNewlineBytes(bytes, end)
  return end + count === bytes.length || startsFrame(bytes, end + count) ? count : 0
}

/** A request without a size that is complete but for a line break after it. */
function findUnsizedBeforeNewline(bytes: Uint8Array): SplitPiece | undefined {
  if (bytes.at(-1) !== 0x0a || !requestAt(bytes, 0)?.hasClientId) return undefined
  const { problems } = decodePlain(bytes, { format: 'header+body', side: 'request' })
  const [{ code, start: end } = { code: '', start: 0 }] = problems.filter(({ severity }) => isBroken(severity))
  const newline = countNewlineBytes(bytes, end)
  return code === 'trailing-bytes' && end + newline === bytes.length
    ? { start: 0, end, sized: false, newline }
    : undefined
}

/** Whether the fields of a known frame end exactly with the bytes, although its size is smaller. */
function endsAfterSize(frame: Uint8Array, chosen: Chosen, previousRequest?: Uint8Array): boolean {
  const spec = knownSpec(frame, chosen, previousRequest)
  return spec !== undefined && decodesCleanly(decodePlain(frame.subarray(4), { ...spec, format: 'header+body' }))
}

/** Whether what seems to be a size is the start of a schema id: the value reads better than the first frame would. */
function isValue(
  bytes: Uint8Array,
  pieces: readonly SplitPiece[],
  previousRequest?: Uint8Array,
  value?: Candidate,
): boolean {
  if (!value || value.score < 0) return false
  const first = bytes.subarray(0, pieces[0]!.end)
  if (knownSpec(first, {}, previousRequest) || isOfUnknownApi(first)) return false
  // Sizes rarely chain up by chance.
  if (pieces.length > 1 && pieces.at(-1)!.end === bytes.length && value.score < PROVEN_VALUE) return false
  const [best] = candidatesFor(first, { format: 'size+header+body' }, new Meter())
  return !best || rankOf(value) > rankOf(best)
}

/** The size at an offset. A request with a wrong size ends where its response begins, if that is the last frame. */
function sizeAt(bytes: Uint8Array, at: number): number {
  const size = int32At(bytes, at)
  const isResponseAt = (start: number): boolean =>
    start + 8 < bytes.length &&
    int32At(bytes, start) === bytes.length - start - 4 &&
    int32At(bytes, start + 4) === int32At(bytes, at + 8)
  if (at + 4 + size === bytes.length || isResponseAt(at + 4 + size)) return size
  for (let other = Math.max(MIN_FRAME_SIZE, size - MAX_SIZE_ERROR); other <= size + MAX_SIZE_ERROR; other++)
    if (isResponseAt(at + 4 + other) && requestAt(bytes, at + 4)?.hasClientId) return other
  return size
}

/** In longer input, sizes do not lead to each other by chance. */
const MAX_COMPARED_BYTES = 16_384

/** Whether the first number is a small correlation id or field rather than a size: all bytes read better as one message. */
function lacksSize(
  bytes: Uint8Array,
  pieces: readonly SplitPiece[],
  chosen: Chosen,
  previousRequest?: Uint8Array,
): boolean {
  if (chosen.format !== undefined || pieces.some(({ start, end }) => isRequest(bytes.subarray(start), end - start)))
    return false
  const first = bytes.subarray(0, pieces[0]!.end)
  const id = previousRequest && requestAt(previousRequest, 4) ? int32At(previousRequest, 8) : undefined
  if (startsWithId(bytes, id)) return true
  const spec = knownSpec(first, chosen, previousRequest)
  const isChain = pieces.at(-1)!.end === bytes.length
  const rest = bytes.subarray(first.length)
  const isFrameNext = pieces.length > 1 || isChain || matchSize(rest) !== 'none'
  if (spec && decodesCleanly(decodePlain(first, spec))) {
    const isConfirmed = isFrameNext || id === int32At(bytes, 4)
    return !isConfirmed && decodesCleanly(decodePlain(bytes, { ...spec, format: 'header+body' }))
  }
  if (!spec && bytes.length > MAX_COMPARED_BYTES) return false
  if (!spec && isChain && pieces.length > MAX_CHANCE_PIECES) return false
  const [best] = candidatesFor(bytes, chosen, new Meter())
  const isUnsized = best !== undefined && !hasSize(best.spec)
  if (spec) return isUnsized && (best.clean || (!isChain && spec.side === 'response'))
  const isChosenFit = isUnsized && best.clean && chosen.apiKey !== undefined
  const fits = isUnsized && (isChosenFit || (best.score > MIN_UNSIZED_SCORE && (best.clean || isFrame(best.spec))))
  if (!fits) return !isFrameNext && rest.length > MAX_SIZE_ERROR && fitsNothing(first)
  if (!best.clean) return !isChain && rankOf(best) > scoreFrame(first, isFrameNext ? {} : chosen)
  return (
    !isChain ||
    best.score > pieces.reduce((sum, { start, end }) => sum + scoreFrame(bytes.subarray(start, end), chosen), 0)
  )
}

/** Whether nothing but its size makes a piece a frame. */
function fitsNothing(piece: Uint8Array): boolean {
  if (findRequestHeader(piece)) return false
  const [best] = candidatesFor(piece, { format: 'size+header+body' }, new Meter())
  return !best || best.score <= CONVINCING_SCORE
}

/** More sizes than this do not lead to the end by chance. */
const MAX_CHANCE_PIECES = 3

/** A throttle time, a count and a topic look like the header of Produce, whose key is 0. So that request must decode. */
function isRequest(bytes: Uint8Array, length: number): boolean {
  const header = requestAt(bytes, 4)
  if (!header?.hasClientId) return false
  return header.apiKey > 0 || decodesCleanly(decodePlain(bytes.subarray(0, length), { format: 'size+header+body' }))
}

function scoreFrame(frame: Uint8Array, chosen: Chosen): number {
  const [best] = candidatesFor(frame, { ...chosen, format: 'size+header+body' }, new Meter(), [], false)
  return best?.clean === true && !best.isAbsurd ? best.score : -Infinity
}

/**
 * Whether a SASL exchange is under way: after a handshake, or after a token if more than its empty response follows.
 */
const isLogin = (bytes: Uint8Array, pieces: readonly SplitPiece[], at: number): boolean =>
  pieces.some((piece) => isHandshake(bytes, piece)) ||
  (at + 4 < bytes.length && pieces.some(({ start, end }) => SASL_FRAME.fits(bytes.subarray(start, end))))

/** A longer handshake response would list hundreds of mechanisms. */
const MAX_HANDSHAKE_BYTES = 4096

function isHandshake(bytes: Uint8Array, { start, end }: SplitPiece): boolean {
  const named = requestAt(bytes.subarray(0, end), start + 4)
  if (named?.apiKey === SASL_HANDSHAKE_V0.apiKey) return named.version === SASL_HANDSHAKE_V0.version
  return end - start <= MAX_HANDSHAKE_BYTES && isHandshakeResponse(bytes.subarray(start, end))
}

/** SaslHandshake v0. Messages without a header follow it (KIP-43). */
export const SASL_HANDSHAKE_V0 = { format: 'size+header+body', apiKey: 17, version: 0 } as const

/** Whether a frame, with or without its size, is a SaslHandshake response that lists mechanisms. */
export const isHandshakeResponse = (frame: Uint8Array): boolean =>
  frame.length > MIN_HANDSHAKE_RESPONSE_BYTES &&
  (['size+header+body', 'header+body'] as const).some((format) =>
    decodesCleanly(decodePlain(frame, { ...SASL_HANDSHAKE_V0, format, side: 'response' })),
  )
/** Size, correlation id, error code, the number of mechanisms, and the length of the first one. */
const MIN_HANDSHAKE_RESPONSE_BYTES = 16

/** What a frame is by its own header, by the user's choice, or by the request before it. */
function knownSpec(frame: Uint8Array, chosen: Chosen, previousRequest?: Uint8Array): FrameSpec | undefined {
  const format = 'size+header+body'
  if (chosen.side !== 'response' && requestAt(frame, 4)?.hasClientId) return { format, side: 'request' }
  const { apiKey, version } =
    (previousRequest && int32At(previousRequest, 8) === int32At(frame, 4)
      ? requestAt(previousRequest, 4)
      : undefined) ?? chosen
  return apiKey === undefined || version === undefined
    ? undefined
    : { format, side: chosen.side ?? 'response', apiKey, version }
}

/** Whether the fields of the first frame in some bytes go on after `end`, where its size ends it. */
function needsMore(bytes: Uint8Array, end: number, chosen: Chosen, previousRequest?: Uint8Array): boolean {
  const frame = bytes.subarray(0, end)
  const spec = knownSpec(frame, chosen, previousRequest)
  if (spec) return !decodesCleanly(decodePlain(frame, spec))
  if (bytes.length - end > MAX_SIZE_ERROR || bytes.length > MAX_COMPARED_BYTES) return false
  const [without, withRest] = [frame, withRightSize(bytes, { width: 4 })].map(
    (one) => candidatesFor(one, { ...chosen, format: 'size+header+body' }, new Meter(), [], false)[0],
  )
  return withRest?.clean === true && (without?.clean !== true || rankOf(withRest) > rankOf(without))
}

function startsFrame(bytes: Uint8Array, at: number): boolean {
  if (bytes.length - at < 4) return false
  const size = int32At(bytes, at)
  return size >= MIN_FRAME_SIZE && size <= MAX_FRAME_BYTES
}
