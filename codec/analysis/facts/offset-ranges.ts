/** A set of offsets, as sorted ranges that do not touch each other. */
import { bisect } from '../../bytes/bisect.ts'
import type { Long } from '../../bytes/numbers.ts'

interface OffsetRange {
  from: Long
  /** The offset after its last. */
  to: Long
  /** The latest frame that has added to it. */
  frame: number
}

export class OffsetRanges {
  #ranges: OffsetRange[] = []

  get isEmpty(): boolean {
    return this.#ranges.length === 0
  }

  add(from: Long, to: Long, frame: number): void {
    const ranges = this.#ranges
    const at = bisect(0, ranges.length, (i) => ranges[i]!.to < from)
    const range = ranges[at]
    if (!range || range.from > to) return void ranges.splice(at, 0, { from, to, frame })
    const end = bisect(at + 1, ranges.length, (i) => ranges[i]!.from <= to)
    if (from < range.from) range.from = from
    range.to = to > ranges[end - 1]!.to ? to : ranges[end - 1]!.to
    range.frame = Math.max(range.frame, frame)
    if (end > at + 1) ranges.splice(at + 1, end - at - 1)
  }

  /** Whether it has all offsets from `first` to `last`. */
  has(first: Long, last = first): boolean {
    const ranges = this.#ranges
    const range = ranges[bisect(0, ranges.length, (i) => ranges[i]!.to <= last)]
    return range !== undefined && range.from <= first
  }

  dropBefore(first: number): void {
    this.#ranges = this.#ranges.filter(({ frame }) => frame >= first)
  }
}
