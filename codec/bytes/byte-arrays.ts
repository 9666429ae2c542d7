/** Joins byte arrays, compares them, and replaces parts of them. */
import type { Range } from './range.ts'

/** All arrays joined in order. */
export function concat(parts: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let at = 0
  for (const part of parts) {
    result.set(part, at)
    at += part.length
  }
  return result
}

/** Whether both arrays hold the same bytes. */
export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Whether a range of `a` holds the same bytes as a range of `b`. */
export const sameRanges = (a: Uint8Array, inA: Range, b: Uint8Array, inB: Range): boolean =>
  sameBytes(a.subarray(inA.start, inA.end), b.subarray(inB.start, inB.end))

/** New bytes for a range. */
export interface Splice extends Range {
  readonly bytes: Uint8Array
}

/** A copy of the bytes with the replacements made. They can be in any order but must not overlap. */
export function spliced(bytes: Uint8Array, changes: readonly Splice[]): Uint8Array {
  const parts: Uint8Array[] = []
  let from = 0
  for (const { start, end, bytes: put } of changes.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    parts.push(bytes.subarray(from, start), put)
    from = end
  }
  parts.push(bytes.subarray(from))
  return concat(parts)
}

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
