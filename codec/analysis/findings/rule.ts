/** What a rule for a finding sees, and how it reports. */
import type { FrameError, FrameFacts } from '../facts/frame-facts.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { ListedFrame } from '../../conversation/message-body.ts'
import type { ConversationNotes } from '../notes.ts'
import type { Cluster, Session } from '../summary/cluster.ts'
import type { Groups } from '../summary/groups.ts'
import type { OpenedBatch } from '../summary/record-loads.ts'
import type { Draft, FindingSeverity } from './finding-log.ts'

/** A request or response. Its bytes, and `notes.details`, are valid only during the call. */
export interface SeenFrame extends ListedFrame {
  readonly apiKey: number
  readonly time: number
  readonly facts: FrameFacts
  readonly session: Session
  /** The frame itself, or the request of a response. */
  readonly request: number
}

export interface RuleContext {
  readonly list: FrameList
  readonly notes: ConversationNotes
  readonly cluster: Cluster
  readonly groups: Groups
  readonly factsOf: (frame: number) => FrameFacts
  /** Records that a Produce request with acks=0 has likely failed. */
  readonly markLost: (request: number) => void
  /** Records an occurrence. Those of one client with the same key are one finding; with `isShared`, those of all clients. */
  readonly report: (
    at: Pick<SeenFrame, 'session' | 'index'>,
    key: string,
    draft: () => Draft,
    isShared?: boolean,
  ) => true
}

export interface RuleHooks {
  /** The APIs for which `request` and `response` are called; by default all. */
  readonly apis?: readonly number[]
  readonly request?: (frame: SeenFrame) => void
  readonly response?: (frame: SeenFrame) => void
  /** A produced batch whose records can be read. */
  readonly batch?: (frame: SeenFrame, batch: OpenedBatch) => void
  /** An error code of a response. True if the rule explains it: later rules then do not see it. */
  readonly error?: (frame: SeenFrame, error: FrameError) => boolean
  /** The same for a connection that the broker has closed, at this time. */
  readonly close?: (session: Session, time: number) => boolean
  /** A connection has ended in any way, or never opened. */
  readonly end?: (session: Session) => void
}

/** Called once for each conversation. */
export type Rule = (context: RuleContext) => RuleHooks

/** A finding that later traffic cannot change. */
export const settled = (severity: FindingSeverity, what: string, advice: string, path?: string): Draft => ({
  path,
  judge: () => ({ severity, what, advice }),
})
