/** What requests say of a producer's transactions: those that its coordinator accepts, and WriteTxnMarkers. */
import { bisect } from '../../bytes/bisect.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { Connection } from '../../net/byte-stream.ts'
import { type BlindSpots, mayHideEnd } from './blind-spots.ts'
import type { SentAbort } from './sent-markers.ts'

export type Decision = 'committed' | 'aborted'

/** A decision, and the frame of the attempt that led to it. */
export interface Ending {
  readonly decision: Decision
  readonly frame: FrameIndex
}

interface Attempt {
  readonly frame: FrameIndex
  readonly time: Micros
  /** As in its message. */
  readonly epoch: number
  /** The frame with the broker's response; undefined until then. */
  responseFrame: FrameIndex | undefined
}

export interface EndRequest extends Attempt {
  readonly kind: 'end'
  readonly connection: Connection | undefined
  readonly wanted: Decision
  /** From EndTxn v5 on, each transaction has an epoch of its own (KIP-890). */
  readonly namesTransaction: boolean
  isAccepted: boolean
}

/** A successful InitProducerId response. */
interface NewEpoch extends Attempt {
  readonly kind: 'init'
  readonly clientId: string | undefined
  /** The epoch in its request, which only a running producer has (KIP-360); otherwise -1. */
  readonly formerEpoch: number
  /** The latest response before it with CONCURRENT_TRANSACTIONS for this transactional id; -1 without one. */
  readonly deferredAt: FrameIndex
  readonly blindSpots: BlindSpots | undefined
}

/** A marker in a WriteTxnMarkers request. */
interface SentMarker extends Attempt {
  readonly kind: 'marker'
  readonly connection: Connection | undefined
  readonly decision: Decision
  /** Whether the input is a saved part, which can lack earlier markers. */
  readonly isInPart: boolean
}

export type EndAttempt = EndRequest | NewEpoch | SentMarker

/** The Produce request of a batch. */
export interface Sending {
  readonly frame: FrameIndex
  readonly time: Micros
  readonly epoch: number
  /** From Produce v12 on, every end of a transaction raises the epoch (KIP-890). */
  readonly hasOwnEpoch: boolean
}

const FIRST_PRODUCE_WITH_OWN_EPOCH = 12

/** `request` is a Produce request. */
export const toSending = (list: FrameList | undefined, request: FrameIndex, epoch: number): Sending => ({
  frame: request,
  time: list?.time(request) ?? 0,
  epoch,
  hasOwnEpoch: (list?.version(request) ?? 0) >= FIRST_PRODUCE_WITH_OWN_EPOCH,
})

export class ProducerEndings {
  /** In the order of their frames. */
  #attempts: EndAttempt[] = []
  /** The EndTxn requests among them. */
  #requests: EndRequest[] = []

  get isEmpty(): boolean {
    return this.#attempts.length === 0
  }

  /** Returns the attempt of that frame, which an earlier pass can have added. */
  add<Kind extends EndAttempt>(attempt: Kind): Kind {
    const at = this.#find(attempt.frame)
    if (this.#attempts[at]?.frame === attempt.frame) return this.#attempts[at] as Kind
    this.#attempts.splice(at, 0, attempt)
    if (attempt.kind === 'end') this.#requests.splice(findFrame(this.#requests, attempt.frame), 0, attempt)
    return attempt
  }

  /** Whether, by the frame `last`, there was an attempt to end a batch's transaction or a later one, and none is pending. */
  hasResponse(sending: Sending, last: FrameIndex): boolean {
    for (let at = this.#find(last + 1) - 1; at >= 0 && this.#attempts[at]!.frame >= sending.frame; at--) {
      const latest = this.#attempts[at]!
      // With the producer's own epoch, it can be an admin's, which leaves the transaction open.
      if (isAbortMarker(latest) && latest.epoch === sending.epoch) continue
      return !isEarlier(latest, sending) && isResolved(latest, last)
    }
    return false
  }

  hasAttempt(from: FrameIndex, to: FrameIndex): boolean {
    return (this.#attempts[this.#find(from)]?.frame ?? Infinity) < to
  }

  /** Whether a frame that has not been added comes after a request to commit, with no other EndTxn in between. */
  followsCommit(frame: FrameIndex): boolean {
    const isAdded = this.#attempts[this.#find(frame)]?.frame === frame
    return !isAdded && this.#requests[findFrame(this.#requests, frame) - 1]?.wanted === 'committed'
  }

  /**
   * Undefined unless, by the frame `last`, the broker has decided the transaction in which a batch was sent. Of the aborts
   * in WriteTxnMarkers, only `abort` counts, which names the batch's partition.
   */
  decide(sending: Sending, last: FrameIndex, abort: SentAbort | undefined): Ending | undefined {
    const attempts = this.#attempts
    let hasAskedToCommit = false
    /** What the requests without a response wanted. The broker may have accepted any of them. */
    const unanswered: Decision[] = []
    /** The latest abort that did not count. */
    let passed: SentMarker | undefined
    for (let at = this.#find(sending.frame); at < attempts.length && attempts[at]!.frame <= last; at++) {
      const attempt = attempts[at]!
      const { frame } = attempt
      const isOwnAbort = frame === abort?.frame && !abort.isDoubtful
      if (!isOwnAbort && isEarlier(attempt, sending)) continue
      if (attempt.kind === 'marker') {
        if (attempt.epoch > sending.epoch + 1) return undefined
        if (!endsBatch(attempt, sending)) continue
        if (isOwnAbort) return this.#contradicts(abort, sending, last) ? undefined : { decision: 'aborted', frame }
        if (attempt.decision === 'aborted') passed = attempt
        // A coordinator that has sent an abort commits only a later transaction.
        else return passed && isSameSender(passed, attempt) ? undefined : { decision: 'committed', frame }
        continue
      }
      // A commit can have succeeded despite its error.
      if (attempt.kind === 'init')
        return !hasAskedToCommit && provesAbort(attempt, sending) ? { decision: 'aborted', frame } : undefined
      // It ends a later transaction.
      if (attempt.epoch > sending.epoch) return undefined
      const { wanted } = attempt
      if (!isResolved(attempt, last)) {
        if (!unanswered.includes(wanted)) unanswered.push(wanted)
      } else if (attempt.isAccepted) {
        const isCertain = unanswered.every((one) => one === wanted) && !mayFollowUnseen(attempt, sending.time)
        return attempt.namesTransaction || isCertain ? { decision: wanted, frame } : undefined
      }
      hasAskedToCommit ||= wanted === 'committed'
    }
    return undefined
  }

  /** The first EndTxn after a batch that the coordinator has not refused by the frame `last`. */
  #findEndRequest(sending: Sending, last: FrameIndex): EndRequest | undefined {
    const requests = this.#requests
    for (let at = findFrame(requests, sending.frame); at < requests.length && requests[at]!.frame <= last; at++) {
      const request = requests[at]!
      if (request.epoch > sending.epoch) return undefined
      if (request.epoch === sending.epoch && (request.isAccepted || !isResolved(request, last))) return request
    }
    return undefined
  }

  dropBefore(first: FrameIndex): void {
    this.#attempts = this.#attempts.slice(this.#find(first))
    this.#requests = this.#requests.slice(findFrame(this.#requests, first))
  }

  /** A coordinator that has raised the epoch to abort will refuse a commit that has no response yet. */
  #contradicts(abort: SentAbort, sending: Sending, last: FrameIndex): boolean {
    const request = this.#findEndRequest(sending, last)
    return request?.wanted === 'committed' && (isResolved(request, last) || abort.epoch === sending.epoch)
  }

