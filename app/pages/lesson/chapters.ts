/** The chapters: each explains one idea on one frame, in at most 300 words. */
import { decodeAs, encodeFrame, type Side, type Value } from '../../../codec/index.ts'
import { recordedExchanges, type RecordedExchange, type RecordedFrame } from './recording.ts'
import type { Passage } from './connection-text.ts'

export interface Chapter {
  readonly id: string
  /** What the reader learns, before the frame. */
  readonly lead: string
  /** The recording, and which of its frames: the first of this API and version on this side. */
  readonly recording: string
  readonly api: string
  readonly version: number
  readonly side: Side
  /** Who sent the frame, and why. */
  readonly caption: string
  /** The version of the response, if it differs from that of the request. */
  readonly responseVersion?: number
  readonly passages: readonly Passage[]
}

const PRODUCED = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const FETCHED = 'body.Responses[0].Partitions[0].Records'

export const CHAPTERS: readonly Chapter[] = [
  {
    id: 'versions',
    lead: 'Each API has its own versions, and every request names the one that it uses. A client learns which versions a broker supports by sending ApiVersions. But what if the broker does not support the version of that request?',
    recording: 'versions',
    api: 'ApiVersions',
    version: 99,
    side: 'response',
    responseVersion: 0,
    caption:
      'A client sent ApiVersions version 99, which no broker supports. This is the response of Apache Kafka 4.4.0.',
    passages: [
      {
        from: 'size',
        text: 'The response falls back to version 0, which every client can decode. Its [header](headers/#response) is always version 0.',
      },
      {
        from: 'body.ErrorCode',
        text: 'Error code {body.ErrorCode} is [UNSUPPORTED_VERSION](errors/#UNSUPPORTED_VERSION).',
      },
      {
        from: 'body.ApiKeys',
        text: 'Since Kafka 2.4, the broker adds what the client needs to retry. This one supports ApiVersions {body.ApiKeys[0].MinVersion} to {body.ApiKeys[0].MaxVersion}. The second response then lists all APIs. For each, a client usually picks the highest version that both sides support.',
      },
    ],
  },
  {
    id: 'headers',
    lead: 'Most requests use [header version](headers/) 1 or 2, and responses 0 or 1. No byte says which. It follows from the API and its version: [flexible versions](glossary/#flexible-version), those with compact lengths and tagged fields, use the newer header.',
    recording: 'classic',
    api: 'Metadata',
    version: 9,
    side: 'request',
    caption: 'A Metadata request in version 9, the first flexible one.',
    passages: [
      { from: 'size', text: 'The size is before the header.' },
      {
        from: 'header',
        text: 'These fields are in both headers. The client id stays a [classic string](types/#NULLABLE_STRING) with an int16 length, so a broker can decode it even in a request whose version it does not support.',
      },
      {
        from: 'header._tags',
        text: 'This byte is the difference: the count of tagged fields. In version 8 of Metadata it is missing. If a client writes it where it does not belong, or forgets it, the broker reads all later fields one byte too early or too late.',
      },
      {
        from: 'body',
        text: 'The body follows. Remember one exception: an ApiVersions response always has header version 0, without tagged fields, because the client does not yet know how old the broker is.',
      },
    ],
  },
  {
    id: 'classic',
    lead: 'Most of the older APIs began with classic versions, and later got [flexible](glossary/#flexible-version) ones (KIP-482). Newer APIs are flexible from version 0. The two kinds encode the lengths of strings and arrays differently. ApiVersions changed in version 3, Metadata in version 9, Produce in version 9, Fetch in version 12.',
    recording: 'classic',
    api: 'Metadata',
    version: 8,
    side: 'request',
    caption: 'A Metadata request in version 8, the last classic one.',
    passages: [
      { from: 'size', text: 'The size and the header, without tagged fields at the end.' },
      {
        from: 'body.Topics',
        text: 'A classic [array](types/#ARRAY) begins with an int32 count, and −1 means null. A [compact array](types/#COMPACT_ARRAY) begins with an unsigned varint of the count plus one, and 0 means null.',
        calculation: {
          title: 'The same as a compact count',
          text: 'One topic is written as two.',
          command: 'printf "%02x\\n" $(({body.Topics} + 1))',
          result: '02',
        },
      },
      {
        from: 'body.Topics[0].Name',
        text: 'A classic [string](types/#STRING) has an int16 length. As a [compact string](types/#COMPACT_STRING), “{body.Topics[0].Name}” would begin with the single byte {body.Topics[0].Name:compact}.',
      },
      {
        from: 'body.AllowAutoTopicCreation',
        text: 'Integers and booleans are the same in both encodings. A flexible version also ends each struct with a count of tagged fields.',
      },
    ],
  },
  {
    id: 'tags',
    lead: 'A new field normally needs a new API version. A [tagged field](types/#TAG_BUFFER) does not: it has a tag and a size, so an older decoder can skip it. In flexible versions (KIP-482), every struct ends with its tagged fields.',
    recording: 'ping',
    api: 'ApiVersions',
    version: 3,
    side: 'response',
    caption: 'An ApiVersions response. The producer of the lesson did not need its tagged fields, and skipped them.',
    passages: [
      { from: 'size', text: 'First come the fields that every decoder must know.' },
      {
        from: 'body.ApiKeys',
        text: 'Each struct in an array can have its own tagged fields. These have none, so each ends with a zero.',
      },
      {
        from: 'body._tags',
        text: 'Now the tagged fields of the message: first their count, {body._tags}, then the tag, size and data of each. Count, tag and size are [unsigned varints](types/#UNSIGNED_VARINT). Tags are in ascending order, and Kafka omits a field that has its default value.',
      },
    ],
  },
  {
    id: 'batch',
    lead: 'A producer collects records in a [record batch](record-batch/), which the broker by default stores without rewriting its records. What the records share is written once, in the batch header. Each record holds only deltas from it.',
    recording: 'batch',
    api: 'Produce',
    version: 9,
    side: 'request',
    caption: 'A producer sends two records with keys. The first has a header.',
    passages: [
      { from: 'size', text: 'A Produce request: size, header, topic and partition.' },
      {
        from: PRODUCED,
        text: 'The records count their offsets from the base offset. The producer writes {body.TopicData[0].PartitionData[0].Records.batch[0].baseOffset}, and the broker assigns the real one. The CRC does not cover it, so it need not be recomputed.',
      },
      {
        from: `${PRODUCED}.attributes`,
        text: 'The [attributes](record-batch/#attributes) say how the records are compressed and whether they belong to a transaction. Then come the last offset delta, the first and the largest timestamp, and the fields with which an [idempotent producer](glossary/#idempotent-producer) avoids duplicates.',
      },
      {
        from: `${PRODUCED}.records[0]`,
        text: 'The first record: “{body.TopicData[0].PartitionData[0].Records.batch[0].records[0].value}”, with a header.',
      },
      {
        from: `${PRODUCED}.records[1]`,
        text: 'The second one was written {body.TopicData[0].PartitionData[0].Records.batch[0].records[1].timestampDelta} ms later, and has the next offset. Both deltas are one-byte [varints](types/#VARINT).',
        calculation: {
          title: 'Zigzag',
          text: 'The timestamp delta, from its byte.',
          command: `n=$(({${PRODUCED}.records[1].timestampDelta:first}))\necho $((n >> 1 ^ -(n & 1)))`,
          result: `{${PRODUCED}.records[1].timestampDelta}`,
        },
      },
      {
        from: 'body.TopicData[0].PartitionData[0]._tags',
        text: 'The partition, the topic and the message end here.',
      },
    ],
  },
  {
    id: 'compression',
    lead: 'A producer can compress the records of a batch ([compression.type](settings/#compression.type)). By default the broker stores and serves them compressed, and consumers decompress them.',
    recording: 'compression',
    api: 'Produce',
    version: 9,
    side: 'request',
    caption: 'A producer sends “ping” twenty times in one batch.',
    passages: [
      { from: 'size', text: 'A Produce request: size, header, topic and partition.' },
      {
        from: PRODUCED,
        text: 'The [batch header](record-batch/#batch) is never compressed, so offsets, CRC and record count can be read without decompressing.',
      },
      {
        from: `${PRODUCED}.attributes`,
        text: 'The lowest three bits of the attributes name the codec: 0 is no compression, 1 is gzip, 2 is snappy, 3 is lz4, 4 is zstd. The batch has {body.TopicData[0].PartitionData[0].Records.batch[0].recordCount} records.',
      },
      {
        from: `${PRODUCED}.compressedRecords`,
        text: 'All records together are one gzip stream. Its first two bytes are always 1f 8b. Open the frame to see the records inside.',
        calculation: {
          title: 'Decompress it',
          text: 'How many bytes the records had before.',
          command: `tail -c +$(({${PRODUCED}.compressedRecords:start} + 1)) FILE | head -c $(({${PRODUCED}.compressedRecords:end} - {${PRODUCED}.compressedRecords:start})) | gzip -dc | wc -c`,
          result: '220',
        },
      },
      {
        from: 'body.TopicData[0].PartitionData[0]._tags',
        text: 'The partition, the topic and the message end here.',
      },
    ],
  },
  {
    id: 'assignment',
    lead: 'The members of a [consumer group](glossary/#consumer-group) share a topic: each partition is assigned to one of them. One broker, the group [coordinator](glossary/#coordinator), tracks the members; they locate it with FindCoordinator. When a member joins or leaves, a [rebalance](glossary/#rebalance) reassigns the partitions. In the classic protocol, all members send JoinGroup with their subscriptions, and the coordinator picks one as the group leader, which computes the assignment. With ConsumerGroupHeartbeat (KIP-848), the coordinator computes it. [A second consumer joins](/learn/group/) shows whole rebalances.',
    recording: 'group',
    api: 'SyncGroup',
    version: 5,
    side: 'request',
    caption: 'All members now send SyncGroup. This is the request of the leader, in a group with one member.',
    passages: [
      { from: 'size', text: 'The size and the header.' },
      {
        from: 'body.GroupId',
        text: 'The group id and the generation, which each rebalance increments. A member that sends an old one gets [ILLEGAL_GENERATION](errors/#ILLEGAL_GENERATION) and rejoins.',
      },
      {
        from: 'body.Assignments',
        text: 'Only the leader fills this array. It holds each member’s assignment as bytes, which the coordinator passes on.',
      },
      {
        from: 'body.Assignments[0].Assignment',
        text: 'Inside are the partitions for this member: “{body.Assignments[0].Assignment.AssignedPartitions[0].Topic}”, partition {body.Assignments[0].Assignment.AssignedPartitions[0].Partitions[0]}. Every member gets its assignment in the response. Then it sends a Heartbeat every few seconds, and can commit its position with OffsetCommit. If the heartbeats stop for the session timeout, the coordinator removes the member, and the next rebalance begins.',
      },
    ],
  },
  {
    id: 'marker',
    lead: 'A [transaction](glossary/#transaction) commits or aborts its writes to several partitions together. This recording shows the flow before Kafka 4.0: the producer gets a producer id from its transaction [coordinator](glossary/#coordinator) with InitProducerId, registers partitions with AddPartitionsToTxn, produces, and finishes with EndTxn. The records are in the log at once; a marker after them commits or aborts them. With transaction.version 2, from Kafka 4.0 (KIP-890), the broker registers the partitions for clients that support it, as [the story of a transaction](/learn/transaction/) shows.',
    recording: 'transaction',
    api: 'Fetch',
    version: 12,
    side: 'response',
    caption: 'A consumer fetches the partition after the transaction.',
    passages: [
      { from: 'size', text: 'The size, the header and the topic.' },
      {
        from: 'body.Responses[0].Partitions',
        text: 'The [last stable offset](glossary/#last-stable-offset) is where the first open transaction begins. None is open here, so it equals the high watermark, {body.Responses[0].Partitions[0].LastStableOffset}. A consumer with the [isolation level](glossary/#isolation-level) read_committed gets nothing from there on, and uses AbortedTransactions to skip aborted records.',
      },
      {
        from: `${FETCHED}.batch[0]`,
        text: 'The batch of the transaction. Its attributes are {body.Responses[0].Partitions[0].Records.batch[0].attributes}, which means “transactional”, and the producer id says whose transaction it is. The record is “{body.Responses[0].Partitions[0].Records.batch[0].records[0].value}”.',
      },
      {
        from: `${FETCHED}.batch[1]`,
        text: 'The marker is a [control batch](glossary/#control-batch), written by the broker. Its attributes are {body.Responses[0].Partitions[0].Records.batch[1].attributes}: “transactional” and “control”. It also takes an offset, so consumers see a gap in the offsets. The key of its record says that the transaction was committed.',
      },
      { from: 'body.Responses[0].Partitions[0]._tags', text: 'The partition, the topic and the message end here.' },
    ],
  },
]

