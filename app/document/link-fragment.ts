/**
 * The edited bytes of a page as the fragment of its URL: `1.` and, as base64url, a raw deflate stream of blocks, one
 * for each edited side (a byte for the side, 0 request and 1 response; an int32 length; the frame), then the CRC-32C of
 * the decompressed blocks. A link with a checksum begins with an empty deflate block. Releases from before the checksum
 * skip that block and what follows the stream, so they open these links too; links without the block have no checksum.
 *
 * The checksum does not cover the path and the query. People change those by hand, and each part of them is checked
 * when
 * it is used.
 */
import { deflateRaw, Inflate } from 'pako'
import { base64Decode, base64UrlEncode, crc32c, SIDES, type Side } from '../../codec/index.ts'

/** The limit for the decompressed content of a link. */
export const MAX_LINK_BYTES = 1 << 20

/**
 * The limit for content in the page's own URL. With a URL of a megabyte, each history update takes the browser 100 ms
 * or more, even if the page was only scrolled.
 */
export const MAX_URL_BYTES = 64 << 10

/** The frames of the sides that were edited. */
export type EditedSides = Partial<Readonly<Record<Side, Uint8Array>>>

const FORMAT = '1'
const BLOCK_HEAD = 5
/** A stored deflate block of length 0, not the last of its stream. */
const HAS_CHECKSUM = Uint8Array.of(0, 0, 0, 0xff, 0xff)
const CHECKSUM_SIZE = 4

/** Encodes edited frames as a URL fragment, without its `#`; null if they have more than `limit` bytes. */
export function encodeFragment(sides: EditedSides, limit = MAX_LINK_BYTES): string | null {
  const blocks = SIDES.flatMap((side, number) => {
    const bytes = sides[side]
    return bytes === undefined ? [] : [{ number, bytes }]
  })
  const length = blocks.reduce((sum, { bytes }) => sum + BLOCK_HEAD + bytes.length, 0)
  if (length > limit) return null
  const plain = new Uint8Array(length)
  const view = new DataView(plain.buffer)
  let at = 0
  for (const { number, bytes } of blocks) {
    plain[at] = number
    view.setUint32(at + 1, bytes.length)
    plain.set(bytes, at + BLOCK_HEAD)
    at += BLOCK_HEAD + bytes.length
  }
  const stream = deflateRaw(plain, { level: 9 })
  const compressed = new Uint8Array(HAS_CHECKSUM.length + stream.length + CHECKSUM_SIZE)
  compressed.set(HAS_CHECKSUM)
  compressed.set(stream, HAS_CHECKSUM.length)
  new DataView(compressed.buffer).setUint32(compressed.length - CHECKSUM_SIZE, crc32c(plain))
  return `${FORMAT}.${base64UrlEncode(compressed)}`
}

/** The frames in a fragment, or an error message. */
export function decodeFragment(fragment: string): EditedSides | string {
  const dot = fragment.indexOf('.')
  const format = dot < 0 ? '' : fragment.slice(0, dot)
  if (!/^\d{1,3}$/.test(format)) return 'The part of this link after # is not an edited document.'
  if (format !== FORMAT)
    return `This link has format ${format}, which this page does not know; a newer Wirescope may open it.`
  const compressed = base64Decode(fragment.slice(dot + 1))
  if (compressed === null) return 'This link is damaged: it is not valid base64url.'
  const plain = inflateBounded(compressed)
  if (typeof plain === 'string') return plain
  if (HAS_CHECKSUM.every((byte, i) => compressed[i] === byte)) {
    const end = compressed.length - CHECKSUM_SIZE
    if (new DataView(compressed.buffer).getUint32(end) !== crc32c(plain))
      return 'This link is damaged: its checksum does not match.'
  }
  return sidesIn(plain) ?? 'This link is damaged: it holds no request or response.'
}

/** The frames in the blocks; undefined where these are not one or two whole blocks of different sides. */
function sidesIn(plain: Uint8Array): EditedSides | undefined {
  const sides: Partial<Record<Side, Uint8Array>> = {}
  const view = new DataView(plain.buffer, plain.byteOffset, plain.byteLength)
  for (let at = 0; at < plain.length;) {
    const side = SIDES[plain[at]!]
    const end = at + BLOCK_HEAD <= plain.length ? at + BLOCK_HEAD + view.getUint32(at + 1) : Infinity
    if (side === undefined || end > plain.length || sides[side] !== undefined) return undefined
    sides[side] = plain.slice(at + BLOCK_HEAD, end)
    at = end
  }
  return plain.length === 0 ? undefined : sides
}

function inflateBounded(compressed: Uint8Array): Uint8Array | string {
  const inflate = new Inflate({ raw: true })
  const chunks: Uint8Array[] = []
  let length = 0
  const tooLong = new Error('more than a link may hold')
  inflate.onData = (chunk) => {
    length += chunk.length
    if (length > MAX_LINK_BYTES) throw tooLong
    chunks.push(chunk)
  }
  try {
    inflate.push(compressed, true)
  } catch (error) {
    if (error === tooLong) return 'This link decompresses to more than 1 MiB, which is more than a link may hold.'
    return 'This link is damaged: it does not decompress.'
  }
  if (inflate.err !== 0 || !inflate.ended) return 'This link is truncated or damaged: it does not decompress.'
  const plain = new Uint8Array(length)
  let at = 0
  for (const chunk of chunks) {
    plain.set(chunk, at)
    at += chunk.length
  }
  return plain
}

/** After it, a link has its schemas. */
export const SCHEMA_MARK = '&schemas='
