/**
 * Skips the batches in which a search cannot match. A capture has a batch again for each replica and consumer, so a
 * search remembers the compressed batches that it has skipped, and does not decompress their copies.
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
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
  /** The result of `countSkippedCopy`. */
  readonly copied: number | undefined
  readonly decompressors: Decompressors | undefined
  readonly onFault: (fault: BatchFault) => void
  readonly onSkip: (recordCount: number) => void
}

/** Copies mostly follow their batch closely. One that is forgotten is decompressed again. */
const MAX_REMEMBERED_BYTES = 4 << 20

/** The latest batches that a search has skipped, without the offset and epoch that the broker sets. */
class SkippedBatches {
  readonly #ring = new Uint8Array(MAX_REMEMBERED_BYTES)
  /** By length and header. `at` counts all bytes so far, and so passes the end of the ring. */
  readonly #entries = new Map<string, { readonly at: number; readonly count: number }>()
  #end = 0

  /** The number of its records, if the batch is a copy. Two batches can have the same header and CRC. */
  countOf({ bytes }: Batch): number | undefined {
    const entry = this.#entries.get(identify(bytes))
    if (!entry || entry.at < this.#end - MAX_REMEMBERED_BYTES) return undefined
    const [start, content] = [entry.at % MAX_REMEMBERED_BYTES, bytes.subarray(BATCH_HEADER)]
    return sameBytes(this.#ring.subarray(start, start + content.length), content) ? entry.count : undefined
  }

  add({ bytes }: Batch, count: number): void {
    const content = bytes.subarray(BATCH_HEADER)
    if (content.length > MAX_REMEMBERED_BYTES) return
    const room = MAX_REMEMBERED_BYTES - (this.#end % MAX_REMEMBERED_BYTES)
    if (content.length > room) this.#end += room
    this.#ring.set(content, this.#end % MAX_REMEMBERED_BYTES)
    setBounded(this.#entries, identify(bytes), { at: this.#end, count })
    this.#end += content.length
  }

  delete({ bytes }: Batch): void {
    this.#entries.delete(identify(bytes))
  }
}

const skippedBySearch = /* @__PURE__ */ new WeakMap<BytesTest, SkippedBatches>()

function skippedOf(search: BytesTest): SkippedBatches {
  if (!skippedBySearch.has(search)) skippedBySearch.set(search, new SkippedBatches())
  return skippedBySearch.get(search)!
}

const identify = (bytes: Uint8Array): string =>
  `${bytes.length} ${hexEncode(bytes.subarray(MAGIC_OFFSET, BATCH_HEADER))}`

const mayBeRemembered = ({ attributes, isTruncated }: Batch): boolean => (attributes & 7) !== 0 && !isTruncated

/** The number of its records, if a batch is a copy of one that the search has skipped. Its CRC was verified then. */
export const countSkippedCopy = (batch: Batch, search: BytesTest): number | undefined =>
  mayBeRemembered(batch) ? skippedOf(search).countOf(batch) : undefined

/** The records of a plain batch, or none if it is skipped. */
export function searchBatch(batch: Batch, search: BatchSearch): Iterable<PlainRecord> {
  const { mayMatch, onSkip, copied } = search
  const skipped = mayBeRemembered(batch) && !search.hasWrongCrc ? skippedOf(mayMatch) : undefined
  if (copied !== undefined) {
    onSkip(copied)
    return []
  }
  const skip: SkipRecords = (records, declared) => {
    if (mayMatch(records) || !areAllLiteral(records, declared)) return false
    const count = Math.max(0, declared)
    skipped?.add(batch, count)
    onSkip(count)
    return true
  }
  const onFault = (fault: BatchFault): void => {
    // Each copy of a damaged batch is reported.
    skipped?.delete(batch)
    search.onFault(fault)
  }
  return listRecords(batch, onFault, search.decompressors, skip)
}
