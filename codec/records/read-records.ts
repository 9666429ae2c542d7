/** Reads the records of a batch onto a tape. */
import { MOST_OF_A_KIND, type Tape } from '../layout/tape.ts'
import { readPlainRecords } from './decode-plain-record.ts'
import { readRecord } from './decode-record.ts'
import * as S from './shapes.ts'

/** The size of the shortest record: its length and six fields of one byte each. */
export const LEAST_RECORD = 7

/** Records that are read in one call. V8 compiles a function well only if it is called often and returns often. */
const TOGETHER = 256

/**
 * Adds records over `[start, end)`. `count` is the record count in the batch header; undefined to read all records.
 * `countAt` is the offset of that count, undefined if it is not in the tape's bytes. After `mostRows` rows, the
 * remaining bytes are not read. If the records are `cut`, the end of the last one is missing, which is no problem here.
 */
export function readRecords(
  tape: Tape,
  base: number,
  start: number,
  end: number,
  count: number | undefined,
  countAt?: number,
  mostRows = Infinity,
  cut = false,
): void {
  let at = start
  let found = 0
  let impossible = 0
  const most = count ?? Infinity
  while (found < most && at < end) {
    const plain = readPlainRecords(tape, base, at, end, Math.min(TOGETHER, most - found), mostRows)
    found += plain
    if (plain > 0) at = tape.reach
    if (plain === TOGETHER || found === most || at === end) continue
    if (tape.length > mostRows) {
      leaveUnread(tape, base + S.UNDECODED, at, end)
      return
    }
    const next = readRecord(tape, base, at, end, cut)
    // After many records that are too short, these bytes are not records, and each byte would cost several rows.
    if (next < 0 || (next - at < LEAST_RECORD && ++impossible > MOST_OF_A_KIND)) {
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
  const few = count < 0 || found < count
  const range = !few ? [at, end] : countAt === undefined ? [end, end] : [countAt, countAt + 4]
  tape.note({
    code: 'record-count',
    severity: 'error',
    start: range[0]!,
    end: range[1]!,
    row: tape.openRow(),
    expected: count,
    actual: few ? found : `${String(end - at)} bytes more`,
  })
}
