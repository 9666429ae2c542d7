/** Shows on standard error what is being done, if it takes more than a second and standard error is a terminal. */
import { setImmediate } from 'node:timers/promises'
import type { Io } from './io.ts'

/** Shorter work shows no progress. */
const START_DELAY_MS = 1000
const UPDATE_INTERVAL_MS = 100

export class ProgressLine {
  readonly #started: number
  #shownAt = 0

  constructor(
    readonly io: Pick<Io, 'status'>,
    readonly now: () => number = () => performance.now(),
  ) {
    this.#started = now()
  }

  step(text: string): void {
    const { status } = this.io
    const now = this.now()
    if (!status || now - this.#started < START_DELAY_MS || now - this.#shownAt < UPDATE_INTERVAL_MS) return
    this.#shownAt = now
    status(text)
  }

  /** Clears the line, so that output can follow. */
  clear(): void {
    if (this.#shownAt > 0) this.io.status?.('')
    this.#shownAt = 0
  }

  /** Lets other events (a signal, a closed pipe) be handled between two long steps. */
  async yieldToEvents(): Promise<void> {
    await setImmediate()
  }
}
