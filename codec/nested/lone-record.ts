/** A record without its batch, as the tests of clients have it. Its offset and its time are only deltas. */
import { readRecord } from '../records/decode-record.ts'
import { RECORD_SHAPES } from '../records/shapes.ts'
import { unzigzag32, uvarintAt } from '../bytes/varint.ts'
import type { NestedFormat } from './nested-format.ts'
import { note, readsToEnd, undecodedShape } from './row-helpers.ts'

const MAX_VARINT_BYTES = 5

/** Where the attributes of the record at `start` are, and where its length says that it ends. */
function measureRecord(
  bytes: Uint8Array,
  start: number,
  end: number,
): { attributesAt: number; end: number } | undefined {
  const width = bytes.subarray(start, Math.min(end, start + MAX_VARINT_BYTES)).findIndex((byte) => byte < 0x80) + 1
  if (width === 0) return undefined
  return { attributesAt: start + width, end: start + width + unzigzag32(uvarintAt(bytes, start)) }
}

/** Whether the bytes are one record whose lengths all fit exactly, with the attributes 0 that every client writes. */
function isExactRecord(bytes: Uint8Array): boolean {
  const record = measureRecord(bytes, 0, bytes.length)
  if (record?.end !== bytes.length || bytes[record.attributesAt] !== 0) return false
  return readsToEnd(LONE_RECORD, bytes)
}

export const LONE_RECORD: NestedFormat = {
  name: 'record',
  label: 'Record',
  group: 'frames',
  fits: isExactRecord,
  read: (tape, start, end) => {
    const base = tape.use(RECORD_SHAPES)
    // The tree can add a record after it, and the content of a compressed batch is records in a row.
    let at = start
    do {
      const stated = measureRecord(tape.bytes, at, end)?.end
      const isTruncated = stated !== undefined && stated > end
      if (isTruncated) note(tape, 'truncated', at, end, stated - at, end - at)
      const next = readRecord(tape, base, at, end, isTruncated)
      if (next < 0) break
      at = next
    } while (at < end)
    if (at < end) tape.leaf(tape.use([undecodedShape('record')]), at, end)
    return { label: 'Record' }
  },
}
