/**
 * Reads files and streams in time slices of a few milliseconds, so that the worker can handle commands between them.
 */
import { type StoredInput, storedKind } from '../../../codec/index.ts'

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

export async function* readInTimeSlices(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader()
  let sliceStart = performance.now()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      yield next.value
      if (performance.now() - sliceStart < TIME_SLICE_MS) continue
      await pause()
      sliceStart = performance.now()
    }
  } finally {
    await reader.cancel()
  }
}

/** A log directory has thousands of small files. Each read of one takes milliseconds, so they are read only once. */
const MAX_HELD_BYTES = 1 << 14

export function storedFile(file: File): StoredInput {
  const { size } = file
  const name = file.webkitRelativePath || file.name
  const read: StoredInput['read'] = async (start, end) => new Uint8Array(await file.slice(start, end).arrayBuffer())
  // A stream is several times as fast as reading one slice after another.
  if (size > MAX_HELD_BYTES || !storedKind(name))
    return { name, size, read, chunks: () => readInTimeSlices(file.stream()) }
  let held: Promise<Uint8Array> | undefined
  const readHeld: StoredInput['read'] = async (start, end) => (await (held ??= read(0, size))).slice(start, end)
  async function* chunks(): AsyncGenerator<Uint8Array> {
    await pause()
    if (size > 0) yield await readHeld(0, size)
  }
  return { name, size, read: readHeld, chunks }
}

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
