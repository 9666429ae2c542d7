/** Writes batches. Lengths, counts and checksums are computed, and also the deltas that the caller leaves out. */
import { crc32c } from '../bytes/crc32c.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import { describe, type Scalar, writeScalar } from '../bytes/scalars.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import { varintSize, varlongSize } from '../bytes/varint.ts'
import { Writer } from '../bytes/writer.ts'
import { checkBatch, checkObject } from './check-batch.ts'
import { codecOf, compressionOf } from './compression/codecs.ts'
import { compressLoaded, loadCodec } from './decompress.ts'
import {
  BATCH_HEADER,
  CRC_START,
  largestDelta,
  lastDelta,
  LOG_OVERHEAD,
  type RecordBatch,
  type RecordHeader,
  type RecordValue,
} from './value.ts'
import { encodeMessages } from './encode-message.ts'
import { writePlainRecord } from './encode-plain-record.ts'

/** One batch of any magic and compression; magic 0 and 1 give messages. Rejects with EncodeError. */
export async function encodeAnyBatch(batch: RecordBatch, path: string): Promise<Uint8Array> {
  checkBatch(batch, path)
  const codec = codecOf(batch.attributes ?? 0)
  if (codec) await loadCodec(codec)
  return encodeLoadedBatch(batch, path)
}

/** The same for a batch whose codec is loaded. Throws EncodeError. */
export function encodeLoadedBatch(batch: RecordBatch, path = 'records.batch[0]'): Uint8Array {
  const { magic = 2, attributes = 0 } = batch
  if (![0, 1, 2].includes(magic)) throw new EncodeError(`${path}.magic`, '0, 1 or 2', describe(magic))
  if (magic < 2) return encodeMessages(batch, path)
  if ((attributes & 7) === 0) return encodeBatch(batch, path)
  const codec = codecOf(attributes)
  if (!codec) throw new EncodeError(`${path}.attributes`, 'a codec that is known', compressionOf(attributes))
  const plain = encodeBatch({ ...batch, attributes: attributes & ~7 }, path)
  const records = compressLoaded(codec, plain.subarray(BATCH_HEADER))
  const writer = new Writer(BATCH_HEADER + records.length)
  writer.raw(plain.subarray(0, BATCH_HEADER))
  writer.patch(CRC_START + 1, Uint8Array.of(attributes & 0xff))
  writer.raw(records)
  return sealed(writer)
}

/** The writer of the last batch. The next one uses its memory again, because clearing new memory takes time. */
let spareWriter: Writer | undefined
/** Twice the default of max.request.size. */
const MAX_SPARE_BYTES = 2 << 20

/** One uncompressed batch of magic 2; throws EncodeError. */
export function encodeBatch(batch: RecordBatch, path = 'records.batch[0]'): Uint8Array {
  const attributes = batch.attributes ?? 0
  if ((attributes & 7) !== 0) throw new EncodeError(`${path}.attributes`, 'no compression', compressionOf(attributes))
  const { records } = batch
  const writer = spareWriter ?? new Writer()
  spareWriter = undefined
  writer.length = 0
  // The records are checked and written first, because the header depends on them.
  writer.raw(new Uint8Array(BATCH_HEADER))
  // forEach would leave out missing elements.
  for (let i = 0; i < records.length; i++) {
    const record = records[i]!
    if (isObject(record) && writePlainRecord(writer, record, i)) continue
    checkRecord(record, () => `${path}.records[${i}]`)
    writeRecord(writer, record, i)
  }
  writer.patch(0, encodeHead(batch, path))
  if (writer.length <= MAX_SPARE_BYTES) spareWriter = writer
  return sealed(writer)
}

const isObject = (record: unknown): boolean => typeof record === 'object' && record !== null

/** Fills in length and checksum, and returns the batch. */
function sealed(writer: Writer): Uint8Array {
  writer.patchInt32(8, writer.length - LOG_OVERHEAD)
  writer.patchInt32(CRC_START - 4, crc32c(writer.view(), CRC_START))
  return writer.finish()
}

/** Writes the header of a batch; its length and CRC are still zero. */
function encodeHead(batch: RecordBatch, path: string): Uint8Array {
  const { records, attributes = 0 } = batch
  const writer = new Writer(BATCH_HEADER)
  const baseTimestamp = batch.baseTimestamp ?? 0n
  const put = (type: Scalar, name: string, value: unknown): void => writeScalar(writer, type, value, `${path}.${name}`)
  put('int64', 'baseOffset', batch.baseOffset ?? 0n)
  writer.int32(0)
  put('int32', 'partitionLeaderEpoch', batch.partitionLeaderEpoch ?? -1)
  writer.int8(2)
  writer.int32(0)
  put('int16', 'attributes', attributes)
  put('int32', 'lastOffsetDelta', batch.lastOffsetDelta ?? lastDelta(records))
  put('int64', 'baseTimestamp', baseTimestamp)
  put('int64', 'maxTimestamp', batch.maxTimestamp ?? baseTimestamp + largestDelta(records))
  put('int64', 'producerId', batch.producerId ?? -1n)
  put('int16', 'producerEpoch', batch.producerEpoch ?? -1)
  put('int32', 'baseSequence', batch.baseSequence ?? -1)
  writer.int32(records.length)
  return writer.finish()
}

