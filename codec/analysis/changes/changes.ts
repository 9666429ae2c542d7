/**
 * What each frame changes, and which partitions it names. The model has one high watermark for a partition, but a diagram also
 * shows when each fetcher learns it, so fetches are compared with the previous one on their connection.
 */
import { toLong } from '../../bytes/numbers.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { API } from '../../catalog/api-keys.ts'
import { Ints } from '../../conversation/ints.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { BATCH_HEADER } from '../../records/value.ts'
import { forEachKey } from '../../records/walk-records.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import { type ClusterModel, isKnownMessage } from '../model/model.ts'
import { type Client } from '../model/parties.ts'
import type { Partition } from '../model/partitions.ts'
import { mixHash } from '../model/retries.ts'
import type { SeenFrame } from '../model/seen-frame.ts'
import { Memberships } from './memberships.ts'
import { traitsOf } from '../api-traits.ts'

/** The kind of routine traffic that a diagram can fold an API into. */
export function foldKindOf(apiKey: number): 'heartbeats' | 'polls' | 'handshakes' | undefined {
  const { isHeartbeat, responds, isTelemetry } = traitsOf(apiKey)
  if (isHeartbeat) return 'heartbeats'
  if (responds === 'when-records-arrive') return 'polls'
  return isTelemetry || apiKey === API.ApiVersions || apiKey === API.Metadata ? 'handshakes' : undefined
}

// Flags of a frame.
/** The frame has no news for its receiver. */
export const QUIET = 1
/** A request with the same body as the client's previous one of this API; a response that changes nothing in the model. */
export const SAME = 2
/** A Fetch request that names all its partitions (KIP-227). */
export const FULL_FETCH = 4
/** A BrokerHeartbeat that requests a shutdown. */
export const SHUTDOWN = 8
const FLAG_BITS = 4

/** How a frame names a subject. */
export const NAMED = 0
export const CHANGED = 1
export const FORGOTTEN = 2
export type Mention = typeof NAMED | typeof CHANGED | typeof FORGOTTEN

/** A partition, or a group or transactional id that the facts of the frame lack. */
export type MentionedSubject = Partition | string

/** The latest offsets that were fetched or returned for a partition on one connection. */
interface Fetched {
  offset: number
  highWatermark: number
  stableOffset: number
}

/** The fields of heartbeats that are null unless they have changed. */
const CHANGE_FIELDS = ['topicPartitions', 'subscribedTopicNames', 'subscribedTopicRegex', 'assignment', 'activeTasks']
const BROKER_STATE_FIELDS = ['wantFence', 'wantShutDown', 'isFenced', 'shouldShutDown']
/** A key of `__transaction_state` has a version and a length before the transactional id. */
const KEY_PREFIX_BYTES = 4

export class FrameChanges {
  readonly memberships = new Memberships()
  /** For each frame: its flags, and above them how many mentions it has. */
  readonly #flags = new Ints()
  /** For each frame: the index of its first mention, dropped ones included. It may wrap around. */
  readonly #starts = new Ints()
  /** The index of a subject, times 4, plus how it is named. */
  readonly #mentions = new Ints()
  readonly #subjects: MentionedSubject[] = []
  readonly #indices = new Map<MentionedSubject, number>()
  readonly #fetched: (Map<Partition, Fetched> | undefined)[] = []
  /** By API and side: a hash of what the client has last sent or received. */
  readonly #last = new WeakMap<Client, number[]>()
  readonly #batches = new BatchCursor()
  #first = 0
  #droppedMentions = 0

  constructor(private readonly model: ClusterModel) {}

