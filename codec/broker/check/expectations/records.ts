/** What Fetch must return of a partition. */
import { sameBytes } from '../../../bytes/byte-arrays.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import type { RecordHeader } from '../../../records/value.ts'
import { listBatches, listRecords, type PlainRecord } from '../../../records/walk-records.ts'
import type { Field } from '../../../rules/field.ts'
import { contentOf, exists } from '../../../rules/response/breach.ts'
import { expectOk, explainInt64, fail, Fault, findCause, served } from '../outcomes.ts'
import { expectKnownOrUnknown, type KnownRecord, type LogKnowledge, type Warn, wrong } from './knowledge.ts'
import { expectLogEnd, SERVED } from './offsets.ts'

export interface FetchedBatch {
  /** Its field `baseOffset`. */
  readonly field: Field
  readonly records: readonly PlainRecord[]
  /** The producer id, if the batch is part of a transaction. */
  readonly transaction: number | undefined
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
    transaction: batch.transaction === undefined ? undefined : Number(batch.transaction),
    isControl: batch.isControl,
    byteLength: batch.bytes.length,
  }))
}

const sameOrNull = (a: Uint8Array | null, b: Uint8Array | null): boolean => (a && b ? sameBytes(a, b) : a === b)

function describeBytes(bytes: Uint8Array | null): string {
  if (!bytes) return 'null'
  return bytes.length === 0 ? 'empty' : `${bytes.length} bytes long`
}

const sameHeaders = (a: readonly RecordHeader[], b: readonly RecordHeader[]): boolean =>
  a.length === b.length && a.every(({ key, value }, i) => key === b[i]!.key && sameOrNull(value, b[i]!.value))

/** Each kind of change is one mistake, however many records show it. */
function findChange(actual: PlainRecord, wanted: KnownRecord, { field }: FetchedBatch): Fault | undefined {
  const subject = `The record at offset ${actual.offset}`
  // The records of a compressed batch have no rows.
  const row = field.parent.elements[Number(actual.offset) - field.number]
  const placeOf = (name: string): Field => [row?.get(name)].find((one) => one && exists(one)) ?? row ?? field
  for (const part of ['key', 'value'] as const) {
    if (sameOrNull(actual[part], wanted[part])) continue
    const [now, before] = [describeBytes(actual[part]), describeBytes(wanted[part])]
    const isNullLost = !actual[part]?.length && !wanted[part]?.length
    return new Fault(`${subject} does not have the ${part} that was produced.`, {
      at: placeOf(part),
      key: `record ${part} ${isNullLost}`,
      cause: isNullLost
        ? `The ${part} was ${before}, and comes back ${now}. A null ${part} has the length -1, and an empty one 0.`
        : undefined,
    })
  }
  const { headers = actual.headers, timestamp } = wanted
  if (!sameHeaders(actual.headers, headers)) {
    const produced = actual.headers.filter(({ key }) => headers.some((header) => header.key === key))
    const counts = `It had ${headers.length}, and has ${actual.headers.length}.`
    const isAddition = sameHeaders(produced, headers)
    return new Fault(`${subject} does not have the headers that were produced. ${counts}`, {
      at: placeOf('headers'),
      key: `record headers ${isAddition}`,
      cause: isAddition ? undefined : 'Headers keep their order. A key can repeat, and a value can be null or empty.',
      isMild: isAddition,
    })
  }
  if (timestamp === undefined || Number(actual.timestamp) === timestamp) return undefined
  return new Fault(`${subject} has the timestamp ${actual.timestamp}, but was produced with ${timestamp}.`, {
    at: placeOf('timestampDelta'),
    key: 'record timestamp',
    cause: 'A record keeps its timestamp, unless the topic has LogAppendTime, and Produce responds with that time.',
  })
}

/** For a batch that still starts with the record that was produced first. */
function findHeaderChange({ field, records }: FetchedBatch, { producer, timestamp }: KnownRecord): Fault | undefined {
  if (!producer) return undefined
  const maxTimestamp = records.reduce((max, record) => Math.max(max, Number(record.timestamp)), -1)
  const wanted = Object.entries({ ...producer, ...(timestamp !== undefined && { maxTimestamp }) })
  const [name, value] =
    wanted.find(([one, right]) => exists(field.sibling(one)) && field.sibling(one).number !== right) ?? []
  if (name === undefined) return undefined
  return new Fault(`${name} is ${field.sibling(name).number}, but should be ${value!}.`, {
    at: field.sibling(name),
    expected: 'A batch keeps its producer id, epoch and sequence number, and has the latest timestamp of its records.',
    key: `batch ${name}`,
    isMild: true,
  })
}

function expectPlace(record: PlainRecord, partition: number, { field }: FetchedBatch, log: LogKnowledge): void {
  const place = log.placeOf?.(record)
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
function expectContent(
  batches: readonly FetchedBatch[],
  partition: number,
  from: number,
  log: LogKnowledge,
  warn: Warn,
): number {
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
      const isFirstOfBatch = offset === at.number && offset === log.placeOf?.(record)?.base
      const change =
        wanted && (findChange(record, wanted, batch) ?? (isFirstOfBatch ? findHeaderChange(batch, wanted) : undefined))
      if (change) warn(change)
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
  const next = expectContent(batches, partition, from, log, warn)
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
