/** The track "Write a broker", as data: for each stage a request, a row of the broker check's table, and one correct response. */
import {
  API,
  encodeFrame,
  type FrameSpec,
  type PastedExchange,
  type Value,
  parseTypedHex,
  utf8Encode,
} from '../../../codec/index.ts'
import { getUnit, STAGE_NAMES } from '../../text/course.ts'
import type { ArticleInfo } from '../../text/reference/articles.ts'
import { BATCH_BYTES, LONG_BATCH_BYTES, RECORD } from './batch.ts'

export interface Stage extends ArticleInfo {
  /** Paragraphs: why a client sends the request, and what to respond. */
  readonly task: readonly string[]
  readonly hint: string
  readonly request: Uint8Array
  readonly correlationId: number
  /** A request with Acks 0 that is sent just before, and must get no response. */
  readonly unanswered?: Pick<Stage, 'request' | 'correlationId'>
  /** How the response is decoded. */
  readonly spec: FrameSpec
  /** The row whose expectations the response must meet. `frame` has only the size and the correlation id. */
  readonly check: PastedExchange['check'] | 'frame'
  /** What the earlier stages guarantee of the partitions. */
  readonly logs?: PastedExchange['logs']
  /** The port that Metadata must advertise. Only a run of all stages knows it. */
  readonly port?: number
  /** What its response alone cannot show to be right. */
  readonly unchecked?: string
  readonly solution: Uint8Array
}

/** All that the learner sends in a stage, on one connection. */
export const sentBytes = ({ unanswered, request }: Stage): Uint8Array =>
  Uint8Array.of(...(unanswered?.request ?? []), ...request)

const VERSION_OFFSET = 6
const UNSUPPORTED_VERSION = 99

/** Encodes a stage's request and solution. Each stage has its own correlation id, so that a hard-coded one fails. */
function buildExchange(apiKey: number, version: number, correlationId: number, request: Value, response: Value) {
  const header = { correlationId }
  return {
    correlationId,
    spec: { format: 'size+header+body', side: 'response', apiKey, version } as const,
    request: encodeFrame({ side: 'request', apiKey, version, header: { ...header, clientId: 'lab' }, body: request }),
    solution: encodeFrame({ side: 'response', apiKey, version, header, body: response }),
  }
}

const SOFTWARE = { clientSoftwareName: 'demo', clientSoftwareVersion: '1.0' }
const API_KEYS = [{ apiKey: API.ApiVersions, minVersion: 0, maxVersion: 4 }]

/** The request has a complete body of the newest version, since some brokers parse it before they refuse it. */
function unsupportedExchange(correlationId: number) {
  const { request } = buildExchange(API.ApiVersions, 5, correlationId, SOFTWARE, {})
  new DataView(request.buffer, request.byteOffset).setInt16(VERSION_OFFSET, UNSUPPORTED_VERSION)
  return { ...buildExchange(API.ApiVersions, 0, correlationId, {}, { errorCode: 35, apiKeys: API_KEYS }), request }
}

export const TOPIC = 'orders'
const UNKNOWN_TOPIC = 'missing'
/** Stage 9 appends four records, so the log has this offset. Its second batch starts before it, also after stage 6. */
const INNER_OFFSET = 3
const WITH_RECORD = {
  minEnd: 1,
  isQuiet: true,
  records: new Map([[0, { key: utf8Encode(RECORD.key), value: utf8Encode(RECORD.value) }]]),
  whyFilled:
    'If your broker has lost its records in a restart, send it the Produce requests of the earlier stages again.',
}
const FILLED = { ...WITH_RECORD, minEnd: INNER_OFFSET + 1 }
const EMPTY = { isEmpty: true }
const REQUESTED_TOPICS = [{ name: UNKNOWN_TOPIC }, { name: TOPIC }]
const PARTITION = { partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] }
const MISSING = { errorCode: 3, name: UNKNOWN_TOPIC }
const CLASSIC_TOPICS: Value = [MISSING, { name: TOPIC, partitions: [PARTITION] }]
const TOPICS: Value = [
  MISSING,
  { name: TOPIC, topicId: '3Rprz7eSSfWZMA2bdIxRZg', partitions: [{ ...PARTITION, leaderEpoch: 0 }] },
]

