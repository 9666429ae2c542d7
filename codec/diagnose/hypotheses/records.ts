/** Hypothesis: lengths, counts or checksums of record batches are wrong. */
import type { Splice } from '../../bytes/byte-arrays.ts'
import { crc32 } from '../../bytes/crc32.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { int32At } from '../../bytes/numbers.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Problem } from '../../layout/problem.ts'
import { BATCH_OFFSETS, MESSAGE_OFFSETS } from '../../records/batch-header.ts'
import { BATCH_FIELDS } from '../../records/shapes.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { int32Bytes, isEffective, writeInt32 } from './change-bytes.ts'
import { isEntryLengthProblem } from './strict-break.ts'
import { severeProblems, isStructural } from '../severe-problems.ts'
import { LITTLE_ENDIAN_BATCH_COST } from '../weights.ts'
import {
  type BatchFix,
  type BatchSite,
  codecIdAt,
  findWrongCrc,
  fixEveryBatch,
  isWholeBatch,
  skipRecords,
  withCrc,
} from './every-batch.ts'
import { resolvedSpec } from './header.ts'
import type { FixAttempt, Probe } from './probe.ts'

/** Where the first batch with a problem begins. Those before it are sound. */
const startOfProblems = (probe: Probe): number =>
  Math.min(...probe.layout.problems.map((problem) => batchOfProblem(probe, problem)).filter((start) => start >= 0))

/** The headers of the batches are little-endian. Records have only varints, which have no byte order. */
export function* littleEndianBatches(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  if (layout.problems.length === 0) return
  const { changes, checksum } = fixEveryBatch(layout, (site) => {
    const { start } = site
    const end = start + LOG_OVERHEAD + writtenAt(bytes, start + BATCH_OFFSETS.length, 'int32le')!.value
    if (isWholeBatch(bytes, site) || !isWholeBatch(bytes, { ...site, end })) return undefined
    const batch = bytes.slice(start, end)
    for (const field of BATCH_FIELDS) batch.subarray(field.start, field.end).reverse()
    const stored = int32At(batch, BATCH_OFFSETS.crc) >>> 0
    const header = withCrc(batch).subarray(0, BATCH_HEADER)
    // The checksum can be in either byte order.
    const wrongCrc =
      findWrongCrc(bytes, { start, end }, batch) &&
      findWrongCrc(bytes, { start, end }, batch, start + BATCH_OFFSETS.crc, stored)
    return { end, changes: [{ start, end: start + BATCH_HEADER, bytes: header }], wrongCrc }
  })
  if (!changes[0]) return
  const { start: offset, end } = changes[0]
  yield {
    code: 'little-endian-everywhere',
    spec: resolvedSpec(probe),
    changes,
    checksum,
    cost: LITTLE_ENDIAN_BATCH_COST,
    at: { offset, end, path: () => pathAt(probe, offset) },
  }
}

/** An attempt and its search for a second mistake correct at most so many of the lengths that nothing proves. */
const MAX_GUESSED_LENGTHS = 2

