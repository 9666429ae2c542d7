/** Keeps the plain error where a length is written and its content is not. */
import type { Layout } from '../../layout/layout.ts'
import { withoutLead } from '../../layout/path.ts'
import type { FixAttempt } from '../hypotheses/probe.ts'
import { severeProblems } from '../severe-problems.ts'
import { MAX_PAIRED_COST, PAIR_COST } from '../weights.ts'

/**
 * A swap, or two rare mistakes, can take such a length for a number, and a 0 or -1 before it for the length. But bytes and
 * records are seldom empty. `fixed` is the layout after the fix.
 */
export function hidesMissingContent({ code, also = [], cost = 0 }: FixAttempt, broken: Layout, fixed: Layout): boolean {
  const isRarePair = also.length > 0 && cost > 2 * MAX_PAIRED_COST + PAIR_COST
  if (code !== 'field-order' && !isRarePair) return false
  const problem = severeProblems(broken).find(({ severity }) => severity === 'error')
  const row = problem?.code === 'length-exceeds' ? fixed.row(withoutLead(problem.path)) : -1
  const kind = row < 0 ? undefined : fixed.shape(row).field?.type.kind
  return (kind === 'bytes' || kind === 'records') && !fixed.content(row)?.length
}
