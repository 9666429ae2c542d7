/** How the transactions of one partition's files end, as its offset strip shows it, for looking up by offset. */
import {
  type Inspection,
  LogRuns,
  type Long,
  type Partition,
  RUN_KINDS,
  type RunKind,
} from '../../../../codec/index.ts'

/** A batch of a transaction, or a marker. */
export interface TransactionPart {
  readonly kind: RunKind
  /** For records, the offset of their marker; for a marker, the first and last offset that it ends. Empty if not seen. */
  readonly offsets: readonly number[]
}

/** What the page of a log counts. */
export type BatchState = 'marker' | 'aborted' | 'open'

export const BATCH_STATES: Readonly<Partial<Record<RunKind, BatchState>>> = {
  commit: 'marker',
  abort: 'marker',
  aborted: 'aborted',
  open: 'open',
}

export class LogTransactions {
  /** The offset of the first record that no marker follows. */
  firstOpen: number | undefined
  records = 0
  /** The records that a read_committed consumer gets, without those whose marker may be in a missing segment. */
  readable = 0
  hasUndecided = false
  /** From `replication-offset-checkpoint`. It can be seconds old, so `readable` does not stop at it. */
  readonly highWatermark: number | undefined
  /** The first offset in the files, and the one after the last. */
  readonly range: readonly [number, number]
  /** Columns, with a row for each batch of a transaction and each marker, in the order of their offsets. */
  readonly #firsts: number[] = []
  readonly #kinds: RunKind[] = []
  readonly #links: (readonly number[])[] = []

  constructor(model: Inspection['model'], partition: Partition) {
    const runs = new LogRuns(model, partition, model.list.length)
    const logStart = partition.logStartOffset.value ?? 0
    this.highWatermark = model.states?.logs.checkpointOf(partition)?.value
    this.range = [runs.firsts[runs.from]!, runs.firsts[runs.to]!]
    /** By producer id. All batches of a transaction share `marker`, which is filled when the marker comes. */
    const pending = new Map<Long, { readonly first: number; last: number; readonly marker: number[] }>()
    for (let run = runs.from; run < runs.to; run++) {
      const kind = RUN_KINDS[runs.kinds[run]!]!
      const first = runs.firsts[run]!
      if (kind === 'control' || kind === 'removed' || kind === 'unseen') continue
      const producerId = runs.producerIdOf(run)
      if (kind === 'commit' || kind === 'abort') {
        const ended = pending.get(producerId)
        pending.delete(producerId)
        ended?.marker.push(first)
        this.#add(first, kind, ended ? [ended.first, ended.last] : [])
        continue
      }
      // Exact unless compaction has thinned the batch in which the log starts.
      const offsetsFromStart = Math.max(0, runs.firsts[run + 1]! - logStart)
      this.#count(kind, first, runs.records[run]!, offsetsFromStart)
      if (kind === 'data') continue
      if (kind === 'open' || kind === 'undecided') {
        this.#add(first, kind, [])
        continue
      }
      const transaction = pending.get(producerId) ?? { first, last: first, marker: [] }
      pending.set(producerId, transaction)
      transaction.last = runs.firsts[run + 1]! - 1
      this.#add(first, kind, transaction.marker)
    }
  }

  get isEmpty(): boolean {
    return this.#firsts.length === 0
  }

  /** Undefined unless a batch of a transaction, or a marker, begins at this offset. */
  at(offset: number): TransactionPart | undefined {
    let low = 0
    for (let high = this.#firsts.length; low < high;) {
      const middle = (low + high) >> 1
      if (this.#firsts[middle]! < offset) low = middle + 1
      else high = middle
    }
    return this.#firsts[low] === offset ? { kind: this.#kinds[low]!, offsets: this.#links[low]! } : undefined
  }

  #add(first: number, kind: RunKind, links: readonly number[]): void {
    this.#firsts.push(first)
    this.#kinds.push(kind)
    this.#links.push(links)
  }

  #count(kind: RunKind, first: number, records: number, maxReadable: number): void {
    this.records += records
    if (kind === 'open') this.firstOpen ??= first
    if (this.firstOpen !== undefined) return
    if (kind === 'undecided') this.hasUndecided = true
    else if (kind !== 'aborted') this.readable += Math.min(records, maxReadable)
  }
}
