/**
 * A conversation in files or in live traffic, read for the page. Rows, filters and single exchanges can be asked for at any
 * time. The worker runs it; it needs nothing of a browser but files and streams.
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
import { Contents, MOST_SEEN } from './contents.ts'
import { exportFrames } from './export-frames.ts'
import { FileReading } from './file-reading.ts'
import { LiveReading, type TapAddress } from './live-reading.ts'
import { OverviewRun } from './overview-run.ts'
import { Participants } from './participants.ts'
import { readExchange } from './read-exchange.ts'
import type { Reading, ReadingParts } from './reading.ts'
import { RecordList } from './record-list.ts'
import { SequenceRun } from './sequence-run.ts'
import { ShownList } from './shown-list.ts'
import { pause } from './turns.ts'
import type { ConversationReply, ConversationState, ExportForm, FoundRow, ReadExchange, SentRows } from './types.ts'
import { VisibleRows } from './visible-rows.ts'

/** How often the page is told how far things are, in milliseconds. */
const TELL = 100
const MOST_REMARKS = 20

export class ConversationReader {
  readonly records: RecordList
  readonly sequence: SequenceRun
  readonly #tell: (reply: ConversationReply) => void
  readonly #stored = new StoredConversation()
  readonly #contents = new Contents(this.#stored)
  readonly #visible = new VisibleRows(this.#contents)
  readonly #participants = new Participants(this.#contents.inspection)
  readonly #overview: OverviewRun
  readonly #shown: ShownList
  readonly #parts: ReadingParts
  readonly #remarks: string[] = []
  #reading: Reading | undefined
  #live: LiveReading | undefined
  #loadingSources: SchemaSources | undefined
  /** What takes long for many exchanges is done less often. */
  #nextRebuild = 0
  #nextMap = 0
  #lastTold = 0
  /** Exchanges that the page knows. */
  #told = 0
  /** How far the filter was then. */
  #toldStep = 0
  #later: ReturnType<typeof setTimeout> | undefined
  #isLooking = false
  /** How many topic ids had been named late when the filter started. */
  #lateNames = 0
  /** Of the map. */
  #lines = 0
  /** Wakes those who wait for more frames or facts. */
  #wake: () => void = () => undefined
  #more = this.#newMore()

