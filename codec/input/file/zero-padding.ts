/**
 * Runs of zero bytes around a text. A log that was truncated under its writer, as by logrotate's `copytruncate`, starts
 * with as many as it had bytes. A crash or preallocation leaves them at the end.
 */

/** Fewer can be part of a number, such as a size or a schema id before a text. */
export const MIN_PADDING_BYTES = 8

export function countLeadingZeros(bytes: Uint8Array): number {
  let count = 0
  while (count < bytes.length && bytes[count] === 0) count++
  return count
}

export function countTrailingZeros(bytes: Uint8Array): number {
  let end = bytes.length
  while (end > 0 && bytes[end - 1] === 0) end--
  return bytes.length - end
}

export function withoutPadding(bytes: Uint8Array): Uint8Array {
  const asPadding = (zeros: number): number => (zeros < MIN_PADDING_BYTES ? 0 : zeros)
  return bytes.subarray(asPadding(countLeadingZeros(bytes)), bytes.length - asPadding(countTrailingZeros(bytes)))
}
