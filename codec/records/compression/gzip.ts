/**
 * Reads and writes gzip (RFC 1952). pako reads the deflate streams; this file reads and verifies the header and trailer
 * of each member.
 */
import { deflate, gzip, Inflate, Z_SYNC_FLUSH } from 'pako'
import { crc32 } from '../../bytes/crc32.ts'
import { hexEncode } from '../../bytes/hex.ts'
import type { StreamCodec } from './codecs.ts'
import type { Output } from './output.ts'
import { StreamError } from './output.ts'

/** The size of the pieces given to pako and taken from it. It limits how much output one call can make. */
const CHUNK_BYTES = 16 * 1024
const MAGIC = Uint8Array.of(0x1f, 0x8b)
/** Size of the fixed part of a header, and of the trailer (CRC-32 and length). */
const HEADER_BYTES = 10
const TRAILER_BYTES = 8
/** Bits of the flags byte. */
const HEAD_CRC = 2
const EXTRA = 4
const NAME = 8
const COMMENT = 16

/** Private in pako's types. */
interface InflateState {
  readonly strm: { next_in: number; next_out: number; output: Uint8Array | null }
}

/** Reads all members into `output`. Throws StreamError; `output` has the part read before the error. */
export function gzipDecompress(bytes: Uint8Array, output: Output): void {
  if (bytes.length === 0) throw new StreamError('truncated', 0, HEADER_BYTES + TRAILER_BYTES, 0)
  for (let at = 0; at < bytes.length;) at = readMember(bytes, at, output)
}

function readMember(bytes: Uint8Array, start: number, output: Output): number {
  const from = output.length
  const trailer = inflate(bytes, headEnd(bytes, start), output)
  if (start > 0) output.tolerate(start, 'a second gzip member', 'one member')
  if (bytes[start + 3]! >= HEAD_CRC) output.tolerate(start + 3, 'optional gzip header fields', 'none')
  need(bytes, trailer, TRAILER_BYTES)
  const computed = crc32(output.view(from))
  const stored = littleEndian(bytes, trailer)
  if (stored !== computed) throw new StreamError('checksum', trailer, computed, stored)
  const length = littleEndian(bytes, trailer + 4)
  if (length !== output.length - from) throw new StreamError('corrupt', trailer + 4, output.length - from, length)
  return trailer + TRAILER_BYTES
}

/** The offset where the deflate stream begins. */
function headEnd(bytes: Uint8Array, start: number): number {
  const magic = bytes.subarray(start, start + 2)
  if (magic.some((byte, i) => byte !== MAGIC[i]))
    throw new StreamError(
      start === 0 ? 'corrupt' : 'trailing-bytes',
      start,
      hexEncode(MAGIC, ' '),
      hexEncode(magic, ' '),
    )
  need(bytes, start, HEADER_BYTES)
  const flags = bytes[start + 3]!
  if (bytes[start + 2] !== 8) throw new StreamError('corrupt', start + 2, 'method 8', bytes[start + 2]!)
  if (flags >= 32) throw new StreamError('corrupt', start + 3, 'flags below 32', flags)
  let at = start + HEADER_BYTES
  if ((flags & EXTRA) !== 0) {
    need(bytes, at, 2)
    at += 2 + (bytes[at]! | (bytes[at + 1]! << 8))
  }
  for (const flag of [NAME, COMMENT]) {
    if ((flags & flag) === 0) continue
    while (at < bytes.length && bytes[at] !== 0) at++
    at++
  }
  need(bytes, at, 0)
  if ((flags & HEAD_CRC) !== 0) {
    need(bytes, at, 2)
    const stored = bytes[at]! | (bytes[at + 1]! << 8)
    const computed = crc32(bytes, start, at) & 0xffff
    if (stored !== computed) throw new StreamError('checksum', at, computed, stored)
    at += 2
  }
  return at
}

/** Returns where the stream ends. After an error, the output still in pako's buffer is kept too. */
function inflate(bytes: Uint8Array, start: number, output: Output, raw = true): number {
  const inflater = new Inflate({ raw, chunkSize: CHUNK_BYTES })
  const { strm } = inflater as unknown as InflateState
  let at = start
  inflater.onData = (chunk) => {
    output.append(chunk, at)
  }
  for (; at < bytes.length; at += CHUNK_BYTES) {
    inflater.push(bytes.subarray(at, at + CHUNK_BYTES), false)
    if (!inflater.ended) continue
    if (inflater.err === 0) return at + strm.next_in
    if (strm.output) output.append(strm.output.subarray(0, strm.next_out), at)
    throw new StreamError('corrupt', at + strm.next_in, 'a deflate stream', inflater.msg)
  }
  if (strm.output) output.append(strm.output.subarray(0, strm.next_out), bytes.length)
  throw new StreamError('truncated', bytes.length, 'more bytes', 0)
}

/** Streams all members of a file. pako checks headers and trailers here. Zeros after a member are padding, as for gunzip. */
async function* decompressChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const ready: Uint8Array[] = []
  let inflater: Inflate | undefined
  let offset = 0
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      if (!inflater) {
        while (chunk[at] === 0) at++
        if (at === chunk.length) break
        inflater = new Inflate({ windowBits: 31, chunkSize: 16 * CHUNK_BYTES })
        inflater.onData = (bytes) => void ready.push(bytes)
      }
      const { strm } = inflater as unknown as InflateState
      // Flushed at the end of each chunk, because a pipe may not deliver the next one for a while.
      inflater.push(chunk.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= chunk.length && Z_SYNC_FLUSH)
      at += strm.next_in
      yield* ready.splice(0)
      if (inflater.err !== 0) {
        if (strm.output) yield strm.output.subarray(0, strm.next_out)
        throw new StreamError('corrupt', offset + at, 'a gzip member', inflater.msg)
      }
      if (inflater.ended) inflater = undefined
    }
    offset += chunk.length
  }
  if (inflater) throw new StreamError('truncated', offset, 'more bytes', 0)
}

function need(bytes: Uint8Array, at: number, count: number): void {
  if (at + count > bytes.length)
    throw new StreamError('truncated', Math.min(at, bytes.length), count, Math.max(0, bytes.length - at))
}

const littleEndian = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0

/** One member, as Java's GZIPOutputStream writes it: no name, no time. */
export const gzipCompress = (bytes: Uint8Array): Uint8Array => gzip(bytes)

export const GZIP: StreamCodec = { decompress: gzipDecompress, decompressChunks, compress: gzipCompress }

/** RFC 1950, in which AWS Glue compresses single values. */
export const ZLIB: StreamCodec = {
  decompress: (bytes, output) => void inflate(bytes, 0, output, false),
  compress: (bytes) => deflate(bytes),
}

/** RFC 1951, without a header or checksum, as in Avro's container files. */
export const DEFLATE: StreamCodec = {
  decompress: (bytes, output) => void inflate(bytes, 0, output),
  compress: (bytes) => deflate(bytes, { raw: true }),
}
