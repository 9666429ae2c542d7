/** Findings, and the log that merges their occurrences and puts effects under their cause. */
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Session } from '../model/parties.ts'
import { Sight } from '../model/sight.ts'
import { type FindingCode, hasCode } from './codes.ts'
import {
  type Claims,
  type EvidenceStep,
  inFrame,
  inOrderOfTime,
  MAX_STEPS,
  openingOf,
  resolveEvidence,
  step,
} from './evidence.ts'
import { Scope, type Target } from './scope.ts'

export const FINDING_SEVERITIES = ['error', 'warning', 'info'] as const
export type FindingSeverity = (typeof FINDING_SEVERITIES)[number]

/** `failed` is a failure that no later success repairs; `open` is a wait that the input cuts short. */
export type FindingOutcome = 'lost' | 'duplicated' | 'failed' | 'delayed' | 'open' | 'inefficient' | 'recovered'

export interface FindingSubject {
  readonly kind: 'client' | 'broker' | 'partition' | 'topic' | 'group' | 'transaction'
  readonly name: string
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
  /** Whether another finding is an effect of this one: of a kind that it can cause, in its scope, and at its time. */
  readonly explains?: (other: ScopedFinding, self: ScopedFinding) => boolean
}

/** The index of a frame; or `~index` of a connection, which is negative, for an occurrence without a frame. */
type Position = number

export const positionOf = ({ connection }: Session): Position => ~connection.index

type Review = (sight: Sight) => Iterable<RuleResult>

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
  readonly code: FindingCode
  /** The id of the finding that explains it. Such an effect is only info; its cause is at least as severe as it was. */
  readonly cause: string | null
  /** The client id, or the host of a client without one. */
  readonly client: string
  readonly count: number
  /** The first `MAX_LISTED_OCCURRENCES`. */
  readonly occurrences: readonly Occurrence[]
  /** The field that proves it, in the frame of the first occurrence. */
  readonly path: string | undefined
}

/** A finding as `explains` sees it. */
export interface ScopedFinding extends Finding {
  /** The connection of its first occurrence. */
  readonly session: Session
  readonly scope: Scope
}

/** Made at the first occurrence of a finding. */
export interface FindingDraft {
  readonly path?: string | undefined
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
  readonly path?: string | undefined
}

interface Entry extends FindingDraft {
  frames: FrameIndex[]
}

type Candidate = { -readonly [Key in keyof ScopedFinding]: ScopedFinding[Key] } & {
  readonly explains: FindingVerdict['explains']
  readonly seriousAdvice: string | undefined
  isAside: boolean
  readonly isWanted: boolean
}

const MAX_ENTRIES_PER_CODE = 10_000
const MAX_LISTED_OCCURRENCES = 20
/** Each possible cause is compared with all findings. */
const MAX_CAUSES_PER_CODE = 200

const rankOf = ({ severity }: Pick<Finding, 'severity'>): number => FINDING_SEVERITIES.indexOf(severity)

export class FindingLog {
  /** The number of occurrences that were dropped at the limit of different findings. */
  omitted = 0
  #omittedEntries = 0
  readonly #byCode = new Map<FindingCode, Map<string, Entry>>()
  readonly #reviews = new Map<FindingCode, Review | undefined>()
  /** What rules have thrown. Each of them has lost its findings. */
  readonly failures = new Map<FindingCode, unknown>()

  constructor(
    private readonly model: ClusterModel,
    private readonly factsOf: (frame: number) => FrameFacts | undefined,
  ) {}

  /** A rule that throws costs only its own findings. The coverage says so. */
  fail(code: FindingCode, error: unknown): void {
    if (this.failures.has(code)) return
    this.failures.set(code, error)
    this.model.list.addCaveat('failed-rule')
  }

  /** A code can explain only those that are registered after it. */
  register(code: FindingCode, review: Review | undefined): void {
    this.#reviews.set(code, review)
  }

