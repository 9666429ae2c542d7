/** Share groups (KIP-932): which offsets were acquired and how often, and how they were acknowledged. */
import { API } from '../../catalog/api-keys.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { Observed } from './observed.ts'
import type { Partition, Partitions } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'

/** Both lists are indexed by the codes on the wire. */
const RECORD_STATES = ['available', 'acquired', 'acknowledged', 'archiving', 'archived'] as const
const ACKNOWLEDGEMENTS = ['gap', 'accept', 'release', 'reject', 'renew'] as const
export type RecordState = (typeof RECORD_STATES)[number]
export type Acknowledgement = (typeof ACKNOWLEDGEMENTS)[number]

const RESULTS: Readonly<Record<Acknowledgement, RecordState>> = {
  gap: 'archived',
  accept: 'acknowledged',
  release: 'available',
  reject: 'archived',
  renew: 'acquired',
}

/** What one field says of a range of offsets. */
export interface ShareEvent {
  readonly frame: number
  /** Its path below the body. */
  readonly field: string
  readonly first: number
  readonly last: number
  readonly state?: RecordState | undefined
  readonly isInferred?: boolean
  readonly deliveryCount?: number
  /** `none` once the record is acquired again. */
  readonly acknowledgement?: Acknowledgement | 'none' | undefined
  readonly client?: string
}

/** One partition in one share group. */
export class SharePartition {
  readonly startOffset = new Observed<number>()
  /** In the order of their frames. */
  events: ShareEvent[] = []

  constructor(
    readonly group: string,
    readonly partition: Partition,
  ) {}

  dropBefore(first: number): true {
    if ((this.events[0]?.frame ?? first) < first) this.events = this.events.filter(({ frame }) => frame >= first)
    return true
  }
}

interface Offsets {
  readonly firstOffset: bigint
  readonly lastOffset: bigint
  readonly deliveryCount: number
  readonly deliveryState: number
  readonly acknowledgeTypes: readonly number[]
}

interface PartitionFields {
  readonly partitionIndex: number
  readonly partition: number
  readonly errorCode: number
  readonly acknowledgeErrorCode: number
  readonly startOffset: bigint
  readonly acknowledgementBatches: readonly Offsets[]
  readonly acquiredRecords: readonly Offsets[]
  readonly stateBatches: readonly Offsets[]
}

type Topics = readonly { readonly topicId: string; readonly partitions: readonly Partial<PartitionFields>[] }[]

interface Row extends Partial<PartitionFields> {
  readonly share: SharePartition
  readonly path: string
}

const rangeOf = ({ firstOffset, lastOffset }: Offsets) => ({ first: Number(firstOffset), last: Number(lastOffset) })

export class Shares {
  readonly #all = new WeakMap<Partition, Map<string, SharePartition>>()

  constructor(private readonly partitions: Partitions) {}

  /** Returns the share partitions that the frame names. */
  takeRequest(frame: SeenFrame): SharePartition[] {
    const { groupId, topics } = bodyOf<{ groupId: string | null; topics: Topics }>(frame)
    const rows = this.#rowsOf(frame, groupId ?? '', 'Topics', topics)
    frame.asked!.body = { groupId, rows }
    for (const row of rows) {
      const { share, path, startOffset = -1n, stateBatches = [] } = row
      share.events.push(...listAcknowledgements(frame.index, row))
      if (startOffset >= 0n) share.startOffset.set(Number(startOffset), frame, `${path}.StartOffset`)
      for (const [i, batch] of stateBatches.entries())
        share.events.push({
          ...rangeOf(batch),
          frame: frame.index,
          field: `${path}.StateBatches[${i}].DeliveryState`,
          state: RECORD_STATES[batch.deliveryState],
        })
    }
    return rows.map(({ share }) => share)
  }

  takeResponse(frame: SeenFrame): SharePartition[] {
    const { groupId, rows: requested = [] } = (frame.asked?.body ?? {}) as { groupId?: string | null; rows?: Row[] }
    const isEmpty = frame.apiKey === API.ShareFetch && frame.details.rows.length === 0
    if (typeof groupId !== 'string' || frame.apiKey === API.WriteShareGroupState || isEmpty) return []
    const rows = this.#rowsOf(frame, groupId, 'Responses', bodyOf<{ responses: Topics }>(frame).responses)
    const sent = new Map(requested.map((row) => [row.share, row]))
    for (const { share, path, errorCode, acknowledgeErrorCode, acquiredRecords = [] } of rows) {
      const request = (acknowledgeErrorCode ?? errorCode) === 0 ? sent.get(share) : undefined
      const field = `${path}.${acknowledgeErrorCode === undefined ? 'ErrorCode' : 'AcknowledgeErrorCode'}`
      for (const { first, last, acknowledgement } of request ? listAcknowledgements(frame.index, request) : []) {
        // The broker's own record is better: it archives a released record at the delivery limit.
        if (!acknowledgement || hasStateSince(share, frame.request, first)) continue
        share.events.push({ frame: frame.index, field, first, last, state: RESULTS[acknowledgement], isInferred: true })
      }
      for (const [i, range] of acquiredRecords.entries())
        share.events.push({
          ...rangeOf(range),
          frame: frame.index,
          field: `${path}.AcquiredRecords[${i}].DeliveryCount`,
          state: 'acquired',
          deliveryCount: range.deliveryCount,
          acknowledgement: 'none',
          client: frame.session.client,
        })
    }
    return rows.map(({ share }) => share)
  }

  #rowsOf({ history }: SeenFrame, group: string, array: string, topics: Topics = []): Row[] {
    return topics.flatMap(({ topicId, partitions }, t) =>
      partitions.flatMap((fields, p) => {
        const partition = this.partitions.named(
          topicId,
          fields.partitionIndex ?? fields.partition ?? -1,
          this.partitions.clusters.current,
        )
        if (!partition) return []
        const groups = this.#all.get(partition) ?? new Map<string, SharePartition>()
        this.#all.set(partition, groups)
        let share = groups.get(group)
        if (!share) history?.add((share = new SharePartition(group, partition)))
        groups.set(group, share!)
        return { ...fields, share: share!, path: `${array}[${t}].Partitions[${p}]` }
      }),
    )
  }
}

/** A batch has one type for all its offsets, or one for each. */
function listAcknowledgements(frame: number, { path, acknowledgementBatches = [] }: Row) {
  return acknowledgementBatches.flatMap((batch, i) => {
    const { first, last } = rangeOf(batch)
    const types = batch.acknowledgeTypes
    const starts = types.flatMap((type, at) => (type === types[at - 1] ? [] : at))
    return starts.map((at, run) => ({
      frame,
      field: `${path}.AcknowledgementBatches[${i}].AcknowledgeTypes[${at}]`,
      first: first + at,
      last: run + 1 < starts.length ? first + starts[run + 1]! - 1 : last,
      acknowledgement: ACKNOWLEDGEMENTS[types[at]!],
    }))
  })
}

function hasStateSince({ events }: SharePartition, frame: number, offset: number): boolean {
  for (let i = events.length - 1; i >= 0 && events[i]!.frame > frame; i--) {
    const { state, first, last } = events[i]!
    if (state && first <= offset && offset <= last) return true
  }
  return false
}
