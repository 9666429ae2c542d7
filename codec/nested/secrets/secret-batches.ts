/**
 * Finds the secrets in batches by judging each record, without making rows. Bytes that cannot be split into records are
 * masked if they show a record with a secret, if their neighbours have secrets, or if their topic is named like one
 * that has.
 */
import { int32At } from '../../bytes/numbers.ts'
import { type Secrecy, type SecretRange, secrecyOf, toSecretRange } from '../../layout/secrets.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { type Codec, codecOf, codecStartingAt } from '../../records/compression/codecs.ts'
import { decompressContent, decompressLoaded, type Decompressors } from '../../records/decompress.ts'
import { findValidBatch } from '../../records/unaligned.ts'
import { BATCH_HEADER, MESSAGE_HEAD } from '../../records/value.ts'
import { hasRightChecksum, RecordCursor } from '../../records/walk-records.ts'
import {
  findRecordSecrets,
  findStraySecrets,
  showsStatusKey,
  startsLikeConnectKey,
  startsLikeSecretMetadata,
} from './secret-records.ts'

export interface ScanOptions {
  readonly inSecretTopic?: boolean
  readonly partition?: number | undefined
  /** Whether to open the compressed content at this offset. By default, none is opened. */
  readonly opens?: ((start: number) => boolean) | undefined
  readonly decompressors?: Decompressors | undefined
}

/** Twice the default of max.request.size. Longer content gets a buffer of its own. */
const SCRATCH_BYTES = 2 << 20
let scratch: Uint8Array | undefined

/** Before its value, a record of Connect has a few numbers and a connector's name. */
const MAX_RECORD_HEAD = 300
/** Holds a record's numbers and the start of its key, also in a message of magic 0 or 1. */
const FIRST_KEY_BYTES = 64

/** Connect's config topic and the metadata log have only partition 0. */
const mayHoldConfigs = ({ partition = 0 }: ScanOptions): boolean => partition <= 0

/** After lost bytes, records can begin in what looks like a header. The first byte would find the batch itself again. */
const searchStartOf = ({ start }: BatchCursor): number => start + 1

/** One record set, or the content of one compressed batch. */
export class SecretScan {
  readonly #found: SecretRange[] = []
  readonly #unread: SecretRange[] = []
  readonly #cursor: RecordCursor
  /** Whether the topic's name makes all that cannot be read a secret. */
  readonly #masksUnread: boolean
  /** Where the first bytes without a known structure begin. */
  unreadStart = Infinity

  constructor(
    readonly bytes: Uint8Array,
    readonly options: ScanOptions,
  ) {
    this.#cursor = new RecordCursor(bytes)
    this.#masksUnread = options.inSecretTopic === true && mayHoldConfigs(options)
  }

  /** Can overlap. One is empty if the bytes end just before a secret. */
  get secrets(): SecretRange[] {
    const secrecy = this.#masksUnread ? 'secret' : secrecyOf(this.#found)
    if (!secrecy) return []
    const unread = this.#unread.filter(({ start, end }) => start < end)
    return this.#found.concat(unread.map(({ start, end }) => toSecretRange(start, end, secrecy)))
  }

  batches(start: number, end: number): this {
    const batch = new BatchCursor().open(this.bytes, start, end)
    const wholeStarts: number[] = []
    let nextOffset = NaN
    let isAligned = false
    while (batch.next()) {
      this.#batch(batch, Math.min(end, batch.start + batch.size))
      // The partial batch that ends a Fetch response continues the offsets.
      isAligned = batch.isTruncated ? batch.baseOffset === nextOffset : batch.start + batch.size === end
      if (!batch.isTruncated) wholeStarts.push(batch.start)
      nextOffset = batch.lastOffset + 1
    }
    if (!isAligned) this.#judgeOverrun(wholeStarts, end)
    // A preallocated segment ends with zeros.
    const hasRest = !batch.endsInHeader && this.bytes.subarray(batch.start, end).some((byte) => byte !== 0)
    return hasRest ? this.unread(batch.start, end) : this
  }

