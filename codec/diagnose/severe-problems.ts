/** Separates severe problems, which break decoding, from warnings and notes. */
import type { Layout } from '../layout/layout.ts'
import type { Problem } from '../layout/problem.ts'
import { isBroken } from '../layout/problem.ts'
import type { NodeShape } from '../layout/shape.ts'

/** Errors and truncation. */
export const severeProblems = (layout: Layout): readonly Problem[] =>
  layout.problems.filter(({ severity }) => isBroken(severity))

/** A wrong checksum does not change the structure. */
export const isStructural = ({ code }: Problem): boolean => code !== 'crc-mismatch'

/** Whether a strict read uses up all bytes; checksums do not count. */
export const decodesCleanly = (layout: Layout): boolean => !severeProblems(layout).some(isStructural)

/** The number of bytes after the last field, if they are the only severe problem; otherwise 0. */
export function countSpareBytes(layout: Layout): number {
  const [first, second] = severeProblems(layout)
  return first?.code === 'trailing-bytes' && !second ? first.end - first.start : 0
}

/** Whether truncation is the only severe problem. */
export const lacksOnlyItsEnd = (layout: Layout): boolean =>
  severeProblems(layout).every(({ severity }) => severity === 'incomplete')

/** The rows of nested values with a problem, and of all others of the same shape, because not every problem is recorded. */
export function listSuspectValues(opened: Layout): readonly number[] {
  const { tape } = opened
  const shapes = new Set<NodeShape>()
  for (const { row, severity } of tape.problems) {
    const value = severity === 'warning' ? opened.lineage(row).findLast((at) => tape.shape(at).format) : undefined
    if (value !== undefined) shapes.add(tape.shape(value))
  }
  return shapes.size === 0
    ? []
    : Array.from({ length: tape.length }, (_, row) => row).filter((row) => shapes.has(tape.shape(row)))
}
