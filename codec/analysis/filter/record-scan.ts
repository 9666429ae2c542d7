/** Collects the exchanges with records as frames arrive, and filters record by record. */
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { ExchangeTracker } from '../exchanges.ts'
import { type Exchange, type Filter, matchesFilter } from './filter.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import type { FrameSink } from '../../conversation/kafka-stream.ts'
import { isWholeFile } from '../../conversation/listed-spec.ts'
import type { BatchContext, ListedRecord } from '../records/listed-record.ts'
import type { RecordNotes } from './record-notes.ts'
import { type RecordFrame, toRecordFrame } from '../facts/record-frame.ts'
import type { RecordReader } from '../records/record-reader.ts'
import { TransactionQueue } from './transaction-queue.ts'
import { traitsOf } from '../api-traits.ts'

export interface RecordExchange {
  readonly exchange: Exchange
  readonly frames: readonly RecordFrame[]
}

/** Where a record occurred, in the terms of `wirescope frames --format jsonl`. */
export interface RecordOrigin {
  readonly apiName: string
  readonly stream: number
  readonly n: number | null
}

/** Numbers the complete frames of each connection. */
export class RecordOrigins {
  readonly #counts: number[] = []
  readonly #numbers: number[] = []
  #first: number
  /** A cache: the records of a frame are listed together. */
  #last: { readonly frame: number; readonly origin: RecordOrigin } | undefined

  constructor(readonly list: FrameList) {
    this.#first = list.first
  }

  of(frame: number): RecordOrigin {
    if (this.#last?.frame === frame) return this.#last.origin
    const { list } = this
    this.#countUpTo(frame)
    const n = list.isComplete(frame) ? (this.#numbers[frame - this.#first] ?? null) : null
    const kind = list.kind(frame) === 'printed-record' ? 'PrintedRecord' : 'RecordBatch'
    const origin = { apiName: getApi(list.apiKey(frame))?.name ?? kind, stream: list.connection(frame), n }
    this.#last = { frame, origin }
    return origin
  }

  /** Call it before the list drops these frames. */
  dropBefore(frame: number): void {
    this.#countUpTo(frame - 1)
    this.#numbers.splice(0, frame - this.#first)
    this.#first = frame
  }

  #countUpTo(frame: number): void {
    const { list } = this
    for (let next = this.#first + this.#numbers.length; next <= frame; next++) {
      const count = this.#counts[list.connection(next)] ?? 0
      this.#numbers.push(count)
      if (list.isComplete(next)) this.#counts[list.connection(next)] = count + 1
    }
  }
}

/** A frame without an API can be a batch of a segment, or a response without its request. */
export const mayHaveRecords = (list: FrameList, frame: number): boolean =>
  list.apiKey(frame) === -1 ? !isWholeFile(list, frame) : traitsOf(list.apiKey(frame)).hasRecords === true

export class RecordScan {
  readonly #tracker: ExchangeTracker
  readonly #pending = new Map<number, RecordFrame>()
  readonly #complete: TransactionQueue<RecordExchange>

  constructor(
    readonly list: FrameList,
    readonly reader: RecordReader,
    { terms, usesFailures }: Filter,
    notes: RecordNotes,
  ) {
    this.#complete = new TransactionQueue(reader, notes)
    this.#tracker = new ExchangeTracker(
      list,
      (exchange) => {
        const frames = [exchange.request, exchange.response].flatMap((index) => this.#pending.get(index) ?? [])
        for (const { index } of frames) this.#pending.delete(index)
        if (frames.length > 0) this.#complete.add({ exchange, frames }, frames)
      },
      terms.length > 0,
    )
    this.#tracker.holdsOneWay = usesFailures === true
    this.#tracker.notes.model.reader.readsContents = false
  }

  readonly add: FrameSink = (index, bytes, gaps) => {
    const isWanted = mayHaveRecords(this.list, index)
    const frame = toRecordFrame(this.list, index, isWanted ? bytes.slice() : bytes, gaps)
    if (isWanted) this.#pending.set(index, frame)
    const { isReadCommitted } = this.#tracker.take(index, bytes, gaps)
    // A Fetch request has nothing else to learn from, and the tracker has just read that.
    const isFetchRequest = frame.spec.apiKey === API.Fetch && frame.spec.side === 'request'
    if (!isFetchRequest || isReadCommitted) this.reader.learn(frame)
    // A pipe can bring records without an end.
    if (frame.printed) this.list.printed.delete(index)
  }

  /** Ends one connection, or the input. Pending requests have no response. */
  readonly end = (connection?: Connection): void => {
    if (connection) this.#tracker.closeOneWay(connection)
    if (!connection || this.#tracker.hasPending(connection.index))
      this.#tracker.end((request) => !connection || this.list.connection(request) === connection.index)
  }

  /** Live input has had nothing for this time. */
  wait(ms: number): void {
    this.#tracker.wait(ms)
    this.#complete.wait(ms)
  }

  /** Removes the complete exchanges. Unless `isFinal`, some stay behind one whose transaction has no outcome yet. */
  drain(isFinal: boolean): RecordExchange[] {
    return this.#complete.drain(isFinal)
  }
}

/** Tests the records of one exchange. Terms on topics and records apply to each record, all others to the exchange. */
export function createRecordTest({ exchange, frames }: RecordExchange, filter: Filter, notes?: RecordNotes) {
  const bytes = frames.map((frame) => frame.bytes)
  let batch: BatchContext | undefined
  let narrowed: Exchange & { record?: ListedRecord } = exchange
  return (record: ListedRecord): boolean => {
    if (filter.terms.length === 0) return true
    if (record.batch !== batch) {
      batch = record.batch
      const topics = [batch.topic ?? batch.topicId ?? []].flat()
      const facts = exchange.facts().map((one) => ({ ...one, topics, contents: [] }))
      narrowed = { ...exchange, facts: () => facts, bytes: () => bytes }
    }
    narrowed.record = record
    const isMatch = matchesFilter(filter, narrowed)
    if (!isMatch) notes?.addMissed(record)
    return isMatch
  }
}
