/** How many batches, records and bytes each frame carries for each topic. Facts are shared between frames, so they cannot say. */
import { BatchCursor } from '../../records/batch-header.ts'
import { codecOf } from '../../records/compression/codecs.ts'
import { decompressContent, type Decompressors } from '../../records/decompress.ts'
import { BATCH_HEADER } from '../../records/value.ts'
import type { OpenedBatch, RecordSet } from '../facts/frame-details.ts'
import { Ints } from '../../conversation/ints.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'

export interface RecordLoad {
  /** The topic's number, which `ConversationNotes.topicOf` turns into its name. */
  readonly topic: number
  batches: number
  records: number
  bytes: number
  /** An estimate where only a sample was decompressed. */
  uncompressedBytes: number
}

/** The compressed batches of one client, topic and codec. */
interface Sample {
  batches: number
  bytes: number
  uncompressedBytes: number
}

/** Decompressing everything would take many times as long as the rest. After this many bytes, only a sample is. */
const MAX_EXACT_BYTES = 16 << 20
/** The overhead of one call of a decompressor, counted as this many bytes. */
const CALL_COST_BYTES = 2048
const SAMPLE_EVERY = 128
/** Each load is stored as frame, topic, and the four sums. */
const INTS_PER_LOAD = 6
const NO_LOADS: readonly RecordLoad[] = []

export class RecordLoads {
  readonly #ints = new Ints()
  readonly #samples = new Map<string, Sample>()
  readonly #batches = new BatchCursor()
  #decompressed = 0
  /** The batches of the current frame that are not in the sample. */
  #unsampled = 0

  constructor(readonly decompressors?: Decompressors) {}

  /** Add frames in order. `onBatch` gets the batches that are uncompressed or in the sample. Returns how many are not. */
  add(
    frame: number,
    bytes: Uint8Array,
    sets: readonly RecordSet[],
    client: string,
    onBatch: (batch: OpenedBatch) => void,
  ): number {
    const loads: RecordLoad[] = []
    this.#unsampled = 0
    for (const set of sets) {
      if (loads.at(-1)?.topic !== set.topic)
        loads.push({ topic: set.topic, batches: 0, records: 0, bytes: 0, uncompressedBytes: 0 })
      this.#addSet(loads.at(-1)!, bytes, set, client, onBatch)
    }
    for (const { topic, batches, records, bytes: size, uncompressedBytes } of loads)
      for (const value of [frame, topic, batches, records, size, uncompressedBytes])
        this.#ints.push(Math.min(Math.round(value), 2 ** 31 - 1))
    return this.#unsampled
  }

  of(frame: number): readonly RecordLoad[] {
    const ints = this.#ints
    let loads: RecordLoad[] | undefined
    for (let at = this.#find(frame); at < ints.length && ints.at(at) === frame; at += INTS_PER_LOAD)
      (loads ??= []).push({
        topic: ints.at(at + 1),
        batches: ints.at(at + 2),
        records: ints.at(at + 3),
        bytes: ints.at(at + 4),
        uncompressedBytes: ints.at(at + 5),
      })
    return loads ?? NO_LOADS
  }

  dropBefore(frame: number): void {
    this.#ints.drop(this.#find(frame))
  }

  #find(frame: number): number {
    let low = 0
    for (let high = this.#ints.length / INTS_PER_LOAD; low < high;) {
      const middle = (low + high) >> 1
      if (this.#ints.at(middle * INTS_PER_LOAD) < frame) low = middle + 1
      else high = middle
    }
    return low * INTS_PER_LOAD
  }

  #addSet(
    load: RecordLoad,
    bytes: Uint8Array,
    set: RecordSet,
    client: string,
    onBatch: (batch: OpenedBatch) => void,
  ): void {
    load.records += set.records
    for (const batch = this.#batches.open(bytes, set.start, set.end); batch.next();) {
      const { start: at, size, isLegacy, isCompressed, isTruncated } = batch
      const count = batch.isControl || isTruncated ? 0 : batch.count
      // The messages of the old formats are one batch for each partition.
      if (count > 0 && (!isLegacy || at === set.start)) load.batches++
      if (count === 0 || (isLegacy && isCompressed)) continue
      const { records, ratio } = isCompressed
        ? this.#sample(bytes.subarray(at, at + size), batch.attributes, `${String(set.topic)} ${client}`)
        : { records: bytes.subarray(at + BATCH_HEADER, at + size), ratio: 1 }
      if (records && !isLegacy) onBatch({ set, offset: at, records })
      if (Number.isNaN(ratio)) continue
      load.bytes += size
      load.uncompressedBytes += size * ratio
    }
  }

  /** The ratio is NaN if no such batch could be decompressed. */
  #sample(
    batch: Uint8Array,
    attributes: number,
    source: string,
  ): { readonly records?: Uint8Array; readonly ratio: number } {
    const codec = codecOf(attributes)
    const key = `${codec ?? ''} ${source}`
    const sample = this.#samples.get(key) ?? { batches: 0, bytes: 0, uncompressedBytes: 0 }
    if (sample.batches === 0) setBounded(this.#samples, key, sample)
    const isWanted = sample.batches++ % SAMPLE_EVERY === 0 || this.#decompressed < MAX_EXACT_BYTES
    if (!isWanted) this.#unsampled++
    const result =
      codec && isWanted
        ? decompressContent(codec, batch.subarray(BATCH_HEADER), { decompressors: this.decompressors })
        : undefined
    if (result) this.#decompressed += CALL_COST_BYTES + result.bytes.length
    if (!result || result.problem) return { ratio: sample.uncompressedBytes / sample.bytes }
    const size = BATCH_HEADER + result.bytes.length
    sample.bytes += batch.length
    sample.uncompressedBytes += size
    return { records: result.bytes, ratio: size / batch.length }
  }
}
