/** What one frame is about, from its rows alone: for a paste, whose list must follow each edit at once. */
import { classifyField, type Layout } from '../../codec/index.ts'

export interface FrameOutline {
  /** Its topics, groups and transactional ids. */
  readonly names: readonly string[]
  readonly errorCodes: readonly number[]
}

export function outlineFrame(layout: Layout): FrameOutline {
  const [names, errorCodes] = [new Set<string>(), new Set<number>()]
  for (let row = 0; row < layout.rowCount; row++) {
    const { field } = layout.shape(row)
    const kind = field && classifyField(field)
    if (!kind) continue
    const value = layout.value(row)
    if (typeof value === 'string' && value !== '') names.add(value)
    if (kind === 'error' && typeof value === 'number' && value !== 0) errorCodes.add(value)
  }
  return { names: [...names], errorCodes: [...errorCodes] }
}
