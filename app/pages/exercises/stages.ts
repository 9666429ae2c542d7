/** The track "Write a broker", as data: for each stage a request, the rules for its response, and one correct response. */
import { API, encodeFrame, type FrameSpec, type Value } from '../../../codec/index.ts'
import { STAGE_NAMES } from '../../text/course.ts'
import type { ArticleInfo } from '../../text/reference/articles.ts'
import { parseTypedHex } from '../../text/typed-hex.ts'
import { BATCH_BYTES, RECORD } from './batch.ts'
import * as rules from './response-rules.ts'

export interface Stage extends ArticleInfo {
  /** Paragraphs: why a client sends the request, and what to respond. */
  readonly task: readonly string[]
  readonly hint: string
  readonly request: Uint8Array
  readonly correlationId: number
  /** How the response is decoded. */
  readonly spec: FrameSpec
  /** Without rules, only the size and the correlation id are checked. */
  readonly rules?: rules.ResponseRules
  readonly solution: Uint8Array
}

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

const { TOPIC, UNKNOWN_TOPIC } = rules
const REQUESTED_TOPICS = [{ name: UNKNOWN_TOPIC }, { name: TOPIC }]
const TOPICS: Value = [
  { errorCode: 3, name: UNKNOWN_TOPIC },
  {
    name: TOPIC,
    topicId: '3Rprz7eSSfWZMA2bdIxRZg',
    partitions: [{ partitionIndex: 0, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1] }],
  },
]

