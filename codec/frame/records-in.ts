/**
 * Reads the records of a record set for a program. The walker of the lists reads them without rows. It tolerates some
 * damage, so where it has doubts, the decoder's checks decide what is corrupt. The decoder's problem becomes the error.
 */
import { int32At } from '../bytes/numbers.ts'
import { plainBytes } from '../bytes/plain-bytes.ts'
import { createPlainConstructor } from '../bytes/plain-objects.ts'
import { adviseOnProblem, formatProblem } from '../layout/format-problem.ts'
import { isBroken, type Problem } from '../layout/problem.ts'
import { ROWS_AT_ONCE, Tape } from '../layout/tape.ts'
import { BATCH_OFFSETS } from '../records/batch-header.ts'
import { codecOf } from '../records/compression/codecs.ts'
import { loadCodec } from '../records/decompress.ts'
import { findCompressedRecords } from '../records/find-compressed.ts'
import { areRecordsValid } from '../records/later-records.ts'
import { openCompressedRecords } from '../records/open-compressed.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET, NO_TIMESTAMP, type RecordHeader } from '../records/value.ts'
import {
  type Batch,
  type BatchFault,
  hasRightChecksum,
  inflate,
  listBatches,
  listRecords,
  RecordFields,
  timeOf,
} from '../records/walk-records.ts'
import { UnreadableError } from './value-of.ts'

/** A record as a consumer gets it. Its bytes are views of the input, or of the decompressed batch. */
export interface KafkaRecord {
  /** In a Produce request, the broker has not assigned it yet: each batch usually counts from 0. */
  readonly offset: bigint
  /** Unix time in milliseconds; the broker's if the batch has LogAppendTime. Null if there is none, as with magic 0. */
  readonly timestamp: bigint | null
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers: readonly RecordHeader[]
  /** Whether it is a control record, such as a transaction's marker. See `includeControl`. */
  readonly isControl: boolean
}

export interface RecordsOptions {
  /** Also yield control records, which a consumer never returns. */
  readonly includeControl?: boolean
}

export interface KafkaRecords extends AsyncIterable<KafkaRecord> {
  /** The bytes of a truncated last batch, which is not read; otherwise 0. A Fetch response can end with one. */
  readonly truncatedBytes: number
  /** The same records, in an array for each batch. That is faster, because awaiting a record takes as long as reading it. */
  batches(): AsyncIterable<KafkaRecord[]>
}

/**
 * The records of batches and message sets, plain or compressed, as in a `records` field or a log segment. The loop throws
 * UnreadableError when it reaches a batch that is corrupt or has a wrong CRC, before any record of that batch.
 */
export function recordsIn(bytes: Uint8Array | null | undefined, options: RecordsOptions = {}): KafkaRecords {
  const set = plainBytes(bytes ?? new Uint8Array(0))
  let wholeEnd = 0
  for (const batch of listBatches(set)) if (!batch.isTruncated) wholeEnd += batch.bytes.length
  const rest = set.subarray(wholeEnd)
  // A preallocated segment ends with zeros.
  const isPadding = rest.length >= LOG_OVERHEAD && rest.every((byte) => byte === 0)
  const isComplete = rest.length === 0 || isPadding
  const isTruncated = !isComplete && isTruncatedBatch(rest)

  async function* batches(): AsyncGenerator<KafkaRecord[], undefined> {
    let start = 0
    for (const batch of listBatches(set.subarray(0, wholeEnd))) {
      const end = start + batch.bytes.length
      const records = await readBatch(batch)
      if (!records) throw await explainDamage(set.subarray(0, end), start)
      if (!batch.isControl || options.includeControl === true) yield records
      start = end
    }
    if (!isComplete && !isTruncated) throw await explainDamage(set, wholeEnd)
  }
  return {
    truncatedBytes: isTruncated ? rest.length : 0,
    batches: () => ({ [Symbol.asyncIterator]: batches }),
    async *[Symbol.asyncIterator]() {
      for await (const records of batches()) for (const record of records) yield record
    },
  }
}

/** Whether the bytes can be the beginning of a longer batch or message. */
function isTruncatedBatch(bytes: Uint8Array): boolean {
  if ((bytes[MAGIC_OFFSET] ?? 0) > 2) return false
  return decodeRecordSet(bytes.subarray(0, BATCH_HEADER)).problems.some(({ code }) => code === 'partial-batch')
}

