/**
 * How the transactions of batches ended. Only the broker decides that: by accepting an EndTxn or InitProducerId, by a marker,
 * or by the list in a Fetch response (KIP-98). Frames can be learned twice, because a look-ahead runs beside the main pass.
 */
import { API } from '../../catalog/api-keys.ts'
import { ShortLivedMap } from '../../conversation/bounded-collections.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { baseOffsetOfFile } from '../../conversation/listed-spec.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Connection } from '../../net/byte-stream.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { type Long, longAt } from '../../bytes/numbers.ts'
import { addToLong, type Batch, listBatches, listRecords } from '../../records/walk-records.ts'
import { Clusters } from './clusters.ts'
import { PartitionEndings } from './partition-endings.ts'
import { type Decision, type EndAttempt, mayHideEnd, ProducerEndings, type Sending } from './producer-endings.ts'
import type { PartitionData, ScannedFrame } from './scan-frame.ts'
import type { TopicIndex } from './topic-index.ts'

/** Two kinds of unknown: `open` has no sign of an end so far, and `unproven` has one that proves nothing. */
export type TransactionState = Decision | 'open' | 'unproven'

export interface PlacedFrame {
  /** Its index in the conversation. */
  readonly index: FrameIndex
  readonly spec: FrameSpec
  /** Undefined for a frame on its own. */
  readonly list?: FrameList | undefined
}

/** By the type in the key of a control record. */
const CONTROL_TYPES = [
  'abort',
  'commit',
  'leader-change',
  'snapshot-header',
  'snapshot-footer',
  'kraft-version',
  'kraft-voters',
]

export const controlTypeOf = (key: Uint8Array | null): string => CONTROL_TYPES[key?.[3] ?? -1] ?? 'unknown'

const FIRST_END_TXN_WITH_OWN_EPOCH = 5

const connectionOf = ({ list, index }: PlacedFrame): Connection | undefined => list?.connections[list.connection(index)]

const endOf = (batch: BatchCursor): Long => addToLong(longAt(batch.bytes, batch.start), batch.lastOffsetDelta + 1)

export class TransactionEndings {
  /** Grows when a frame says more about a producer of which an outcome was given as unknown. */
  lateEndings = 0
  /** Whether any frame so far has a batch of a transaction. */
  hasTransactions = false
  readonly #clusters = new Clusters()
  /** By cluster and producer id. */
  readonly #producers = new Map<string, ProducerEndings>()
  /** By cluster, topic and partition. */
  readonly #partitions = new Map<string, PartitionEndings>()
  /** By their frames: the requests that await a response. */
  readonly #endRequests = new ShortLivedMap<{ readonly producerId: Long; readonly attempt: EndAttempt }>()
  readonly #committedReads = new ShortLivedMap<true>()
  /** For each segment: where its latest batch ends. Undefined after bytes that could not be read. */
  readonly #segments = new WeakMap<Connection, { readonly partition: PartitionEndings; end: Long | undefined }>()
  /** The ids of those producers. */
  readonly #unknown = new Set<Long>()
  readonly #batches = new BatchCursor()

  constructor(private readonly topics: TopicIndex) {}

  learn(frame: PlacedFrame, scanned: ScannedFrame): void {
    const { apiKey, clusterId, partitions } = scanned
    const connection = connectionOf(frame)
    const isResponse = frame.spec.side === 'response'
    if (apiKey === API.Metadata) {
      if (connection && clusterId !== undefined && scanned.isComplete)
        this.#clusters.learn(connection, clusterId, scanned.addresses ?? [])
    } else if (apiKey === API.EndTxn && isResponse) this.#learnAnswer(frame, scanned)
    else if (apiKey === API.EndTxn || apiKey === API.InitProducerId) this.#learnAttempt(frame, scanned)
    else if (apiKey === API.Produce) for (const data of partitions) this.#learnSent(frame, data)
    else if (apiKey === API.Fetch && !isResponse) {
      if (scanned.isReadCommitted === true) this.#committedReads.set(frame.index, true)
    } else if (apiKey >= 0) this.#learnFetched(frame, scanned)
    else this.#learnSegment(frame, partitions[0]!)
  }

  /** Undefined for a batch outside a transaction, and for a marker. `offset` is null if the broker has assigned none. */
  stateOf(frame: PlacedFrame, data: PartitionData, batch: Batch, offset: Long | null): TransactionState | undefined {
    const { transaction: producerId } = batch
    if (producerId === undefined || batch.isControl) return undefined
    const header = this.#batches.open(batch.bytes, 0, batch.bytes.length)
    header.next()
    const partitions = this.#listPartitions(frame, data)
    let hasSign = false
    // The log comes first: an EndTxn on a connection that was not captured makes a later one seem to decide.
    if (offset !== null)
      for (const partition of partitions) {
        const decision = partition.decide(producerId, offset, addToLong(offset, header.lastOffsetDelta + 1))
        if (decision) return decision
        hasSign ||= partition.producers.get(producerId)?.markerAfter(offset) !== undefined
      }
    const endings = this.#producers.get(this.#producerKey(frame, producerId))
    const findSending = ({ producers }: PartitionEndings): Sending | [] =>
      producers.get(producerId)?.findSending(header.producerEpoch, header.baseSequence) ?? []
    const sendings = frame.spec.apiKey === API.Produce ? [toSending(frame, header)] : partitions.flatMap(findSending)
    for (const sending of sendings) {
      const decision = endings?.decide(sending)
      if (decision) return decision
      hasSign ||= endings?.hasAnswer(sending.frame) === true
    }
    this.#unknown.add(producerId)
    return hasSign ? 'unproven' : 'open'
  }

