/** What one frame is about, from its rows alone: for a paste, which must follow each edit at once. */
import type { Layout } from '../../layout/layout.ts'
import { isRoutineError } from '../usual-errors.ts'
import { classifyField } from './fact-fields.ts'

/** A field whose error code is not 0. */
export interface ReportedError {
  readonly row: number
  readonly code: number
  readonly isRoutine: boolean
}

export interface FrameOutline {
  /** Its topics, groups and transactional ids. */
  readonly names: readonly string[]
  /** In wire order, but routine errors last. */
  readonly errors: readonly ReportedError[]
}

export function outlineFrame(layout: Layout): FrameOutline {
  const { apiKey = -1, topicNames } = layout.subject
  const names = new Set<string>()
  const errors: ReportedError[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    const { field } = layout.shape(row)
    const topic = field?.name === 'TopicId' ? topicNames?.get(layout.value(row) as string) : undefined
    if (topic !== undefined) names.add(topic)
    const kind = field && classifyField(field)
    if (!kind) continue
    const value = layout.value(row)
    if (typeof value === 'string' && value !== '') names.add(value)
    if (kind === 'error' && typeof value === 'number' && value !== 0)
      errors.push({ row, code: value, isRoutine: isRoutineError(apiKey, value) })
  }
  return { names: [...names], errors: errors.sort((a, b) => Number(a.isRoutine) - Number(b.isRoutine)) }
}
