/** Shows on standard error what is being done, if it takes more than a second and standard error is a terminal. */
import { setImmediate } from 'node:timers/promises'
import type { Io } from './io.ts'

/** Shorter work shows no progress. */
const PATIENCE_MS = 1000
const EVERY_MS = 100

export class Progress {
  readonly #started: number
  #said = 0

  constructor(
    readonly io: Pick<Io, 'status'>,
    readonly now: () => number = () => performance.now(),
  ) {
    this.#started = now()
  }

  step(text: string): void {
    const { status } = this.io
    const now = this.now()
    if (!status || now - this.#started < PATIENCE_MS || now - this.#said < EVERY_MS) return
    this.#said = now
    status(text)
  }

  /** Clears the line, so that output can follow. */
  clear(): void {
    if (this.#said > 0) this.io.status?.('')
    this.#said = 0
  }

  /** Lets other events (a signal, a closed pipe) be handled between two long steps. */
  async breathe(): Promise<void> {
    await setImmediate()
  }
}