/** Undefined if the batch is corrupt. */
async function readBatch(batch: Batch): Promise<KafkaRecord[] | undefined> {
  const { bytes, magic, attributes } = batch
  const codec = codecOf(attributes)
  if (codec) await loadCodec(codec)
  const isLegacyWrapper = magic < 2 && codec !== undefined
  const isIntact = isLegacyWrapper ? !(await findProblem(bytes)) : hasRightChecksum(bytes, 0, bytes.length)
  if (!isIntact) return undefined
  return magic === 2 ? readRecords(batch) : readMessages(batch)
}

/** It does not use `listRecords`, whose generators and second object for each record are slow. */
function readRecords(batch: Batch): KafkaRecord[] | undefined {
  const count = int32At(batch.bytes, BATCH_OFFSETS.recordCount)
  const { bytes, fault } = inflate(batch, batch.bytes.subarray(BATCH_HEADER))
  if (fault || count < 0) return undefined
  const time = timeOf(batch)
  const [baseOffset, baseTimestamp] = [BigInt(batch.baseOffset), BigInt(time.baseTimestamp)]
  const fields = new RecordFields(bytes)
  const records: KafkaRecord[] = []
  for (let i = 0; i < count; i++) {
    if (!fields.next()) return undefined
    const timestamp = time.isAppendTime ? baseTimestamp : baseTimestamp + BigInt(fields.timestampDelta)
    records.push(createRecord(baseOffset + BigInt(fields.offsetDelta), timestamp, fields, batch))
  }
  if (fields.at !== bytes.length) return undefined
  return !fields.hasDoubts || areRecordsValid(new Tape(bytes), 0, bytes.length, count, false) ? records : undefined
}

function readMessages(batch: Batch): KafkaRecord[] | undefined {
  const faults: BatchFault[] = []
  const records = Array.from(
    listRecords(batch, (fault) => faults.push(fault)),
    (message) => createRecord(BigInt(message.offset), BigInt(message.timestamp ?? NO_TIMESTAMP), message, batch),
  )
  return faults.length === 0 ? records : undefined
}

const EmptyRecord = /* @__PURE__ */ createPlainConstructor<KafkaRecord>()

function createRecord(
  offset: bigint,
  timestamp: bigint,
  { key, value, headers }: Pick<KafkaRecord, 'key' | 'value' | 'headers'>,
  { isControl }: Batch,
): KafkaRecord {
  const record = new EmptyRecord()
  record.offset = offset
  record.timestamp = timestamp === NO_TIMESTAMP ? null : timestamp
  record.key = key
  record.value = value
  record.headers = headers
  record.isControl = isControl
  return record
}

const isInStream = ({ code }: Problem): boolean => code.startsWith('stream-')

/** The first error in a record set, or in the compressed content of its last batch. */
async function findProblem(set: Uint8Array): Promise<Problem | undefined> {
  const isError = ({ severity }: Problem): boolean => isBroken(severity)
  const layout = decodeRecordSet(set, 'error', ROWS_AT_ONCE)
  const last = layout.children(0).at(-1)!
  const problem = layout.problems.find(isError)
  if (problem || !findCompressedRecords(layout, last)) return problem
  const errors = (await openCompressedRecords(layout, last)).problems.filter(isError)
  // Records are missing because their stream is corrupt, so its problem comes first.
  return errors.find(isInStream) ?? errors[0]
}

/** For a record set whose last batch, from `start` on, is corrupt. */
async function explainDamage(set: Uint8Array, start: number): Promise<UnreadableError> {
  const magic = set[start + MAGIC_OFFSET] ?? 0
  const place = { severity: 'error', path: 'records', start, end: set.length } as const
  // The decoder takes foreign bytes for a partial batch if they seem to declare a large size.
  const problem: Problem =
    magic > 2
      ? { ...place, start: start + MAGIC_OFFSET, code: 'unknown-magic', expected: '0 to 2', actual: magic }
      : ((await findProblem(set)) ?? { ...place, code: 'wrong-form', expected: 'a batch', actual: 'other bytes' })
  // The advice on a stream is about its partial content, which is not yielded.
  return new UnreadableError(problem.path, isInStream(problem) ? adviseOnProblem(problem).text : formatProblem(problem))
}
