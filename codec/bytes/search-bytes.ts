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

/** Shorter values are not worth a view. */
const MIN_WORDWISE_BYTES = 32
/** The values of a batch share a buffer, so its view is reused. A WeakMap of views would delay freeing the buffers. */
let lastView: DataView = new DataView(new ArrayBuffer(0))

/** Nonzero if one of the four bytes is not printable: subtracting 0x20 sets the top bit of a lower one, and adding 1 that of 0x7f. */
const findUnprintable = (word: number): number =>
  (word | ((word - 0x20202020) | 0) | ((word + 0x01010101) | 0)) & 0x80808080

/** The offset of the first byte from `start` on that is outside 0x20 to 0x7e, or `end`. */
export function skipPrintableAscii(bytes: Uint8Array, start = 0, end = bytes.length): number {
  let at = start
  if (end - start >= MIN_WORDWISE_BYTES) {
    const { buffer, byteOffset } = bytes
    const view = lastView.buffer === buffer ? lastView : (lastView = new DataView(buffer))
    for (; at + 8 <= end; at += 8) {
      const first = view.getInt32(byteOffset + at, true)
      const second = view.getInt32(byteOffset + at + 4, true)
      if ((findUnprintable(first) | findUnprintable(second)) !== 0) break
    }
  }
  while (at < end && bytes[at]! >= 0x20 && bytes[at]! < 0x7f) at++
  return at
}
