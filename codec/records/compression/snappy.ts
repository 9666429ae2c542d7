/**
 * Snappy: the raw block format (google/snappy format_description.txt) and the xerial framing that Kafka's Java client
 * puts around it.
 */
import { viewOf } from '../../bytes/byte-arrays.ts'
import { Writer } from '../../bytes/writer.ts'
import type { StreamCodec } from './codecs.ts'
import type { Output } from './output.ts'
import { copyWords, OVERRUN_BYTES, partly, StreamError, WORD_BYTES } from './output.ts'
import { isXerial, XERIAL, XERIAL_HEADER } from './xerial.ts'

const XERIAL_BLOCK = 32 * 1024

/** Reads either form into `output`. Throws StreamError; `output` has the part read before the error. */
export function snappyDecompress(bytes: Uint8Array, output: Output): void {
  if (bytes.length < XERIAL_HEADER && bytes.every((byte, i) => i >= XERIAL.length || byte === XERIAL[i]))
    throw new StreamError('truncated', bytes.length, XERIAL_HEADER, bytes.length)
  if (!isXerial(bytes)) return readBlock(bytes, 0, bytes.length, output)
  // The two int32 versions after the magic show the byte order. kafka-python wrote them in the byte order of the
  // machine, but the block lengths in big-endian. Some programs write both in little-endian; blockLength recognizes
  // them.
  let at = XERIAL_HEADER
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const versions = [view.getInt32(XERIAL.length), view.getInt32(XERIAL.length + 4)]
  if (versions.some((version) => version !== 1)) {
    const order = versions.includes(1 << 24) ? ' (1 in little-endian byte order)' : ''
    output.tolerate(XERIAL.length, `the xerial versions ${versions.join(' and ')}${order}`, '1 and 1, big-endian')
  }
  while (at < bytes.length) {
    // Streams written one after another repeat the header.
    if (bytes.length - at >= XERIAL_HEADER && isXerial(bytes.subarray(at))) {
      output.tolerate(at, 'a second xerial header', 'one header')
      at += XERIAL_HEADER
      continue
    }
    if (bytes.length - at < 4) throw new StreamError('truncated', at, 4, bytes.length - at)
    const size = blockLength(view, at)
    if (size !== view.getInt32(at)) output.tolerate(at, 'a little-endian block length', 'big-endian lengths')
    if (size < 0) throw new StreamError('corrupt', at, 'a block length of 0 or more', size)
    if (size > bytes.length - at - 4) {
      partly(() => {
        readBlock(bytes, at + 4, bytes.length, output)
      })
      throw new StreamError('truncated', at, size, bytes.length - at - 4)
    }
    readBlock(bytes, at + 4, at + 4 + size, output)
    at += 4 + size
  }
}

/**
 * The length of the block at `at`. It is read as little-endian if the header is little-endian and only this length
 * fits.
 */
function blockLength(view: DataView, at: number): number {
  const size = view.getInt32(at)
  const remaining = view.byteLength - at - 4
  if ((size >= 0 && size <= remaining) || view.getInt32(XERIAL.length, true) !== 1) return size
  const swapped = view.getInt32(at, true)
  return swapped >= 0 && swapped <= remaining ? swapped : size
}

function readBlock(bytes: Uint8Array, start: number, end: number, output: Output): void {
  const from = output.length
  let at = start
  let claimed = 0
  for (let shift = 0; ; shift += 7) {
    if (at >= end) throw new StreamError('truncated', start, at - start + 1, end - start)
    const byte = bytes[at++]!
    claimed += (byte & 0x7f) * 2 ** shift
    if (byte < 0x80) break
    if (shift === 28) throw new StreamError('corrupt', start, 'a length of at most 5 bytes', 'more')
  }
  // Three bytes of input give at most 64 bytes.
  output.reserve(Math.min(claimed, 22 * (end - at)))
  const stop = from + claimed
  const source = viewOf(bytes)
  while (at < end) {
    at = readFast(source, at, end, output, from, stop)
    at = readElement(bytes, at, end, output, from, stop)
  }
  if (output.length !== stop) throw new StreamError('truncated', end, claimed, output.length - from)
}

/**
 * The fast path. It stops at the first element that is long, wrong or near the end of a buffer, and returns where that
 * begins. So `readElement` always has an element left, and raises all errors.
 */
function readFast(source: DataView, start: number, end: number, output: Output, from: number, stop: number): number {
  const { target } = output
  const fastEnd = Math.min(stop, output.fastEnd) | 0
  let to = output.length
  let at = start
  while (at + OVERRUN_BYTES < end) {
    const word = source.getInt32(at, true)
    const kind = word & 3
    const high = (word >> 2) & 63
    const length = kind === 1 ? (high & 7) + 4 : high + 1
    if (to + length > fastEnd) break
    if (kind === 0) {
      if (high >= 60 || at + 1 + length + OVERRUN_BYTES > end) break
      copyWords(source, at + 1, target, to, length)
      at += 1 + length
    } else {
      const distance = kind === 1 ? ((high >> 3) << 8) | ((word >> 8) & 0xff) : (word >> 8) & 0xffff
      if (kind === 3 || distance < WORD_BYTES || distance > to - from) break
      copyWords(target, to - distance, target, to, length)
      at += 1 + kind
    }
    to += length
  }
  output.length = to
  return at
}

