/** The summary of a whole conversation, as docs/json-output.md describes it. Programs depend on the names. */
import type { SkippedCounts } from '../../net/skipped.ts'
import { isFirst } from '../exchanges.ts'
import type { Finding } from '../findings/finding-log.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { type Coverage, measureCoverage } from '../../conversation/coverage.ts'
import type { Assignment, GroupHistory } from './groups.ts'
import type { Inspection } from './inspection.ts'
import { Traffic, type TrafficTables } from './traffic.ts'

export interface SummaryFinding extends Pick<Finding, 'code' | 'severity' | 'client' | 'count'> {
  readonly message: string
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
  readonly groups: readonly (Omit<GroupHistory, 'assignments'> & {
    readonly assignments: Omit<Assignment, 'frame'>[]
  })[]
  readonly skipped: SkippedCounts
  readonly coverage: Coverage
}

const toSeconds = (micros: number): number => Math.round(micros) / 1e6

/** Call it when the inspection has taken all frames. */
export function summarise(inspection: Inspection): Summary {
  const { list, notes } = inspection
  inspection.settle()
  const traffic = new Traffic(inspection)
  for (let frame = list.first; frame < list.length; frame++) if (isFirst(list, frame)) traffic.add(frame)
  return {
    version: 1,
    duration: list.hasTimes ? toSeconds(list.endTime) : null,
    findings: listFindings(list, inspection.findings.report()),
    omittedFindings: inspection.findings.omitted,
    ...traffic.tables(),
    groups: inspection.groups.report(notes.topicName).map((group) => ({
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
  return findings.map(({ code, severity, what, advice, client, count, occurrences, path = null }) => {
    const { connection, frame } = occurrences[0]!
    return {
      ...{ code, severity, message: `${what} ${advice}`, client, count },
      frames: occurrences.map((one) => ({ stream: one.connection, n: numbers.get(one.frame) ?? null })),
      path,
      filter: frame < 0 ? null : `connection:${String(connection)} id:${String(list.correlationId(frame))}`,
    }
  })
}
