/** Tells what the records of a batch are, if they are not what its attributes say. It needs no codec to be loaded. */
import { hexEncode } from '../bytes/hex.ts'
import { writtenAt } from '../bytes/written-length.ts'
import type { StreamKind } from '../layout/problem.ts'
import type { Codec } from './compression/codecs.ts'
import { MIN_RECORD_BYTES } from './read-records.ts'
import { LOG_OVERHEAD, MESSAGE_HEAD } from './value.ts'

/** The first bytes of each format. For snappy, that is the framing of the Java client. */
const SIGNATURES: readonly (readonly [StreamKind, RegExp])[] = [
  ['gzip', /^1f8b/],
  ['snappy', /^82534e41/],
  ['lz4', /^04224d18/],
  ['zstd', /^28b52ffd/],
  // RFC 1950, with the usual window and each of the four levels.
  ['zlib', /^78(?:01|5e|9c|da)/],
  ['snappy-frames', /^ff060000734e61507059/],
]
const MAX_SIGNATURE_BYTES = 10

function findSignature(bytes: Uint8Array): StreamKind | undefined {
  const head = hexEncode(bytes.subarray(0, MAX_SIGNATURE_BYTES))
  return SIGNATURES.find(([, signature]) => signature.test(head))?.[0]
}

/** Whether the bytes begin as the records of a batch with this codec do. */
export const beginsStream = (bytes: Uint8Array, codec: Codec): boolean =>
  findSignature(bytes) === codec || (codec === 'snappy' && beginsRawSnappy(bytes))

/** A length, and the attributes, which are always 0. */
export function beginsRecord(bytes: Uint8Array, at: number): boolean {
  const length = writtenAt(bytes, at, 'varint')
  return length !== undefined && length.value >= MIN_RECORD_BYTES - 1 && bytes[length.end] === 0
}

/** The decompressed size, then a literal. From 60 on, the upper six bits of its tag say how many bytes its length has. */
function beginsRawSnappy(bytes: Uint8Array): boolean {
  const size = writtenAt(bytes, 0, 'uvarint')
  if (!size || size.value < MIN_RECORD_BYTES) return false
  const tag = bytes[size.end] ?? 1
  return (tag & 3) === 0 && beginsRecord(bytes, size.end + 1 + Math.max(0, (tag >> 2) - 59))
}

/** Whether the lengths of records, or of messages before magic 2, lead exactly to the last byte. */
function isUncompressed(bytes: Uint8Array, magic: number): boolean {
  let at = 0
  do {
    const length = magic < 2 ? writtenAt(bytes, at + LOG_OVERHEAD - 4, 'int32') : writtenAt(bytes, at, 'varint')
    if (!length) return false
    const isEntry = magic < 2 ? LOG_OVERHEAD + length.value >= MESSAGE_HEAD[0]! : beginsRecord(bytes, at)
    if (!isEntry) return false
    at = length.end + length.value
  } while (at < bytes.length)
  return at === bytes.length
}

/** Whether sequences of literals and matches (lz4_Block_format.md) lead from `start` exactly to the last byte. */
function isLz4Block(bytes: Uint8Array, start: number, magic: number): boolean {
  let [at, size] = [start, 0]
  const readLength = (nibble: number): number => {
    let length = nibble
    for (let hasMore = nibble === 15; hasMore && at < bytes.length; hasMore = bytes[at++] === 255) length += bytes[at]!
    return length
  }
  while (at < bytes.length) {
    const token = bytes[at++]!
    const literals = readLength(token >> 4)
    if (size === 0 && !(magic < 2 ? bytes[at] === 0 : beginsRecord(bytes, at))) return false
    size += literals
    at += literals
    if (at >= bytes.length) return at === bytes.length
    const distance = bytes[at]! | ((bytes[at + 1] ?? 0) << 8)
    if (distance === 0 || distance > size) return false
    at += 2
    size += readLength(token & 15) + 4
  }
  return false
}

/** Some libraries write the decompressed size before a block, as an int32. */
const LZ4_BLOCK_STARTS = [0, 4]

/** For bytes that `codec` cannot decompress. Undefined if they are a damaged stream of that codec, or nothing known. */
export function identifyStream(bytes: Uint8Array, codec: Codec, magic: number): StreamKind | undefined {
  const signed = findSignature(bytes)
  if (signed === codec) return undefined
  if (isUncompressed(bytes, magic)) return 'uncompressed'
  if (LZ4_BLOCK_STARTS.some((start) => isLz4Block(bytes, start, magic))) return 'lz4-block'
  if (beginsRawSnappy(bytes)) return codec === 'snappy' ? undefined : 'snappy'
  return signed
}
