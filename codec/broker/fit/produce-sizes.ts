/**
 * The sizes of a Produce request with one batch of equal records. The writers encode it without content, and each length
 * then grows by what its varint needs. So no size is ever allocated.
 */
import { sumOf } from '../../bytes/lists.ts'
import { uvarintSize, varintSize } from '../../bytes/varint.ts'
import { API } from '../../catalog/api-keys.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { EXAMPLE_CLUSTER } from '../../message/example-cluster.ts'
import type { Codec } from '../../records/compression/codecs.ts'
import { compressLoaded, loadCodec } from '../../records/decompress.ts'
import { encodeBatch } from '../../records/encode.ts'
import { BATCH_HEADER } from '../../records/value.ts'

/** No length on the wire can be larger. */
export const MAX_WIRE_BYTES = 2 ** 31 - 1

/** In bytes. A null key or value takes as much room as an empty one. */
export interface PlannedRecords {
  readonly key: number
  readonly value: number
  readonly headers: readonly { readonly name: number; readonly value: number }[]
  /** The number of records. They have the same timestamp. */
  readonly count: number
  /** The size of one value after compression. The rest of a record is taken not to shrink. */
  readonly compressedValue?: number | undefined
}

/** A request without a transactional id. `version` is 9 or later, where lengths are compact. */
export interface PlannedRequest {
  readonly version: number
  readonly clientId: string
  readonly topic: string
}

interface ProduceSizes {
  /** What is around the batch, without the frame's own size. */
  readonly request: number
  readonly batchHeader: number
  /** The records' lengths, attributes, deltas and counts. */
  readonly framing: number
  /** Keys, values and headers as they are sent. */
  readonly payload: number
  readonly batch: number
}

/** The bytes by which a length is longer than that of nothing. */
const growthOf = (length: number): number => varintSize(Math.min(length, MAX_WIRE_BYTES)) - varintSize(0)

const listHeaderLengths = ({ headers }: PlannedRecords): number[] => headers.flatMap(({ name, value }) => [name, value])

const measureWithLengths = (lengths: readonly number[]): number =>
  sumOf(lengths, (length) => varintSize(length) + length)

/** The headers of one record with their lengths, but without their count. */
export const measureHeaders = (records: PlannedRecords): number => measureWithLengths(listHeaderLengths(records))

/** One record from the length of its key to its end. */
export const measureContent = (records: PlannedRecords): number =>
  measureWithLengths([records.key, records.value]) + varintSize(records.headers.length) + measureHeaders(records)

/** The key, the value and the headers of one record. */
export const measurePayload = (records: PlannedRecords): number =>
  records.key + records.value + sumOf(listHeaderLengths(records), (length) => length)

/** The first offset deltas whose varints have 1, 2, 3, 4 and 5 bytes. */
const DELTA_STEPS = [0, 2 ** 6, 2 ** 13, 2 ** 20, 2 ** 27]
const NO_CONTENT: PlannedRecords = { key: 0, value: 0, headers: [], count: 1 }

/** All records, uncompressed. */
export function measureRecords(records: PlannedRecords): number {
  const empty = encodeBatch({ records: [{ key: null, value: null }] }).length - BATCH_HEADER
  const first = empty - varintSize(0) - measureContent(NO_CONTENT) + measureContent(records)
  return sumOf(DELTA_STEPS, (delta) => {
    const end = Math.min(records.count, DELTA_STEPS.find((next) => next > delta) ?? Infinity)
    const length = first + growthOf(delta)
    return Math.max(0, end - delta) * (varintSize(0) + growthOf(length) + length)
  })
}

function encodeRequest({ version, clientId, topic }: PlannedRequest, records: Uint8Array): Uint8Array {
  const namedTopic: Record<string, string> = version < 13 ? { name: topic } : { topicId: EXAMPLE_CLUSTER.topic[0].id }
  const topicData = [{ ...namedTopic, partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData }
  return encodeFrame({ side: 'request', apiKey: API.Produce, version, header: { correlationId: 1, clientId }, body })
}

export const FRAME_SIZE_BYTES = 4

export function measureProduce(records: PlannedRecords, request: PlannedRequest): ProduceSizes {
  const { count, value, compressedValue = value } = records
  const framing = measureRecords(records) - count * measurePayload(records)
  const payload = count * (measurePayload(records) - value + compressedValue)
  const batch = BATCH_HEADER + framing + payload
  const lengthGrowth = uvarintSize(Math.min(batch, MAX_WIRE_BYTES) + 1) - uvarintSize(1)
  const around = encodeRequest(request, new Uint8Array(0)).length - FRAME_SIZE_BYTES + lengthGrowth
  return { request: around, batchHeader: BATCH_HEADER, framing, payload, batch }
}

/** The request itself, uncompressed, with letters as its content. This does allocate its size. */
export function fillProduce(records: PlannedRecords, request: PlannedRequest, timestamp: number): Uint8Array {
  const fill = (letter: string, length: number): Uint8Array => new Uint8Array(length).fill(letter.charCodeAt(0))
  const record = {
    key: records.key === 0 ? null : fill('k', records.key),
    value: fill('v', records.value),
    headers: records.headers.map(({ name, value }) => ({ key: 'h'.repeat(name), value: fill('x', value) })),
  }
  const all = Array.from({ length: records.count }, () => record)
  return encodeRequest(request, encodeBatch({ baseTimestamp: BigInt(timestamp), records: all }))
}

/** By our compressors. Those of a client give another size. */
export async function measureCompressed(codec: Codec, value: Uint8Array): Promise<number> {
  await loadCodec(codec)
  return compressLoaded(codec, value).length
}
