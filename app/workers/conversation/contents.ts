/** Adds to the analysis what only the page's list needs: strips, marks, and facts of visible rows ahead of the search. */
import {
  ConversationAnalysis,
  ConversationNotes,
  decodeAs,
  framesOf,
  sidesOf,
  specOf,
  usualError,
  type FrameFacts,
  type StoredConversation,
} from '../../../codec/index.ts'
import { stripOf } from './exchange-row.ts'
import { MARKS, type ExchangeRow, type StripPart } from './types.ts'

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

export class Contents extends ConversationAnalysis {
  readonly #stored: StoredConversation
  /** For what somebody looks at before the search comes to it. */
  readonly #early: ConversationNotes
  readonly #seen = new Map<number, Seen>()

  constructor(stored: StoredConversation) {
    super(stored.list)
    this.#stored = stored
    this.#early = new ConversationNotes(stored.list)
  }

  override dropBefore(frame: number): void {
    super.dropBefore(frame)
    for (const first of this.#seen.keys()) if (first < frame) this.#seen.delete(first)
  }

  protected override exchangeFacts(first: number): readonly FrameFacts[] {
    const facts = super.exchangeFacts(first)
    return facts.length > 0 ? facts : (this.#seen.get(first)?.facts ?? [])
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
      return this.isAwaited(first) || this.factsOf(request)?.isOneWay === true ? 0 : MARKS.indexOf('unanswered')
    const errors = this.factsOf(response)?.errors ?? []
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
}
