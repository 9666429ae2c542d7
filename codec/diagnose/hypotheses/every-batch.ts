/**
 * Corrects one mistake in all batches of a frame. It follows the bytes, not the layout's problems: those are limited in
 * number, and a wrong length hides the batches after it.
 */
import { byOffset, growthOf, type Splice } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { hexDigits } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import type { Layout } from '../../layout/layout.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { findCrcCause, hasMask } from '../../records/crc-problem.ts'
import { MIN_RECORD_BYTES } from '../../records/read-records.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import type { Cause } from '../diagnosis.ts'
import { int32Bytes } from './change-bytes.ts'

/** Where a batch begins, and where its length says that it ends. */
export interface BatchSite extends Range {
  /** The end of its record set. */
  readonly limit: number
  readonly path: () => string
}

export interface BatchFix {
  /** Where the batch really ends. */
  readonly end: number
  readonly changes: readonly Splice[]
  /** Set if the changes replace a checksum that is wrong by itself. */
  readonly wrongCrc?: WrongCrc | undefined
}

interface WrongCrc {
  readonly offset: number
  readonly facts: Cause['facts']
}

interface RecordSet extends Range {
  readonly row: number
  /** The row of its length; none without a frame. */
  readonly lead?: number
}

function* listRecordSets(layout: Layout): Iterable<RecordSet> {
  if (layout.subject.kind === 'records') yield { row: 0, start: 0, end: layout.bytes.length }
  else
    for (let row = 0; row < layout.rowCount; row++) {
      const { code } = layout.shape(row)
      if ((code !== 'records' && code !== 'compactRecords') || layout.isLeaf(row)) continue
      // A chunk of a snapshot can begin with the rest of a batch.
      const lead = row + 1
      const hasFragment = lead + 1 < layout.subtreeEnd(row) && layout.shape(lead + 1).name === 'fragment'
      yield { row, lead, start: layout.end(hasFragment ? lead + 1 : lead), end: layout.end(row) }
      row = layout.subtreeEnd(row) - 1
    }
}

/**
 * The fixes of the batches, and all their changes with those to the lengths of the record sets. `fix` gives nothing for a
 * batch that it leaves alone.
 */
export function fixEveryBatch<T extends BatchFix>(
  layout: Layout,
  fix: (site: BatchSite) => T | undefined,
): { fixes: (T & { readonly site: BatchSite })[]; changes: Splice[]; checksum: Cause | undefined } {
  const fixes: (T & { site: BatchSite })[] = []
  const changes: Splice[] = []
  for (const set of listRecordSets(layout)) {
    let growth = 0
    for (let start = set.start, index = 0; start + MAGIC_OFFSET < set.end; index++) {
      const path = (): string => `${layout.path(set.row) || 'records'}.batch[${index}]`
      const end = start + LOG_OVERHEAD + int32At(layout.bytes, start + BATCH_OFFSETS.length)
      const site = { start, end, limit: set.end, path }
      const fixed = fix(site)
      if (fixed) {
        fixes.push({ ...fixed, site })
        for (const change of fixed.changes) changes.push(change)
        growth += growthOf(fixed.changes)
      } else if (end <= start + MAGIC_OFFSET) break
      start = fixed?.end ?? end
    }
    if (growth !== 0 && set.lead !== undefined) changes.push(growLength(layout, set.lead, growth))
  }
  return { fixes, changes: changes.sort(byOffset), checksum: toChecksumCause(fixes) }
}

function toChecksumCause(fixes: readonly (BatchFix & { readonly site: BatchSite })[]): Cause | undefined {
  const wrong = fixes.filter(({ wrongCrc }) => wrongCrc)
  if (!wrong[0]) return undefined
  const { offset, facts } = wrong[0].wrongCrc!
  const at = { offset, end: offset + 4, path: `${wrong[0].site.path()}.crc` }
  return { code: 'crc', at, facts: { ...facts, places: wrong.length } }
}

/**
 * A checksum is a mistake of its own if it fits neither the batch as it was sent nor the `fixed` one. It is written at `offset`,
 * and reads as `stored`. Masking explains one that no known mistake gives.
 */
export function findWrongCrc(
  bytes: Uint8Array,
  { start, end }: Range,
  fixed: Uint8Array,
  offset = start + BATCH_OFFSETS.crc,
  stored = int32At(bytes, offset) >>> 0,
): WrongCrc | undefined {
  const computed = int32At(fixed, BATCH_OFFSETS.crc) >>> 0
  if (stored === computed || stored === crc32c(bytes, offset + 4, end)) return undefined
  const sent = bytes.subarray(start, end)
  const causes = [findCrcCause(sent, offset - start, stored), findCrcCause(fixed, BATCH_OFFSETS.crc, stored)]
  const cause = causes.find((one) => one !== 'changed-after' && one !== 'masked')
  if (!cause && hasMask(sent)) return undefined
  const [storedHex, computedHex] = [stored, computed].map((crc) => `0x${hexDigits(crc, 8)}`)
  return { offset, facts: { stored: storedHex!, computed: computedHex!, cause: cause ?? 'changed-after' } }
}

function growLength(layout: Layout, row: number, growth: number): Splice {
  const length = Number(layout.value(row)) + growth
  const bytes = layout.shape(row).code === 'int32' ? int32Bytes(length) : uvarintBytes(length + 1)
  return { start: layout.start(row), end: layout.end(row), bytes }
}

/** The first batches for which the test holds. */
export function findBatches(layout: Layout, test: (site: BatchSite) => boolean, maxCount: number): BatchSite[] {
  const sites: BatchSite[] = []
  fixEveryBatch(layout, (site) => {
    if (sites.length < maxCount && test(site)) sites.push(site)
    return undefined
  })
  return sites
}

/** Whether the batch has magic 2 and ends within its record set. */
export const isWholeBatch = (bytes: Uint8Array, { start, end, limit }: BatchSite): boolean =>
  bytes[start + MAGIC_OFFSET] === 2 && end >= start + BATCH_HEADER && end <= limit

/** The number of its codec; 0 without compression. */
export const codecIdAt = (bytes: Uint8Array, start: number): number => bytes[start + BATCH_OFFSETS.attributes + 1]! & 7

/** Steps over uncompressed records by their lengths, for as long as those are possible. */
export function skipRecords(
  bytes: Uint8Array,
  start: number,
  limit: number,
  maxCount = Infinity,
): { count: number; end: number } {
  let [count, end] = [0, start]
  for (; count < maxCount; count++) {
    const length = writtenAt(bytes, end, 'varint', limit)
    if (!length || length.value < MIN_RECORD_BYTES - 1 || length.end + length.value > limit) break
    end = length.end + length.value
  }
  return { count, end }
}

/** The batch with a newly computed checksum. */
export function withCrc(batch: Uint8Array): Uint8Array {
  batch.set(int32Bytes(crc32c(batch, CRC_START, batch.length)), BATCH_OFFSETS.crc)
  return batch
}
