/** What is known of all exchanges in a list, for random access: facts, notes, counts, and whether there are secrets. */
import { ExchangeTracker, framesOf, isFirst, sidesOf } from './exchanges.ts'
import { type Exchange, waitOf } from './filter.ts'
import type { FrameFacts } from './frame-facts.ts'
import type { FrameList } from './frame-list.ts'
import { frameHasSecrets } from './frame-secrets.ts'
import type { Gap } from './kafka-stream.ts'
import { type ConversationNotes, NOTE_KINDS } from './notes.ts'

/** The filter terms whose matches are counted. */
export const COUNTED = ['error', 'unanswered', 'slow', 'records', 'throttled', ...NOTE_KINDS] as const

export class ConversationAnalysis {
  readonly list: FrameList
  readonly notes: ConversationNotes
  readonly counts = Object.fromEntries(COUNTED.map((name) => [name, 0])) as Record<(typeof COUNTED)[number], number>
  hasSecrets = false
  /** Whether frames are searched as they come, so that responses can still follow. Otherwise the list is complete. */
  isLive = false
  /** Whether there are requests that expect no response. */
  hasOneWay = false
  readonly #tracker: ExchangeTracker
  /** By frame, as far as the search is, without those of dropped frames. */
  readonly #facts: FrameFacts[] = []
  #dropped = 0
  /** Live exchanges that were complete after others had begun. */
  #completed: number[] = []

  constructor(list: FrameList) {
    this.list = list
    this.#tracker = new ExchangeTracker(list, (exchange) => {
      const { request } = exchange
      if (this.isLive && request >= 0 && request < this.searched) this.#completed.push(request)
      this.#count(exchange, 1)
    })
    this.notes = this.#tracker.notes
  }

  /** Frames that were searched, and dropped ones. */
  get searched(): number {
    return this.#dropped + this.#facts.length
  }

  /** Those that begin in the list. */
  get rebalances(): number {
    const { all } = this.notes.rebalances
    return all.length - all.findLastIndex(({ first }) => first < this.list.first) - 1
  }

  /** Takes the next frame with its bytes. */
  search(index: number, bytes: Uint8Array, gaps: readonly Gap[]): void {
    this.#facts.push(this.#tracker.take(index, bytes, gaps, this.#canBeAnswered(index)))
    this.hasSecrets ||= frameHasSecrets(this.list, index, bytes, gaps)
  }

  /** Exchanges that are complete since the last call, with a response or because their connection has ended. */
  takeCompleted(): readonly number[] {
    this.#tracker.end((request) => !this.#canBeAnswered(request) && this.list.partner(request) < 0)
    const completed = this.#completed
    this.#completed = []
    return completed
  }

  /** Whether the response to a request can still come. */
  readonly isAwaited = (request: number): boolean => this.isLive && this.#tracker.isPending(request)

  /** Forgets what is known of frames before this one, which are still in the list. */
  dropBefore(frame: number): void {
    const { list } = this
    for (let index = list.first; index < frame; index++)
      if (isFirst(list, index) && !this.#tracker.isPending(index)) this.#count(this.exchangeAt(index), -1)
    this.#tracker.dropBefore(frame)
    this.#facts.splice(0, frame - this.#dropped)
    this.#dropped = frame
  }

  exchangeAt(first: number): Exchange {
    return {
      list: this.list,
      ...sidesOf(this.list, first),
      facts: () => this.exchangeFacts(first),
      notes: () => this.notes.of(first),
      isAwaited: () => this.isAwaited(first),
      bytes: () => [],
    }
  }

  /** Undefined until the search has come to the frame. */
  factsOf(frame: number): FrameFacts | undefined {
    return this.#facts[frame - this.#dropped]
  }

  protected exchangeFacts(first: number): readonly FrameFacts[] {
    return framesOf(this.list, first).flatMap((index) => this.factsOf(index) ?? [])
  }

  #canBeAnswered(request: number): boolean {
    return this.isLive && this.list.connections[this.list.connection(request)]!.isOpen === true
  }

  /** Counts a complete exchange; with -1 no longer. */
  #count(exchange: Exchange, by: 1 | -1): void {
    const { list, counts } = this
    const facts = exchange.facts()
    const isOneWay = facts[0]?.isOneWay === true
    if (facts.some(({ errors }) => errors.length > 0)) counts.error += by
    if (facts.some(({ records }) => records > 0)) counts.records += by
    if (facts.some(({ throttle }) => throttle > 0)) counts.throttled += by
    if (exchange.response < 0 && !isOneWay && list.kind(exchange.request) === 'message') counts.unanswered += by
    this.hasOneWay ||= isOneWay
    if (waitOf(exchange) === 'slow') counts.slow += by
    for (const { kind } of exchange.notes()) counts[kind] += by
  }
}
