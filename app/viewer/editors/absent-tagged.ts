/** The tagged fields that could be added to a struct. */
import type { Layout, ResolvedField } from '../../../codec/index.ts'

/** Tagged fields that the schema knows in the struct at `row` and the bytes do not hold. None if its tags were not all read. */
export function absentTagged(layout: Layout, row: number): readonly ResolvedField[] {
  const present: unknown[] = []
  let count: unknown
  for (const child of layout.children(row)) {
    const { role } = layout.shape(child)
    if (role === 'tagCount') count = layout.value(child)
    else if (role === 'tag' && !layout.isLeaf(child)) present.push(layout.value(child + 1))
  }
  if (count !== present.length) return []
  return (layout.shape(row).struct?.tagged ?? []).filter((field) => !present.includes(field.tag))
}
