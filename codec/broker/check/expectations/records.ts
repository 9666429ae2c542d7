/** What Fetch must return of a partition. */
import { sameBytes } from '../../../bytes/byte-arrays.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import type { RecordHeader } from '../../../records/value.ts'
import { listBatches, listRecords, type PlainRecord } from '../../../records/walk-records.ts'
import type { Field } from '../../../rules/field.ts'
import { contentOf } from '../../../rules/response/breach.ts'
import { expectOk, explainInt64, fail, findCause, served } from '../outcomes.ts'
import { expectKnownOrUnknown, type KnownRecord, type LogKnowledge, type Warn, wrong } from './knowledge.ts'
import { expectLogEnd, SERVED } from './offsets.ts'

export interface FetchedBatch {
  /** Its field `baseOffset`. */
  readonly field: Field
  readonly records: readonly PlainRecord[]
  readonly isTransactional: boolean
  readonly isControl: boolean
  readonly byteLength: number
}

/** The whole batches of a partition in a Fetch response. A consumer drops one that is shorter than its length says. */
export function listFetched(result: Field): FetchedBatch[] {
  const set = result.get('Records')
  const batches = [...listBatches(contentOf(set) ?? new Uint8Array())].filter(({ isTruncated }) => !isTruncated)
  return batches.map((batch, i) => ({
    field: set.elements[i]?.get('baseOffset') ?? set,
    records: [...listRecords(batch, () => undefined)],
    isTransactional: batch.transaction !== undefined,
    isControl: batch.isControl,
    byteLength: batch.bytes.length,
  }))
}

const sameOrNull = (a: Uint8Array | null, b: Uint8Array | null): boolean => (a && b ? sameBytes(a, b) : a === b)

function findChangedPart(
  actual: PlainRecord,
  { key, value, headers = [], timestamp }: KnownRecord,
): string | undefined {
  if (!sameOrNull(actual.key, key)) return 'key'
  if (!sameOrNull(actual.value, value)) return 'value'
  const hasHeader = (wanted: RecordHeader): boolean =>
    actual.headers.some((header) => header.key === wanted.key && sameOrNull(header.value, wanted.value))
  if (!headers.every(hasHeader)) return 'headers'
  return timestamp === undefined || Number(actual.timestamp) === timestamp ? undefined : 'timestamp'
}

function expectPlace(record: PlainRecord, partition: number, { field }: FetchedBatch, log: LogKnowledge): void {
  const place = log.placeOf?.(record.value)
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

const NOT_AT_OFFSET = 'The first batch is not at the offset that the request asks for.'

/** Returns the offset after the records. */
function expectContent(batches: readonly FetchedBatch[], partition: number, from: number, log: LogKnowledge): number {
  const { records: known, minEnd = 0, whyFilled } = log
  let next = from
  for (const batch of batches)
    for (const record of batch.records) {
      const [offset, at] = [Number(record.offset), batch.field]
      expectPlace(record, partition, batch, log)
      if (offset < from) continue
      const isFirstKnown = next === from && from < minEnd
      const isNextInLog = isFirstKnown || known?.has(next) === true
      if (offset > next && isNextInLog)
        fail(`The records go on at offset ${offset}, so a consumer loses offset ${next}.`, {
          at,
          cause: next === from ? `${NOT_AT_OFFSET} ${whyFilled ?? ''}`.trimEnd() : 'A batch is skipped.',
        })
      const wanted = known?.get(offset)
      const part = wanted && findChangedPart(record, wanted)
      if (part !== undefined)
        fail(`The record at offset ${offset} does not have the ${part} that was produced.`, { at })
      next = offset + 1
    }
  return next
}

/** Without transactions and other producers, nothing holds records back, and nothing follows the end of the log. */
function expectQuiet(result: Field, batches: readonly FetchedBatch[], from: number, next: number): void {
  const [set, stable, aborted] = [
    result.get('Records'),
    result.get('LastStableOffset'),
    result.get('AbortedTransactions'),
  ]
  const hasRest = batches.reduce((sum, { byteLength }) => sum + byteLength, 0) < contentOf(set)!.length
  if (hasRest && result.get('HighWatermark').number === next)
    throw wrong(set, 'Bytes follow the last batch, but the high watermark says that the log ends there.')
  if (stable.number >= 0 && stable.number <= Number(batches[0]!.records.at(-1)!.offset))
    throw wrong(stable, 'The batch is in no transaction, so the last stable offset is past the batch’s last record.')
  if (aborted.elements.some((one) => one.get('FirstOffset').number <= from))
    throw wrong(aborted, 'The first batch is in no transaction, so no aborted transaction can include that batch.')
}

function expectOffsetsOrUnknown(result: Field, warn: Warn): void {
  for (const name of ['LastStableOffset', 'LogStartOffset']) expectKnownOrUnknown(result.get(name), 'An offset', warn)
}

/** For an offset that the log is known to have. Returns the offset after the records. */
export function expectRecords(result: Field, from: number, log: LogKnowledge, warn: Warn): number {
  const { whyFilled } = log
  expectOk(result, [
    [ERROR.OFFSET_OUT_OF_RANGE, `The offset should be in range. ${whyFilled ?? ''}`.trimEnd()],
    ...SERVED,
  ])
  const [partition, batches] = [result.get('PartitionIndex').number, listFetched(result)]
  const [first] = batches
  if (!first?.records[0])
    fail(`No records at offset ${from} of partition ${partition}, where Produce stored one.`, {
      at: result.get('Records'),
      cause: `The response does not start with a complete batch that has the record. ${whyFilled ?? ''}`.trimEnd(),
    })
  const next = expectContent(batches, partition, from, log)
  const [start, last] = [first.field.number, Number(first.records.at(-1)!.offset)]
  if (last < from || start < 0) {
    const mistake =
      last === from - 1
        ? `The search for it is off by one${start === 0 ? ', or FetchOffset is ignored' : ''}.`
        : 'FetchOffset is ignored, or the batch has a wrong baseOffset.'
    fail(`The first batch has the offsets ${start} to ${last}, but the fetch offset is ${from}.`, {
      at: first.field,
      cause: `${NOT_AT_OFFSET} ${mistake}`,
    })
  }
  if (first.isControl)
    throw wrong(first.field.sibling('attributes'), 'The batch is marked as a control batch, so a consumer skips it.')
  expectOffsetsOrUnknown(result, warn)
  if (log.isQuiet === true) expectQuiet(result, batches, from, next)
  return next
}

/** For the offset at which the log ends. */
export function expectNoRecords(result: Field, end: number, log: LogKnowledge, warn: Warn): void {
  const ifOutOfRange = 'The end of the log is in range: a consumer that has read all waits there.'
  const subject = log.isEmpty === true ? served('The partition exists and is only empty') : SERVED
  expectOk(result, [[ERROR.OFFSET_OUT_OF_RANGE, ifOutOfRange], ...subject])
  if (log.isEmpty === true && contentOf(result.get('Records'))?.length)
    throw wrong(result.get('Records'), 'The partition is empty, but the response has records for it.')
  const [batch] = listFetched(result)
  if (batch && Number(batch.records.at(-1)?.offset) < end)
    fail(`The response repeats offset ${batch.field.number} for the fetch offset ${end}.`, { at: batch.field })
  expectLogEnd(result.get('HighWatermark'), log)
  expectOffsetsOrUnknown(result, warn)
}
