/** An array of scalars as its editor shows it, and as it is copied: `1, 2, 3` or `"a", "b"`. */
import { visibleJson, type Layout, type NodeShape } from '../../../codec/index.ts'

export const formatList = ({ element }: NodeShape, values: readonly unknown[]): string =>
  values.map((value) => (element?.kind === 'string' ? visibleJson(value) : String(value))).join(', ')

export function formatElements(layout: Layout, row: number): string {
  const elements = layout.children(row).filter((child) => layout.shape(child).role === 'element')
  const values = elements.map((child) => layout.value(child))
  return formatList(layout.shape(row), values)
}
