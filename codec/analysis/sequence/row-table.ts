/**
 * The rows of a sequence diagram as columns of integers, so that millions fit, and the bars that run through them. A bar
 * spans the rows from a request that a broker holds to its response, in one of the side-by-side slots of that lane.
 */
import { bisect } from '../../bytes/bisect.ts'
import { Ints } from '../../conversation/ints.ts'
import type { Bar } from './diagram.ts'

export const ROW_KINDS = ['exchange', 'request', 'response', 'close', 'fold', 'open-fold'] as const
export type SequenceRowKind = (typeof ROW_KINDS)[number]

/** At this interval the open bars are stored, so that finding a row's bars does not start at the top. */
const CHECKPOINT_ROWS = 256
/** How many bars of held requests stand side by side in a lane. Further ones are drawn over the last. */
const MAX_SLOTS = 4

interface Slot {
  readonly lane: number
  readonly slot: number
}

export class RowTable {
  /** The first frame of each row; for a close, the frame after it. */
  readonly frames = new Ints()
  /** The last frame of a fold or of repeats; the connection of a close. */
  readonly lasts = new Ints()
  /** The number of exchanges or closes that a row stands for. */
  readonly counts = new Ints()
  /** For each row, the number of exchanges that were folded just before it. */
  readonly folded = new Ints()
  /**
   * The low three bits are the kind. The rest is 0, or 1 plus the key of the slot in which the row's bar starts or
   * ends.
   */
  readonly #kinds = new Ints()
  /** The number of requests held in each slot, by its key: `lane * MAX_SLOTS + slot`. */
  readonly #open = new Map<number, number>()
  /** The rows of frames that were listed later than their time: by row, the frame before which it stands; by frame, its row. */
  readonly #positions = new Map<number, number>()
  readonly #movedRows = new Map<number, number>()
  readonly #checkpoints: (readonly (readonly [number, number])[])[] = []

  get length(): number {
    return this.frames.length
  }

  kindOf(row: number): SequenceRowKind {
    return ROW_KINDS[this.#kinds.at(row) & 7]!
  }

  hasBar(row: number): boolean {
    return this.#kinds.at(row) >> 3 > 0
  }

  /** The key of a slot for a request that a lane holds. Pass it to `add` with the request, and again with its response. */
  freeSlot(lane: number): number {
    let key = lane * MAX_SLOTS
    while (this.#open.has(key) && key % MAX_SLOTS < MAX_SLOTS - 1) key++
    return key
  }

  add(kind: SequenceRowKind, frame: number, last: number, count: number, folded: number, slot = -1): void {
    if (this.length % CHECKPOINT_ROWS === 0) this.#checkpoints.push([...this.#open])
    this.frames.push(frame)
    this.lasts.push(last)
    this.counts.push(count)
    this.folded.push(folded)
    this.#kinds.push(ROW_KINDS.indexOf(kind) | ((slot + 1) << 3))
    if (slot >= 0) hold(this.#open, slot, kind === 'request' ? 1 : -1)
  }

  /** Says that the latest row stands before a frame, although its own frame comes later in the list. */
  moveLatestBefore(position: number): void {
    const row = this.length - 1
    this.#positions.set(row, position)
    this.#movedRows.set(this.frames.at(row), row)
  }

  /** Its place in the list. It never decreases from row to row. */
  positionOf(row: number): number {
    return this.#positions.get(row) ?? this.frames.at(row)
  }

  /** The bars of each row from `from` to before `to`. */
  barsOf(from: number, to: number): Bar[][] {
    const checkpoint = Math.floor(from / CHECKPOINT_ROWS)
    const open = new Map(this.#checkpoints[checkpoint])
    const rows: Bar[][] = []
    for (let row = checkpoint * CHECKPOINT_ROWS; row < to; row++) {
      const key = (this.#kinds.at(row) >> 3) - 1
      const isStart = this.kindOf(row) === 'request'
      if (key >= 0 && !isStart) hold(open, key, -1)
      if (row >= from) {
        const bars = [...open.keys()].map((one): Bar => ({ ...slotOf(one), part: 'middle' }))
        rows.push(key < 0 ? bars : [...bars, { ...slotOf(key), part: isStart ? 'start' : 'end' }])
      }
      if (key >= 0 && isStart) hold(open, key, 1)
    }
    return rows
  }

  /** The last row that stands at or before a frame, or -1. */
  rowAt(frame: number): number {
    const moved = this.#movedRows.get(frame)
    if (moved !== undefined) return moved
    return bisect(0, this.length, (row) => this.positionOf(row) <= frame) - 1
  }
}

const slotOf = (key: number): Slot => ({ lane: Math.floor(key / MAX_SLOTS), slot: key % MAX_SLOTS })

function hold(open: Map<number, number>, key: number, by: 1 | -1): void {
  const count = (open.get(key) ?? 0) + by
  if (count > 0) open.set(key, count)
  else open.delete(key)
}
