/**
 * Postponed ("later") records. For a large batch the decoder adds one placeholder row instead of the rows of its
 * records, so that a large frame is displayed at once. The user opens them as a separate layout (open-compressed.ts).
 * This file checks them for problems, and replaces placeholders by their rows.
 */
import { int32At } from '../bytes/numbers.ts'
import { Graft } from '../layout/graft.ts'
import type { Layout } from '../layout/layout.ts'
import { PathFinder } from '../layout/path.ts'
import type { NotedProblem } from '../layout/tape.ts'
import { MAX_PROBLEMS_PER_CODE, Tape } from '../layout/tape.ts'
import { readPlainRecords } from './decode-plain-record.ts'
import { readRecord } from './decode-record.ts'
import { oddEncodings } from './odd-encodings.ts'
import { addRecordRows } from './read-records.ts'
import { BATCH_FIELDS, LATER, RECORD_SHAPES } from './shapes.ts'
import { BATCH_HEADER } from './value.ts'

/** Whether the row has records that are not laid out. */
const isLater = (tape: Tape, row: number): boolean => tape.shape(row).words === RECORD_SHAPES[LATER]!.words

/** The row of such records: `row` itself, or the last one below the batch `row`; -1 for other rows. */
export function laterIn({ tape }: Layout, row: number): number {
  if (!(row >= 0 && row < tape.length)) return -1
  const last = tape.shape(row).role === 'batch' ? tape.subtreeEnd(row) - 1 : row
  return isLater(tape, last) ? last : -1
}

/**
 * Replaces a placeholder row of the graft's old tape by its records. Returns their problems, which the old tape has as
 * deferred ones.
 */
export function layOut(graft: Graft, row: number): NotedProblem[] {
  const { old } = graft
  const found: NotedProblem[] = []
  graft.replace(row, (tape) => {
    const known = tape.problems.length
    const first = tape.length
    const start = old.start(row)
    addRecordRows(tape, tape.use(RECORD_SHAPES), start, old.end(row), countBefore(old, start), start - COUNT_BYTES)
    const noted = tape.problems.splice(known)
    // The batch's row is already closed, so problems of the batch itself were noted without a row.
    const batch = first - 1 - BATCH_FIELDS.length
    found.push(...noted.map((problem) => (problem.row < 0 ? { ...problem, row: batch } : problem)))
    found.push(...oddEncodings(tape, first, tape.length))
  })
  return found
}

/** The tape with rows for the records of the batch around `offset`; for an offset between two batches, of both. */
export function layOutRecords(old: Tape, offset: number): Tape {
  const graft = new Graft(old)
  let isWhole = true
  for (let row = 0; row < old.length; row++) {
    if (!isLater(old, row)) continue
    const isWanted = offset >= old.start(row) - BATCH_HEADER && offset <= old.end(row)
    if (isWanted) layOut(graft, row)
    else isWhole = false
  }
  const tape = graft.finish()
  tape.hasLater = !isWhole
  return tape
}

/** The record count is the last field before the records, and has four bytes. */
const COUNT_BYTES = 4
const countBefore = (tape: Tape, start: number): number => int32At(tape.bytes, start - COUNT_BYTES)

/** The problems of all records that are not laid out. */
export function laterProblems(old: Tape): NotedProblem[] {
  const all: NotedProblem[] = []
  let scratch = new Tape(old.bytes)
  // Problems of severity `info` have a limit of their own, so that they hide no errors.
  let remarks = 0
  for (let row = 0; row < old.length && all.length - remarks < MAX_PROBLEMS_PER_CODE; row++) {
    if (!isLater(old, row)) continue
    const start = old.start(row)
    if (areRecordsValid(scratch, start, old.end(row), countBefore(old, start), remarks < MAX_PROBLEMS_PER_CODE))
      continue
    // A tape keeps a limited number of problems.
    scratch = new Tape(old.bytes)
    const graft = new Graft(old)
    const found = layOut(graft, row)
    const paths = new PathFinder(graft.finish())
    for (const { row: at, child, ...problem } of found) {
      all.push({ ...problem, row, path: paths.path(at, child) })
      if (problem.severity === 'info') remarks++
    }
  }
  return all
}

/** Rows that are checked together, in the same memory. */
const ROWS_PER_CHUNK = 2 ** 14

/**
 * Whether the records in a range have no problem; with `withRemarks`, no unusual encoding either. Leaves `scratch`
 * empty.
 */
export function areRecordsValid(
  scratch: Tape,
  start: number,
  end: number,
  count: number,
  withRemarks: boolean,
): boolean {
  const base = scratch.use(RECORD_SHAPES)
  let at = start
  let read = 0
  let sound = true
  while (sound && read < count && at >= 0 && at < end) {
    scratch.length = 0
    const plain = readPlainRecords(scratch, base, at, end, count - read, ROWS_PER_CHUNK)
    read += plain
    if (plain > 0) at = scratch.reach
    else {
      at = readRecord(scratch, base, at, end)
      read++
    }
    sound = scratch.problems.length === 0 && (!withRemarks || oddEncodings(scratch, 0, scratch.length).length === 0)
  }
  scratch.length = scratch.problems.length = 0
  return sound && read === count && at === end
}
