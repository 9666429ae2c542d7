/** Reads records of every format without making rows, for lists and searches over millions of them. */
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { int32At, type Long, longAt } from '../bytes/numbers.ts'
import { createPlainConstructor } from '../bytes/plain-objects.ts'
import { utf8At } from '../bytes/utf8.ts'
import { unzigzag32 } from '../bytes/varint.ts'
import { isAllMasked } from './crc-problem.ts'
import { BATCH_OFFSETS, BatchCursor, MESSAGE_OFFSETS } from './batch-header.ts'
import { codecOf } from './compression/codecs.ts'
import { decompressContent, type Decompressors } from './decompress.ts'
import { BATCH_HEADER, CRC_START, LOG_APPEND_TIME, MAGIC_OFFSET, MESSAGE_HEAD, type RecordHeader } from './value.ts'

export const addToLong = (base: Long, delta: number): Long =>
  typeof base === 'number' && Number.isSafeInteger(base + delta) ? base + delta : BigInt(base) + BigInt(delta)

/** A batch, or a message of magic 0 or 1. */
export interface Batch {
  /** Shorter than its declared size if it is truncated. */
  readonly bytes: Uint8Array
  readonly isTruncated: boolean
  readonly magic: number
  readonly attributes: number
  readonly baseOffset: Long
  readonly isControl: boolean
  /** As its header declares it. A legacy message counts as one. */
  readonly count: number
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
export type BatchFault = 'truncated' | 'corrupt' | 'masked' | 'over-limit'
type OnFault = (fault: BatchFault) => void

const NO_HEADERS: readonly RecordHeader[] = []
const Header = /* @__PURE__ */ createPlainConstructor<RecordHeader>()

function toBatch(cursor: BatchCursor): Batch {
  const { start, size, isTruncated, magic, attributes, isControl, count } = cursor
  const bytes = cursor.bytes.subarray(start, start + size)
  const transaction = cursor.isTransactional ? cursor.producerId : undefined
  return { bytes, isTruncated, magic, attributes, baseOffset: longAt(bytes, 0), isControl, count, transaction }
}

export function* listBatches(set: Uint8Array, onFault?: OnFault): Generator<Batch, void> {
  const cursor = new BatchCursor().open(set, 0, set.length)
  while (cursor.next()) yield toBatch(cursor)
  if (cursor.endsInHeader) onFault?.('truncated')
  // A preallocated segment ends with zeros.
  else if (onFault && set.subarray(cursor.start).some((byte) => byte !== 0)) onFault('corrupt')
}

/** The messages in a compressed message of magic 0 or 1. It is exact if all can be read, which needs `loadCodecs`. */
export function countWrapped(cursor: BatchCursor): { readonly count: number; readonly isExact: boolean } {
  const batch = toBatch(cursor)
  const { bytes, fault } = inflate(batch, readPlainMessage(batch)?.value ?? new Uint8Array(0))
  const inner = new BatchCursor().open(bytes, 0, bytes.length)
  let count = 0
  while (inner.next() && !inner.isTruncated) count++
  return { count, isExact: fault === undefined && inner.start === bytes.length }
}

/** Whether the checksum of the whole batch or message at `[at, end)` is right. */
export const hasRightChecksum = (bytes: Uint8Array, at: number, end: number): boolean =>
  bytes[at + MAGIC_OFFSET] === 2
    ? crc32c(bytes, at + CRC_START, end) === int32At(bytes, at + BATCH_OFFSETS.crc) >>> 0
    : crc32(bytes, at + MAGIC_OFFSET, end) === int32At(bytes, at + MESSAGE_OFFSETS.crc) >>> 0

/** After a failed read, `at` is Infinity. */
export class RecordCursor {
  at = 0
  /** Whether it has read something that the decoder may refuse: a long varint, or a length below the smallest. */
  hasDoubts = false

  constructor(readonly bytes: Uint8Array) {}

  varint(): number {
    const { bytes, at } = this
    // Up to four bytes need no floating-point arithmetic.
    for (let i = 0, raw = 0; i < 4 && at + i < bytes.length; i++) {
      const byte = bytes[at + i]!
      raw |= (byte & 0x7f) << (7 * i)
      if (byte >= 0x80) continue
      this.at = at + i + 1
      return unzigzag32(raw)
    }
    this.hasDoubts = true
    return this.#longVarint()
  }

  #longVarint(): number {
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

  /** Moves from the start of a record to the length of its key, and returns where the record ends. */
  skipToKey(): number {
    const end = this.varint() + this.at++
    this.varint()
    this.varint()
    return end
  }

  int32(): number {
    return int32At(this.bytes, (this.at += 4) - 4)
  }

  content(length: number): Uint8Array | null {
    return length < 0 ? null : this.bytes.subarray(this.at, (this.at += length))
  }

