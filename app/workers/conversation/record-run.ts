/** Indexes the records that match a filter, in time slices. A record takes 8 bytes; its content is read again for display. */
import {
  createRecordTest,
  type Filter,
  type FrameSink,
  framesOf,
  Ints,
  isFirst,
  type ListedRecord,
  matchesFilter,
  mayHaveRecords,
  type RecordFrame,
  RecordNotes,
  type StoredConversation,
  toRecordFrame,
} from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import { pause, StoppableRun, TIME_SLICE_MS } from './time-slices.ts'

/** The most exchanges, and bytes, that are read from the file at once. */
const MAX_GROUP = { exchanges: 2000, bytes: 4 << 20 }
/** How many records are indexed between two checks of the time slice. */
const RECORDS_PER_TIME_CHECK = 512

/** The columns that are hidden while no record has a value for them. */
export type OptionalColumn = 'topic' | 'partition' | 'headers'

export class RecordRun extends StoppableRun {
  readonly notes = new RecordNotes()
  /** Rows that were dropped with the oldest frames of live traffic. Row numbers still count them. */
  dropped = 0
  /** The next frame to index. */
  next = 0
  hasOnlyControls = true
  readonly isFilled: Record<OptionalColumn, boolean> = { topic: false, partition: false, headers: false }
  /** For each row: the first frame of its exchange, and its position among the records there. */
  readonly #exchanges = new Ints()
  readonly #ordinals = new Ints()
  /** The rows that are listed but not counted. */
  readonly #uncounted = new Ints()
  /** Live requests whose response can still come. */
  readonly #awaited = new Set<number>()

  constructor(
    readonly stored: StoredConversation,
    readonly analysis: ListAnalysis,
    readonly filter: Filter,
  ) {
    super()
  }

  get count(): number {
    return this.#ordinals.length
  }

  get uncounted(): number {
    return this.#uncounted.length
  }

