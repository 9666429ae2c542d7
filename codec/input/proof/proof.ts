/** What bytes themselves show about whether they are meant as a frame, and so whether a text was read as it was meant. */
import { int32At } from '../../bytes/numbers.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { Format } from '../../frame/frame-spec.ts'
import { measureRecordsLength, startsValidRecords } from '../../records/valid-records.ts'
import { guessLink } from './dumped-packet.ts'
import { areFrames, endOfFrames, hasOwnSize, hasRequestHeader, sizesOf } from './whole-frames.ts'

/** The grades of evidence. A larger value is stronger, and the comment names the least that a grade takes. */
export const PROOF = {
  none: 0,
  /** The first four bytes are a small number, as a size or a correlation id is. */
  smallNumber: 1,
  /** A size leads to the end of a first frame, and other bytes follow. */
  firstFrame: 2,
  /** The header of Produce v0, which is zeros, a number and a string. */
  zeroHeader: 3,
  /** The size is off by a few bytes. */
  nearSize: 4,
  /** The size would be right, but it counts itself or is little-endian. */
  mistakenSize: 5,
  /** Any other request header with a client id. */
  header: 6,
  /** A right size, a valid CRC, a request that decodes to its last byte, or an IP header. */
  proven: 7,
} as const
export type Proof = (typeof PROOF)[keyof typeof PROOF]

/** The shortest frame is a size and a correlation id. */
export const MIN_FRAME_BYTES = 8
/** Shorter bytes begin with a small number too often. */
export const MIN_UNSIZED_BYTES = 14
export const MAX_SMALL_NUMBER = 0xffff

/** How surely bytes are meant as frames, batches or a packet, sound or broken. */
export function proofOf(bytes: Uint8Array): Proof {
  if (bytes.length < MIN_FRAME_BYTES) return PROOF.none
  if (areFrames(bytes) || startsValidRecords(bytes) || measureRecordsLength(bytes) > 0) return PROOF.proven
  if (hasRequestHeader(bytes, 0) && decodesAsRequest(bytes, 'header+body')) return PROOF.proven
  const headers = [0, 4].filter((at) => hasRequestHeader(bytes, at))
  if (headers.some((at) => int32At(bytes, at) !== 0)) return PROOF.header
  const hasFirstFrame = endOfFrames(bytes) > 0
  if (!hasFirstFrame && headers.length === 0 && guessLink(bytes) !== undefined) return PROOF.proven
  const sizes = sizesOf(bytes)
  if (sizes.includes(bytes.length) || sizes.includes(bytes.length - 4)) return PROOF.mistakenSize
  if (hasOwnSize(bytes)) return PROOF.nearSize
  if (headers.length > 0) return PROOF.zeroHeader
  if (hasFirstFrame) return PROOF.firstFrame
  const isSmall = bytes.length >= MIN_UNSIZED_BYTES && sizes.some((size) => size >= 0 && size <= MAX_SMALL_NUMBER)
  return isSmall ? PROOF.smallNumber : PROOF.none
}

export const isProven = (bytes: Uint8Array): boolean => proofOf(bytes) === PROOF.proven

/** Whether the bytes show by themselves that they are meant as a frame, sound or broken. */
export const resemblesFrame = (bytes: Uint8Array): boolean => proofOf(bytes) >= PROOF.zeroHeader

/** No log prints a larger frame in pieces. */
const MAX_SPLIT_FRAME_SIZE = 1 << 24

/** Whether bytes can be the first piece of a frame. */
export function mayLackItsEnd(bytes: Uint8Array): boolean {
  const size = int32At(bytes, 0)
  return resemblesFrame(bytes) || (size > bytes.length - 4 && size < MAX_SPLIT_FRAME_SIZE)
}

export const decodesAsRequest = (bytes: Uint8Array, format: Format): boolean =>
  decodePlain(bytes, { format, side: 'request' }).problems.every(({ severity }) => severity === 'info')

/** Whether the bytes have a name behind its int16 length, as a subscription or an assignment has its topic. */
export const hasString = (bytes: Uint8Array): boolean =>
  bytes.some((length, at) => {
    const end = at + 1 + length
    return bytes[at - 1] === 0 && end < bytes.length && /^[a-z_][\w.-]*$/i.test(utf8Decode(bytes.subarray(at + 1, end)))
  })

/** Zero bytes in hex, in a list, in escapes or in base64. Text without them holds no frame or batch. */
export const ZERO_BYTES = /00\W{0,3}(?:x|0x)?00|\b0(?:x0|uy)?\W{1,3}0(?:x0|uy)?\b|\\0|\\u0000|AAA/

/** The start of a frame in hex, with a size in either byte order or without one. Hex is valid base64 too. */
export const HEX_FRAME =
  /^(?:0x[\da-f]{2}\W|00\W[\da-f]{2}\W|(?:0000[\da-f]{4}|[\da-f]{4}0000|00[\da-f]{2}00[\da-f]{2})[\da-f]{4})/
