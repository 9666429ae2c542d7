/**
 * The markers that WriteTxnMarkers requests name for one producer in one partition. A commit comes only from the
 * coordinator, and so holds for the whole transaction. An abort can also come from an admin (`kafka-transactions.sh abort`,
 * KIP-664): the coordinator knows nothing of it, and the partition's leader can refuse it.
 */
import { bisect } from '../../bytes/bisect.ts'
import type { Long } from '../../bytes/numbers.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { Decision, Sending } from './producer-endings.ts'
import type { LogName, ScannedFrame } from './scan-frame.ts'

export interface PartitionMarker {
  readonly list: FrameList | undefined
  readonly frame: FrameIndex
  readonly epoch: number
  readonly decision: Decision
  /** For an abort: what its response says of this partition. It is `unread` if the request or the response breaks off. */
  result: 'awaited' | 'accepted' | 'refused' | 'unread'
}

/** An abort that can concern a batch. */
export interface SentAbort extends PartitionMarker {
  /** Whether it can have been refused, or have named another topic. It then proves nothing, but still casts doubt on a commit. */
  readonly isDoubtful: boolean
  /** Whether the partition got a further marker of this producer. */
  readonly isFollowed: boolean
}

export class SentMarkers {
  /** In the order of their frames. */
  #all: PartitionMarker[] = []

  get isEmpty(): boolean {
    return this.#all.length === 0
  }

  /** Returns the marker of that frame, which an earlier pass can have added. */
  add(marker: PartitionMarker): PartitionMarker {
    const at = this.#find(marker.frame)
    if (this.#all[at]?.frame !== marker.frame) this.#all.splice(at, 0, marker)
    return this.#all[at]!
  }

  /** The first marker after a batch, up to the frame `last`, if it is an abort. A refused one never counts, even before its response. */
  findAbort(sending: Sending, last: FrameIndex, isTopicKnown: boolean): SentAbort | undefined {
    const all = this.#all
    for (let at = this.#find(sending.frame); at < all.length && all[at]!.frame <= last; at++) {
      const marker = all[at]!
      if (marker.result === 'refused' || precedesBatch(marker, sending)) continue
      if (marker.decision === 'committed' || marker.epoch > sending.epoch + 1) return undefined
      // Only the coordinator raises the epoch, and it aborts in every topic of the transaction.
      const mayBeElsewhere = !isTopicKnown && marker.epoch === sending.epoch
      return { ...marker, isDoubtful: mayBeElsewhere || marker.result === 'unread', isFollowed: at + 1 < all.length }
    }
    return undefined
  }

  dropBefore(first: FrameIndex): void {
    this.#all = this.#all.slice(this.#find(first))
  }

  #find(frame: FrameIndex): number {
    return bisect(0, this.#all.length, (i) => this.#all[i]!.frame < frame)
  }
}

export const markerKey = (producerId: Long, { topic, partition }: LogName): string =>
  `${producerId} ${topic.name ?? ''} ${partition ?? ''}`

/** Gives the aborts of a request, by their `markerKey`, the results in its response. True if one no longer counts. */
export function settleAborts(aborts: ReadonlyMap<string, PartitionMarker>, response: ScannedFrame): boolean {
  const errorCodes = new Map<string, number | undefined>()
  for (const { producerId, partitions } of response.markers ?? [])
    for (const one of partitions) errorCodes.set(markerKey(producerId, one), one.errorCode)
  let isWithdrawn = false
  for (const [key, marker] of aborts) {
    const errorCode = errorCodes.get(key) ?? (response.isComplete ? 0 : undefined)
    const result = errorCode === undefined ? 'unread' : errorCode === 0 ? 'accepted' : 'refused'
    isWithdrawn ||= result !== 'accepted' && result !== marker.result
    marker.result = result
  }
  return isWithdrawn
}

/**
 * If each transaction has its own epoch, a batch has that of the markers before it (KIP-890), and so has an admin's abort
 * after it. The leader stores the batch, and responds, only when those markers are written.
 */
function precedesBatch({ list, frame, epoch, decision }: PartitionMarker, sending: Sending): boolean {
  if (epoch !== sending.epoch || !sending.hasOwnEpoch) return epoch < sending.epoch
  const response = list && sending.frame >= list.first ? list.partner(sending.frame) : -1
  return decision === 'committed' || response < 0 || response > frame
}
