/** What the bytes of a batch, or of a message of magic 0 or 1, are spent on. It needs no rows, which a large batch lacks. */
import { BatchCursor } from './batch-header.ts'
import { BATCH_HEADER, MESSAGE_HEAD } from './value.ts'
import { RecordCursor } from './walk-records.ts'

export interface RecordSizes {
  /** Lengths, attributes, deltas and counts. Inside a compressed message, also the headers of its messages. */
  readonly framing: number
  /** Keys and values, and those of the records' headers. */
  readonly payload: number
}

export interface BatchSizes {
  readonly header: number
  /** The bytes after the header, if they are compressed. */
  readonly compressed: number | undefined
  /** Uncompressed; undefined without the decompressed content. */
  readonly records: RecordSizes | undefined
}

/** `content` is its decompressed records, if they are open. Undefined unless `bytes` are one whole entry with sound lengths. */
export function measureBatch(bytes: Uint8Array, content?: Uint8Array): BatchSizes | undefined {
  const cursor = new BatchCursor().open(bytes, 0, bytes.length)
  if (!cursor.next() || cursor.size !== bytes.length) return undefined
  const { isLegacy, isCompressed, magic } = cursor
  const header = isLegacy ? MESSAGE_HEAD[magic]! : BATCH_HEADER
  const split = (size: number, payload: number | undefined): RecordSizes | undefined =>
    payload === undefined ? undefined : { framing: size - payload, payload }
  const countPayload = isLegacy ? countMessagePayload : countRecordPayload
  const rest = bytes.length - header
  if (!isCompressed) {
    const records = split(rest, countPayload(isLegacy ? bytes : bytes.subarray(header)))
    return records && { header, compressed: undefined, records }
  }
  const wrapped = new RecordCursor(bytes)
  wrapped.at = header
  // A wrapper's key, and the length of its value, are not compressed.
  if (isLegacy) wrapped.content(wrapped.int32())
  const start = isLegacy ? wrapped.at + 4 : header
  if (start > bytes.length) return undefined
  return {
    header: start,
    compressed: bytes.length - start,
    records: content && split(content.length, countPayload(content)),
  }
}

/** Undefined if a record does not end where its length says. */
function countRecordPayload(bytes: Uint8Array): number | undefined {
  const cursor = new RecordCursor(bytes)
  const skipContent = (): number => cursor.content(cursor.varint())?.length ?? 0
  let payload = 0
  while (cursor.at < bytes.length) {
    const end = cursor.skipToKey()
    payload += skipContent() + skipContent()
    for (let left = cursor.varint(); left > 0 && cursor.at <= bytes.length; left--)
      payload += skipContent() + skipContent()
    if (cursor.at !== end || end > bytes.length) return undefined
  }
  return payload
}

function countMessagePayload(bytes: Uint8Array): number | undefined {
  const messages = new BatchCursor().open(bytes, 0, bytes.length)
  const cursor = new RecordCursor(bytes)
  const skipContent = (): number => cursor.content(cursor.int32())?.length ?? 0
  let payload = 0
  while (messages.next()) {
    if (!messages.isLegacy) return undefined
    cursor.at = messages.start + MESSAGE_HEAD[messages.magic]!
    payload += skipContent() + skipContent()
    if (cursor.at !== messages.start + messages.size) return undefined
  }
  return cursor.at === bytes.length ? payload : undefined
}
