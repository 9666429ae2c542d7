/**
 * Reads a conversation from files, a paste or live traffic, and serves the page's requests for rows, filters and single
 * exchanges, at any time. It runs in the worker, but needs nothing of a browser except files and streams.
 *
 *   FileLoader or LiveLoader -> StoredConversation -> ListAnalysis -> ShownList -> overview, records, sequence
 *   (brings in the frames)      (index of frames)     (their facts)   (filter)     (one job for each tab)
 *
 * Files take two passes: `reading` lists the frames, then `searching` decodes their contents. Live traffic does both
 * for each frame as it arrives. All work runs in time slices, so that calls from the page get through in between.
 * Every part reports to `#progress`, which is throttled. It emits the state and the rows in view, resumes a filter
 * that waits for more frames, and updates the tabs. Rows in view that the search has not reached are read ahead.
 */
import {
  describeLostTopicNames,
  FactReader,
  finalStrip,
  framesOf,
  loadSchemas,
  measureCoverage,
  StoredConversation,
  TopicIndex,
  type FilterNames,
  type OffsetStrip,
  type PartitionRef,
  type SchemaSources,
  type StripOptions,
} from '../../../codec/index.ts'
import type { FoundFrame } from '../paste-types.ts'
import { ListAnalysis } from './list-analysis.ts'
import { exportFrames, selectDuring } from './export-frames.ts'
import { FileLoader } from './file-loader.ts'
import { LiveLoader, type TapEndpoint } from './live-loader.ts'
import { BatchRows } from './log/batch-rows.ts'
import { RequestLabels } from './request-labels.ts'
import { OverviewRun } from './overview-run.ts'
import { Participants } from './participants.ts'
import { type BatchTransaction, readExchange, readTransactions } from './read-exchange.ts'
import type { Loader, LoaderContext } from './loader.ts'
import { RecordList } from './record-list.ts'
import { SequenceRun } from './sequence-run.ts'
import { ShownList } from './shown-list.ts'
import { nextAfter } from './time-slices.ts'
import type {
  ConversationReply,
  ConversationState,
  ExportForm,
  ExportScope,
  FoundRow,
  ReadExchange,
  SentRows,
} from './types.ts'
import { ViewReader } from './view-reader.ts'
import { VisibleRows } from './visible-rows.ts'
import { describeReadError, describeSkipped } from './stored-inputs.ts'

const PROGRESS_INTERVAL_MS = 100
/** Without a filter, the search adds no rows, and each report costs it time. */
const SEARCH_INTERVAL_MS = 500
const MAX_REMARKS = 20

export class ConversationReader {
  readonly records: RecordList
  readonly sequence: SequenceRun
  readonly #emit: (reply: ConversationReply) => void
  readonly #stored = new StoredConversation()
  readonly #analysis = new ListAnalysis(this.#stored)
  readonly #batches = new BatchRows(this.#stored, this.#analysis)
  readonly #labels = new RequestLabels(this.#stored, this.#analysis)
  readonly #visible = new VisibleRows(this.#analysis, this.#batches, this.#labels)
  readonly #participants = new Participants(this.#analysis.inspection)
  readonly overview: OverviewRun
  readonly #shown: ShownList
  readonly #viewReader: ViewReader
  readonly #parts: LoaderContext
  readonly #remarks: string[] = []
  #loader: Loader | undefined
  #live: LiveLoader | undefined
  #loadingSources: SchemaSources | undefined
  /** The earliest time for the next minimap. It is slow for long lists, so it is throttled. */
  #nextMinimap = 0
  #reportedAt = 0
  /** The number of exchanges in the last report. */
  #reportedCount = 0
  /** The progress of the filter at the last report. */
  #reportedStep = 0
  #progressTimer: ReturnType<typeof setTimeout> | undefined
  /** How many topic ids had been named late when the filter started. */
  #lateNames = 0
  /** The same for the transactions whose end came after their records were read. */
  #lateEndings = 0
  #minimapLines = 0
  /** Resumes a filter that waits for more frames or facts. */
  #wake: () => void = () => undefined
  #more = this.#newMore()

