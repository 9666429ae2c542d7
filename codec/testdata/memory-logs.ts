/** The topic `orders` and the groups of the broker in memory: from the body of a request to that of its response. */
import { crc32c } from '../bytes/crc32c.ts'
import { hasRightChecksum, listBatches, listRecords } from '../records/walk-records.ts'
import type { StructValue } from '../schema/types.ts'

/** The names of a broker's mistakes and settings. */
export type Traits = ReadonlySet<string>

interface Stored {
  readonly bytes: Buffer
  readonly base: number
  readonly end: number
}

const NODE = { nodeId: 1, host: 'localhost', port: 9092 }
const list = (value: unknown): StructValue[] => value as StructValue[]
const recordsOf = (bytes: Uint8Array) =>
  [...listBatches(bytes)].flatMap((batch) => [...listRecords(batch, () => undefined)])

/** Whether a batch of an idempotent producer does not follow the last one of its id and epoch. */
function hasGap(log: readonly Stored[], batch: Buffer): boolean {
  const producerOf = (bytes: Buffer): Buffer => bytes.subarray(43, 53)
  const last = log.findLast(({ bytes }) => producerOf(bytes).equals(producerOf(batch)))?.bytes
  const sequence = batch.readInt32BE(53)
  return sequence !== (last ? last.readInt32BE(53) + last.readInt32BE(57) : 0)
}

const isFenced = (log: readonly Stored[], batch: Buffer): boolean =>
  log.some(
    ({ bytes }) =>
      bytes.readBigInt64BE(43) === batch.readBigInt64BE(43) && bytes.readInt16BE(51) > batch.readInt16BE(51),
  )

export class MemoryLogs {
  readonly partitions: Stored[][] = [[], []]
  /** A batch that another producer appends before each request. */
  foreignBatch: Uint8Array | undefined
  readonly #commits = new Map<string, object>()
  #producerId = 0n

  constructor(private readonly traits: Traits) {}

  append(log: Stored[], batch: Uint8Array): number {
    const { traits } = this
    const bytes = Buffer.from(batch)
    const base = log.at(-1)?.end ?? 0
    const isOpaque = traits.has('counts-batches') || (traits.has('compressed-is-one') && (bytes[22]! & 7) !== 0)
    if (!traits.has('keeps-base-offset')) bytes.writeBigInt64BE(BigInt(base))
    if (bytes.readBigInt64BE(35) === -1n && !traits.has('keeps-max-timestamp')) {
      bytes.writeBigInt64BE(BigInt(Math.max(...recordsOf(bytes).map(({ timestamp }) => Number(timestamp)))), 35)
      bytes.writeUInt32BE(crc32c(bytes, 21, bytes.length), 17)
    }
    log.push({ bytes, base, end: base + (isOpaque ? 1 : bytes.readInt32BE(23) + 1) })
    return base
  }

  isAtEnd({ topics }: StructValue): boolean {
    const [{ topic, partitions }] = list(topics) as [StructValue]
    const isLast = ({ partition, fetchOffset }: StructValue): boolean => {
      const log = this.#logOf(topic, partition)
      return log !== undefined && Number(fetchOffset) === (log.at(-1)?.end ?? 0)
    }
    return !this.foreignBatch && list(partitions).every(isLast)
  }

