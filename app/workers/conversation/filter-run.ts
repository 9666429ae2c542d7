/** Finds the exchanges that match a filter, in turns of a few milliseconds, as far as their contents are known. */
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
  /** Gets what was found out about an exchange, in order, except for those that changed. */
  readonly put: (exchange: number, isMatch: boolean) => void
  /** Frames whose contents are known, or will not be known any more. */
  readonly known: () => number
  /** Whether no more exchanges come. */
  readonly isWhole: () => boolean
  /** Says how far it is, and resolves when more is known. */
  readonly more: () => Promise<void>
}

export class FilterRun {
  /** Exchanges that were looked at. */
  looked = 0
  /** Somebody wants another filter. */
  isStopped = false
  /** What could not be searched. */
  readonly notes = new RecordNotes()
  readonly #filter: Filter
  readonly #parts: FilterParts
  readonly #needsFacts: boolean
  readonly #needsBytes: boolean
  /** What can be checked without facts, and without bytes. */
  readonly #listed: Filter
  readonly #read: Filter
  /** Those that have changed since they were looked at. */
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

  /** Looks at exchanges again that have changed. */
  lookAgain(exchanges: readonly number[]): void {
    const { exchanges: all } = this.#parts
    const last = this.looked === 0 ? -1 : all.at(this.looked - 1)
    for (const exchange of exchanges) if (exchange <= last) this.#changed.add(exchange)
  }

  /** The first exchanges were dropped. */
  drop(count: number): void {
    this.looked = Math.max(0, this.looked - count)
  }

  /** Resolves when all were looked at, or when it was stopped. */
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

  /** Looks at exchanges for some milliseconds. Those whose bytes have to be read are returned. */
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
        // An answer can have come meanwhile.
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