/** Re-encodes a request in another version, with the same header and an empty body, as ApiVersions v0 has. */
function inVersion(request: RecordedFrame, version: number): RecordedFrame {
  const spec = { ...request.spec, version }
  const layout = decodeAs(request.bytes, request.spec)
  const valueOf = (field: string): Value | null => layout.value(layout.row(`header.${field}`)) ?? null
  const header = { correlationId: valueOf('correlationId'), clientId: valueOf('clientId') }
  return { ...request, spec, bytes: encodeFrame({ ...spec, header, body: {} }) }
}

/** The frame that a chapter is about, and what its link opens: a request and its response in one version. */
export function chapterFrame({ recording, api, version, side, responseVersion }: Chapter): {
  readonly frame: RecordedFrame
  readonly opened: RecordedExchange
} {
  const exchange = recordedExchanges(recording).find(
    ({ request }) => request.api === api && request.spec.version === version,
  )
  if (!exchange) throw new RangeError(`The recording ${recording} has no ${api} v${String(version)}.`)
  const recorded = exchange[side]
  if (responseVersion === undefined) return { frame: recorded, opened: exchange }
  const frame = { ...recorded, spec: { ...recorded.spec, version: responseVersion } }
  return { frame, opened: { request: inVersion(exchange.request, responseVersion), response: frame } }
}
