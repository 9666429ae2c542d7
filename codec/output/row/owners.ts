/** Names the elements of arrays by their keys, so that a row deep in a frame can say whose it is. */
import { visibleText } from '../../bytes/visible-text.ts'
import { findElementKey, type TopicNames } from '../../edit/find-element-key.ts'
import type { Layout } from '../../layout/layout.ts'
import { elementName } from './labels.ts'

const isStructElement = (layout: Layout, row: number): boolean =>
  layout.shape(row).role === 'element' && layout.shape(row).code === 'struct'

/**
 * The elements that a row is in, or is, from the outside in: `['billing', 'orders-2']`. One without a key has its index.
 * Decompressed content belongs to the owners of its batch.
 */
export function nameOwners(layout: Layout, row: number, names?: TopicNames): string[] {
  const { origin } = layout
  const elements = layout.lineage(row).filter((at) => isStructElement(layout, at))
  const keys = elements.map((element) => findElementKey(layout, element, names))
  const own = elements.flatMap((element, i) => {
    const isNamedByPartition = keys[i + 1]?.topicOwner === element
    return isNamedByPartition ? [] : visibleText(keys[i]?.text ?? elementName(layout, element))
  })
  return origin ? [...nameOwners(origin.layout, origin.row, names), ...own] : own
}

/** A row's owners, its parent if that is none of them, and its own name: `['orders-108', 'Record[1]', 'value']`. */
export function namePlace(layout: Layout, row: number, names?: TopicNames): string[] {
  const { origin } = layout
  if (row <= 0)
    return origin ? [...nameOwners(layout, 0, names), origin.layout.name(origin.layout.parent(origin.row))] : []
  const name = elementName(layout, row)
  // An element has the name of its array.
  const parent = layout.parent(layout.shape(row).role === 'element' ? layout.parent(row) : row)
  if (parent <= 0 && origin) return [...namePlace(layout, 0, names), name]
  const owners = nameOwners(layout, row, names)
  if (isStructElement(layout, row)) return owners.at(-1) === name ? owners : [...owners, name]
  const isParentImplied = parent <= 0 || layout.shape(parent).name === 'body' || isStructElement(layout, parent)
  return isParentImplied ? [...owners, name] : [...owners, elementName(layout, parent), name]
}
