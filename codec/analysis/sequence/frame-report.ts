/** What one frame says, without a conversation around it: the errors that it reports, or else the label of its arrow. */
import { formatNumber } from '../../bytes/quantities.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { findElementKey, findTopicRow, nameTopicId } from '../../edit/find-element-key.ts'
import type { Layout } from '../../layout/layout.ts'
import { PARTITION_FIELDS } from '../../schema/identifying-fields.ts'
import { classifyField } from '../facts/fact-fields.ts'
import { errorName } from '../facts/frame-facts.ts'
import type { ReportedError } from '../facts/frame-outline.ts'
import { picksOf } from './api-fields.ts'
import type { LabelPart } from './diagram.ts'
import { join, name, nameAt, type PickContext, shorten, text } from './picks.ts'

function contextOf(layout: Layout, lacksRecords = false): PickContext {
  const topicName = (id: string): string => nameTopicId(id, layout.subject.topicNames)
  const row = Math.max(layout.row('body'), 0)
  return { layout, row, topicName, rank: () => 0, lacksRecords, skipsCounts: true }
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

/** `NOT_LEADER_OR_FOLLOWER for orders-0, and 2 more`. */
export function describeErrors(layout: Layout, errors: readonly ReportedError[]): LabelPart[] {
  const [first] = errors
  if (!first) return []
  const subject = nameSubject(layout, first.row)
  return [
    { kind: first.isRoutine ? 'routine' : 'error', text: errorName(first.code), path: layout.path(first.row) },
    ...(subject ? [text(' for '), subject] : []),
    ...(errors.length > 1 ? [text(`, and ${formatNumber(errors.length - 1)} more`)] : []),
  ]
}

/** The same as a sentence. */
export const reportErrors = (layout: Layout, errors: readonly ReportedError[], reporter = 'It'): LabelPart[] => [
  text(`${reporter} reports `),
  ...describeErrors(layout, errors),
  text('.'),
]

/** The label of a frame that reports no error. `lacksRecords`: whether it is from a log that omits them. */
export function labelFrame(layout: Layout, lacksRecords?: boolean): LabelPart[] {
  const { apiKey, side } = layout.subject
  // Fields that the input omits could have any value.
  if (apiKey === undefined || layout.problems.some(({ code }) => code === 'left-out')) return []
  const context = contextOf(layout, lacksRecords)
  const picked = join(picksOf(apiName(apiKey), side === 'response').map((pick) => pick(context)))
  if (side === 'response') return picked.length > 0 ? picked : [text('no error')]
  const group = name('GroupId')(context)
  const namesGroup = picked.some(({ path }) => path === group[0]?.path)
  return group.length === 0 || namesGroup ? picked : join([group, picked])
}
