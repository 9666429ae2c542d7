/** Reads records of every format without making rows, for lists and searches over millions of them. */
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { int32At, int64At } from '../bytes/numbers.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { codecOf } from './compression/codecs.ts'
import { decompressLoaded } from './decompress.ts'
import {
  BATCH_HEADER,
  CRC_START,
  LOG_APPEND_TIME,
  LOG_OVERHEAD,
  MAGIC_OFFSET,
  MESSAGE_HEAD,
  type RecordHeader,
} from './value.ts'

/** A bigint only beyond 2^53. */
export type Long = number | bigint

export function longAt(bytes: Uint8Array, at: number): Long {
  const value = int64At(bytes, at)
  return Number.isSafeInteger(value) ? value : new DataView(bytes.buffer, bytes.byteOffset).getBigInt64(at)
}

export const addToLong = (base: Long, delta: number): Long =>
  typeof base === 'number' && Number.isSafeInteger(base + delta) ? base + delta : BigInt(base) + BigInt(delta)

/** A batch, or a message of magic 0 or 1. */
export interface Batch {
  /** As much as there is of it. */
  readonly bytes: Uint8Array
  readonly isTruncated: boolean
  readonly magic: number
  readonly attributes: number
  readonly baseOffset: Long
  readonly isControl: boolean
  /** The producer id, if the batch is part of a transaction. */
  readonly transaction: Long | undefined
}

export interface PlainRecord {
  readonly offset: Long
  readonly timestamp: Long | null
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers: readonly RecordHeader[]
}

/** Why some or all records of a batch are missing. */
export type BatchFault = 'truncated' | 'corrupt' | 'over-limit'
type OnFault = (fault: BatchFault) => void

const TRANSACTIONAL = 0x10
const CONTROL = 0x20
// Offsets in the header of a batch.
const ATTRIBUTES = 22
const BASE_TIMESTAMP = 27
const MAX_TIMESTAMP = 35
const PRODUCER_ID = 43
const RECORD_COUNT = 57

const NO_HEADERS: readonly RecordHeader[] = []

export function* listBatches(set: Uint8Array, onFault?: OnFault): Generator<Batch, void> {
  for (let at = 0; at < set.length;) {
    const magic = set[at + MAGIC_OFFSET] ?? 2
    const head = MESSAGE_HEAD[magic] ?? BATCH_HEADER
    const size = LOG_OVERHEAD + int32At(set, at + 8)
    if (at + head > set.length) return onFault?.('truncated')
    // A preallocated segment ends with zeros.
    if (magic > 2 || size < head) return set.subarray(at).some((byte) => byte !== 0) ? onFault?.('corrupt') : undefined
    const bytes = set.subarray(at, (at += size))
    const attributes = magic === 2 ? bytes[ATTRIBUTES]! : bytes[MAGIC_OFFSET + 1]! & 0x0f
    yield {
      bytes,
      isTruncated: bytes.length < size,
      magic,
      attributes,
      baseOffset: longAt(bytes, 0),
      isControl: (attributes & CONTROL) !== 0,
      transaction: (attributes & TRANSACTIONAL) === 0 ? undefined : longAt(bytes, PRODUCER_ID),
    }
  }
}

/** Whether the checksum of the whole batch or message at `[at, end)` is right. */
export const hasRightChecksum = (bytes: Uint8Array, at: number, end: number): boolean =>
  bytes[at + MAGIC_OFFSET] === 2
    ? crc32c(bytes, at + CRC_START, end) === int32At(bytes, at + CRC_START - 4) >>> 0
    : crc32(bytes, at + MAGIC_OFFSET, end) === int32At(bytes, at + LOG_OVERHEAD) >>> 0

/** After a failed read, `at` is Infinity. */
class RecordCursor {
  at = 0

  constructor(readonly bytes: Uint8Array) {}

  varint(): number {
    const { bytes } = this
    let raw = 0
    for (let weight = 1; this.at < bytes.length && weight <= 2 ** 63; weight *= 128) {
      const byte = bytes[this.at++]!
      raw += (byte & 0x7f) * weight
      if (byte < 0x80) return raw < 2 ** 31 ? (raw >>> 1) ^ -(raw & 1) : raw % 2 === 0 ? raw / 2 : -(raw + 1) / 2
    }
    this.at = Infinity
    return -1
  }

  int32(): number {
    return int32At(this.bytes, (this.at += 4) - 4)
  }

