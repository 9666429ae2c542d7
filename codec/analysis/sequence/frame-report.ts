/** What one frame says, without a conversation around it: its errors and under-replicated partitions. */
import { formatNumber } from '../../bytes/quantities.ts'
import { findElementKey, findTopicRow, nameTopicId } from '../../edit/find-element-key.ts'
import type { Layout } from '../../layout/layout.ts'
import { PARTITION_FIELDS } from '../../schema/identifying-fields.ts'
import { classifyField } from '../facts/fact-fields.ts'
import { errorName } from '../facts/frame-facts.ts'
import type { ReportedError } from '../facts/frame-outline.ts'
import { UNDER_REPLICATED } from '../facts/under-replicated.ts'
import type { LabelPart } from './diagram.ts'
import { join, nameAt, type PickContext, shorten, text } from './picks.ts'

export function contextOf(layout: Layout, lacksRecords = false): PickContext {
  const topicName = (id: string): string => nameTopicId(id, layout.subject.topicNames)
  const row = Math.max(layout.row('body'), 0)
  return { layout, row, topicName, rank: () => 0, lacksRecords, isAboveTree: true }
}

/** The partition or the name in the struct that has the code. */
function nameSubject(layout: Layout, code: number): LabelPart | undefined {
  const context = contextOf(layout)
  const struct = layout.lineage(code).findLast((row) => row !== code && layout.shape(row).role !== 'tag')!
  const key = findElementKey(layout, struct)
  const isPartition = key && PARTITION_FIELDS.includes(layout.shape(key.row).name)
  if (isPartition) return text(shorten(key.text), layout.path(key.row))
  const named = layout.children(struct).find((row) => {
    const { field } = layout.shape(row)
    const value = field && classifyField(field) && layout.value(row)
    return typeof value === 'string' && value !== ''
  })
  if (named !== undefined) return nameAt(context, named)
  const id = findTopicRow(layout, struct) ?? -1
  const hasId = id >= 0 && layout.shape(id).code === 'uuid'
  return hasId ? nameAt(context, id) : undefined
}

const countRest = (count: number): LabelPart[] => (count > 0 ? [text(`, and ${formatNumber(count)} more`)] : [])

/** `NOT_LEADER_OR_FOLLOWER for orders-0, and 2 more`. */
function describeErrors({ layout, errors, underReplicated }: FrameReport): LabelPart[] {
  const [first] = errors
  if (!first) return []
  // The line has no room for both a subject and the count that follows.
  const subject = underReplicated.length === 0 && nameSubject(layout, first.row)
  return [
    { kind: first.isRoutine ? 'routine' : 'error', text: errorName(first.code), path: layout.path(first.row) },
    ...(subject ? [text(' for '), subject] : []),
    ...countRest(errors.length - 1),
  ]
}

const MAX_NAMED_PARTITIONS = 5

/** `2 under-replicated partitions: orders-0, orders-3`. Each part leads to an ISR, the count to the first. */
function describeUnderReplicated({ layout, underReplicated: rows }: FrameReport): LabelPart[] {
  if (rows.length === 0) return []
  const named = rows
    .slice(0, MAX_NAMED_PARTITIONS)
    .map((row) => [{ ...nameSubject(layout, row)!, path: layout.path(row) }])
  return [
    { kind: 'routine', text: `${formatNumber(rows.length)} ${UNDER_REPLICATED}`, path: layout.path(rows[0]!) },
    text(rows.length === 1 ? ' partition: ' : ' partitions: '),
    ...join(named, ', '),
    ...countRest(rows.length - named.length),
  ]
}

/** What is unusual in a well-formed response. */
export interface FrameReport {
  readonly layout: Layout
  readonly errors: readonly ReportedError[]
  /** The rows of `listUnderReplicated`. */
  readonly underReplicated: readonly number[]
}

export const describeReport = (report: FrameReport): LabelPart[] =>
  join([describeErrors(report), describeUnderReplicated(report)], '; ')

/** The same as a sentence. */
export const stateReport = (report: FrameReport, reporter = 'It'): LabelPart[] => [
  text(`${reporter} reports `),
  ...describeReport(report),
  text('.'),
]
