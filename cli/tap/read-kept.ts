/** Reads the tap's buffered and future frames in order, at the reader's pace. */
import { setImmediate } from 'node:timers/promises'
import type { FrameBuffer, TapEvent } from './kept-frames.ts'

export interface BufferedFrame {
  readonly index: number
  /** Masked, and valid until the next entries are requested. */
  readonly bytes: Uint8Array
}

/** Frames that were dropped before this reader came to them. */
export interface LostFrames {
  readonly lost: number
}

export type BufferEntry = BufferedFrame | TapEvent | LostFrames

/** After this much, the reader yields to the connections that are being forwarded. */
const MAX_SLICE_BYTES = 1 << 16
const MAX_SLICE_ENTRIES = 500

/** Ends when the tap has ended and everything was read. Pages set `skipsCleared`. */
export async function* readBuffer(buffer: FrameBuffer, skipsCleared = false): AsyncGenerator<readonly BufferEntry[]> {
  let next = Math.max(buffer.first, skipsCleared ? buffer.cleared : 0)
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
