/**
 * Decides what an incident is. Rules report symptoms: what one client shows, at most on one topic. For each code in turn:
 *
 *     symptoms --> episodes --> a cause for each --> episodes with one cause, judged together --> joined if alike
 *
 * Symptoms that are alike join if they have the same cause. Without a cause, they must also be near in time, and not be
 * known to have different origins. `joined-finding.ts` words the result.
 */
import { groupBy, maxBy } from '../../bytes/lists.ts'
import type { FindingCode } from './codes.ts'
import { sharedTime, splitAtPauses } from './episodes.ts'
import type { Position, RuleResult } from './finding.ts'
import { type Symptom, toSymptom, type Traffic } from './symptom.ts'

export interface Incident {
  readonly id: string
  /** The id of the incident at the root of its causes. */
  readonly cause: string | null
  /** In the order of their numbers. */
  readonly symptoms: readonly Symptom[]
}

interface Cause {
  readonly symptom: Symptom
  readonly root: string
}

/** Clients notice one incident at different times, as their buffers and backoffs run out. */
const MAX_GAP_MICROS = 15e6
/** Between the causes of one code and the episodes of another. */
const MAX_COMPARISONS = 2e6

export const idOf = ({ code, number }: Symptom): string => `${code}-${number}`

export class IncidentFinder {
  /** For each code so far. */
  readonly #causes: Cause[][] = []

  constructor(
    private readonly traffic: Traffic,
    private readonly onThrow: (code: FindingCode, error: unknown) => void,
  ) {}

  /** Only the results of earlier calls can explain these. */
  find(code: FindingCode, results: readonly RuleResult[]): Incident[] {
    const series = results
      .flatMap((result, i) => toSymptom(this.traffic, code, result, i + 1) ?? [])
      .map((whole) => ({ whole, episodes: this.#listEpisodes(whole) }))
    const limit = MAX_COMPARISONS / series.reduce((sum, { episodes }) => sum + episodes.length, 1)
    const causes = this.#causes.map((all) => all.slice(0, Math.ceil(limit)))
    let lastNumber = results.length
    const symptoms = series.flatMap(({ whole, episodes }) =>
      this.#splitByCause(whole, episodes, causes).map((one, i) =>
        Object.assign(one, { number: i === 0 ? whole.number : ++lastNumber }),
      ),
    )
    shareCauses(symptoms)
    return joinAlike(symptoms)
      .map((all) => all.sort((a, b) => a.number - b.number))
      .sort((a, b) => a[0]!.number - b[0]!.number)
      .map((all) => ({ id: idOf(all[0]!), cause: all[0]!.cause, symptoms: all }))
  }

  /** Lets these incidents explain the results of later calls. */
  addCauses(incidents: readonly Incident[]): void {
    const causes = incidents.flatMap(({ id, cause, symptoms }) =>
      symptoms.flatMap((symptom) => (symptom.result.explains ? { symptom, root: cause ?? id } : [])),
    )

    if (causes.length > 0) this.#causes.push(causes)
  }

  #listEpisodes({ frames, result: { series } }: Symptom): (readonly Position[])[] {
    return series && this.#causes.length > 0 ? splitAtPauses(frames, series.spanOf) : [frames]
  }

  /** Episodes with the same cause, or with none, stay together: a failure that keeps returning is judged as a whole. */
  #splitByCause(whole: Symptom, episodes: readonly (readonly Position[])[], causes: readonly Cause[][]): Symptom[] {
    const narrow = (frames: readonly Position[]): Symptom | undefined => {
      if (frames.length === whole.frames.length) return whole
      const result = whole.result.series!.judge(frames)
      return result && toSymptom(this.traffic, whole.code, result)
    }

    return [...Map.groupBy(episodes, (frames) => this.#findCause(narrow(frames), causes))].flatMap(([cause, own]) => {
      const symptom = own.length === episodes.length ? whole : narrow(own.flat())
      return symptom ? Object.assign(symptom, { cause }) : []
    })
  }

  /** Of the first code that explains it: the cause that shares most time with it, or else is nearest. */
  #findCause(effect: Symptom | undefined, causes: readonly Cause[][]): string | null {
    if (!effect) return null
    for (const ofCode of causes) {
      const possible = ofCode.filter(({ symptom }) => this.#explains(symptom, effect))
      // The rest of a series, which has no cause, can span the episodes that have one.
      const caused = possible.filter(({ symptom }) => symptom.cause !== null)
      if (possible.length > 0)
        return maxBy(caused.length > 0 ? caused : possible, ({ symptom }) => sharedTime(symptom, effect)).root
    }
    return null
  }

  #explains(cause: Symptom, effect: Symptom): boolean {
    try {
      return cause.result.explains!(effect, cause)
    } catch (error) {
      this.onThrow(cause.code, error)
      return false
    }
  }
}

/** A cause can fit the part of an event that one client sees, and not the whole. */
function shareCauses(symptoms: readonly Symptom[]): void {
  const shared = symptoms.filter(({ result }) => result.alike?.hasOneCause)
  for (const event of groupBy(shared, ({ result }) => result.alike!.kind).flatMap(splitUnrelated)) {
    const { cause } = maxBy(event, ({ start, end }) => end - start)
    for (const one of event) Object.assign(one, { cause })
  }
}

function joinAlike(symptoms: readonly Symptom[]): Symptom[][] {
  const kindOf = (one: Symptom): unknown =>
    one.result.alike ? `${one.cause ?? ''} ${one.result.alike.kind ?? ''}` : one
  return groupBy(symptoms, kindOf).flatMap((all) =>
    all.length === 1 || all[0]!.cause !== null ? [all] : splitUnrelated(all),
  )
}

const splitUnrelated = (all: readonly Symptom[]): Symptom[][] =>
  splitByTime(all).flatMap(splitByOrigin).flatMap(splitByTime)

const splitByTime = (all: readonly Symptom[]): Symptom[][] =>
  splitAtPauses(all, (one) => one.result.alike!.span ?? one, all[0]!.result.alike!.maxGap ?? MAX_GAP_MICROS)

/** A symptom of unknown origin goes with the origin that began nearest to it. */
function splitByOrigin(all: readonly Symptom[]): Symptom[][] {
  const originOf = ({ result }: Symptom): unknown => result.alike!.origin
  const known = groupBy(
    all.filter((one) => originOf(one) !== undefined),
    originOf,
  )
  if (known.length === 0) return [[...all]]
  for (const one of all)
    if (originOf(one) === undefined) maxBy(known, ([first]) => -Math.abs(first!.start - one.start)).push(one)
  return known
}
