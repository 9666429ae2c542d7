/**
 * Adds to the analysis what only the page's list needs: closed connections, minimap marks, and the facts of visible
 * rows that the search has not reached yet.
 */
import {
  ConversationAnalysis,
  ConversationNotes,
  framesOf,
  hasFailed,
  lacksResponse,
  RecordReader,
  sidesOf,
  topicIndexOf,
  toRecordFrame,
  type Connection,
  type Exchange,
  type FrameFacts,
  type Gap,
  type StoredConversation,
} from '../../../codec/index.ts'
import { StoredLog } from './log/stored-log.ts'
import { MINIMAP_MARKS } from './types.ts'

/** Larger frames are not read ahead of the search. */
const MAX_PREVIEW_BYTES = 1 << 18
/** How many previews are cached. */
export const MAX_PREVIEWS = 5000

interface Preview {
  /** The other frame of the exchange, which can arrive later. */
  readonly partner: number
  readonly facts: readonly FrameFacts[]
}

export class ListAnalysis extends ConversationAnalysis {
  /** Kafka connections that were closed, in that order. */
  readonly closes: Connection[] = []
  readonly topics = topicIndexOf(this.list)
  readonly records = new RecordReader({ topics: this.topics }, this.notes.model.states!.endings)
  readonly log = new StoredLog(this.inspection)
  readonly #stored: StoredConversation
  /** Reads the rows in view before the search reaches them. */
  readonly #previewNotes: ConversationNotes
  readonly #previews = new Map<number, Preview>()

  constructor(stored: StoredConversation) {
    super(stored.list)
    this.#stored = stored
    this.#previewNotes = new ConversationNotes(stored.list)
  }

  override search(index: number, bytes: Uint8Array, gaps: readonly Gap[]): void {
    super.search(index, bytes, gaps)
    this.log.learn(index, bytes)
    this.records.learnPrefixes(toRecordFrame(this.list, index, bytes, gaps))
  }

  /** Passes over the frames of files that have become unreadable since they were listed. */
  skipTo(frame: number): void {
    for (let index = this.searched; index < frame; index++)
      this.search(index, new Uint8Array(0), [{ at: 0, length: this.list.size(index) }])
  }

  override dropBefore(frame: number): void {
    super.dropBefore(frame)
    for (const first of this.#previews.keys()) if (first < frame) this.#previews.delete(first)
  }

  readonly addClose = (connection: Connection): void => {
    const { closed, clientId, protocol, isSilent } = connection
    const isKafka = protocol === undefined ? clientId !== undefined : isSilent === true && closed?.by === 'broker'
    if (closed && isKafka) this.closes.push(connection)
  }

  override exchangeAt(first: number): Exchange {
    const exchange = super.exchangeAt(first)
    return first < this.searched ? exchange : { ...exchange, facts: () => this.#previews.get(first)?.facts ?? [] }
  }

  /** The minimap mark of an exchange, as an index into `MINIMAP_MARKS`. */
  markOf(first: number): number {
    const { response } = sidesOf(this.list, first)
    if (response >= 0 && this.list.isComplete(response) && (this.factsOf(response)?.errors.length ?? 0) === 0) return 0
    const exchange = this.exchangeAt(first)
    return MINIMAP_MARKS.indexOf(hasFailed(exchange) ? 'error' : lacksResponse(exchange) ? 'unanswered' : 'none')
  }

  /** Whether the facts of the exchange are known, for all frames that it has now. */
  hasFacts(first: number): boolean {
    return first < this.searched || this.#previews.get(first)?.partner === this.list.partner(first)
  }

  /** Reads exchanges that are visible, so that the list shows their contents at once. */
  async readAhead(exchanges: readonly number[]): Promise<void> {
    const { list } = this
    const facts = new Map<number, FrameFacts>()
    const frames = exchanges
      .flatMap((first) => framesOf(list, first))
      .filter((one) => list.size(one) <= MAX_PREVIEW_BYTES)
    await this.#stored.readFrames(frames, (index, bytes, gaps) => {
      if (index >= this.searched) facts.set(index, this.#previewNotes.take(index, bytes, gaps))
    })
    for (const first of exchanges) {
      const { request, response } = sidesOf(list, first)
      this.#previews.set(first, {
        partner: list.partner(first),
        facts: [request, response].flatMap((frame) => facts.get(frame) ?? []),
      })
      if (this.#previews.size > MAX_PREVIEWS) this.#previews.delete(this.#previews.keys().next().value!)
    }
  }
}
