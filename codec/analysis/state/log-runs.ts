/**
 * A partition's log as it was known after a frame: runs of offsets without gaps or overlaps, each with its kind. A log can
 * have millions, so they are columns. One walk from the last batch to the first makes them, because a batch's fate is decided
 * by what follows it.
 */
import type { Long } from '../../bytes/numbers.ts'
import { bisect } from '../../bytes/bisect.ts'
import { API } from '../../catalog/api-keys.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { BATCH_KINDS, type BatchIndex, COLUMN, COLUMNS, MAX_BLOCK_ROWS } from '../model/batch-index.ts'
import { hasLossBetween } from '../../conversation/lost-offsets.ts'

/**
 * `committed`, `aborted`, `open` and `undecided` are records of a transaction; the last means that its end was not seen.
 * `commit` and `abort` are markers.
 */
export const RUN_KINDS = [
  ...(['data', 'committed', 'aborted', 'open', 'undecided'] as const),
  ...(['commit', 'abort', 'control', 'removed', 'unseen'] as const),
]
export type RunKind = (typeof RUN_KINDS)[number]

const CODES = Object.fromEntries(RUN_KINDS.map((kind, code) => [kind, code])) as Readonly<Record<RunKind, number>>
const CODE_OF_BATCH = BATCH_KINDS.map((kind) => (kind === 'transactional' ? CODES.open : CODES[kind]))

export interface LogBounds {
  /** The offsets to cover even without batches; undefined if unknown. */
  readonly first: number | undefined
  readonly end: number | undefined
  readonly lastStableOffset: number | undefined
}

const RUN_BYTES = 17
/** Allocating megabytes at each step would start a garbage collection each time. */
let scratch = new ArrayBuffer(0)

/** A partition's log as runs of offsets. Its arrays are reused, so it is valid only until the next one is created. */
export class LogRuns {
  /** Runs are at the positions from `from` to `to`; `firsts[to]` is the end of the last. */
  from: number
  readonly to: number
  readonly firsts: Float64Array
  readonly kinds: Uint8Array
  /** How many of its offsets have a record; 0 without a batch. */
  readonly records: Int32Array
  /** The run of the batch that was seen last, or -1. */
  readonly newest: number
  /** The block and row of its batch, or -1. */
  readonly #rows: Int32Array
  readonly #blocks: readonly (readonly number[])[]

  constructor(list: FrameList, index: BatchIndex | undefined, last: number, bounds: LogBounds) {
    const blocks = (this.#blocks = index?.blocks ?? [])
    this.from = this.to = 2 * (index?.size ?? 0) + 1
    const length = this.to + 1
    if (scratch.byteLength < RUN_BYTES * length) scratch = new ArrayBuffer(Math.ceil(1.25 * RUN_BYTES * length))
    const firsts = (this.firsts = new Float64Array(scratch, 0, length))
    this.records = new Int32Array(scratch, 8 * length, this.to)
    this.#rows = new Int32Array(scratch, 12 * length, this.to)
    this.kinds = new Uint8Array(scratch, 16 * length, this.to)
    firsts[this.to] = bounds.end ?? -1
    /** By producer id: its next marker, and how many gaps there were by then. */
    const markers = new Map<Long, { readonly code: number; readonly gaps: number }>()
    let gaps = 0
    let newest = -1
    let newestFrame = -1
    for (let b = blocks.length - 1; b >= 0; b--) {
      const block = blocks[b]!
      for (let at = block.length - COLUMNS; at >= 0; at -= COLUMNS) {
        const frame = block[at + COLUMN.frame]!
        if (frame > last) continue
        const first = block[at]!
        const end = first + block[at + COLUMN.span]!
        // After compaction or truncation, what was seen later holds.
        while (this.from < this.to && end > firsts[this.from]! && this.column(this.from, 'frame') < frame) this.from++
        if (this.from === this.to && end > firsts[this.to]!) firsts[this.to] = end
        if (first >= firsts[this.from]!) continue
        if (end < firsts[this.from]!) {
          this.#prepend(end, CODES.unseen, -1)
          gaps++
        }
        let code = CODE_OF_BATCH[block[at + COLUMN.kind]!]!
        const producerId: Long = block[at + COLUMN.producerId]!
        if (code === CODES.commit || code === CODES.abort)
          markers.set(producerId, { code: code === CODES.commit ? CODES.committed : CODES.aborted, gaps })
        else if (code === CODES.open) {
          const marker = markers.get(producerId)
          const ending = block[at + COLUMN.ending]!
          // Among offsets that were not seen, there can be another marker.
          if (marker?.gaps === gaps) code = marker.code
          else if (ending >= 0 && ending < 2 * (last + 1)) code = ending % 2 === 1 ? CODES.aborted : CODES.committed
          else if (marker || first < (bounds.lastStableOffset ?? -1)) code = CODES.undecided
          else if (hasLossBetween(index?.lostOffsets, first)) code = CODES.undecided
          else if (gaps > 0 && bounds.lastStableOffset === undefined && list.apiKey(frame) !== API.Produce)
            code = CODES.undecided
        }
        this.#prepend(first, code, b * MAX_BLOCK_ROWS + at / COLUMNS)
        this.records[this.from] = block[at + COLUMN.records]!
        if (frame <= newestFrame) continue
        newest = this.from
        newestFrame = frame
      }
    }
    this.newest = newest
    if (bounds.first !== undefined && bounds.first < firsts[this.from]!) this.#prepend(bounds.first, CODES.unseen, -1)
  }

  /** A value of a run's batch; -1 without one. */
  column(run: number, name: Exclude<keyof typeof COLUMN, 'producerId'>): number {
    return this.#read(run, name)
  }

  producerIdOf(run: number): Long {
    return this.#read(run, 'producerId')
  }

  #read(run: number, name: keyof typeof COLUMN): number {
    const row = this.#rows[run]!
    if (row < 0) return -1
    return this.#blocks[Math.floor(row / MAX_BLOCK_ROWS)]![(row % MAX_BLOCK_ROWS) * COLUMNS + COLUMN[name]]!
  }

  /** The run that has an offset, or the nearest. */
  find(offset: number): number {
    return bisect(this.from + 1, this.to, (run) => this.firsts[run]! <= offset) - 1
  }

  #prepend(first: number, code: number, row: number): void {
    const at = --this.from
    this.firsts[at] = first
    this.kinds[at] = code
    this.#rows[at] = row
    this.records[at] = 0
  }
}
