/**
 * The parts of the model that only the state panel needs, and the subjects that each frame concerns. They run only
 * where history is kept, after the other parts have seen the frame.
 */
import { toLong } from '../../bytes/numbers.ts'
import { bisect } from '../../bytes/bisect.ts'
import { API } from '../../catalog/api-keys.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import { METADATA_TOPIC, type TopicIndex } from '../facts/topic-index.ts'
import { TransactionEndings } from '../facts/transaction-endings.ts'
import type { Brokers } from './brokers.ts'
import { Logs } from './logs.ts'
import { Observed } from './observed.ts'
import type { Partition, Partitions } from './partitions.ts'
import { type Producer, Producers } from './producers.ts'
import { Quorum } from './quorum.ts'
import { type LoggedTransaction, Replicated } from './replicated.ts'
import type { SeenFrame } from './seen-frame.ts'
import { type SharePartition, Shares } from './shares.ts'
import { type Markers, type Transaction, type Transactions } from './transactions.ts'
import { traitsOf } from '../api-traits.ts'

/** What the state panel can show, and a frame can be about. A string is the name of a group. */
export type StateSubject = string | Partition | Producer | Transaction | LoggedTransaction | Quorum | SharePartition

/** Limits for the subjects of one frame. The partitions that it has changed come first. */
export const MAX_PARTITIONS = 8
const MAX_SUBJECTS = 24

export class StateHistory {
  readonly logs: Logs
  readonly endings: TransactionEndings
  readonly replicated: Replicated
  readonly producers: Producers
  readonly quorum = new Quorum()
  readonly #shares: Shares
  /** Parallel arrays, in frame order: `#frames[i]` concerns `#subjects[i]`. */
  readonly #frames: number[] = []
  readonly #subjects: StateSubject[] = []
  #frame = -1
  #frameStart = 0

  constructor(
    private readonly partitions: Partitions,
    private readonly transactions: Transactions,
    private readonly brokers: Brokers,
    topics: TopicIndex,
  ) {
    this.endings = new TransactionEndings(topics)
    this.logs = new Logs(partitions)
    this.producers = new Producers(partitions.clusters)
    this.replicated = new Replicated(partitions)
    this.#shares = new Shares(partitions)
  }

  subjectsOf(frame: number): StateSubject[] {
    return this.#subjects.slice(this.#countUpTo(frame - 1), this.#countUpTo(frame))
  }

