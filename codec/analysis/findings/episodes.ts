/** A client can get one error in each of several incidents. An episode is a run of occurrences without a long pause. */
import { bisect } from '../../bytes/bisect.ts'
import { pushBounded } from '../../conversation/bounded-collections.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { SeenFrame } from '../model/seen-frame.ts'

export interface Span {
  readonly start: Micros
  readonly end: Micros
}

/** No client backs off for this long. */
const MAX_PAUSE_MICROS = 5e6

export const instant = (time: Micros): Span => ({ start: time, end: time })

/** Negative if there is a gap between them. */
export const sharedTime = (a: Span, b: Span): Micros => Math.min(a.end, b.end) - Math.max(a.start, b.start)

export const spanOfAll = (spans: readonly Span[]): Span => ({
  start: spans.reduce((min, { start }) => Math.min(min, start), Infinity),
  end: spans.reduce((max, { end }) => Math.max(max, end), -Infinity),
})

/** The runs, and the items of each, are in the order of time. */
export function splitAtPauses<Item>(
  items: readonly Item[],
  spanOf: (item: Item) => Span,
  maxPause = MAX_PAUSE_MICROS,
): Item[][] {
  const timed = items.map((item) => ({ item, span: spanOf(item) })).sort((a, b) => a.span.start - b.span.start)
  const runs: Item[][] = []
  let end = -Infinity
  for (const { item, span } of timed) {
    if (runs.length === 0 || span.start > end + maxPause) runs.push([])
    runs.at(-1)!.push(item)
    end = Math.max(end, span.end)
  }
  return runs
}

/** What a rule collects for each episode of a series while its frames pass, so that it can judge any of them later. */
export class Episodes<State> {
  readonly #all: { readonly first: FrameIndex; readonly state: State }[] = []
  #end = -Infinity

  /** The state of the episode that this occurrence begins or continues. */
  add({ index, time }: SeenFrame, create: () => State): State {
    if (time > this.#end + MAX_PAUSE_MICROS) pushBounded(this.#all, { first: index, state: create() })
    this.#end = Math.max(this.#end, time)
    return this.#all.at(-1)!.state
  }

  /** The states of the episodes that have these occurrences. */
  of(frames: readonly FrameIndex[]): State[] {
    return [...new Set(frames.map((frame) => this.#find(frame)))]
  }

  #find(frame: FrameIndex): State {
    return this.#all[bisect(1, this.#all.length, (i) => this.#all[i]!.first <= frame) - 1]!.state
  }
}
