/**
 * Reads files and streams in time slices of a few milliseconds, so that the worker can handle commands between them.
 */

export const TIME_SLICE_MS = 8

const channel = new MessageChannel()
const waiting: (() => void)[] = []
channel.port1.onmessage = () => waiting.shift()?.()

/** Lets pending messages from the page run first. A timer would wait for four milliseconds. */
export const pause = (): Promise<void> =>
  new Promise((resolve) => {
    waiting.push(resolve)
    channel.port2.postMessage(null)
  })

let sliceStart = 0

/** Pauses if the time slice is over. */
export async function pauseIfDue(): Promise<void> {
  if (performance.now() - sliceStart < TIME_SLICE_MS) return
  await pause()
  sliceStart = performance.now()
}

export async function* readInTimeSlices(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      yield next.value
      await pauseIfDue()
    }
  } finally {
    await reader.cancel()
  }
}

/** The earliest time to repeat a task that began at `start` and has just ended, so that it takes about 3 % of the time. */
export const nextAfter = (start: number): number => performance.now() + 30 * (performance.now() - start)

/** A search that another one can replace. It then reads no further file, and rejects if it was reading. */
export class StoppableRun {
  readonly #controller = new AbortController()
  protected readonly signal = this.#controller.signal

  get isStopped(): boolean {
    return this.signal.aborted
  }

  stop(): void {
    this.#controller.abort()
  }
}
