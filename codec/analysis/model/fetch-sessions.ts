/** Fetch sessions (KIP-227): after its first request, a client names only the partitions that changed. */
import type { FactReader } from '../facts/fact-reader.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { setBounded, ShortLivedMap } from '../../conversation/bounded-collections.ts'

interface FetchSession {
  /** The partitions of each topic, by the topic's number in the `FactReader`. */
  readonly topics: Map<number, Set<number>>
  /** The offsets held back by an open transaction, according to the last response that had partitions. */
  openOffsets: number
  /**
   * Caches the last request's facts, as read and with all topics of the session. Most requests of a session have the
   * same.
   */
  last?: CompletedFacts | undefined
  /** Caches the last response's facts, as read and with `openOffsets`. */
  lastResponse?: CompletedFacts | undefined
}

interface CompletedFacts {
  readonly read: FrameFacts
  readonly whole: FrameFacts
}

/** A request without a session, or one that ends it. */
const FINAL_EPOCH = -1
/** A request that begins a session. */
const FIRST_EPOCH = 0

export class FetchSessions {
  /** Set if the latest frame begins or ends a session. */
  event: { readonly sessionId: number; readonly isEnd: boolean } | undefined
  readonly #list: FrameList
  readonly #reader: FactReader
  /** By connection: its latest session id, and that session's key in `#sessions`. */
  readonly #latest: { readonly sessionId: number; readonly name: string }[] = []
  /** By broker and session. */
  readonly #sessions = new Map<string, FetchSession>()
  /** By request: new sessions that wait for the response with their id. */
  readonly #unconfirmed = new ShortLivedMap<FetchSession>()
  readonly #wholeFacts = new WeakMap<FrameFacts, Map<string, FrameFacts>>()

  constructor(list: FrameList, reader: FactReader) {
    this.#list = list
    this.#reader = reader
  }

  /**
   * Consumes a Fetch request or response that the reader has just read. Returns its facts, with all topics of its
   * session.
   */
  take(index: number, request: number, facts: FrameFacts): FrameFacts {
    this.event = undefined
    const { sessionId, sessionEpoch } = this.#reader.details
    const name = this.#nameOf(index, sessionId)
    if (index !== request) {
      const begun = this.#unconfirmed.get(request)
      this.#unconfirmed.delete(request)
      if (!begun) return this.#completeResponse(this.#sessions.get(name), facts)
      if (sessionId === 0) return facts
      setBounded(this.#sessions, name, begun)
      begun.openOffsets = facts.openOffsets
      this.event = { sessionId, isEnd: false }
      return facts
    }
    if (sessionEpoch === FINAL_EPOCH) {
      if (sessionId !== 0) this.event = { sessionId, isEnd: true }
      this.#sessions.delete(name)
      return facts
    }
    if (sessionEpoch === FIRST_EPOCH) {
      const session: FetchSession = { topics: new Map(), openOffsets: 0 }
      this.#updatePartitions(session)
      this.#unconfirmed.set(request, session)
      return facts
    }
    const session = this.#sessions.get(name)
    if (!session) return facts
    this.#updatePartitions(session)
    if (session.last?.read !== facts) session.last = { read: facts, whole: this.#withTopics(facts, session) }
    return session.last.whole
  }

  /** A response within a session omits the partitions that have not changed. */
  #completeResponse(session: FetchSession | undefined, facts: FrameFacts): FrameFacts {
    if (!session) return facts
    if (this.#reader.details.rows.length > 0) session.openOffsets = facts.openOffsets
    const { openOffsets } = session
    if (openOffsets === facts.openOffsets) return facts
    if (session.lastResponse?.read !== facts || session.lastResponse.whole.openOffsets !== openOffsets)
      session.lastResponse = { read: facts, whole: { ...facts, openOffsets } }
    return session.lastResponse.whole
  }

  #nameOf(index: number, sessionId: number): string {
    const connection = this.#list.connection(index)
    if (this.#latest[connection]?.sessionId !== sessionId)
      this.#latest[connection] = { sessionId, name: `${this.#brokerOf(connection)} ${sessionId}` }
    return this.#latest[connection].name
  }

  #brokerOf(connection: number): string {
    const { names, client = 0 } = this.#list.connections[connection]!
    return names[1 - client]!
  }

  /** Adds and removes the partitions that the request names. */
  #updatePartitions(session: FetchSession): void {
    const { topics } = session
    const { rows, forgotten } = this.#reader.details
    for (const { topic, partition } of rows) {
      const known = topics.get(topic)
      if (known) known.add(partition)
      else topics.set(topic, new Set([partition]))
    }
    for (let at = 0; at < forgotten.length; at += 2) {
      const known = topics.get(forgotten[at]!)
      known?.delete(forgotten[at + 1]!)
      if (known?.size === 0) topics.delete(forgotten[at]!)
    }
    if (rows.length + forgotten.length > 0) session.last = undefined
  }

  #withTopics(facts: FrameFacts, { topics }: FetchSession): FrameFacts {
    // Every request that moves an offset comes here, and the analysis keeps each frame's facts.
    const key = [...topics.keys()].join()
    const byTopics = this.#wholeFacts.get(facts) ?? new Map<string, FrameFacts>()
    this.#wholeFacts.set(facts, byTopics)
    if (!byTopics.has(key))
      setBounded(byTopics, key, { ...facts, topics: [...topics.keys()].map(this.#reader.topicOf) })
    return byTopics.get(key)!
  }
}
