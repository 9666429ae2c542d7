/** The records that a check has written, and so what the broker must return. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { encodeRecords } from '../../records/record-set.ts'
import type { RecordBatch, RecordHeader } from '../../records/value.ts'
import { listBatches, listRecords, type PlainRecord } from '../../records/walk-records.ts'
import type { Field } from '../../rules/field.ts'
import { contentOf } from '../../rules/response/breach.ts'
import { type Causes, explainInt64, fail, findCause } from './outcomes.ts'

export interface WrittenRecord {
  readonly key: Uint8Array | null
  readonly value: Uint8Array
  readonly headers: readonly RecordHeader[]
  readonly timestamp: number
  /** Known once the broker has acknowledged it. `base` is the offset of its batch. */
  place?: { readonly partition: number; readonly offset: number; readonly base: number }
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

export interface FetchedBatch {
  /** Its field `baseOffset`. */
  readonly field: Field
  readonly records: readonly PlainRecord[]
  readonly isTransactional: boolean
}

/** The start of a value tells its record from all others. */
const nameOf = (value: Uint8Array): string => utf8Decode(value.subarray(0, 48))

/** The whole batches of a partition in a Fetch response. */
export function listFetched(result: Field): FetchedBatch[] {
  const set = result.get('Records')
  const batches = [...listBatches(contentOf(set) ?? new Uint8Array())].filter(({ isTruncated }) => !isTruncated)
  return batches.map((batch, i) => ({
    field: set.elements[i]?.get('baseOffset') ?? set,
    records: [...listRecords(batch, () => undefined)],
    isTransactional: batch.transaction !== undefined,
  }))
}

const sameOrNull = (a: Uint8Array | null, b: Uint8Array | null): boolean => (a && b ? sameBytes(a, b) : a === b)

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

  /** The records from `from` on must be those that were written there. Returns the offset after them. */
  expectRecords(result: Field, partition: number, from: number, ifSkipped?: string): number {
    const batches = listFetched(result)
    const [first] = batches
    if (!first)
      fail(`No records at offset ${from} of partition ${partition}, where Produce stored one.`, {
        at: result.get('Records'),
        cause: ifSkipped,
      })
    const expected = new Map(this.recordsOf(partition).map((record) => [record.place!.offset, record]))
    let next = from
    for (const { field, records } of batches)
      for (const record of records) {
        const offset = Number(record.offset)
        this.#expectPlace(record, partition, field)
        if (offset < from) continue
        if (offset > next && expected.has(next))
          fail(`The records go on at offset ${offset}, so a consumer loses offset ${next}.`, {
            at: field,
            cause: ifSkipped ?? 'A batch is skipped.',
          })
        const wanted = expected.get(offset)
        const part = wanted && this.#findChangedPart(record, wanted)
        if (part !== undefined)
          fail(`The record at offset ${offset} does not have the ${part} that was produced.`, { at: field })
        next = offset + 1
      }
    const [start, last] = [first.field.number, Number(first.records.at(-1)?.offset)]
    if (last < from || next === from)
      fail(`The first batch ends at offset ${last}, before the fetch offset ${from}.`, {
        at: first.field,
        cause:
          last === from - 1
            ? `The search for the batch is off by one${start === 0 ? ', or FetchOffset is ignored' : ''}.`
            : 'FetchOffset is ignored: the response starts at the beginning of the log.',
      })
    return next
  }

  #expectPlace(record: PlainRecord, partition: number, field: Field): void {
    const place = this.find(record.value)?.place
    if (!place) return
    if (place.partition !== partition)
      fail(`Partition ${partition} returns a record that was written to partition ${place.partition}.`, {
        at: field,
        cause: 'The partition index is ignored, or the partitions share one log.',
      })
    if (place.offset !== Number(record.offset))
      fail(`The record that Produce acknowledged at offset ${place.offset} comes back at offset ${record.offset}.`, {
        at: field,
        cause:
          field.number === 0 && place.base > 1
            ? 'The batch still has the baseOffset 0 of the producer. Write the assigned offset into it.'
            : (findCause(explainInt64(place.base), field.number) ??
              'Write the offset that Produce assigned into the baseOffset of the stored batch.'),
      })
  }

  #findChangedPart(came: PlainRecord, wanted: WrittenRecord): string | undefined {
    if (!sameOrNull(came.value, wanted.value)) return 'value'
    if (!sameOrNull(came.key, wanted.key)) return 'key'
    const hasHeader = ({ key, value }: RecordHeader): boolean =>
      came.headers.some((header) => header.key === key && sameOrNull(header.value, value))
    if (!wanted.headers.every(hasHeader)) return 'headers'
    return this.hasAppendTime || Number(came.timestamp) === wanted.timestamp ? undefined : 'timestamp'
  }
}
