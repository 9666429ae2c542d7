/** The record batch that the exercises and the broker track share, in hex. */
import { crc32c, encodeScalar, hexEncode } from '../../../codec/index.ts'
import { parseTypedHex } from '../../text/typed-hex.ts'

export const RECORD = { key: 'k', value: 'hello' } as const
/** The rest of the record after its timestamp delta: offset delta 0, the key, the value and no headers. */
export const RECORD_END = '00 02 6b 0a 68656c6c6f 00'
/** 2026-01-01, in milliseconds. */
const TIMESTAMP = '0000019b76daa800'
/** The header fields that the CRC covers, from the attributes to the base sequence. The batch has no producer id. */
const COVERED_HEADER = `0000 00000000 ${TIMESTAMP} ${TIMESTAMP} ffffffffffffffff ffff ffffffff`
/** The bytes that batchLength counts but the CRC does not cover: partitionLeaderEpoch, magic and crc. */
const UNCOVERED_BYTES = 9

export const countBytes = (hex: string): number => parseTypedHex(hex)!.length
export const int32Hex = (value: number): string => hexEncode(encodeScalar('int32', value | 0))
export const crcHex = (hex: string): string => int32Hex(crc32c(parseTypedHex(hex)!))

/** A batch of one record: the bytes before its CRC, the CRC, and the bytes that it covers. */
export function buildBatch(record: string): readonly [head: string, crc: string, covered: string] {
  const covered = `${COVERED_HEADER} 00000001 ${record}`
  return [`0000000000000000 ${int32Hex(UNCOVERED_BYTES + countBytes(covered))} 00000000 02`, crcHex(covered), covered]
}

export const BATCH_PARTS = buildBatch(`18 00 00 ${RECORD_END}`)
export const BATCH_BYTES = parseTypedHex(BATCH_PARTS.join(' '))!
