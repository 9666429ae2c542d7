/** How plausible the header of a batch is, by itself and beside its records. */
import { hexEncode } from '../../bytes/hex.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import { type Codec, codecWithId } from '../../records/compression/codecs.ts'
import { MIN_RECORD_BYTES } from '../../records/read-records.ts'
import type { BatchFieldName } from '../../records/shapes.ts'
import { LOG_APPEND_TIME, NO_TIMESTAMP } from '../../records/value.ts'
import { BATCH_PENALTIES } from '../weights.ts'
import { scoreInteger } from './value-scores.ts'

/** The fields that were written. */
export type HeaderValues = Partial<Record<BatchFieldName, bigint>>

export interface RecordsSummary {
  readonly count: bigint
  readonly lastOffsetDelta: bigint
  readonly maxTimestampDelta: bigint
}

/** The fields whose values no other bytes imply, with their widths. */
const FREE_FIELDS = [
  ['baseOffset', 8],
  ['partitionLeaderEpoch', 4],
  ['baseTimestamp', 8],
  ['maxTimestamp', 8],
  ['producerId', 8],
  ['producerEpoch', 2],
  ['baseSequence', 4],
] as const

/** Bits 0 to 6 have a meaning. */
const MAX_ATTRIBUTES = 0x7fn

/** Only what is odd counts, so a header without one field compares with a whole one. */
export function penaltyOfHeader(header: HeaderValues, records?: RecordsSummary): number {
  const { attributes = 0n } = header
  const losses = FREE_FIELDS.map(([name, width]) => Math.max(0, -scoreInteger(name, width, Number(header[name] ?? 0))))
  return [
    ...losses,
    attributes < 0n || attributes > MAX_ATTRIBUTES ? BATCH_PENALTIES.impossible : 0,
    penaltyOfCount(header, records),
    penaltyOfTimes(header, records),
    hasSequenceWithoutProducer(header) ? BATCH_PENALTIES.disagreement : 0,
  ].reduce((sum, points) => sum + points)
}

/** Far more than a batch of a megabyte holds, even compressed. */
const MAX_PLAUSIBLE_COUNT = 1n << 20n

function penaltyOfCount(
  { lastOffsetDelta, recordCount, baseSequence }: HeaderValues,
  records?: RecordsSummary,
): number {
  const count = recordCount ?? lastOffsetDelta! + 1n
  const last = lastOffsetDelta ?? records?.lastOffsetDelta ?? count - 1n
  if (count < 1n || last < count - 1n || last > MAX_PLAUSIBLE_COUNT) return BATCH_PENALTIES.impossible
  // They differ rightly only after compaction.
  if (last !== (records?.lastOffsetDelta ?? count - 1n)) return BATCH_PENALTIES.disagreement
  const endsInCountByChance = recordCount === undefined && baseSequence === count
  return endsInCountByChance ? BATCH_PENALTIES.unusual : 0
}

function penaltyOfTimes(header: HeaderValues, records?: RecordsSummary): number {
  const { baseTimestamp, maxTimestamp, attributes = 0n } = header
  const isSetByBroker = (Number(attributes) & LOG_APPEND_TIME) !== 0
  if (baseTimestamp === undefined || maxTimestamp === undefined || isSetByBroker) return 0
  const duration = maxTimestamp - baseTimestamp
  if (records ? duration === records.maxTimestampDelta : duration >= 0n) return 0
  return maxTimestamp === NO_TIMESTAMP ? BATCH_PENALTIES.unusual : BATCH_PENALTIES.disagreement
}

const hasSequenceWithoutProducer = ({ producerId, producerEpoch = 0n, baseSequence = 0n }: HeaderValues): boolean =>
  producerId === -1n && (producerEpoch > 0n || baseSequence > 0n)

/** The first bytes of each codec's stream. For snappy, that is the framing of the Java client. */
const SIGNATURES: Record<Codec, string> = { gzip: '1f8b', snappy: '82534e41', lz4: '04224d18', zstd: '28b52ffd' }

/** Whether the bytes begin as the records of a batch with this codec do. */
export function beginsRecords(bytes: Uint8Array, codecId: number): boolean {
  const codec = codecWithId(codecId)
  if (!codec) return codecId === 0 && beginsRecord(bytes, 0)
  return hexEncode(bytes.subarray(0, 4)).startsWith(SIGNATURES[codec]) || (codec === 'snappy' && beginsRawSnappy(bytes))
}

/** A length, and the attributes, which are always 0. */
function beginsRecord(bytes: Uint8Array, at: number): boolean {
  const length = writtenAt(bytes, at, 'varint')
  return length !== undefined && length.value >= MIN_RECORD_BYTES - 1 && bytes[length.end] === 0
}

/** The decompressed size, then a literal. From 60 on, the upper six bits of its tag say how many bytes its length has. */
function beginsRawSnappy(bytes: Uint8Array): boolean {
  const size = writtenAt(bytes, 0, 'uvarint')
  if (!size || size.value < MIN_RECORD_BYTES) return false
  const tag = bytes[size.end] ?? 1
  return (tag & 3) === 0 && beginsRecord(bytes, size.end + 1 + Math.max(0, (tag >> 2) - 59))
}
