/** Prints what a conversation writer has written, promptly also when the input is live. */
import { type ConversationWriter, formatCount } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'

/** How long JSON lines wait for input that may close their connection. The writer learns of pauses in these steps. */
const PAUSE_MS = 200

export class Printer {
  readonly #writer: ConversationWriter
  readonly #io: Io
  readonly #beforeOutput: (() => void) | undefined

  constructor(writer: ConversationWriter, io: Io, beforeOutput?: () => void) {
    this.#writer = writer
    this.#io = io
    this.#beforeOutput = beforeOutput
  }

  /** Passes the input through, and prints what each item has caused before it reads the next. */
  async *follow<Item>(input: AsyncIterable<Item>, isLive: boolean): AsyncGenerator<Item> {
    let timer: NodeJS.Timeout | undefined
    // Only time spent waiting counts, so that a file through a pipe gives the same lines on a slow machine.
    let waited = 0
    let since: number | undefined
    let failure: Error | undefined
    const wait = (): void => {
      since = performance.now()
      timer = setTimeout(release, Math.max(0, PAUSE_MS - waited))
    }
    const release = (): void => {
      waited = 0
      this.#writer.wait(PAUSE_MS)
      this.#writer.release()
      this.#flush().catch((error: unknown) => (failure = error as Error))
      wait()
    }
    try {
      for await (const item of input) {
        clearTimeout(timer)
        if (failure) throw failure
        if (since !== undefined) waited += performance.now() - since
        yield item
        await this.#flush()
        if (isLive) wait()
      }
    } finally {
      clearTimeout(timer)
    }
  }

  async end(): Promise<void> {
    this.#writer.end()
    await this.#flush()
    for (const note of this.#writer.describeLateCloses()) {
      this.#beforeOutput?.()
      this.#io.note(`${note} --format pcapng keeps every close.`)
    }
    const unmarked = this.#writer.unmarkedExchanges
    if (unmarked === 0) return
    this.#beforeOutput?.()
    this.#io.note(
      `${formatCount(unmarked, 'exchange was', 'exchanges were')} left out after the last line was printed. The lines do not say so, and their findings can differ. --format pcapng records every gap.`,
    )
  }

  async #flush(): Promise<void> {
    const output = this.#writer.output()
    if (output.length === 0) return
    this.#beforeOutput?.()
    await this.#io.write(output)
  }
}
