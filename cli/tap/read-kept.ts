/** Reads the tap's buffered and future frames in order, at the reader's pace. */
import { setImmediate } from 'node:timers/promises'
import type { KeptFrames, TapEvent } from './kept-frames.ts'

export interface KeptFrame {
  readonly index: number
  /** Masked, and valid until the next entries are requested. */
  readonly bytes: Uint8Array
}

/** Frames that were dropped before this reader came to them. */
export interface LostFrames {
  readonly lost: number
}

export type Step = KeptFrame | TapEvent | LostFrames

/** After this much, the reader yields to the connections that are being forwarded. */
const MOST_BYTES = 1 << 16
const MOST_STEPS = 500

/** Ends when the tap has ended and everything was read. Pages set `skipsCleared`. */
export async function* readKept(kept: KeptFrames, skipsCleared = false): AsyncGenerator<readonly Step[]> {
  let next = Math.max(kept.first, skipsCleared ? kept.cleared : 0)
  let event = kept.firstEvent
  while (true) {
    const steps: Step[] = []
    if (skipsCleared) next = Math.max(next, kept.cleared)
    if (next < kept.first) {
      // Resumes in the middle of the buffer, so that the reader does not fall off its end again at once.
      const newer = Math.floor((kept.first + kept.list.length) / 2)
      steps.push({ lost: newer - next })
      next = newer
    }
    event = Math.max(event, kept.firstEvent)
    for (let size = 0; size < MOST_BYTES && steps.length < MOST_STEPS;) {
      const happened = kept.event(event)
      if (happened && happened.at <= next) {
        event++
        steps.push(happened)
      } else if (next < kept.list.length) {
        const bytes = kept.bytes(next)
        steps.push({ index: next++, bytes })
        size += bytes.length
      } else break
    }
    if (steps.length > 0) yield steps
    else if (kept.isEnded) return
    else await kept.more()
    await setImmediate()
  }
}
