/** CRC-32 of IEEE 802.3, used by gzip and by Kafka's messages of magic 0 and 1. */

/**
 * `count` tables of 256 entries for a reflected polynomial, so that a CRC is computed `count` bytes at a time. Entry
 * `256 * n + byte` is what a byte adds to the checksum when `n` more bytes follow it in the step.
 */
export function crcTables(polynomial: number, count: number): Int32Array {
  const tables = new Int32Array(count * 256)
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

const TABLES = /* @__PURE__ */ crcTables(0xedb88320, 8)

/**
 * The checksum of `bytes[start, end)` as an unsigned 32-bit number; `before` is the checksum of the bytes before these.
 */
export function crc32(bytes: Uint8Array, start = 0, end = bytes.length, before = 0): number {
  let crc = ~before
  let at = start
  for (; at + 8 <= end; at += 8) {
    crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    crc =
      TABLES[1792 + (crc & 0xff)]! ^
      TABLES[1536 + ((crc >>> 8) & 0xff)]! ^
      TABLES[1280 + ((crc >>> 16) & 0xff)]! ^
      TABLES[1024 + (crc >>> 24)]! ^
      TABLES[768 + bytes[at + 4]!]! ^
      TABLES[512 + bytes[at + 5]!]! ^
      TABLES[256 + bytes[at + 6]!]! ^
      TABLES[bytes[at + 7]!]!
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ TABLES[(crc ^ bytes[at]!) & 0xff]!
  return ~crc >>> 0
}