  respond(api: string, body: StructValue): object | undefined {
    const { traits } = this
    if (this.foreignBatch) this.append(this.partitions[0]!, this.foreignBatch)
    const each = (topics: unknown, inner: string, outer: string, map: (topic: unknown, one: StructValue) => object) =>
      list(topics).map(({ name, topic, [inner]: partitions }) => ({
        ...(name === undefined ? { topic } : { name }),
        [outer]: list(partitions).map((one) => map(name ?? topic, one)),
      }))
    const eachPartition = (map: (topic: unknown, one: StructValue) => object) =>
      each(body.topics, 'partitions', 'partitions', map)
    switch (api) {
      case 'Metadata':
        return this.#metadata(body)
      case 'DescribeTopicPartitions':
        return {
          topics: list(body.topics).map(({ name }) =>
            this.#describe(name, traits.has('no-topic-id') ? {} : { topicId: '3Rprz7eSSfWZMA2bdIxRZg' }),
          ),
        }
      case 'Produce': {
        if (body.acks === 0 && traits.has('drops-acks-0')) return undefined
        const responses = each(body.topicData, 'partitionData', 'partitionResponses', (topic, one) =>
          this.#produce(topic, one),
        )
        return body.acks === 0 && !traits.has('answers-acks-0') ? undefined : { responses }
      }
      case 'Fetch':
        return { responses: eachPartition((topic, one) => this.#fetch(topic, one, body.maxBytes as number)) }
      case 'ListOffsets':
        return { topics: eachPartition((topic, one) => this.#listOffset(topic, one)) }
      case 'InitProducerId':
        return traits.has('no-producer-id') ? { producerId: -1n } : { producerId: this.#producerId++ }
      case 'FindCoordinator':
        if (traits.has('no-coordinator')) return { errorCode: 15 }
        if (traits.has('denies-group')) return { errorCode: 30 }
        return traits.has('coordinator-port') ? { ...NODE, port: 9093 } : NODE
      case 'OffsetCommit':
        return {
          topics: eachPartition((topic, { partitionIndex, committedOffset, committedMetadata }) => {
            if (topic !== 'orders' || Number(partitionIndex) > 1) return { partitionIndex, errorCode: 3 }
            if (!traits.has('forgets-commit'))
              this.#commits.set(JSON.stringify([body.groupId, partitionIndex]), {
                committedOffset,
                metadata: committedMetadata ?? '',
              })
            return { partitionIndex, errorCode: traits.has('members-only') ? 25 : 0 }
          }),
        }
      default: {
        const all = traits.has('null-is-no-offsets') ? [] : [{ name: 'orders', partitionIndexes: [0] }]
        return {
          topics: each(body.topics ?? all, 'partitionIndexes', 'partitions', (_, partitionIndex) => ({
            partitionIndex,
            committedOffset: -1n,
            ...this.#commits.get(JSON.stringify([body.groupId, partitionIndex])),
          })),
        }
      }
    }
  }

  #logOf(topic: unknown, index: unknown): Stored[] | undefined {
    const log = topic === 'orders' ? this.partitions[index as number] : undefined
    if (!log && this.traits.has('any-partition')) return []
    return log && this.traits.has('one-log') ? this.partitions[0] : log
  }

  #describe(name: unknown, more = {}): object {
    const { traits } = this
    if (name !== 'orders' && !traits.has('any-topic')) return { name, errorCode: 3 }
    if (traits.has('denies-topic')) return { name, errorCode: 29 }
    const leaderId = traits.has('other-leader') || traits.has('unlisted-leader') ? 2 : 1
    const partitions = [0, 1].map((partitionIndex) => ({
      partitionIndex,
      leaderId,
      replicaNodes: [leaderId],
      isrNodes: [leaderId],
    }))
    return { name, partitions, ...more }
  }

  #metadata({ topics, includeTopicAuthorizedOperations, includeClusterAuthorizedOperations }: StructValue): object {
    const { traits } = this
    const all = traits.has('null-is-none') ? [] : [{ name: 'orders' }]
    return {
      brokers: [
        { ...NODE, ...(traits.has('wrong-port') && { port: 9093 }) },
        ...(traits.has('other-leader') ? [{ ...NODE, nodeId: 2, port: 9094 }] : []),
      ],
      ...(includeClusterAuthorizedOperations === true && { clusterAuthorizedOperations: 0 }),
      controllerId: traits.has('no-coordinator') ? 2 : 1,
      topics: list(traits.has('empty-is-all') && list(topics ?? []).length === 0 ? all : (topics ?? all)).map(
        ({ name }) =>
          this.#describe(name, includeTopicAuthorizedOperations === true ? { topicAuthorizedOperations: 0 } : {}),
      ),
    }
  }