  /** Moves over a length and its content. False if that goes beyond `limit`, or has bytes and fails the test. */
  passes(test: PartTest | undefined, limit: number): boolean {
    const length = Math.max(0, this.varint())
    const start = this.at
    this.at += length
    return this.at <= limit && (length === 0 || !test || test(this.bytes, start, this.at))
  }
}

/** Reads the uncompressed records of a batch. Its fields are those of the record that `next` read last. */
export class RecordFields extends RecordCursor {
  timestampDelta = 0
  offsetDelta = 0
  key: Uint8Array | null = null
  value: Uint8Array | null = null
  headers = NO_HEADERS
  // `subarray` looks these up for each view, which takes as long as making it.
  readonly #buffer = this.bytes.buffer
  readonly #byteOffset = this.bytes.byteOffset
  #end = 0

  /** False if the record is malformed. */
  next(): boolean {
    this.#end = this.varint() + this.at
    if (this.#end > this.bytes.length) return false
    // The attributes of a record are unused.
    this.at++
    this.timestampDelta = this.varint()
    this.offsetDelta = this.varint()
    this.key = this.#readContent()
    this.value = this.#readContent()
    const count = this.#readLength(0)
    // A header has at least two bytes.
    if (count > (this.#end - this.at) / 2) return false
    this.headers = count > 0 ? this.#readHeaders(count) : NO_HEADERS
    return this.at === this.#end
  }

  #readLength(min: 0 | -1): number {
    const length = this.varint()
    if (length >= min) return length
    this.hasDoubts = true
    return min
  }

  #readContent(): Uint8Array | null {
    const length = this.#readLength(-1)
    if (length < 0) return null
    const start = this.at
    this.at += length
    return this.at > this.#end ? null : new Uint8Array(this.#buffer, this.#byteOffset + start, length)
  }

  #readHeaders(count: number): RecordHeader[] {
    const headers = new Array<RecordHeader>(count)
    for (let i = 0; i < count && this.at <= this.#end; i++) {
      const length = this.#readLength(0)
      const start = this.at
      this.at += length
      const header = (headers[i] = new Header())
      header.key = this.at > this.#end ? '' : utf8At(this.bytes, start, this.at)
      header.value = this.#readContent()
    }
    return headers
  }
}

/** Where the length of a record's key is, and where the record ends. Undefined if it is malformed. */
export function findKeyStart(
  bytes: Uint8Array,
  at: number,
): { readonly key: number; readonly end: number } | undefined {
  const cursor = new RecordCursor(bytes)
  cursor.at = at
  const end = cursor.skipToKey()
  return cursor.at < end ? { key: cursor.at, end } : undefined
}

/** Visits the keys that are neither null nor empty, in the uncompressed records of a batch. */
export function forEachKey(records: Uint8Array, visit: (start: number, end: number, record: number) => void): void {
  const cursor = new RecordCursor(records)
  for (let i = 0; cursor.at < records.length; i++) {
    const end = cursor.skipToKey()
    if (cursor.at >= end || end > records.length) return
    const length = cursor.varint()
    if (length > 0 && cursor.at + length <= end) visit(cursor.at, cursor.at + length, i)
    cursor.at = end
  }
}

/** The first record of a batch whose offsetDelta is impossible. Gaps are not: compaction leaves them. */
export interface WrongOffsetDelta {
  readonly record: number
  readonly delta: number
  /** `repeats` and `falls` compare it with the record before it, and `passes` with lastOffsetDelta. */
  readonly fault: 'repeats' | 'falls' | 'negative' | 'passes'
  /** The delta before it, or lastOffsetDelta. */
  readonly limit: number
}

/** `records` are uncompressed, and are checked as far as they are whole. */
export function findWrongOffsetDelta(records: Uint8Array, lastOffsetDelta: number): WrongOffsetDelta | undefined {
  const cursor = new RecordCursor(records)
  for (let record = 0, previous = -1; cursor.at < records.length; record++) {
    const end = cursor.varint() + cursor.at++
    cursor.varint()
    const delta = cursor.varint()
    if (cursor.at >= end || end > records.length) return undefined
    if (delta < 0) return { record, delta, fault: 'negative', limit: 0 }
    if (delta <= previous) return { record, delta, fault: delta === previous ? 'repeats' : 'falls', limit: previous }
    if (delta > lastOffsetDelta) return { record, delta, fault: 'passes', limit: lastOffsetDelta }
    previous = delta
    cursor.at = end
  }
  return undefined
}

/** Gets the uncompressed records of a batch, and says whether to leave them out. */
export type SkipRecords = (records: Uint8Array, count: number) => boolean

type PartTest = (records: Uint8Array, start: number, end: number) => boolean

/** Whether there are exactly `count` well-formed records, and all their keys, values and header keys pass. It allocates nothing. */
export function everyRecord(records: Uint8Array, count: number, testPart: PartTest, testHeaderKey: PartTest): boolean {
  const cursor = new RecordCursor(records)
  for (let left = count; left > 0; left--) {
    const end = cursor.skipToKey()
    if (end > records.length || !cursor.passes(testPart, end) || !cursor.passes(testPart, end)) return false
    for (let headers = cursor.varint(); headers > 0; headers--)
      if (!cursor.passes(testHeaderKey, end) || !cursor.passes(undefined, end)) return false
    if (cursor.at !== end) return false
  }
  return cursor.at === records.length
}

/** Twice the default of max.request.size. Longer content gets a buffer of its own. */
const SCRATCH_BYTES = 2 << 20
/** A search skips most batches. With a new buffer for each, it takes a fifth longer, much of it in garbage collection. */
let searchScratch: Uint8Array | undefined

export function inflate(
  { attributes, magic }: Batch,
  bytes: Uint8Array,
  decompressors?: Decompressors,
  scratch?: Uint8Array,
): { bytes: Uint8Array; fault?: BatchFault } {
  if ((attributes & 7) === 0) return { bytes }
  const codec = codecOf(attributes)
  const content = codec && decompressContent(codec, bytes, { magic, decompressors, scratch })
  if (content && !content.problem) return content
  if (isAllMasked(bytes)) return { bytes: new Uint8Array(0), fault: 'masked' }
  return {
    bytes: content?.bytes ?? new Uint8Array(0),
    fault: content?.problem?.code === 'over-limit' ? 'over-limit' : 'corrupt',
  }
}

/** The records that can be read; then at most one call of `onFault`. Needs `loadCodecs`. */
export function* listRecords(
  batch: Batch,
  onFault?: OnFault,
  decompressors?: Decompressors,
  skip?: SkipRecords,
): Generator<PlainRecord, void> {
  const fault = yield* batch.magic === 2 ? readBatch(batch, decompressors, skip) : readMessage(batch, decompressors)
  if (batch.isTruncated || fault) onFault?.(batch.isTruncated ? 'truncated' : fault!)
}

/** With LogAppendTime, all records have the batch's max timestamp, and their deltas do not count. */
export function timeOf({ bytes, attributes }: Batch): { readonly baseTimestamp: Long; readonly isAppendTime: boolean } {
  const isAppendTime = (attributes & LOG_APPEND_TIME) !== 0
  const baseTimestamp = longAt(bytes, isAppendTime ? BATCH_OFFSETS.maxTimestamp : BATCH_OFFSETS.baseTimestamp)
  return { baseTimestamp, isAppendTime }
}

function* readBatch(
  batch: Batch,
  decompressors?: Decompressors,
  skip?: SkipRecords,
): Generator<PlainRecord, BatchFault | undefined> {
  const scratch = skip && (searchScratch ??= new Uint8Array(SCRATCH_BYTES))
  const { bytes: content, fault } = inflate(batch, batch.bytes.subarray(BATCH_HEADER), decompressors, scratch)
  const count = int32At(batch.bytes, BATCH_OFFSETS.recordCount)
  if (skip?.(content, count) === true) return fault
  // Records are views of these bytes, and outlast the next batch.
  const bytes = content.buffer === scratch?.buffer ? content.slice() : content
  const { baseTimestamp, isAppendTime } = timeOf(batch)
  const fields = new RecordFields(bytes)
  for (let left = count; left > 0; left--) {
    if (!fields.next()) return fault ?? 'corrupt'
    const { timestampDelta, offsetDelta, key, value, headers } = fields
    const timestamp = isAppendTime ? baseTimestamp : addToLong(baseTimestamp, timestampDelta)
    const offset = addToLong(batch.baseOffset, offsetDelta)
    yield { offset, timestamp: timestamp === -1 ? null : timestamp, key, value, headers }
  }
  return fault ?? (fields.at === bytes.length ? undefined : 'corrupt')
}

function readPlainMessage({ bytes, magic, baseOffset }: Batch): PlainRecord | undefined {
  const cursor = new RecordCursor(bytes)
  cursor.at = MESSAGE_HEAD[magic] ?? Infinity
  const timestamp = magic === 0 ? -1 : longAt(bytes, MESSAGE_OFFSETS.timestamp)
  const key = cursor.content(cursor.int32())
  const value = cursor.content(cursor.int32())
  if (cursor.at !== bytes.length) return undefined
  return { offset: baseOffset, timestamp: timestamp === -1 ? null : timestamp, key, value, headers: NO_HEADERS }
}

function* readMessage(batch: Batch, decompressors?: Decompressors): Generator<PlainRecord, BatchFault | undefined> {
  const outer = readPlainMessage(batch)
  if (!outer) return 'corrupt'
  if ((batch.attributes & 7) === 0) {
    yield outer
    return undefined
  }
  const content = inflate(batch, outer.value ?? new Uint8Array(0), decompressors)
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
