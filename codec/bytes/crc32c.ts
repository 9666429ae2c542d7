/** CRC-32C (Castagnoli, RFC 3720 appendix B.4), used by RecordBatch v2. It is computed 16 bytes at a time. */
import { crcTables } from './crc32.ts'

const TABLES = /* @__PURE__ */ crcTables(0x82f63b78, 16)

/** What the four bytes of a word add; `table` is that of the last one. */
const four = (word: number, table: number): number =>
  TABLES[table + 768 + (word & 0xff)]! ^
  TABLES[table + 512 + ((word >>> 8) & 0xff)]! ^
  TABLES[table + 256 + ((word >>> 16) & 0xff)]! ^
  TABLES[table + (word >>> 24)]!

/**
 * The checksum of `bytes[start, end)` as an unsigned 32-bit number; `before` is the checksum of the bytes before these.
 */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.length, before = 0): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  let crc = ~before
  let at = start
  for (; at + 16 <= end; at += 16)
    crc =
      four(crc ^ view.getInt32(at, true), 3072) ^
      four(view.getInt32(at + 4, true), 2048) ^
      four(view.getInt32(at + 8, true), 1024) ^
      four(view.getInt32(at + 12, true), 0)
  for (; at < end; at++) crc = (crc >>> 8) ^ TABLES[(crc ^ bytes[at]!) & 0xff]!
  return ~crc >>> 0
}
