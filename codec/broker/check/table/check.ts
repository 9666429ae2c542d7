/** A row of the table of expectations. */
import type { Fault } from '../outcomes.ts'
import type { Session } from '../session.ts'
import type { TopicClient } from '../topic-client.ts'

/** What a check works with. */
export interface Probe {
  readonly session: Session
  readonly topic: TopicClient
  /** The checks so far that found nothing which breaks a client. */
  readonly passed: ReadonlyMap<string, Check>
  /** A topic that does not exist. */
  readonly missingTopic: string
  readonly group: string
  /** Runs a passed check again in another version. */
  readonly repeat: (check: Check, version: number) => Promise<Fault | undefined>
}

export interface Check {
  readonly id: string
  readonly expected: string
  /** The checks that must have passed. */
  readonly after?: readonly string[]
  /** In place of `after`, if the run writes. */
  readonly afterWrites?: readonly string[]
  /** Checks whose failure it would only repeat. */
  readonly unless?: readonly string[]
  /** Writes need a topic too. */
  readonly needs?: 'topic' | 'writes'
  /** The API in whose other versions `versions` repeats it. */
  readonly api?: string
  /** Set if no client breaks when it fails. */
  readonly isMild?: boolean
  /** Throws Fault or Skip. Without a version, it uses the newest. */
  readonly run: (probe: Probe, version?: number) => Promise<void>
}
