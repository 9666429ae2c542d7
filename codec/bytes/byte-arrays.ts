/** Joins byte arrays, compares them, and replaces parts of them. */
import { bisect } from './bisect.ts'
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

/** From here on, comparing four bytes at a time makes up for creating two views. */
const MIN_WORDWISE_BYTES = 512

/** Whether both arrays hold the same bytes. */
export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  let i = 0
  if (a.length >= MIN_WORDWISE_BYTES) {
    const [ofA, ofB] = [new DataView(a.buffer, a.byteOffset), new DataView(b.buffer, b.byteOffset)]
    for (const end = a.length - 3; i < end; i += 4) if (ofA.getInt32(i, true) !== ofB.getInt32(i, true)) return false
  }
  for (; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Whether a range of `a` holds the same bytes as a range of `b`. */
export const sameRanges = (a: Uint8Array, inA: Range, b: Uint8Array, inB: Range): boolean =>
  sameBytes(a.subarray(inA.start, inA.end), b.subarray(inB.start, inB.end))

/** New bytes for a range. */
export interface Splice extends Range {
  readonly bytes: Uint8Array
}

/** An insertion comes before a replacement at the same offset. */
export const byOffset = (a: Range, b: Range): number => a.start - b.start || a.end - b.end

/** A copy of the bytes with the replacements made. They can be in any order but must not overlap. */
export function spliced(bytes: Uint8Array, changes: readonly Splice[]): Uint8Array {
  const parts: Uint8Array[] = []
  let from = 0
  for (const { start, end, bytes: put } of changes.toSorted(byOffset)) {
    parts.push(bytes.subarray(from, start), put)
    from = end
  }
  parts.push(bytes.subarray(from))
  return concat(parts)
}

/** How many bytes the changes add. */
export const growthOf = (changes: readonly Splice[]): number =>
  changes.reduce((sum, { start, end, bytes }) => sum + bytes.length - (end - start), 0)

/** A change, and where its new bytes are after all changes. */
export interface PlacedSplice<T extends Splice = Splice> {
  readonly change: T
  readonly after: Range
}

/** The changes in the order in which `spliced` makes them. */
export function placeSplices<T extends Splice>(changes: readonly T[]): PlacedSplice<T>[] {
  let growth = 0
  return changes.toSorted(byOffset).map((change) => {
    const start = change.start + growth
    growth += growthOf([change])
    return { change, after: { start, end: start + change.bytes.length } }
  })
}

/** Where a byte of the result was before the changes. A new byte maps into the range that it replaces, or to its end. */
export function offsetBefore(placed: readonly PlacedSplice[], offset: number): number {
  const last = placed[bisect(0, placed.length, (i) => placed[i]!.after.start <= offset) - 1]
  if (!last) return offset
  const { change, after } = last
  return offset < after.end
    ? Math.min(change.start + offset - after.start, change.end)
    : change.end + offset - after.end
}

/** Combines two rounds of changes into one. `second` applies to the result of `first`, and gives `result`. */
export function composeSplices(first: readonly Splice[], second: readonly Splice[], result: Uint8Array): Splice[] {
  // All ranges are in the intermediate bytes.
  const ranges = [
    ...placeSplices(first).map(({ change, after }) => ({ ...after, before: growthOf([change]), after: 0 })),
    ...second.map((change) => ({ start: change.start, end: change.end, before: 0, after: growthOf([change]) })),
  ].sort(byOffset)
  const changes: Splice[] = []
  let [before, after] = [0, 0]
  for (let i = 0; i < ranges.length;) {
    const [start, from] = [ranges[i]!.start - before, ranges[i]!.start + after]
    let end = 0
    do {
      const range = ranges[i++]!
      end = Math.max(end, range.end)
      before += range.before
      after += range.after
      // Bytes that are put where the first round has removed some are one change with that.
    } while (i < ranges.length && (ranges[i]!.start < end || byOffset(ranges[i]!, ranges[i - 1]!) === 0))
    changes.push({ start, end: end - before, bytes: result.slice(from, end + after) })
  }
  return changes
}

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
