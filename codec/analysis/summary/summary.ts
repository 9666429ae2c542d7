/** The summary of a whole conversation, as docs/json-output.md describes it. Programs depend on the names. */
import type { SkippedCounts } from '../../net/skipped.ts'
import { isFirst } from '../exchanges.ts'
import type { Finding, FindingOutcome, FindingSubject, Occurrence } from '../findings/finding.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { type Coverage, measureCoverage } from '../../conversation/coverage.ts'
import { listPartitions, type PartitionFigures } from './partition-table.ts'
import type { Inspection } from './inspection.ts'
import { Traffic, type TrafficTables } from './traffic.ts'

// The library publishes these types. They are written out, so that they do not publish those of the model with them.

export interface SummaryFinding {
  /** Holds only within one summary. */
  readonly id: string
  readonly code: string
  readonly severity: 'error' | 'warning' | 'info'
  readonly client: string
  /** `client`, and all others that show the same. */
  readonly clients: readonly string[]
  readonly count: number
  readonly subject: FindingSubject
  readonly outcome: FindingOutcome
  /** The `id` of the finding that explains this one. */
  readonly cause: string | null
  /** Null without times. */
  readonly start: number | null
  readonly end: number | null
  /** What happened, then the advice. */
  readonly message: string
  readonly advice: string
  /** As in JSON Lines. `n` is null for a truncated frame and for a connection without frames. */
  readonly frames: readonly { readonly stream: number; readonly n: number | null }[]
  readonly path: string | null
  /** Selects the first of the frames. */
  readonly filter: string | null
  /** One to four steps that prove it. */
  readonly evidence: readonly SummaryStep[]
}

export interface SummaryStep {
  readonly text: string
  /** `paths` are the fields that prove the step. */
  readonly frames: readonly { readonly stream: number; readonly n: number | null; readonly paths: readonly string[] }[]
  readonly events: readonly {
    readonly stream: number
    readonly kind: 'opened' | 'refused' | 'unanswered' | 'closed' | 'reset'
    readonly by: 'client' | 'broker'
    /** Null without times. */
    readonly time: number | null
  }[]
}

export interface SummaryGroup {
  /** The cluster id, only if the input has several. */
  readonly cluster?: string
  readonly group: string
  readonly protocol: string
  /** The number of older assignments that were dropped at the limit. */
  readonly omitted: number
  readonly assignments: readonly {
    readonly member: string
    readonly client: string
    readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[]
    readonly from: number
    /** Null if it lasts to the end of the input. */
    readonly to: number | null
  }[]
}

/** Times are in seconds. */
export interface Summary extends TrafficTables {
  readonly version: 1
  readonly duration: number | null
  readonly findings: readonly SummaryFinding[]
  readonly omittedFindings: number
  readonly partitions: readonly PartitionFigures[]
  readonly groups: readonly SummaryGroup[]
  readonly skipped: SkippedCounts
  readonly coverage: Coverage
}

const toSeconds = (micros: number): number => Math.round(micros) / 1e6

/** Call it when the inspection has consumed all frames. `only` limits it to the exchanges that begin with these frames. */
export function summarise(inspection: Inspection, only?: ReadonlySet<number>): Summary {
  const { list, model } = inspection
  inspection.settle()
  const traffic = new Traffic(inspection)
  for (let frame = list.first; frame < list.length; frame++)
    if (only?.has(frame) ?? isFirst(list, frame)) traffic.add(frame)
  const tables = traffic.tables()
  const topics = only && new Set(tables.topics.map(({ name }) => name))
  const groups = only && new Set([...only].flatMap((frame) => inspection.factsOf(frame)?.groups ?? []))
  const isWanted = only && (({ frame }: Occurrence) => frame >= 0 && (only.has(frame) || only.has(list.partner(frame))))
  return {
    version: 1,
    duration: list.hasTimes ? toSeconds(list.endTime) : null,
    findings: listFindings(list, inspection.findings.report(isWanted)),
    omittedFindings: inspection.findings.omitted,
    ...tables,
    partitions: listPartitions(model, topics),
    groups: model.groups
      .report(model.topics.nameOf)
      .filter(({ group }) => groups?.has(group) ?? true)
      .map((group) => ({
        ...group,
        assignments: group.assignments.map(({ member, client, topics, from, to }) => ({
          member,
          client,
          topics,
          from: toSeconds(from),
          to: to && toSeconds(to),
        })),
      })),
    skipped: list.skipped,
    coverage: measureCoverage(list, traffic.caveats()),
  }
}

function listFindings(list: FrameList, findings: readonly Finding[]): SummaryFinding[] {
  const numbers = new Map<number, number | null>(
    findings
      .flatMap(({ occurrences, evidence }) => [...occurrences, ...evidence.flatMap(({ frames }) => frames)])
      .map(({ frame }) => [frame, null]),
  )
  const counts = new Int32Array(list.connections.length)
  for (let frame = list.first; frame < list.length && numbers.size > 0; frame++) {
    const n = list.isComplete(frame) ? counts[list.connection(frame)]!++ : null
    if (numbers.has(frame)) numbers.set(frame, n)
  }
  return findings.map((finding) => {
    const {
      id,
      code,
      severity,
      what,
      advice,
      client,
      count,
      subject,
      outcome,
      cause,
      occurrences,
      path = null,
    } = finding
    const { connection, frame } = occurrences[0]!
    return {
      id,
      code,
      severity,
      message: `${what} ${advice}`.trim(),
      advice,
      client,
      clients: finding.clients,
      count,
      subject,
      start: list.hasTimes ? toSeconds(finding.start) : null,
      end: list.hasTimes ? toSeconds(finding.end) : null,
      outcome,
      cause,
      frames: occurrences.map((one) => ({ stream: one.connection, n: numbers.get(one.frame) ?? null })),
      path,
      filter: frame < 0 ? null : `connection:${String(connection)} id:${String(list.correlationId(frame))}`,
      evidence: finding.evidence.map(({ text, frames, events }) => ({
        text,
        frames: frames.map((one) => ({
          stream: list.connection(one.frame),
          n: numbers.get(one.frame) ?? null,
          paths: one.paths,
        })),
        events: events.map(({ connection: stream, kind, by, time }) => ({
          stream,
          kind,
          by,
          time: list.hasTimes ? toSeconds(time) : null,
        })),
      })),
    }
  })
}
