/** The outcomes that the list of aborted transactions in a Fetch response gives under read_committed (KIP-98). */
import { type Long, longAt } from '../../bytes/numbers.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { BatchCursor } from '../../records/batch-header.ts'
import { addToLong } from '../../records/walk-records.ts'
import type { PartitionEndings } from './partition-endings.ts'
import type { Decision } from './producer-endings.ts'
import type { PartitionData } from './scan-frame.ts'

export const endOfBatch = (batch: BatchCursor): Long =>
  addToLong(longAt(batch.bytes, batch.start), batch.lastOffsetDelta + 1)

/**
 * As a consumer does: a producer's batches are aborted from the listed offset up to its next marker, and the others
 * committed. `batch` stands before the partition's first batch. `onNews` gets each producer that has an outcome.
 */
export function learnAbortedList(
  frame: FrameIndex,
  partition: PartitionEndings,
  { aborted = [], stableOffset = -1 }: PartitionData,
  batch: BatchCursor,
  onNews: (producerId: Long) => void,
): void {
  /** By producer id: the first offsets of the listed transactions whose marker has not come. */
  const pending = new Map<Long, Long[]>()
  for (const { producerId, firstOffset } of aborted)
    if (!pending.get(producerId)?.push(firstOffset)) pending.set(producerId, [firstOffset])
  /** By producer id: where its latest batches with one outcome begin. */
  const runs = new Map<Long, { readonly from: Long; readonly decision: Decision }>()
  while (batch.next()) {
    if (!batch.isTransactional) continue
    const { producerId } = batch
    const [offset, end] = [longAt(batch.bytes, batch.start), endOfBatch(batch)]
    const listed = pending.get(producerId) ?? []
    const firstOffset = listed.find((first) => first < end)
    if (batch.isControl) {
      if (firstOffset !== undefined) partition.of(producerId).listed.aborted.add(firstOffset, end, frame)
      pending.set(
        producerId,
        listed.filter((first) => first >= end),
      )
    } else if (firstOffset !== undefined || stableOffset < 0 || end <= stableOffset) {
      const decision = firstOffset === undefined ? 'committed' : 'aborted'
      const run = runs.get(producerId)
      const from = firstOffset ?? (run?.decision === decision ? run.from : offset)
      runs.set(producerId, { from, decision })
      partition.of(producerId).listed[decision].add(from < offset ? from : offset, end, frame)
      onNews(producerId)
    }
  }
  // The list also has transactions of which this response has no batch.
  for (const { producerId, firstOffset } of aborted) {
    partition.of(producerId).listed.aborted.add(firstOffset, addToLong(firstOffset, 1), frame)
    onNews(producerId)
  }
}
