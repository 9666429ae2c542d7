/**
 * A bounded buffer of the tap's newest frames. The terminal, the file and each page read it at their own pace: a slow
 * reader loses frames, but never slows the clients or fills the memory.
 */
import { setImmediate } from 'node:timers/promises'
import type { Connection, FrameList } from '../../codec/index.ts'

/** What happened between two frames. */
export interface TapEvent {
  /** The index of the frame that follows the event. */
  readonly at: number
  /** The connection that ended. */
  readonly closed?: Connection
  readonly remark?: string
}

/** Frames that share an allocation, and are dropped together. */
interface Block {
  readonly first: number
  readonly bytes: Uint8Array
  /** Where each frame ends. */
  readonly ends: number[]
}

const MAX_BLOCK_BYTES = 1 << 20
/** 40 bytes in the frame list, and 8 in `ends`. */
const FRAME_OVERHEAD_BYTES = 48
/** Frames stay in the list after their bytes are dropped, because a request can still be waiting for its response. */
const MIN_LISTED_FRAMES = 100_000
/** Replaces each connection that ended before the oldest frame. */
const FORGOTTEN: Connection = { index: -1, names: ['', ''] }

export class FrameBuffer {
  readonly list: FrameList
  /** Frames before this one were cleared: pages do not show them any more. */
  cleared = 0
  isEnded = false
  readonly #limit: number
  readonly #blockSize: number
  readonly #blocks: Block[] = []
  readonly #events: TapEvent[] = []
  readonly #started = performance.now()
  #droppedEvents = 0
  #size = 0
  #waiting: (() => void)[] = []

  constructor(list: FrameList, limit: number) {
    this.list = list
    this.#limit = limit
    this.#blockSize = Math.min(MAX_BLOCK_BYTES, Math.ceil(limit / 16))
  }

  /** Microseconds since the start of the list, for a time of `performance.now()`. */
  now(time = performance.now()): number {
    return (time - this.#started) * 1000
  }

  /** The oldest frame whose bytes are kept. */
  get first(): number {
    return this.#blocks[0]?.first ?? this.list.length
  }

  /** Frames that were dropped for lack of room, and not cleared before. */
  get dropped(): number {
    return Math.max(0, this.first - this.cleared)
  }

  /** Keeps a copy of the newest frame of the list. */
  add(bytes: Uint8Array): void {
    const index = this.list.length - 1
    let block = this.#blocks.at(-1)
    let start = block?.ends.at(-1) ?? 0
    if (!block || start + bytes.length > block.bytes.length) {
      block = { first: index, bytes: new Uint8Array(Math.max(this.#blockSize, bytes.length)), ends: [] }
      start = 0
      this.#blocks.push(block)
      this.#size += block.bytes.length
    }
    block.bytes.set(bytes, start)
    block.ends.push(start + bytes.length)
    this.#size += FRAME_OVERHEAD_BYTES
    while (this.#size > this.#limit && this.#blocks.length > 1) this.#dropOldest()
    this.#wake()
  }

  addEvent(event: Omit<TapEvent, 'at'>): void {
    this.#events.push({ ...event, at: this.list.length })
    this.#wake()
  }

  end(): void {
    this.isEnded = true
    this.#wake()
  }

  /** The bytes of a frame that was not dropped. */
  bytes(index: number): Uint8Array {
    const { first, bytes, ends } = this.#blocks.findLast((block) => block.first <= index)!
    return bytes.subarray(ends[index - first - 1] ?? 0, ends[index - first])
  }

  /** The number of the oldest event that was not dropped. */
  get firstEvent(): number {
    return this.#droppedEvents
  }

  /** Events are numbered from 0. */
  event(number: number): TapEvent | undefined {
    return this.#events[number - this.#droppedEvents]
  }

  /** Resolves when there is something new. */
  waitForMore(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve))
  }

  #wake(): void {
    if (this.#waiting.length === 0) return
    for (const resolve of this.#waiting) resolve()
    this.#waiting = []
  }

  #dropOldest(): void {
    const { bytes, ends } = this.#blocks.shift()!
    this.#size -= bytes.length + FRAME_OVERHEAD_BYTES * ends.length
    const old = this.#events.findIndex(({ at }) => at >= this.first)
    const gone = this.#events.splice(0, old < 0 ? this.#events.length : old)
    this.#droppedEvents += gone.length
    for (const { closed } of gone) if (closed) this.list.connections[closed.index] = FORGOTTEN
    this.list.dropBefore(Math.min(this.first, this.list.length - MIN_LISTED_FRAMES))
  }
}

interface BufferedFrame {
  readonly index: number
  /** Masked, and valid until the next entries are requested. */
  readonly bytes: Uint8Array
}

/** Frames that were dropped before this reader came to them. */
interface LostFrames {
  readonly lost: number
}

export type BufferEntry = BufferedFrame | TapEvent | LostFrames

/** After this much, the reader yields to the connections that are being forwarded. */
const MAX_SLICE_BYTES = 1 << 16
const MAX_SLICE_ENTRIES = 500

/** Yields the buffered and future frames in order, until the tap has ended. Pages set `skipsCleared`. */
export async function* readBuffer(buffer: FrameBuffer, skipsCleared = false): AsyncGenerator<readonly BufferEntry[]> {
  // Any other reader has lost what was dropped before its first read.
  let next = skipsCleared ? Math.max(buffer.first, buffer.cleared) : 0
  let event = buffer.firstEvent
  while (true) {
    const entries: BufferEntry[] = []
    if (skipsCleared) next = Math.max(next, buffer.cleared)
    if (next < buffer.first) {
      // Resumes in the middle of the buffer, so that the reader does not fall off its end again at once.
      const newer = Math.floor((buffer.first + buffer.list.length) / 2)
      entries.push({ lost: newer - next })
      next = newer
    }
    event = Math.max(event, buffer.firstEvent)
    for (let size = 0; size < MAX_SLICE_BYTES && entries.length < MAX_SLICE_ENTRIES;) {
      const happened = buffer.event(event)
      if (happened && happened.at <= next) {
        event++
        entries.push(happened)
      } else if (next < buffer.list.length) {
        const bytes = buffer.bytes(next)
        entries.push({ index: next++, bytes })
        size += bytes.length
      } else break
    }
    if (entries.length > 0) yield entries
    else if (buffer.isEnded) return
    else await buffer.waitForMore()
    await setImmediate()
  }
}
