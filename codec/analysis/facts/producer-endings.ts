/** What one producer's exchanges with its coordinator say of its transactions. Only an accepted request decides. */
import { bisect } from '../../bytes/bisect.ts'
import { API } from '../../catalog/api-keys.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { Connection } from '../../net/byte-stream.ts'

export type Decision = 'committed' | 'aborted'

/** An EndTxn request, or a successful InitProducerId response. */
export interface EndAttempt {
  readonly frame: FrameIndex
  readonly time: Micros
  /** Undefined for InitProducerId. */
  readonly wanted: Decision | undefined
  /** The epoch that EndTxn ends, or that InitProducerId begins. */
  readonly epoch: number
  /** From EndTxn v5 on, each transaction has an epoch of its own (KIP-890). */
  readonly namesTransaction: boolean
  /** Those on which an earlier EndTxn of the producer can be missing. */
  readonly connections: readonly Pick<Connection, 'gaps' | 'omitted'>[]
  answer: 'accepted' | 'refused' | undefined
}

/** The Produce request of a batch. */
export interface Sending {
  readonly frame: FrameIndex
  readonly time: Micros
  readonly epoch: number
}

export class ProducerEndings {
  /** In the order of their frames. */
  #attempts: EndAttempt[] = []

  get isEmpty(): boolean {
    return this.#attempts.length === 0
  }

  /** Returns the attempt of that frame, which an earlier pass can have added. */
  add(attempt: EndAttempt): EndAttempt {
    const at = this.#find(attempt.frame)
    if (this.#attempts[at]?.frame !== attempt.frame) this.#attempts.splice(at, 0, attempt)
    return this.#attempts[at]!
  }

  /** Whether the producer has tried to end a transaction since this frame, and awaits no response. */
  hasAnswer(since: FrameIndex): boolean {
    const last = this.#attempts.at(-1)
    return last !== undefined && last.frame >= since && last.answer !== undefined
  }

  hasAttempt(from: FrameIndex, to: FrameIndex): boolean {
    return (this.#attempts[this.#find(from)]?.frame ?? Infinity) < to
  }

  /** Undefined unless the broker has decided the transaction in which a batch was sent. */
  decide({ frame, time, epoch }: Sending): Decision | undefined {
    const attempts = this.#attempts
    let hasAskedToCommit = false
    /** What the requests without a response wanted. The broker may have accepted any of them. */
    const unanswered: Decision[] = []
    for (let at = this.#find(frame); at < attempts.length; at++) {
      const attempt = attempts[at]!
      const { wanted, answer } = attempt
      if (wanted === undefined ? attempt.epoch <= epoch : attempt.epoch < epoch) continue
      // A new epoch aborts what is open, but a commit can have succeeded despite its error.
      if (wanted === undefined) return hasAskedToCommit || mayFollowUnseen(attempt, time) ? undefined : 'aborted'
      // It ends a later transaction.
      if (attempt.epoch > epoch) return undefined
      if (answer === 'accepted') {
        const isCertain = unanswered.every((one) => one === wanted) && !mayFollowUnseen(attempt, time)
        return attempt.namesTransaction || isCertain ? wanted : undefined
      }
      if (answer === undefined && !unanswered.includes(wanted)) unanswered.push(wanted)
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

export const mayHideEnd = ({ apiKeys }: { readonly apiKeys: readonly number[] }): boolean =>
  apiKeys.includes(API.EndTxn) || apiKeys.includes(-1)

/** Whether lost packets, or the filter of a saved file, can hide an EndTxn between a time and this attempt. */
function mayFollowUnseen({ connections, time }: EndAttempt, since: Micros): boolean {
  const during = <Gap extends { readonly from: Micros; readonly to: Micros }>(gaps: readonly Gap[] = []): Gap[] =>
    gaps.slice(
      bisect(0, gaps.length, (i) => gaps[i]!.to < since),
      bisect(0, gaps.length, (i) => gaps[i]!.from <= time),
    )
  return connections.some(
    ({ gaps, omitted }) => during(gaps).some(({ hidesFrames }) => hidesFrames) || during(omitted).some(mayHideEnd),
  )
}
