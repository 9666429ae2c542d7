/** Divides long work into time slices. Between them a page can draw, a click can cancel and output can be written. */
import type { StopSignal } from './found-frame.ts'

/** The work in one slice, counted as in `Layout.steps`: about ten milliseconds. */
const STEPS_PER_SLICE = 500_000

export class TimeSlicer {
  #steps = 0

  constructor(readonly signal: StopSignal | undefined) {}

  /** Counts work, and yields when the slice is used up. Rejects if the signal is aborted. */
  async after(steps: number): Promise<void> {
    this.#steps += steps
    if (this.#steps >= STEPS_PER_SLICE) await this.next()
    else this.signal?.throwIfAborted()
  }

  /** Ends the slice: everything that waits in the event loop runs first. */
  async next(): Promise<void> {
    this.signal?.throwIfAborted()
    this.#steps = 0
    await new Promise<void>((resolve) => setTimeout(resolve, 0))
    this.signal?.throwIfAborted()
  }
}
