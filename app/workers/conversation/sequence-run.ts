/**
 * Lays out the sequence diagram of the exchanges that match the filter, again when they change, and labels the rows in
 * view.
 */
import {
  describeRows,
  type Diagram,
  drawFinding,
  type Finding,
  type FindingDiagram,
  type FoldKind,
  type Followed,
  type FrameRange,
  framesOfRows,
  type Lane,
  type ModelState,
  Sequence,
  type SequenceRow,
  stateOfStep,
  type StateOptions,
  type StoredConversation,
  timeRangeOf,
  withTimeRange,
} from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import { type Followable, followablesOf, stateAt, type StepQuery, type StepState } from './sequence-state.ts'
import type { ShownList, RowWindow } from './shown-list.ts'
import { pause, TIME_SLICE_MS } from './time-slices.ts'

/** Larger frames are labelled without being read. */
const MAX_LABELLED_BYTES = 1 << 22

/** The user's choices in the Sequence tab. */
export interface SequenceSettings {
  readonly follow: Followed | undefined
  readonly folds: readonly FoldKind[]
  /** The ids of the hidden lanes. `expanded` names the sections with a lane for each client. */
  readonly hidden: readonly string[]
  readonly expanded: readonly string[]
}

export interface SequenceState {
  /** Identifies the filter and the followed subject that the diagram was built for. */
  readonly scope: string
  /** Whether the rows will not change any more. */
  readonly isFinal: boolean
  /** Changes with each layout. Within one layout, a row stays the same. */
  readonly revision: number
  readonly count: number
  readonly exchanges: number
  readonly lanes: readonly Lane[]
  /** All lanes, including the hidden ones. */
  readonly allLanes: readonly Lane[]
  /** The rows in view, and some around them. */
  readonly rows: readonly SequenceRow[]
  /** Rows inserted above the view, less those removed there. */
  readonly moved: number
  /** The selected row, also when it is out of view. */
  readonly step: SequenceRow | undefined
  /** The frame of the selected row. */
  readonly stepFrame: number
}

export interface SequenceParts {
  readonly stored: StoredConversation
  readonly analysis: ListAnalysis
  readonly shown: ShownList
  readonly isFinal: () => boolean
  readonly emit: (state: SequenceState) => void
  readonly onFailure: (error: unknown) => void
}

/** Identifies a row across layouts: its frame, and the number of later rows with the same frame. */
type Anchor = readonly [frame: number, before: number]

const MAX_CACHED_ROWS = 1000
/** While input arrives, the worker rests this many times as long as a layout took. */
const REST_FACTOR = 4
const MAX_UNFOLDED = 100

export class SequenceRun {
  #view: SequenceSettings | undefined
  #window: RowWindow = { from: 0, to: 60 }
  #sequence: Sequence | undefined
  #scope = ''
  #isFinal = false
  #unfolded: readonly FrameRange[] = []
  #anchor: Anchor | undefined
  #moved = 0
  #revision = 0
  #described = new Map<number, SequenceRow>()
  /** Incrementing it abandons the layout in progress. */
  #run = 0
  #running: Promise<void> | undefined
  #isStale = false
  #rest: ReturnType<typeof setTimeout> | undefined
  #sending = Promise.resolve()
  #sent = 0

  constructor(private readonly parts: SequenceParts) {}

  /** The rows from `from` to before `to` of the latest layout, with their lanes, for sharing. */
  async diagram(from: number, to: number): Promise<Diagram> {
    const sequence = this.#sequence
    const described = new Map<number, SequenceRow>()
    if (sequence) await this.#describe(sequence, described, from, Math.min(to, sequence.rows.length))
    return { lanes: sequence?.lanes.shown ?? [], rows: [...described.values()] }
  }

  /** Sets the user's choices, or with undefined turns the diagram off. Nothing is computed unless the page shows it. */
  watch(view: SequenceSettings | undefined): void {
    this.#view = view
    if (view) return this.update(true)
    this.#run++
    this.#sequence = undefined
    this.#window = { from: 0, to: this.#window.to - this.#window.from }
  }

