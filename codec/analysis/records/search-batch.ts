/**
 * Skips the batches in which a search cannot match. A capture has a batch again for each replica and consumer, so a
 * search remembers the compressed batches that it has skipped, and does not decompress their copies.
 */
import { hexEncode } from '../../bytes/hex.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import type { Decompressors } from '../../records/decompress.ts'
import { BATCH_HEADER, MAGIC_OFFSET } from '../../records/value.ts'
import {
  type Batch,
  type BatchFault,
  listRecords,
  type PlainRecord,
  type SkipRecords,
} from '../../records/walk-records.ts'
import { areAllLiteral } from './listed-record.ts'
import type { BytesTest } from './record-reader.ts'

interface BatchSearch {
  readonly mayMatch: BytesTest
  readonly hasWrongCrc: boolean
  readonly decompressors: Decompressors | undefined
  readonly onFault: (fault: BatchFault) => void
  readonly onSkip: (recordCount: number) => void
}

/** For each search, the record counts of the batches that it has skipped, by their identity. */
const skippedBySearch = /* @__PURE__ */ new WeakMap<BytesTest, Map<string, number>>()

/** The length and header, without the offset and epoch that the broker sets. The header's CRC stands for the records. */
const identify = ({ bytes }: Batch): string =>
  `${bytes.length} ${hexEncode(bytes.subarray(MAGIC_OFFSET, BATCH_HEADER))}`

/** The records of a plain batch, or none if it is skipped. */
export function searchBatch(batch: Batch, search: BatchSearch): Iterable<PlainRecord> {
  const { mayMatch, onSkip } = search
  if (!skippedBySearch.has(mayMatch)) skippedBySearch.set(mayMatch, new Map())
  const skipped = skippedBySearch.get(mayMatch)!
  const isCompressed = (batch.attributes & 7) !== 0
  const isVerified = !batch.isTruncated && !search.hasWrongCrc
  const id = isCompressed && isVerified ? identify(batch) : undefined
  if (id !== undefined && skipped.has(id)) {
    onSkip(skipped.get(id)!)
    return []
  }
  const skip: SkipRecords = (records, declared) => {
    if (mayMatch(records) || !areAllLiteral(records, declared)) return false
    const count = Math.max(0, declared)
    if (id !== undefined) setBounded(skipped, id, count)
    onSkip(count)
    return true
  }
  const onFault = (fault: BatchFault): void => {
    // Each copy of a damaged batch is reported.
    if (id !== undefined) skipped.delete(id)
    search.onFault(fault)
  }
  return listRecords(batch, onFault, search.decompressors, skip)
}