  /** The distinct subjects among the last `count` up to a frame, newest first. */
  recentSubjects(frame: number, count: number): StateSubject[] {
    const end = this.#countUpTo(frame)
    return [...new Set(this.#subjects.slice(Math.max(0, end - count), end).reverse())]
  }

  dropBefore(frame: number): void {
    const count = this.#countUpTo(frame - 1)
    this.#frames.splice(0, count)
    this.#subjects.splice(0, count)
    this.endings.dropBefore(frame)
  }

  /** Consumes a frame that is not a known message. Only a segment's batches and a broker's text files matter. */
  takeStored(frame: SeenFrame): void {
    const kind = frame.list.kind(frame.index)
    if (kind === 'record-batch') this.logs.takeSegment(frame)
    else if (kind === 'text-file') this.logs.takeTextFile(frame)
  }

  takeMessage(frame: SeenFrame): void {
    const { apiKey, index, request, asked, session } = frame
    const isResponse = index !== request
    // These include transactional ids: TxnOffsetCommit names its transaction first, and its group last.
    const names = asked?.facts.groups ?? []
    this.#frame = index
    this.#frameStart = this.#subjects.length
    if (traitsOf(apiKey).groupProtocol) this.#addSubject(names[0])
    else if (traitsOf(apiKey).hasGroupOffsets) this.#addSubject(names.at(-1))
    if (apiKey === API.Produce) this.#handleProduce(frame)
    else if (traitsOf(apiKey).concerns === 'transaction') this.#handleTransaction(frame)
    else if (traitsOf(apiKey).concerns === 'quorum') {
      if (isResponse) this.quorum.takeResponse(frame, this.brokers.nodeAt(session.listener))
      else this.quorum.takeRequest(frame)
      this.#addSubject(this.quorum)
    } else if (traitsOf(apiKey).concerns === 'shares')
      for (const share of isResponse ? this.#shares.takeResponse(frame) : this.#shares.takeRequest(frame))
        this.#addSubject(share)
    const isFetch = apiKey === API.Fetch || apiKey === API.ShareFetch
    if (isFetch && isResponse) this.logs.takeFetched(frame)
    this.#handleRows(frame)
    if (isFetch && !isResponse) this.#addSubject(session.party.group)
  }

  /** Goes through the partitions that a frame names: records their epochs, and adds them as subjects. */
  #handleRows(frame: SeenFrame): void {
    const { apiKey, index, request, details } = frame
    const isResponse = index !== request
    let unchanged: Partition[] | undefined
    let count = 0
    for (const row of details.rows) {
      const partition = this.partitions.find(row.topic, row.partition)
      if (!partition) continue
      if (isResponse && row.leaderEpoch >= 0 && row.leaderEpoch === partition.leaderEpoch) {
        const field = apiKey === API.Produce || apiKey === API.Fetch ? 'CurrentLeader.LeaderEpoch' : 'LeaderEpoch'
        ;(partition.leaderEpochs ??= new Observed()).set(row.leaderEpoch, frame, field, row)
      }
      if (isResponse && apiKey === API.Fetch) this.#handleFetchedRow(frame, partition, row)
      const { leader, isr, highWatermark, lastStableOffset } = partition
      const latest = Math.max(leader.frame, isr.frame, highWatermark.frame, lastStableOffset.frame)
      if (latest === index || row.records > 0 || row.error !== 0) {
        if (count++ < MAX_PARTITIONS) this.#addSubject(partition)
      } else if ((unchanged ??= []).length < MAX_PARTITIONS) unchanged.push(partition)
    }
    for (const partition of unchanged ?? []) if (count++ < MAX_PARTITIONS) this.#addSubject(partition)
  }

  #handleFetchedRow(frame: SeenFrame, partition: Partition, row: PartitionRow): void {
    const node = frame.asked?.replicaId ?? -1
    if (node >= 0 && row.error === 0 && row.highWatermark >= 0) {
      const all = (partition.followerWatermarks ??= new Map<number, Observed<number>>())
      if (!all.has(node)) all.set(node, new Observed())
      all.get(node)!.set(row.highWatermark, frame, 'HighWatermark', row)
    }
    if (partition.topic.name === METADATA_TOPIC && this.quorum.takeFetched(frame, row)) this.#addSubject(this.quorum)
    if (row.records > 0) for (const subject of this.replicated.take(frame, partition, row)) this.#addSubject(subject)
  }

  #handleProduce(frame: SeenFrame): void {
    const { asked, index, request, details } = frame
    const writes = asked?.writes ?? []
    const results = writes.length > 1 ? new Map(details.rows.map((row) => [this.partitions.of(row), row])) : undefined
    for (const write of writes) {
      const row = results ? results.get(write.partition) : details.rows[0]
      if (index === request) this.#addSubject(write.producerId < 0 ? undefined : this.producers.takeSent(frame, write))
      else if (row) {
        this.#addSubject(this.producers.takeResult(frame, write, row))
        if (write.outcome === 'stored') this.logs.takeStored(frame, write, row.offset)
      }
    }
  }

  #handleTransaction(frame: SeenFrame): void {
    const { apiKey, asked, index, request, facts } = frame
    const isDone = index !== request && facts.errors.length === 0
    const { markers = [] } = (asked?.body ?? {}) as Partial<Markers>
    const names = asked?.facts.groups ?? []
    for (const name of apiKey === API.AddPartitionsToTxn ? names : names.slice(0, 1))
      this.#addSubject(this.transactions.all.get(name))
    for (const marker of markers) {
      this.#addSubject(this.transactions.byProducerId.get(toLong(marker.producerId)))
      for (const { name, partitionIndexes } of marker.topics)
        for (const partition of partitionIndexes)
          this.#addSubject(this.partitions.named(name, partition, this.partitions.clusters.current))
    }
    const isEndTxn = apiKey === API.EndTxn && asked?.body !== undefined
    if (isDone && (isEndTxn || apiKey === API.InitProducerId)) this.#addSubject(this.producers.takeEpoch(frame))
  }

  #addSubject(subject: StateSubject | undefined): void {
    const subjects = this.#subjects
    if (subject === undefined || subjects.length - this.#frameStart >= MAX_SUBJECTS) return
    if (subjects.includes(subject, this.#frameStart)) return
    subjects.push(subject)
    this.#frames.push(this.#frame)
  }

  /** The number of entries in `#frames` up to and including this frame. */
  #countUpTo(frame: number): number {
    return bisect(0, this.#frames.length, (i) => this.#frames[i]! <= frame)
  }
}
