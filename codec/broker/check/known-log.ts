/** The records that a check has written, and so what the broker must return. */
import { concat, viewOf } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { int32At } from '../../bytes/numbers.ts'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { compress } from '../../records/decompress.ts'
import { encodeRecords } from '../../records/record-set.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, type RecordBatch, type RecordHeader } from '../../records/value.ts'
import type { KnownRecord, LogKnowledge, RecordContent, RecordPlace } from './expectations/knowledge.ts'
import type { Causes } from './outcomes.ts'

export interface WrittenRecord extends KnownRecord {
  readonly headers: readonly RecordHeader[]
  readonly timestamp: number
  /** Known once the broker has acknowledged it. */
  place?: RecordPlace
}

export interface WrittenBatch {
  readonly records: readonly WrittenRecord[]
  readonly bytes: Uint8Array
}

/** How a record differs from the usual one. It needs its key or its value to be recognised. */
export interface RecordShape extends Partial<Pick<WrittenRecord, 'key' | 'value' | 'headers'>> {
  /** Milliseconds after the earliest record of the batch; its index by default. */
  readonly delay?: number
}

export interface BatchOptions extends Omit<RecordBatch, 'records'> {
  /** Pads each value. */
  readonly valueLength?: number
  /** By the index of the record. */
  readonly shapes?: readonly RecordShape[]
  /** The base timestamp is that of the earliest record, not of the first. */
  readonly startsAtEarliest?: boolean
  /** Snappy without the framing of the Java client. */
  readonly isRawSnappy?: boolean
}

/** A key, or the start of a value, tells its record from all others. */
const nameOf = (bytes: Uint8Array): string => utf8Decode(bytes.subarray(0, 48))

const SNAPPY = 2

async function toRawSnappy(plain: Uint8Array): Promise<Uint8Array> {
  const block = await compress('snappy', plain.subarray(BATCH_HEADER), { framing: 'raw' })
  const bytes = concat([plain.subarray(0, BATCH_HEADER), block])
  const view = viewOf(bytes)
  view.setInt32(BATCH_OFFSETS.length, bytes.length - LOG_OVERHEAD)
  view.setInt16(BATCH_OFFSETS.attributes, SNAPPY)
  view.setUint32(BATCH_OFFSETS.crc, crc32c(bytes, CRC_START, bytes.length))
  return bytes
}

export class KnownLog {
  /** The offset that the next record must get, by partition. Absent if it is not known. */
  readonly ends = new Map<number, number>()
  /** Whether the broker replaces the timestamps. */
  hasAppendTime = false
  readonly #written = new Map<string, WrittenRecord>()
  readonly #checksums = new Set<number>()
  #acknowledged: WrittenRecord[] = []
  #lastTime = 0
  #count = 0

  constructor(private readonly runId: string) {}

  isOwn(record: RecordContent): boolean {
    return this.find(record) !== undefined
  }

  /** By its CRC, so the start of a batch is enough. */
  isOwnBatch(bytes: Uint8Array): boolean {
    return this.#checksums.has(int32At(bytes, BATCH_OFFSETS.crc))
  }

  find({ key, value }: RecordContent): WrittenRecord | undefined {
    return (value ? this.#written.get(nameOf(value)) : undefined) ?? (key ? this.#written.get(nameOf(key)) : undefined)
  }

  /** Each record has its own key, which compaction keeps, and a later timestamp than those of earlier batches. */
  async makeBatch(count: number, now: number, options: BatchOptions = {}): Promise<WrittenBatch> {
    const { valueLength = 0, shapes = [], startsAtEarliest = false, isRawSnappy = false, ...header } = options
    const { producerId = -1n, producerEpoch = -1, baseSequence = -1 } = header
    const producer = { producerId: Number(producerId), producerEpoch, baseSequence }
    const start = Math.max(now, this.#lastTime + 1)
    const records = Array.from({ length: count }, (_, i): WrittenRecord => {
      const name = `wirescope-${this.runId}-${this.#count++}`
      const [key, value] = [utf8Encode(name), utf8Encode(`${name} é`.padEnd(valueLength, '.'))]
      const { delay = i, ...shape } = shapes[i] ?? {}
      const record = { key, value, headers: [], timestamp: start + delay, producer, ...shape }
      this.#written.set(nameOf(key), record).set(nameOf(value), record)
      this.#lastTime = Math.max(this.#lastTime, record.timestamp)
      return record
    })
    const baseTime = startsAtEarliest ? Math.min(...records.map(({ timestamp }) => timestamp)) : records[0]!.timestamp
    const values = records.map(({ key, value, headers, timestamp }) => ({
      key,
      value,
      headers,
      timestampDelta: BigInt(timestamp - baseTime),
    }))
    const encoded = await encodeRecords([{ baseTimestamp: BigInt(baseTime), ...header, records: values }])
    const bytes = isRawSnappy ? await toRawSnappy(encoded) : encoded
    this.#checksums.add(int32At(bytes, BATCH_OFFSETS.crc))
    return { records, bytes }
  }

  acknowledge(partition: number, { records }: WrittenBatch, base: number): void {
    for (const [i, record] of records.entries()) record.place = { partition, offset: base + i, base }
    this.#acknowledged.push(...records)
    this.ends.set(partition, base + records.length)
  }

  /** Forgets where these records are, and where the logs end. */
  forget(records: readonly WrittenRecord[] = this.#acknowledged): void {
    for (const record of records) delete record.place
    this.#acknowledged = this.#acknowledged.filter(({ place }) => place !== undefined)
    this.ends.clear()
  }

  get acknowledged(): readonly WrittenRecord[] {
    return this.#acknowledged
  }

  recordsOf(partition: number): WrittenRecord[] {
    return this.#acknowledged.filter(({ place }) => place!.partition === partition)
  }

  /** The wrong values of BaseOffset for a batch that should get the offset `end`. */
  explainBaseOffset(partition: number, end: number, { records }: WrittenBatch): Causes {
    const last = this.recordsOf(partition).at(-1)?.place!.base ?? NaN
    return [
      [last, 'The offset does not advance.'],
      [last + 1, 'The offset advances by one for each batch, but each record takes an offset.'],
      [end - 1, 'The next offset is baseOffset + lastOffsetDelta + 1: the + 1 is missing.'],
      ...[last + records.length, end + records.length - 1, end + records.length].map(
        (wrong) =>
          [wrong, 'BaseOffset is the offset of the first record, not of the last one or of the log end.'] as const,
      ),
      ...this.#explainByOthers(partition),
    ]
  }

  /** The wrong values for the end of a log. */
  explainEnd(partition: number, end: number): Causes {
    return [
      [end - 1, 'That is the offset of the last record. It must be the offset that the next record will get.'],
      [0, 'It is never set, or is the start of the log.'],
      ...this.#explainByOthers(partition),
    ]
  }

  #explainByOthers(partition: number): Causes {
    return [...this.ends]
      .filter(([other]) => other !== partition)
      .map(([other, end]) => [end, `That is the end of partition ${other}: the partitions share one log or counter.`])
  }

  /** Where a log ends is left out: another producer can move that. */
  describe(partition: number, whyFilled?: string): LogKnowledge {
    const toEntry = (record: WrittenRecord): [number, KnownRecord] => [
      record.place!.offset,
      this.hasAppendTime ? { ...record, timestamp: undefined } : record,
    ]
    return {
      whyFilled,
      records: new Map(this.recordsOf(partition).map(toEntry)),
      placeOf: (record) => this.find(record)?.place,
    }
  }
}
