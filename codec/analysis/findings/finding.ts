/** What rules report, and the findings that the log makes of it. */
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { Session } from '../model/parties.ts'
import type { Sight } from '../model/sight.ts'
import type { FindingCode } from './codes.ts'
import type { Claims, EvidenceStep } from './evidence.ts'
import type { Scope, Target } from './scope.ts'
import type { Span } from './episodes.ts'

export const FINDING_SEVERITIES = ['error', 'warning', 'info'] as const
export type FindingSeverity = (typeof FINDING_SEVERITIES)[number]

/** `failed` is a failure that no later success repairs; `open` is a wait that the input cuts short. */
export type FindingOutcome = 'lost' | 'duplicated' | 'failed' | 'delayed' | 'open' | 'inefficient' | 'recovered'

export interface FindingSubject {
  readonly kind: 'client' | 'broker' | 'partition' | 'topic' | 'group' | 'transaction'
  readonly name: string
}

/** The names are ready for a sentence: `shop`, or `5 clients (a, b, c and 2 more)`. */
interface Joined {
  readonly clients: string
  readonly subjects: string
  readonly count: number
}

/** The facts by which `incidents.ts` decides whether results of one rule are one incident. */
export interface Likeness {
  /** Only results of one kind join. */
  readonly kind?: string
  /** Where the fault lies, such as a group or a transaction; undefined if that is unknown. */
  readonly origin?: unknown
  /** The time that is compared, if not that of the result, and the longest gap to the next: by default 15 s. */
  readonly span?: Span
  readonly maxGap?: Micros
  /** Whether results that join show one event, as waits behind a transaction do. All then get the cause of the longest. */
  readonly hasOneCause?: boolean
  /** Of equally severe results, the heaviest is the example. By default that is the longest. */
  readonly weight?: number
  /** What is true of all results of this kind. Only a result whose `merge` can word several clients needs none. */
  readonly sentence?: (joined: Joined) => string
}

/** Times are in microseconds. Subject, start and end default to the client and to the times of the occurrences. */
export interface FindingVerdict {
  readonly severity: FindingSeverity
  readonly outcome: FindingOutcome
  /** What happened, and to which client. */
  readonly what: string
  /** What to change; empty if nothing. */
  readonly advice: string
  /** The steps that prove what it says. */
  readonly evidence: Claims
  /** Replaces an empty `advice` if an effect raises the finding to a warning or an error. */
  readonly seriousAdvice?: string
  readonly subject?: FindingSubject
  readonly start?: Micros
  readonly end?: Micros
  /** The error code that it is about. */
  readonly error?: number | undefined
  /** The partitions or topics that it is about, if not all that its frames name. */
  readonly targets?: readonly Target[] | undefined
  /** An oddity rather than an incident. Unless it has effects, it comes last among the findings of its severity. */
  readonly isAside?: boolean | undefined
  /** Without it, this stays a finding of its own. */
  readonly alike?: Likeness | undefined
  /** The field that proves it, in the frame of the first occurrence. */
  readonly path?: string | undefined
  /** Whether another finding is an effect of this one: of a kind that it can cause, in its scope, and at its time. */
  readonly explains?: (other: ScopedFinding, self: ScopedFinding) => boolean
}

/** The index of a frame; or `~index` of a connection, which is negative, for an occurrence without a frame. */
export type Position = number

export const positionOf = ({ connection }: Session): Position => ~connection.index

export interface Occurrence {
  readonly connection: number
  /** -1 if the connection has no frame. */
  readonly frame: FrameIndex
}

type Reported = 'severity' | 'outcome' | 'what' | 'advice' | 'subject' | 'start' | 'end'

export interface Finding extends Required<Pick<FindingVerdict, Reported>> {
  /** One to four steps, in the order of time. */
  readonly evidence: readonly EvidenceStep[]
  readonly error: number | undefined
  /** The code and a number. */
  readonly id: string
  /** The ids that its other symptoms would have by themselves. */
  readonly joinedIds: readonly string[]
  readonly code: FindingCode
  /** The id of the finding that explains it. Such an effect is only info; its cause is at least as severe as it was. */
  readonly cause: string | null
  /** The client id, or the host of a client without one. */
  readonly client: string
  /** That client, and all others that show the same. */
  readonly clients: readonly string[]
  readonly count: number
  /** The first few. */
  readonly occurrences: readonly Occurrence[]
  /** The field that proves it, in the frame of the first occurrence. */
  readonly path: string | undefined
}

/** A finding as `explains` sees it. */
export interface ScopedFinding extends Pick<
  Finding,
  Exclude<Reported, 'what'> | 'code' | 'error' | 'client' | 'cause'
> {
  /** The connection of its first occurrence. */
  readonly session: Session
  readonly scope: Scope
}

/** Made at the first occurrence of a finding. */
export interface FindingDraft {
  readonly path?: string | undefined
  /** The time of an occurrence. With it, `judge` is also called for the frames of single episodes. */
  readonly spanOf?: (frame: Position) => Span
  /** Called for each report, because later traffic can change the verdict. Undefined if it is not worth reporting. */
  readonly judge: (frames: readonly Position[], sight: Sight) => FindingVerdict | undefined
}

/** A finding that a rule has read from the model. */
export interface RuleResult extends FindingVerdict {
  readonly frames: readonly Position[]
  /** The number of occurrences, if `frames` is only a sample. */
  readonly count?: number
  /** By default the client of the first frame. */
  readonly client?: string
  /** Set if its episodes can have different causes. `judge` gets the frames of some of them. */
  readonly series?:
    | {
        readonly spanOf: (frame: Position) => Span
        readonly judge: (frames: readonly Position[]) => RuleResult | undefined
      }
    | undefined
  /** Words several results of one incident as one. See `describeEach`. */
  readonly merge?: (results: readonly RuleResult[]) => RuleResult
}

export const rankOf = ({ severity }: Pick<Finding, 'severity'>): number => FINDING_SEVERITIES.indexOf(severity)

export const isDamage = ({ outcome }: Pick<Finding, 'outcome'>): boolean =>
  outcome === 'lost' || outcome === 'duplicated'

/** The findings without a cause, each with its effects. */
export function nestFindings<One extends Pick<Finding, 'id' | 'cause'>>(
  findings: readonly One[],
): { finding: One; effects: One[] }[] {
  const nested = new Map(
    findings.flatMap((finding) => (finding.cause === null ? [[finding.id, { finding, effects: [] as One[] }]] : [])),
  )
  for (const effect of findings) if (effect.cause !== null) nested.get(effect.cause)?.effects.push(effect)
  return [...nested.values()]
}
