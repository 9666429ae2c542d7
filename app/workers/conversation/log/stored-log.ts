/** A conversation that is a log: its partitions with their figures, and its transactions. */
import {
  BatchCursor,
  type FrameList,
  type Inspection,
  isOfStoredFile,
  listLogs,
  logNameOf,
  type Partition,
  type PartitionRef,
  storedKind,
} from '../../../../codec/index.ts'
import type { RowList } from '../row-list.ts'
import { BATCH_STATES, type BatchState, LogTransactions, type TransactionPart } from './log-transactions.ts'

interface LogFigures extends Record<BatchState, number> {
  segments: number
  batches: number
  size: number
  /** The lowest and highest timestamp of a batch, in Unix ms; infinite if none has one. */
  earliest: number
  latest: number
  hasProducers: boolean
}

export interface PartitionLog
  extends
    PartitionRef,
    Readonly<LogFigures>,
    Readonly<Pick<LogTransactions, 'firstOpen' | 'records' | 'readable' | 'hasUndecided' | 'highWatermark' | 'range'>> {
  readonly name: string
  readonly hasTransactions: boolean
}

export interface LogState {
  /** How many batches match the filter, and how many other files. */
  readonly batches: number
  readonly files: number
  /** Whether all batches were searched. Until then there are no partitions and no findings. */
  readonly isFinal: boolean
  readonly partitions: readonly PartitionLog[]
  /** The names of those with a batch that matches the filter. */
  readonly matching: ReadonlySet<string>
  readonly hasFindings: boolean
}

interface Log {
  readonly figures: LogFigures
  readonly transactions: LogTransactions
}

export class StoredLog {
  readonly #list: FrameList
  readonly #cursor = new BatchCursor()
  /** By frame: the base offset of a batch that is part of a transaction. */
  readonly #offsets: number[] = []
  /** By connection, which stands for a file. */
  readonly #segments = new Map<number, LogFigures>()
  readonly #logs = new Map<Partition, Log>()
  /** The frames that are whole files, of the first `#scanned`. */
  readonly #files: number[] = []
  #scanned = 0
  #input: 'other' | 'files' | 'stored-files' = 'other'
  #final: Pick<LogState, 'partitions' | 'hasFindings'> | undefined

  constructor(private readonly inspection: Inspection) {
    this.#list = inspection.list
  }

  /** Only files can be a log. Their names usually say so before they are read. */
  expect(files: readonly File[]): void {
    this.#input = files.every(({ name }) => storedKind(name)) ? 'stored-files' : 'files'
  }

  /** Captures are listed before a broker's files, and all other input after them. */
  get isLog(): boolean {
    const list = this.#list
    if (this.#input === 'other' || list.length === 0) return this.#input === 'stored-files'
    return isOfStoredFile(list, 0) && isOfStoredFile(list, list.length - 1)
  }

  /** Consumes each frame, in order. */
  learn(frame: number, bytes: Uint8Array): void {
    if (!this.isLog) return
    const batch = this.#cursor.open(bytes, 0, bytes.length)
    const isBatch = this.#list.kind(frame) === 'record-batch'
    const hasHeader = isBatch && batch.next()
    this.#offsets[frame] = hasHeader && batch.isTransactional && !batch.isTruncated ? batch.baseOffset : -1
    if (!isBatch) return
    const connection = this.#list.connection(frame)
    const figures = this.#segments.get(connection) ?? { ...NO_FIGURES, segments: 1 }
    this.#segments.set(connection, figures)
    figures.batches++
    figures.size += bytes.length
    if (!hasHeader) return
    figures.hasProducers ||= batch.producerId >= 0
    const timestamp = batch.maxTimestamp
    if (timestamp <= 0) return
    figures.earliest = Math.min(figures.earliest, timestamp)
    figures.latest = Math.max(figures.latest, timestamp)
  }

  /** To be called when all frames were consumed. True the first time, if this is a log. */
  finish(): boolean {
    if (this.#final || !this.isLog) return false
    for (const [connection, figures] of this.#segments) {
      const partition = this.#partitionOf(connection)
      if (!partition?.batches) continue
      const log = this.#logs.get(partition)
      if (log) addFigures(log.figures, figures)
      else
        this.#logs.set(partition, {
          figures,
          transactions: new LogTransactions(this.inspection.model, partition),
        })
    }
    for (let frame = 0; frame < this.#offsets.length; frame++) {
      const state = this.#stateOf(frame)
      if (state) this.#logOf(frame)!.figures[state]++
    }
    const byName = new Map([...this.#logs].map(([{ name }, log]) => [name, log]))
    const partitions = listLogs(this.inspection.model).flatMap((ref): PartitionLog[] => {
      const log = byName.get(ref.name)
      if (!log) return []
      const { firstOpen, records, readable, hasUndecided, highWatermark, range, isEmpty } = log.transactions
      const transactions = { firstOpen, records, readable, hasUndecided, hasTransactions: !isEmpty }
      return [{ ...ref, ...log.figures, ...transactions, highWatermark, range }]
    })
    this.#final = { partitions, hasFindings: this.inspection.findings.report().length > 0 }
    return true
  }

  /** Undefined unless this is a log. `rows` are those that match the filter. */
  describe(rows: RowList): LogState | undefined {
    if (!this.isLog) return undefined
    for (; this.#scanned < this.#list.length; this.#scanned++)
      if (this.#list.kind(this.#scanned) !== 'record-batch') this.#files.push(this.#scanned)
    const files = this.#files.filter((frame) => rows.find(frame)?.frame === frame).length
    const { partitions = [], hasFindings = false } = this.#final ?? {}
    const matching = new Set(
      [...rows.connections].flatMap((connection) =>
        this.#segments.has(connection) ? (this.#partitionOf(connection)?.name ?? []) : [],
      ),
    )
    return {
      batches: rows.exchanges - files,
      files,
      isFinal: this.#final !== undefined,
      partitions,
      matching,
      hasFindings,
    }
  }

  /** The name of a frame's partition. For an index, or before the search has come here, that of its folder. */
  nameOf(frame: number): string {
    return this.#partitionOf(this.#list.connection(frame))?.name ?? logNameOf(this.#list, frame)
  }

  /** Undefined outside a transaction, and until `finish`. */
  transactionOf(frame: number): TransactionPart | undefined {
    const offset = this.#offsets[frame] ?? -1
    return offset < 0 ? undefined : this.#logOf(frame)?.transactions.at(offset)
  }

  #stateOf(frame: number): BatchState | undefined {
    const part = this.transactionOf(frame)
    return part && BATCH_STATES[part.kind]
  }

  #logOf(frame: number): Log | undefined {
    const partition = this.#partitionOf(this.#list.connection(frame))
    return partition && this.#logs.get(partition)
  }

  #partitionOf(connection: number): Partition | undefined {
    const { states, parties } = this.inspection.model
    return states?.logs.partitionOf(parties.sessionOf(connection))
  }
}

const NO_FIGURES: Readonly<LogFigures> = {
  segments: 0,
  batches: 0,
  size: 0,
  earliest: Infinity,
  latest: -Infinity,
  hasProducers: false,
  marker: 0,
  aborted: 0,
  open: 0,
}

function addFigures(sum: LogFigures, segment: LogFigures): void {
  sum.segments++
  sum.batches += segment.batches
  sum.size += segment.size
  sum.earliest = Math.min(sum.earliest, segment.earliest)
  sum.latest = Math.max(sum.latest, segment.latest)
  sum.hasProducers ||= segment.hasProducers
}
