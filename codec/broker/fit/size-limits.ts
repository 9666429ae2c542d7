/** The limits that can refuse a record, and what each counts. e2e/kafka/record-size.test.ts proves each at the byte. */
import { BATCH_HEADER } from '../../records/value.ts'
import {
  FRAME_SIZE_BYTES,
  MAX_WIRE_BYTES,
  measureContent,
  measureHeaders,
  measurePayload,
  measureProduce,
  measureRecords,
  type PlannedRecords,
  type PlannedRequest,
} from './produce-sizes.ts'

export interface SizeLimit {
  readonly name: string
  readonly owner: 'producer' | 'topic' | 'broker'
  readonly default: number
  /** The values that it can be set to. */
  readonly range: readonly [min: number, max: number]
  /** The outermost part that it counts. */
  readonly covers: 'request' | 'batch' | 'record'
  /** Whether it counts the bytes after compression. If not, it is a producer's check of each record by itself. */
  readonly isCompressed: boolean
  readonly measure: (records: PlannedRecords, request: PlannedRequest) => number
  /** Sentences, with code in backticks: what it counts, and what happens to a record above it. */
  readonly counts: string
  readonly refusal: string
}

export interface SizeClient {
  readonly id: 'java' | 'librdkafka' | 'sarama' | 'franz-go'
  readonly name: string
  /** The release that was checked, with the version of Produce and the client id that it has by default. */
  readonly release: string
  readonly version: number
  readonly clientId: string
  /** The setting by which it starts a new batch. */
  readonly splitsBy: string
  /** In the order in which it checks them. */
  readonly limits: readonly SizeLimit[]
}

const MIB = 2 ** 20
const ANY_INT = [0, MAX_WIRE_BYTES] as const
const EACH_RECORD = { owner: 'producer', isCompressed: false } as const

/** A record's length, attributes and two deltas at their longest: Java's `DefaultRecord.MAX_RECORD_OVERHEAD`. */
const MAX_RECORD_HEAD = 21
/** The same with the longest lengths of key and value, and the longest header count. */
const MAX_RECORD_FRAMING = 36
/** Two varints at their longest. */
const MAX_HEADER_FRAMING = 10

const JAVA_ESTIMATE = {
  ...EACH_RECORD,
  covers: 'batch',
  measure: (records: PlannedRecords) => BATCH_HEADER + MAX_RECORD_HEAD + measureContent(records),
  refusal: 'The producer sends nothing, and reports `RecordTooLargeException`.',
} as const

/** Until its first Produce response, franz-go counts the batch's length as an int32. Then it counts 1 byte for it. */
const measureFranzBatch = (records: PlannedRecords): number =>
  4 + BATCH_HEADER + measureRecords({ ...records, count: 1 })
/** `maxRecordBatchBytesForTopic` in its sink.go reserves this for a request, beside the client id and the topic. */
const FRANZ_REQUEST_BYTES = 43
const TOPIC_ID_BYTES = 16
const FRANZ_REFUSAL = 'The producer sends nothing, and reports `MESSAGE_TOO_LARGE` with `uncompressed_bytes`.'

function measureRequest(records: PlannedRecords, request: PlannedRequest): number {
  const sizes = measureProduce(records, request)
  return sizes.request + sizes.batch
}

