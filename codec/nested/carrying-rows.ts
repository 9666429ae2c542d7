/** Rows that can hold nested formats: where their content begins, and the shape of the length before it. */
import { contentStart } from '../layout/read-value.ts'
import type { NodeShape } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'

/** Whether a bytes row holds any bytes. */
export const hasContent = (tape: Tape, row: number): boolean => contentOffset(tape, row) < tape.end(row)

/** The offset of the content of a bytes row; -1 for null. */
export function contentOffset(tape: Tape, row: number): number {
  const shape = tape.shape(row)
  return shape.role === 'nullContent' ? -1 : contentStart(shape, tape.bytes, tape.start(row))
}

const leads = new Map<string, NodeShape>()

/** The shape of the length before the content, if there is one. Its role is `measure`, so edits correct it. */
export function lengthShapeOf({ code, region }: NodeShape): NodeShape | undefined {
  if (code !== 'bytes' && code !== 'compactBytes') return undefined
  const key = `${code} ${region}`
  let lead = leads.get(key)
  if (!lead) {
    const compact = code === 'compactBytes'
    const type = compact ? 'uvarint' : 'int32'
    lead = {
      name: 'length',
      type,
      region,
      role: compact ? 'compactMeasure' : 'measure',
      code: type,
      words: 'bytes.length',
    }
    leads.set(key, lead)
  }
  return lead
}
