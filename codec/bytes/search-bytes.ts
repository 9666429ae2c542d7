/** Scans that run over every value of a capture, so each avoids looking at every single byte. */

/** A test of whether bytes contain `wanted`, by Horspool's algorithm. */
export function createByteSearch(wanted: Uint8Array): (bytes: Uint8Array) => boolean {
  const last = wanted.length - 1
  if (last < 0) return () => true
  if (last === 0) return (bytes) => bytes.includes(wanted[0]!)
  // How far the window can move when its last byte has this value.
  const shifts = new Int32Array(256).fill(wanted.length)
  for (let i = 0; i < last; i++) shifts[wanted[i]!] = last - i
  return (bytes) => {
    for (let end = last; end < bytes.length; end += shifts[bytes[end]!]!) {
      let matched = 0
      while (matched <= last && bytes[end - matched] === wanted[last - matched]) matched++
      if (matched > last) return true
    }
    return false
  }
}

/** The offset of the first byte from `start` on that is outside 0x20 to 0x7e, or the length. */
export function skipPrintableAscii(bytes: Uint8Array, start = 0): number {
  const { length } = bytes
  let at = start
  for (; at + 4 <= length; at += 4) {
    const word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    // The top bit of a byte gets set by subtracting 0x20 if it is lower, and by adding 1 if it is 0x7f.
    if (((word | (word - 0x20202020) | (word + 0x01010101)) & 0x80808080) !== 0) break
  }
  while (at < length && bytes[at]! >= 0x20 && bytes[at]! < 0x7f) at++
  return at
}