  /**
   * After a wrong length, the rest of a batch is read as further batches. None has a right checksum, so the first of
   * the damaged batches at the end is judged again, with all bytes after it.
   */
  #judgeOverrun(starts: readonly number[], end: number): void {
    let damaged: BatchCursor | undefined
    for (const start of starts.toReversed()) {
      const batch = new BatchCursor().open(this.bytes, start, end)
      batch.next()
      if (hasRightChecksum(this.bytes, start, start + batch.size)) break
      damaged = batch
    }
    if (damaged) this.#batch(damaged, end)
  }

  #batch(batch: BatchCursor, end: number): void {
    const { start, isTruncated } = batch
    let isDamaged: boolean | undefined
    const checksDamage = (): boolean => (isDamaged ??= !isTruncated && !hasRightChecksum(this.bytes, start, end))
    if (batch.isLegacy) this.#message(batch, end, checksDamage)
    else if (batch.isCompressed) this.#compressed(batch, start + BATCH_HEADER, end, checksDamage)
    else this.records(start + BATCH_HEADER, end, checksDamage, searchStartOf(batch))
  }

  /** `searchStart` is used if not even the first record can be read, or if those that were read may be misaligned. */
  records(start: number, end: number, isDamaged: () => boolean, searchStart = start): this {
    const cursor = this.#cursor
    for (cursor.at = start; cursor.at < end;) {
      const record = cursor.at
      const recordEnd = cursor.skipToKey()
      const keyLength = cursor.varint()
      const keyStart = cursor.at
      cursor.at += Math.max(0, keyLength)
      const valueLength = cursor.varint()
      const valueStart = cursor.at
      cursor.at += Math.max(0, valueLength)
      for (let parts = 2 * cursor.varint(); parts > 0 && cursor.at <= end; parts--) cursor.passes(undefined, end)
      if (cursor.at !== recordEnd || recordEnd > end) {
        this.#judgeRest(keyStart, keyLength, Math.min(valueStart, end), end, isDamaged)
        // A truncated record keeps its key.
        const keepsKey = recordEnd > end && Math.min(valueStart, end) - record <= MAX_RECORD_HEAD
        const mayBeMisaligned = record === start || (this.#found.length === 0 && isDamaged())
        return this.unread(mayBeMisaligned ? searchStart : record, end, keepsKey ? Math.min(valueStart, end) : record)
      }
      if (valueLength > 0) this.#judge(keyStart, keyLength, valueStart, valueStart + valueLength, isDamaged)
    }
    return this
  }

  /** A message of magic 0 or 1. */
  #message(message: BatchCursor, end: number, isDamaged: () => boolean): void {
    const { start, magic, isCompressed } = message
    const keyStart = start + MESSAGE_HEAD[magic]! + 4
    const keyLength = int32At(this.bytes, keyStart - 4)
    const valueStart = keyStart + Math.max(0, keyLength) + 4
    const isWhole = valueStart + Math.max(0, int32At(this.bytes, valueStart - 4)) === end
    if (isCompressed && valueStart <= end) this.#compressed(message, valueStart, end, isDamaged)
    else if (isWhole) this.#judge(keyStart, keyLength, valueStart, end, isDamaged)
    else this.#judgeRest(keyStart, keyLength, Math.min(valueStart, end), end, isDamaged)
    if (!isWhole) this.unread(searchStartOf(message), end, Math.min(keyStart - 4, end))
  }

  #judge(
    keyStart: number,
    keyLength: number,
    start: number,
    end: number,
    isDamaged: () => boolean,
    isTruncated = false,
  ): void {
    const { bytes } = this
    const mayBeSecret = keyLength < 0 ? startsLikeSecretMetadata(bytes, start) : startsLikeConnectKey(bytes, keyStart)
    if (!mayBeSecret) return
    const inSecretTopic = this.#masksUnread
    const key = keyLength < 0 ? null : bytes.subarray(keyStart, keyStart + keyLength)
    for (const range of findRecordSecrets(key, bytes.subarray(start, end), { inSecretTopic, isTruncated, isDamaged }))
      this.#found.push({ ...range, start: start + range.start, end: start + range.end })
  }

  /** A record that is truncated or malformed: all after its key can be its value. */
  #judgeRest(keyStart: number, keyLength: number, start: number, end: number, isDamaged: () => boolean): void {
    if (keyStart + Math.max(0, keyLength) <= end) this.#judge(keyStart, keyLength, start, end, isDamaged, true)
  }

  #compressed(batch: BatchCursor, start: number, end: number, isDamaged: () => boolean): void {
    const codec = codecOf(batch.attributes)
    if (!codec || (this.#masksUnread && batch.isTruncated)) this.unread(searchStartOf(batch), end, start)
    else if (start < end && this.options.opens?.(start) === true) {
      if (!mayHoldConfigs(this.options) && !this.#holdsStatuses(batch, codec, start, end)) return
      // LZ4, Snappy and zstd store the first occurrence of a text as it is.
      if (!this.#open(codec, start, end, batch.magic, isDamaged)) this.unread(searchStartOf(batch), end, start)
    }
  }

  /** Connect's status topic has several partitions. Its producer is never idempotent, and all its keys begin alike. */
  #holdsStatuses(batch: BatchCursor, codec: Codec, start: number, end: number): boolean {
    if (!batch.isLegacy && batch.producerId !== -1) return false
    const head = decompressLoaded(codec, this.bytes.subarray(start, end), {
      magic: batch.magic,
      limit: FIRST_KEY_BYTES,
    })
    return head !== undefined && showsStatusKey(head.bytes)
  }

  /** Returns false if the stream is broken, and what could be read has no secret. */
  #open(codec: Codec, start: number, end: number, magic: number, isDamaged: () => boolean): boolean {
    const { decompressors } = this.options
    scratch ??= new Uint8Array(SCRATCH_BYTES)
    const content = decompressContent(codec, this.bytes.subarray(start, end), { magic, decompressors, scratch })
    const inSecretTopic = this.#masksUnread
    // Without its codec, nothing is known of it.
    const ofUnread = inSecretTopic ? 'secret' : 'unvetted'
    const secrecy = content
      ? judgeContent(new SecretScan(content.bytes, { inSecretTopic }), magic, isDamaged)
      : ofUnread
    if (secrecy) this.#found.push(toSecretRange(start, end, secrecy))
    return secrecy !== undefined || content!.problem === undefined
  }

  /** Bytes without a known structure. */
  unread(start: number, end: number, maskStart = start): this {
    const { bytes, options } = this
    if (start >= end) return this
    this.#unread.push({ start: maskStart, end })
    this.unreadStart = Math.min(this.unreadStart, start)
    if (this.#masksUnread) return this
    for (const stray of findStraySecrets(bytes.subarray(start, end))) {
      this.#found.push({ ...stray, start: start + stray.start, end })
      if (!stray.isUnvetted) break
    }
    for (let at = start; options.opens && mayHoldConfigs(options) && at < end;) {
      const next = findValidBatch(bytes, at, end)
      this.#openStreams(at, next)
      const batch = new BatchCursor().open(bytes, next, end)
      if (!batch.next()) break
      at = next + batch.size
      if (batch.isCompressed) this.#batch(batch, at)
    }
    return this
  }

  /** Compressed records whose batch has lost its header. */
  #openStreams(start: number, end: number): void {
    for (let at = start; at + 4 <= end; at++) {
      const codec = codecStartingAt(this.bytes, at)
      if (codec) this.#open(codec, at, end, 2, () => false)
    }
  }
}

function judgeContent(scan: SecretScan, magic: number, isDamaged: () => boolean): Secrecy | undefined {
  const { length } = scan.bytes
  return secrecyOf((magic < 2 ? scan.batches(0, length) : scan.records(0, length, isDamaged)).secrets)
}