  /** Adds the frame that the model has just consumed. */
  add(frame: SeenFrame): void {
    if (this.#flags.length === 0) this.#first = frame.index
    const start = this.#mentions.length
    this.#starts.push(start + this.#droppedMentions)
    const flags = isKnownMessage(frame) ? this.#judge(frame) : 0
    const isSound = frame.facts.errors.length === 0 && !frame.facts.isMalformed && frame.list.isComplete(frame.index)
    this.#flags.push((isSound ? flags : flags & ~QUIET) | ((this.#mentions.length - start) << FLAG_BITS))
  }

  has(frame: number, flag: number): boolean {
    const at = frame - this.#first
    return at >= 0 && at < this.#flags.length && (this.#flags.at(at) & flag) !== 0
  }

  /** Visits the subjects that a frame names, and returns their number. */
  forEachMention(frame: number, visit: (subject: MentionedSubject, how: Mention) => void): number {
    const at = frame - this.#first
    if (at < 0 || at >= this.#flags.length) return 0
    const start = (this.#starts.at(at) - this.#droppedMentions) | 0
    const count = this.#flags.at(at) >> FLAG_BITS
    for (let i = start; i < start + count; i++)
      visit(this.#subjects[this.#mentions.at(i) >> 2]!, (this.#mentions.at(i) & 3) as Mention)
    return count
  }

  dropBefore(frame: number): void {
    const count = Math.min(frame - this.#first, this.#flags.length)
    if (count <= 0) return
    const mentions =
      count < this.#starts.length ? (this.#starts.at(count) - this.#droppedMentions) | 0 : this.#mentions.length
    this.#mentions.drop(mentions)
    this.#droppedMentions += mentions
    this.#flags.drop(count)
    this.#starts.drop(count)
    this.#first += count
  }

  #judge(frame: SeenFrame): number {
    const { apiKey, index, details } = frame
    const isRequest = index === frame.request
    const isSame = isRequest ? this.#isRepeated(frame, details.bodyHash) : frame.history?.lastChange !== index
    const same = isSame ? SAME : 0
    if (apiKey === API.Fetch || apiKey === API.ShareFetch)
      return same | (isRequest ? this.#judgeFetchRequest(frame) : this.#judgeFetchResponse(frame))
    if (traitsOf(apiKey).groupProtocol) this.memberships.addGroupFrame(frame)
    if (apiKey === API.WriteTxnMarkers && isRequest) this.#mentionMarkers(frame)
    if (traitsOf(apiKey).hidesGroupId && isRequest)
      this.#mention(bodyOf<{ groupId: string }>(frame).groupId ?? '', NAMED)
    for (const row of details.rows) this.#mention(this.model.partitions.of(row), NAMED)
    const kind = foldKindOf(apiKey)
    if (kind === undefined) return same
    if (apiKey === API.BrokerHeartbeat) return this.#judgeBrokerHeartbeat(frame)
    const isQuiet =
      kind === 'heartbeats'
        ? frame.history?.lastChange !== index && (apiKey === API.Heartbeat || !hasNews(frame))
        : isRequest || apiKey !== API.Metadata || this.#isKnown(frame)
    return same | (isQuiet ? QUIET : 0)
  }

  #isRepeated({ session, apiKey, index, request }: SeenFrame, hash: number, side = Number(index !== request)): boolean {
    let last = this.#last.get(session.party)
    if (!last) this.#last.set(session.party, (last = []))
    const at = 3 * apiKey + side
    const isRepeated = last[at] === hash
    last[at] = hash
    return isRepeated
  }

  /** Whether the client has had this Metadata response before. */
  #isKnown(frame: SeenFrame): boolean {
    let hash = frame.facts.brokers.length
    // Brokers list topics in any order.
    for (const { topic, partition, leader = -1, isr } of frame.details.rows)
      hash = (hash + mixHash(mixHash(mixHash(topic + 1, partition), leader), isr?.length ?? 0)) | 0
    return this.#isRepeated(frame, hash)
  }

  #judgeBrokerHeartbeat(frame: SeenFrame): number {
    const body = bodyOf<Record<string, boolean>>(frame)
    const state = BROKER_STATE_FIELDS.reduce((bits, name) => 2 * bits + Number(body[name] === true), 0)
    const isKnown = this.#isRepeated(frame, state, frame.index === frame.request ? 2 : 1)
    return (isKnown ? QUIET : 0) | (body.wantShutDown === true ? SHUTDOWN : 0)
  }

  #judgeFetchRequest(frame: SeenFrame): number {
    const { rows, forgotten, sessionEpoch } = frame.details
    const isShared = frame.apiKey === API.ShareFetch
    let isQuiet = forgotten.length === 0
    for (const row of rows) {
      const partition = this.model.partitions.of(row)
      const fetched = this.#fetchedOn(frame, partition)
      // A ShareFetch request names a partition to add it, or to acknowledge records.
      const isNew = isShared || fetched.offset !== row.offset
      fetched.offset = row.offset
      isQuiet &&= !isNew
      this.#mention(partition, isNew ? CHANGED : NAMED)
    }
    for (let at = 0; at < forgotten.length; at += 2) {
      const partition = this.model.partitions.find(forgotten[at]!, forgotten[at + 1]!)
      if (partition) this.#mention(partition, FORGOTTEN)
    }
    if (frame.details.replicaId < 0) this.memberships.addFetch(frame, this.model)
    return (isQuiet ? QUIET : 0) | (!isShared && sessionEpoch <= 0 ? FULL_FETCH : 0)
  }

  #judgeFetchResponse(frame: SeenFrame): number {
    let isQuiet = true
    for (const row of frame.details.rows) {
      const partition = this.model.partitions.of(row)
      const fetched = this.#fetchedOn(frame, partition)
      const hasMoved = fetched.highWatermark !== row.highWatermark || fetched.stableOffset !== row.stableOffset
      const isNew = hasMoved || row.end > row.start || row.error !== 0
      fetched.highWatermark = row.highWatermark
      fetched.stableOffset = row.stableOffset
      isQuiet &&= !isNew
      this.#mention(partition, isNew ? CHANGED : NAMED)
      if (row.end > row.start && partition.topic.name === '__transaction_state') this.#mentionTransactionLog(frame, row)
    }
    return isQuiet ? QUIET : 0
  }

