/** What is known of the contents of frames: of all that the search has come to, and of those that somebody looks at before. */
import {
  ConversationNotes,
  decodeAs,
  frameHasSecrets,
  NO_FACTS,
  specOf,
  usualError,
  waitOf,
  type Exchange,
  type FrameFacts,
  type FrameList,
  type Gap,
  type StoredConversation,
} from '../../../codec/index.ts'
import { stripOf } from './exchange-row.ts'
import { framesOf, isFirst, sidesOf } from './sides.ts'
import { COUNTED, MARKS, type Counted, type ExchangeRow, type StripPart } from './types.ts'

/** Larger frames are not read for the strips of the list. */
const MOST_STRIP = 1 << 18
/** Exchanges whose strips are kept. */
export const MOST_SEEN = 5000
const NO_STRIPS: ExchangeRow['strips'] = [[], []]

interface Seen {
  /** The other frame, which can come later. */
  readonly partner: number
  readonly strips: ExchangeRow['strips']
  readonly facts: readonly FrameFacts[]
}

export class Contents {
  readonly list: FrameList
  readonly notes: ConversationNotes
  /** Exchanges by the filters that are counted for everybody. */
  readonly counts = Object.fromEntries(COUNTED.map((name) => [name, 0])) as Record<Counted, number>
  hasSecrets = false
  /** Whether frames are searched as they come, so that answers can still follow. */
  isLive = false
  /** Whether there are requests that want no answer. */
  hasOneWay = false
  readonly #stored: StoredConversation
  /** By frame, as far as the search is, without those of dropped frames. */
  readonly #facts: FrameFacts[] = []
  #dropped = 0
  /** Requests whose answer can still come. */
  readonly #awaited = new Set<number>()
  /** Exchanges that were complete after others had begun. */
  #completed: number[] = []
  /** For what somebody looks at before the search comes to it. */
  readonly #early: ConversationNotes
  readonly #seen = new Map<number, Seen>()

  constructor(stored: StoredConversation) {
    this.#stored = stored
    this.list = stored.list
    this.notes = new ConversationNotes(stored.list)
    this.#early = new ConversationNotes(stored.list)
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
    const { list } = this
    this.#facts.push(this.notes.take(index, bytes, gaps))
    this.hasSecrets ||= frameHasSecrets(list, index, bytes)
    const first = isFirst(list, index) ? index : list.partner(index)
    // The exchange is complete with its last frame.
    if (index !== first) {
      if (this.#awaited.delete(first)) this.#completed.push(first)
      this.#count(first, 1)
    } else if (list.partner(index) < 0) {
      if (this.#canBeAnswered(index)) this.#awaited.add(index)
      else this.#count(index, 1)
    }
  }

  /** Exchanges that are complete since the last call, with an answer or because their connection has ended. */
  takeCompleted(): readonly number[] {
    for (const request of this.#awaited)
      if (!this.#canBeAnswered(request)) {
        this.#awaited.delete(request)
        this.#completed.push(request)
        this.#count(request, 1)
      }
    const completed = this.#completed
    this.#completed = []
    return completed
  }

  readonly isAwaited = (request: number): boolean => this.#awaited.has(request)

  /** Forgets what is known of frames before this one, which are still in the list. */
  dropBefore(frame: number): void {
    const { list } = this
    for (let index = list.first; index < frame; index++)
      if (isFirst(list, index) && !this.#awaited.delete(index)) this.#count(index, -1)
    this.#facts.splice(0, frame - this.#dropped)
    this.#dropped = frame
    for (const first of this.#seen.keys()) if (first < frame) this.#seen.delete(first)
  }

  exchangeAt(first: number): Exchange {
    const { list } = this
    return {
      ...{ list, ...sidesOf(list, first) },
      facts: () => {
        const facts = framesOf(list, first).flatMap((index) => this.#factsOf(index) ?? [])
        return facts.length > 0 ? facts : (this.#seen.get(first)?.facts ?? [])
      },
      notes: () => this.notes.of(first),
      isAwaited: () => this.#awaited.has(first),
      bytes: () => [],
    }
  }

  stripsOf(first: number): ExchangeRow['strips'] {
    return this.#seen.get(first)?.strips ?? NO_STRIPS
  }

  /** The mark of an exchange in the map of the list. */
  markOf(first: number): number {
    const { list } = this
    const { request, response } = sidesOf(list, first)
    if (list.kind(first) !== 'message') return 0
    if (response < 0)
      return this.#awaited.has(first) || this.#factsOf(request)?.isOneWay === true ? 0 : MARKS.indexOf('unanswered')
    const errors = this.#factsOf(response)?.errors ?? []
    return errors.some(({ code }) => usualError(list.apiKey(first), code) === undefined) ? MARKS.indexOf('error') : 0
  }

  /** Whether the exchange was looked at with all frames that it has now. */
  isSeen(first: number): boolean {
    return this.#seen.get(first)?.partner === this.list.partner(first)
  }

  /** Reads exchanges that are visible, so that the list shows their contents at once. */
  async look(exchanges: readonly number[]): Promise<void> {
    const { list } = this
    const strips = new Map<number, readonly StripPart[]>()
    const facts = new Map<number, FrameFacts>()
    const frames = exchanges.flatMap((first) => framesOf(list, first)).filter((one) => list.size(one) <= MOST_STRIP)
    await this.#stored.readFrames(frames, (index, bytes, gaps) => {
      strips.set(index, stripOf(decodeAs(bytes, specOf(list, index, bytes))))
      if (index >= this.searched) facts.set(index, this.#early.take(index, bytes, gaps))
    })
    for (const first of exchanges) {
      const { request, response } = sidesOf(list, first)
      this.#seen.set(first, {
        partner: list.partner(first),
        strips: [strips.get(request) ?? [], strips.get(response) ?? []],
        facts: [request, response].flatMap((frame) => facts.get(frame) ?? []),
      })
      if (this.#seen.size > MOST_SEEN) this.#seen.delete(this.#seen.keys().next().value!)
    }
  }

  #factsOf(frame: number): FrameFacts | undefined {
    return this.#facts[frame - this.#dropped]
  }

  /** Whether an answer can still come. All of a file is known before it is searched. */
  #canBeAnswered(request: number): boolean {
    const { list } = this
    const { isOpen = false } = list.connections[list.connection(request)]!
    return this.isLive && isOpen && !list.isResponse(request) && this.#factsOf(request)?.isOneWay !== true
  }

  /** Counts a complete exchange; with -1 no longer. */
  #count(first: number, by: 1 | -1): void {
    const { list, counts } = this
    const { request, response } = sidesOf(list, first)
    const [asked, answered] = [this.#factsOf(request) ?? NO_FACTS, this.#factsOf(response) ?? NO_FACTS]
    if (asked.errors.length + answered.errors.length > 0) counts.error += by
    if (asked.records + answered.records > 0) counts.records += by
    if (asked.throttle + answered.throttle > 0) counts.throttled += by
    if (response < 0 && !asked.isOneWay && list.kind(first) === 'message') counts.unanswered += by
    this.hasOneWay ||= asked.isOneWay
    if (waitOf({ list, request, response, facts: () => [asked] }) === 'slow') counts.slow += by
    for (const { kind } of this.notes.of(first)) counts[kind] += by
  }
}
