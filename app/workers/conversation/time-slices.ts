/**
 * Reads files and streams in time slices of a few milliseconds, so that the worker can handle commands between them.
 */
import type { StoredInput } from '../../../codec/index.ts'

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

export const storedFile = (file: File): StoredInput => ({
  name: file.webkitRelativePath || file.name,
  size: file.size,
  read: async (start, end) => new Uint8Array(await file.slice(start, end).arrayBuffer()),
  // A stream is several times as fast as reading one slice after another.
  chunks: () => readInTimeSlices(file.stream()),
})
