/** Reads one record (KIP-82, KIP-98) onto a tape. This is the hottest loop of the codec, so it makes no objects. */
import { addStartRow } from '../layout/partial-content.ts'
import type { ProblemCode } from '../layout/problem.ts'
import type { Tape } from '../layout/tape.ts'
import * as S from './shapes.ts'

/** Where the last varint ended; -1 if it was truncated or longer than its type allows. */
let after = 0

/** Whether the input ends inside the record. Then a truncated field is not reported separately. */
let isTruncated = false

/** Where the record would end if it were whole. */
let declaredEnd = 0

/** A zigzag varint of at most five bytes before `end`; sets `after`. */
function varint(bytes: Uint8Array, at: number, end: number): number {
  if (at < end) {
    const first = bytes[at]!
    if (first < 0x80) {
      after = at + 1
      return (first >>> 1) ^ -(first & 1)
    }
  }
  return longVarint(bytes, at, end)
}

function longVarint(bytes: Uint8Array, at: number, end: number): number {
  let raw = 0
  for (let i = 0; i < 5 && at + i < end; i++) {
    const byte = bytes[at + i]!
    raw |= (byte & 0x7f) << (7 * i)
    if (byte < 0x80) {
      after = at + i + 1
      return (raw >>> 1) ^ -(raw & 1)
    }
  }
  after = -1
  return 0
}

/** Where a varint of at most ten bytes ends, or -1. */
function varlongEnd(bytes: Uint8Array, at: number, end: number): number {
  for (let i = at; i < end && i < at + 10; i++) if (bytes[i]! < 0x80) return i + 1
  return -1
}

/**
 * Adds the rows of the record at `start` and returns where the next one begins. If its length is impossible, it adds
 * only a problem and returns -1. With `mayBeTruncated`, the record can end after `limit`. After an error inside the
 * record, reading continues with the next record.
 */
export function readRecord(tape: Tape, base: number, start: number, limit: number, mayBeTruncated = false): number {
  const { bytes } = tape
  const length = varint(bytes, start, limit)
  const body = after
  isTruncated = mayBeTruncated && (body < 0 ? limit - start < 5 : length > limit - body)
  if (body < 0 || length < 0 || (length > limit - body && !isTruncated)) {
    if (isTruncated) return -1
    const code =
      body < 0
        ? limit - start < 5
          ? 'truncated'
          : 'varint-too-long'
        : length < 0
          ? 'negative-length'
          : 'length-exceeds'
    const child = S.RECORD_SHAPES[S.RECORD]!
    tape.note({
      code,
      severity: 'error',
      start,
      end: body < 0 ? limit : body,
      row: tape.openRow(),
      child,
      expected: code === 'varint-too-long' ? 5 : body < 0 ? limit - start + 1 : length < 0 ? 0 : limit - body,
      actual: body < 0 ? limit - start : length,
      ...(code === 'truncated' && { inVarint: true }),
    })
    return -1
  }
  declaredEnd = body + length
  const end = isTruncated ? limit : declaredEnd
  const row = tape.open(base + S.RECORD, start)
  tape.leaf(base + S.LENGTH, start, body)
  const reached = readBody(tape, base, body, end)
  if (reached < end) {
    if (reached >= 0 && !isTruncated)
      tape.note({
        code: 'record-length',
        severity: 'error',
        start,
        end: body,
        row,
        expected: reached - body,
        actual: length,
      })
    const last = tape.length - 1
    if (!tape.shape(last).startOf) tape.leaf(base + S.UNDECODED, tape.end(last), end)
  }
  tape.close(row, end)
  return end
}

/** Returns where the fields end. If one cannot be read, notes the problem, closes every row and returns -1. */
function readBody(tape: Tape, base: number, start: number, end: number): number {
  const { bytes } = tape
  if (start >= end) return broken(tape, 'truncated', S.ATTRIBUTES, start, end, 1)
  tape.leaf(base + S.ATTRIBUTES, start, start + 1)
  let at = varlongEnd(bytes, start + 1, end)
  if (at < 0) return brokenVarint(tape, S.TIMESTAMP_DELTA, start + 1, end, 10)
  tape.leaf(base + S.TIMESTAMP_DELTA, start + 1, at)
  varint(bytes, at, end)
  if (after < 0) return brokenVarint(tape, S.OFFSET_DELTA, at, end, 5)
  tape.leaf(base + S.OFFSET_DELTA, at, after)
  at = readContent(tape, base, after, end, S.KEY_LENGTH, S.KEY, S.NULL_KEY)
  if (at < 0) return -1
  at = readContent(tape, base, at, end, S.VALUE_LENGTH, S.VALUE, S.NULL_VALUE)
  if (at < 0) return -1
  const count = varint(bytes, at, end)
  if (after < 0) return brokenVarint(tape, S.HEADER_COUNT, at, end, 5)
  if (count < 0) return broken(tape, 'negative-length', S.HEADER_COUNT, at, end, 0, count)
  if (!isTruncated && count > (end - after) / 2)
    return broken(tape, 'count-exceeds', S.HEADER_COUNT, at, end, end - after, count)
  tape.leaf(base + S.HEADER_COUNT, at, after)
  at = after
  for (let i = 0; i < count; i++) {
    const row = tape.open(base + S.HEADER, at)
    let next = readContent(tape, base, at, end, S.HEADER_KEY_LENGTH, S.HEADER_KEY, -1)
    if (next >= 0) next = readContent(tape, base, next, end, S.HEADER_VALUE_LENGTH, S.HEADER_VALUE, S.NULL_HEADER_VALUE)
    tape.close(row, next < 0 ? tape.end(tape.length - 1) : next)
    if (next < 0) return -1
    at = next
  }
  return at
}

/** Reads a length and its content. `none` is the shape for null, -1 if null is not allowed. */
function readContent(
  tape: Tape,
  base: number,
  at: number,
  end: number,
  lead: number,
  content: number,
  none: number,
): number {
  const length = varint(tape.bytes, at, end)
  const from = after
  if (from < 0) return brokenVarint(tape, lead, at, end, 5)
  if (length === -1 && none >= 0) {
    tape.leaf(base + none, at, from)
    return from
  }
  if (length < 0)
    return broken(
      tape,
      length === -1 ? 'null-not-allowed' : 'negative-length',
      lead,
      at,
      end,
      none >= 0 ? -1 : 0,
      length,
    )
  if (length > declaredEnd - from) return broken(tape, 'length-exceeds', lead, at, end, end - from, length)
  tape.leaf(base + lead, at, from)
  if (length > end - from) {
    addStartRow(tape, S.RECORD_SHAPES[content]!, from, end)
    return -1
  }
  tape.leaf(base + content, from, from + length)
  return from + length
}

/** A varint without a last byte: it needs at least one more, or is longer than `maxBytes`. */
const brokenVarint = (tape: Tape, shape: number, start: number, end: number, maxBytes: number): -1 =>
  end - start < maxBytes
    ? broken(tape, 'truncated', shape, start, end, end - start + 1)
    : broken(tape, 'varint-too-long', shape, start, end, maxBytes)

function broken(
  tape: Tape,
  code: ProblemCode,
  shape: number,
  start: number,
  end: number,
  expected: number,
  actual: number = end - start,
): -1 {
  if (isTruncated) return -1
  tape.note({
    code,
    severity: 'error',
    start,
    end: Math.max(start, end),
    row: tape.openRow(),
    child: S.RECORD_SHAPES[shape]!,
    expected,
    actual,
    // The attributes, which are the only other field that can be truncated, have a single byte.
    ...(code === 'truncated' && actual > 0 && { inVarint: true }),
  })
  return -1
}