  content(length: number): Uint8Array | null {
    return length < 0 ? null : this.bytes.subarray(this.at, (this.at += length))
  }

  headers(end: number): readonly RecordHeader[] {
    const count = this.varint()
    if (count <= 0) return NO_HEADERS
    const headers: RecordHeader[] = []
    while (headers.length < count && this.at <= end) {
      const key = this.content(this.varint())
      headers.push({ key: key ? utf8Decode(key) : '', value: this.content(this.varint()) })
    }
    return headers
  }
}

function inflate({ attributes, magic }: Batch, bytes: Uint8Array): { bytes: Uint8Array; fault?: BatchFault } {
  if ((attributes & 7) === 0) return { bytes }
  const codec = codecOf(attributes)
  const content = codec && decompressLoaded(codec, bytes, { magic })
  if (content && !content.problem) return content
  return {
    bytes: content?.bytes ?? new Uint8Array(0),
    fault: content?.problem?.code === 'over-limit' ? 'over-limit' : 'corrupt',
  }
}

/** The records that can be read; then at most one call of `onFault`. Needs `loadCodecs`. */
export function* listRecords(batch: Batch, onFault?: OnFault): Generator<PlainRecord, void> {
  const fault = yield* batch.magic === 2 ? readBatch(batch) : readMessage(batch)
  if (batch.isTruncated || fault) onFault?.(batch.isTruncated ? 'truncated' : fault!)
}

function* readBatch(batch: Batch): Generator<PlainRecord, BatchFault | undefined> {
  const { bytes, fault } = inflate(batch, batch.bytes.subarray(BATCH_HEADER))
  const isAppendTime = (batch.attributes & LOG_APPEND_TIME) !== 0
  const baseTimestamp = longAt(batch.bytes, isAppendTime ? MAX_TIMESTAMP : BASE_TIMESTAMP)
  const cursor = new RecordCursor(bytes)
  for (let left = int32At(batch.bytes, RECORD_COUNT); left > 0; left--) {
    const end = cursor.varint() + cursor.at
    // The attributes of a record are unused.
    cursor.at++
    const timestampDelta = cursor.varint()
    const timestamp = isAppendTime ? baseTimestamp : addToLong(baseTimestamp, timestampDelta)
    const offset = addToLong(batch.baseOffset, cursor.varint())
    const key = cursor.content(cursor.varint())
    const value = cursor.content(cursor.varint())
    const headers = cursor.headers(Math.min(end, bytes.length))
    if (cursor.at !== end || end > bytes.length) return fault ?? 'corrupt'
    yield { offset, timestamp: timestamp === -1 ? null : timestamp, key, value, headers }
  }
  return fault ?? (cursor.at === bytes.length ? undefined : 'corrupt')
}

function readPlainMessage({ bytes, magic, baseOffset }: Batch): PlainRecord | undefined {
  const cursor = new RecordCursor(bytes)
  cursor.at = MESSAGE_HEAD[magic] ?? Infinity
  const timestamp = magic === 0 ? -1 : longAt(bytes, MAGIC_OFFSET + 2)
  const key = cursor.content(cursor.int32())
  const value = cursor.content(cursor.int32())
  if (cursor.at !== bytes.length) return undefined
  return { offset: baseOffset, timestamp: timestamp === -1 ? null : timestamp, key, value, headers: NO_HEADERS }
}

function* readMessage(batch: Batch): Generator<PlainRecord, BatchFault | undefined> {
  const outer = readPlainMessage(batch)
  if (!outer) return 'corrupt'
  if ((batch.attributes & 7) === 0) {
    yield outer
    return undefined
  }
  const content = inflate(batch, outer.value ?? new Uint8Array(0))
  let { fault } = content
  const inner = Array.from(
    listBatches(content.bytes, () => (fault ??= 'corrupt')),
    readPlainMessage,
  )
  // With magic 1, inner offsets are relative, and the wrapper has that of the last message (KIP-31).
  const last = Number(inner.at(-1)?.offset ?? 0)
  const isAppendTime = (batch.attributes & LOG_APPEND_TIME) !== 0
  for (const message of inner) {
    if (!message) return fault ?? 'corrupt'
    const offset =
      batch.magic === 0 || outer.offset === 0 ? message.offset : addToLong(outer.offset, Number(message.offset) - last)
    yield { ...message, offset, timestamp: isAppendTime ? outer.timestamp : message.timestamp }
  }
  return fault
}
