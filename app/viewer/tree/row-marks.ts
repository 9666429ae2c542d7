/** What the rows of a layout are marked with: problems by path, and the ranges that the last edit changed. */
import { bySeverity, type Layout, type Problem, type Range } from '../../../codec/index.ts'

/** The worst problem of each path; of a path that no row has, at the nearest row above. */
export function problemsByPath(layout: Layout): ReadonlyMap<string, Problem> {
  const worst = new Map<string, Problem>()
  for (const problem of layout.problems) {
    let path = problem.path
    while (path !== '' && layout.row(path) < 0) path = path.replace(/(?:^|[.[])[^.[]*$/, '')
    const known = worst.get(path)
    if (known === undefined || bySeverity(problem, known) < 0) worst.set(path, problem)
  }
  return worst
}

/** Whether any of the ranges, which are in order, touches `[start, end)`. */
export const touches = (ranges: readonly Range[], start: number, end: number): boolean =>
  ranges.some((range) => range.start < end && start < range.end)
