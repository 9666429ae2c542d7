/** What deserves attention in a conversation and needs more than one frame to be seen: retries, changes, rebalances. */
import { API } from '../catalog/api-keys.ts'
import { FactReader, type FrameDetails } from './facts/fact-reader.ts'
import type { FrameFacts } from './facts/frame-facts.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import { learnSecrets } from '../conversation/frame-secrets.ts'
import type { Gap } from '../conversation/kafka-stream.ts'
import { Rebalances } from './rebalances.ts'
import { remember, ShortLived } from '../conversation/remember.ts'
import { type Attempt, Retries, type RetryCause } from './retries.ts'
import { FetchSessions } from './fetch-sessions.ts'
import { formatCount } from '../conversation/wording.ts'

/** Filters have the same words. */
export const NOTE_KINDS = ['retry', 'rebalance', 'leader', 'coordinator', 'session', 'transaction'] as const
export type NoteKind = (typeof NOTE_KINDS)[number]

export interface Note {
  readonly kind: NoteKind
  readonly text: string
}

/** A request without an answer yet. */
interface Asked {
  readonly facts: FrameFacts
  readonly attempt: Attempt | undefined
  /** Whether FindCoordinator asks for a group or a transaction. */
  readonly keyType: number
}

const NOTHING: readonly Note[] = []

export interface Leader {
  readonly node: number
  /** The response that first named it. */
  readonly since: number
}

const partitionId = (topic: number, partition: number): number => topic * 2 ** 24 + partition

export class ConversationNotes {
  readonly rebalances: Rebalances
  /** Of the frame that was taken last. `topicOf` names the topics in them. */
  readonly details: FrameDetails
  readonly topicOf: FactReader['topicOf']
  readonly topicName: FactReader['topicName']
  /** If the request that was taken last is a retry: what the attempt before it got. */
  retryCause: RetryCause | undefined
  readonly #list: FrameList
  readonly #reader: FactReader
  readonly #sessions: FetchSessions
  readonly #notes = new Map<number, readonly Note[]>()
  #newestNoted = -1
  readonly #asked = new ShortLived<Asked>()
  readonly #retries: Retries
  readonly #leaders = new Map<number, Leader>()
  readonly #partitionCounts = new Map<number, number>()
  readonly #coordinators = new Map<string, string>()
  /** By topic. */
  readonly #transactions = new Map<string, { readonly id: string; readonly time: number }>()

  constructor(list: FrameList) {
    this.#list = list
    this.#reader = new FactReader(list)
    this.rebalances = new Rebalances(list)
    this.#sessions = new FetchSessions(list, this.#reader)
    this.details = this.#reader.details
    this.topicOf = this.#reader.topicOf
    this.topicName = this.#reader.topicName
    this.#retries = new Retries(list, this.details)
  }

  /** By topic id. */
  get topicNames(): ReadonlyMap<string, string> {
    return this.#reader.topicNames
  }

  leaderOf(topic: number, partition: number): Leader | undefined {
    return this.#leaders.get(partitionId(topic, partition))
  }

  /** 0 without a Metadata response for the topic. */
  partitionCount(topic: number): number {
    return this.#partitionCounts.get(topic) ?? 0
  }

  /** What is noted of an exchange; `frame` is its request, or a response without one. */
  of(frame: number): readonly Note[] {
    return frame > this.#newestNoted ? NOTHING : (this.#notes.get(frame) ?? NOTHING)
  }

  /** Discards the notes so far, for callers that never look back. */
  clear(): void {
    if (this.#notes.size > 0) this.#notes.clear()
  }

  /** Takes the next frame of the list, and returns what it is about. */
  take(index: number, bytes: Uint8Array, gaps?: readonly Gap[]): FrameFacts {
    const list = this.#list
    learnSecrets(list, index, bytes)
    const read = this.#reader.read(index, bytes, gaps)
    const apiKey = list.apiKey(index)
    this.retryCause = undefined
    if (apiKey < 0) return read
    const request = list.isResponse(index) ? list.partner(index) : index
    if (request < 0) return read
    const facts = apiKey === API.Fetch ? this.#takeFetch(index, request, read) : read
    if (index === request) this.#takeRequest(index, facts, bytes)
    else this.#takeResponse(request, facts)
    const rebalance = this.rebalances.take(index, facts, bytes)
    if (rebalance !== undefined) this.#add(request, 'rebalance', rebalance)
    return facts
  }

  #takeFetch(index: number, request: number, facts: FrameFacts): FrameFacts {
    const { facts: whole, note } = this.#sessions.take(index, request, facts)
    if (note !== undefined) this.#add(request, 'session', note)
    return whole
  }