  /** Indexes the frames whose contents are known. */
  async advance(onProgress: () => void): Promise<void> {
    let sliceEnd = 0
    let seen = 0
    for (let group = this.#nextGroup(); group.length > 0 && !this.isStopped; group = this.#nextGroup())
      for (const [first, frames] of await this.#read(group, this.signal, onProgress)) {
        const matches = createRecordTest({ exchange: this.analysis.exchangeAt(first), frames }, this.filter, this.notes)
        let ordinal = 0
        for (const record of this.analysis.records.read(frames, this.notes.addFault)) {
          if (++seen % RECORDS_PER_TIME_CHECK === 0 && performance.now() > sliceEnd) {
            onProgress()
            if (await this.#pause()) return
            sliceEnd = performance.now() + TIME_SLICE_MS
          }
          if (matches(record)) this.#add(record, first, ordinal)
          ordinal++
        }
      }
  }

  /** Calls `visit` for the rows from `from` to before `to` that are still there. Resolves to whether all were read. */
  async forEach(
    from: number,
    to: number,
    visit: (record: ListedRecord, row: number, exchange: number, ordinal: number) => void,
  ): Promise<boolean> {
    const wanted = new Map<number, Map<number, number>>()
    for (let row = Math.max(from, this.dropped); row < Math.min(to, this.dropped + this.count); row++) {
      const exchange = this.#exchanges.at(row - this.dropped)
      wanted.set(
        exchange,
        (wanted.get(exchange) ?? new Map<number, number>()).set(this.#ordinals.at(row - this.dropped), row),
      )
    }
    for (const pending = [...wanted.keys()]; pending.length > 0;)
      for (const [exchange, frames] of await this.#read(this.#collectGroup(() => pending.shift()))) {
        const rows = wanted.get(exchange)!
        let ordinal = 0
        for (const record of this.analysis.records.read(frames)) {
          const row = rows.get(ordinal)
          if (row !== undefined) visit(record, row, exchange, ordinal)
          if (rows.delete(ordinal++) && rows.size === 0) break
        }
      }
    return [...wanted.values()].every(({ size }) => size === 0)
  }

  /** The position of a record, by default the exchange's first listed one, among the rows that are still there. */
  find(exchange: number, ordinal?: number): number | undefined {
    const hasOrdinal = (row: number): boolean => ordinal === undefined || this.#ordinals.at(row) === ordinal
    for (let row = 0; row < this.count; row++) if (this.#exchanges.at(row) === exchange && hasOrdinal(row)) return row
    return undefined
  }

  /** These exchanges and all that have a row, each by its first frame. */
  addExchanges(others: readonly number[]): number[] {
    const exchanges = new Set(others)
    for (let row = 0; row < this.count; row++) exchanges.add(this.#exchanges.at(row))
    return [...exchanges].filter((first) => first >= this.stored.list.first).sort((a, b) => a - b)
  }

  /** Drops the rows up to the last one whose frames are gone. */
  dropOld(): void {
    const { first } = this.stored.list
    let count = 0
    while (count < this.count && this.#exchanges.at(count) < first) count++
    let uncounted = 0
    while (uncounted < this.uncounted && this.#uncounted.at(uncounted) < this.dropped + count) uncounted++
    this.#uncounted.drop(uncounted)
    this.#exchanges.drop(count)
    this.#ordinals.drop(count)
    this.dropped += count
  }

  #add(record: ListedRecord, exchange: number, ordinal: number): void {
    const { batch, raw, isCounted } = record
    this.notes.masks.addShown(record)
    this.#exchanges.push(exchange)
    this.#ordinals.push(ordinal)
    if (!isCounted) this.#uncounted.push(this.dropped + this.count - 1)
    this.hasOnlyControls &&= batch.isControl
    this.isFilled.topic ||= Boolean(batch.topic ?? batch.topicId)
    this.isFilled.partition ||= batch.partition !== null
    this.isFilled.headers ||= raw.headers.length > 0
  }

  /** Resolves to whether the run was stopped meanwhile. */
  async #pause(): Promise<boolean> {
    await pause()
    return this.isStopped
  }

  /** The next exchanges to read, in the order in which they completed, as in the CLI. */
  #nextGroup(): number[] {
    const { analysis } = this
    const { list } = analysis
    const quick = { terms: this.filter.terms.filter(({ needs }) => needs === 'list') }
    const ended = [...this.#awaited].filter((request) => !analysis.isAwaited(request))
    this.next = Math.max(this.next, list.first)
    return this.#collectGroup(() => {
      while (ended.length > 0 || this.next < analysis.searched) {
        const frame = ended.shift() ?? this.next++
        this.#awaited.delete(frame)
        if (!mayHaveRecords(list, frame) || (!list.isResponse(frame) && list.partner(frame) >= 0)) continue
        const first = isFirst(list, frame) ? frame : list.partner(frame)
        if (analysis.isAwaited(frame)) this.#awaited.add(frame)
        else if (first >= list.first && matchesFilter(quick, analysis.exchangeAt(first))) return first
      }
      return undefined
    })
  }

  #collectGroup(next: () => number | undefined): number[] {
    const { list } = this.stored
    const group: number[] = []
    for (let bytes = 0; bytes < MAX_GROUP.bytes && group.length < MAX_GROUP.exchanges;) {
      const first = next()
      if (first === undefined) break
      group.push(first)
      for (const frame of framesOf(list, first)) bytes += list.size(frame)
    }
    return group
  }

  async #read(
    exchanges: readonly number[],
    signal?: AbortSignal,
    onFrame?: () => void,
  ): Promise<[number, RecordFrame[]][]> {
    const { list } = this.stored
    const found = new Map<number, RecordFrame>()
    const wanted = exchanges.flatMap((first) => framesOf(list, first))
    const sink: FrameSink = (index, bytes, gaps) => {
      found.set(index, toRecordFrame(list, index, bytes, gaps))
      onFrame?.()
    }
    await this.stored.readFrames(wanted, sink, signal)
    return exchanges
      .filter((first) => first >= list.first)
      .map((first) => [first, framesOf(list, first).flatMap((index) => found.get(index) ?? [])])
  }
}
