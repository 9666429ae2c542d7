/** The Records tab in the worker: maintains an index for the current filter, and serves rows and exports. */
import {
  countSkippedFiles,
  describeCoverage,
  describePartProblem,
  describeSchema,
  formatTimestamp,
  getApi,
  headersToText,
  listMarks,
  measureCoverage,
  partToCell,
  RecordOrigins,
  RecordWriter,
  shortenCell,
  type DecodedPart,
  type Filter,
  type ListedRecord,
  type RecordFormat,
  type RecordPart,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import type { LoaderState } from './loader.ts'
import { type OptionalColumn, RecordRun } from './record-run.ts'
import { NOT_SAVED } from '../unreadable-file.ts'

export interface RecordsState {
  /** Identifies the current listing. It changes with each filter. */
  readonly run: number
  /** Changes whenever rows may have changed. */
  readonly revision: number
  /** The number of the first row; above 0 when live traffic has dropped some. */
  readonly first: number
  /** The number of rows. `counted` excludes the records of a truncated batch, and control records among others. */
  readonly count: number
  readonly counted: number
  readonly unit: 'record' | 'control record'
  readonly emptyColumns: readonly OptionalColumn[]
  /** The share of the frames that are indexed, from 0 to 1. */
  readonly progress: number
  readonly status: 'listing' | 'done' | 'cancelled'
  readonly notes: readonly string[]
  /** Says that secrets are masked in the table and its exports. */
  readonly maskNote?: string | undefined
}

export interface RecordCell {
  /** Null for a missing key or value. */
  readonly text: string | null
  /** Whether a tool printed the record without it. */
  readonly isUnknown?: boolean
  readonly schema: string
  readonly problem?: string | undefined
  readonly missingId?: string | number | undefined
  /** The ids and topics for which the user can choose a schema, such as `id:12` and `value:orders`. */
  readonly targets: readonly string[]
}

/** Where the bytes of a record are. */
export interface RecordPosition {
  readonly isResponse: boolean
  /** The offset of its batch in the frame, and its position in the batch; -1 for the whole batch. */
  readonly batchStart: number
  readonly index: number
}

/** Identifies a record of the table under any filter. */
export interface RecordRef extends RecordPosition {
  readonly exchange: number
  /** Its position among all records of the exchange. */
  readonly ordinal: number
}

export interface RecordRow extends RecordRef, Readonly<Record<RecordPart, RecordCell>> {
  readonly row: number
  readonly api: string
  readonly topic: string
  readonly partition: number | null
  readonly offset: string
  readonly timestamp: string
  readonly headers: string
  readonly marks: readonly string[]
  /** Whether the key is one of Kafka's own structs, as in `__consumer_offsets`. */
  readonly hasStructKey: boolean
}

interface RecordListParts {
  readonly stored: StoredConversation
  readonly analysis: ListAnalysis
  readonly reading: () => LoaderState | undefined
  readonly emit: (records: RecordsState | null) => void
  readonly onFailure: (error: unknown) => void
}

/** Up to this size, records are counted for the tab's label before the tab is opened. */
const MAX_EAGER_BYTES = 8 << 20
const EMIT_MS = 100

export class RecordList {
  readonly #origins: RecordOrigins
  #filter: Filter = { terms: [] }
  #run: RecordRun | undefined
  #advancing: RecordRun | undefined
  #runs = 0
  #revision = 0
  #emittedAt = 0
  #isWatched = false

  constructor(readonly parts: RecordListParts) {
    this.#origins = new RecordOrigins(parts.stored.list)
  }

  /** Lists the records again, by default with the current filter. */
  restart(filter = this.#filter): void {
    if (this.#run) {
      this.#run.stop()
      if (!this.#isWanted()) this.parts.emit(null)
    }
    this.#filter = filter
    this.#run = undefined
    this.#runs++
    // A quick search replaces the old rows without an empty table in between.
    this.#emittedAt = performance.now()
    this.update()
  }

  watch(isWatched: boolean): void {
    this.#isWatched = isWatched
    this.update()
  }

  get isWatched(): boolean {
    return this.#isWatched
  }

  /** Continues the numbers of a list that this one replaces, so that the page notices the change. */
  continueFrom(previous: RecordList): void {
    this.#isWatched = previous.#isWatched
    this.#runs = previous.#runs
    this.#revision = previous.#revision
    previous.cancel()
  }

  addExchanges(others: number[]): number[] {
    return this.#run?.addExchanges(others) ?? others
  }

  cancel(): void {
    if (!this.#run) return
    this.#run.stop()
    this.#emit(this.#run)
  }

  /** Indexes the frames that have become known since the last call. */
  update(): void {
    const { stored, analysis, onFailure, reading } = this.parts
    if (!this.#run && !this.#isWanted()) return
    const run = (this.#run ??= new RecordRun(stored, analysis, this.#filter))
    if (this.#advancing === run) return
    if (run.isStopped || (reading()?.tap?.isPaused === true && run.next > 0)) return this.#emit(run)
    this.#advancing = run
    void run
      .advance(() => {
        if (performance.now() > this.#emittedAt + EMIT_MS) this.#emit(run)
      })
      .catch((error: unknown) => {
        if (!run.isStopped) onFailure(error)
        run.stop()
      })
      .then(() => {
        if (this.#advancing === run) this.#advancing = undefined
        this.#emit(run)
      })
  }

  find(exchange: number, ordinal?: number): number | undefined {
    return this.#run?.find(exchange, ordinal)
  }

  async rows(from: number, to: number): Promise<RecordRow[]> {
    const rows: RecordRow[] = []
    await this.#forEach(from, to, (...found) => rows.push(this.#toRow(...found)))
    return rows
  }

  /**
   * Writes the rows from `from` to before `to` as one part of a file. Rejects if the filter has changed since `run`.
   */
  async export(run: number, from: number, to: number, format: RecordFormat, isFirst: boolean): Promise<Blob> {
    if (run !== this.#runs) throw new Error('The filter changed while the records were being saved. Save them again.')
    const writer = new RecordWriter(format, isFirst)
    const isWhole = await this.#forEach(from, to, (record) =>
      writer.write(record, this.#origins.of(record.batch.frame)),
    )
    if (!isWhole) throw new Error(NOT_SAVED)
    // Without a BOM, Excel reads CSV in the system's legacy encoding.
    return new Blob([format === 'csv' && isFirst ? '\ufeff' : '', writer.output()])
  }

  /** False if the file of some rows cannot be read any more. The records are then listed again, without it. */
  async #forEach(...args: Parameters<RecordRun['forEach']>): Promise<boolean> {
    const run = this.#run
    const isWhole = (await run?.forEach(...args)) !== false || this.parts.stored.list.unreadableFiles.size === 0
    if (!isWhole && run === this.#run) this.restart()
    return isWhole
  }

  #isWanted(): boolean {
    const state = this.parts.reading()
    return state !== undefined && (this.#isWatched || (!state.tap && state.size > 0 && state.size < MAX_EAGER_BYTES))
  }

  #emit(run: RecordRun): void {
    if (run !== this.#run) return
    const { stored, reading, emit } = this.parts
    const phase = reading()?.phase
    const isListing =
      phase === 'reading' ||
      phase === 'searching' ||
      (this.#advancing === run && (phase !== 'live' || run.next < stored.list.length))
    const skippedFiles = countSkippedFiles(run.analysis.records.schemas)
    const inHead = describeCoverage(measureCoverage(stored.list))
    run.dropOld()
    this.#emittedAt = performance.now()
    const countsControls = run.count > 0 && run.hasOnlyControls
    const columns = run.count > 0 ? (Object.keys(run.isFilled) as OptionalColumn[]) : []
    emit({
      run: this.#runs,
      revision: ++this.#revision,
      first: run.dropped,
      count: run.count,
      counted: countsControls ? run.count : run.count - run.uncounted,
      unit: countsControls ? 'control record' : 'record',
      emptyColumns: columns.filter((column) => !run.isFilled[column]),
      progress: run.next / Math.max(1, stored.list.length),
      status: run.isStopped ? 'cancelled' : isListing ? 'listing' : 'done',
      notes: [
        ...describeCoverage(measureCoverage(undefined, run.notes.counts, skippedFiles)).filter(
          (text) => !inHead.includes(text),
        ),
        ...run.notes.format(SCHEMA_ADVICE),
      ],
      maskNote: run.notes.masks.format(SECRETS_ADVICE)[0],
    })
  }

  #toRow(record: ListedRecord, row: number, exchange: number, ordinal: number): RecordRow {
    const { list } = this.parts.stored
    const { frame, start, topic, topicId, partition } = record.batch
    const name = topic ?? topicId ?? ''
    return {
      row,
      exchange,
      ordinal,
      isResponse: list.isResponse(frame),
      batchStart: start,
      index: record.index,
      api: getApi(list.apiKey(frame))?.name ?? (record.batch.caveats ? '' : 'Log'),
      topic: shortenCell(name),
      partition,
      offset: String(record.offset ?? ''),
      timestamp: formatTimestamp(record.timestamp),
      key: toCell('key', record.key, name),
      value: toCell('value', record.value, name),
      headers: shortenCell(headersToText(record)),
      marks: listMarks(record),
      hasStructKey: record.key?.format === 'kafka' && !record.batch.isControl,
    }
  }
}

export const SECRETS_ADVICE =
  'For the real bytes, open a record and choose Show secrets, or run "wirescope records --show-secrets".'

export const SCHEMA_ADVICE = 'Drop their .avsc or .proto files on the page.'

function toCell(part: RecordPart, decoded: DecodedPart | null, topic: string): RecordCell {
  if (!decoded) return { text: null, schema: '', targets: [] }
  const { format, framing, problem, type } = decoded
  if (format === 'unknown') return { text: null, isUnknown: true, schema: '', targets: [] }
  return {
    text: partToCell(decoded),
    schema: describeSchema(decoded),
    problem: describePartProblem(part, decoded),
    missingId: problem?.code === 'schema-missing' ? problem.actual : undefined,
    targets: [...(framing ? [`id:${framing.id}`] : []), ...(type || format === 'bytes' ? [`${part}:${topic}`] : [])],
  }
}