/** A batch's length is wrong: the batch really ends with its record set, or its length includes the 12-byte prefix. */
export function* wrongBatchLength(probe: Probe): Iterable<FixAttempt> {
  const { layout, bytes } = probe
  // Each attempt can start a search for a second mistake, so a batch is tried once, however many problems it has.
  const tried = new Set<number>()
  for (const problem of severeProblems(layout)) {
    const start = batchOfProblem(probe, problem)
    if (start < 0 || tried.has(start)) continue
    if (tried.add(start).size > MAX_GUESSED_LENGTHS) return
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
 * The checksums prove other lengths than the batches state. A last batch may be truncated, as in a Fetch response, but
 * with such a checksum it only seems so.
 */
export function* provenBatchLengths(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  const from = startOfProblems(probe)
  if (from === Infinity) return
  const { fixes, changes } = fixEveryBatch(layout, (site) => (site.start < from ? undefined : proveLength(bytes, site)))
  if (!fixes[0]) return
  const { site, end } = fixes[0]
  const first = lengthOf(probe, site.start, site.end - site.start - LOG_OVERHEAD, end - site.start - LOG_OVERHEAD)
  yield { ...first, changes, facts: { ...first.facts, places: fixes.length } }
}

/** The length as it is, without its own bytes, without the whole prefix, and with the end of the counted records. */
function proveLength(bytes: Uint8Array, { start, end: stated, limit }: BatchSite): BatchFix | undefined {
  const count = int32At(bytes, start + BATCH_OFFSETS.recordCount)
  const afterRecords = skipRecords(bytes, start + BATCH_HEADER, limit, count).end
  const end = [stated, stated - 4, stated - LOG_OVERHEAD, afterRecords].find(
    (one) => one <= limit && crcConfirmsLength(bytes, start, one - start - LOG_OVERHEAD),
  )
  if (end === undefined || end === stated) return undefined
  return { end, changes: [writeInt32(start + BATCH_OFFSETS.length, end - start - LOG_OVERHEAD)] }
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
  changes: [writeInt32(start + BATCH_OFFSETS.length, right)],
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

/** Batches hold another number of records than their counts say. */
export function* wrongRecordCount(probe: Probe): Iterable<FixAttempt> {
  const { layout, bytes } = probe
  if (!layout.problems.some(({ code }) => code === 'record-count')) return
  const { fixes, changes, checksum } = fixEveryBatch(layout, (site) => recount(bytes, site))
  if (!fixes[0]) return
  const { site, facts } = fixes[0]
  const offset = site.start + BATCH_OFFSETS.recordCount
  yield {
    code: 'record-count',
    spec: resolvedSpec(probe),
    changes,
    checksum,
    at: { offset, end: offset + 4, path: `${site.path()}.recordCount` },
    facts: { ...facts, places: fixes.length },
  }
}

function recount(bytes: Uint8Array, site: BatchSite): (BatchFix & Pick<FixAttempt, 'facts'>) | undefined {
  const { start, end } = site
  if (!isWholeBatch(bytes, site) || codecIdAt(bytes, start) !== 0) return undefined
  const { crc, lastOffsetDelta, recordCount } = BATCH_OFFSETS
  const [stated, lastDelta] = [int32At(bytes, start + recordCount), int32At(bytes, start + lastOffsetDelta)]
  const { count: present, end: afterRecords } = skipRecords(bytes, start + BATCH_HEADER, end)
  if (present === stated || afterRecords !== end) return undefined
  const follows = lastDelta === stated - 1
  const batch = bytes.slice(start, end)
  batch.set(int32Bytes(present), recordCount)
  if (follows && present > 0) batch.set(int32Bytes(present - 1), lastOffsetDelta)
  withCrc(batch)
  const changes = [crc, lastOffsetDelta, recordCount]
    .map((at) => writeInt32(start + at, int32At(batch, at)))
    .filter((change) => isEffective(bytes, change))
  return {
    end,
    changes,
    wrongCrc: findWrongCrc(bytes, site, batch),
    facts: { stated, present, lastDelta, lastOffsetDeltaToo: follows ? 'yes' : 'no' },
  }
}

function fixChecksum(bytes: Uint8Array, { start, end, limit }: BatchSite): BatchFix | undefined {
  if (end > limit || end < start + CRC_START) return undefined
  const change =
    bytes[start + MAGIC_OFFSET] === 2
      ? writeInt32(start + BATCH_OFFSETS.crc, crc32c(bytes, start + CRC_START, end))
      : writeInt32(start + MESSAGE_OFFSETS.crc, crc32(bytes, start + MAGIC_OFFSET, end))
  return isEffective(bytes, change) ? { end, changes: [change] } : undefined
}

/** The right checksums for all that are wrong. */
export const checksumChanges = (layout: Layout): readonly Splice[] =>
  fixEveryBatch(layout, (site) => fixChecksum(layout.bytes, site)).changes

/** Only the checksums are wrong. */
export function* wrongChecksum(probe: Probe): Iterable<FixAttempt> {
  const severe = severeProblems(probe.layout)
  const [first] = severe
  if (!first || first.cause === 'masked' || severe.some(isStructural)) return
  const changes = checksumChanges(probe.layout)
  yield {
    code: 'crc',
    spec: resolvedSpec(probe),
    changes,
    at: { offset: first.start, end: first.end, path: first.path },
    facts: {
      computed: first.expected,
      stored: first.actual,
      cause: first.cause ?? 'changed-after',
      places: changes.length,
    },
  }
}
