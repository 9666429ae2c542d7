/** Pastes and logs often give a frame from its header on. */
import { concat } from '../bytes/byte-arrays.ts'
import { int32At } from '../bytes/numbers.ts'

const SIZE_LENGTH = 4

/** `first` is the first int32 of the frame's header: a response's correlation id, or a request's API key and version. */
export function startsWithHeader(bytes: Uint8Array, first: number): boolean {
  if (int32At(bytes, 0) !== first) return false
  // The same number twice is a size and a header only if that size covers the bytes.
  return int32At(bytes, SIZE_LENGTH) !== first || first + SIZE_LENGTH < bytes.length
}

export function withSize(bytes: Uint8Array): Uint8Array {
  const sized = concat([new Uint8Array(SIZE_LENGTH), bytes])
  new DataView(sized.buffer, sized.byteOffset).setInt32(0, bytes.length)
  return sized
}
