/** Computes the overview of the exchanges that match the filter, in time slices, and again when they change. */
import {
  describeCoverage,
  type GroupHistory,
  type Inspection,
  intervalAt,
  isFirst,
  isOfStoredFile,
  listPartitions,
  measureCoverage,
  type Occurrence,
  timeRangeOf,
  type TimeScale,
  Traffic,
  withTimeRange,
} from '../../../codec/index.ts'
import type { ShownList } from './shown-list.ts'
import { pause, TIME_SLICE_MS } from './time-slices.ts'
import type { OverviewData } from './types.ts'

const INTERVALS = 120
/** The first overview covers only this many exchanges, so that it appears at once. */
const FIRST_ROWS = 200
/** The shortest interval of the timeline, in microseconds. Time ranges in filters are whole milliseconds. */
const MIN_STEP = 1000
/** While input arrives, the worker rests this many times as long as a run took. */
const REST_FACTOR = 4
/** The same while a file is searched. Every run then covers all exchanges, and delays the final one. */
const SEARCH_REST_FACTOR = 20

export class OverviewRun {
  #isWatched = false
  #hasShown = false
  #isRunning = false
  #isStale = false
  #isUrgent = false
  /** The addresses whose failed connections are evidence of a finding. */
  #explained: ReadonlySet<string> | undefined
  #rest: ReturnType<typeof setTimeout> | undefined

  constructor(
    private readonly inspection: Inspection,
    private readonly shown: ShownList,
    private readonly emit: (overview: OverviewData) => void,
    /** Whether the exchanges will not change any more. */
    private readonly isFinal: () => boolean,
    private readonly isSearching: () => boolean,
  ) {}

  /** Turns the overview on or off. Nothing is computed unless the page shows it. */
  watch(isWatched: boolean): void {
    this.#isWatched = isWatched
    this.update(true)
  }

