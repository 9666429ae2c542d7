/** The records that a check has written, and so what the broker must return. */
import { int32At } from '../../bytes/numbers.ts'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { encodeRecords } from '../../records/record-set.ts'
import type { RecordBatch, RecordHeader } from '../../records/value.ts'
import type { KnownRecord, LogKnowledge, RecordPlace } from './expectations/knowledge.ts'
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

export interface BatchOptions extends Omit<RecordBatch, 'records'> {
  /** Pads each value. */
  readonly valueLength?: number
  readonly hasKeys?: boolean
}

/** The start of a value tells its record from all others. */
const nameOf = (value: Uint8Array): string => utf8Decode(value.subarray(0, 48))

export class KnownLog {
  /** The offset that the next record must get, by partition. Absent if it is not known. */
  readonly ends = new Map<number, number>()
  /** Whether the broker replaces the timestamps. */
  hasAppendTime = false
  readonly #written = new Map<string, WrittenRecord>()
  readonly #checksums = new Set<number>()
  #acknowledged: WrittenRecord[] = []
  #lastTime = 0

  constructor(private readonly runId: string) {}

  isOwn(value: Uint8Array | null): boolean {
    return this.find(value) !== undefined
  }

  /** By its CRC, so the start of a batch is enough. */
  isOwnBatch(bytes: Uint8Array): boolean {
    return this.#checksums.has(int32At(bytes, BATCH_OFFSETS.crc))
  }

  find(value: Uint8Array | null): WrittenRecord | undefined {
    return value ? this.#written.get(nameOf(value)) : undefined
  }

  /** Each record has its own key, which compaction keeps, and a later timestamp than all before. */
  async makeBatch(count: number, now: number, options: BatchOptions = {}): Promise<WrittenBatch> {
    const { valueLength = 0, hasKeys = true, ...header } = options
    const baseTime = Math.max(now, this.#lastTime + 1)
    this.#lastTime = baseTime + count
    const records = Array.from({ length: count }, (_, i): WrittenRecord => {
      const name = `wirescope-${this.runId}-${this.#written.size + i}`
      return {
        key: hasKeys ? utf8Encode(name) : null,
        value: utf8Encode(`${name} é`.padEnd(valueLength, '.')),
        headers: i === 2 ? [{ key: 'h', value: utf8Encode('v') }] : [],
        timestamp: baseTime + i,
      }
    })
    for (const record of records) this.#written.set(nameOf(record.value), record)
    const values = records.map(({ key, value, headers }, i) => ({ key, value, headers, timestampDelta: BigInt(i) }))
    const bytes = await encodeRecords([{ baseTimestamp: BigInt(baseTime), ...header, records: values }])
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
      [last + records.length, 'BaseOffset is the offset of the first record, not of the last one or of the log end.'],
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
      placeOf: (value) => this.find(value)?.place,
    }
  }
}
