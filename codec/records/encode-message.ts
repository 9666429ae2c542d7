/** Writes message sets of magic 0 and 1: one message for each record, or one compressed message around all of them. */
import { crc32 } from '../bytes/crc32.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import { describe, writeScalar } from '../bytes/scalars.ts'
import { Writer } from '../bytes/writer.ts'
import { checkObject } from './check-batch.ts'
import { codecOf, compressionOf, describeCodecs, isAllowed } from './compression/codecs.ts'
import { compressLoaded } from './decompress.ts'
import {
  largestDelta,
  lastDelta,
  LOG_OVERHEAD,
  MAGIC_OFFSET,
  MESSAGE_HEAD,
  type RecordBatch,
  type RecordValue,
} from './value.ts'

/** A key or value of a message: bytes after their int32 length; null is length -1. */
export function encodeInt32Bytes(bytes: Uint8Array | null): Uint8Array {
  const writer = new Writer((bytes?.length ?? 0) + 4)
  writeInt32Bytes(writer, bytes)
  return writer.finish()
}

function writeInt32Bytes(writer: Writer, bytes: Uint8Array | null): void {
  writer.int32(bytes?.length ?? -1)
  if (bytes) writer.raw(bytes)
}

interface Message {
  readonly offset: bigint
  readonly magic: number
  readonly attributes: number
  /** Not written with magic 0. */
  readonly timestamp: bigint
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
}

/**
 * Writes the records as messages. Headers are refused, because messages cannot have them; producer and epoch are
 * ignored. The codec must be loaded.
 */
export function encodeMessages(batch: RecordBatch, path: string): Uint8Array {
  const { magic = 2, attributes = 0, baseOffset = 0n, baseTimestamp = 0n, records } = batch
  const codec = codecOf(attributes)
  if (!isAllowed(magic, attributes))
    throw new EncodeError(`${path}.attributes`, `${describeCodecs(magic)} before magic 2`, compressionOf(attributes))
  const content = encodePlainMessages(batch, path)
  if (!codec) return content
  const value = compressLoaded(codec, content, { magic })
  const wrapper = new Writer(value.length + LOG_OVERHEAD + 32)
  const offset = baseOffset + BigInt(batch.lastOffsetDelta ?? lastDelta(records))
  const timestamp = batch.maxTimestamp ?? baseTimestamp + largestDelta(records)
  writeMessage(wrapper, { offset, magic, attributes, timestamp, key: null, value }, path)
  return wrapper.finish()
}

/** The messages without compression; for a batch with compression, those inside it. */
export function encodePlainMessages(batch: RecordBatch, path = 'records.batch[0]'): Uint8Array {
  const { magic = 2, attributes = 0, baseOffset = 0n, baseTimestamp = 0n, records } = batch
  const codec = codecOf(attributes)
  // In a compressed message of magic 1, offsets count from the first message, so that a broker does not have to rewrite
  // them.
  const base = codec && magic === 1 ? 0n : baseOffset
  const writer = new Writer(64 + records.length * 64)
  for (const [i, record] of records.entries()) {
    const at = `${path}.records[${String(i)}]`
    checkRecord(record, at)
    const { timestampDelta = 0n, offsetDelta = i, key, value } = record
    writeMessage(
      writer,
      {
        offset: base + BigInt(offsetDelta),
        magic,
        attributes: codec ? (record.attributes ?? (magic === 1 ? attributes & 8 : 0)) : attributes,
        timestamp: baseTimestamp + timestampDelta,
        key,
        value,
      },
      at,
    )
  }
  return writer.finish()
}

function checkRecord(record: RecordValue, path: string): void {
  checkObject(record, () => path, 'a record')
  const { headers = [], offsetDelta = 0, timestampDelta = 0n, key, value } = record
  if (!Array.isArray(headers) || headers.length > 0)
    throw new EncodeError(
      `${path}.headers`,
      'no headers before magic 2',
      Array.isArray(headers) ? String(headers.length) : describe(headers),
    )
  if (!Number.isSafeInteger(offsetDelta))
    throw new EncodeError(`${path}.offsetDelta`, 'an integer', describe(offsetDelta))
  if (typeof timestampDelta !== 'bigint')
    throw new EncodeError(`${path}.timestampDelta`, 'a bigint', describe(timestampDelta))
  for (const [name, content] of Object.entries({ key, value }))
    if (content !== null && !(content instanceof Uint8Array))
      throw new EncodeError(`${path}.${name}`, 'bytes or null', describe(content))
}

function writeMessage(writer: Writer, message: Message, path: string): void {
  const start = writer.length
  const { magic, key, value } = message
  writeScalar(writer, 'int64', message.offset, `${path}.offset`)
  writer.int32((MESSAGE_HEAD[magic] ?? 0) + 8 + (key?.length ?? 0) + (value?.length ?? 0) - LOG_OVERHEAD)
  writer.int32(0)
  writer.int8(magic)
  writeScalar(writer, 'int8', message.attributes, `${path}.attributes`)
  if (magic === 1) writeScalar(writer, 'int64', message.timestamp, `${path}.timestamp`)
  writeInt32Bytes(writer, key)
  writeInt32Bytes(writer, value)
  writer.patchInt32(start + LOG_OVERHEAD, crc32(writer.view(), start + MAGIC_OFFSET))
}
