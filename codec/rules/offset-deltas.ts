/** The offsets of a batch's records must rise, up to its lastOffsetDelta. An opened frame and a finding share this rule. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import { BATCH_OFFSETS } from '../records/batch-header.ts'
import { compressionOf } from '../records/compression/codecs.ts'
import { findWrongOffsetDelta, type WrongOffsetDelta } from '../records/walk-records.ts'

export interface OffsetFault extends WrongOffsetDelta {
  readonly isCompressed: boolean
}

/** The batch's header is at `start` in `bytes`, and `records` are uncompressed. */
export function checkOffsetDeltas(
  bytes: Uint8Array,
  start: number,
  records: Uint8Array,
  isProduced: boolean,
): OffsetFault | undefined {
  const lastOffsetDelta = int32At(bytes, start + BATCH_OFFSETS.lastOffsetDelta)
  // Then that field is wrong, which is the rule `offset-range`.
  const hasWrongLast = isProduced && lastOffsetDelta !== int32At(bytes, start + BATCH_OFFSETS.recordCount) - 1
  const wrong = findWrongOffsetDelta(records, hasWrongLast ? Infinity : lastOffsetDelta)
  return (
    wrong && { ...wrong, isCompressed: compressionOf(uint16At(bytes, start + BATCH_OFFSETS.attributes)) !== 'none' }
  )
}

const FAULTS: Readonly<Record<WrongOffsetDelta['fault'], (limit: number) => string>> = {
  repeats: () => 'like the record before it',
  falls: (limit) => `after a record with ${limit}`,
  negative: () => 'which is negative',
  passes: (limit) => `but the batch's lastOffsetDelta is ${limit}`,
}

/** Without a full stop, and for the middle of a sentence. */
export const describeOffsetDelta = ({ record, delta, fault, limit }: WrongOffsetDelta): string =>
  `record ${record} has offsetDelta ${delta}, ${FAULTS[fault](limit)}`

/** Tried on a broker for each kind of fault. The consumer drops what is below its position, also in the next batch. */
export const describeOffsetEffect = ({ isCompressed }: OffsetFault): string =>
  isCompressed
    ? "Kafka 4.4 refuses such a compressed batch with UNKNOWN_SERVER_ERROR. If Java's consumer gets one, it can lose records"
    : "Kafka 4.4 accepts such a batch if it is uncompressed, and Java's consumer can then lose records"

export const OFFSET_DELTA_REMEDY = 'A producer must number the records of each batch 0, 1, 2 and so on'
