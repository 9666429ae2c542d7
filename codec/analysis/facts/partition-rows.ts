/** What a frame says about each partition that it names, in one shape for all APIs. */
import { int32At, int64At } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import type { FactKind } from './fact-fields.ts'

/** Numbers are -1 where the frame does not have them. */
export class PartitionRow {
  error = 0
  /** FetchOffset, BaseOffset, CommittedOffset, or the Timestamp and Offset of ListOffsets. */
  offset = -1
  highWatermark = -1
  stableOffset = -1
  logStartOffset = -1
  /** Undefined if the frame names no leader; -1 if it says that there is none. */
  leader: number | undefined = undefined
  leaderEpoch = -1
  replicas: number[] | undefined = undefined
  isr: number[] | undefined = undefined
  /** The byte range of its batches in the frame, and the number of records in the complete ones. */
  start = 0
  end = 0
  records = 0
  /** Also counts the records that the header of a truncated batch declares. */
  declaredRecords = 0

  constructor(
    /** The topic's number, which `FactReader.topicOf` turns into its name. */
    readonly topic: number,
    readonly partition: number,
    /** Its position in the arrays of the message: see `packRowPosition`. */
    readonly place: number,
  ) {}

  read(kind: FactKind, bytes: Uint8Array, at: number): void {
    if (kind === 'offset') this.offset = int64At(bytes, at)
    else if (kind === 'highWatermark') this.highWatermark = int64At(bytes, at)
    else if (kind === 'stableOffset') this.stableOffset = int64At(bytes, at)
    else if (kind === 'logStartOffset') this.logStartOffset = int64At(bytes, at)
    else if (kind === 'leader') this.leader = int32At(bytes, at)
    else if (kind === 'leaderEpoch') this.leaderEpoch = int32At(bytes, at)
    else if (kind === 'replica') (this.replicas ??= []).push(int32At(bytes, at))
    else if (kind === 'isr') (this.isr ??= []).push(int32At(bytes, at))
  }
}

const MAX_PARTITIONS = 2 ** 20
const MAX_TOPICS = 2 ** 20

/** The indices of a row's group, topic and partition in their arrays, as one number. */
export const packRowPosition = (group: number, topic: number, partition: number): number =>
  (group * MAX_TOPICS + topic) * MAX_PARTITIONS + partition

const USUAL_ARRAYS = ['Topics', 'Partitions'] as const
/** The arrays of topics and partitions, for request and response, where they have other names. */
const ARRAYS: Readonly<Record<number, readonly (readonly [string, string])[]>> = {
  [API.Produce]: [
    ['TopicData', 'PartitionData'],
    ['Responses', 'PartitionResponses'],
  ],
  [API.Fetch]: [USUAL_ARRAYS, ['Responses', 'Partitions']],
  [API.ShareFetch]: [USUAL_ARRAYS, ['Responses', 'Partitions']],
}
const FIRST_BATCHED_OFFSET_FETCH = 8

interface MessageKind {
  readonly apiKey: number
  readonly version: number
  readonly isResponse: boolean
}

/** `body.Topics[0].Partitions[2]`. */
export function rowPath({ apiKey, version, isResponse }: MessageKind, place: number): string {
  const [topics, partitions] = ARRAYS[apiKey]?.[Number(isResponse)] ?? USUAL_ARRAYS
  const topic = Math.floor(place / MAX_PARTITIONS)
  const hasGroups = apiKey === API.OffsetFetch && version >= FIRST_BATCHED_OFFSET_FETCH
  const group = hasGroups ? `Groups[${Math.floor(topic / MAX_TOPICS)}].` : ''
  return `body.${group}${topics}[${topic % MAX_TOPICS}].${partitions}[${place % MAX_PARTITIONS}]`
}

/** The index of a row's group in an OffsetFetch response. */
export const groupIndexOf = ({ place }: PartitionRow): number => Math.floor(place / MAX_PARTITIONS / MAX_TOPICS)
