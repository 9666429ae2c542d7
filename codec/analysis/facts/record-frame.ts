/** A frame, with what its list says about the records in it. */
import type { FrameList } from '../../conversation/frame-list.ts'
import type { Gap } from '../../conversation/kafka-stream.ts'
import { isInSnapshot, lacksSize, partitionOfFile, specOf } from '../../conversation/listed-spec.ts'
import type { LostOffsets } from '../../conversation/lost-offsets.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { PrintedRecord } from '../../input/model/printed-record.ts'
import { isRecordMessage } from '../../nested/secrets/secret-fields.ts'
import { type FrameScanner, messageNameOf, type ScannedFrame } from './scan-frame.ts'

export interface RecordFrame {
  /** Its index in the conversation. */
  readonly index: FrameIndex
  /** Undefined for a frame on its own. */
  readonly list?: FrameList | undefined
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
  if (list.kind(index) === 'printed-record')
    return { list, index, bytes, spec, printed: list.printed.get(index)?.record }
  const captured = gaps[0] ? bytes.subarray(0, gaps[0].at) : list.beforeGap(index, bytes)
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

/** A segment's batch is scanned as a frame with one partition. */
export function scanFrame(
  scanner: FrameScanner,
  { bytes, spec, log, lostOffsets }: RecordFrame,
): ScannedFrame | undefined {
  if (spec.format !== 'recordset') return scanner.scan(bytes, spec)
  const topic = { name: spec.topic }
  return {
    apiKey: -1,
    partitions: [{ log, lostOffsets, topic, partition: spec.partition ?? null, records: bytes }],
    isComplete: true,
  }
}

export const canHoldRecords = (spec: FrameSpec): boolean =>
  spec.format === 'recordset' || isRecordMessage(messageNameOf(spec))
