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
  /** Sorted: the offsets from each `from` on were first added by that frame. */
  #arrivals: { readonly from: Long; readonly frame: number }[] = []

  /** With `isDated`, `had` can be asked. */
  constructor(private readonly isDated = false) {}

  get isEmpty(): boolean {
    return this.#ranges.length === 0
  }

  add(from: Long, to: Long, frame: number): void {
    const ranges = this.#ranges
    const at = bisect(0, ranges.length, (i) => ranges[i]!.to < from)
    const range = ranges[at]
    if (!range || from < range.from) this.#date(from, frame)
    if (!range || range.from > to) return void ranges.splice(at, 0, { from, to, frame })
    const end = bisect(at + 1, ranges.length, (i) => ranges[i]!.from <= to)
    for (let i = at; i < end; i++) if (ranges[i]!.to < to) this.#date(ranges[i]!.to, frame)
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

  /** Whether it had an offset after a frame. */
  had(offset: Long, frame: number): boolean {
    return this.has(offset) && (this.#arrivals[this.#countArrivals(offset) - 1]?.frame ?? -1) <= frame
  }

  /** Whether it has any offset from `first` to `last`. */
  overlaps(first: Long, last: Long): boolean {
    const ranges = this.#ranges
    return (ranges[bisect(0, ranges.length, (i) => ranges[i]!.to <= first)]?.from ?? Infinity) <= last
  }

  /** Whether it lacks an offset between this one and its highest. */
  hasGapFrom(offset: Long): boolean {
    return (this.#ranges.at(-1)?.from ?? offset) > offset
  }

  dropBefore(first: number): void {
    this.#ranges = this.#ranges.filter(({ frame }) => frame >= first)
    this.#arrivals = this.#arrivals.filter(({ frame }) => frame >= first)
  }

  #date(from: Long, frame: number): void {
    if (!this.isDated) return
    const at = this.#countArrivals(from)
    if (this.#arrivals[at - 1]?.frame !== frame) this.#arrivals.splice(at, 0, { from, frame })
  }

  #countArrivals(upTo: Long): number {
    return bisect(0, this.#arrivals.length, (i) => this.#arrivals[i]!.from <= upTo)
  }
}
