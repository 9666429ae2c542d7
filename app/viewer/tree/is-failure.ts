import { isRoutineError, type Layout } from '../../../codec/index.ts'

/** Whether a row has an error code that healthy clients do not get. Its name then stands out. */
export function isFailure(layout: Layout, row: number): boolean {
  const code = layout.shape(row).name.endsWith('ErrorCode') ? layout.value(row) : 0
  return typeof code === 'number' && code !== 0 && !isRoutineError(layout.subject.apiKey ?? -1, code)
}
