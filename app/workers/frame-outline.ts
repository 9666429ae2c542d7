/** What one frame is about, from its rows alone: for a paste, whose list must follow each edit at once. */
import type { Layout } from '../../codec/index.ts'

export interface FrameOutline {
  /** Its topics, groups and transactional ids. */
  readonly names: readonly string[]
  readonly errorCodes: readonly number[]
}

const NAMED_ENTITIES = new Set<string | undefined>(['topicName', 'groupId', 'transactionalId'])

export function outlineFrame(layout: Layout): FrameOutline {
  const [names, errorCodes] = [new Set<string>(), new Set<number>()]
  for (let row = 0; row < layout.rowCount; row++) {
    const { field } = layout.shape(row)
    const isName = NAMED_ENTITIES.has(field?.schema.entityType)
    if (!isName && !field?.name.endsWith('ErrorCode')) continue
    const value = layout.value(row)
    if (isName && typeof value === 'string' && value !== '') names.add(value)
    if (!isName && typeof value === 'number' && value !== 0) errorCodes.add(value)
  }
  return { names: [...names], errorCodes: [...errorCodes] }
}
