/**
 * Record batches as plain values, the constants of their format, and the header fields that are computed from the
 * records.
 */

/** Offset of the last record minus the base offset; 0 without records. */
export function lastDelta(records: readonly RecordValue[]): number {
  const last = records.at(-1)
  return last ? (last.offsetDelta ?? records.length - 1) : 0
}

/** The largest timestamp delta. It is negative if all deltas are, which happens with a delete horizon. */
export function largestDelta(records: readonly RecordValue[]): bigint {
  let largest = records[0]?.timestampDelta ?? 0n
  for (const { timestampDelta = 0n } of records) if (timestampDelta > largest) largest = timestampDelta
  return largest
}

export interface RecordHeader {
  readonly key: string
  readonly value: Uint8Array | null
}

export interface RecordValue {
  /** Unused by Kafka; 0 by default. */
  readonly attributes?: number
  /** Milliseconds after the batch's base timestamp; 0n by default. */
  readonly timestampDelta?: bigint
  /** Offset minus the batch's base offset; the record's index by default. */
  readonly offsetDelta?: number
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers?: readonly RecordHeader[]
}

/**
 * A RecordBatch v2 (KIP-98), or messages of magic 0 or 1. Lengths, record count and checksums are computed when it is
 * written.
 */
export interface RecordBatch {
  /** 2 by default. With 0 or 1 the records become messages, which have neither headers nor a producer. */
  readonly magic?: 0 | 1 | 2
  readonly baseOffset?: bigint
  readonly partitionLeaderEpoch?: number
  /** Bits: 0-2 compression, 3 log-append time, 4 transactional, 5 control, 6 delete horizon. */
  readonly attributes?: number
  /** The delta of the last record by default. Compaction keeps it when it removes records. */
  readonly lastOffsetDelta?: number
  readonly baseTimestamp?: bigint
  /** Base timestamp plus the largest delta by default. */
  readonly maxTimestamp?: bigint
  readonly producerId?: bigint
  readonly producerEpoch?: number
  readonly baseSequence?: number
  readonly records: readonly RecordValue[]
}

/** Size of the batch header, from base offset to record count. */
export const BATCH_HEADER = 61
/** Size of base offset and batch length, which the batch length does not include. */
export const LOG_OVERHEAD = 12
/** Size of a message before its key, for magic 0 and 1. Magic 1 added the timestamp. */
export const MESSAGE_HEAD: readonly number[] = [18, 26]
/** The offset of magic, the same in batches and in messages. */
export const MAGIC_OFFSET = 16
/** The offset of the first byte that the CRC-32C of a batch covers. */
export const CRC_START = 21

/** The bit of the attributes that gives all records the timestamp of the broker. */
export const LOG_APPEND_TIME = 0x08
/** The bit with which compaction says that baseTimestamp is the time at which tombstones may go (KIP-534). */
export const DELETE_HORIZON = 0x40
/** The value for an unknown timestamp; Kafka uses it for messages of magic 0. */
export const NO_TIMESTAMP = -1n
