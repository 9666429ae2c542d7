/** Collects what the rules report, and lists it as findings with their effects. `incidents.ts` decides what belongs together. */
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { ClusterModel } from '../model/model.ts'
import { Sight } from '../model/sight.ts'
import { type FindingCode, hasCode } from './codes.ts'
import { inOrderOfTime, joinSteps, MAX_STEPS } from './evidence.ts'
import {
  type Finding,
  type FindingDraft,
  isDamage,
  nestFindings,
  type Occurrence,
  type Position,
  rankOf,
  type RuleResult,
} from './finding.ts'
import { IncidentFinder } from './incidents.ts'
import { type Candidate, toFinding } from './joined-finding.ts'

/**
 * Live connections are judged as they end, and those of a file after its last frame. So that both give the same findings,
 * what was reported for frames comes first, and then what was reported for ends, in the order of the connections.
 */
interface Entry {
  /** Of the first report in that order. */
  readonly draft: FindingDraft
  readonly ending: number
  frames: Position[]
  ends: { readonly ending: number; readonly position: Position }[]
}

export const NOT_ENDING = -1
const byEnding = (a: Pick<Entry, 'ending'>, b: Pick<Entry, 'ending'>): number => a.ending - b.ending

type Review = (sight: Sight) => Iterable<RuleResult>

const MAX_ENTRIES_PER_CODE = 10_000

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

  /** Occurrences with the same code and key are judged together. `ending` is the connection whose end is reported. */
  add(
    code: FindingCode,
    key: string,
    { connection, frame }: Occurrence,
    draft: () => FindingDraft,
    ending = NOT_ENDING,
  ): void {
    const entries = this.#byCode.get(code) ?? new Map<string, Entry>()
    this.#byCode.set(code, entries)
    const position = frame < 0 ? ~connection : frame
    let entry = entries.get(key)
    if (!entry && entries.size === MAX_ENTRIES_PER_CODE) {
      this.omitted = ++this.#omittedEntries
      return
    }
    if (!entry || ending < entry.ending) {
      entry = { frames: [], ends: [], ...entry, draft: draft(), ending }
      entries.set(key, entry)
    }
    if (ending === NOT_ENDING) entry.frames.push(position)
    else entry.ends.push({ ending, position })
  }

  dropBefore(first: number): void {
    for (const entries of this.#byCode.values())
      for (const [key, entry] of entries) {
        entry.frames = entry.frames.filter((frame) => frame >= first)
        entry.ends = entry.ends.filter(({ position }) => position >= first)
        if (entry.frames.length + entry.ends.length === 0) entries.delete(key)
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
    const traffic = { model: this.model, factsOf: this.factsOf }
    const finder = new IncidentFinder(traffic, (code, error) => this.fail(code, error))
    const all = [...this.#reviews.keys()].flatMap((code) => {
      try {
        const incidents = this.failures.has(code) ? [] : finder.find(code, this.#judge(code, sight))
        const findings = incidents.map((one) => toFinding(traffic, one, isWanted))
        finder.addCauses(incidents)
        return findings
      } catch (error) {
        this.fail(code, error)
        return []
      }
    })
    demoteEffects(all)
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
      .map(({ isWanted: _1, isAside: _2, seriousAdvice: _3, ...finding }) => ({
        ...finding,
        evidence: inOrderOfTime(this.model.list, finding.evidence),
      }))
  }

  #judge(code: FindingCode, sight: Sight): RuleResult[] {
    const judged = [...(this.#byCode.get(code)?.values() ?? [])].sort(byEnding).flatMap(({ draft, frames, ends }) => {
      const positions = frames.concat(ends.sort(byEnding).map(({ position }) => position))
      return judgeDraft(draft, positions, sight) ?? []
    })
    const found = [...judged, ...(this.#reviews.get(code)?.(sight) ?? [])]
    this.omitted += Math.max(0, found.length - MAX_ENTRIES_PER_CODE)
    return found.slice(0, MAX_ENTRIES_PER_CODE)
  }
}

function judgeDraft(draft: FindingDraft, frames: readonly Position[], sight: Sight): RuleResult | undefined {
  const { path, spanOf, judge } = draft
  const verdict = judge(frames, sight)
  return (
    verdict && {
      path,
      ...verdict,
      frames,
      series: spanOf && { spanOf, judge: (some) => judgeDraft(draft, some, sight) },
    }
  )
}

/** An effect passes its severity on to its cause. Its advice is for a cause that it does not have. */
function demoteEffects(all: readonly Candidate[]): void {
  for (const { finding, effects } of nestFindings(all))
    for (const effect of effects) {
      if (rankOf(effect) < rankOf(finding)) escalate(finding, effect)
      Object.assign(effect, { severity: 'info', advice: '' })
      finding.isAside = false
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
  if (isDamage({ outcome }) && outcome !== cause.outcome) {
    cause.what += ` ${what}`
    cause.advice = `${cause.advice} ${advice}`.trim()
    // The sentence also says what the records were before, which the effect's first step proves.
    const hasRoom = evidence.length > 1 && cause.evidence.length + 2 <= MAX_STEPS
    const added = hasRoom ? [evidence[0]!, { ...evidence.at(-1)!, text: what }] : [joinSteps(evidence, what)]
    cause.evidence = [...cause.evidence.slice(0, MAX_STEPS - added.length), ...added]
  } else if (cause.severity === 'info' && cause.evidence.length < MAX_STEPS)
    cause.evidence = [...cause.evidence, evidence[0]!]
  Object.assign(cause, { severity, outcome, advice: cause.advice || (cause.seriousAdvice ?? '') })
}
