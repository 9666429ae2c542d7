/** Reads the headers of the batches in a record set, without making rows or objects. Messages of magic 0 and 1 count as batches. */
import { int32At, int64At, type Long, longAt, uint16At } from '../bytes/numbers.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET, MESSAGE_HEAD } from './value.ts'

/** Offsets in the header of a batch of magic 2. */
export const BATCH_OFFSETS = {
  length: 8,
  crc: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
} as const

/** Offsets in a message of magic 0 or 1. Only the latter has a timestamp. */
export const MESSAGE_OFFSETS = { crc: 12, attributes: 17, timestamp: 18 } as const

// Bits of the attributes.
const CODEC_MASK = 7
export const TRANSACTIONAL = 0x10
export const CONTROL = 0x20

/** `for (cursor.open(bytes, start, end); cursor.next(); )`. Offsets are exact up to 2^53. */
export class BatchCursor {
  bytes: Uint8Array = new Uint8Array(0)
  /** Where the batch begins, and its size as declared. */
  start = 0
  size = 0
  magic = 2
  #end = 0

  open(bytes: Uint8Array, start: number, end: number): this {
    this.bytes = bytes
    this.start = start
    this.size = 0
    this.#end = end
    return this
  }

  /** Moves to the next batch whose header is whole and plausible. */
  next(): boolean {
    const at = (this.start += this.size)
    this.size = 0
    if (at + MAGIC_OFFSET >= this.#end) return false
    this.magic = this.bytes[at + MAGIC_OFFSET]!
    const head = MESSAGE_HEAD[this.magic] ?? BATCH_HEADER
    const size = LOG_OVERHEAD + int32At(this.bytes, at + BATCH_OFFSETS.length)
    if (this.magic > 2 || size < head || at + head > this.#end) return false
    this.size = size
    return true
  }

  /** After the last batch: whether the bytes end inside a header. */
  get endsInHeader(): boolean {
    const { bytes, start } = this
    const magic = start + MAGIC_OFFSET < this.#end ? bytes[start + MAGIC_OFFSET]! : 2
    return start < this.#end && start + (MESSAGE_HEAD[magic] ?? BATCH_HEADER) > this.#end
  }
  get isLegacy(): boolean {
    return this.magic < 2
  }
  get isTruncated(): boolean {
    return this.start + this.size > this.#end
  }
  get attributes(): number {
    const { bytes, start } = this
    return this.isLegacy
      ? bytes[start + MESSAGE_OFFSETS.attributes]! & 0x0f
      : uint16At(bytes, start + BATCH_OFFSETS.attributes)
  }
  get isCompressed(): boolean {
    return (this.attributes & CODEC_MASK) !== 0
  }
  get isTransactional(): boolean {
    return (this.attributes & TRANSACTIONAL) !== 0
  }
  get isControl(): boolean {
    return (this.attributes & CONTROL) !== 0
  }
  get crc(): number {
    return int32At(this.bytes, this.start + (this.isLegacy ? MESSAGE_OFFSETS.crc : BATCH_OFFSETS.crc))
  }
  /** A compressed legacy message has the offset of its last record here. */
  get baseOffset(): number {
    return int64At(this.bytes, this.start)
  }
  get lastOffsetDelta(): number {
    return this.isLegacy ? 0 : int32At(this.bytes, this.start + BATCH_OFFSETS.lastOffsetDelta)
  }
  get lastOffset(): number {
    return this.baseOffset + this.lastOffsetDelta
  }
  /** A legacy message counts as one, even if it wraps more. */
  get count(): number {
    return this.isLegacy ? 1 : Math.max(0, int32At(this.bytes, this.start + BATCH_OFFSETS.recordCount))
  }
  /** These four are -1 for a legacy message. */
  get maxTimestamp(): number {
    return this.isLegacy ? -1 : int64At(this.bytes, this.start + BATCH_OFFSETS.maxTimestamp)
  }
  get producerId(): Long {
    return this.isLegacy ? -1 : longAt(this.bytes, this.start + BATCH_OFFSETS.producerId)
  }
  get producerEpoch(): number {
    return this.isLegacy ? -1 : (uint16At(this.bytes, this.start + BATCH_OFFSETS.producerEpoch) << 16) >> 16
  }
  get baseSequence(): number {
    return this.isLegacy ? -1 : int32At(this.bytes, this.start + BATCH_OFFSETS.baseSequence)
  }
}
