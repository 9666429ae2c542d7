/** The label of one frame's arrow, without a conversation around it. */
import { apiName } from '../../catalog/api-keys.ts'
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import { picksOf } from './api-fields.ts'
import type { LabelPart } from './diagram.ts'
import { contextOf } from './frame-report.ts'
import { codecs, join, loginUser, name, type PickContext, text } from './picks.ts'

/** Batches without a message around them, as in a log, and a SASL message without a Kafka header. */
function labelBare(context: PickContext): LabelPart[] {
  if (context.layout.subject.kind !== 'records') return loginUser(context)
  const used = codecs(context)
  return used.length === 0 ? [] : [text('compression '), ...used]
}

/** The label of a frame that reports no error. `lacksRecords`: whether it is from a log that omits them. */
export function labelFrame(layout: Layout, lacksRecords?: boolean): LabelPart[] {
  const { apiKey, side } = layout.subject
  // Fields that the input omits could have any value.
  if (layout.problems.some(({ code }) => code === 'left-out')) return []
  const context = contextOf(layout, lacksRecords)
  if (apiKey === undefined) return labelBare(context)
  const picked = join(picksOf(apiName(apiKey), side === 'response').map((pick) => pick(context)))
  if (side === 'response') return picked.length > 0 || !layout.isWhole(0) ? picked : [text('no error')]
  const group = name('GroupId')(context)
  const namesGroup = picked.some(({ path }) => path === group[0]?.path)
  return group.length === 0 || namesGroup ? picked : join([group, picked])
}

/** The label of a request's arrow as text. Empty for a malformed request, whose values can be misread. */
export function labelRequest(layout: Layout, topicName: PickContext['topicName'], lacksRecords: boolean): string {
  const { apiKey } = layout.subject
  if (apiKey === undefined || layout.problems.some(({ severity }) => isBroken(severity))) return ''
  const context = { ...contextOf(layout, lacksRecords), topicName, isAboveTree: false }
  return join(picksOf(apiName(apiKey), false).map((pick) => pick(context)))
    .map((part) => part.text)
    .join('')
}
