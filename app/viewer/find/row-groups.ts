/** A large frame has many rows, but few fields, and few values in each. So a query tests one row of each group. */
import { hasMeaningByValue, type Layout, listUnderReplicated, type NodeShape } from '../../../codec/index.ts'

type RowGroups = readonly (readonly number[])[]

const known = new WeakMap<Layout, RowGroups>()

/** The rows that show the same name and value, apart from an index. It is computed once for each layout. */
export function groupRows(layout: Layout): RowGroups {
  if (!known.has(layout))
    known.set(
      layout,
      groupByShape(layout).flatMap((rows) => groupByValue(layout, rows)),
    )
  return known.get(layout)!
}

function append<Key>(groups: Map<Key, number[]>, key: Key, row: number): void {
  const group = groups.get(key)
  if (group) group.push(row)
  else groups.set(key, [row])
}

/** Under-replicated ISRs are a group of their own, because their mark does not follow from their value. */
function groupByShape(layout: Layout): number[][] {
  const marked = new Set(listUnderReplicated(layout))
  const groups = new Map<NodeShape | 'marked', number[]>()
  for (let row = 0; row < layout.rowCount; row++) append(groups, marked.has(row) ? 'marked' : layout.shape(row), row)
  return [...groups.values()]
}

function groupByValue(layout: Layout, rows: readonly number[]): number[][] {
  // The value of bytes would be a copy of them.
  const isComparable = !/bytes|records|none/i.test(layout.shape(rows[0]!).code) && hasMeaningByValue(layout, rows[0]!)
  if (!isComparable) return rows.map((row) => [row])
  const groups = new Map<unknown, number[]>()
  for (const row of rows) append(groups, layout.value(row), row)
  return [...groups.values()]
}