  #takeRequest(index: number, facts: FrameFacts, bytes: Uint8Array): void {
    this.#followTransaction(index, facts)
    if (facts.isOneWay) return
    const attempt = this.#retries.takeRequest(index, bytes)
    this.#asked.set(index, { facts, attempt, keyType: this.details.keyType })
    const cause = (this.retryCause = attempt?.cause)
    if (cause) this.#add(index, 'retry', `Retry after ${cause === 'no response' ? cause : cause.name}`)
  }

  /** Remembers which transaction has written to a topic and has not ended. */
  #followTransaction(request: number, { groups: [id], topics }: FrameFacts): void {
    const apiKey = this.#list.apiKey(request)
    if (id === undefined) return
    if (apiKey === API.EndTxn)
      for (const [topic, open] of this.#transactions) if (open.id === id) this.#transactions.delete(topic)
    if (apiKey === API.Produce || apiKey === API.AddPartitionsToTxn)
      for (const topic of topics)
        if (!this.#transactions.has(topic)) this.#transactions.set(topic, { id, time: this.#list.time(request) })
  }

  /** The transaction that has written to one of the topics and has not ended, if the conversation has its begin. */
  #openOn(topics: readonly string[]): string {
    const topic = topics.find((name) => this.#transactions.has(name))
    const open = this.#transactions.get(topic ?? '')
    return open
      ? `: transaction ${open.id} began at ${(open.time / 1e6).toFixed(3)} s and is still open`
      : ' until a transaction ends'
  }

  #takeResponse(request: number, facts: FrameFacts): void {
    const asked = this.#asked.get(request)
    this.#asked.delete(request)
    if (asked) {
      if (asked.attempt) this.#retries.takeResponse(request, asked.attempt, facts)
      if (facts.openOffsets > 0 && asked.facts.isReadCommitted)
        this.#add(
          request,
          'transaction',
          `${formatCount(facts.openOffsets, 'offset is', 'offsets are')} held back${this.#openOn(asked.facts.topics)}`,
        )
    }
    this.#takeLeaders(request)
    if (this.#list.apiKey(request) !== API.FindCoordinator) return
    const groups = facts.groups.length > 0 ? facts.groups : (asked?.facts.groups ?? [])
    if (groups.length !== facts.brokers.length) return
    for (const [i, group] of groups.entries()) {
      const broker = facts.brokers[i]!
      const key = `${String(asked?.keyType)} ${group}`
      const before = this.#coordinators.get(key)
      // By node id, because each listener of a broker has another address.
      if (before !== undefined && parseInt(before, 10) !== parseInt(broker, 10))
        this.#add(request, 'coordinator', `The coordinator of ${group} moved from broker ${before} to ${broker}`)
      remember(this.#coordinators, key, broker)
    }
  }

  #takeLeaders(request: number): void {
    const { leaders } = this.#reader.details
    let first = ''
    let count = 0
    for (let at = 0; at < leaders.length; at += 3) {
      const [topic, partition, leader] = [leaders[at]!, leaders[at + 1]!, leaders[at + 2]!]
      const before = this.leaderOf(topic, partition)?.node
      if (partition >= this.partitionCount(topic) && this.#list.apiKey(request) === API.Metadata)
        this.#partitionCounts.set(topic, partition + 1)
      if (before === leader) continue
      this.#leaders.set(partitionId(topic, partition), { node: leader, since: this.#list.partner(request) })
      if (before === undefined) continue
      if (count++ === 0)
        first = `The leader of ${this.#reader.topicOf(topic)}-${String(partition)} moved from broker ${String(before)} to ${String(leader)}`
    }
    if (count > 0) this.#add(request, 'leader', count === 1 ? first : `${first}; ${String(count - 1)} more changed`)
  }

  #add(request: number, kind: NoteKind, text: string): void {
    const notes = this.of(request)
    if (!notes.some((note) => note.kind === kind)) this.#notes.set(request, [...notes, { kind, text }])
    this.#newestNoted = Math.max(this.#newestNoted, request)
    if (this.#list.first === 0) return
    // They are about in the order of their frames.
    for (const oldest of this.#notes.keys()) {
      if (oldest >= this.#list.first) break
      this.#notes.delete(oldest)
    }
  }
}