const metadataExchange = (version: number, correlationId: number, topics: Value) =>
  buildExchange(
    API.Metadata,
    version,
    correlationId,
    { topics: REQUESTED_TOPICS, allowAutoTopicCreation: false },
    { brokers: [{ nodeId: 1, host: 'localhost', port: 9092 }], controllerId: 1, topics },
  )

const produceRequest = (acks: number, records: Uint8Array): Value => ({
  acks,
  timeoutMs: 30_000,
  topicData: [{ name: TOPIC, partitionData: [{ index: 0, records }] }],
})

const produceResponse = (partition: Value): Value => ({
  responses: [{ name: TOPIC, partitionResponses: [partition] }],
})

interface FetchedPartition {
  readonly fetchOffset: bigint
  readonly highWatermark: bigint
  readonly records: Uint8Array
}

function fetchExchange(version: number, correlationId: number, ...partitions: FetchedPartition[]) {
  const requested = partitions.map(({ fetchOffset }, partition) => ({
    partition,
    fetchOffset,
    partitionMaxBytes: 1_048_576,
  }))
  const returned = partitions.map(({ highWatermark, records }, partitionIndex) => ({
    partitionIndex,
    highWatermark,
    lastStableOffset: highWatermark,
    ...(version > 4 && { logStartOffset: 0n }),
    records,
  }))
  return buildExchange(
    API.Fetch,
    version,
    correlationId,
    { maxWaitMs: 500, minBytes: 1, maxBytes: 52_428_800, topics: [{ topic: TOPIC, partitions: requested }] },
    { responses: [{ topic: TOPIC, partitions: returned }] },
  )
}

/** Where the solutions' log has its batch of three records, and where it ends: each stage was sent once. */
const [LONG_BATCH_OFFSET, LOG_END] = [2n, 5n]
const STORED_LONG_BATCH = Uint8Array.from(LONG_BATCH_BYTES)
new DataView(STORED_LONG_BATCH.buffer).setBigInt64(0, LONG_BATCH_OFFSET)

const AFTER_RESTART =
  'If your broker has lost its records in a restart, first send it the requests of [stage 9](/exercises/broker-produce-v3/) again.'

