/** Ready-made values of any message, with example records, and example frames: a request and its matching response. */
import type { ApiInfo } from '../catalog/apis.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import { messageOf, type Side } from '../frame/header.ts'
import { encodeMessage } from '../message/encode.ts'
import { filledSample } from '../message/fill-example.ts'
import { plainSample, type SampleKind } from '../message/sample.ts'
import { encodeBatch } from '../records/encode.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import { encodePlainMessages } from '../records/encode-message.ts'
import type { RecordValue } from '../records/value.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { MessageSchema, Value } from '../schema/types.ts'

/** The smallest batch that Kafka reads: 61 bytes, no record, every number zero. */
const emptyBatch = (): Uint8Array =>
  encodeBatch({ partitionLeaderEpoch: 0, producerId: 0n, producerEpoch: 0, baseSequence: 0, records: [] })

/** 2026-03-02 09:30:00 UTC. */
export const EXAMPLE_TIMESTAMP = 1772443800000n

const EXAMPLE_CORRELATION_ID = 7

const SOURCE = { key: 'source', value: utf8Encode('web') }

/** Two orders with keys, the first with a header, a note without a key, and a tombstone that deletes the first order. */
const RECORDS: readonly RecordValue[] = [
  { key: utf8Encode('order-1001'), value: utf8Encode('{"item":"kettle","quantity":1}'), headers: [SOURCE] },
  { timestampDelta: 12n, key: utf8Encode('order-1002'), value: utf8Encode('{"item":"teapot","quantity":2}') },
  { timestampDelta: 40n, key: null, value: utf8Encode('{"note":"closing at noon"}') },
  { timestampDelta: 60n, key: utf8Encode('order-1001'), value: null },
]

/**
 * The records as a producer that is not idempotent sends them, or with the epoch that a leader writes into the batch.
 * Messages before magic 2 have no headers. An ordinary batch has no tombstone.
 */
function shopRecords(magic: 0 | 1 | 2 = 2, partitionLeaderEpoch = -1, hasTombstone = false): Uint8Array {
  const records = hasTombstone ? RECORDS : RECORDS.slice(0, -1)
  const batch = { magic, partitionLeaderEpoch, baseTimestamp: EXAMPLE_TIMESTAMP, records }
  if (magic === 2) return encodeBatch(batch)
  return encodePlainMessages({ ...batch, records: records.map((record) => ({ ...record, headers: [] })) })
}

/** The first versions with messages of magic 1 and with batches. */
const RECORD_VERSIONS: Readonly<Record<string, readonly [magic1: number, magic2: number]>> = {
  ProduceRequest: [2, 3],
  FetchResponse: [2, 4],
}

export const hasRecordFormats = (message: string): boolean => message in RECORD_VERSIONS

/** The format of the records that a version of a message carries. */
export function magicOf(message: string, version: number): 0 | 1 | 2 {
  const [magic1 = 0, magic2 = 0] = RECORD_VERSIONS[message] ?? []
  if (version >= magic2) return 2
  return version >= magic1 ? 1 : 0
}

/**
 * The kinds are `smallest`, Kafka's `defaults`, `nulls` wherever legal, `populated` with example content in every
 * field, and `example`, which fills the fields of an ordinary message and the one at the path `wanted`. Throws
 * SchemaError for a version that does not exist.
 */
export function sampleValue(schema: MessageSchema, version: number, kind: SampleKind, wanted?: string): Value {
  if (kind !== 'populated' && kind !== 'example')
    return plainSample(resolveMessage(schema, version), kind, emptyBatch())
  const magic = magicOf(schema.name, version)
  const isMetadataLog = schema.name === 'FetchSnapshotResponse'
  const hasTombstone = wanted?.includes('.records[3]')
  const records = isMetadataLog ? topicRecord() : shopRecords(magic, schema.type === 'response' ? 0 : -1, hasTombstone)
  return filledSample(resolveMessage(schema, version), kind, records, wanted?.replace(/\[\d+\]/g, '[0]'))
}

/** A batch of the metadata log that creates a topic. Before the record are the version of this frame, its type and its version. */
function topicRecord(): Uint8Array {
  const schema = getMessage('TopicRecord')
  const value = Uint8Array.of(1, schema.apiKey!, 0, ...encodeMessage(schema, 0, sampleValue(schema, 0, 'example')))
  return encodeBatch({ partitionLeaderEpoch: 5, baseTimestamp: EXAMPLE_TIMESTAMP, records: [{ key: null, value }] })
}

/**
 * One side of an exchange between the example shop and its cluster. Request and response of an API have the same
 * correlation id, and name the same topics, partitions and offsets. The body includes the field at the path `at`, even
 * if that is optional and rare.
 */
export const exampleFrame = (api: ApiInfo, side: Side, version: number, at = ''): Uint8Array =>
  encodeFrame({
    side,
    apiKey: api.apiKey,
    version,
    header: { correlationId: EXAMPLE_CORRELATION_ID, ...(side === 'request' && { clientId: 'shop-1' }) },
    body: sampleValue(messageOf(api, side), version, 'example', at),
  })

/**
 * A frame with correlation id 0, an empty client id, zeros, empty strings, and one element in each array. Throws
 * SchemaError for a version that does not exist.
 */
export const smallestFrame = (api: ApiInfo, side: Side, version: number): Uint8Array =>
  encodeFrame({ side, apiKey: api.apiKey, version, body: sampleValue(messageOf(api, side), version, 'smallest') })
