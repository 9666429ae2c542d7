/**
 * Holds back one stream of the tap during a pause. The list, the counts, the model and every tab come from the reader
 * behind it, so they all stay at the same moment.
 *
 *   tap -> receive -> NewestBytes -> chunks, up to the last release -> the conversation
 *             `-> a second list, without contents, which only counts what has arrived
 */
import { FrameList, isFirst, readConversation } from '../../../codec/index.ts'
import type { NewestBytes } from './live-loader.ts'
import { pauseIfDue } from './time-slices.ts'

export const STREAM_NAME = 'live.pcapng'
/** After a long pause, the backlog is read in pieces, so that calls from the page get through. */
const MAX_CHUNK_BYTES = 1 << 16

export class TapBacklog {
  /** Exchanges that have arrived since the last release. */
  waiting = 0
  /** The frames of this stream, released or not. */
  readonly arrived = new FrameList()
  readonly #bytes: NewestBytes
  /** Offsets in `#bytes`. The conversation has read up to the first, and may read up to the second. */
  #readEnd: number
  #releasedEnd: number
  #receivedEnd: number
  #hasEnded = false
  /** Continues `chunks` if it waits for a release. */
  #wake: () => void = () => undefined
  readonly #onCaughtUp: (() => void)[] = []

  constructor(bytes: NewestBytes) {
    this.#bytes = bytes
    this.#readEnd = this.#releasedEnd = this.#receivedEnd = bytes.size
  }

  /** Stores the stream, and waits for `onChunk` after each chunk. At its end, everything is released. */
  async receive(stream: AsyncIterable<Uint8Array>, onChunk: () => Promise<void>): Promise<void> {
    try {
      await readConversation({ name: STREAM_NAME, chunks: this.#store(stream, onChunk) }, this.arrived)
    } finally {
      this.#hasEnded = true
      void this.release()
    }
  }

  /** Lets the conversation read all that has arrived. Resolves when it has. */
  release(): Promise<void> {
    this.waiting = 0
    this.#releasedEnd = this.#receivedEnd
    this.#wake()
    if (this.#readEnd === this.#releasedEnd) return Promise.resolve()
    return new Promise((resolve) => this.#onCaughtUp.push(resolve))
  }

  /** The stream as the conversation gets it. It has one reader. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    for (;;) {
      while (this.#readEnd < this.#releasedEnd) {
        const end = Math.min(this.#releasedEnd, this.#readEnd + MAX_CHUNK_BYTES)
        yield this.#bytes.read(this.#readEnd, end)
        this.#readEnd = end
        await pauseIfDue()
      }
      for (const resolve of this.#onCaughtUp.splice(0)) resolve()
      if (this.#hasEnded) return
      await new Promise<void>((resolve) => (this.#wake = resolve))
    }
  }

  async *#store(stream: AsyncIterable<Uint8Array>, onChunk: () => Promise<void>): AsyncGenerator<Uint8Array> {
    const { arrived } = this
    let counted = 0
    for await (const chunk of stream) {
      this.#bytes.push(chunk)
      yield chunk
      this.#receivedEnd = this.#bytes.size
      for (; counted < arrived.length; counted++) if (isFirst(arrived, counted)) this.waiting++
      await onChunk()
    }
  }
}