const UNNUMBERED: readonly Omit<Stage, 'title'>[] = [
  {
    id: 'broker-correlation-id',
    about: 'Read a frame and send one back.',
    task: [
      'A client can send several requests without waiting, so each has a [correlation id](glossary/#correlation-id), and its response repeats it.',
      'Listen on port 9092, read this request, and respond with a size and the request’s correlation id. The body is not checked yet, so you can leave it out.',
    ],
    hint: 'Read four bytes of size, then that many more. In the [header](headers/#request), the correlation id follows two int16 fields. Your size counts only the bytes after it.',
    ...buildExchange(API.ApiVersions, 4, 0x1a2b3c4d, SOFTWARE, {}),
    solution: parseTypedHex('00000004 1a2b3c4d')!,
  },
  {
    id: 'broker-unsupported-version',
    about: 'Tell a newer client which versions you know.',
    task: [
      'A client opens with the newest ApiVersions that it knows, which can be newer than your broker. You cannot respond in a version that you do not know, so both sides fall back to v0 (KIP-511).',
      `This request has version ${UNSUPPORTED_VERSION}. Respond in v0 with the [error](errors/) UNSUPPORTED_VERSION, and list the versions of ApiVersions that you support, so that the client can retry.`,
    ],
    hint: 'A v0 body is an int16 error code and an array with an int32 count. Each element has three int16 fields: API key, lowest version and highest version. There is no throttle time and no tag buffer.',
    ...unsupportedExchange(0x2b3c4d5e),
    rules: rules.checkUnsupportedVersion,
  },
  {
    id: 'broker-api-versions',
    about: 'List your APIs in a flexible version.',
    task: [
      'For each API, a client picks the highest version that both sides support. It assumes that you lack any API that you do not list.',
      'Respond to this ApiVersions v4 request without an error. List ApiVersions itself, and any other APIs that you like. The later stages use Metadata v12, DescribeTopicPartitions v0, Produce v11 and Fetch v12.',
    ],
    hint: 'The array is a [compact array](types/#COMPACT_ARRAY). Each element ends with a [tag buffer](types/#TAG_BUFFER), and so does the body, after the throttle time. Only in this API, the [response header](headers/#response) never has one.',
    ...buildExchange(API.ApiVersions, 4, 0x3c4d5e6f, SOFTWARE, { apiKeys: API_KEYS }),
    rules: rules.checkApiVersions,
  },
  {
    id: 'broker-metadata',
    about: 'Say who leads each partition.',
    task: [
      'Records go to the leader of their partition. A client finds it in Metadata: the partition names a node id, and the list of brokers gives that node’s host and port.',
      `Give your broker a topic “${TOPIC}” with at least one partition, and make it the leader. Respond to this Metadata v12 request, which also asks for “${UNKNOWN_TOPIC}”, a topic that does not exist. The ids, the host and the port are up to you.`,
    ],
    hint: 'From here on, the [response header](headers/#response) ends with a tag buffer. An unknown topic is listed too, with an [error](errors/) and no partitions. A leader is one of its partition’s replicas, and is in sync.',
    ...buildExchange(
      API.Metadata,
      12,
      0x4d5e6f70,
      { topics: REQUESTED_TOPICS, allowAutoTopicCreation: false },
      { brokers: [{ nodeId: 1, host: 'localhost', port: 9092 }], controllerId: 1, topics: TOPICS },
    ),
    rules: rules.checkMetadata,
  },
  {
    id: 'broker-describe-topic-partitions',
    about: 'Describe topics, with ids and a cursor.',
    task: [
      'Admin clients describe topics with this API (KIP-966). Unlike Metadata, it can split a long result into pages: a cursor says where the next one starts.',
      `Describe “${TOPIC}”, with a topic id of your choice, and “${UNKNOWN_TOPIC}”, which still does not exist. Put everything on one page.`,
    ],
    hint: 'A topic id is a [UUID](types/#UUID) of 16 bytes, and all zeros means none. NextCursor is a nullable struct: one signed byte says whether it follows, and -1 means null.',
    ...buildExchange(API.DescribeTopicPartitions, 0, 0x5e6f7081, { topics: REQUESTED_TOPICS }, { topics: TOPICS }),
    rules: rules.checkDescribeTopicPartitions,
  },
  {
    id: 'broker-produce',
    about: 'Append a batch and return its offset.',
    task: [
      'A producer does not know which offsets its records will get, so every [batch](record-batch/#batch) arrives with base offset 0. The broker assigns the real one and returns it.',
      `This Produce v11 request has one record for partition 0 of “${TOPIC}”. Append its batch to your log and acknowledge it. The next stage reads it back.`,
    ],
    hint: 'Repeat the topic name and the partition index. LogAppendTimeMs is -1 unless the broker replaces the timestamps. In this response, the throttle time comes after the topics.',
    ...buildExchange(
      API.Produce,
      11,
      0x6f708192,
      {
        acks: -1,
        timeoutMs: 30_000,
        topicData: [{ name: TOPIC, partitionData: [{ index: 0, records: BATCH_BYTES }] }],
      },
      { responses: [{ name: TOPIC, partitionResponses: [{ index: 0, baseOffset: 0n, logStartOffset: 0n }] }] },
    ),
    rules: rules.checkProduce,
  },
  {
    id: 'broker-fetch',
    about: 'Return the batch to a consumer.',
    task: [
      'A broker returns batches as it stored them. The [high watermark](glossary/#high-watermark) tells the consumer how far it can read.',
      `This Fetch v12 request reads partition 0 of “${TOPIC}” from offset 0, without a fetch session. Return the record of the last stage, with the key “${RECORD.key}” and the value “${RECORD.value}”, at offset 0. More records may follow it.`,
    ],
    hint: 'Records has a compact length that counts bytes, and then the [batches](record-batch/#batch). The CRC does not cover the base offset, so you can set that without computing it again.',
    ...buildExchange(
      API.Fetch,
      12,
      0x708192a3,
      {
        maxWaitMs: 500,
        minBytes: 1,
        maxBytes: 52_428_800,
        topics: [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_048_576 }] }],
      },
      {
        responses: [
          {
            topic: TOPIC,
            partitions: [{ highWatermark: 1n, lastStableOffset: 1n, logStartOffset: 0n, records: BATCH_BYTES }],
          },
        ],
      },
    ),
    rules: rules.checkFetch,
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
    'Seven stages, in any language. Each gives you a request to send to your program. Paste its response, and any correct one passes.',
}
