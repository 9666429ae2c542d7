/** Responses as a cluster in production sends them. For tests only. */
import { utf8Encode } from '../bytes/utf8.ts'
import { uuidText } from '../bytes/uuid.ts'
import { API, encodeFrame, encodeRecords, type StructValue } from '../index.ts'

const count = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i))

const respond = (apiKey: number, version: number, body: StructValue): Uint8Array =>
  encodeFrame({ side: 'response', apiKey, version, header: { correlationId: 7 }, body })

const LEADER_NOT_AVAILABLE = 5

/** Metadata v12 with 12 partitions for each topic from `payments.t0` on. Partition 7 of every tenth has no leader. */
export const largeMetadata = (topicCount = 40): Uint8Array =>
  respond(API.Metadata, 12, {
    brokers: count(3, (i) => ({ nodeId: i + 1, host: `kafka-${i + 1}.example`, port: 9092 })),
    controllerId: 1,
    topics: count(topicCount, (topic) => ({
      name: `payments.t${topic}`,
      topicId: uuidText(Uint8Array.from(count(16, (i) => 0xa0 + topic + 3 * i))),
      partitions: count(12, (partitionIndex) => ({
        partitionIndex,
        errorCode: topic % 10 === 9 && partitionIndex === 7 ? LEADER_NOT_AVAILABLE : 0,
        leaderId: 1,
        replicaNodes: [1, 2, 3],
        isrNodes: [1, 2, 3],
      })),
    })),
  })

/** Fetch v12 from `orders-100` on. Partition N has the records `order-N-0` and `order-N-1`, with gzip if N is odd. */
export async function largeFetch(partitionCount: number): Promise<Uint8Array> {
  const partitions = count(partitionCount, async (i) => {
    const partitionIndex = 100 + i
    const records = count(2, (offsetDelta) => ({
      offsetDelta,
      key: null,
      value: utf8Encode(`order-${partitionIndex}-${offsetDelta} Größe`),
    }))
    return { partitionIndex, highWatermark: 2n, records: await encodeRecords([{ attributes: i % 2, records }]) }
  })
  return respond(API.Fetch, 12, { responses: [{ topic: 'orders', partitions: await Promise.all(partitions) }] })
}
const HEALTHY_PARTITION: StructValue = { leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3] }

/** Metadata v12 for `orders`, with a partition for each change to a healthy one. */
export const ordersMetadata = (changes: readonly StructValue[]): Uint8Array =>
  respond(API.Metadata, 12, {
    brokers: count(3, (i) => ({ nodeId: i + 1, host: `kafka-${i + 1}.example`, port: 9092 })),
    controllerId: 1,
    topics: [
      {
        name: 'orders',
        topicId: 'oKOmqayvsrW4u77BxMfKzQ',
        partitions: changes.map((change, partitionIndex) => ({ ...HEALTHY_PARTITION, partitionIndex, ...change })),
      },
    ],
  })