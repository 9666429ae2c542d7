/** A row of the table of expectations. */
import type { Coordinators } from '../coordinators.ts'
import type { GroupMember } from '../group-member.ts'
import type { Fault } from '../outcomes.ts'
import type { Session } from '../session.ts'
import type { TopicClient } from '../topic-client.ts'

/** What a check works with. */
export interface Probe {
  readonly session: Session
  readonly topic: TopicClient
  readonly coordinators: Coordinators
  /** The checks so far on which later ones can rely: they ran to their end, or their failure is allowed. */
  readonly usable: ReadonlyMap<string, Check>
  /** The ids of those that found nothing, side issues apart. */
  readonly passed: ReadonlySet<string>
  /** The faults that are reported so far, by check. */
  readonly faults: ReadonlyMap<string, readonly Fault[]>
  /** The name of a topic, a group or a user that does not exist. */
  readonly madeUpName: string
  /** The member that checks with `keepsMember` pass on, since a new group can take three seconds. */
  member?: GroupMember | undefined
  /** Runs a check again, and returns its first fault that is not reported yet. */
  readonly repeat: (check: Check, version: number) => Promise<Fault | undefined>
}

export interface Check {
  readonly id: string
  readonly expected: string
  /** The checks that must be usable. */
  readonly after?: readonly string[]
  /** Checks without which it does less. `--only` runs them too. */
  readonly uses?: readonly string[]
  /** Checks whose failure it would only repeat. */
  readonly unless?: readonly string[]
  /** For a check that must run early: later checks that explain a mistake in the same API better. */
  readonly yieldsTo?: readonly string[]
  /** Writes need a topic too. */
  readonly needs?: 'topic' | 'writes'
  /** The API in whose other versions `versions` repeats it. */
  readonly api?: string
  /** Set if no client breaks when it fails. */
  readonly isMild?: boolean
  readonly keepsMember?: boolean
  /** Throws Fault or Skip, or passes faults to `session.warn` and goes on. Without a version, it uses the newest. */
  readonly run: (probe: Probe, version?: number) => Promise<void>
}

/** A row that sends nothing. It has the faults of one kind that were met in any response. */
export interface Collector {
  readonly id: string
  readonly expected: string
  readonly collects: 'surplus' | 'objections'
}
