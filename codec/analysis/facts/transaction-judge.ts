/** Weighs what a partition and a coordinator say of one batch. `TransactionEndings` collects that from the frames. */
import type { Long } from '../../bytes/numbers.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import { addToLong } from '../../records/walk-records.ts'
import type { PartitionEndings } from './partition-endings.ts'
import type { Decision, ProducerEndings, Sending } from './producer-endings.ts'
import type { SentAbort } from './sent-markers.ts'

/**
 * There are three kinds of unknown. `open` has no sign of an end so far, `hidden` can have ended where the input has
 * nothing, and `unproven` has a sign that proves nothing. `abort-sent` is shown as aborted, but rests on a WriteTxnMarkers
 * request alone, which its response or the producer's EndTxn can still contradict.
 */
export type TransactionState = Decision | 'abort-sent' | 'open' | 'hidden' | 'unproven'

/** Undefined if the outcome is unknown. */
export const decisionIn = (state: TransactionState | undefined): Decision | undefined =>
  state === 'abort-sent' ? 'aborted' : state === 'committed' || state === 'aborted' ? state : undefined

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

/**
 * `partitions` are one partition under each of its names. If its topic has only an id, `namesakes` has the aborts for
 * its index in any topic.
 */
export function createJudge(
  partitions: readonly PartitionEndings[],
  namesakes: PartitionEndings | undefined,
  findProducer: (id: Long) => ProducerEndings | undefined,
): TransactionJudge {
  function findAbort(producerId: Long, sending: Sending, last: FrameIndex): SentAbort | undefined {
    for (const { producers } of partitions) {
      const abort = producers.get(producerId)?.sentMarkers.findAbort(sending, last, true)
      if (abort) return abort
    }
    return namesakes?.producers.get(producerId)?.sentMarkers.findAbort(sending, last, false)
  }

  function judgeSending(endings: ProducerEndings, producerId: Long, sending: Sending, last: FrameIndex) {
    const abort = findAbort(producerId, sending, last)
    const ending = endings.decide(sending, last, abort)
    if (!ending) return abort || endings.hasResponse(sending, last) ? 'unproven' : undefined
    if (!abort) return ending.decision
    // Only the coordinator raises the epoch.
    const mayBeAdmins = abort.epoch === sending.epoch
    if (ending.frame === abort.frame)
      return abort.result === 'awaited' || (mayBeAdmins && !abort.isFollowed) ? 'abort-sent' : 'aborted'
    if (ending.decision === 'aborted') return 'aborted'
    const hasSentAgain = ({ producers }: PartitionEndings): boolean =>
      producers.get(producerId)?.hasSentBetween(ending.frame, abort.frame) === true
    const endsLaterTransaction = abort.frame > ending.frame && (!mayBeAdmins || partitions.some(hasSentAgain))
    return endsLaterTransaction ? 'committed' : 'unproven'
  }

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
      state = judgeSending(endings, producerId, one, last) ?? state
      if (decisionIn(state)) break
    }
    return state
  }
}
