/** Which log a batch of kafka-dump-log belongs to, and which offsets it accounts for. */
import type { Long } from '../../bytes/numbers.ts'
import { baseOffsetOfFile } from '../../conversation/listed-spec.ts'
import type { DumpedBatch } from '../../input/model/printed-record.ts'
import type { RecordFrame } from './record-frame.ts'
import type { LogName } from './scan-frame.ts'

/** The dumps of one folder's segments are one log. Without a folder, each text is a log of its own. */
export function nameDumpedLog(frame: RecordFrame, { file = '' }: DumpedBatch): LogName {
  const folder = frame.printed!.topic === null ? String(frame.list?.connection(frame.index)) : ''
  return { log: `dump ${folder} ${file.replace(/[^\\/]*$/, '')}`, topic: {}, partition: null }
}

/**
 * The offset from which nothing is missing up to this batch. A dump can have been truncated or filtered, so only positions show
 * that compaction has removed the offsets between two batches.
 */
export function findSeenStart(batch: DumpedBatch, previous: DumpedBatch | undefined): Long {
  const start = findPrecedingOffset(batch, previous)
  return start !== undefined && start < batch.first ? start : batch.first
}

/** Where its segment begins, or the batch directly before it ends. */
function findPrecedingOffset({ file, position }: DumpedBatch, previous: DumpedBatch | undefined): Long | undefined {
  if (position === 0) return baseOffsetOfFile(file ?? '')
  const isNeighbour = previous !== undefined && previous.file === file && previous.endPosition === position
  return isNeighbour ? previous.end : undefined
}
