/** How the bytes of a frame in the list are read. */
import type { Format, FrameSpec } from '../frame/frame-spec.ts'
import { responseSpec } from '../frame/response-spec.ts'
import { startsWithHeader } from '../frame/omitted-size.ts'
import { specOfPrinted } from '../diagnose/find/printed-frames.ts'
import type { FrameKind, FrameList } from './frame-list.ts'
import { clientIdAt, clientIdInHeader } from './frame-start.ts'
import type { Gap } from './kafka-stream.ts'

/** How the bytes of a frame are read, and the topic of its records if the name of the file says it. */
export interface ListedSpec extends FrameSpec {
  /** For `readAs(layout, '', 'topic:NAME')`, which opens the keys and values of Kafka's own topics. */
  readonly topic?: string
}

export const KIND_FORMATS: Readonly<Record<Exclude<FrameKind, 'message'>, Format>> = {
  'sasl-token': 'reading:sasl-frame',
  'record-batch': 'recordset',
  'offset-index': 'reading:offset-index',
  'time-index': 'reading:time-index',
  'transaction-index': 'reading:transaction-index',
  'producer-snapshot': 'value:ProducerSnapshot',
  'text-file': 'reading:text',
  'printed-record': 'reading:record-value',
  'other-bytes': 'reading:text',
}

/** The kind of the frames that have this format; undefined for messages and for formats that no list holds. */
export const kindOfFormat = (format: Format): FrameKind | undefined =>
  (Object.keys(KIND_FORMATS) as (keyof typeof KIND_FORMATS)[]).find((kind) => KIND_FORMATS[kind] === format)

const FILE_KINDS: readonly FrameKind[] = [
  'offset-index',
  'time-index',
  'transaction-index',
  'producer-snapshot',
  'text-file',
]

/** Whether a frame is one of a broker's files that have no batches. */
export const isWholeFile = (list: FrameList, index: number): boolean => FILE_KINDS.includes(list.kind(index))

/** Given the bytes, it also detects an omitted size, and a response whose version differs from its request's. */
export function specOf(list: FrameList, index: number, bytes?: Uint8Array): ListedSpec {
  const kind = list.kind(index)
  const printed = kind === 'printed-record' ? list.printed.get(index) : undefined
  if (printed) return specOfPrinted(printed)
  if (kind !== 'message') {
    const topic = kind === 'record-batch' ? topicOfBatch(list, index) : undefined
    return { format: KIND_FORMATS[kind], ...(topic !== undefined && { topic }) }
  }
  const side = list.isResponse(index) ? 'response' : 'request'
  const apiKey = list.apiKey(index)
  const format = bytes && omitsSize(list, index, bytes) ? 'header+body' : 'size+header+body'
  if (apiKey < 0) return { format, side }
  const version = list.version(index)
  return side === 'response' && bytes
    ? responseSpec({ apiKey, version }, bytes, format)
    : { format, side, apiKey, version }
}

function topicOfBatch(list: FrameList, index: number): string | undefined {
  const { names, looseLog } = list.connections[list.connection(index)]!
  return looseLog ? looseLog.topic : topicOfFile(names[0])
}

/** The offset in the name of a segment. */
export function baseOffsetOfFile(name: string): number | undefined {
  const digits = /(?:^|\/)(\d{20})\.log[^/]*$/.exec(name)?.[1]
  return digits === undefined ? undefined : Number(digits)
}

interface PartitionFolder {
  readonly topic: string
  readonly partition: number
  /** The folder of a deleted, moving or stray replica has an id and a word behind its number. */
  readonly isSetAside: boolean
}

/**
 * Undefined for the name of any other folder. Unlike a part of a date, a partition's number has no leading zero. A browser
 * adds ` (1)` to the second of two dropped folders with one name.
 */
export function parsePartitionFolder(name: string): PartitionFolder | undefined {
  const [, topic, partition, suffix] = /^(.+)-(0|[1-9]\d*)(\.[\da-f]{32}-[a-z]+)?(?: \(\d+\))?$/.exec(name) ?? []
  return topic === undefined ? undefined : { topic, partition: Number(partition), isSetAside: suffix !== undefined }
}

/** It is asked several times for each batch of a file. */
let lastFile: { readonly name: string; readonly folder?: PartitionFolder | undefined } = { name: '' }

function partitionFolderOf(name: string): PartitionFolder | undefined {
  if (name !== lastFile.name) lastFile = { name, folder: parsePartitionFolder(name.split('/').at(-2) ?? '') }
  return lastFile.folder
}

/** A snapshot of the metadata log (KIP-630). It numbers its records from 0, so these are not offsets of the log. */
export const isSnapshotFile = (name: string): boolean => /\.checkpoint(?:\.[a-z]+)*$/.test(name)

export const isInSnapshot = (list: FrameList, index: number): boolean =>
  list.kind(index) === 'record-batch' && isSnapshotFile(list.connections[list.connection(index)]!.names[0])

/** The topic of the partition whose folder a file is in. */
export const topicOfFile = (name: string): string | undefined =>
  isSnapshotFile(name) ? '__cluster_metadata' : partitionFolderOf(name)?.topic

/** The partition of a log file's frame, from the name of its folder. The metadata log has only partition 0. */
export function partitionOfFile(list: FrameList, index: number): number | undefined {
  const { names, looseLog } = list.connections[list.connection(index)]!
  if (looseLog) return undefined
  return isSnapshotFile(names[0]) ? 0 : partitionFolderOf(names[0])?.partition
}

/** A pasted frame can start with its header, which the list does not record. */
export function lacksSize(list: FrameList, index: number, bytes: Uint8Array): boolean {
  const first = list.isResponse(index) ? list.correlationId(index) : (list.apiKey(index) << 16) | list.version(index)
  return startsWithHeader(bytes, first) && list.kind(index) === 'message'
}

/** A log or a paste can leave out a frame's size, but a connection's bytes cannot. */
export const omitsSize = (list: FrameList, index: number, bytes: Uint8Array): boolean =>
  lacksSize(list, index, bytes) && list.connections[list.connection(index)]!.isWhole !== true

/** The client id of a request, with or without its size prefix; undefined if the input lacks it. */
export function clientIdOf(
  list: FrameList,
  index: number,
  bytes: Uint8Array,
  gaps: readonly Gap[],
): string | undefined {
  if (list.kind(index) !== 'message') return undefined
  // A gap at 0 is the missing size.
  const end = gaps.find(({ at }) => at > 0)?.at ?? bytes.length
  return lacksSize(list, index, bytes) ? clientIdInHeader(bytes, 0, end) : clientIdAt(bytes, 0, end)
}
