/** Reads record sets onto a tape: batches and messages of every format, back to back. */
import { int32At } from '../bytes/numbers.ts'
import type { Severity } from '../layout/problem.ts'
import type { NotedProblem, Tape } from '../layout/tape.ts'
import { MAX_PROBLEMS_PER_CODE } from '../layout/tape.ts'
import { lacksEnd } from '../layout/wholeness.ts'
import { crcProblem } from './crc-problem.ts'
import { readBatch, readTruncatedBatch } from './decode-batch.ts'
import { readLegacyMessage } from './decode-message.ts'
import { CRC_INDEX } from './message-shapes.ts'
import { leaveUnread } from './read-records.ts'
import * as S from './shapes.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET, MESSAGE_HEAD } from './value.ts'

/** Values shared by all entries of one record set. */
interface SetContext {
  readonly tape: Tape
  readonly base: number
  readonly end: number
  /** The severity of a last entry that is truncated. */
  readonly partial: Severity
  /** For entries inside a compressed message: the magic of that message. */
  readonly wrapperMagic?: number
  /** After this many rows, the remaining bytes are not read. */
  readonly maxRows?: number
}

/**
 * Adds rows over exactly `[start, end)` below the open row. `partial` is the severity of a last batch that is truncated.
 */
export function readRecordSet(tape: Tape, start: number, end: number, partial: Severity = 'info'): void {
  readEntries({ tape, base: tape.use(S.RECORD_SHAPES), end, partial }, start)
}

/** Adds rows over the messages from a compressed message of magic `wrapperMagic`. */
export function readInnerMessages(
  tape: Tape,
  start: number,
  end: number,
  wrapperMagic: number,
  maxRows: number,
  partial: Severity,
): void {
  readEntries({ tape, base: tape.use(S.RECORD_SHAPES), end, partial, wrapperMagic, maxRows }, start)
}

function readEntries(context: SetContext, start: number): void {
  const { tape, base, end, maxRows = Infinity } = context
  const first = tape.length
  let messages = false
  for (let at = start; at < end;) {
    const row = tape.length
    if (row > maxRows) {
      leaveUnread(tape, base + S.UNDECODED, at, end)
      break
    }
    at = readEntry(context, at)
    messages ||= tape.shape(row).role === 'message'
  }
  const last = tape.length
  if (messages) tape.deferred.push(() => findMessageCrcProblems(tape, first, last))
}

/** Reads one batch or message and returns where the next begins. */
function readEntry(context: SetContext, start: number): number {
  const { tape, base, end, wrapperMagic } = context
  const { bytes } = tape
  const remaining = end - start
  const usualMagic = wrapperMagic ?? 2
  if (remaining < LOG_OVERHEAD) return readTruncatedEntry(context, start, usualMagic, LOG_OVERHEAD)
  if (wrapperMagic === undefined && isZero(bytes, start, end)) return padding(context, start)
  const size = LOG_OVERHEAD + int32At(bytes, start + 8)
  const showsMagic = remaining > MAGIC_OFFSET
  const magic = showsMagic ? (bytes[start + MAGIC_OFFSET]! << 24) >> 24 : usualMagic
  // If the format is unknown or the magic is missing, the size is compared with that of the shortest format.
  const minSize = showsMagic && magic === 2 ? BATCH_HEADER : (MESSAGE_HEAD[magic] ?? MESSAGE_HEAD[0]!) + 8
  if (size < minSize) {
    const [expected, actual] = [minSize - LOG_OVERHEAD, size - LOG_OVERHEAD]
    const range = { start: start + 8, end: start + LOG_OVERHEAD }
    tape.note({ code: 'record-length', severity: 'error', ...range, row: tape.openRow(), expected, actual })
    tape.leaf(base + S.UNDECODED, start, end)
    return end
  }
  if (size > remaining) return readTruncatedEntry(context, start, magic, size)
  const next = start + size
  const row = tape.length
  if (magic === 2 && wrapperMagic === undefined) readBatch(tape, base, start, next)
  else if (magic === 0 || magic === 1) readLegacyMessage(tape, start, next, magic, true, wrapperMagic !== undefined)
  else tape.leaf(base + S.UNKNOWN_MAGIC, start, next)
  const known = magic >= 0 && magic <= 2
  if (!known || (wrapperMagic !== undefined && wrapperMagic !== magic))
    tape.note({
      code: known ? 'inner-magic' : 'unknown-magic',
      severity: 'error',
      start: start + MAGIC_OFFSET,
      end: start + MAGIC_OFFSET + 1,
      row,
      expected: known ? wrapperMagic! : '0 to 2',
      actual: magic,
    })
  return next
}

/** Reads an entry that is truncated: its complete fields get rows, the rest stays bytes. */
function readTruncatedEntry(
  { tape, base, end, partial }: SetContext,
  start: number,
  magic: number,
  needed: number,
): number {
  const row = tape.length
  if (magic === 0 || magic === 1) readLegacyMessage(tape, start, end, magic, false)
  else readTruncatedBatch(tape, base, start, end)
  tape.note({
    code: 'partial-batch',
    severity: partial,
    start,
    end,
    row,
    expected: needed,
    actual: end - start,
  })
  return end
}

function isZero(bytes: Uint8Array, start: number, end: number): boolean {
  for (let at = start; at < end; at++) if (bytes[at] !== 0) return false
  return true
}

/** Adds the zeros at the end of a log file that was created in its full size. */
function padding({ tape, base, end }: SetContext, start: number): number {
  tape.note({
    code: 'zero-padding',
    severity: 'info',
    start,
    end,
    row: tape.openRow(),
    expected: LOG_OVERHEAD,
    actual: end - start,
  })
  tape.leaf(base + S.PADDING, start, end)
  return end
}

/** Wrong checksums of the messages among the entries from row `first` up to row `last`. */
function findMessageCrcProblems(tape: Tape, first: number, last: number): NotedProblem[] {
  const found: NotedProblem[] = []
  for (let row = first; row < last && found.length < MAX_PROBLEMS_PER_CODE; row = tape.subtreeEnd(row)) {
    if (tape.shape(row).role !== 'message' || lacksEnd(tape, row)) continue
    const start = tape.start(row)
    const end = tape.end(row)
    const wrong = crcProblem(tape, row + 1 + CRC_INDEX, start, end, tape.bytes[start + MAGIC_OFFSET])
    if (wrong) found.push(wrong)
  }
  return found
}
