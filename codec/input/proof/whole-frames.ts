/** Whether bytes are frames, one after another, by their sizes or headers: the strongest sign that a text was read as it was meant. */
import { int32At } from '../../bytes/numbers.ts'
import { getApi } from '../../catalog/apis.ts'

/** Follows the size prefixes from the frame at `from`, and returns where the last whole frame ends. */
export function endOfFrames(bytes: Uint8Array, from = 0): number {
  let at = from
  while (at + 4 <= bytes.length) {
    const size = int32At(bytes, at)
    if (size <= 0 || at + 4 + size > bytes.length) break
    at += 4 + size
  }
  return at
}

/** Whether the bytes are one or more frames and nothing else. */
export const areFrames = (bytes: Uint8Array): boolean => bytes.length > 0 && endOfFrames(bytes) === bytes.length

/** Whether the bytes begin with a request, of which the end can be missing: its header shows what it is. */
export const beginWithRequest = (bytes: Uint8Array): boolean => [0, 4].some((at) => hasRequestHeader(bytes, at))

/** Whether the bytes begin with a whole frame or with a request. */
export const beginWithFrame = (bytes: Uint8Array): boolean => endOfFrames(bytes) > 0 || beginWithRequest(bytes)

/** Longer client ids are rare. */
const MAX_CLIENT_ID_LENGTH = 255

/** A known API and version, and a client id of readable text, as far as it is there. Zeros can fill the last word of a dump. */
export function hasRequestHeader(bytes: Uint8Array, at: number): boolean {
  if (bytes.length <= at + 10) return false
  const versions = getApi(int32At(bytes, at) >> 16)?.versions
  const version = (int32At(bytes, at) << 16) >> 16
  const length = (bytes[at + 8]! << 8) | bytes[at + 9]!
  if (!versions || version < versions.lo || version > versions.hi || length === 0 || length > MAX_CLIENT_ID_LENGTH)
    return false
  let end = Math.min(at + 10 + length, bytes.length)
  if (end === bytes.length) while (bytes[end - 1] === 0) end--
  const id = bytes.subarray(at + 10, end)
  return id.length > 0 && id.every((byte) => byte >= 0x20 && byte < 0x7f)
}

/** The largest difference between a size and the bytes after it that counts as a wrong size: it can count itself, or omit a header. */
export const MAX_SIZE_ERROR = 8

/** The first four bytes as a number, big-endian and little-endian. */
export const sizesOf = (bytes: Uint8Array): number[] => [int32At(bytes, 0), int32At(bytes.slice(0, 4).reverse(), 0)]

/** Whether the first four bytes are about the length of the rest, in either byte order. */
export const hasOwnSize = (bytes: Uint8Array): boolean =>
  bytes.length >= 8 && sizesOf(bytes).some((size) => size >= 4 && Math.abs(size + 4 - bytes.length) <= MAX_SIZE_ERROR)

/** Whether bytes begin with the correlation id of a request. Either can have any size, or none. */
export function repeatsCorrelationId(request: Uint8Array, response: Uint8Array): boolean {
  const header = [4, 0].find((at) => hasRequestHeader(request, at))
  if (header === undefined) return false
  const id = int32At(request, header + 4)
  // Zeros begin too many other things.
  const offsets = id === 0 ? [4] : [4, 0]
  return offsets.some((at) => response.length >= Math.max(6, at + 4) && int32At(response, at) === id)
}