  /**
   * Marks the diagram as stale, and schedules a layout. An urgent update abandons the current one, and skips the rest
   * between layouts.
   */
  update(isUrgent = this.parts.isFinal()): void {
    this.#isStale = true
    if (!this.#view || (!isUrgent && (this.#running || this.#rest !== undefined))) return
    clearTimeout(this.#rest)
    this.#rest = undefined
    const run = ++this.#run
    const started = performance.now()
    this.#running = this.#build(run)
      .catch(this.parts.onFailure)
      .then(() => {
        if (run !== this.#run) return
        this.#running = undefined
        const resume = (): void => {
          this.#rest = undefined
          if (this.#isStale) this.update()
        }
        this.#rest = setTimeout(resume, REST_FACTOR * (performance.now() - started))
      })
  }

  /**
   * Sets the rows in view, which are sent now and whenever they change. With `isEnd`, the same number of newest rows.
   */
  setView(from: number, to: number, isEnd = false): void {
    this.#window = { from, to, isEnd }
    void this.#send()
  }

  /** Selects a row, and resolves to it once it has been sent. */
  async select(row: number): Promise<SequenceRow | undefined> {
    const count = this.#sequence?.rows.length ?? 0
    if (count === 0) return undefined
    const index = Math.max(0, Math.min(count - 1, row))
    this.#anchor = this.#anchorOf(index)
    await this.#send()
    return this.#described.get(index)
  }

  /** Moves the selection by `by` rows; without a selection, selects the first row in view. */
  move(by: number, firstVisible = 0): Promise<SequenceRow | undefined> {
    const row = this.#rowOf(this.#anchor)
    return this.select(row >= 0 ? row + by : Math.abs(by) > 1 ? firstVisible + by : firstVisible)
  }

  /** Selects the row of a frame, which it unfolds if need be. Undefined if the frame is left out. */
  async reveal(frame: number): Promise<SequenceRow | undefined> {
    await this.#settled()
    let found = this.#sequence?.find(frame)
    const range = found?.isFolded === true ? this.#sequence!.rangeOf(found.row) : undefined
    if (range) {
      await this.toggle(range, true)
      found = this.#sequence?.find(frame)
    }
    if (found) return this.select(found.row)
    this.#anchor = undefined
    await this.#send()
    return undefined
  }

  /** Unfolds the frames of a row's range, or folds them again. */
  async toggle(range: FrameRange, isOpen: boolean): Promise<void> {
    const others = this.#unfolded.filter(([first, last]) => last < range[0] || first > range[1])
    this.#unfolded = isOpen ? [...others.slice(-MAX_UNFOLDED), range] : others
    const [frame = -1] = this.#anchor ?? []
    // A fold that was selected stays selected, as the heading of its rows.
    const isFold = frame === range[0] && this.#sequence?.rows.kindOf(this.#rowOf(this.#anchor)) === 'fold'
    if (isOpen ? isFold : frame >= range[0] && frame <= range[1]) this.#anchor = [range[0], Number(isOpen)]
    this.update(true)
    await this.#settled()
  }

  /** Lists the groups, transactions, partitions and findings that can be followed. */
  followables(): Followable[] {
    return followablesOf(this.parts.analysis)
  }

  /** The state after a step. */
  stateAt(query: StepQuery): StepState {
    return stateAt(this.parts.analysis, query)
  }

  /** The diagram of a finding's evidence. It does not depend on the tab's layout or on the filter. */
  drawFinding(evidence: Finding['evidence'], unfolded: readonly FrameRange[]): Promise<FindingDiagram> {
    return drawFinding((frames) => this.#readForLabels(frames), this.parts.analysis, evidence, unfolded)
  }

  /** The state after a step of a finding, counted from 0. */
  stateAfter(evidence: Finding['evidence'], index: number, options: StateOptions): ModelState {
    return stateOfStep(this.parts.analysis.notes.model, evidence, index, options)
  }

  async #settled(): Promise<void> {
    for (let running; running !== this.#running; await running) running = this.#running
  }

  async #build(run: number): Promise<void> {
    // Yield first, so that a pending keystroke in the filter can replace this layout.
    await pause()
    const { analysis, shown } = this.parts
    if (run !== this.#run || !this.#view) return
    this.#isStale = false
    const isFinal = this.parts.isFinal()
    const { text } = shown.filter
    const scope = JSON.stringify([text, this.#view.follow])
    if (scope !== this.#scope) this.#unfolded = []
    const sequence = new Sequence(analysis, {
      ...this.#view,
      unfolded: this.#unfolded,
      isFiltered: withTimeRange(text, undefined) !== '',
      timeRange: timeRangeOf(text),
    })
    const steps = sequence.build(shown.rows.firstFrames())
    for (let end = performance.now() + TIME_SLICE_MS; steps.next().done !== true;) {
      if (performance.now() < end) continue
      await pause()
      if (run !== this.#run) return
      end = performance.now() + TIME_SLICE_MS
    }
    this.#replace(sequence, scope)
    this.#isFinal = isFinal
    await this.#send()
  }

  /**
   * Replaces the layout, and keeps the scroll position. A new scope starts at the top, and keeps the selection only if
   * it has that frame too.
   */
  #replace(sequence: Sequence, scope: string): void {
    const { from, to, isEnd } = this.#window
    const selected = this.#rowOf(this.#anchor)
    const row = selected >= from && selected < to ? selected : from
    const keepsPosition =
      scope === this.#scope && from > 0 && isEnd !== true && row < (this.#sequence?.rows.length ?? 0)
    const top = keepsPosition ? this.#anchorOf(row) : undefined
    this.#sequence = sequence
    this.#revision++
    this.#described = new Map()
    if (top) {
      const by = Math.max(-from, this.#rowOf(top) - row)
      this.#moved += by
      this.#window = { from: from + by, to: to + by }
    } else if (scope !== this.#scope && isEnd !== true) this.#window = { from: 0, to: to - from }
    if (scope !== this.#scope && sequence.rows.frames.at(this.#rowOf(this.#anchor)) !== this.#anchor?.[0])
      this.#anchor = undefined
    this.#scope = scope
  }

  #anchorOf(row: number): Anchor {
    const { rows } = this.#sequence!
    return [rows.frames.at(row), rows.rowAt(rows.frames.at(row)) - row]
  }

  /** The row of an anchor in the current layout; -1 without an anchor. */
  #rowOf(anchor: Anchor | undefined): number {
    const rows = this.#sequence?.rows
    if (!anchor || !rows || rows.length === 0) return -1
    const last = rows.rowAt(anchor[0])
    const row = last - anchor[1]
    return Math.max(0, row >= 0 && rows.frames.at(row) === anchor[0] ? row : last)
  }

  /** Sends the rows in view to the page. If several sends are queued, only the latest runs. */
  #send(): Promise<void> {
    const number = ++this.#sent
    this.#sending = this.#sending
      .then(() => (number === this.#sent ? this.#sendNow() : undefined))
      .catch(this.parts.onFailure)
    return this.#allSent()
  }

  async #allSent(): Promise<void> {
    const sending = this.#sending
    await sending
    if (sending !== this.#sending) await this.#allSent()
  }

  async #sendNow(): Promise<void> {
    const sequence = this.#sequence
    if (!sequence) return
    const { length } = sequence.rows
    const { from: start, to: end, isEnd } = this.#window
    const [from, to] = isEnd === true ? [Math.max(0, length - (end - start)), length] : [start, Math.min(end, length)]
    const selected = this.#rowOf(this.#anchor)
    if (this.#described.size > MAX_CACHED_ROWS) this.#described = new Map()
    const described = this.#described
    await this.#describe(sequence, described, from, to)
    if (selected >= 0) await this.#describe(sequence, described, selected, selected + 1)
    if (sequence !== this.#sequence) return
    this.parts.emit({
      scope: this.#scope,
      isFinal: this.#isFinal,
      revision: this.#revision,
      count: length,
      exchanges: sequence.exchanges,
      lanes: sequence.lanes.shown,
      allLanes: sequence.lanes.all,
      rows: Array.from({ length: to - from }, (_, i) => described.get(from + i)!),
      moved: this.#moved,
      step: described.get(selected),
      stepFrame: selected < 0 ? -1 : sequence.rows.frames.at(selected),
    })
  }

  async #describe(sequence: Sequence, described: Map<number, SequenceRow>, start: number, end: number): Promise<void> {
    let [from, to] = [start, end]
    while (from < to && described.has(from)) from++
    while (from < to && described.has(to - 1)) to--
    if (from >= to) return
    const bytes = await this.#readForLabels(framesOfRows(sequence, from, to))
    for (const row of describeRows(sequence, from, to, (frame) => bytes.get(frame))) described.set(row.index, row)
  }

  async #readForLabels(frames: readonly number[]): Promise<Map<number, Uint8Array>> {
    const { stored, onFailure } = this.parts
    const bytes = new Map<number, Uint8Array>()
    const small = frames.filter((frame) => stored.list.size(frame) <= MAX_LABELLED_BYTES)
    await stored
      .readFrames(small, (index, found, gaps) => void bytes.set(index, found.subarray(0, gaps[0]?.at)))
      .catch(onFailure)
    return bytes
  }
}
