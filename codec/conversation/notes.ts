/** What deserves attention in a conversation and needs more than one frame to be seen: retries, changes, rebalances. */
import { FactReader } from './fact-reader.ts'
import type { FrameFacts } from './frame-facts.ts'
import type { FrameList } from './frame-list.ts'
import type { Gap } from './kafka-stream.ts'
import { Rebalances } from './rebalances.ts'
import { remember } from './remember.ts'
import { usualError } from './usual-errors.ts'
import { FetchSessions } from './fetch-sessions.ts'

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
  readonly id: number
  /** Whether FindCoordinator asks for a group or a transaction. */
  readonly keyType: number
}

const NOTHING: readonly Note[] = []
const FETCH = 1
const FIND_COORDINATOR = 10
const PRODUCE = 0
const ADD_PARTITIONS_TO_TXN = 24
const END_TXN = 26
/** They are sent again and again, whatever the answer is. */
const HEARTBEATS = [12, 68, 76, 88]
/** An equal request on another connection within this time can come from another client, in microseconds. */
const SOON = 1_000_000

export class ConversationNotes {
  readonly rebalances: Rebalances
  readonly #list: FrameList
  readonly #reader: FactReader
  readonly #sessions: FetchSessions
  readonly #notes = new Map<number, readonly Note[]>()
  #newestNoted = -1
  readonly #asked = new Map<number, Asked>()
  /** By what is asked for: the newest request without an answer, and the errors of those that failed. */
  readonly #open = new Map<number, number>()
  readonly #failed = new Map<number, string>()
  readonly #clients: number[] = []
  readonly #leaders = new Map<number, number>()
  readonly #coordinators = new Map<string, string>()
  /** By topic. */
  readonly #transactions = new Map<string, { readonly id: string; readonly time: number }>()

  constructor(list: FrameList) {
    this.#list = list
    this.#reader = new FactReader(list)
    this.rebalances = new Rebalances(list)
    this.#sessions = new FetchSessions(list, this.#reader)
  }

  /** What is noted of an exchange; `frame` is its request, or a response without one. */
  of(frame: number): readonly Note[] {
    return frame > this.#newestNoted ? NOTHING : (this.#notes.get(frame) ?? NOTHING)
  }

  /** Takes the next frame of the list, and returns what it is about. */
  take(index: number, bytes: Uint8Array, gaps?: readonly Gap[]): FrameFacts {
    const list = this.#list
    const read = this.#reader.read(index, bytes, gaps)
    const apiKey = list.apiKey(index)
    if (apiKey < 0) return read
    const request = list.isResponse(index) ? list.partner(index) : index
    if (request < 0) return read
    const facts = apiKey === FETCH ? this.#takeFetch(index, request, read) : read
    if (index === request) this.#takeRequest(index, facts)
    else this.#takeResponse(request, facts)
    const rebalance = this.rebalances.take(index, facts)
    if (rebalance !== undefined) this.#add(request, 'rebalance', rebalance)
    return facts
  }

