/**
 * Reads one RecordBatch v2 onto a tape, the array of a layout's rows. Throughout, `base` is where the tape has the
 * table of `shapes.ts` (see `Tape.use`), so `base + S.BATCH` is the shape of a batch.
 */
import { int32At } from '../bytes/numbers.ts'
import type { Tape } from '../layout/tape.ts'
import { codecOf, compressionOf } from './compression/codecs.ts'
import { crcProblem } from './crc-problem.ts'
import { laterProblems } from './later-records.ts'
import { oddEncodings } from './odd-encodings.ts'
import { checkCount, MIN_RECORD_BYTES, addRecordRows } from './read-records.ts'
import * as S from './shapes.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from './value.ts'

/** The offset of the record count in the header. */
const COUNT_OFFSET = BATCH_HEADER - 4
/** The index of the checksum among the header fields. */
const CRC_INDEX = S.BATCH_FIELDS.findIndex(({ end }) => end === CRC_START)

/** The rows of a record without headers: enough to estimate whether a batch's rows are added now or on demand. */
const ROWS_PER_RECORD = 10

/** Adds the rows of the complete batch at `[start, end)`. */
export function readBatch(tape: Tape, base: number, start: number, end: number): void {
  const batch = readHeader(tape, base, start, end)
  tape.deferred.push(() => {
    const badCrc = crcProblem(tape, batch + 1 + CRC_INDEX, start, end)
    const odd = oddEncodings(tape, batch + 1, tape.subtreeEnd(batch))
    return badCrc ? [badCrc, ...odd] : odd
  })
  const attributes = tape.bytes[start + CRC_START + 1]!
  const from = start + BATCH_HEADER
  const count = int32At(tape.bytes, start + COUNT_OFFSET)
  if ((attributes & 7) !== 0) readCompressed(tape, base, from, end, attributes, batch)
  else if (from < end) {
    const rows = ROWS_PER_RECORD * Math.min(count, (end - from) / MIN_RECORD_BYTES)
    if (rows > 0 && tape.length + rows > tape.rowsAtOnce) tape.later(base + S.LATER, from, end, laterProblems)
    else addRecordRows(tape, base, from, end, count, start + COUNT_OFFSET)
  }
  if (from === end) checkCount(tape, from, end, count, 0, start + COUNT_OFFSET)
  tape.close(batch, end)
}

/** Adds one row for compressed records, which are opened later. */
function readCompressed(tape: Tape, base: number, start: number, end: number, attributes: number, batch: number): void {
  // Without compressed bytes only the attributes show the codec.
  const row = start < end ? tape.leaf(base + S.compressedBy(attributes), start, end) : batch + 2 + CRC_INDEX
  if (codecOf(attributes) !== undefined) return
  tape.note({
    code: 'not-opened',
    severity: 'error',
    start: tape.start(row),
    end: start < end ? end : tape.end(row),
    row,
    expected: 'no compression',
    actual: compressionOf(attributes),
  })
}

/** Adds the existing part of a truncated batch, with its records. Compressed ones can be opened as far as they go. */
export function readTruncatedBatch(tape: Tape, base: number, start: number, end: number): void {
  const batch = readHeader(tape, base, start, end)
  const from = tape.length === batch + 1 ? start : tape.end(tape.length - 1)
  const attributes = from === start + BATCH_HEADER ? tape.bytes[start + CRC_START + 1]! : 0
  if (from === start + BATCH_HEADER && (attributes & 7) === 0)
    addRecordRows(tape, base, from, end, undefined, undefined, Infinity, true)
  else if (from < end) tape.leaf(base + ((attributes & 7) === 0 ? S.UNDECODED : S.compressedBy(attributes)), from, end)
  tape.close(batch, end)
}

const FIELD_SIZES = S.BATCH_FIELDS.map((field) => field.end - field.start)
/** The number of header fields that fit completely in `length` bytes. */
const fieldsWithin = (length: number): number => S.BATCH_FIELDS.filter(({ end }) => end <= length).length

/** Opens the batch and adds the complete fields of its header. Without its magic, only those that every format has are known. */
function readHeader(tape: Tape, base: number, start: number, end: number): number {
  const hasMagic = end - start > MAGIC_OFFSET
  const batch = tape.open(base + (hasMagic ? S.BATCH : S.BATCH_WITHOUT_MAGIC), start)
  const known = hasMagic ? end - start : Math.min(end - start, LOG_OVERHEAD)
  const sizes = known < BATCH_HEADER ? FIELD_SIZES.slice(0, fieldsWithin(known)) : FIELD_SIZES
  tape.leaves(base + S.BATCH_FIELDS[0]!.shape, start, sizes)
  return batch
}
