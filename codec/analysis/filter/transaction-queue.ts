/** Holds exchanges back, in order, while their records wait for the end of a transaction. For input that is read only once. */
import { isOverdue } from '../exchanges.ts'
import type { RecordFrame } from '../facts/record-frame.ts'
import type { RecordReader } from '../records/record-reader.ts'
import type { RecordNotes } from './record-notes.ts'

const MAX_HELD_BYTES = 32 << 20
/** What an item takes besides its frames. */
const ITEM_BYTES = 256

interface Held<Item> {
  readonly item: Item
  readonly frames: readonly RecordFrame[]
  /** `#waitedMs` when it was added. */
  readonly since: number
}

export class TransactionQueue<Item> {
  /** If the input will be read ahead, also an outcome that is known waits for that: an admin's abort can contradict it. */
  awaitsLookAhead = false
  readonly #held: Held<Item>[] = []
  #bytes = 0
  #waitedMs = 0
  /** The reader's `lateEndings`, and `#waitedMs` when that last changed. */
  #news = { count: 0, since: 0 }

  constructor(
    private readonly reader: RecordReader,
    private readonly notes: RecordNotes,
    /** Without it, live input waits only briefly also for a transaction that is still open. */
    private readonly awaitsOpen = true,
  ) {}

  get isEmpty(): boolean {
    return this.#held.length === 0
  }

  add(item: Item, frames: readonly RecordFrame[]): void {
    this.#held.push({ item, frames, since: this.#waitedMs })
    this.#bytes += sizeOf(frames)
  }

  /** Live input has had nothing for this time. */
  wait(ms: number): void {
    this.#waitedMs += ms
  }

  /** Removes the items that need not wait. With `isFinal`, no further frame can say more, so those are all. */
  drain(isFinal: boolean): Item[] {
    const { lateEndings } = this.reader
    if (lateEndings !== this.#news.count) this.#news = { count: lateEndings, since: this.#waitedMs }
    let count = 0
    for (const held of this.#held) {
      if (!isFinal && this.#mustWait(held)) break
      this.#bytes -= sizeOf(held.frames)
      count++
    }
    return this.#held.splice(0, count).map(({ item }) => item)
  }

  #mustWait(held: Held<Item>): boolean {
    const state = this.reader.findUndecided(held.frames)
    if (state === undefined)
      return this.awaitsLookAhead && this.reader.hasSentTransactions && this.#bytes < MAX_HELD_BYTES
    // After a refused commit, only a marker can decide, and a producer's traffic has none.
    const isBrief = state !== 'open' || !this.awaitsOpen
    const since = this.awaitsOpen ? Math.max(held.since, this.#news.since) : held.since
    const hasWaitedEnough = isBrief && isOverdue(since, this.#waitedMs)
    if (this.#bytes < MAX_HELD_BYTES && !hasWaitedEnough) return true
    if (state !== 'abort-sent') this.notes.addFault('unawaited-transaction')
    return false
  }
}

const sizeOf = (frames: readonly RecordFrame[]): number =>
  frames.reduce((sum, { bytes }) => sum + bytes.length, ITEM_BYTES)