  #find(frame: FrameIndex): number {
    return findFrame(this.#attempts, frame)
  }
}

const findFrame = (attempts: readonly Attempt[], frame: FrameIndex): number =>
  bisect(0, attempts.length, (i) => attempts[i]!.frame < frame)

const isAbortMarker = (attempt: EndAttempt): boolean => attempt.kind === 'marker' && attempt.decision === 'aborted'

const isSameSender = (one: SentMarker, other: SentMarker): boolean =>
  one.connection?.clientId === other.connection?.clientId

const isResolved = ({ responseFrame }: EndAttempt, last: FrameIndex): boolean =>
  responseFrame !== undefined && responseFrame <= last

/** Whether its epoch shows that it concerns a transaction before that of a batch. */
function isEarlier({ kind, epoch }: EndAttempt, sending: Sending): boolean {
  const hasRaisedEpoch = kind === 'init' || (kind === 'marker' && sending.hasOwnEpoch)
  return hasRaisedEpoch ? epoch <= sending.epoch : epoch < sending.epoch
}

/** For a marker that is not earlier than the batch, and has its epoch or the next. */
function endsBatch(marker: SentMarker, { epoch, hasOwnEpoch, time }: Sending): boolean {
  if (hasOwnEpoch) return true
  // The coordinator raises the epoch when it aborts on its own.
  const fitsEpoch = marker.epoch === epoch || marker.decision === 'aborted'
  return fitsEpoch && !marker.isInPart && !mayFollowUnseen(marker, time)
}

/**
 * If a transaction is open, the coordinator aborts it, raises the epoch, and responds with CONCURRENT_TRANSACTIONS. The
 * retry raises the epoch again, unless it names the former one. A commit and a restart raise it as much if each
 * transaction has its own epoch, and so do two restarts.
 */
function provesAbort(init: NewEpoch, { frame, time, epoch, hasOwnEpoch }: Sending): boolean {
  const { formerEpoch, blindSpots } = init
  const isRestart = formerEpoch < 0
  const fitsAbort = isRestart ? init.epoch === epoch + 2 : formerEpoch === epoch && init.epoch === epoch + 1
  if (!fitsAbort || blindSpots?.hides(init.clientId, time, init.time) === true) return false
  const wasDeferred = init.deferredAt > frame
  if (wasDeferred) return true
  return isRestart && !hasOwnEpoch && blindSpots?.hasSeam(time, init.time) !== true
}

/** Whether lost packets, or the filter of a saved file, can hide an earlier attempt on the same connection. */
function mayFollowUnseen({ connection, time }: EndRequest | SentMarker, since: Micros): boolean {
  const during = <Gap extends { readonly from: Micros; readonly to: Micros }>(gaps: readonly Gap[] = []): Gap[] =>
    gaps.slice(
      bisect(0, gaps.length, (i) => gaps[i]!.to < since),
      bisect(0, gaps.length, (i) => gaps[i]!.from <= time),
    )
  return during(connection?.gaps).some(({ hidesFrames }) => hidesFrames) || during(connection?.omitted).some(mayHideEnd)
}
