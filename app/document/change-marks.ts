/** Which bytes are marked after a change that was no edit of a field: a fix, a replacement, an undo or a redo. */
import type { Layout, Range, Splice } from '../../codec/index.ts'
import { changedRanges } from './changed-ranges.ts'

/** The marks of the steps between two byte arrays that a comparison of rows would get wrong. */
export class KnownSteps {
  readonly #marks = new WeakMap<Uint8Array, WeakMap<Uint8Array, readonly Range[]>>()

  /** Its redo marks `changed` again. Its undo marks nothing: it brings back other values, or the marks of a mistake. */
  add(from: Uint8Array, to: Uint8Array, changed: readonly Range[]): void {
    this.#from(to).set(from, [])
    this.#from(from).set(to, changed)
  }

  find(from: Uint8Array, to: Uint8Array): readonly Range[] | undefined {
    return this.#marks.get(from)?.get(to)
  }

  #from(bytes: Uint8Array): WeakMap<Uint8Array, readonly Range[]> {
    if (!this.#marks.has(bytes)) this.#marks.set(bytes, new WeakMap())
    return this.#marks.get(bytes)!
  }
}

/** The bytes that a fix wrote. The rows of a malformed frame are misplaced, so comparing them is the last resort. */
export function fixedRanges(before: Layout, after: Layout, splices?: readonly Splice[]): Range[] {
  if (splices) return splicedRanges(splices)
  const isSameLength = before.bytes.length === after.bytes.length
  return isSameLength ? overwrittenRanges(before.bytes, after.bytes) : changedRanges(before, after)
}

function splicedRanges(splices: readonly Splice[]): Range[] {
  const ranges: Range[] = []
  let shift = 0
  for (const { start, end, bytes } of splices.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    if (bytes.length > 0) ranges.push({ start: start + shift, end: start + shift + bytes.length })
    shift += bytes.length - (end - start)
  }
  return ranges
}

function overwrittenRanges(before: Uint8Array, after: Uint8Array): Range[] {
  const ranges: Range[] = []
  for (let end = 0; end < after.length; end++) {
    const start = end
    while (before[end] !== after[end]) end++
    if (end > start) ranges.push({ start, end })
  }
  return ranges
}
