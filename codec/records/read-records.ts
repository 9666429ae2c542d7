/** Reads the records of a batch onto a tape. */
import { MAX_PROBLEMS_PER_CODE, type Tape } from '../layout/tape.ts'
import { readPlainRecords } from './decode-plain-record.ts'
import { readRecord } from './decode-record.ts'
import * as S from './shapes.ts'

/** The size of the shortest record: its length and six fields of one byte each. */
export const MIN_RECORD_BYTES = 7

/** Records that are read in one call. V8 compiles a function well only if it is called often and returns often. */
const RECORDS_PER_CALL = 256

/**
 * Adds records over `[start, end)`. `count` is the record count in the batch header; undefined to read all records.
 * `countAt` is the offset of that count, undefined if it is not in the tape's bytes. After `maxRows` rows, the
 * remaining bytes are not read. With `isTruncated`, an incomplete last record is not reported.
 */
export function addRecordRows(
  tape: Tape,
  base: number,
  start: number,
  end: number,
  count: number | undefined,
  countAt?: number,
  maxRows = Infinity,
  isTruncated = false,
): void {
  let at = start
  let found = 0
  let impossible = 0
  const maxRecords = count ?? Infinity
  while (found < maxRecords && at < end) {
    const plain = readPlainRecords(tape, base, at, end, Math.min(RECORDS_PER_CALL, maxRecords - found), maxRows)
    found += plain
    if (plain > 0) at = tape.reach
    if (plain === RECORDS_PER_CALL || found === maxRecords || at === end) continue
    if (tape.length > maxRows) {
      leaveUnread(tape, base + S.UNDECODED, at, end)
      return
    }
    const next = readRecord(tape, base, at, end, isTruncated)
    // After many records that are too short, these bytes are not records, and each byte would cost several rows.
    if (next < 0 || (next - at < MIN_RECORD_BYTES && ++impossible > MAX_PROBLEMS_PER_CODE)) {
      tape.leaf(base + S.UNDECODED, next < 0 ? at : next, end)
      return
    }
    at = next
    found++
  }
  if (count !== undefined) checkCount(tape, at, end, count, found, countAt)
  if (at < end) tape.leaf(base + S.UNDECODED, at, end)
}

/** Covers the remaining bytes with one row, because there are too many rows. */
export function leaveUnread(tape: Tape, undecoded: number, start: number, end: number): void {
  const row = tape.openRow()
  tape.note({
    code: 'too-many-rows',
    severity: 'warning',
    start,
    end,
    row,
    expected: tape.length,
    actual: end - start,
  })
  tape.leaf(undecoded, start, end)
}

/** Notes a record count that is not that of the records. */
export function checkCount(tape: Tape, at: number, end: number, count: number, found: number, countAt?: number): void {
  if (found === count && at === end) return
  const isTooFew = count < 0 || found < count
  const range = !isTooFew ? [at, end] : countAt === undefined ? [end, end] : [countAt, countAt + 4]
  tape.note({
    code: 'record-count',
    severity: 'error',
    start: range[0]!,
    end: range[1]!,
    row: tape.openRow(),
    expected: count,
    actual: isTooFew ? found : `${String(end - at)} bytes more`,
  })
}
