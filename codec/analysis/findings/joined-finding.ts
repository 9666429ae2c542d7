/** Words an incident as one finding: what holds for all its symptoms, and the worst of them as the example. */
import { compareNames, groupBy, maxBy, sumOf, unique } from '../../bytes/lists.ts'
import { formatCount, formatNames } from '../../bytes/quantities.ts'
import { spanOfAll } from './episodes.ts'
import { type EvidenceStep, inFrame, openingOf, resolveEvidence, step } from './evidence.ts'
import { type Finding, isDamage, type Occurrence, type Position, rankOf } from './finding.ts'
import { idOf, type Incident } from './incidents.ts'
import { locate, type Symptom, toSymptom, type Traffic } from './symptom.ts'

/** A finding that its effects can still raise. */
export type Candidate = { -readonly [Key in keyof Finding]: Finding[Key] } & {
  readonly seriousAdvice: string | undefined
  isAside: boolean
  readonly isWanted: boolean
}

const MAX_LISTED_OCCURRENCES = 20

/** `a`, `a and b`, or `5 topics (a, b, c and 2 more)`. */
export function formatSeveral(names: readonly string[], noun: string): string {
  const all = unique(names).sort(compareNames)
  return all.length <= 2 ? all.join(' and ') : `${formatCount(all.length, noun)} (${formatNames(all)})`
}

/** Only occurrences that pass `isWanted` are counted and shown, but the verdict considers all. */
export function toFinding(traffic: Traffic, incident: Incident, isWanted?: (one: Occurrence) => boolean): Candidate {
  const { model } = traffic
  const { id, cause, symptoms } = incident
  const merged = merge(traffic, symptoms)
  const example = findWorst(merged)
  const { code, severity, outcome, advice, error, client, subject, result } = example
  const passes = (position: Position): boolean => isWanted?.(locate(model, position)) ?? true
  // The evidence of merged symptoms is that of one of them, which a filter may leave out.
  const isPartlyWanted = symptoms.some(({ frames }) => !frames.some(passes))
  const match = (isPartlyWanted ? symptoms : [example, ...symptoms]).find(({ frames }) => frames.some(passes))
  const shown = match ?? example
  const all = symptoms.length === 1 ? shown.frames : unique([shown, ...symptoms].flatMap(({ frames }) => frames))
  const frames = isWanted && match ? all.filter(passes) : all
  const count = sumOf(merged, countOccurrences)
  return {
    id,
    code,
    cause,
    severity,
    outcome,
    advice,
    error,
    client,
    subject,
    joinedIds: symptoms.slice(1).map(idOf),
    what: merged.length === 1 ? result.what : describeJoined(incident, example, count),
    evidence: proveSymptom(traffic, shown),
    clients: listClients(traffic, symptoms, all),
    ...spanOfAll(symptoms),
    count: frames.length === all.length ? count : Math.min(count, frames.length),
    occurrences: frames.slice(0, MAX_LISTED_OCCURRENCES).map((position) => locate(model, position)),
    path: shown.result.path,
    seriousAdvice: result.seriousAdvice,
    isAside: merged.every((one) => one.result.isAside),
    isWanted: match !== undefined,
  }
}

const countOccurrences = ({ frames, result }: Symptom): number =>
  frames.length === result.frames.length ? (result.count ?? frames.length) : frames.length

/** Lets the rule word several symptoms as one: those of each client, or all if it has no sentence for several clients. */
function merge(traffic: Traffic, symptoms: readonly Symptom[]): readonly Symptom[] {
  const {
    code,
    result: { alike, merge: mergeResults },
  } = symptoms[0]!
  if (!mergeResults) return symptoms
  return groupBy(symptoms, ({ session }) => alike?.sentence && session.party).map((own) => {
    const merged = own.length > 1 ? toSymptom(traffic, code, mergeResults(own.map(({ result }) => result))) : undefined
    return merged ?? findWorst(own)
  })
}

function findWorst(symptoms: readonly Symptom[]): Symptom {
  const { severity } = maxBy(symptoms, (one) => -rankOf(one))
  return maxBy(
    symptoms.filter((one) => one.severity === severity),
    ({ start, end, result }) => result.alike?.weight ?? end - start,
  )
}

/** An effect is one line, unless records were lost or duplicated. */
function describeJoined({ symptoms, cause }: Incident, example: Symptom, count: number): string {
  const {
    subject,
    result: { alike, what },
  } = example
  const common = alike!.sentence!({
    clients: formatSeveral(
      symptoms.map(({ client }) => client),
      'client',
    ),
    subjects: formatSeveral(
      symptoms.map((one) => one.subject.name),
      subject.kind,
    ),
    count,
  })
  const beginsWithName = [example.client, subject.name].some((name) => what.startsWith(name))
  return cause === null || isDamage(example) ? `${common} For example${beginsWithName ? ',' : ':'} ${what}` : common
}

/** Live traffic can have dropped the frames of all steps. */
function proveSymptom({ model: { list } }: Traffic, { result, frames, session }: Symptom): EvidenceStep[] {
  const evidence = resolveEvidence(list, result.evidence)
  const proof = frames[0]! < 0 ? openingOf(session) : inFrame(frames[0]!)
  return evidence.length > 0 ? evidence : resolveEvidence(list, [step('What the bytes show', result.what, proof)])
}

function listClients(
  { model: { list, parties } }: Traffic,
  symptoms: readonly Symptom[],
  frames: readonly Position[],
): string[] {
  const connections = new Set<number>()
  // A rule that names the client can take its proof from the frames of others.
  if (symptoms[0]!.result.client === undefined)
    for (const frame of frames) if (frame >= 0) connections.add(list.connection(frame))
  const names = [
    ...symptoms.map(({ client }) => client),
    ...[...connections].map((index) => parties.sessionOf(index).party.id),
  ]
  return unique(names).filter(Boolean).sort(compareNames)
}
