/**
 * LZ4 frames (lz4_Frame_format.md) with Kafka's quirk: in messages of magic 0 the header checksum covers too many bytes
 * (KAFKA-3160).
 */
import { viewOf } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { Writer } from '../../bytes/writer.ts'
import type { StreamCodec } from './codecs.ts'
import type { Output } from './output.ts'
import { copyWords, OVERRUN_BYTES, partly, StreamError, WORD_BYTES } from './output.ts'
import { xxhash32 } from './xxhash32.ts'

const MAGIC = 0x184d2204
const BLOCK_BYTES = 64 * 1024

/** Which bytes the header checksum was computed over. */
export type HeaderChecksum = 'right' | 'with-magic' | 'wrong'

/**
 * Reads all frames into `output` and returns how the header checksum of the first was made. Throws StreamError, also
 * for a wrong header checksum unless `lenient` (Kafka accepts it with magic 0). In both cases the content is read.
 */
export function lz4Decompress(bytes: Uint8Array, output: Output, lenient = false): HeaderChecksum {
  let first: HeaderChecksum | undefined
  for (let at = 0; at < bytes.length;) {
    const magic = uint32(bytes, at, bytes.length)
    if (magic >= 0x184d2a50 && magic <= 0x184d2a5f) {
      const size = uint32(bytes, at + 4, bytes.length)
      if (size > bytes.length - at - 8) throw new StreamError('truncated', at, size, bytes.length - at - 8)
      output.tolerate(at, 'a skippable LZ4 frame', 'none')
      at += 8 + size
      continue
    }
    const found = hexEncode(bytes.subarray(at, at + 4), ' ')
    if (magic !== MAGIC)
      throw new StreamError(first === undefined ? 'corrupt' : 'trailing-bytes', at, '04 22 4d 18', found)
    if (first !== undefined) output.tolerate(at, 'a second LZ4 frame', 'one frame')
    const frame = readFrame(bytes, at, output, lenient)
    first ??= frame.checksum
    at = frame.end
  }
  if (first === undefined) throw new StreamError('truncated', 0, 7, bytes.length)
  return first
}

function uint32(bytes: Uint8Array, at: number, end: number): number {
  if (at + 4 > end) throw new StreamError('truncated', at, 4, Math.max(0, end - at))
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0
}

interface Frame {
  readonly end: number
  readonly checksum: HeaderChecksum
}

function readFrame(bytes: Uint8Array, start: number, output: Output, lenient: boolean): Frame {
  const end = bytes.length
  const flags = bytes[start + 4]
  const sizes = bytes[start + 5]
  if (flags === undefined || sizes === undefined) throw new StreamError('truncated', start + 4, 3, end - start - 4)
  if (flags >> 6 !== 1) throw new StreamError('corrupt', start + 4, 'frame version 1', flags >> 6)
  if (((sizes >> 4) & 7) < 4) throw new StreamError('corrupt', start + 5, 'block size 4 to 7', (sizes >> 4) & 7)
  if ((flags & 0x20) === 0) output.tolerate(start + 4, 'linked LZ4 blocks', 'independent blocks')
  if ((flags & 1) !== 0) output.tolerate(start + 4, 'an LZ4 dictionary id', 'no dictionary')
  if ((flags & 2) !== 0 || (sizes & 0x8f) !== 0) output.tolerate(start + 4, 'reserved LZ4 header bits set', 'zeros')
  const header = start + 6 + ((flags & 8) !== 0 ? 8 : 0) + ((flags & 1) !== 0 ? 4 : 0)
  const stored = bytes[header]
  if (stored === undefined) throw new StreamError('truncated', start + 6, header + 1 - start, end - start)
  const over = (from: number): number => (xxhash32(bytes.subarray(from, header)) >> 8) & 0xff
  const checksum: HeaderChecksum =
    stored === over(start + 4) ? 'right' : stored === over(start) ? 'with-magic' : 'wrong'
  const content = (): Frame => ({ end: readContent(bytes, start, header + 1, output), checksum })
  if (checksum !== 'wrong' || lenient) return content()
  partly(content)
  throw new StreamError('checksum', header, over(start + 4), stored)
}

