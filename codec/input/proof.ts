/** What bytes themselves show about whether a text was read as it was meant. */
import { utf8Decode } from '../bytes/utf8.ts'
import { decodePlain } from '../frame/decode.ts'
import type { Format } from '../frame/frame-spec.ts'
import { measureRecordsLength, startsValidRecords } from '../records/valid-records.ts'
import { guessLink } from './packets/dumped-packet.ts'
import { areFrames, beginWithFrame, hasRequestHeader } from './whole-frames.ts'

/** A larger value is stronger. */
export const PROOF = { none: 0, likely: 1, proven: 2 } as const
export type Proof = (typeof PROOF)[keyof typeof PROOF]

/** The shortest frame is a size and a correlation id. */
export const MIN_FRAME_BYTES = 8

/**
 * Proof is a size that matches, a valid CRC, a request that decodes to its last byte, or an IP header. Bytes that only begin
 * with a frame or with a request header are likely.
 */
export function proofOf(bytes: Uint8Array): Proof {
  if (bytes.length < MIN_FRAME_BYTES) return PROOF.none
  if (areFrames(bytes) || startsValidRecords(bytes) || measureRecordsLength(bytes) > 0) return PROOF.proven
  if (hasRequestHeader(bytes, 0) && decodesAsRequest(bytes, 'header+body')) return PROOF.proven
  if (beginWithFrame(bytes)) return PROOF.likely
  return guessLink(bytes) === undefined ? PROOF.none : PROOF.proven
}

export const isProven = (bytes: Uint8Array): boolean => proofOf(bytes) === PROOF.proven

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
