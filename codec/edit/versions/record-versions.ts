/** Writes the records of Produce and Fetch in the format of another version of their API. */
import { concat } from '../../bytes/byte-arrays.ts'
import { BatchCursor, CONTROL } from '../../records/batch-header.ts'
import { codecOf } from '../../records/compression/codecs.ts'
import { encodeLoadedBatch } from '../../records/encode.ts'
import { openLoadedBatches } from '../../records/opened-batches.ts'
import { decodeRecordSet } from '../../records/record-set.ts'
import { LOG_APPEND_TIME, type RecordBatch } from '../../records/value.ts'
import { convertBatch } from '../record-format.ts'
import { magicOf } from '../samples.ts'

/** The first versions that can carry zstd (KIP-110). */
const ZSTD_VERSIONS: Readonly<Record<string, number>> = { ProduceRequest: 7, FetchResponse: 10 }

const CODEC_BITS = 7

interface RecordVersions {
  /** The name of the message. */
  readonly message: string
  readonly from: number
  readonly to: number
}

/**
 * The records in the format of version `to`; what it cannot hold is added to `dropped`. Between versions with the same
 * formats they keep their bytes, even wrong ones. Undefined if they cannot be read, or their codec is not loaded.
 */
export function convertRecords(
  records: Uint8Array,
  { message, from, to }: RecordVersions,
  dropped: Set<string>,
): Uint8Array | undefined {
  const magic = magicOf(message, to)
  const firstWithZstd = ZSTD_VERSIONS[message] ?? 0
  const changesMagic = magic !== magicOf(message, from)
  const losesZstd = to < firstWithZstd && (from >= firstWithZstd || changesMagic)
  if (!changesMagic && !losesZstd) return records
  const cursor = new BatchCursor().open(records, 0, records.length)
  let isAffected = false
  while (cursor.next())
    isAffected ||= (changesMagic && cursor.magic !== magic) || (losesZstd && codecOf(cursor.attributes) === 'zstd')
  if (!isAffected) return records
  const lost = new Set<string>()
  try {
    const opened = openLoadedBatches(decodeRecordSet(records))
    if (endsInPartialEntry(records)) lost.add('a partial batch')
    const allowed = losesZstd ? opened.map((batch) => withoutZstd(batch, lost)) : opened
    const batches = changesMagic ? toMagic(allowed, magic, message === 'ProduceRequest', lost) : allowed
    const bytes = concat(batches.map((batch) => encodeLoadedBatch(batch)))
    for (const name of lost) dropped.add(name)
    return bytes
  } catch {
    return undefined
  }
}

function endsInPartialEntry(records: Uint8Array): boolean {
  const cursor = new BatchCursor().open(records, 0, records.length)
  while (cursor.next()) if (cursor.isTruncated) return true
  return cursor.start < records.length
}

function withoutZstd(batch: RecordBatch, lost: Set<string>): RecordBatch {
  const { attributes = 0 } = batch
  if (codecOf(attributes) !== 'zstd') return batch
  lost.add('zstd compression')
  return { ...batch, attributes: attributes & ~CODEC_BITS }
}

function toMagic(
  batches: readonly RecordBatch[],
  magic: 0 | 1 | 2,
  isProduce: boolean,
  lost: Set<string>,
): RecordBatch[] {
  if (magic < 2) return batches.flatMap((batch) => toMessages(batch, magic, lost))
  // Each plain message was read as a batch of its own, and a producer may send only one.
  const runs: RecordBatch[][] = []
  for (const batch of batches) {
    const run = runs.at(-1)
    if (run && canJoin(run.at(-1)!, batch, isProduce)) run.push(batch)
    else runs.push([batch])
  }
  return runs.map((run) => (isMessage(run[0]!) ? joinMessages(run, isProduce) : run[0]!))
}

const isMessage = ({ magic = 2 }: RecordBatch): boolean => magic < 2

/** As a broker converts for an old consumer: markers and empty batches vanish. */
function toMessages(batch: RecordBatch, magic: 0 | 1 | 2, lost: Set<string>): RecordBatch[] {
  const { attributes = 0, producerId = -1n, records } = batch
  if (!isMessage(batch) && (attributes & CONTROL) !== 0) {
    lost.add('transaction markers')
    return []
  }
  if (records.length === 0) return []
  if (producerId >= 0n) lost.add('the producer id and sequence')
  if (records.some(({ headers = [] }) => headers.length > 0)) lost.add('record headers')
  if (magic === 0 && batch.magic !== 0) lost.add('record timestamps')
  const bare = records.map(({ offsetDelta, timestampDelta, key, value }) => ({
    offsetDelta,
    timestampDelta,
    key,
    value,
  }))
  return [convertBatch({ ...batch, records: bare }, { magic }, 'records')]
}

function canJoin(before: RecordBatch, batch: RecordBatch, isProduce: boolean): boolean {
  if (!isMessage(before) || !isMessage(batch)) return false
  if (isProduce) return true
  const isPlain = ({ attributes = 0 }: RecordBatch): boolean => (attributes & (CODEC_BITS | LOG_APPEND_TIME)) === 0
  return isPlain(before) && isPlain(batch) && batch.baseOffset === (before.baseOffset ?? 0n) + 1n
}

/** A producer's offsets count from 0, whatever its messages said. */
function joinMessages(messages: readonly RecordBatch[], isProduce: boolean): RecordBatch {
  const batches = messages.map((message) => convertBatch(message, { magic: 2 }, 'records'))
  const first = batches[0]!
  const keepsDeltas = batches.length === 1 && !isProduce
  const records = batches.flatMap(({ baseTimestamp = 0n, records: own }) =>
    own.map(({ offsetDelta, timestampDelta = 0n, key, value }) => ({
      ...(keepsDeltas && { offsetDelta }),
      timestampDelta: baseTimestamp + timestampDelta - (first.baseTimestamp ?? 0n),
      key,
      value,
    })),
  )
  return { ...first, ...(isProduce && { baseOffset: 0n }), records }
}
