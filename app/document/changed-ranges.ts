/** Which bytes an edit changed: the edited node, and the lengths, counts and checksums around it that had to follow. */
import type { Layout, Range } from '../../codec/index.ts'

/** Roles that one parent can have many of. These rows are matched by content, all others by name. */
const REPEATED = new Set(['element', 'record', 'batch', 'message', 'tag', 'recordHeader'])

/** Ranges of `after` that differ from `before`, in order. Removed bytes leave a range only where a length or count changed. */
export function changedRanges(before: Layout, after: Layout): Range[] {
  const ranges: Range[] = []
  const { bytes } = before
  const changed = after.bytes

  const mark = (start: number, end: number): void => {
    if (start >= end) return
    const last = ranges.at(-1)
    if (last?.end === start) ranges[ranges.length - 1] = { start: last.start, end }
    else ranges.push({ start, end })
  }
  const markRow = (row: number): void => {
    mark(after.start(row), after.end(row))
  }

  // The old bytes in `[from, to)` are known to equal the new ones at `shift`. A row is compared before its children, so
  // without this cache each level would scan a large value again.
  let from = 0
  let to = 0
  let shift = 0
  const same = (old: number, now: number): boolean => {
    const start = before.start(old)
    const end = before.end(old)
    const by = after.start(now) - start
    if (after.end(now) - end !== by) return false
    if (by !== shift || start < from || start > to) {
      shift = by
      from = to = start
    }
    to = firstDifference(bytes, changed, to, end, by)
    return to >= end
  }

  const compare = (old: number, now: number): void => {
    if (same(old, now)) return
    if (before.isLeaf(old) || after.isLeaf(now)) {
      markRow(now)
      return
    }
    const oldChildren = [...before.children(old)]
    const newChildren = [...after.children(now)]
    const pairs = pairUp(before, oldChildren, after, newChildren, same)
    for (const child of newChildren) {
      const partner = pairs.get(child)
      if (partner === undefined) markRow(child)
      else compare(partner, child)
    }
  }

  if (after.rowCount > 0) {
    if (before.rowCount > 0) compare(0, 0)
    else markRow(0)
  }
  return ranges
}

/**
 * The first offset in `[start, end)` at which `a[i]` differs from `b[i + shift]`. A function of its own, so that the
 * loop uses only locals.
 */
function firstDifference(a: Uint8Array, b: Uint8Array, start: number, end: number, shift: number): number {
  let at = start
  while (at < end && a[at] === b[at + shift]) at++
  return at
}

/** Maps each child of the new row to the matching child of the old row. */
function pairUp(
  before: Layout,
  oldChildren: readonly number[],
  after: Layout,
  newChildren: readonly number[],
  same: (old: number, now: number) => boolean,
): Map<number, number> {
  const pairs = new Map<number, number>()
  const isMany = (layout: Layout, row: number): boolean => REPEATED.has(layout.shape(row).role)
  const byName = new Map(oldChildren.filter((row) => !isMany(before, row)).map((row) => [before.shape(row).name, row]))
  for (const row of newChildren) {
    const partner = isMany(after, row) ? undefined : byName.get(after.shape(row).name)
    if (partner !== undefined) pairs.set(row, partner)
  }
  const oldMany = oldChildren.filter((row) => isMany(before, row))
  const newMany = newChildren.filter((row) => isMany(after, row))
  let front = 0
  while (front < oldMany.length && front < newMany.length && same(oldMany[front]!, newMany[front]!)) {
    pairs.set(newMany[front]!, oldMany[front]!)
    front++
  }
  let back = 0
  while (
    back < oldMany.length - front &&
    back < newMany.length - front &&
    same(oldMany[oldMany.length - 1 - back]!, newMany[newMany.length - 1 - back]!)
  ) {
    pairs.set(newMany[newMany.length - 1 - back]!, oldMany[oldMany.length - 1 - back]!)
    back++
  }
  for (let i = front; i < oldMany.length - back && i < newMany.length - back; i++) pairs.set(newMany[i]!, oldMany[i]!)
  return pairs
}
