/** Finds the exchanges that match a filter, in time slices, as their contents become known. */
import {
  framesOf,
  matchesFilter,
  RecordNotes,
  searchRecords,
  toRecordFrame,
  type Filter,
  type Ints,
  type RecordFrame,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { Contents } from './contents.ts'
import { pause, TURN } from './turns.ts'

/** Exchanges whose bytes are read together. */
const TOGETHER = 500

export interface FilterParts {
  readonly stored: StoredConversation
  readonly contents: Contents
  readonly exchanges: Ints
  /** Receives the results in list order, except for exchanges that are checked again. */
  readonly put: (exchange: number, isMatch: boolean) => void
  /** The number of frames whose contents are known, or never will be. */
  readonly known: () => number
  /** Whether the list of exchanges is complete. */
  readonly isWhole: () => boolean
  /** Reports progress, and resolves when more frames or facts are known. */
  readonly more: () => Promise<void>
}

export class FilterRun {
  /** The number of exchanges that were checked. */
  looked = 0
  /** Set when another filter replaces this one. */
  isStopped = false
  /** What could not be searched. */
  readonly notes = new RecordNotes()
  readonly #filter: Filter
  readonly #parts: FilterParts
  readonly #needsFacts: boolean
  readonly #needsBytes: boolean
  /** The terms that need only the frame list, and the terms that need no bytes. */
  readonly #listed: Filter
  readonly #read: Filter
  /** Exchanges that have changed since they were checked. */
  readonly #changed = new Set<number>()

  constructor(filter: Filter, parts: FilterParts) {
    const { terms } = filter
    this.#filter = filter
    this.#parts = parts
    this.#listed = { terms: terms.filter(({ needs }) => needs === 'list') }
    this.#read = { terms: terms.filter(({ needs }) => needs !== 'bytes') }
    this.#needsFacts = this.#listed.terms.length < terms.length
    this.#needsBytes = this.#read.terms.length < terms.length
  }

  /** Queues exchanges that have changed for another check. */
  lookAgain(exchanges: readonly number[]): void {
    const { exchanges: all } = this.#parts
    const last = this.looked === 0 ? -1 : all.at(this.looked - 1)
    for (const exchange of exchanges) if (exchange <= last) this.#changed.add(exchange)
  }

  /** To be called when the first `count` exchanges were dropped. */
  drop(count: number): void {
    this.looked = Math.max(0, this.looked - count)
  }

  /** Resolves when all exchanges were checked, or when it was stopped. */
  async run(): Promise<void> {
    const { exchanges, put, isWhole, more } = this.#parts
    while (!this.isStopped) {
      const { isTurnOver, unread } = this.#takeTurn()
      const matches = await this.#withBytes(unread)
      for (const exchange of unread) put(exchange, matches.has(exchange))
      if (unread.length === TOGETHER) continue
      if (this.looked === exchanges.length && isWhole()) return
      const isMore = more()
      await (isTurnOver ? pause() : isMore)
    }
  }

  /** Checks exchanges for one time slice. Returns those whose bytes have to be read. */
  #takeTurn(): { readonly isTurnOver: boolean; readonly unread: readonly number[] } {
    const { contents, exchanges, put, known } = this.#parts
    const unread: number[] = []
    const end = performance.now() + TURN
    for (const exchange of this.#changed) {
      if (unread.length === TOGETHER) break
      this.#changed.delete(exchange)
      const isMatch = matchesFilter(this.#read, contents.exchangeAt(exchange))
      if (isMatch && this.#needsBytes) unread.push(exchange)
      else put(exchange, isMatch)
    }
    for (; this.looked < exchanges.length && unread.length < TOGETHER; this.looked++) {
      if ((this.looked & 255) === 255 && performance.now() > end) return { isTurnOver: true, unread }
      const first = exchanges.at(this.looked)
      const exchange = contents.exchangeAt(first)
      const isKnown = !this.#needsFacts || Math.max(exchange.request, exchange.response) < known()
      if (!isKnown && matchesFilter(this.#listed, exchange)) break
      if (!matchesFilter(this.#read, exchange)) continue
      if (this.#needsBytes) unread.push(first)
      else put(first, true)
    }
    return { isTurnOver: false, unread }
  }

  /** Those of the exchanges whose bytes match too. */
  async #withBytes(exchanges: readonly number[]): Promise<ReadonlySet<number>> {
    if (exchanges.length === 0) return new Set()
    const { stored, contents } = this.#parts
    const bytes = new Map<number, Uint8Array>()
    const frames = new Map<number, RecordFrame>()
    const wanted = exchanges.flatMap((first) => framesOf(stored.list, first))
    await stored.readFrames(wanted, (index, found, gaps) => {
      bytes.set(index, found)
      frames.set(index, toRecordFrame(stored.list, index, found, gaps))
    })
    const matching = exchanges.filter((first) =>
      matchesFilter(this.#filter, {
        ...contents.exchangeAt(first),
        // A response may have arrived meanwhile.
        bytes: () => framesOf(stored.list, first).flatMap((index) => bytes.get(index) ?? []),
        someRecord: searchRecords(
          contents.records,
          () => framesOf(stored.list, first).flatMap((index) => frames.get(index) ?? []),
          this.notes,
        ),
      }),
    )
    return new Set(matching)
  }
}