  constructor(tell: (reply: ConversationReply) => void) {
    this.#tell = tell
    const progress = (atOnce?: boolean): void => this.#progress(atOnce)
    const common = { stored: this.#stored, contents: this.#contents, onFailure: this.#failed }
    this.#shown = new ShownList({
      ...common,
      known: () => (['done', 'stopped'].includes(this.#phase) ? Infinity : this.#contents.searched),
      isWhole: () => this.#phase !== 'reading' && this.#phase !== 'live',
      more: () => {
        progress()
        return this.#more
      },
      onFiltered: () => progress(true),
    })
    const isFinal = (): boolean => ['done', 'stopped'].includes(this.#phase) && !this.#shown.isFiltering
    this.#overview = new OverviewRun(this.#contents.inspection, this.#shown, (overview) => tell({ overview }), isFinal)
    this.records = new RecordList({
      ...common,
      reading: () => this.#reading?.state,
      emit: (records) => tell({ records }),
    })
    this.sequence = new SequenceRun({ ...common, shown: this.#shown, isFinal, emit: (sequence) => tell({ sequence }) })
    this.#parts = { ...common, shown: this.#shown, remark: this.#remark, progress }
  }

  /** Reads files, and then searches them. Resolves when all is known. */
  async open(files: readonly File[], filter: string, keyLogs: readonly File[] = []): Promise<void> {
    const reading = (this.#reading = new FileReading(this.#parts, files))
    this.filter(filter)
    await reading.run(keyLogs)
  }

  /** Takes the frames of a paste. Resolves when all is known. */
  async openPaste(frames: readonly FoundFrame[], filter = ''): Promise<void> {
    this.#stored.addFrames(frames)
    const reading = (this.#reading = new FileReading(this.#parts, [], 'paste'))
    this.filter(filter)
    await reading.run()
  }

  /** Ends the work of the reader that this one replaces, and continues with its schemas and what the page looks at. */
  succeed(previous: ConversationReader): void {
    this.#shown.view = previous.#shown.view
    this.#contents.records.schemas = previous.#contents.records.schemas
    this.records.succeed(previous.records)
    this.sequence.succeed(previous.sequence)
    previous.#shown.setFilter('')
    if (previous.#loadingSources) void this.setSchemas(previous.#loadingSources)
  }

  /** Follows live traffic; again, if it has ended. Resolves when it ends. */
  async connect(tap: TapAddress, filter: string): Promise<void> {
    this.#reading = this.#live ??= new LiveReading(this.#parts)
    const end = this.#live.run(tap)
    this.filter(filter)
    await end
  }

  /** Reads no more. What was listed is still searched. */
  stop(): void {
    this.#reading?.stop()
  }

  pause(isPaused: boolean): void {
    this.#live?.pause(isPaused)
  }

  /** Forgets all frames, here and in the tap. */
  async clear(): Promise<void> {
    this.#remarks.length = 0
    await this.#live?.clear()
  }

  /** Shows only exchanges that match. */
  filter(text: string): void {
    this.#lateNames = this.#contents.topics.namedLate.size
    this.#shown.setFilter(text)
    this.records.restart(this.#shown.filter)
    this.#overview.update(true)
    this.sequence.update(true)
    this.#progress(true)
  }

  /** Sends the overview, now and when it changes; or no longer. */
  watchOverview(isWatched: boolean): void {
    this.#overview.watch(isWatched)
  }

  /** Decodes keys and values with these schemas from now on. */
  async setSchemas(sources: SchemaSources): Promise<void> {
    this.#loadingSources = sources
    const schemas = await loadSchemas(sources)
    if (this.#loadingSources !== sources) return
    this.#loadingSources = undefined
    this.#contents.records.schemas = schemas
    if (this.#shown.filter.terms.length > 0) this.filter(this.#shown.filter.text)
    else this.records.update()
  }

  /** Names topic ids that no frame has named. */
  nameTopics(names: ReadonlyMap<string, string>): void {
    for (const [id, name] of names) this.#contents.notes.model.reader.nameTopic(id, name)
    if (this.#reading) this.filter(this.#shown.filter.text)
  }

  /** Of a partition, at the end of the conversation. */
  offsetStrip(partition: PartitionRef, options: StripOptions): OffsetStrip | undefined {
    return finalStrip(this.#contents.notes.model, partition, options)
  }

  names(): FilterNames {
    return this.#participants.names()
  }

  /** Sends rows, now and when they change. */
  look(from: number, to: number, isEnd = false): void {
    this.#shown.view = { from, to, isEnd }
    this.#tell(this.#sentRows())
    void this.#readVisible()
  }

  /** Sends a map of the list with so many lines, now and when it changes. */
  map(lines: number): void {
    this.#lines = lines
    this.#sendMap()
  }

  /** The bytes of an exchange. */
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

  /** The exchanges of the list as a file, or only one of them. */
  async export(format: ExportForm, frame?: number, showSecrets = false): Promise<Blob> {
    const { rows } = this.#shown
    const { list } = this.#stored
    const exchanges = frame === undefined ? rows.firstFrames() : [frame]
    const failures = rows.failures === 0 || frame !== undefined ? [] : list.connections
    const saved = new FactReader(list, new TopicIndex())
    const blob = await exportFrames(
      this.#stored,
      { format, showSecrets, saved, factsOf: (index) => this.#contents.factsOf(index) },
      exchanges.flatMap((first) => framesOf(list, first)).filter((index) => list.kind(index) !== 'other-bytes'),
      failures.filter(({ failure }) => failure !== undefined),
    )
    for (const warning of describeLostTopicNames(this.#contents.topics, saved.topics)) this.#tell({ warning })
    return blob
  }

  get #phase(): ConversationState['phase'] {
    return this.#reading?.state.phase ?? 'reading'
  }

  #newMore(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve))
  }

  readonly #remark = (text: string): void => {
    if (this.#remarks.length < MOST_REMARKS && !this.#remarks.includes(text)) this.#remarks.push(text)
  }

  /** What was read before can still be used. */
  readonly #failed = (error: unknown): void =>
    this.#remark(
      `The file cannot be read any more (${error instanceof Error ? error.message : String(error)}). ` +
        'If it was changed or moved after it was opened, open it again.',
    )

  /** Says how far things are, if that was not said a moment ago. */
  #progress(atOnce = false): void {
    const now = performance.now()
    const {
      filter,
      exchanges: { length },
    } = this.#shown
    const isFirstTime = this.#told === 0 && length > 0
    if (!atOnce && !isFirstTime && now - this.#lastTold < TELL) {
      // Nothing else may come for a long time.
      if (this.#shown.step !== this.#toldStep) this.#later ??= setTimeout(() => this.#progress(true), TELL)
      return
    }
    // What the filter has passed over can match now.
    if (filter.usesTopics === true && this.#contents.topics.namedLate.size > this.#lateNames)
      return this.filter(filter.text)
    clearTimeout(this.#later)
    this.#later = undefined
    this.#toldStep = this.#shown.step
    this.#told = length
    this.#lastTold = now
    if (this.#shown.lacksRebalances && this.#phase === 'searching' && now > this.#nextRebuild) {
      this.#shown.rebuild()
      this.#nextRebuild = nextAfter(now)
    }
    this.#wake()
    this.#more = this.#newMore()
    this.#tell({ state: this.#state(), ...this.#sentRows() })
    void this.#readVisible()
    this.#overview.update()
    this.sequence.update()
    this.records.update()
    if (atOnce || now > this.#nextMap) this.#sendMap()
  }

  #state(): ConversationState {
    const { rows, all, filter, exchanges, filtered, moved } = this.#shown
    const { list } = this.#stored
    const { counts, hasSecrets: isSecret, rebalances } = this.#contents
    return {
      ...this.#reading!.state,
      ...{ exchanges: exchanges.length, connections: all.connections.size },
      ...{
        ...this.#participants.count(all.connections),
        duration: list.hasTimes ? list.endTime : undefined,
        remarks: [...this.#remarks],
        coverage: measureCoverage(list),
        hasSecrets: isSecret,
        unnamedTopics: [...this.#contents.topics.unnamed],
      },
      // Several exchanges are one rebalance.
      counts: {
        ...counts,
        rebalance: rebalances,
        unanswered: counts.unanswered + all.failures,
        'is:no-response': counts['is:no-response'] + all.failures,
      },
      ...{
        filter: filter.text,
        problem: filter.problem,
        hint: filter.hint,
        searchNotes: this.#shown.searchNotes,
        filtered,
      },
      // Live traffic never ends, so it is enough that the filter keeps up with it.
      isFiltering: this.#shown.isFiltering && (this.#phase !== 'live' || filtered < 1),
      ...{ matches: rows.exchanges, failures: rows.failures, rows: rows.length, moved },
    }
  }

  #sentRows(): SentRows {
    const { rows, view } = this.#shown
    return { from: view.from, rows: this.#visible.between(rows, view.from, Math.min(view.to, rows.length)) }
  }

  #sendMap(): void {
    if (this.#lines === 0) return
    const start = performance.now()
    this.#tell({ map: this.#visible.map(this.#shown.rows, this.#lines) })
    this.#nextMap = nextAfter(start)
  }

  /** Reads what is visible, and tells its rows again. */
  async #readVisible(): Promise<void> {
    if (this.#isLooking) return
    this.#isLooking = true
    try {
      for (let wanted = this.#unseen(); wanted.length > 0; wanted = this.#unseen()) {
        const { view } = this.#shown
        // While somebody scrolls, the next look comes before this one is done.
        await pause()
        if (view.from !== this.#shown.view.from) continue
        await this.#contents.look(wanted)
        this.#tell(this.#sentRows())
      }
    } catch (error) {
      this.#failed(error)
    }
    this.#isLooking = false
  }

  /** Exchanges in view that were not read yet, of as many as are kept. */
  #unseen(): readonly number[] {
    const { rows, view } = this.#shown
    const to = Math.min(view.to, view.from + MOST_SEEN)
    return rows.firstFrames(view.from, to).filter((first) => !this.#contents.isSeen(first))
  }
}

/** When something that began at `start` and has just ended may be done again: it takes little of the whole time. */
const nextAfter = (start: number): number => performance.now() + 30 * (performance.now() - start)
