/** The offsets of one partition in a share group after a step (KIP-932). */
import type { Acknowledgement, RecordState, ShareEvent, SharePartition } from '../model/shares.ts'
import type { Known, StateStep, ValueTimeline } from './step.ts'

export interface ShareRange {
  readonly first: number
  readonly last: number
  readonly state: Known<RecordState>
  readonly deliveryCount: Known<number>
  readonly acknowledgement: Known<Acknowledgement | 'none'>
  /** The client that has acquired it last. */
  readonly client: string | undefined
}

export interface ShareView {
  readonly group: string
  readonly partition: string
  readonly startOffset: Known<number>
  /** The ranges with the latest events. */
  readonly ranges: readonly ShareRange[]
}

const MAX_EVENTS = 200
const MAX_RANGES = 8

export function describeShare(step: StateStep, share: SharePartition): ShareView | undefined {
  const end = share.events.findLastIndex(({ frame }) => frame <= step.last) + 1
  const events = share.events.slice(Math.max(0, end - MAX_EVENTS), end)
  const bounds = [...new Set(events.flatMap(({ first, last }) => [first, last + 1]))].sort((a, b) => a - b)
  const all = bounds.slice(1).flatMap((next, i) => {
    const first = bounds[i]!
    const own = events.filter((event) => event.first <= first && first <= event.last)
    return own.length === 0 ? [] : { first, last: next - 1, own }
  })
  if (all.length === 0) return undefined
  const ranges = all
    .sort((a, b) => b.own.at(-1)!.frame - a.own.at(-1)!.frame)
    .slice(0, MAX_RANGES)
    .sort((a, b) => a.first - b.first)
    .map(({ first, last, own }) => ({
      first,
      last,
      state: step.read(timelineOf(own, 'state')),
      deliveryCount: step.read(timelineOf(own, 'deliveryCount')),
      acknowledgement: step.read(timelineOf(own, 'acknowledgement')),
      client: own.findLast(({ client }) => client !== undefined)?.client,
    }))
  return { group: share.group, partition: share.partition.name, startOffset: step.read(share.startOffset), ranges }
}

function timelineOf<Key extends keyof ShareEvent>(
  events: ShareEvent[],
  key: Key,
): ValueTimeline<NonNullable<ShareEvent[Key]>> {
  return {
    at(upTo) {
      const event = events.findLast((one) => one.frame <= upTo && one[key] !== undefined)
      if (!event) return undefined
      return {
        frame: event.frame,
        field: event.field,
        place: -1,
        value: event[key]!,
        isInferred: event.isInferred === true,
      }
    },
  }
}
