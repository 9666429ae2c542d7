/**
 * A partition's log as it was known after a frame: runs of offsets without gaps or overlaps, each with its kind. A log can
 * have millions, so they are columns. One walk from the last batch to the first makes them.
 */
import type { Long } from '../../bytes/numbers.ts'
import { bisect } from '../../bytes/bisect.ts'
import { API } from '../../catalog/api-keys.ts'
import { toSending } from '../facts/producer-endings.ts'
import { decisionIn, type TransactionalBatch, type TransactionJudge } from '../facts/transaction-judge.ts'
import { BATCH_KINDS, COLUMN, COLUMNS, MAX_BLOCK_ROWS } from '../model/batch-index.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Partition } from '../model/partitions.ts'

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
const CODE_OF_STATE = { ...CODES, 'abort-sent': CODES.aborted, hidden: CODES.undecided, unproven: CODES.undecided }

interface LogBounds {
  /** The offsets to cover even without batches; undefined if unknown. */
  readonly first?: number | undefined
  readonly end?: number | undefined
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
  readonly #model: ClusterModel
  readonly #judge: TransactionJudge

  constructor(model: ClusterModel, partition: Partition, last: number, bounds: LogBounds = {}) {
    const index = partition.batches
    this.#model = model
    const name = { topic: { name: partition.topic.name }, partition: partition.index }
    this.#judge = model.states!.endings.createJudge(index?.connection, name)
    const blocks = (this.#blocks = index?.blocks ?? [])
    this.from = this.to = 2 * (index?.size ?? 0) + 1
    const length = this.to + 1
    if (scratch.byteLength < RUN_BYTES * length) scratch = new ArrayBuffer(Math.ceil(1.25 * RUN_BYTES * length))
    const firsts = (this.firsts = new Float64Array(scratch, 0, length))
    this.records = new Int32Array(scratch, 8 * length, this.to)
    this.#rows = new Int32Array(scratch, 12 * length, this.to)
    this.kinds = new Uint8Array(scratch, 16 * length, this.to)
    firsts[this.to] = bounds.end ?? -1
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
        if (end < firsts[this.from]!) this.#prepend(end, CODES.unseen, -1)
        const code = CODE_OF_BATCH[block[at + COLUMN.kind]!]!
        this.#prepend(first, code, b * MAX_BLOCK_ROWS + at / COLUMNS)
        if (code === CODES.open) this.kinds[this.from] = CODE_OF_STATE[this.#judge(this.#batchOf(this.from), last)]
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

  /** The first frame that showed how a run's transaction ended; -1 if it has no outcome. */
  findDecidingFrame(run: number, last: number): number {
    const kind = RUN_KINDS[this.kinds[run]!]
    if (kind !== 'committed' && kind !== 'aborted') return -1
    const batch = this.#batchOf(run)
    return bisect(0, Math.min(last, this.#model.list.length), (frame) => decisionIn(this.#judge(batch, frame)) !== kind)
  }

  #batchOf(run: number): TransactionalBatch {
    const { list } = this.#model
    const [frame, epoch] = [this.#read(run, 'frame'), this.#read(run, 'epoch')]
    const request = list.apiKey(frame) === API.Produce ? list.partner(frame) : -1
    return {
      producerId: this.producerIdOf(run),
      epoch,
      sequence: this.#read(run, 'sequence'),
      offset: this.#read(run, 'offset'),
      span: this.#read(run, 'span'),
      sending: request < list.first ? undefined : toSending(list, request, epoch),
    }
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
