/** Weighs what a partition and a coordinator say of one batch. `TransactionEndings` collects that from the frames. */
import type { Long } from '../../bytes/numbers.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import { addToLong } from '../../records/walk-records.ts'
import type { PartitionEndings } from './partition-endings.ts'
import type { Decision, ProducerEndings, Sending } from './producer-endings.ts'

/**
 * There are three kinds of unknown. `open` has no sign of an end so far, `hidden` can have ended where the input has
 * nothing, and `unproven` has a sign that proves nothing.
 */
export type TransactionState = Decision | 'open' | 'hidden' | 'unproven'

/** A batch with records of a transaction. */
export interface TransactionalBatch {
  readonly producerId: Long
  readonly epoch: number
  readonly sequence: number
  /** Null if the broker has assigned none. */
  readonly offset: Long | null
  readonly span: number
  /** Its Produce request, if it was taken from there. */
  readonly sending: Sending | undefined
}

/** The state of a partition's batch after the frame `last`; by default, after all that were learned. */
export type TransactionJudge = (batch: TransactionalBatch, last?: FrameIndex) => TransactionState

/** `partitions` are one partition under each of its names. */
export function createJudge(
  partitions: readonly PartitionEndings[],
  findProducer: (id: Long) => ProducerEndings | undefined,
): TransactionJudge {
  return ({ producerId, epoch, sequence, offset, span, sending }, last = Infinity) => {
    let state: TransactionState = 'open'
    // The log comes first: an EndTxn on a connection that was not captured makes a later one seem to decide.
    if (offset !== null)
      for (const partition of partitions) {
        const end = addToLong(offset, span)
        const decision = partition.decide(producerId, offset, end, last)
        if (decision) return decision
        if (partition.producers.get(producerId)?.markerAfter(offset, last)) state = 'unproven'
        else if (state === 'open' && partition.mayHideMarker(end, last)) state = 'hidden'
      }
    const endings = findProducer(producerId)
    if (!endings) return state
    const findSending = ({ producers }: PartitionEndings): Sending | [] =>
      producers.get(producerId)?.findSending(epoch, sequence) ?? []
    for (const one of sending ? [sending] : partitions.flatMap(findSending)) {
      const decision = endings.decide(one, last)
      if (decision) return decision
      if (endings.hasResponse(one, last)) state = 'unproven'
    }
    return state
  }
}
