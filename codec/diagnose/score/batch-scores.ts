/** How plausible the header of a batch is, by itself and beside its records. */
import { codecWithId } from '../../records/compression/codecs.ts'
import { beginsRecord, beginsStream } from '../../records/identify-stream.ts'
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

/** Whether the bytes begin as the records of a batch with this codec do. */
export function beginsRecords(bytes: Uint8Array, codecId: number): boolean {
  const codec = codecWithId(codecId)
  return codec ? beginsStream(bytes, codec) : codecId === 0 && beginsRecord(bytes, 0)
}