  #takeFetch(index: number, request: number, facts: FrameFacts): FrameFacts {
    const { facts: whole, note } = this.#sessions.take(index, request, facts)
    if (note !== undefined) this.#add(request, 'session', note)
    return whole
  }

  #takeRequest(index: number, facts: FrameFacts): void {
    const list = this.#list
    this.#followTransaction(index, facts)
    if (facts.isOneWay) return
    const id =
      Math.imul(this.#reader.details.bodyHash ^ list.apiKey(index), 0x01000193) ^ this.#clientOf(list.connection(index))
    remember(this.#asked, index, { facts, id, keyType: this.#reader.details.keyType })
    if (HEARTBEATS.includes(list.apiKey(index))) return
    const error = this.#failed.get(id)
    if (error !== undefined) this.#failed.delete(id)
    const earlier = this.#open.get(id)
    if (error !== undefined) this.#add(index, 'retry', `Sent again after ${error}`)
    else if (
      earlier !== undefined &&
      list.partner(earlier) < 0 &&
      list.connection(earlier) !== list.connection(index) &&
      list.time(index) - list.time(earlier) > SOON
    )
      this.#add(index, 'retry', 'Sent again, because the first got no answer')
    remember(this.#open, id, index)
  }

  /** A hash of the client's id and address, without its port: that differs for each connection. */
  #clientOf(connection: number): number {
    const known = this.#clients[connection]
    if (known !== undefined) return known
    const { names, client = 0, clientId = '' } = this.#list.connections[connection]!
    const name = clientId + names[client].slice(0, names[client].lastIndexOf(':'))
    let hash = 0
    for (let at = 0; at < name.length; at++) hash = Math.imul(hash, 31) + name.charCodeAt(at)
    return (this.#clients[connection] = hash)
  }

  /** Remembers which transaction has written to a topic and has not ended. */
  #followTransaction(request: number, { groups: [id], topics }: FrameFacts): void {
    const apiKey = this.#list.apiKey(request)
    if (id === undefined) return
    if (apiKey === END_TXN)
      for (const [topic, open] of this.#transactions) if (open.id === id) this.#transactions.delete(topic)
    if (apiKey === PRODUCE || apiKey === ADD_PARTITIONS_TO_TXN)
      for (const topic of topics)
        if (!this.#transactions.has(topic)) this.#transactions.set(topic, { id, time: this.#list.time(request) })
  }

  /** The transaction that has written to one of the topics and has not ended, if the conversation has its begin. */
  #openOn(topics: readonly string[]): string {
    const topic = topics.find((name) => this.#transactions.has(name))
    const open = this.#transactions.get(topic ?? '')
    return open
      ? `: the transaction ${open.id} began to write at ${(open.time / 1e6).toFixed(3)} s and is still open`
      : ' until a transaction ends'
  }

  #takeResponse(request: number, facts: FrameFacts): void {
    const asked = this.#asked.get(request)
    this.#asked.delete(request)
    if (asked) {
      if (this.#open.get(asked.id) === request) this.#open.delete(asked.id)
      const [error] = facts.errors
      if (error && usualError(this.#list.apiKey(request), error.code) === undefined)
        remember(this.#failed, asked.id, error.name)
      if (facts.openOffsets > 0 && asked.facts.isReadCommitted)
        this.#add(
          request,
          'transaction',
          `${String(facts.openOffsets)} offsets are held back${this.#openOn(asked.facts.topics)}`,
        )
    }
    this.#takeLeaders(request)
    if (this.#list.apiKey(request) !== FIND_COORDINATOR) return
    const groups = facts.groups.length > 0 ? facts.groups : (asked?.facts.groups ?? [])
    if (groups.length !== facts.brokers.length) return
    for (const [i, group] of groups.entries()) {
      const broker = facts.brokers[i]!
      const key = `${String(asked?.keyType)} ${group}`
      const before = this.#coordinators.get(key)
      if (before !== undefined && before !== broker)
        this.#add(request, 'coordinator', `The coordinator of ${group} is now ${broker}, before ${before}`)
      this.#coordinators.set(key, broker)
    }
  }

  #takeLeaders(request: number): void {
    const { leaders } = this.#reader.details
    let first = ''
    let count = 0
    for (let at = 0; at < leaders.length; at += 3) {
      const [topic, partition, leader] = [leaders[at]!, leaders[at + 1]!, leaders[at + 2]!]
      const id = topic * 2 ** 24 + partition
      const before = this.#leaders.get(id)
      if (before === leader) continue
      this.#leaders.set(id, leader)
      if (before === undefined) continue
      if (count++ === 0)
        first = `The leader of ${this.#reader.topicOf(topic)}-${String(partition)} is now ${String(leader)}, before ${String(before)}`
    }
    if (count > 0) this.#add(request, 'leader', count === 1 ? first : `${first}; ${String(count - 1)} more changed`)
  }

  #add(request: number, kind: NoteKind, text: string): void {
    const notes = this.of(request)
    if (!notes.some((note) => note.kind === kind)) this.#notes.set(request, [...notes, { kind, text }])
    this.#newestNoted = Math.max(this.#newestNoted, request)
    // They are about in the order of their frames.
    for (const oldest of this.#notes.keys()) {
      if (oldest >= this.#list.first) break
      this.#notes.delete(oldest)
    }
  }
}
