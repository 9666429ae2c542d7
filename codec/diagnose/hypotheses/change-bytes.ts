/** Applies fixes as replacements of bytes, then corrects the frame's size, and gives the smallest range that changes. */
import { growthOf, sameBytes, type Splice } from '../../bytes/byte-arrays.ts'
import type { Fix } from '../diagnosis.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { hasSize } from '../../frame/frame-spec.ts'

/** A longer change is reported as the range that differs. */
const MAX_VERBATIM_CHANGE_BYTES = 16

export const int32Bytes = (value: number): Uint8Array =>
  Uint8Array.of((value >>> 24) & 0xff, (value >>> 16) & 0xff, (value >>> 8) & 0xff, value & 0xff)

export const writeInt32 = (start: number, value: number): Splice => ({
  start,
  end: start + 4,
  bytes: int32Bytes(value),
})

export const int16Bytes = (value: number): Uint8Array => Uint8Array.of((value >>> 8) & 0xff, value & 0xff)

/** Big-endian. */
export function integerBytes(value: bigint, width: number): Uint8Array {
  const bytes = new Uint8Array(width)
  for (let at = width - 1, rest = value; at >= 0 && rest !== 0n; at--, rest >>= 8n) bytes[at] = Number(rest & 0xffn)
  return bytes
}

export const isEffective = (bytes: Uint8Array, change: Splice): boolean =>
  !sameBytes(bytes.subarray(change.start, change.end), change.bytes)

/** Adds a change of the size prefix, if the format has one and it would be wrong after the other changes. */
export function withSizeChange(bytes: Uint8Array, changes: readonly Splice[], spec: FrameSpec): readonly Splice[] {
  if (!hasSize(spec) || changes.some(({ start }) => start < 4) || bytes.length < 4) return changes
  const size = int32Bytes(bytes.length + growthOf(changes) - 4)
  const same = size.every((byte, i) => byte === bytes[i])
  return same ? changes : [{ start: 0, end: 4, bytes: size }, ...changes]
}

/** The difference between `bytes` and `fixed` as one range; a single change is given as it was made. */
export function fixOf(bytes: Uint8Array, fixed: Uint8Array, changes: readonly Splice[]): Fix {
  const [only] = changes
  if (only && changes.length === 1 && only.bytes.length <= MAX_VERBATIM_CHANGE_BYTES) return { ...only, changes }
  const shorter = Math.min(bytes.length, fixed.length)
  let start = 0
  while (start < shorter && bytes[start] === fixed[start]) start++
  let tail = 0
  while (tail < shorter - start && bytes[bytes.length - 1 - tail] === fixed[fixed.length - 1 - tail]) tail++
  return { start, end: bytes.length - tail, bytes: fixed.slice(start, fixed.length - tail), changes }
}