  dropBefore(first: FrameIndex): void {
    for (const partition of this.#partitions.values()) partition.dropBefore(first)
    for (const [key, endings] of this.#producers) {
      endings.dropBefore(first)
      if (endings.isEmpty) this.#producers.delete(key)
    }
  }

  #learnAttempt(frame: PlacedFrame, scanned: ScannedFrame): void {
    const { index, list, spec } = frame
    const {
      apiKey,
      producerId = -1,
      producerEpoch: epoch = -1,
      committed,
      errorCode = 0,
      keptProducerId = -1,
    } = scanned
    const isInit = apiKey === API.InitProducerId
    // Epoch 0 is that of a new producer id, and two-phase commit can keep the open transaction (KIP-939).
    const endsNothing = isInit ? errorCode !== 0 || epoch < 1 || keptProducerId >= 0 : committed === undefined
    if (producerId < 0 || endsNothing || !scanned.isComplete) return
    const own = connectionOf(frame)
    const key = this.#producerKey(frame, producerId)
    if (!this.#producers.has(key)) this.#producers.set(key, new ProducerEndings())
    const hasGaps = ({ clientId, gaps }: Connection): boolean => clientId === own?.clientId && gaps !== undefined
    // A restarted producer has other connections than its predecessor, and a saved part can lack those altogether.
    const listPredecessors = (): EndAttempt['connections'] => [
      ...(list?.connections.filter(hasGaps) ?? []),
      ...(list?.omitted.filter(mayHideEnd).map((gap) => ({ omitted: [gap] })) ?? []),
    ]
    const attempt = this.#producers.get(key)!.add({
      frame: index,
      time: list?.time(index) ?? 0,
      wanted: isInit ? undefined : committed === true ? 'committed' : 'aborted',
      epoch,
      namesTransaction: !isInit && (spec.version ?? 0) >= FIRST_END_TXN_WITH_OWN_EPOCH,
      connections: isInit ? listPredecessors() : own ? [own] : [],
      answer: isInit ? 'accepted' : undefined,
    })
    if (isInit) this.#noteNews(producerId)
    else this.#endRequests.set(index, { producerId, attempt })
  }

  #learnAnswer({ list, index }: PlacedFrame, { errorCode, isComplete }: ScannedFrame): void {
    const request = list?.partner(index) ?? -1
    const asked = this.#endRequests.get(request)
    this.#endRequests.delete(request)
    if (!asked || !isComplete) return
    asked.attempt.answer = errorCode === 0 ? 'accepted' : 'refused'
    this.#noteNews(asked.producerId)
  }

  #learnSent(frame: PlacedFrame, data: PartitionData): void {
    for (const batch = this.#open(data); batch.next();) {
      if (!batch.isTransactional) continue
      this.hasTransactions = true
      const { producerId, baseSequence } = batch
      const endings = this.#producers.get(this.#producerKey(frame, producerId))
      this.#partitionOf(frame, data).of(producerId).addSent(toSending(frame, batch), baseSequence, endings)
    }
  }

  #learnFetched(frame: PlacedFrame, { apiKey, partitions }: ScannedFrame): void {
    const request = frame.list?.partner(frame.index) ?? -1
    const isReadCommitted = this.#committedReads.get(request) === true
    this.#committedReads.delete(request)
    for (const data of partitions) {
      if (!data.records?.length) continue
      const partition = this.#partitionOf(frame, data)
      // A broker leaves out batches that a share consumer must not get.
      this.#learnBatches(frame, partition, data, undefined, apiKey === API.ShareFetch)
      if (isReadCommitted || data.aborted) this.#learnList(frame, partition, data)
    }
  }

  #learnSegment(frame: PlacedFrame, data: PartitionData): void {
    const file = connectionOf(frame)
    let segment = file && this.#segments.get(file)
    if (!segment) {
      segment = { partition: this.#partitionOf(frame, data), end: file && baseOffsetOfFile(file.names[0]) }
      if (file) this.#segments.set(file, segment)
    }
    segment.end = this.#learnBatches(frame, segment.partition, data, segment.end, false)
  }

  /** `end` is the offset after the batch that came directly before, and so is the result. Compaction leaves gaps there. */
  #learnBatches(
    { index: frame }: PlacedFrame,
    partition: PartitionEndings,
    data: PartitionData,
    end: Long | undefined,
    hasGaps: boolean,
  ): Long | undefined {
    let isWhole = false
    for (const batch = this.#open(data); batch.next();) {
      isWhole = !batch.isTruncated
      this.hasTransactions ||= batch.isTransactional
      if (batch.isLegacy || (batch.isControl && !isWhole)) continue
      const offset = longAt(batch.bytes, batch.start)
      const from = hasGaps || end === undefined || end > offset ? offset : end
      end = endOf(batch)
      if (from < end) partition.seen.add(from, end, frame)
      if (!batch.isControl || !batch.isTransactional) continue
      const { producerId } = batch
      const decision = decisionOf(batch)
      if (decision) partition.of(producerId).addMarker({ offset, frame, decision, lostOffsets: data.lostOffsets })
      this.#noteNews(producerId)
    }
    return isWhole ? end : undefined
  }

  /** As a consumer does: a producer's batches are aborted from the listed offset up to its next marker, and the others committed. */
  #learnList({ index }: PlacedFrame, partition: PartitionEndings, data: PartitionData): void {
    const { aborted = [], stableOffset = -1 } = data
    /** By producer id: the first offsets of the listed transactions whose marker has not come. */
    const pending = new Map<Long, Long[]>()
    for (const { producerId, firstOffset } of aborted)
      if (!pending.get(producerId)?.push(firstOffset)) pending.set(producerId, [firstOffset])
    /** By producer id: where its latest batches with one outcome begin. */
    const runs = new Map<Long, { readonly from: Long; readonly decision: Decision }>()
    for (const batch = this.#open(data); batch.next();) {
      if (!batch.isTransactional) continue
      const { producerId } = batch
      const [offset, end] = [longAt(batch.bytes, batch.start), endOf(batch)]
      const listed = pending.get(producerId) ?? []
      const firstOffset = listed.find((first) => first < end)
      if (batch.isControl) {
        if (firstOffset !== undefined) partition.of(producerId).listed.aborted.add(firstOffset, end, index)
        pending.set(
          producerId,
          listed.filter((first) => first >= end),
        )
      } else if (firstOffset !== undefined || stableOffset < 0 || end <= stableOffset) {
        const decision = firstOffset === undefined ? 'committed' : 'aborted'
        const run = runs.get(producerId)
        const from = firstOffset ?? (run?.decision === decision ? run.from : offset)
        runs.set(producerId, { from, decision })
        partition.of(producerId).listed[decision].add(from < offset ? from : offset, end, index)
        this.#noteNews(producerId)
      }
    }
    // The list also has transactions of which this response has no batch.
    for (const { producerId, firstOffset } of aborted) {
      partition.of(producerId).listed.aborted.add(firstOffset, addToLong(firstOffset, 1), index)
      this.#noteNews(producerId)
    }
  }

  #noteNews(producerId: Long): void {
    if (this.#unknown.delete(producerId)) this.lateEndings++
  }

  #open({ records = NO_RECORDS }: PartitionData): BatchCursor {
    return this.#batches.open(records, 0, records.length)
  }

  #producerKey(frame: PlacedFrame, producerId: Long): string {
    return `${this.#clusters.of(connectionOf(frame))} ${producerId}`
  }

  #partitionKey(frame: PlacedFrame, topic: string, { partition }: PartitionData): string {
    return `${this.#clusters.of(connectionOf(frame))} ${topic} ${partition ?? ''}`
  }

  #partitionOf(frame: PlacedFrame, data: PartitionData): PartitionEndings {
    const key = this.#partitionKey(frame, data.log ?? data.topic.name ?? data.topic.id ?? '', data)
    let partition = this.#partitions.get(key)
    if (!partition) this.#partitions.set(key, (partition = new PartitionEndings()))
    return partition
  }

  /** Some frames name a topic and others have its id, whose name can come later. */
  #listPartitions(frame: PlacedFrame, data: PartitionData): PartitionEndings[] {
    const { name = '', id } = data.topic
    const texts =
      data.log !== undefined
        ? [data.log]
        : id === undefined
          ? [name, ...this.topics.idsOf(name)]
          : [id, this.topics.nameOf(id)]
    return texts.flatMap((text) => this.#partitions.get(this.#partitionKey(frame, text, data)) ?? [])
  }
}

const NO_RECORDS = new Uint8Array(0)

const toSending = ({ index, list }: PlacedFrame, { producerEpoch }: BatchCursor): Sending => ({
  frame: index,
  time: list?.time(index) ?? 0,
  epoch: producerEpoch,
})

function decisionOf({ bytes, start, size }: BatchCursor): Decision | undefined {
  const [batch] = listBatches(bytes.subarray(start, start + size))
  const [record] = listRecords(batch!)
  const type = controlTypeOf(record?.key ?? null)
  return type === 'commit' ? 'committed' : type === 'abort' ? 'aborted' : undefined
}