  constructor(emit: (reply: ConversationReply) => void) {
    this.#emit = emit
    this.#stored.list.omissions = new Map()
    const progress = (atOnce?: boolean): void => this.#progress(atOnce)
    this.#stored.onUnreadable = () => progress(true)
    const common = { stored: this.#stored, analysis: this.#analysis, onFailure: this.#failed }
    this.#shown = new ShownList({
      ...common,
      known: () => (['done', 'stopped'].includes(this.#phase) ? Infinity : this.#analysis.searched),
      isComplete: () => this.#phase !== 'reading' && this.#phase !== 'live',
      more: () => {
        progress()
        return this.#more
      },
      onFiltered: () => progress(true),
    })
    const sendRows = (): void => emit(this.#sentRows())
    this.#viewReader = new ViewReader(this.#analysis, this.#shown, this.#visible, sendRows, this.#failed)
    const isFinal = (): boolean => ['done', 'stopped'].includes(this.#phase) && !this.#shown.isFiltering
    this.overview = new OverviewRun(
      this.#analysis.inspection,
      this.#shown,
      (overview) => emit({ overview }),
      isFinal,
      () => this.#phase === 'searching',
    )
    this.records = new RecordList({
      ...common,
      reading: () => this.#loader?.state,
      emit: (records) => emit({ records }),
    })
    this.sequence = new SequenceRun({ ...common, shown: this.#shown, isFinal, emit: (sequence) => emit({ sequence }) })
    this.#parts = { ...common, shown: this.#shown, remark: this.#remark, progress }
  }

  /** Reads files, and then searches them. Resolves when the analysis is complete. */
  async open(files: readonly File[], filter: string, keyLogs: readonly File[] = []): Promise<void> {
    const loader = (this.#loader = new FileLoader(this.#parts, files))
    this.#analysis.log.expect(files)
    this.filter(filter)
    await loader.run(keyLogs)
  }

  /** Reads the frames of a paste. Resolves when the analysis is complete. */
  async openPaste(frames: readonly FoundFrame[], filter = '', name = 'paste'): Promise<void> {
    this.#stored.addFrames(frames)
    const loader = (this.#loader = new FileLoader(this.#parts, [], name))
    this.filter(filter)
    await loader.run()
  }

  /** Stops the reader that this one replaces, and continues with its schemas and its list of records. */
  continueFrom(previous: ConversationReader): void {
    this.#analysis.records.schemas = previous.#analysis.records.schemas
    this.records.continueFrom(previous.records)
    previous.#shown.setFilter('')
    if (previous.#loadingSources) void this.setSchemas(previous.#loadingSources)
  }

  /** Follows live traffic, or reconnects after it has ended. Resolves when it ends. */
  async connect(tap: TapEndpoint, filter: string): Promise<void> {
    this.#loader = this.#live ??= new LiveLoader(this.#parts)
    const end = this.#live.run(tap)
    this.filter(filter)
    await end
  }

  /** Stops reading. The frames listed so far are still searched. */
  stop(): void {
    this.#loader?.stop()
  }

  async pause(isPaused: boolean): Promise<void> {
    await this.#live?.pause(isPaused)
  }

  /** Forgets all frames, here and in the tap. */
  async clear(): Promise<void> {
    this.#remarks.length = 0
    await this.#live?.clear()
  }

  /** Shows only exchanges that match. */
  filter(text: string): void {
    this.#lateNames = this.#analysis.topics.namedLate.size
    this.#lateEndings = this.#analysis.records.lateEndings
    if (text !== this.#shown.filter.text) this.#viewReader.postponeLabels()
    this.#shown.setFilter(text)
    this.records.restart(this.#shown.filter)
    this.overview.update(true)
    this.sequence.update(true)
    this.#progress(true)
  }

  readTransactions(first: number): Promise<BatchTransaction[]> {
    return readTransactions(this.#stored, this.#analysis, first)
  }

  /** Turns updates of the overview on or off. */
  watchOverview(isWatched: boolean): void {
    this.overview.watch(isWatched)
  }

  /** Decodes keys and values with these schemas from now on. */
  async setSchemas(sources: SchemaSources): Promise<void> {
    this.#loadingSources = sources
    const schemas = await loadSchemas(sources)
    if (this.#loadingSources !== sources) return
    this.#loadingSources = undefined
    this.#analysis.records.schemas = schemas
    this.#batches.clear()
    void this.#viewReader.run()
    if (this.#shown.filter.terms.length > 0) this.filter(this.#shown.filter.text)
    else this.records.update()
  }

  /** Names topic ids that no frame has named. */
  nameTopics(names: ReadonlyMap<string, string>): void {
    for (const [id, name] of names) this.#analysis.notes.model.reader.nameTopic(id, name)
    if (this.#loader) this.filter(this.#shown.filter.text)
  }

  /** The offsets of a partition at the end of the conversation. */
  offsetStrip(partition: PartitionRef, options: StripOptions): OffsetStrip | undefined {
    return finalStrip(this.#analysis.notes.model, partition, options)
  }

  names(): FilterNames {
    return this.#participants.names()
  }

  /** Sets the rows in view. They are sent now, and whenever they change. */
  setView(from: number, to: number, isEnd = false): void {
    this.#shown.view = { from, to, isEnd }
    this.#emit(this.#sentRows())
    void this.#viewReader.run()
  }

  /** Sets the height of the minimap in lines. It is sent now, and whenever it changes. */
  map(lines: number): void {
    this.#minimapLines = lines
    this.#sendMinimap()
  }

  /** Reads the bytes of the exchange that has this frame. */
  read(frame: number): Promise<ReadExchange | null> {
    return readExchange(this.#stored, this.#visible, frame)
  }

  /** The row of an exchange, or of the next one that is in the list. */
  find(frame: number): FoundRow | null {
    return this.#shown.rows.find(frame)
  }

  /** The exchange that is `by` exchanges further in the list. */
  step(frame: number, by: number): FoundRow | null {
    return this.#shown.rows.step(frame, by)
  }

  slowest(): FoundRow | null {
    return this.#shown.rows.slowest()
  }

  /** The first frame of each. */
  #listExchanges(scope: ExportScope): readonly number[] {
    const { rows, all } = this.#shown
    if (typeof scope === 'number') return [scope]
    if (scope === 'messages')
      return all.firstFrames().filter((frame) => this.#stored.list.kind(frame) !== 'printed-record')
    return scope === 'records' ? this.records.addExchanges(rows.firstFrames()) : rows.firstFrames()
  }

  /** Exchanges as a file. */
  async export(format: ExportForm, scope: ExportScope = 'list', showSecrets = false): Promise<Blob> {
    const isSingle = typeof scope === 'number'
    // A search of live traffic never ends.
    const needsAllMatches = !isSingle && scope !== 'messages' && this.#phase !== 'live' && this.#shown.isFiltering
    if (needsAllMatches && !(await this.#shown.finishSearch()))
      throw new Error('Nothing was saved, because the filter changed before its search had ended.')
    const { rows, all } = this.#shown
    const { list } = this.#stored
    const exchanges = this.#listExchanges(scope)
    const isEmpty = exchanges.length === 0 && (format !== 'pcapng' || rows.failures === 0)
    if (isEmpty) throw new Error('Nothing was saved, because the list is empty.')
    const attempts = all.failures > 0 && !isSingle ? list.connections : []
    const failures = attempts.filter(({ failure }) => failure !== undefined)
    const saved = new FactReader(list, new TopicIndex())
    const onWarning = (warning: string): void => {
      if (scope !== 'messages') this.#emit({ warning })
    }
    const end = all.lastFrame + 1
    const blob = await exportFrames(
      this.#stored,
      { format, showSecrets, saved, end, onWarning, factsOf: (index) => this.#analysis.factsOf(index) },
      exchanges.flatMap((first) => framesOf(list, first)).filter((index) => list.kind(index) !== 'other-bytes'),
      rows.failures > 0 ? failures : selectDuring(list, exchanges, failures),
    )
    for (const warning of describeLostTopicNames(this.#analysis.topics, saved.topics)) onWarning(warning)
    return blob
  }

  get #phase(): ConversationState['phase'] {
    return this.#loader?.state.phase ?? 'reading'
  }

  #newMore(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve))
  }

  readonly #remark = (text: string): void => {
    if (this.#remarks.length < MAX_REMARKS && !this.#remarks.includes(text)) this.#remarks.push(text)
  }

  /** Reports a read error. What was read before it can still be used. */
  readonly #failed = (error: unknown): void => {
    this.#remark(describeReadError(error))
    this.#emit({ state: this.#state(), ...this.#sentRows() })
  }

  /** Reports the state to the page, at most once per interval unless `atOnce` is set. */
  #progress(atOnce = false): void {
    const now = performance.now()
    const {
      filter,
      exchanges: { length },
    } = this.#shown
    const isFirstTime = this.#reportedCount === 0 && length > 0
    const interval =
      this.#phase === 'searching' && filter.terms.length === 0 ? SEARCH_INTERVAL_MS : PROGRESS_INTERVAL_MS
    if (!atOnce && !isFirstTime && now - this.#reportedAt < interval) {
      // There may be no further call for a long time, so schedule one.
      if (this.#shown.step !== this.#reportedStep)
        this.#progressTimer ??= setTimeout(() => this.#progress(true), PROGRESS_INTERVAL_MS)
      return
    }
    // A topic id has got its name, so exchanges that the filter rejected may match now.
    if (filter.usesTopics === true && this.#analysis.topics.namedLate.size > this.#lateNames)
      return this.filter(filter.text)
    if (filter.usesTransactions === true && this.#hasLateEndings()) return this.filter(filter.text)
    // How the transactions of a log end is known only after its last batch.
    if (['done', 'stopped'].includes(this.#phase) && this.#analysis.log.finish() && /\b(?:is|log):/i.test(filter.text))
      return this.filter(filter.text)
    clearTimeout(this.#progressTimer)
    this.#progressTimer = undefined
    this.#reportedStep = this.#shown.step
    this.#reportedCount = length
    this.#reportedAt = now
    this.#wake()
    this.#more = this.#newMore()
    this.#emit({ state: this.#state(), ...this.#sentRows() })
    void this.#viewReader.run()
    this.overview.update()
    this.sequence.update()
    this.records.update()
    if (atOnce || now > this.#nextMinimap) this.#sendMinimap()
  }

  /** Filtering starts over for them, so it waits for the end of a file, or until it has caught up with live traffic. */
  #hasLateEndings(): boolean {
    const hasCaughtUp = this.#phase === 'live' ? this.#shown.filtered === 1 : ['done', 'stopped'].includes(this.#phase)
    return hasCaughtUp && this.#analysis.records.lateEndings > this.#lateEndings
  }

  #state(): ConversationState {
    const { rows, all, filter, exchanges, filtered, moved } = this.#shown
    const { list } = this.#stored
    const { counts, secrecy, rebalances } = this.#analysis
    return {
      ...this.#loader!.state,
      exchanges: exchanges.length,
      lateEndings: this.#analysis.records.lateEndings,
      connections: all.connections.size,
      ...this.#participants.count(all.connections),
      duration: list.hasTimes ? list.endTime : undefined,
      remarks: [...describeSkipped(list), ...this.overview.withoutExplained(this.#remarks)],
      coverage: measureCoverage(list),
      hasSecrets: secrecy === 'secret',
      mayMask: secrecy !== undefined || !this.#analysis.opensBatches,
      unnamedTopics: [...this.#analysis.topics.unnamed],
      // A rebalance spans several exchanges, so it has a count of its own.
      counts: {
        ...counts,
        rebalance: rebalances,
        unanswered: counts.unanswered + all.failures,
        'is:no-response': counts['is:no-response'] + all.failures,
      },
      filter: filter.text,
      problem: filter.problem,
      hint: filter.hint,
      searchNotes: this.#shown.searchNotes,
      hasBareWord: this.#shown.filter.hasBareWord,
      filtered,
      // Live traffic never ends, so it is enough that the filter keeps up with it.
      isFiltering: this.#shown.isFiltering && (this.#phase !== 'live' || filtered < 1),
      matches: rows.exchanges,
      failures: rows.failures,
      rows: rows.length,
      moved,
      log: this.#analysis.log.describe(rows),
    }
  }

  #sentRows(): SentRows {
    const { rows, view } = this.#shown
    return { from: view.from, rows: this.#visible.between(rows, view.from, Math.min(view.to, rows.length)) }
  }

  #sendMinimap(): void {
    if (this.#minimapLines === 0) return
    const start = performance.now()
    this.#emit({ map: this.#visible.map(this.#shown.rows, this.#minimapLines) })
    this.#nextMinimap = nextAfter(start)
  }
}