/** Reads the blocks of the frame at `start`, from `first` on, and the frame's end. Returns where the frame ends. */
function readContent(bytes: Uint8Array, start: number, first: number, output: Output): number {
  const end = bytes.length
  const flags = bytes[start + 4]!
  const blockMax = 1 << (8 + 2 * ((bytes[start + 5]! >> 4) & 7))
  const independent = (flags & 0x20) !== 0
  const from = output.length
  let at = first
  for (;;) {
    const word = uint32(bytes, at, end)
    const size = word & 0x7fffffff
    at += 4
    if (word === 0) break
    if (size > blockMax) throw new StreamError('corrupt', at - 4, `a block of at most ${blockMax}`, size)
    if (size > end - at) {
      if (word < 0x80000000) partly(() => readBlock(bytes, at, end, output, independent ? output.length : from))
      else output.append(bytes.subarray(at, end), at)
      throw new StreamError('truncated', at, size, end - at)
    }
    if (word >= 0x80000000) output.append(bytes.subarray(at, at + size), at)
    else {
      const blockStart = output.length
      readBlock(bytes, at, at + size, output, independent ? blockStart : from)
      if (output.length - blockStart > blockMax)
        throw new StreamError('corrupt', at, `a block of at most ${blockMax}`, output.length - blockStart)
    }
    if ((flags & 0x10) !== 0) {
      verify(uint32(bytes, at + size, end), xxhash32(bytes.subarray(at, at + size)), at + size)
      at += 4
    }
    at += size
  }
  if ((flags & 8) !== 0) {
    const declared = uint32(bytes, start + 6, end) + uint32(bytes, start + 10, end) * 2 ** 32
    if (declared !== output.length - from) throw new StreamError('corrupt', start + 6, output.length - from, declared)
  }
  if ((flags & 4) !== 0) {
    verify(uint32(bytes, at, end), xxhash32(output.view(from)), at)
    at += 4
  }
  return at
}

function verify(stored: number, computed: number, at: number): void {
  if (stored !== computed) throw new StreamError('checksum', at, computed, stored)
}

/** One compressed block (lz4_Block_format.md); matches can go back to `from`. */
function readBlock(bytes: Uint8Array, start: number, end: number, output: Output, from: number): void {
  const source = viewOf(bytes)
  let at = start
  while (at < end) {
    at = readFast(source, at, end, output, from)
    const token = bytes[at++]!
    let literals = token >> 4
    if (literals === 15) {
      const next = lengthEnd(bytes, at, end)
      literals += 255 * (next - at - 1) + bytes[next - 1]!
      at = next
    }
    if (literals > end - at) throw new StreamError('truncated', at, literals, end - at)
    output.copy(bytes, at, at + literals, at)
    at += literals
    if (at === end) return
    if (at + 2 > end) throw new StreamError('truncated', at, 2, end - at)
    const distance = bytes[at]! | (bytes[at + 1]! << 8)
    at += 2
    let length = (token & 15) + 4
    if (length === 19) {
      const next = lengthEnd(bytes, at, end)
      length += 255 * (next - at - 1) + bytes[next - 1]!
      at = next
    }
    output.repeat(distance, length, from, at - 2)
  }
}

/**
 * The fast path. It stops at the first sequence that is long, wrong or near the end of a buffer, and returns where that
 * begins. So `readBlock` always has a sequence left, and raises all errors.
 */