/** Reads an element of a block that began at `from` in the output and fills it up to `stop`. Returns where the next one begins. */
function readElement(bytes: Uint8Array, at: number, end: number, output: Output, from: number, stop: number): number {
  const tag = bytes[at]!
  const kind = tag & 3
  const high = tag >> 2
  const extra = kind === 0 ? (high < 60 ? 0 : high - 59) : kind === 3 ? 4 : kind
  const next = at + 1 + extra
  if (next > end) throw new StreamError('truncated', at, 1 + extra, end - at)
  const number = extra === 0 ? high : littleEndian(bytes, at + 1, extra)
  const length = kind === 0 ? number + 1 : kind === 1 ? (high & 7) + 4 : high + 1
  if (length > stop - output.length) throw new StreamError('corrupt', at, stop - from, output.length - from + length)
  if (kind !== 0) {
    output.repeat(kind === 1 ? ((tag >> 5) << 8) | number : number, length, from, at)
    return next
  }
  if (length > end - next) throw new StreamError('truncated', at, length, end - next)
  output.copy(bytes, next, next + length, at)
  return next + length
}

/** One to four bytes as an unsigned number. */
function littleEndian(bytes: Uint8Array, at: number, count: number): number {
  let value = bytes[at]!
  if (count > 1) value |= bytes[at + 1]! << 8
  if (count > 2) value |= bytes[at + 2]! << 16
  if (count > 3) value += bytes[at + 3]! * 2 ** 24
  return value
}

/** The xerial form, in blocks of 32 KiB, as the Java client writes it. */
export function snappyCompress(bytes: Uint8Array): Uint8Array {
  const writer = new Writer(bytes.length + 64)
  writer.raw(Uint8Array.from(XERIAL))
  writer.int32(1)
  writer.int32(1)
  for (let at = 0; at < bytes.length; at += XERIAL_BLOCK) {
    const block = compressBlock(bytes.subarray(at, at + XERIAL_BLOCK))
    writer.int32(block.length)
    writer.raw(block)
  }
  return writer.finish()
}

/** One raw block, as clients without the xerial framing write it. */
export function compressBlock(bytes: Uint8Array): Uint8Array {
  const writer = new Writer(bytes.length + 16)
  writer.uvarint(bytes.length)
  // In parts, because copies with a distance of two bytes can go back at most 64 KiB.
  for (let at = 0; at < bytes.length; at += XERIAL_BLOCK) writePart(writer, bytes.subarray(at, at + XERIAL_BLOCK))
  return writer.finish()
}

function writePart(writer: Writer, bytes: Uint8Array): void {
  const seen = new Int32Array(1 << 13).fill(-1)
  let literal = 0
  let at = 0
  while (at + 4 <= bytes.length) {
    const word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    const slot = Math.imul(word, 0x1e35a7bd) >>> 19
    const candidate = seen[slot]!
    seen[slot] = at
    if (candidate < 0 || !same4(bytes, candidate, at)) {
      at++
      continue
    }
    let length = 4
    while (at + length < bytes.length && bytes[candidate + length] === bytes[at + length]) length++
    writeLiteral(writer, bytes.subarray(literal, at))
    for (let rest = length; rest > 0;) {
      const step = Math.min(rest, 64)
      writer.int8(((step - 1) << 2) | 2)
      writer.int8((at - candidate) & 0xff)
      writer.int8((at - candidate) >> 8)
      rest -= step
    }
    at += length
    literal = at
  }
  writeLiteral(writer, bytes.subarray(literal))
}

const same4 = (bytes: Uint8Array, a: number, b: number): boolean =>
  bytes[a] === bytes[b] &&
  bytes[a + 1] === bytes[b + 1] &&
  bytes[a + 2] === bytes[b + 2] &&
  bytes[a + 3] === bytes[b + 3]

function writeLiteral(writer: Writer, bytes: Uint8Array): void {
  if (bytes.length === 0) return
  const high = bytes.length - 1
  if (high < 60) writer.int8(high << 2)
  else if (high < 256) {
    writer.int8(60 << 2)
    writer.int8(high)
  } else {
    writer.int8(61 << 2)
    writer.int8(high & 0xff)
    writer.int8(high >> 8)
  }
  writer.raw(bytes)
}

export const SNAPPY: StreamCodec = {
  decompress: (bytes, output, _, form) => {
    form.framing = isXerial(bytes) ? 'xerial' : 'raw'
    snappyDecompress(bytes, output)
  },
  compress: (bytes, _, { framing }) => (framing === 'raw' ? compressBlock(bytes) : snappyCompress(bytes)),
}
