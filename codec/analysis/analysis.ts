/**
 * The analysis behind the site's conversation page. Three classes build on each other, and each reads a frame once:
 *
 *     ConversationNotes      feeds the ClusterModel, and writes a short note on an exchange ("Retry after ...")
 *     Inspection             adds findings, each frame's facts and the figures of a summary; enough for the CLI
 *     ConversationAnalysis   adds the model's history, each frame's changes, filter counts and live traffic
 */
import { ExchangeTracker, isFirst } from './exchanges.ts'
import { countDeclared, type FrameFacts } from './facts/frame-facts.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import { findFrameSecrets, OPENS_ALL } from '../conversation/frame-secrets.ts'
import { type Secrecy, secrecyOf } from '../layout/secrets.ts'
import type { Gap } from '../conversation/kafka-stream.ts'
import { NOTE_KINDS } from './note-kinds.ts'
import type { ConversationNotes } from './notes.ts'
import { type Exchange, firstFrameOf, hasFailed, lacksResponse, waitOf } from './outcome.ts'
import { FrameChanges } from './changes/changes.ts'
import { Inspection } from './summary/inspection.ts'

/** The filter terms whose matches are counted. */
export const COUNTED_TERMS = [
  'is:failed',
  'is:no-response',
  'error',
  'unanswered',
  'slow',
  'records',
  'throttled',
  ...NOTE_KINDS,
] as const

export class ConversationAnalysis {
  readonly list: FrameList
  readonly notes: ConversationNotes
  readonly inspection: Inspection
  readonly changes: FrameChanges
  readonly #counts = Object.fromEntries(COUNTED_TERMS.map((name) => [name, 0])) as Record<
    (typeof COUNTED_TERMS)[number],
    number
  >
  /** The strongest reason for which a frame so far is masked. */
  secrecy: Secrecy | undefined
  /** Whether `secrecy` covers compressed batches, which takes time. */
  opensBatches = false
  /** Whether frames are analysed as they arrive, so that responses can still follow. Otherwise the list is complete. */
  isLive = false
  /** Whether there are requests that expect no response. */
  hasOneWay = false
  readonly #tracker: ExchangeTracker
  /**
   * The first frames of failed and overdue exchanges. They depend on later frames, so they cannot be recounted when
   * frames are dropped.
   */
  readonly #failed = new Set<number>()
  readonly #overdue = new Set<number>()
  /** The requests of live exchanges that completed after they were first listed. */
  #completed: number[] = []

  constructor(list: FrameList) {
    this.list = list
    this.#tracker = new ExchangeTracker(list, (exchange) => {
      const { request } = exchange
      if (this.isLive && request >= 0 && request < this.searched) this.#completed.push(request)
      this.#count(exchange, 1)
    })
    this.notes = this.#tracker.notes
    this.notes.model.keepHistory()
    this.inspection = new Inspection(list, this.notes)
    this.changes = new FrameChanges(this.notes.model)
  }

  get counts(): Readonly<Record<(typeof COUNTED_TERMS)[number], number>> {
    return { ...this.#counts, 'is:failed': this.#failed.size, 'is:no-response': this.#overdue.size }
  }

  /** The number of frames analysed so far, including dropped ones. */
  get searched(): number {
    return this.inspection.length
  }

  /** The number of rebalances that begin in the list. */
  get rebalances(): number {
    const { all } = this.notes.rebalances
    return all.length - all.findLastIndex(({ first }) => first < this.list.first) - 1
  }

  /** Analyses the next frame of the list. */
  search(index: number, bytes: Uint8Array, gaps: readonly Gap[]): void {
    this.#tracker.take(index, bytes, gaps, this.#expectsResponse(index))
    this.inspection.inspectLatest()
    this.changes.add(this.notes.frame!)
    if (this.secrecy === 'secret') return
    const secrets = findFrameSecrets(this.list, index, bytes, gaps, this.opensBatches ? OPENS_ALL : {})
    this.secrecy = secrecyOf(secrets) ?? this.secrecy
  }

  /**
   * Returns the exchanges that have completed since the last call, with a response or because their connection has
   * ended.
   */
  drainCompleted(): readonly number[] {
    this.#tracker.end((request) => !this.#expectsResponse(request) && this.list.partner(request) < 0)
    this.inspection.settle()
    const lost = [...this.inspection.lost].filter((request) => !this.#failed.has(request))
    for (const request of lost) this.#failed.add(request)
    const completed = this.#completed.concat(lost)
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
    this.inspection.dropBefore(frame)
    this.changes.dropBefore(frame)
    for (const set of [this.#failed, this.#overdue]) for (const first of set) if (first < frame) set.delete(first)
  }

  exchangeAt(first: number): Exchange {
    return this.inspection.exchangeAt(first, this.isLive ? () => this.isAwaited(first) : undefined)
  }

  /** Undefined until the frame has been analysed. */
  factsOf(frame: number): FrameFacts | undefined {
    return this.inspection.factsOf(frame)
  }

  #expectsResponse(request: number): boolean {
    return this.isLive && this.list.connections[this.list.connection(request)]!.isOpen === true
  }

  /** Adds a complete exchange to the counts, or removes it if `by` is -1. */
  #count(exchange: Exchange, by: 1 | -1): void {
    const { list } = this
    const counts = this.#counts
    if (hasFailed(exchange)) this.#failed.add(firstFrameOf(exchange))
    if (lacksResponse(exchange)) this.#overdue.add(exchange.request)
    const facts = exchange.facts()
    const isOneWay = facts[0]?.isOneWay === true
    if (facts.some(({ errors }) => errors.length > 0)) counts.error += by
    if (facts.some((one) => countDeclared(one) > 0)) counts.records += by
    if (facts.some(({ throttle }) => throttle > 0)) counts.throttled += by
    if (exchange.response < 0 && !isOneWay && list.kind(exchange.request) === 'message') counts.unanswered += by
    this.hasOneWay ||= isOneWay
    if (waitOf(exchange) === 'slow') counts.slow += by
    for (const { kind } of exchange.notes()) counts[kind] += by
  }
}