  /**
   * Marks the overview as stale, and schedules a run. An urgent update abandons the current run, and skips the rest
   * between runs.
   */
  update(isUrgent = this.isFinal()): void {
    this.#isStale = true
    this.#isUrgent ||= isUrgent
    if (this.#isWatched && !this.#isRunning && (this.#isUrgent || !this.#hasShown || this.#rest === undefined))
      void this.#run()
  }

  /**
   * Leaves out the remarks on failed connections that a finding shows. Until the findings are final, all are held back,
   * so that none appears only to vanish.
   */
  withoutExplained(remarks: readonly string[]): string[] {
    if (remarks.length === 0) return []
    const { list, findings } = this.inspection
    const addressesOf = (connections: typeof list.connections): Set<string> =>
      new Set(connections.flatMap(({ failure, names }) => (failure ? names[1] : [])))
    const failed = addressesOf(list.connections)
    if (failed.size > 0 && !this.#explained && this.isFinal()) {
      const events = findings.report().flatMap(({ evidence }) => evidence.flatMap((step) => step.events))
      this.#explained = addressesOf(events.map(({ connection }) => list.connections[connection]!))
    }
    const hidden = this.#explained ?? failed
    return remarks.filter((text) => !hidden.has(text.split(' ')[0]!))
  }

  /**
   * Undefined unless a filter is set and the overview has findings. `keepUntil` is the first whole second after all of
   * their steps, if later exchanges follow.
   */
  spanFindings(): { readonly keepUntil: number | undefined } | undefined {
    const { list, findings } = this.inspection
    const shown = this.shown.filter.terms.length === 0 ? [] : findings.report(this.#matches)
    if (shown.length === 0) return undefined
    const times = shown
      .flatMap(({ evidence }) => evidence)
      .flatMap(({ frames, events }) => [
        ...frames.map(({ frame }) => list.time(frame)),
        ...events.map(({ time }) => time),
      ])
    const seconds = Math.floor(times.reduce((a, b) => Math.max(a, b), 0) / 1e6) + 1
    return { keepUntil: list.hasTimes && seconds * 1e6 <= list.endTime ? seconds : undefined }
  }

  async #run(): Promise<void> {
    clearTimeout(this.#rest)
    this.#isRunning = true
    await (this.#hasShown ? pause() : Promise.resolve())
    this.#isStale = this.#isUrgent = false
    const started = performance.now()
    const overview = await this.#compute()
    if (overview) this.emit(overview)
    this.#isRunning = false
    const resume = (): void => {
      this.#rest = undefined
      if (this.#isStale) this.update()
    }
    const factor = this.isSearching() ? SEARCH_REST_FACTOR : REST_FACTOR
    this.#rest = setTimeout(resume, overview ? factor * (performance.now() - started) : 0)
  }

  async #compute(): Promise<OverviewData | undefined> {
    const { inspection, shown } = this
    const isFinal = this.isFinal()
    const { scale, totals } = this.#countByTime()
    const traffic = new Traffic(inspection, scale)
    const frames = shown.rows.firstFrames(0, this.#hasShown || isFinal ? Infinity : FIRST_ROWS)
    this.#isStale ||= !this.#hasShown && frames.length > 0
    this.#hasShown ||= frames.length > 0
    const groups = new Set<string>()
    for (let i = 0, end = performance.now() + TIME_SLICE_MS; i < frames.length; i++) {
      if (frames[i]! >= inspection.list.first) traffic.add(frames[i]!)
      for (const group of inspection.factsOf(frames[i]!)?.groups ?? []) groups.add(group)
      if (i % 256 !== 255 || performance.now() < end) continue
      await pause()
      if (this.#isUrgent) return undefined
      end = performance.now() + TIME_SLICE_MS
    }
    const tables = traffic.tables()
    const topics = new Set(tables.topics.map(({ name }) => name))
    return {
      isFinal,
      findings: inspection.findings.report(shown.filter.terms.length === 0 ? undefined : this.#matches),
      omittedFindings: inspection.findings.omitted,
      tables,
      tableNotes: describeCoverage(measureCoverage(undefined, traffic.caveats())),
      partitions: listPartitions(inspection.model, topics),
      profiles: inspection.profiles.reportBySoftware(inspection.model.parties.software),
      groups: this.#histories(groups),
      timeline: scale && { scale, totals, intervals: traffic.timeline(), lanes: traffic.lanes() },
    }
  }

  /**
   * Counts all exchanges by time, ignoring the filter: the timeline covers the whole capture, so that a selected range
   * can be changed.
   */
  #countByTime(): { readonly scale?: TimeScale; readonly totals: number[] } {
    const { list } = this.inspection
    const { exchanges } = this.shown
    if (!list.hasTimes || exchanges.length === 0 || isOfStoredFile(list, exchanges.at(0))) return { totals: [] }
    const start = Math.floor(list.time(exchanges.at(0)) / MIN_STEP) * MIN_STEP
    const step = Math.ceil((list.endTime + 1 - start) / INTERVALS / MIN_STEP) * MIN_STEP
    const scale = { start, step, count: Math.ceil((list.endTime + 1 - start) / step) }
    const totals = new Array<number>(scale.count).fill(0)
    for (let i = 0; i < exchanges.length; i++) totals[intervalAt(scale, list.time(exchanges.at(i)))]!++
    return { scale, totals }
  }

  get #isOnlyTime(): boolean {
    return withTimeRange(this.shown.filter.text, undefined) === ''
  }

  #overlapsRange(start: number, end: number): boolean {
    const [from, to] = timeRangeOf(this.shown.filter.text) ?? [-Infinity, Infinity]
    return start <= to && end >= from
  }

  readonly #matches = ({ frame, connection }: Occurrence): boolean => {
    const { list } = this.inspection
    const { rows } = this.shown
    const { time = 0 } = list.connections[connection]!
    if (frame < 0) return rows.connections.has(connection) || (this.#isOnlyTime && this.#overlapsRange(time, time))
    const first = isFirst(list, frame) ? frame : list.partner(frame)
    return rows.find(first)?.frame === first
  }

  #histories(matching: ReadonlySet<string>): GroupHistory[] {
    return this.inspection.model.groups
      .report(this.inspection.notes.topicName)
      .map((one) => ({
        ...one,
        assignments: one.assignments.filter(({ from, to }) => this.#overlapsRange(from, to ?? Infinity)),
      }))
      .filter(({ group, assignments }) => assignments.length > 0 && (this.#isOnlyTime || matching.has(group)))
  }
}
