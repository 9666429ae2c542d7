/** A frame as the parts of the model, and the rules for findings, see it. */
import { pushBounded } from '../../conversation/bounded-collections.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { ListedFrame } from '../../conversation/message-body.ts'
import type { FrameDetails } from '../facts/frame-details.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import type { Moment } from './observed.ts'
import type { Session } from './parties.ts'
import type { Write } from './writes.ts'

/** What the model retains of a request until its response comes. */
export interface RequestSummary {
  readonly facts: FrameFacts
  readonly rows: readonly PartitionRow[]
  readonly acks: number
  readonly replicaId: number
  readonly minBytes: number
  /** The KeyType of a FindCoordinator request: 0 for a group, 1 for a transaction. */
  readonly keyType: number
  /** A hash of client, API and body, by which a retry is recognised. */
  id: number | undefined
  writes: readonly Write[] | undefined
  /** The decoded fields, for the APIs of groups and transactions. */
  body: object | undefined
}

/** Adds to a list that findings read. What that evicts is counted in the coverage. */
export function pushEvent<Event>(list: FrameList, events: Event[], event: Event): void {
  list.addCaveat('dropped-event', pushBounded(events, event))
}

/** Its bytes end at its first gap. They and its details are valid only during the call. */
export interface SeenFrame extends ListedFrame, Moment {
  readonly apiKey: number
  readonly facts: FrameFacts
  readonly details: FrameDetails
  readonly session: Session
  /** The frame itself, or the request of a response; -1 if that is missing. */
  readonly request: number
  /** The summary of that request. */
  readonly asked: RequestSummary | undefined
}
