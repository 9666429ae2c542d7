/** Counts the zeros at the start and the end of a stream without keeping them in memory. */
import { countLeadingZeros, countTrailingZeros, MIN_PADDING_BYTES } from '../input/file/zero-padding.ts'

type Chunks = AsyncIterable<Uint8Array>

const CHUNK_BYTES = 1 << 20

/** `onZeros` gets the number of those that were dropped from each chunk. */
export async function* dropLeadingZeros(chunks: Chunks, onZeros: (count: number) => void): AsyncGenerator<Uint8Array> {
  let hasContent = false
  for await (const chunk of chunks) {
    const zeros: number = hasContent ? 0 : countLeadingZeros(chunk)
    onZeros(zeros)
    hasContent ||= zeros < chunk.length
    if (hasContent) yield chunk.subarray(zeros)
  }
}

/** `onEnd` gets the number of zeros that were dropped. */
export async function* dropTrailingZeros(chunks: Chunks, onEnd: (count: number) => void): AsyncGenerator<Uint8Array> {
  let held = 0
  for await (const chunk of chunks) {
    const zeros = countTrailingZeros(chunk)
    if (zeros < chunk.length) {
      yield* prependZeros(held, [chunk.subarray(0, chunk.length - zeros)])
      held = 0
    } else if (chunk.length === 0) yield chunk
    held += zeros
  }
  const isPadding = held >= MIN_PADDING_BYTES
  if (!isPadding) yield* prependZeros(held, [])
  onEnd(isPadding ? held : 0)
}

export async function* prependZeros(count: number, chunks: Chunks | Uint8Array[]): AsyncGenerator<Uint8Array> {
  for (let left = count; left > 0; left -= CHUNK_BYTES) yield new Uint8Array(Math.min(left, CHUNK_BYTES))
  yield* chunks
}
