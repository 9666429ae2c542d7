/**
 * The low 32 bits of xxHash, 64 bits (xxhash_spec.md of Cyan4973/xxHash): the content checksum of Zstandard frames. The
 * long part, the stripes of 32 bytes, is computed with pairs of 32-bit numbers; bigints are about ten times slower.
 */

const P1 = 0x9e3779b185ebca87n
const P2 = 0xc2b2ae3d27d4eb4fn
const P3 = 0x165667b19e3779f9n
const P4 = 0x85ebca77c2b2ae63n
const P5 = 0x27d4eb2f165667c5n

const wrap = (value: bigint): bigint => BigInt.asUintN(64, value)
const rotate = (value: bigint, by: bigint): bigint => wrap((value << by) | (value >> (64n - by)))
const round = (lane: bigint, word: bigint): bigint => wrap(rotate(wrap(lane + word * P2), 31n) * P1)

export function xxhash64Low(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  let at = 0
  let hash = P5
  if (bytes.length >= 32) {
    at = bytes.length - (bytes.length % 32)
    const [a, b, c, d] = readStripes(view, at)
    hash = wrap(rotate(a, 1n) + rotate(b, 7n) + rotate(c, 12n) + rotate(d, 18n))
    for (const lane of [a, b, c, d]) hash = wrap((hash ^ round(0n, lane)) * P1 + P4)
  }
  hash = wrap(hash + BigInt(bytes.length))
  for (; at + 8 <= bytes.length; at += 8)
    hash = wrap(rotate(hash ^ round(0n, view.getBigUint64(at, true)), 27n) * P1 + P4)
  if (at + 4 <= bytes.length) {
    hash = wrap(rotate(hash ^ wrap(BigInt(view.getUint32(at, true)) * P1), 23n) * P2 + P3)
    at += 4
  }
  for (; at < bytes.length; at++) hash = wrap(rotate(hash ^ wrap(BigInt(bytes[at]!) * P5), 11n) * P1)
  hash = wrap((hash ^ (hash >> 33n)) * P2)
  hash = wrap((hash ^ (hash >> 29n)) * P3)
  return Number((hash ^ (hash >> 32n)) & 0xffffffffn)
}

/** The four lanes after the stripes before `end`. */
function readStripes(view: DataView, end: number): [bigint, bigint, bigint, bigint] {
  const start = [wrap(P1 + P2), P2, 0n, wrap(-P1)]
  const lows = Int32Array.from(start, (lane) => Number(BigInt.asIntN(32, lane)))
  const highs = Int32Array.from(start, (lane) => Number(BigInt.asIntN(32, lane >> 32n)))
  for (let at = 0; at < end; at += 32)
    for (let lane = 0; lane < 4; lane++) {
      const wordLow = view.getInt32(at + 8 * lane, true)
      const wordHigh = view.getInt32(at + 8 * lane + 4, true)
      // The lane plus the word times P2.
      const product = Math.imul(wordLow, 0x27d4eb4f)
      const low = (lows[lane]! + product) | 0
      const carry = low >>> 0 < product >>> 0 ? 1 : 0
      const more = (Math.imul(wordLow, 0xc2b2ae3d) + Math.imul(wordHigh, 0x27d4eb4f)) | 0
      const high = (highs[lane]! + carry + more + highProduct(wordLow, 0xeb4f, 0x27d4)) | 0
      // Rotated by 31 bits, then times P1.
      const rotatedLow = (low << 31) | (high >>> 1)
      const rotatedHigh = (high << 31) | (low >>> 1)
      const rest = (Math.imul(rotatedLow, 0x9e3779b1) + Math.imul(rotatedHigh, 0x85ebca87)) | 0
      lows[lane] = Math.imul(rotatedLow, 0x85ebca87)
      highs[lane] = (highProduct(rotatedLow, 0xca87, 0x85eb) + rest) | 0
    }
  const lane = (i: number): bigint => (BigInt(highs[i]! >>> 0) << 32n) | BigInt(lows[i]! >>> 0)
  return [lane(0), lane(1), lane(2), lane(3)]
}

/** The high 32 bits of `a` times a number of 32 bits, which is given in two halves. All are unsigned. */
function highProduct(a: number, bLow: number, bHigh: number): number {
  const aLow = a & 0xffff
  const aHigh = a >>> 16
  const middle = (Math.imul(aHigh, bLow) + (Math.imul(aLow, bLow) >>> 16)) | 0
  const other = (Math.imul(aLow, bHigh) + (middle & 0xffff)) | 0
  return (Math.imul(aHigh, bHigh) + (middle >>> 16) + (other >>> 16)) | 0
}
