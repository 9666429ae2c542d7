/** The tagged fields that could be added to a struct. */
import type { Layout, ResolvedField } from '../../../codec/index.ts'

/**
 * The tagged fields that the schema defines for the struct at `row`, but the bytes lack. Empty if its tag buffer is
 * broken.
 */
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