  /** Occurrences with the same code and key are one finding. */
  add(code: FindingCode, key: string, { connection, frame }: Occurrence, draft: () => FindingDraft): void {
    const entries = this.#byCode.get(code) ?? new Map<string, Entry>()
    this.#byCode.set(code, entries)
    const position = frame < 0 ? ~connection : frame
    const entry = entries.get(key)
    if (entry) entry.frames.push(position)
    else if (entries.size === MAX_ENTRIES_PER_CODE) this.omitted = ++this.#omittedEntries
    else entries.set(key, { ...draft(), frames: [position] })
  }

  dropBefore(first: number): void {
    for (const entries of this.#byCode.values())
      for (const [key, entry] of entries) {
        entry.frames = entry.frames.filter((frame) => frame >= first)
        if (entry.frames.length === 0) entries.delete(key)
      }
  }

  /**
   * Returns the findings, sorted by severity and then by time; inefficient habits come after incidents. Habits and info
   * are in the order of the rules, followed by what has recovered, by asides and by effects. Only occurrences that pass
   * `isWanted` are counted, but the verdict considers all.
   */
  report(isWanted?: (occurrence: Occurrence) => boolean): Finding[] {
    this.omitted = this.#omittedEntries
    const sight = new Sight(this.model)
    const byCode = [...this.#reviews.keys()].map((code) => {
      try {
        return this.failures.has(code) ? [] : this.#find(code, sight, isWanted)
      } catch (error) {
        this.fail(code, error)
        return []
      }
    })
    this.#linkEffects(byCode)
    const all = byCode.flat()
    const causes = new Set(all.flatMap((one) => (one.isWanted ? (one.cause ?? []) : [])))
    const codes = [...this.#reviews.keys()]
    const weight = ({ severity, outcome, code }: Finding): number =>
      outcome === 'inefficient' || (severity === 'info' && outcome !== 'recovered') ? codes.indexOf(code) : 0
    return all
      .filter((one) => one.isWanted || causes.has(one.id))
      .sort(
        (a, b) =>
          rankOf(a) - rankOf(b) ||
          sectionOf(a) - sectionOf(b) ||
          Number(isPastWait(a)) - Number(isPastWait(b)) ||
          (a.cause === null ? weight(a) - weight(b) : 0) ||
          a.start - b.start,
      )
      .map(({ explains: _1, session: _2, scope: _3, isWanted: _4, isAside: _5, seriousAdvice: _6, ...finding }) => ({
        ...finding,
        evidence: inOrderOfTime(this.model.list, finding.evidence),
      }))
  }

  #find(code: FindingCode, sight: Sight, isWanted?: (one: Occurrence) => boolean): Candidate[] {
    const judged = [...(this.#byCode.get(code)?.values() ?? [])].flatMap(({ frames, path, judge }) => {
      const verdict = judge(frames, sight)
      return verdict ? { ...verdict, frames, path } : []
    })
    const found = [...judged, ...(this.#reviews.get(code)?.(sight) ?? [])]
    this.omitted += Math.max(0, found.length - MAX_ENTRIES_PER_CODE)
    return found
      .slice(0, MAX_ENTRIES_PER_CODE)
      .flatMap((one, i) => this.#complete(code, `${code}-${i + 1}`, one, isWanted) ?? [])
  }

  /** Links each finding to the first one that explains it. The effects of an effect are linked to the root cause. */
  #linkEffects(byCode: readonly (readonly Candidate[])[]): void {
    const roots = new Map<Candidate, Candidate>()
    for (const [i, candidates] of byCode.entries()) {
      const causes = candidates.filter(({ explains }) => explains).slice(0, MAX_CAUSES_PER_CODE)
      const later = causes.length === 0 ? [] : byCode.slice(i + 1).flat()
      for (const cause of causes) {
        const root = roots.get(cause) ?? cause
        for (const effect of later) {
          if (effect.cause !== null || !this.#explains(cause, effect)) continue
          if (rankOf(effect) < rankOf(root)) escalate(root, effect)
          // The advice of an effect is for a cause that it does not have.
          Object.assign(effect, { cause: root.id, severity: 'info', advice: '' })
          roots.set(effect, root)
          root.isAside = false
        }
      }
    }
  }

  #explains(cause: Candidate, effect: Candidate): boolean {
    try {
      return cause.explains!(effect, cause)
    } catch (error) {
      this.fail(cause.code, error)
      return false
    }
  }

  #complete(
    code: FindingCode,
    id: string,
    found: RuleResult,
    isWanted?: (one: Occurrence) => boolean,
  ): Candidate | undefined {
    const { list, parties } = this.model
    const locate = (position: number): Occurrence =>
      position < 0 ? { connection: ~position, frame: -1 } : { connection: list.connection(position), frame: position }
    const timeOf = (position: number): number =>
      position < 0 ? (list.connections[~position]!.time ?? 0) : list.time(position)
    const frames =
      list.first === 0 ? found.frames : found.frames.filter((position) => position < 0 || position >= list.first)
    if (frames.length === 0) return undefined
    const wanted = isWanted ? frames.filter((position) => isWanted(locate(position))) : frames
    const session = parties.sessionOf(locate(frames[0]!).connection)
    const { severity, outcome, what, advice, error, explains, client = session.client } = found
    const evidence = resolveEvidence(list, found.evidence)
    const fallback = step('What the bytes show', what, frames[0]! < 0 ? openingOf(session) : inFrame(frames[0]!))
    const shown = wanted.length > 0 ? wanted : frames
    return {
      id,
      code,
      cause: null,
      severity,
      outcome,
      what,
      advice,
      // Live traffic can have dropped the frames of all steps.
      evidence: evidence.length > 0 ? evidence : resolveEvidence(list, [fallback]),
      error,
      client,
      subject: found.subject ?? { kind: 'client', name: client },
      start: found.start ?? frames.reduce((min, position) => Math.min(min, timeOf(position)), Infinity),
      end: found.end ?? frames.reduce((max, position) => Math.max(max, timeOf(position)), -Infinity),
      count: shown.length === found.frames.length ? (found.count ?? shown.length) : shown.length,
      occurrences: shown.slice(0, MAX_LISTED_OCCURRENCES).map(locate),
      path: found.path,
      explains,
      seriousAdvice: found.seriousAdvice,
      session,
      scope: new Scope(this.model, this.factsOf, session.party, frames, found.targets),
      isAside: found.isAside === true,
      isWanted: wanted.length > 0,
    }
  }
}

/** The order of the findings of one severity. */
function sectionOf({ cause, isAside, outcome, severity }: Candidate): number {
  if (cause !== null) return 3
  if (isAside) return 2
  return Number(outcome === (severity === 'info' ? 'recovered' : 'inefficient'))
}

/** A busy cluster has these beside any incident, so they come after the others. */
const isPastWait = (finding: Finding): boolean =>
  finding.outcome === 'delayed' && hasCode(finding, 'slow-broker', 'slow-replication', 'slow-request')

/**
 * Raises a cause to the severity of its effect. Lost or duplicated records are added to its text, so that they do not
 * hide among the effects. A cause that is harmless by itself gets the step that shows the harm.
 */
function escalate(cause: Candidate, { severity, outcome, what, advice, evidence }: Finding): void {
  const isDamage = outcome === 'lost' || outcome === 'duplicated'
  if (isDamage && outcome !== cause.outcome) {
    cause.what += ` ${what}`
    cause.advice = `${cause.advice} ${advice}`.trim()
    cause.evidence = [...cause.evidence.slice(0, MAX_STEPS - 1), { ...evidence.at(-1)!, text: what }]
  } else if (cause.severity === 'info' && cause.evidence.length < MAX_STEPS)
    cause.evidence = [...cause.evidence, evidence[0]!]
  Object.assign(cause, { severity, outcome, advice: cause.advice || (cause.seriousAdvice ?? '') })
}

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