/** Writes one record with its length. */
export function encodeRecord(record: RecordValue, index = 0): Uint8Array {
  checkRecord(record, () => 'record')
  const writer = new Writer(64)
  writeRecord(writer, record, index)
  return writer.finish()
}

const MAX_INT64 = 2n ** 63n - 1n

/** `path` is a function, because making a text for each of many records would take longer than writing them. */
function checkRecord(record: RecordValue, path: () => string): void {
  checkObject(record, path, 'a record')
  const { attributes = 0, timestampDelta = 0n, offsetDelta = 0, key, value, headers } = record
  if (!Number.isInteger(attributes) || (attributes << 24) >> 24 !== attributes)
    throw new EncodeError(`${path()}.attributes`, 'int8, -128 to 127', describe(attributes))
  if (typeof timestampDelta !== 'bigint' || timestampDelta > MAX_INT64 || timestampDelta < -MAX_INT64 - 1n)
    throw new EncodeError(`${path()}.timestampDelta`, 'varlong, a bigint of 64 bits', describe(timestampDelta))
  if (!Number.isInteger(offsetDelta) || (offsetDelta | 0) !== offsetDelta)
    throw new EncodeError(`${path()}.offsetDelta`, 'varint, -2147483648 to 2147483647', describe(offsetDelta))
  checkContent(key, path, 'key')
  checkContent(value, path, 'value')
  if (headers !== undefined && !Array.isArray(headers))
    throw new EncodeError(`${path()}.headers`, 'an array of headers', describe(headers))
  const all: readonly RecordHeader[] = headers ?? NO_HEADERS
  for (const [i, header] of all.entries()) checkHeader(header, () => `${path()}.headers[${i}]`)
}

function checkHeader(header: RecordHeader, path: () => string): void {
  checkObject(header, path, 'a header with key and value')
  if (typeof header.key !== 'string')
    throw new EncodeError(`${path()}.key`, 'a string, which cannot be null here', describe(header.key))
  checkContent(header.value, path, 'value')
}

function checkContent(content: unknown, path: () => string, name: string): void {
  if (content !== null && !(content instanceof Uint8Array))
    throw new EncodeError(`${path()}.${name}`, 'bytes or null', describe(content))
}

const NO_HEADERS: readonly RecordHeader[] = []

function writeRecord(writer: Writer, record: RecordValue, index: number): void {
  const { timestampDelta = 0n, offsetDelta = index, key, value, headers = NO_HEADERS } = record
  const names = headers.map((header) => utf8Encode(header.key))
  let size =
    1 + varlongSize(timestampDelta) + varintSize(offsetDelta) + sizeOf(key) + sizeOf(value) + varintSize(headers.length)
  headers.forEach((header, i) => {
    size += sizeOf(names[i]!) + sizeOf(header.value)
  })
  writer.varint(size)
  writer.int8(record.attributes ?? 0)
  writer.varlong(timestampDelta)
  writer.varint(offsetDelta)
  writeNullable(writer, key)
  writeNullable(writer, value)
  writer.varint(headers.length)
  headers.forEach((header, i) => {
    writeNullable(writer, names[i]!)
    writeNullable(writer, header.value)
  })
}

/** Writes one header of a record. */
export function encodeHeader(header: RecordHeader): Uint8Array {
  checkHeader(header, () => 'header')
  const writer = new Writer(32)
  writeNullable(writer, utf8Encode(header.key))
  writeNullable(writer, header.value)
  return writer.finish()
}

/** Writes bytes after their varint length; null is length -1. */
export function encodeNullable(bytes: Uint8Array | null): Uint8Array {
  const writer = new Writer((bytes?.length ?? 0) + 5)
  writeNullable(writer, bytes)
  return writer.finish()
}

const sizeOf = (bytes: Uint8Array | null): number => (bytes === null ? 1 : varintSize(bytes.length) + bytes.length)

function writeNullable(writer: Writer, bytes: Uint8Array | null): void {
  if (bytes === null) return writer.varint(-1)
  writer.varint(bytes.length)
  writer.raw(bytes)
}