function readFast(source: DataView, start: number, end: number, output: Output, from: number): number {
  const { target, fastEnd } = output
  let to = output.length
  let at = start
  while (at + OVERRUN_BYTES < end) {
    const token = source.getUint8(at)
    let next = at + 1
    const moreLiterals = token >> 4 === 15 ? source.getUint8(next++) : 0
    const literals = (token >> 4) + moreLiterals
    const literalsStart = next
    next += literals + 2
    if (moreLiterals === 255 || next + OVERRUN_BYTES > end) break
    const distance = source.getUint16(next - 2, true)
    const moreLength = (token & 15) === 15 ? source.getUint8(next++) : 0
    const length = (token & 15) + 4 + moreLength
    const matchStart = to + literals
    if (moreLength === 255 || matchStart + length > fastEnd) break
    if (distance < WORD_BYTES || distance > matchStart - from) break
    copyWords(source, literalsStart, target, to, literals)
    copyWords(target, matchStart - distance, target, matchStart, length)
    to = matchStart + length
    at = next
  }
  output.length = to
  return at
}

/** Where the bytes end that add to a length: after the first that is not 255. */
function lengthEnd(bytes: Uint8Array, start: number, end: number): number {
  let at = start
  while (at < end && bytes[at] === 255) at++
  if (at === end) throw new StreamError('truncated', at, 1, 0)
  return at + 1
}

/**
 * A frame as Kafka writes it: independent blocks of at most 64 KiB, no content size, no checksum of blocks or content.
 */
export function lz4Compress(bytes: Uint8Array, withMagic = false): Uint8Array {
  const writer = new Writer(bytes.length + 32)
  const header = Uint8Array.of(0x04, 0x22, 0x4d, 0x18, 0x60, 0x40)
  writer.raw(header)
  writer.int8(xxhash32(header.subarray(withMagic ? 0 : 4)) >> 8)
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
    const block = bytes.subarray(at, at + BLOCK_BYTES)
    const compressed = compressBlock(block)
    const stored = compressed.length >= block.length
    littleEndian(writer, stored ? block.length + 0x80000000 : compressed.length)
    writer.raw(stored ? block : compressed)
  }
  littleEndian(writer, 0)
  return writer.finish()
}

function littleEndian(writer: Writer, value: number): void {
  for (let i = 0; i < 4; i++) writer.int8(Math.floor(value / 2 ** (8 * i)) & 0xff)
}

/** The format requires that the last five bytes are literals and that no match begins in the last twelve. */
function compressBlock(bytes: Uint8Array): Uint8Array {
  const writer = new Writer(bytes.length + 16)
  const seen = new Int32Array(1 << 13).fill(-1)
  const lastMatch = bytes.length - 12
  const matchEnd = bytes.length - 5
  let literal = 0
  let at = 0
  while (at < lastMatch) {
    const word = uint32(bytes, at, bytes.length)
    const slot = Math.imul(word, 0x9e3779b1) >>> 19
    const candidate = seen[slot]!
    seen[slot] = at
    if (candidate < 0 || at - candidate > 0xffff || uint32(bytes, candidate, bytes.length) !== word) {
      at++
      continue
    }
    let length = 4
    while (at + length < matchEnd && bytes[candidate + length] === bytes[at + length]) length++
    writeSequence(writer, bytes.subarray(literal, at), at - candidate, length)
    at += length
    literal = at
  }
  writeSequence(writer, bytes.subarray(literal), 0, 0)
  return writer.finish()
}

/** Writes literals and the match after them. The last sequence has no match: `length` is 0. */
function writeSequence(writer: Writer, literals: Uint8Array, distance: number, length: number): void {
  const match = length === 0 ? 0 : length - 4
  writer.int8((Math.min(literals.length, 15) << 4) | Math.min(match, 15))
  writeExtended(writer, literals.length)
  writer.raw(literals)
  if (length === 0) return
  writer.int8(distance & 0xff)
  writer.int8(distance >> 8)
  writeExtended(writer, match)
}

function writeExtended(writer: Writer, length: number): void {
  if (length < 15) return
  let rest = length - 15
  for (; rest >= 255; rest -= 255) writer.int8(255)
  writer.int8(rest)
}

export const LZ4: StreamCodec = {
  decompress: (bytes, output, magic, form) => {
    form.headerChecksum = lz4Decompress(bytes, output, magic === 0)
  },
  compress: (bytes, magic) => lz4Compress(bytes, magic === 0),
}
