/** Hypothesis: lengths, counts or checksums of record batches are wrong. */
import { int32At } from '../../bytes/numbers.ts'
import { spliced } from '../../bytes/byte-arrays.ts'
import { uvarintAt, uvarintBytes } from '../../bytes/varint.ts'
import type { Splice } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Problem } from '../../layout/problem.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import { BATCH_FIELDS } from '../../records/shapes.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { int32Bytes } from '../cause/change-bytes.ts'
import { severeProblems, isStructural } from '../severe-problems.ts'
import type { FixAttempt, Probe } from './probe.ts'
import type { Site } from '../cause/sites.ts'
import { isEntryLengthProblem } from '../cause/strict-break.ts'
import { resolvedSpec } from './header.ts'
import { LITTLE_ENDIAN_BATCH_COST } from '../weights.ts'

/** The offsets of lastOffsetDelta and recordCount in a batch. */
export const LAST_DELTA_OFFSET = 23
export const RECORD_COUNT_OFFSET = BATCH_HEADER - 4

/** The length before a record set. */
export const statedLength = (bytes: Uint8Array, { kind, offset }: Site): number =>
  kind === 'int32' ? int32At(bytes, offset) : uvarintAt(bytes, offset) - 1

/** Writes another length before a record set. */
export const withLength = ({ kind, offset, end }: Site, length: number): Splice => ({
  start: offset,
  end,
  bytes: kind === 'int32' ? int32Bytes(length) : uvarintBytes(length + 1),
})

/** The headers of the batches are little-endian. Records have only varints, which have no byte order. */
export function* littleEndianBatches(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  const changes: Splice[] = []
  for (const first of new Set(layout.problems.map((problem) => batchOfProblem(probe, problem))))
    for (let start = first; start >= 0 && bytes[start + MAGIC_OFFSET] === 2;) {
      const end = start + LOG_OVERHEAD + writtenAt(bytes, start + 8, 'int32le')!.value
      if (end < start + BATCH_HEADER || end > bytes.length || start < (changes.at(-1)?.end ?? 0)) break
      const batch = bytes.slice(start, end)
      for (const field of BATCH_FIELDS) batch.subarray(field.start, field.end).reverse()
      changes.push({ start, end: start + BATCH_HEADER, bytes: withCrc(batch).subarray(0, BATCH_HEADER) })
      start = end
    }
  if (!changes[0]) return
  const { start: offset, end } = changes[0]
  yield {
    code: 'little-endian-everywhere',
    spec: resolvedSpec(probe),
    changes,
    cost: LITTLE_ENDIAN_BATCH_COST,
    at: { offset, end, path: () => pathAt(probe, offset) },
  }
}

/** A batch's length is wrong: the batch really ends with its record set, or its length includes the 12-byte prefix. */
export function* wrongBatchLength(probe: Probe): Iterable<FixAttempt> {
  const { layout, bytes } = probe
  // Each attempt can start a search for a second mistake, so a batch is tried once, however many problems it has.
  const tried = new Set<number>()
  for (const problem of severeProblems(layout)) {
    const start = batchOfProblem(probe, problem)
    if (start < 0 || tried.has(start)) continue
    tried.add(start)
    const stated = int32At(bytes, start + 8)
    if (crcConfirmsLength(bytes, start, stated)) continue
    const set = layout.row(problem.path.replace(/\.?(batch|message)\[\d+\].*$/, ''))
    const end = set > 0 ? layout.end(set) : bytes.length
    for (const right of new Set([end - start - LOG_OVERHEAD, stated - LOG_OVERHEAD])) {
      if (right < 14 || right === stated || right > end - start - LOG_OVERHEAD) continue
      yield lengthOf(probe, start, stated, right)
    }
  }
}

/**
 * A last batch may be truncated, as in a Fetch response. It only seems so if its length includes the 12-byte prefix;
 * then the checksum of the bytes present is valid.
 */
export function* batchCountsItself(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  for (const { code, start } of layout.problems) {
    const stated = int32At(bytes, start + 8)
    const right = stated - LOG_OVERHEAD
    if (code === 'partial-batch' && crcConfirmsLength(bytes, start, right)) yield lengthOf(probe, start, stated, right)
  }
}

/** Whether the batch at `start` has a valid checksum if it has this length. */
function crcConfirmsLength(bytes: Uint8Array, start: number, length: number): boolean {
  const end = start + LOG_OVERHEAD + length
  if (end < start + BATCH_HEADER || end > bytes.length || bytes[start + MAGIC_OFFSET] !== 2) return false
  return crc32c(bytes, start + CRC_START, end) === int32At(bytes, start + MAGIC_OFFSET + 1) >>> 0
}