  #fetchedOn({ session }: SeenFrame, partition: Partition): Fetched {
    const all = (this.#fetched[session.connection.index] ??= new Map<Partition, Fetched>())
    let fetched = all.get(partition)
    if (!fetched) all.set(partition, (fetched = { offset: -1, highWatermark: -1, stableOffset: -1 }))
    return fetched
  }

  /** Markers name their transaction only by its producer id. */
  #mentionMarkers(frame: SeenFrame): void {
    for (const { producerId } of bodyOf<{ markers: { producerId: bigint }[] }>(frame).markers ?? []) {
      const transaction = this.model.transactions.byProducerId.get(toLong(producerId))
      if (transaction) this.#mention(transaction.id, CHANGED)
    }
  }

  /** Followers replicate the coordinator's states. */
  #mentionTransactionLog({ bytes }: SeenFrame, row: PartitionRow): void {
    for (const batch = this.#batches.open(bytes, row.start, row.end); batch.next();) {
      if (batch.isLegacy || batch.isCompressed) continue
      const records = bytes.subarray(batch.start + BATCH_HEADER, Math.min(row.end, batch.start + batch.size))
      forEachKey(records, (start, end) => {
        const id = utf8Decode(records.subarray(start + KEY_PREFIX_BYTES, end))
        if (this.model.transactions.all.has(id)) this.#mention(id, CHANGED)
      })
    }
  }

  #mention(subject: MentionedSubject, how: Mention): void {
    let index = this.#indices.get(subject)
    if (index === undefined) this.#indices.set(subject, (index = this.#subjects.push(subject) - 1))
    this.#mentions.push(4 * index + how)
  }
}

/** Whether the heartbeat of a consumer, share or streams group joins, leaves, or says more than "still here". */
function hasNews(frame: SeenFrame): boolean {
  const body = bodyOf<Record<string, unknown>>(frame)
  return Number(body.memberEpoch) <= 0 || CHANGE_FIELDS.some((name) => (body[name] ?? null) !== null)
}
