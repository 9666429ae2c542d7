/** The summary of a whole conversation, as docs/json-output.md describes it. Programs depend on the names. */
import type { SkippedCounts } from '../../net/skipped.ts'
import { isFirst } from '../exchanges.ts'
import type { Finding } from '../findings/finding-log.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { type Coverage, measureCoverage } from '../../conversation/coverage.ts'
import type { GroupHistory } from '../model/groups.ts'
import type { Assignment } from '../model/members.ts'
import { listPartitions, type PartitionFigures } from './partition-table.ts'
import type { Inspection } from './inspection.ts'
import { Traffic, type TrafficTables } from './traffic.ts'

export interface SummaryFinding extends Pick<
  Finding,
  'id' | 'code' | 'severity' | 'client' | 'count' | 'subject' | 'outcome' | 'cause'
> {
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
}

/** Times are in seconds. */
export interface Summary extends TrafficTables {
  readonly version: 1
  readonly duration: number | null
  readonly findings: readonly SummaryFinding[]
  readonly omittedFindings: number
  readonly partitions: readonly PartitionFigures[]
  readonly groups: readonly (Omit<GroupHistory, 'assignments'> & {
    readonly assignments: Omit<Assignment, 'frame'>[]
  })[]
  readonly skipped: SkippedCounts
  readonly coverage: Coverage
}

const toSeconds = (micros: number): number => Math.round(micros) / 1e6

/** Call it when the inspection has consumed all frames. */
export function summarise(inspection: Inspection): Summary {
  const { list, model } = inspection
  inspection.settle()
  const traffic = new Traffic(inspection)
  for (let frame = list.first; frame < list.length; frame++) if (isFirst(list, frame)) traffic.add(frame)
  return {
    version: 1,
    duration: list.hasTimes ? toSeconds(list.endTime) : null,
    findings: listFindings(list, inspection.findings.report()),
    omittedFindings: inspection.findings.omitted,
    ...traffic.tables(),
    partitions: listPartitions(model),
    groups: model.groups.report(model.topics.nameOf).map((group) => ({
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
    coverage: measureCoverage(list),
  }
}

function listFindings(list: FrameList, findings: readonly Finding[]): SummaryFinding[] {
  const numbers = new Map<number, number | null>(
    findings.flatMap(({ occurrences }) => occurrences.map(({ frame }) => [frame, null] as const)),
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
      count,
      subject,
      start: list.hasTimes ? toSeconds(finding.start) : null,
      end: list.hasTimes ? toSeconds(finding.end) : null,
      outcome,
      cause,
      frames: occurrences.map((one) => ({ stream: one.connection, n: numbers.get(one.frame) ?? null })),
      path,
      filter: frame < 0 ? null : `connection:${String(connection)} id:${String(list.correlationId(frame))}`,
    }
  })
}
