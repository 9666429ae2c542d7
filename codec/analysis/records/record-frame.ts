/** A frame, with what its list says about the records in it. */
import type { FrameList } from '../../conversation/frame-list.ts'
import type { Gap } from '../../conversation/kafka-stream.ts'
import { isInSnapshot, lacksSize, partitionOfFile, specOf } from '../../conversation/listed-spec.ts'
import type { LostOffsets } from '../../conversation/lost-offsets.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { PrintedRecord } from '../../input/model/printed-record.ts'
import { isRecordMessage } from '../../nested/secrets/secret-fields.ts'
import { messageNameOf } from '../facts/scan-frame.ts'
import type { PlacedFrame } from '../facts/transaction-endings.ts'

export interface RecordFrame extends PlacedFrame {
  /** Up to the first byte that is missing. */
  readonly bytes: Uint8Array
  readonly spec: FrameSpec & { readonly topic?: string | undefined; readonly partition?: number | undefined }
  /** The name of its log, for a batch of a segment without its folder, or in a further folder of its partition. */
  readonly log?: string | undefined
  /** The name of its folder, if its partition has several. */
  readonly folder?: string | undefined
  readonly lostOffsets?: LostOffsets
  readonly isSnapshot?: boolean
  /** Whether the list counts it as truncated. */
  readonly isTruncated?: boolean
  /** The record, if a tool printed it. */
  readonly printed?: PrintedRecord | undefined
}

export function toRecordFrame(
  list: FrameList,
  index: number,
  bytes: Uint8Array,
  gaps: readonly Gap[] = [],
): RecordFrame {
  const spec = specOf(list, index)
  if (list.kind(index) === 'printed-record') return { index, bytes, spec, printed: list.printed.get(index)?.record }
  const captured = gaps[0] ? bytes.subarray(0, gaps[0].at) : bytes
  const isTruncated = !list.isComplete(index)
  if (lacksSize(list, index, bytes))
    return { list, index, bytes: captured, isTruncated, spec: { ...spec, format: 'header+body' } }
  const { looseLog, otherFolder, folderName, lostOffsets } = list.connections[list.connection(index)] ?? {}
  if (looseLog) return { list, index, bytes: captured, spec, log: looseLog.name, lostOffsets }
  if (spec.topic === undefined) return { list, index, bytes: captured, isTruncated, spec }
  return {
    list,
    index,
    bytes: captured,
    spec: { ...spec, partition: partitionOfFile(list, index) },
    log: otherFolder?.name,
    folder: otherFolder?.name ?? folderName,
    lostOffsets,
    isSnapshot: isInSnapshot(list, index),
  }
}

export const canHoldRecords = (spec: FrameSpec): boolean =>
  spec.format === 'recordset' || isRecordMessage(messageNameOf(spec))
