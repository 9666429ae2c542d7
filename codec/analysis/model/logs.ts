/** Fills each partition's index of batches from Produce exchanges, fetches and log segments. Only where history is kept. */
import { API } from '../../catalog/api-keys.ts'
import { baseOffsetOfFile, isSnapshotFile } from '../../conversation/listed-spec.ts'
import { parseOffsetCheckpoint } from '../../conversation/offset-checkpoint.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { listBatches, listRecords, type PlainRecord } from '../../records/walk-records.ts'
import { PartitionRow } from '../facts/partition-rows.ts'
import { controlTypeOf } from '../facts/transaction-endings.ts'
import { BatchIndex, type BatchKind, type IndexedBatch } from './batch-index.ts'
import { Observed } from './observed.ts'
import type { Session } from './parties.ts'
import type { Partition, Partitions } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'
import { UnnamedPartitions } from './unnamed-partitions.ts'
import type { Write } from './writes.ts'

/** In a longer batch, only the number of removed offsets is kept. */
const MAX_MASKED_SPAN = 30

export function recordsOf({ bytes, start, size }: BatchCursor): PlainRecord[] {
  const [batch] = listBatches(bytes.subarray(start, start + size))
  return batch ? [...listRecords(batch)] : []
}

export class Logs {
  /** The partitions that have log segments. Segments without their folder are in one with index -1. */
  readonly inFiles = new Set<Partition>()
  /** By the name of a partition: its high watermark in a checkpoint file; null if those of two brokers differ. */
  readonly #checkpoints = new Map<string, Observed<number> | null>()
  readonly #files = new WeakMap<Session, { partition: Partition; end: number; frame: number }>()
  readonly #unnamed = new UnnamedPartitions((file, count) => (count > 1 ? `${file} and ${count - 1} more` : file))
  readonly #batches = new BatchCursor()

  constructor(private readonly partitions: Partitions) {}

  /** A produced batch has base offset 0; the response has the real one. */
  takeStored(
    frame: SeenFrame,
    { partition, records, producerId, epoch, sequence, start }: Write,
    offset: number,
  ): void {
    if (offset < 0 || records === 0) return
    const index = indexOf(frame, partition)
    const kind = frame.asked!.facts.groups.length > 0 ? 'transactional' : 'data'
    const batch: IndexedBatch = {
      offset,
      span: records,
      records,
      mask: -1,
      kind,
      producerId,
      epoch,
      sequence,
      frame: frame.index,
      start,
    }
    if (offset < (partition.acknowledged?.truncatedEnd ?? -1)) index.replace(batch)
    else index.add(batch)
  }

  /** A Fetch or ShareFetch response. */
  takeFetched(frame: SeenFrame): void {
    for (const row of frame.details.rows)
      if (row.start !== row.end) this.#indexBatches(frame, this.partitions.of(row), row, Infinity)
  }

  takeSegment(frame: SeenFrame): void {
    const { session, index, bytes, details } = frame
    const [name] = session.connection.names
    if (isSnapshotFile(name)) return
    let [row] = details.rows
    const file = this.#files.get(session) ?? {
      partition:
        row && !session.connection.otherFolder ? this.partitions.of(row) : this.#unnamed.of(session.connection),
      end: baseOffsetOfFile(name) ?? Infinity,
      frame: session.first - 1,
    }
    const { logStart } = session.connection
    if (logStart !== undefined && !this.#files.has(session)) file.partition.logStartOffset.infer(logStart, frame, '')
    this.#files.set(session, file)
    row ??= Object.assign(new PartitionRow(-1, -1, 0), { end: bytes.length })
    // After bytes that could not be read, a gap proves nothing.
    file.end = this.#indexBatches(frame, file.partition, row, file.frame === index - 1 ? file.end : Infinity)
    file.frame = index
    // The model knows no partition for a segment without its folder.
    if (file.partition.index < 0 && file.end < Infinity) file.partition.logEndOffset.infer(file.end, frame, '')
    if (file.partition.batches && name.includes('.log')) this.inFiles.add(file.partition)
  }

  /** A broker writes its high watermarks every few seconds. */
  takeTextFile(frame: SeenFrame): void {
    if (!frame.session.connection.names[0].endsWith('replication-offset-checkpoint')) return
    for (const [name, offset] of parseOffsetCheckpoint(frame.bytes)) {
      const watermark = new Observed<number>()
      watermark.set(offset, frame, '')
      const other = this.#checkpoints.get(name)
      this.#checkpoints.set(name, other === undefined || other?.value === watermark.value ? watermark : null)
    }
  }

  /** The partition of the segment that a session stands for. */
  partitionOf(session: Session): Partition | undefined {
    return this.#files.get(session)?.partition
  }

  checkpointOf(partition: Partition): Observed<number> | undefined {
    return this.inFiles.has(partition) ? (this.#checkpoints.get(partition.name) ?? undefined) : undefined
  }

  /** `end` is the offset after the batch that came directly before, or Infinity. Returns the same for the next. */
  #indexBatches(seen: SeenFrame, partition: Partition, row: PartitionRow, end: number): number {
    const { index: frame, apiKey } = seen
    let isEmpty = true
    for (const batch = this.#batches.open(seen.bytes, row.start, row.end); batch.next();) {
      if (batch.isTruncated) return Infinity
      const { start, producerId, producerEpoch: epoch, baseSequence: sequence, lastOffset } = batch
      const isWrapper = batch.isLegacy && batch.isCompressed
      const isThinned = batch.count <= lastOffset - batch.baseOffset && lastOffset - batch.baseOffset < MAX_MASKED_SPAN
      const listed = isWrapper || isThinned || batch.isControl ? recordsOf(batch) : []
      const offset = isWrapper ? Number(listed[0]?.offset ?? lastOffset) : batch.baseOffset
      const span = lastOffset + 1 - offset
      if (offset < 0 || span < 1 || !Number.isSafeInteger(lastOffset + 1)) return Infinity
      const records = Math.min(span, isWrapper ? Math.max(1, listed.length) : batch.count)
      const hasMask = isThinned && listed.length === records
      const mask = hasMask ? listed.reduce((bits, one) => bits | (1 << (Number(one.offset) - offset)), 0) : -1
      const index = indexOf(seen, partition)
      const own = {
        offset,
        span,
        records,
        mask,
        kind: kindOf(batch, listed),
        producerId,
        epoch,
        sequence,
        frame,
        start,
      }
      // A broker leaves out batches that a share consumer must not get.
      if (offset > end && apiKey !== API.ShareFetch && !(isWrapper && listed.length === 0))
        index.add({ ...own, offset: end, span: offset - end, records: 0, kind: 'removed', producerId: -1 })
      index.add(own)
      end = lastOffset + 1
      isEmpty = false
    }
    return isEmpty ? Infinity : end
  }
}

function indexOf({ history, session }: SeenFrame, partition: Partition): BatchIndex {
  if (!partition.batches) history?.add((partition.batches = new BatchIndex()))
  partition.batches!.connection = session.connection
  return partition.batches!
}

function kindOf(batch: BatchCursor, [first]: readonly PlainRecord[]): BatchKind {
  if (!batch.isControl) return batch.isTransactional ? 'transactional' : 'data'
  const type = controlTypeOf(first?.key ?? null)
  return type === 'commit' || type === 'abort' ? type : 'control'
}