const UNNUMBERED: readonly Omit<Stage, 'title'>[] = [
  {
    id: 'broker-correlation-id',
    about: 'Read a request, and send a response with the same correlation id.',
    task: [
      'A client can send several requests without waiting for the responses. Each request has a number, the [correlation id](glossary/#correlation-id). The broker copies that number into the response, so that the client can match the two.',
      'Write a program that listens on TCP port 9092 and reads the request below. Respond with four bytes for the size of the response, followed by the request’s correlation id. The response’s body is not checked yet, so you can leave it out.',
    ],
    hint: 'Read the size from the first four bytes, and then read that many more bytes. In the [header](headers/#request), the correlation id follows two int16 fields. The size of your response counts only the bytes after it.',
    ...buildExchange(API.ApiVersions, 4, 0x1a2b3c4d, SOFTWARE, {}),
    solution: parseTypedHex('00000004 1a2b3c4d')!,
    check: 'frame',
  },
  {
    id: 'broker-unsupported-version',
    about: 'Refuse a request whose version is too new, and say which versions your broker supports.',
    task: [
      'A client starts with an ApiVersions request, which asks what the broker supports. The client writes this request in the newest version that it knows. That version can be too new for your broker. You cannot respond in a version that you do not know, so you respond in v0, which every client can read (KIP-511).',
      `This request has version ${UNSUPPORTED_VERSION}. Respond in v0 with the [error](errors/) UNSUPPORTED_VERSION, which has the code 35. List the versions of ApiVersions that you support, so that the client can retry.`,
    ],
    hint: 'A v0 body is an int16 error code and an array with an int32 count. Each element has three int16 fields: API key, lowest version and highest version. There is no throttle time and no tag buffer.',
    ...unsupportedExchange(0x2b3c4d5e),
    check: 'unsupported-version',
  },
  {
    id: 'broker-api-versions',
    about: 'Tell a client which APIs and versions your broker supports.',
    task: [
      'For each API, a client picks the highest version that both sides support. If your response does not list an API, the client assumes that your broker does not support that API.',
      'Respond to this ApiVersions v4 request without an error. List ApiVersions itself, and any other APIs that you like. Stages 4 to 7 use Metadata v12, DescribeTopicPartitions v0, Produce v11 and Fetch v12.',
    ],
    hint: 'The list of APIs is a [compact array](types/#COMPACT_ARRAY). Each element ends with a [tag buffer](types/#TAG_BUFFER). After the array come the throttle time, which can be 0, and the tag buffer of the body. ApiVersions is the only API whose [response header](headers/#response) never has a tag buffer.',
    ...buildExchange(API.ApiVersions, 4, 0x3c4d5e6f, SOFTWARE, { apiKeys: API_KEYS }),
    check: 'api-versions',
  },
  {
    id: 'broker-metadata',
    about: 'Tell a client which broker leads each partition.',
    task: [
      'A producer sends records to the broker that leads their partition. A client finds the leader in the Metadata response: each partition has the node id of its leader, and the list of brokers gives the host and port for each node id.',
      `Give your broker a topic “${TOPIC}” with at least one partition, and make the broker the leader of each partition. Respond to this Metadata v12 request, which asks for “${TOPIC}” and also for “${UNKNOWN_TOPIC}”, a topic that does not exist. The node id, the host and the port are up to you. So is the topic id, a [UUID](types/#UUID) of 16 bytes.`,
    ],
    hint: 'In stages 4 to 7, the [response header](headers/#response) ends with a tag buffer. An unknown topic is listed too, with the [error](errors/) UNKNOWN_TOPIC_OR_PARTITION, which is 3, and no partitions. List the leader in ReplicaNodes and in IsrNodes too.',
    ...metadataExchange(12, 0x4d5e6f70, TOPICS),
    check: 'topic',
  },
  {
    id: 'broker-describe-topic-partitions',
    about: 'Describe your topics and their partitions to an admin client.',
    task: [
      'Admin clients, the tools that manage a cluster, ask for the details of topics with DescribeTopicPartitions (KIP-966). Unlike Metadata, this API can split a long result into pages: a cursor says where the next page starts. The cursor is a struct that can be null. It starts with one byte: 01 if the cursor’s fields follow, or ff if the cursor is null.',
      `This request asks for two topics. In your response, describe “${TOPIC}” with a topic id of your choice, and report that “${UNKNOWN_TOPIC}” does not exist. Put both topics on one page.`,
    ],
    hint: 'A topic id is a [UUID](types/#UUID) of 16 bytes. For an unknown topic, all 16 bytes are zero. Your response is the last page, so NextCursor is null.',
    ...buildExchange(API.DescribeTopicPartitions, 0, 0x5e6f7081, { topics: REQUESTED_TOPICS }, { topics: TOPICS }),
    check: 'describe',
  },
  {
    id: 'broker-produce',
    about: 'Store a producer’s record, and respond with the offset that the record got.',
    task: [
      'A producer does not know which offsets its records will get, so every [batch](record-batch/#batch) arrives with base offset 0. The base offset is the offset of the batch’s first record. The broker assigns the real base offset, and returns that offset in the response.',
      `This Produce v11 request has one record for partition 0 of “${TOPIC}”. Append the request’s batch to the partition’s log, which can be a list in memory. Respond with the base offset that you gave the batch. In the next stage, a consumer asks for this batch.`,
    ],
    hint: 'Copy the topic name and the partition index from the request. LogAppendTimeMs is -1 unless the broker replaces the timestamps. In this response, the throttle time comes after the topics.',
    ...buildExchange(
      API.Produce,
      11,
      0x6f708192,
      produceRequest(-1, BATCH_BYTES),
      produceResponse({ baseOffset: 0n, logStartOffset: 0n }),
    ),
    check: 'produce',
    unchecked: 'BaseOffset',
  },
  {
    id: 'broker-fetch',
    about: 'Return the stored record to a consumer that asks for it.',
    task: [
      'A consumer asks for records with a Fetch request, and the broker returns the stored batches unchanged. The response’s [high watermark](glossary/#high-watermark) tells the consumer where the readable records end. In your broker, the high watermark is the offset that the next record will get.',
      `This Fetch v12 request reads partition 0 of “${TOPIC}” from offset 0, without a [fetch session](glossary/#fetch-session). Return the record of the previous stage, with the key “${RECORD.key}” and the value “${RECORD.value}”, at offset 0. More records may follow it.`,
    ],
    hint: 'The field Records starts with a compact length that counts bytes, and the [batches](record-batch/#batch) follow. You can change a batch’s base offset and keep its CRC, which does not cover that field. PreferredReadReplica is -1 unless the consumer should fetch from another broker.',
    ...fetchExchange(12, 0x708192a3, { fetchOffset: 0n, highWatermark: 1n, records: BATCH_BYTES }),
    check: 'fetch',
    unchecked: 'HighWatermark',
    logs: [WITH_RECORD],
  },
  {
    id: 'broker-metadata-v4',
    about: 'Respond to a Metadata request in a version that older clients know.',
    task: [
      'Many clients are older than the versions that you have used so far. The command-line client kcat, when built on the library librdkafka 2.0, knows Metadata only up to v4. Stages 8 to 13 use versions that both kcat and the Java client know.',
      'From now on, list only one version of each stage’s API in your ApiVersions response: the version that the stage uses. A client may pick any version in a range that you list. For Metadata, set MinVersion and MaxVersion to 4. Also accept ApiVersions v3, which kcat sends. ApiVersions v3 has the same fields as v4.',
      'Respond to this Metadata v4 request, which asks for the same topics as stage 4. A real client connects to the host and port in your response, so they must be those of your broker. A client can also send a null array of topics, which asks for all topics.',
    ],
    hint: 'This version is [classic](/learn/classic/): a string has an int16 length, an array has an int32 count, and -1 means null. There are no tag buffers, not even in the headers.',
    ...metadataExchange(4, 0x18293a4b, CLASSIC_TOPICS),
    check: 'topic',
    unchecked: 'the host and port',
  },
  {
    id: 'broker-produce-v3',
    about:
      'Store the records of two Produce requests. The first request asks for no response, so respond only to the second.',
    task: [
      'Produce v3 is the first version with record batches. librdkafka 2.0 sends batches only if your ApiVersions response lists Produce v3 and Fetch v4. Otherwise librdkafka sends its records in an older format.',
      'This stage sends two requests on one connection. The first request has one record and Acks 0, which means that the producer wants no response. Append the batch to your log, and send nothing. The second request has three records and Acks -1, so the producer waits for a response. Append this batch too, and respond with the offset of the batch’s first record.',
    ],
    hint: 'One read from the socket can return both frames, so split them by their sizes. Keep a counter for the next offset, and write the counter’s value into each [batch](record-batch/#batch) as its base offset. Then add the batch’s lastOffsetDelta + 1 to the counter. That field is the int32 at byte 23 of the batch.',
    unanswered: buildExchange(API.Produce, 3, 0x293a4b5b, produceRequest(0, BATCH_BYTES), {}),
    ...buildExchange(
      API.Produce,
      3,
      0x293a4b5c,
      produceRequest(-1, LONG_BATCH_BYTES),
      produceResponse({ baseOffset: LONG_BATCH_OFFSET }),
    ),
    check: 'acks-0',
    unchecked: 'BaseOffset',
    logs: [WITH_RECORD],
  },
  {
    id: 'broker-fetch-v4',
    about: 'Respond to a Fetch request in a version that older clients know.',
    task: [
      'Fetch v4 is the first version that returns record batches. It has no fetch sessions, and no error code for the whole response.',
      `This request reads partition 0 of “${TOPIC}” from offset 0. Return at least the first batch, whose record has the key “${RECORD.key}” and the value “${RECORD.value}”. The high watermark is the offset that the next record will get. ${AFTER_RESTART}`,
    ],
    hint: 'The field Records now has an int32 length. Without transactions, the [last stable offset](glossary/#last-stable-offset) equals the high watermark, and AbortedTransactions is empty or null.',
    ...fetchExchange(4, 0x3a4b5c6d, { fetchOffset: 0n, highWatermark: LOG_END, records: BATCH_BYTES }),
    check: 'fetch',
    unchecked: 'HighWatermark',
    logs: [FILLED],
  },
  {
    id: 'broker-offsets',
    about:
      'Respond to a consumer that asks for an offset in the middle of a batch, and for records of an empty partition.',
    task: [
      'A consumer can ask for an offset in the middle of a batch. The broker returns that batch whole, and the consumer skips the records before the offset.',
      `Give “${TOPIC}” a second partition, list that partition in your Metadata response, and store no records in it. This Fetch v4 request reads partition 0 from offset ${INNER_OFFSET}, and partition 1 from offset 0. Respond for both partitions. In partition 0, start with the batch that holds offset ${INNER_OFFSET}. ${AFTER_RESTART}`,
    ],
    hint: 'A batch holds the offsets from baseOffset to baseOffset + lastOffsetDelta. Each partition has its own high watermark. An empty partition has no error, and its field Records has the length 0 instead of being null.',
    ...fetchExchange(
      4,
      0x4b5c6d7e,
      { fetchOffset: BigInt(INNER_OFFSET), highWatermark: LOG_END, records: STORED_LONG_BATCH },
      { fetchOffset: 0n, highWatermark: 0n, records: new Uint8Array() },
    ),
    check: 'mid-batch',
    unchecked: 'the HighWatermark of partition 0',
    logs: [FILLED, EMPTY],
  },
  {
    id: 'broker-list-offsets',
    about: 'Tell a consumer at which offsets a partition starts and ends.',
    task: [
      'A Fetch request must name an offset. A consumer that wants to start at the beginning or at the end of a partition [first asks for that offset](/learn/lag/) with ListOffsets. In this request, the field Timestamp has two special values: -2 asks for the first offset of the log, and -1 asks for the offset that the next record will get.',
      `This ListOffsets v1 request asks for the end of partition 0, and for the start of the empty partition 1. Return both offsets. ${AFTER_RESTART}`,
    ],
    hint: 'In the response, each partition ends with two int64 fields: first Timestamp, which is -1 when the request asks for the start or the end, and then Offset. A log that never had a record starts and ends at 0.',
    ...buildExchange(
      API.ListOffsets,
      1,
      0x5c6d7e8f,
      {
        replicaId: -1,
        topics: [
          { name: TOPIC, partitions: [-1n, -2n].map((timestamp, partitionIndex) => ({ partitionIndex, timestamp })) },
        ],
      },
      {
        topics: [
          { name: TOPIC, partitions: [LOG_END, 0n].map((offset, partitionIndex) => ({ partitionIndex, offset })) },
        ],
      },
    ),
    check: 'list-offsets',
    unchecked: 'the Offset of partition 0',
    logs: [FILLED, EMPTY],
  },
  {
    id: 'broker-init-producer-id',
    about: 'Give a producer the id that it needs before it sends records.',
    task: [
      'The Java producer is [idempotent](glossary/#idempotent-producer) by default, and sends no record until it has a producer id. Kafka uses the id to [recognise a retry](/learn/retry/). Your broker does not have to recognise retries, but will then store a retried batch twice.',
      'This InitProducerId v0 request has no transactional id, because the producer uses no transactions. Respond with a producer id of your choice and the producer epoch 0. The epoch is a counter that tells newer uses of the same id from older ones.',
    ],
    hint: 'The throttle time comes before the error code. The producer id is an int64. You can simply number the producers in the order in which they ask. The epoch is an int16, and starts at 0.',
    ...buildExchange(
      API.InitProducerId,
      0,
      0x6d7e8f90,
      { transactionalId: null, transactionTimeoutMs: 60_000 },
      { producerId: 1000n },
    ),
    check: 'producer-id',
  },
]

export const STAGES = UNNUMBERED.map((stage, i): Stage => ({
  ...stage,
  title: `Stage ${i + 1}: ${STAGE_NAMES[stage.id]!}`,
}))

export const TRACK: ArticleInfo = {
  id: 'broker',
  title: 'Write a broker',
  about:
    'Write a small broker in any language, in thirteen stages, and then try it with a real client. Each stage gives you a request to send to your program, and checks the response that you paste.',
}

export const REAL_CLIENT: ArticleInfo = {
  id: 'broker-client',
  title: 'Run kcat against your broker',
  about: getUnit('broker-client').about,
}
