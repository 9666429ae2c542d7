/** A step of a diagram or story: some frames. It reads the model's values as they were after the last one. */
import type { FrameList } from '../../conversation/frame-list.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import { fieldPath, type Sighting } from '../model/observed.ts'

/** The frame and field that a value comes from. */
export interface ValueSource {
  readonly frame: FrameIndex
  readonly path: string | undefined
}

/** A value after a step. An unknown value is undefined. */
export interface StateValue<Value> extends ValueSource {
  readonly value: Value
  /** Whether it follows from the field, rather than being its value. */
  readonly isInferred: boolean
  /** Whether the step has changed it, and what it was before if that is known. */
  readonly isChanged: boolean
  readonly before: Value | undefined
}

export type Known<Value> = StateValue<Value> | undefined

/** A value over time. `Observed` is one. */
export interface ValueTimeline<Value> {
  at(frame: number): Sighting<Value> | undefined
}

/** Two sources of one value: the newer sighting holds. If they agree, a field is better than an inference. */
export const newerOf = <Value>(
  a: ValueTimeline<Value> | undefined,
  b: ValueTimeline<Value> | undefined,
): ValueTimeline<Value> => ({
  at(frame) {
    const [one, other] = [a?.at(frame), b?.at(frame)]
    if (!one || !other) return one ?? other
    if (one.isInferred !== other.isInferred && isSame(one.value, other.value)) return one.isInferred ? other : one
    return other.frame > one.frame ? other : one
  },
})

export const mapTimeline = <From, To>(
  from: ValueTimeline<From> | undefined,
  map: (value: From) => To,
): ValueTimeline<To> => ({
  at(frame) {
    const sighting = from?.at(frame)
    return sighting && { ...sighting, value: map(sighting.value) }
  },
})

const isSame = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b))

export class StateStep {
  readonly #frames: ReadonlySet<number>

  /** Without frames, nothing has changed, and by default it is the end of the conversation. */
  constructor(
    readonly list: FrameList,
    frames: readonly number[],
    readonly last = frames.length === 0 ? Infinity : Math.max(...frames),
  ) {
    this.#frames = new Set(frames)
  }

  has(frame: number): boolean {
    return this.#frames.has(frame)
  }

  read<Value>(timeline: ValueTimeline<Value> | undefined): Known<Value> {
    const now = timeline?.at(this.last)
    if (!now) return undefined
    let earlier: Sighting<Value> | undefined = now
    while (earlier && this.has(earlier.frame)) earlier = timeline!.at(earlier.frame - 1)
    const isChanged = !isSame(earlier?.value, now.value)
    const { value, frame, isInferred } = now
    return {
      value,
      frame,
      path: this.#pathOf(now),
      isInferred,
      isChanged,
      before: isChanged ? earlier?.value : undefined,
    }
  }

  /** A live list drops its oldest frames. */
  #pathOf(sighting: Sighting<unknown>): string | undefined {
    const { list } = this
    const { frame } = sighting
    return frame >= list.first && list.kind(frame) === 'message' ? fieldPath(list, sighting) : undefined
  }
}
