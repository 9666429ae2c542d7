/** The record batches that the exercises and the broker track share, in hex. */
import { crc32c, encodeScalar, hexEncode, parseTypedHex } from '../../../codec/index.ts'

export const RECORD = { key: 'k', value: 'hello' } as const
/** The rest of the record after its timestamp delta: offset delta 0, the key, the value and no headers. */
export const RECORD_END = '00 02 6b 0a 68656c6c6f 00'
/** 2026-01-01, in milliseconds. */
const TIMESTAMP = '0000019b76daa800'
/** The header fields from the base timestamp to the base sequence. The batch has no producer id. */
const TIMES_AND_PRODUCER = `${TIMESTAMP} ${TIMESTAMP} ffffffffffffffff ffff ffffffff`
/** The bytes that batchLength counts but the CRC does not cover: partitionLeaderEpoch, magic and crc. */
const UNCOVERED_BYTES = 9

export const countBytes = (hex: string): number => parseTypedHex(hex)!.length
export const int32Hex = (value: number): string => hexEncode(encodeScalar('int32', value | 0))
export const crcHex = (hex: string): string => int32Hex(crc32c(parseTypedHex(hex)!))

/** A batch of these records: the bytes before its CRC, the CRC, and the bytes that it covers. */
export function buildBatch(...records: string[]): readonly [head: string, crc: string, covered: string] {
  const covered = `0000 ${int32Hex(records.length - 1)} ${TIMES_AND_PRODUCER} ${int32Hex(records.length)} ${records.join(' ')}`
  return [`0000000000000000 ${int32Hex(UNCOVERED_BYTES + countBytes(covered))} 00000000 02`, crcHex(covered), covered]
}

export const BATCH_PARTS = buildBatch(`18 00 00 ${RECORD_END}`)
export const BATCH_BYTES = parseTypedHex(BATCH_PARTS.join(' '))!

/** Three records without a key, whose values are “a”, “b” and “c”. */
export const LONG_BATCH_BYTES = parseTypedHex(
  buildBatch('0e 00 00 00 01 02 61 00', '0e 00 00 02 01 02 62 00', '0e 00 00 04 01 02 63 00').join(' '),
)!