  #produce(topic: unknown, { index, records }: StructValue): object {
    const { traits } = this
    const [log, bytes] = [this.#logOf(topic, index), Buffer.from(records as Uint8Array)]
    const refuse = (errorCode: number): object => ({ index, errorCode, baseOffset: -1n })
    if (!log) return refuse(3)
    if (traits.has('denies-write')) return refuse(29)
    if (traits.has('size-limit') && bytes.length > 10_000) return refuse(10)
    if (traits.has('plain-crc') || (!traits.has('any-crc') && !hasRightChecksum(bytes, 0, bytes.length)))
      return refuse(2)
    const hasNullKey = recordsOf(bytes).some(({ key }) => key === null)
    if (hasNullKey && traits.has('compacted')) return refuse(87)
    if (hasNullKey && traits.has('null-key-fails')) return refuse(-1)
    if (traits.has('wants-no-epoch') && bytes.readInt32BE(12) !== -1) return refuse(2)
    const hasSequence = traits.has('sequence-without-id') ? bytes.readInt32BE(53) >= 0 : bytes.readBigInt64BE(43) >= 0n
    const earlier = traits.has('stores-retry')
      ? undefined
      : log.find((one) => one.bytes.subarray(8).equals(bytes.subarray(8)))
    if (hasSequence && !earlier && isFenced(log, bytes)) return refuse(47)
    if (hasSequence && !earlier && !traits.has('stores-retry') && hasGap(log, bytes)) return refuse(45)
    const isOlder = bytes.readBigInt64BE(27) < (log.at(-1)?.bytes.readBigInt64BE(27) ?? 0n)
    if (isOlder && !hasSequence && traits.has('wants-later-time')) return refuse(87)
    if (earlier && traits.has('refuses-retry')) return refuse(46)
    const base = earlier?.base ?? this.append(log, bytes)
    return { index, baseOffset: BigInt(base + (traits.has('reports-last-offset') ? bytes.readInt32BE(23) : 0)) }
  }

  #fetch(topic: unknown, { partition, fetchOffset, partitionMaxBytes }: StructValue, maxBytes: number): object {
    const { traits } = this
    const [log, offset] = [this.#logOf(topic, partition), Number(fetchOffset)]
    const refuse = (errorCode: number): object => ({
      partitionIndex: partition,
      errorCode,
      highWatermark: -1n,
      records: new Uint8Array(),
    })
    if (!log) return refuse(3)
    if (traits.has('denies-read')) return refuse(29)
    if (traits.has('fetch-fails')) return refuse(-1)
    const end = log.at(-1)?.end ?? 0
    if (offset < 0) return refuse(1)
    if (offset > end ? !traits.has('any-offset') : offset === end && traits.has('end-is-out'))
      return refuse(traits.has('range-is-unknown') ? -1 : 1)
    if (offset === 0 && end > 0 && traits.has('start-is-out')) return refuse(1)
    const from = traits.has('previous-batch') ? offset - 1 : offset
    const isWanted = (batch: Stored): boolean =>
      traits.has('ignores-offset') || (traits.has('from-base') ? batch.base >= from : batch.end > from)
    let room = traits.has('no-limit') ? Infinity : Math.min(maxBytes, partitionMaxBytes as number)
    const batches = log
      .filter(isWanted)
      .filter(({ bytes }, i) => (room -= bytes.length) >= 0 || (i === 0 && !traits.has('strict-limit')))
    return {
      partitionIndex: partition,
      highWatermark: BigInt(traits.has('low-watermark') ? end - 1 : end),
      lastStableOffset: BigInt(traits.has('no-stable-offset') ? 0 : end),
      records: new Uint8Array(Buffer.concat(batches.map(({ bytes }) => bytes))),
    }
  }

  #listOffset(topic: unknown, { partitionIndex, timestamp }: StructValue): object {
    const { traits } = this
    const [log, time] = [this.#logOf(topic, partitionIndex), Number(timestamp)]
    if (!log) return { partitionIndex, errorCode: 3 }
    if (time === -2 && traits.has('no-start')) return { partitionIndex, offset: -1n }
    if (time === -1 && traits.has('lists-first-log'))
      return { partitionIndex, offset: BigInt(this.partitions[0]!.at(-1)?.end ?? 0) }
    if (time < 0)
      return {
        partitionIndex,
        offset: BigInt(time === (traits.has('swaps-ends') ? -1 : -2) ? 0 : (log.at(-1)?.end ?? 0)),
      }
    const findIn = ({ bytes }: Stored) => recordsOf(bytes).find((record) => Number(record.timestamp) >= time)
    const batch = log.find(findIn)
    if (!batch) return { partitionIndex, ...(traits.has('late-is-end') && { offset: BigInt(log.at(-1)?.end ?? 0) }) }
    const found = findIn(batch)!
    return {
      partitionIndex,
      timestamp: BigInt(found.timestamp!),
      offset: BigInt(traits.has('batch-time') ? batch.base : found.offset),
    }
  }
}