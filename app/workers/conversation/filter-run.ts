/** Finds the exchanges that match a filter, in time slices, as their contents become known. */
import {
  framesOf,
  isWholeFile,
  matchesFilter,
  RecordNotes,
  searchRecords,
  toRecordFrame,
  type Exchange,
  type Filter,
  type Ints,
  type RecordFrame,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import { pause, StoppableRun, TIME_SLICE_MS } from './time-slices.ts'

/** How many exchanges are read from the file at once. */
const BATCH_SIZE = 500

export interface FilterParts {
  readonly stored: StoredConversation
  readonly analysis: ListAnalysis
  readonly exchanges: Ints
  /** Receives the results in list order, except for exchanges that are checked again. */
  readonly put: (exchange: number, isMatch: boolean) => void
  /** The number of frames whose contents are known, or never will be. */
  readonly known: () => number
  /** Whether the list of exchanges is complete. */
  readonly isComplete: () => boolean
  /** Reports progress, and resolves when more frames or facts are known. */
  readonly more: () => Promise<void>
}

export class FilterRun extends StoppableRun {
  /** The number of exchanges that were checked. */
  checked = 0
  /** What could not be searched. */
  readonly notes = new RecordNotes()
  readonly #filter: Filter
  readonly #parts: FilterParts
  readonly #needsFacts: boolean
  readonly #needsBytes: boolean
  /** The terms that need only the frame list, and the terms that need no bytes. */
  readonly #listFilter: Filter
  readonly #factFilter: Filter
  /** Exchanges that have changed since they were checked. */
  readonly #changed = new Set<number>()

  constructor(filter: Filter, parts: FilterParts) {
    super()
    const { terms } = filter
    this.#filter = filter
    this.#parts = parts
    this.#listFilter = { terms: terms.filter(({ needs }) => needs === 'list') }
    this.#factFilter = { terms: terms.filter(({ needs }) => needs !== 'bytes') }
    this.#needsFacts = this.#listFilter.terms.length < terms.length
    this.#needsBytes = this.#factFilter.terms.length < terms.length
  }

  /** Queues exchanges that have changed for another check. */
  recheck(exchanges: readonly number[]): void {
    const { exchanges: all } = this.#parts
    const last = this.checked === 0 ? -1 : all.at(this.checked - 1)
    for (const exchange of exchanges) if (exchange <= last) this.#changed.add(exchange)
  }

  /** To be called when the first `count` exchanges were dropped. */
  drop(count: number): void {
    this.checked = Math.max(0, this.checked - count)
  }

  /** Resolves when all exchanges were checked. */
  async run(): Promise<void> {
    const { exchanges, put, isComplete, more } = this.#parts
    while (!this.isStopped) {
      const { isSliceOver, unread } = this.#runTimeSlice()
      const matches = await this.#withBytes(unread)
      for (const exchange of unread) put(exchange, matches.has(exchange))
      if (unread.length === BATCH_SIZE) continue
      if (this.checked === exchanges.length && isComplete()) return
      const isMore = more()
      await (isSliceOver ? pause() : isMore)
    }
  }

  /** Checks exchanges for one time slice. Returns those whose bytes have to be read. */
  #runTimeSlice(): { readonly isSliceOver: boolean; readonly unread: readonly number[] } {
    const { analysis, exchanges, put, known } = this.#parts
    const unread: number[] = []
    const end = performance.now() + TIME_SLICE_MS
    for (const exchange of this.#changed) {
      if (unread.length === BATCH_SIZE) break
      this.#changed.delete(exchange)
      const isMatch = matchesFilter(this.#factFilter, analysis.exchangeAt(exchange))
      if (isMatch && this.#needsBytes) unread.push(exchange)
      else put(exchange, isMatch)
    }
    for (; this.checked < exchanges.length && unread.length < BATCH_SIZE; this.checked++) {
      if ((this.checked & 255) === 255 && performance.now() > end) return { isSliceOver: true, unread }
      const first = exchanges.at(this.checked)
      const exchange = analysis.exchangeAt(first)
      const isKnown = !this.#needsFacts || Math.max(exchange.request, exchange.response) < known()
      if (!isKnown && matchesFilter(this.#listFilter, exchange)) break
      if (!matchesFilter(this.#factFilter, exchange)) continue
      const isMatch = this.#needsBytes ? this.#matchUnread(exchange) : true
      // Results are put in list order.
      if (isMatch === undefined || (isMatch && unread.length > 0)) unread.push(first)
      else if (isMatch) put(first, true)
    }
    return { isSliceOver: false, unread }
  }

  /** Undefined if the filter asks for bytes. Terms on records need none of a file without records, nor `group:` of most frames. */
  #matchUnread(exchange: Exchange): boolean | undefined {
    const asked = { forBytes: false }
    const bytes = (): Uint8Array[] => {
      asked.forBytes = true
      return []
    }
    const someRecord = (): boolean => {
      asked.forBytes ||= !isWholeFile(exchange.list, Math.max(exchange.request, exchange.response))
      return false
    }
    const isMatch = matchesFilter(this.#filter, { ...exchange, bytes, someRecord })
    return asked.forBytes ? undefined : isMatch
  }

  /** Reads the bytes of these exchanges, and returns those that match the whole filter. */
  async #withBytes(exchanges: readonly number[]): Promise<ReadonlySet<number>> {
    if (exchanges.length === 0) return new Set()
    const { stored, analysis } = this.#parts
    const bytes = new Map<number, Uint8Array>()
    const frames = new Map<number, RecordFrame>()
    const wanted = exchanges.flatMap((first) => framesOf(stored.list, first))
    await stored.readContents(
      wanted,
      (index, found, gaps) => {
        bytes.set(index, found)
        frames.set(index, toRecordFrame(stored.list, index, found, gaps))
      },
      this.signal,
    )
    const matching = exchanges.filter((first) =>
      matchesFilter(this.#filter, {
        ...analysis.exchangeAt(first),
        // A response may have arrived meanwhile.
        bytes: () => framesOf(stored.list, first).flatMap((index) => bytes.get(index) ?? []),
        someRecord: searchRecords(
          analysis.records,
          () => framesOf(stored.list, first).flatMap((index) => frames.get(index) ?? []),
          this.notes,
        ),
      }),
    )
    return new Set(matching)
  }
}
