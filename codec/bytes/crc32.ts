/** CRC-32 of IEEE 802.3, used by gzip and by Kafka's messages of magic 0 and 1. */

/** Eight tables of 256 entries for a reflected polynomial, so that the CRC is computed eight bytes at a time. */
function crcTables(polynomial: number): Int32Array {
  const tables = new Int32Array(8 * 256)
  for (let i = 0; i < 256; i++) {
    let crc = i
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1
    tables[i] = crc
  }
  for (let i = 256; i < tables.length; i++) {
    const before = tables[i - 256]!
    tables[i] = (before >>> 8) ^ tables[before & 0xff]!
  }
  return tables
}

/**
 * The checksum of `bytes[start, end)` as an unsigned 32-bit number; `before` is the checksum of the bytes before these.
 */
function crcOf(t: Int32Array, bytes: Uint8Array, start: number, end: number, before = 0): number {
  let crc = ~before
  let at = start
  for (; at + 8 <= end; at += 8) {
    crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    crc =
      t[1792 + (crc & 0xff)]! ^
      t[1536 + ((crc >>> 8) & 0xff)]! ^
      t[1280 + ((crc >>> 16) & 0xff)]! ^
      t[1024 + (crc >>> 24)]! ^
      t[768 + bytes[at + 4]!]! ^
      t[512 + bytes[at + 5]!]! ^
      t[256 + bytes[at + 6]!]! ^
      t[bytes[at + 7]!]!
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ t[(crc ^ bytes[at]!) & 0xff]!
  return ~crc >>> 0
}

const TABLES = crcTables(0xedb88320)

/**
 * The checksum of `bytes[start, end)` as an unsigned 32-bit number; `before` is the checksum of the bytes before these.
 */
export const crc32 = (bytes: Uint8Array, start = 0, end = bytes.length, before = 0): number =>
  crcOf(TABLES, bytes, start, end, before)