export const SIZE_CLIENTS: readonly SizeClient[] = [
  {
    id: 'java',
    name: 'Java',
    release: '4.4.0',
    version: 13,
    clientId: 'producer-1',
    splitsBy: 'batch.size',
    limits: [
      {
        ...JAVA_ESTIMATE,
        name: 'max.request.size',
        default: MIB,
        range: ANY_INT,
        counts: 'A batch with one record, whose length, attributes and deltas are taken at their longest: 21 bytes.',
      },
      {
        ...JAVA_ESTIMATE,
        name: 'buffer.memory',
        default: 32 * MIB,
        range: [0, Number.MAX_SAFE_INTEGER],
        counts: 'The same as `max.request.size`. It must be at least `batch.size`.',
      },
    ],
  },
  {
    id: 'librdkafka',
    name: 'librdkafka',
    release: '2.16.0',
    version: 10,
    clientId: 'rdkafka',
    splitsBy: 'batch.size',
    limits: [
      {
        ...EACH_RECORD,
        name: 'message.max.bytes',
        default: 1_000_000,
        range: [1000, 1_000_000_000],
        covers: 'record',
        measure: (records) => MAX_RECORD_FRAMING + records.key + records.value + measureHeaders(records),
        counts: 'The key, the value, the headers with their lengths, and 36 bytes.',
        refusal: 'The producer sends nothing, and reports `MSG_SIZE_TOO_LARGE`, whose text begins with “Broker:”.',
      },
    ],
  },
  {
    id: 'sarama',
    name: 'sarama',
    release: '1.63.0',
    version: 9,
    clientId: 'sarama',
    splitsBy: 'Producer.MaxMessageBytes',
    limits: [
      {
        ...EACH_RECORD,
        name: 'Producer.MaxMessageBytes',
        default: MIB,
        range: [1, MAX_WIRE_BYTES],
        covers: 'record',
        measure: (records) =>
          MAX_RECORD_FRAMING + measurePayload(records) + MAX_HEADER_FRAMING * records.headers.length,
        counts: 'The key, the value, the headers, 10 bytes for each header, and 36 bytes.',
        refusal: 'The producer sends nothing, and reports a `ConfigurationError`.',
      },
      {
        name: 'MaxRequestSize',
        owner: 'producer',
        default: 100 * MIB,
        range: ANY_INT,
        covers: 'request',
        isCompressed: true,
        measure: (records, request) => FRAME_SIZE_BYTES + measureRequest(records, request),
        counts: 'The request, with the 4 bytes of its size.',
        refusal: 'The producer sends nothing, and reports a `PacketEncodingError`.',
      },
    ],
  },
  {
    id: 'franz-go',
    name: 'franz-go',
    release: '1.22.6',
    version: 13,
    clientId: 'kgo',
    splitsBy: 'ProducerBatchMaxBytes',
    limits: [
      {
        ...EACH_RECORD,
        name: 'ProducerBatchMaxBytes',
        default: 1_000_012,
        range: [512, 1024 * MIB],
        covers: 'batch',
        measure: measureFranzBatch,
        counts:
          'A batch with one record, and 4 bytes. Once a broker has answered a Produce request, 3 more bytes fit for that broker.',
        refusal: FRANZ_REFUSAL,
      },
      {
        ...EACH_RECORD,
        name: 'BrokerMaxWriteBytes',
        default: 100 * MIB,
        range: [1024, 1024 * MIB],
        covers: 'request',
        measure: (records, { clientId, topic }) =>
          measureFranzBatch(records) + FRANZ_REQUEST_BYTES + clientId.length + Math.max(TOPIC_ID_BYTES, topic.length),
        counts:
          'The same batch, the client id, the topic’s name or id, and 43 bytes. It must be at least `ProducerBatchMaxBytes`.',
        refusal: FRANZ_REFUSAL,
      },
    ],
  },
]

const WHOLE_BATCH = {
  owner: 'topic',
  range: ANY_INT,
  covers: 'batch',
  isCompressed: true,
  measure: (records: PlannedRecords, request: PlannedRequest) => measureProduce(records, request).batch,
} as const

/** In the order in which a broker checks them. */
export const BROKER_LIMITS: readonly SizeLimit[] = [
  {
    name: 'socket.request.max.bytes',
    owner: 'broker',
    default: 100 * MIB,
    range: [1, MAX_WIRE_BYTES],
    covers: 'request',
    isCompressed: true,
    measure: measureRequest,
    counts: 'The request, without the 4 bytes of its size.',
    refusal: 'The broker closes the connection, and sends no error.',
  },
  {
    ...WHOLE_BATCH,
    name: 'max.message.bytes',
    default: MIB + 12,
    counts: 'The batch. A topic without this setting uses the broker’s `message.max.bytes`.',
    refusal: 'The broker returns `MESSAGE_TOO_LARGE`.',
  },
  {
    ...WHOLE_BATCH,
    name: 'segment.bytes',
    default: 1024 * MIB,
    counts: 'The batch.',
    refusal: 'The broker returns `RECORD_LIST_TOO_LARGE`.',
  },
]
