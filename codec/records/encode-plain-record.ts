/** A fast way to write records with usual values. encode.ts writes all others, and reports what does not fit. */
import { varintSize, zigzag32 } from '../bytes/varint.ts'
import type { Writer } from '../bytes/writer.ts'
import type { RecordHeader, RecordValue } from './value.ts'

const NO_HEADERS: readonly RecordHeader[] = []
/** Up to this length a loop copies faster than `set`. */
const MAX_LOOP_COPY_BYTES = 16

/** Writes the record with its length. For an unusual one it returns false and writes nothing. */
export function writePlainRecord(writer: Writer, record: RecordValue, index: number): boolean {
  const { attributes = 0, timestampDelta = 0n, offsetDelta = index, key, value, headers = NO_HEADERS } = record
  if (typeof attributes !== 'number' || typeof timestampDelta !== 'bigint' || typeof offsetDelta !== 'number')
    return false
  const time = toInt32(timestampDelta)
  if (time === undefined || (offsetDelta | 0) !== offsetDelta || (attributes << 24) >> 24 !== attributes) return false
  if (!isContent(key) || !isContent(value) || !Array.isArray(headers)) return false
  const count = headers.length
  let size = 1 + varintSize(time) + varintSize(offsetDelta) + sizeOf(key) + sizeOf(value) + varintSize(count)
  for (let i = 0; i < count; i++) {
    const header = headers[i] as RecordHeader | null
    if (typeof header?.key !== 'string' || !isContent(header.value)) return false
    size += varintSize(header.key.length) + header.key.length + sizeOf(header.value)
  }
  const start = writer.length
  const bytes = writer.room(size + 5)
  let at = putVarint(bytes, start, size)
  bytes[at++] = attributes
  at = putVarint(bytes, at, time)
  at = putVarint(bytes, at, offsetDelta)
  at = putContent(bytes, at, key)
  at = putContent(bytes, at, value)
  at = putVarint(bytes, at, count)
  for (let i = 0; i < count; i++) {
    const header = headers[i] as RecordHeader
    at = putAscii(bytes, at, header.key)
    if (at < 0) return false
    at = putContent(bytes, at, header.value)
  }
  writer.length = at
  return true
}

const INT64 = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8))

/** Undefined if it does not fit. `Number(value)` takes several times as long. */
function toInt32(value: bigint): number | undefined {
  INT64.setBigInt64(0, value)
  const low = INT64.getInt32(4)
  return BigInt(low) === value ? low : undefined
}

const isContent = (content: unknown): content is Uint8Array | null => content === null || content instanceof Uint8Array

const sizeOf = (content: Uint8Array | null): number =>
  content === null ? 1 : varintSize(content.length) + content.length

function putVarint(bytes: Uint8Array, start: number, value: number): number {
  let at = start
  let rest = zigzag32(value)
  for (; rest >= 0x80; rest >>>= 7) bytes[at++] = rest | 0x80
  bytes[at++] = rest
  return at
}

function putContent(bytes: Uint8Array, start: number, content: Uint8Array | null): number {
  if (content === null) return putVarint(bytes, start, -1)
  const { length } = content
  const at = putVarint(bytes, start, length)
  if (length > MAX_LOOP_COPY_BYTES) bytes.set(content, at)
  else for (let i = 0; i < length; i++) bytes[at + i] = content[i]!
  return at + length
}

/** -1 for a text that is not ASCII, which has more bytes than characters. */
function putAscii(bytes: Uint8Array, start: number, text: string): number {
  const { length } = text
  const at = putVarint(bytes, start, length)
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i)
    if (code >= 0x80) return -1
    bytes[at + i] = code
  }
  return at + length
}
