/** The list that the page shows: all exchanges or those that match a filter, and the part of it that is in view. */
import {
  describeBareWord,
  describeCoverage,
  measureCoverage,
  describeUnnamedTopics,
  Ints,
  isFirst,
  parseFilterWith,
  type Filter,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import { FilterRun, type FilterParts } from './filter-run.ts'
import { SCHEMA_ADVICE, SECRETS_ADVICE } from './record-list.ts'
import { RowList, type ListRowKind } from './row-list.ts'

const ALL_ROW_KINDS: readonly ListRowKind[] = ['exchange', 'idle', 'rebalance', 'failure', 'close']
/** For these filters, the kinds of event rows that are shown in addition to the matching exchanges. */
const EXTRA_ROWS_BY_FILTER: Readonly<Record<string, readonly ListRowKind[]>> = {
  unanswered: ['failure'],
  'is:no-response': ['failure'],
  rebalance: ['rebalance'],
}

/** The matches found so far. */
interface Matches {
  readonly rows: RowList
  readonly run: FilterRun
  isDone: boolean
  /** Resolves when the search is done, or another has replaced it. */
  readonly ended: Promise<void>
}

/** Rows from `from` to before `to`. */
export interface RowWindow {
  readonly from: number
  readonly to: number
  /** If set, the view is the newest `to - from` rows, whatever their indexes are. */
  readonly isEnd?: boolean
}

export interface ShownListParts extends Pick<FilterParts, 'stored' | 'analysis' | 'known' | 'isComplete' | 'more'> {
  /** Called when all exchanges were compared with a filter. */
  readonly onFiltered: () => void
  readonly onFailure: (error: unknown) => void
}

export class ShownList {
  /** The first frame of each exchange. */
  readonly exchanges = new Ints()
  filter: Filter & { readonly text: string } = { text: '', terms: [] }
  /** Rows inserted above the view, less those removed there. */
  moved = 0
  /** How many results the filter has delivered, including rechecks. */
  #found = 0
  readonly #parts: ShownListParts
  readonly #stored: StoredConversation
  readonly #analysis: ListAnalysis
  #all: RowList
  #matches: Matches | undefined
  /** The rows in view. The first ones are sent unrequested, and the page requests others later. */
  #view: RowWindow = { from: 0, to: 40 }
  /** The number of frames that `grow` has processed. */
  #listed = 0

  constructor(parts: ShownListParts) {
    this.#parts = parts
    this.#stored = parts.stored
    this.#analysis = parts.analysis
    this.#all = this.#newRows(ALL_ROW_KINDS)
  }

  get rows(): RowList {
    return this.#matches?.rows ?? this.#all
  }
  /** The rows without a filter. */
  get all(): RowList {
    return this.#all
  }
  /** Changes whenever the filter makes progress. */
  get step(): number {
    return this.#found + (this.#matches?.run.checked ?? 0)
  }
  /** The share of exchanges that were compared with the filter, from 0 to 1. */
  get filtered(): number {
    const { length } = this.exchanges
    return !this.#matches || length === 0 ? 1 : this.#matches.run.checked / length
  }
  /** What the filter could not search, a sentence each. */
  get searchNotes(): string[] {
    const { filter } = this
    const inHead = describeCoverage(measureCoverage(this.#analysis.list))
    return [
      ...describeCoverage(measureCoverage(undefined, this.#matches?.run.notes.counts ?? {})).filter(
        (text) => !inHead.includes(text),
      ),
      ...(this.#matches?.run.notes.format(SCHEMA_ADVICE) ?? []),
      ...(this.#matches?.run.notes.masks.format(SECRETS_ADVICE) ?? []),
      ...describeUnnamedTopics(filter.usesTopics === true ? [...this.#analysis.topics.unnamed] : []),
      ...(this.rows.exchanges === 0 && !this.isFiltering ? describeBareWord(filter) : []),
    ]
  }

  get isFiltering(): boolean {
    return this.#matches?.isDone === false
  }
  get view(): RowWindow {
    const { from, to, isEnd } = this.#view
    const { length } = this.rows
    return isEnd === true ? { from: Math.max(0, length - (to - from)), to: length } : this.#view
  }
  set view(view: RowWindow) {
    this.#view = view
  }

  /** Waits for all matches. Resolves to false if the filter was changed meanwhile. */
  async finishSearch(): Promise<boolean> {
    const { text } = this.filter
    while (this.isFiltering && this.filter.text === text) await this.#matches!.ended
    return this.filter.text === text
  }

  /** Shows only exchanges that match. */
  setFilter(text: string): void {
    this.filter = { ...parseFilterWith(text, { isLog: this.#analysis.log.isLog }), text }
    this.#matches?.run.stop()
    this.#matches = this.filter.terms.length === 0 ? undefined : this.#findMatches()
  }

  /** Adds the new frames to the exchanges. */
  grow(): void {
    const { list } = this.#stored
    for (this.#listed = Math.max(this.#listed, list.first); this.#listed < list.length; this.#listed++) {
      if (!isFirst(list, this.#listed)) continue
      this.exchanges.push(this.#listed)
      this.#all.add(this.#listed)
    }
  }

  /** Rebuilds all rows, because rebalances and failed connections are known later than the frames of a file. */
  rebuild(): void {
    const all = this.#newRows(ALL_ROW_KINDS)
    for (let i = 0; i < this.exchanges.length; i++) all.add(this.exchanges.at(i))
    all.end()
    this.#inPlace(() => (this.#all = all))
  }

  /** Checks exchanges again that have just completed. */
  recheck(exchanges: readonly number[]): void {
    this.#matches?.run.recheck(exchanges)
  }

  /** Drops the exchanges that begin before a frame. */
  dropBefore(frame: number): void {
    let count = 0
    while (count < this.exchanges.length && this.exchanges.at(count) < frame) count++
    this.exchanges.drop(count)
    this.#matches?.run.drop(count)
    this.#inPlace(() => {
      this.#all.dropBefore(frame)
      this.#matches?.rows.dropBefore(frame)
    })
  }

  #newRows(between: readonly ListRowKind[]): RowList {
    return new RowList(this.#analysis, between)
  }

  #findMatches(): Matches {
    const text = this.filter.text.trim().toLowerCase()
    const rows = this.#newRows(Object.hasOwn(EXTRA_ROWS_BY_FILTER, text) ? EXTRA_ROWS_BY_FILTER[text]! : [])
    // A connection without frames still shows its close.
    if (/^connection:\d+$/.test(text)) rows.connections.add(Number(text.split(':')[1]))
    const run = new FilterRun(this.filter, {
      ...this.#parts,
      exchanges: this.exchanges,
      put: (exchange, isMatch) => {
        if (exchange < this.#stored.list.first) return
        this.#found++
        if (exchange > rows.lastFrame) rows.set(exchange, isMatch)
        else this.#inPlace(() => rows.set(exchange, isMatch))
      },
    })
    const ended = run
      .run()
      .catch((error: unknown) => {
        if (!run.isStopped) this.#parts.onFailure(error)
      })
      .then(() => {
        if (run.isStopped) return
        rows.end()
        matches.isDone = true
        this.#parts.onFiltered()
      })
    const matches: Matches = { rows, run, ended, isDone: false }
    return matches
  }

  /** Changes the rows and keeps the same ones in view, even if rows are inserted or removed above them. */
  #inPlace(change: () => void): void {
    const { from, to, isEnd } = this.#view
    const { rows } = this
    let row = Math.floor((from + to) / 2)
    while (row < rows.length && rows.frameOf(row) < 0) row++
    const frame = from === 0 || isEnd === true || row >= rows.length ? -1 : rows.frameOf(row)
    change()
    if (frame < 0) return
    const by = Math.max(-from, this.rows.rowOf(frame) - row)
    this.moved += by
    this.#view = { from: from + by, to: to + by }
  }
}