/** The attempt that corrects the length of the batch at `start`. */
const lengthOf = (probe: Probe, start: number, stated: number, right: number): FixAttempt => ({
  code: 'batch-length',
  spec: resolvedSpec(probe),
  changes: [{ start: start + 8, end: start + LOG_OVERHEAD, bytes: int32Bytes(right) }],
  at: { offset: start + 8, end: start + LOG_OVERHEAD, path: () => pathAt(probe, start + 8) },
  facts: { stated, right },
})

const pathAt = ({ layout }: Probe, offset: number): string => layout.path(Math.max(0, layout.at(offset)))

/** Where the batch with the wrong length of a problem begins; -1 for other problems. */
function batchOfProblem({ layout, bytes }: Probe, problem: Problem): number {
  const { code, path, start } = problem
  if (isEntryLengthProblem(problem)) return start - 8
  if (code === 'partial-batch') return start + MAGIC_OFFSET < bytes.length ? start : -1
  const batch = /^.*batch\[\d+\]/.exec(path)?.[0]
  if (batch === undefined) return -1
  const row = layout.row(batch)
  return row < 0 ? -1 : layout.start(row)
}

/** The batch holds another number of records than its count says. */
export function* wrongRecordCount(probe: Probe): Iterable<FixAttempt> {
  const { layout, bytes } = probe
  for (const { code, path, expected, actual } of severeProblems(layout)) {
    if (code !== 'record-count') continue
    const start = layout.start(layout.row(path))
    const end = layout.end(layout.row(path))
    const stated = int32At(bytes, start + RECORD_COUNT_OFFSET)
    const present = typeof actual === 'number' ? actual : countOf(probe, path, start, end)
    if (present < 0) continue
    const lastDelta = int32At(bytes, start + LAST_DELTA_OFFSET)
    const follows = lastDelta === stated - 1
    const batch = spliced(bytes.subarray(start, end), [
      { start: RECORD_COUNT_OFFSET, end: RECORD_COUNT_OFFSET + 4, bytes: int32Bytes(present) },
      ...(follows && present > 0
        ? [{ start: LAST_DELTA_OFFSET, end: LAST_DELTA_OFFSET + 4, bytes: int32Bytes(present - 1) }]
        : []),
    ])
    yield {
      code: 'record-count',
      spec: resolvedSpec(probe),
      changes: [...changedInHeader(bytes, start, withCrc(batch))],
      at: { offset: start + RECORD_COUNT_OFFSET, end: start + RECORD_COUNT_OFFSET + 4, path: `${path}.recordCount` },
      facts: { stated: Number(expected), present, lastDelta, lastOffsetDeltaToo: follows ? 'yes' : 'no' },
    }
  }
}

/** How many records there are, found by reading with a count that is too high. */
function countOf(probe: Probe, path: string, start: number, end: number): number {
  const more = {
    start: start + RECORD_COUNT_OFFSET,
    end: start + RECORD_COUNT_OFFSET + 4,
    bytes: int32Bytes(end - start),
  }
  const layout = probe.read(spliced(probe.bytes, [more]), probe.spec)
  const found = layout.problems.find((problem) => problem.code === 'record-count' && problem.path === path)
  return typeof found?.actual === 'number' ? found.actual : -1
}

/** The batch with a newly computed checksum. */
export function withCrc(batch: Uint8Array): Uint8Array {
  batch.set(int32Bytes(crc32c(batch, CRC_START, batch.length)), CRC_START - 4)
  return batch
}

/** The int32 fields of a batch header that differ, field by field. */
function* changedInHeader(bytes: Uint8Array, start: number, batch: Uint8Array): Iterable<Splice> {
  for (const at of [CRC_START - 4, LAST_DELTA_OFFSET, RECORD_COUNT_OFFSET]) {
    const replacement = batch.slice(at, at + 4)
    if (replacement.some((byte, i) => byte !== bytes[start + at + i]))
      yield { start: start + at, end: start + at + 4, bytes: replacement }
  }
}

/** The right checksums for all that are wrong. */
export const checksumChanges = (layout: Layout): readonly Splice[] =>
  severeProblems(layout)
    .filter((problem) => !isStructural(problem))
    .map(({ start, end, expected }) => ({ start, end, bytes: int32Bytes(Number(expected)) }))

/** Only the checksums are wrong. */
export function* wrongChecksum(probe: Probe): Iterable<FixAttempt> {
  const severe = severeProblems(probe.layout)
  const [first] = severe
  if (!first || severe.some(isStructural)) return
  yield {
    code: 'crc',
    spec: resolvedSpec(probe),
    changes: checksumChanges(probe.layout),
    at: { offset: first.start, end: first.end, path: first.path },
    facts: { computed: first.expected, stored: first.actual, cause: first.cause ?? 'changed-after' },
  }
}
