/** What a producer's coordinator says of its transactions: by accepting a request, or by sending a marker. */
import { bisect } from '../../bytes/bisect.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { Connection } from '../../net/byte-stream.ts'
import { type BlindSpots, mayHideEnd } from './blind-spots.ts'

export type Decision = 'committed' | 'aborted'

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

export class ProducerEndings {
  /** In the order of their frames. */
  #attempts: EndAttempt[] = []

  get isEmpty(): boolean {
    return this.#attempts.length === 0
  }

  /** Returns the attempt of that frame, which an earlier pass can have added. */
  add<Kind extends EndAttempt>(attempt: Kind): Kind {
    const at = this.#find(attempt.frame)
    if (this.#attempts[at]?.frame !== attempt.frame) this.#attempts.splice(at, 0, attempt)
    return this.#attempts[at] as Kind
  }

  /** Whether, by the frame `last`, there was an attempt to end a batch's transaction or a later one, and none is pending. */
  hasResponse(sending: Sending, last: FrameIndex): boolean {
    const latest = this.#attempts[this.#find(last + 1) - 1]
    return (
      latest !== undefined && latest.frame >= sending.frame && !isEarlier(latest, sending) && isResolved(latest, last)
    )
  }

  hasAttempt(from: FrameIndex, to: FrameIndex): boolean {
    return (this.#attempts[this.#find(from)]?.frame ?? Infinity) < to
  }

  /** Undefined unless, by the frame `last`, the broker has decided the transaction in which a batch was sent. */
  decide(sending: Sending, last: FrameIndex): Decision | undefined {
    const attempts = this.#attempts
    let hasAskedToCommit = false
    /** What the requests without a response wanted. The broker may have accepted any of them. */
    const unanswered: Decision[] = []
    for (let at = this.#find(sending.frame); at < attempts.length && attempts[at]!.frame <= last; at++) {
      const attempt = attempts[at]!
      if (isEarlier(attempt, sending)) continue
      if (attempt.kind === 'marker') {
        if (endsBatch(attempt, sending)) return attempt.decision
        if (attempt.epoch > sending.epoch + 1) return undefined
        continue
      }
      // A commit can have succeeded despite its error.
      if (attempt.kind === 'init') return !hasAskedToCommit && provesAbort(attempt, sending) ? 'aborted' : undefined
      // It ends a later transaction.
      if (attempt.epoch > sending.epoch) return undefined
      const { wanted } = attempt
      if (!isResolved(attempt, last)) {
        if (!unanswered.includes(wanted)) unanswered.push(wanted)
      } else if (attempt.isAccepted) {
        const isCertain = unanswered.every((one) => one === wanted) && !mayFollowUnseen(attempt, sending.time)
        return attempt.namesTransaction || isCertain ? wanted : undefined
      }
      hasAskedToCommit ||= wanted === 'committed'
    }
    return undefined
  }

  dropBefore(first: FrameIndex): void {
    this.#attempts = this.#attempts.slice(this.#find(first))
  }

  #find(frame: FrameIndex): number {
    return bisect(0, this.#attempts.length, (i) => this.#attempts[i]!.frame < frame)
  }
}

const isResolved = ({ responseFrame }: EndAttempt, last: FrameIndex): boolean =>
  responseFrame !== undefined && responseFrame <= last

/** Whether its epoch shows that it concerns a transaction before that of a batch. */
function isEarlier({ kind, epoch }: EndAttempt, sending: Sending): boolean {
  const hasRaisedEpoch = kind === 'init' || (kind === 'marker' && sending.hasOwnEpoch)
  return hasRaisedEpoch ? epoch <= sending.epoch : epoch < sending.epoch
}

function endsBatch(marker: SentMarker, { epoch, hasOwnEpoch, time }: Sending): boolean {
  if (hasOwnEpoch) return marker.epoch === epoch + 1
  // The coordinator raises the epoch when it aborts on its own.
  const fitsEpoch = marker.epoch === epoch || (marker.epoch === epoch + 1 && marker.decision === 'aborted')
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
