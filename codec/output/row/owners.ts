/** Names the elements of arrays by their keys, so that a row deep in a frame can say whose it is. */
import { visibleText } from '../../bytes/visible-text.ts'
import { type ElementKey, findElementKey, listRecordKeys, type TopicNames } from '../../edit/find-element-key.ts'
import type { Layout } from '../../layout/layout.ts'
import { elementName, labelValue } from './labels.ts'
import { meaningOf } from './meaning.ts'

/** What every view calls an element, escaped for display: `orders`, `orders-2`, `broker 1`. A record has its key. */
export function nameElement(layout: Layout, element: number, names?: TopicNames): ElementKey | undefined {
  if (layout.shape(element).role === 'record') {
    const row = layout.children(element).find((child) => layout.shape(child).name === 'key' && layout.content(child))
    return row === undefined ? undefined : { row, text: labelValue(layout, row).text, isAbbreviated: false }
  }
  const key = findElementKey(layout, element, names)
  return key && { ...key, text: visibleText(key.text) }
}

/**
 * Words for a record's key or value whose format is known, each with its row: `TopicRecord` and `"saz"`, `COMMIT`, or
 * `Avro shop.Order`. Undefined for other bytes.
 */
export function nameRecordPart(
  layout: Layout,
  part: number,
  names?: TopicNames,
): Pick<ElementKey, 'row' | 'text'>[] | undefined {
  const { carries, struct, secret } = layout.shape(part)
  if (carries === undefined || secret === true || layout.isLeaf(part)) return undefined
  if (!struct) return [{ row: part, text: visibleText(carries) }]
  if (struct.name === 'ControlRecordTypeSchema') {
    const row = layout.subtreeEnd(part) - 1
    return [{ row, text: meaningOf(layout, row)?.split(',', 1)[0] ?? struct.name }]
  }
  const keys = listRecordKeys(layout, part, names).map(({ row, text }) => ({
    row,
    text: /string/i.test(layout.shape(row).code) ? labelValue(layout, row).text : visibleText(text),
  }))
  return [{ row: part, text: visibleText(struct.name) }, ...keys]
}

/** A struct in an array, or a number in a list of partitions. */
function isOwner(layout: Layout, row: number): boolean {
  const { role, code } = layout.shape(row)
  return role === 'element' && (code === 'struct' || findElementKey(layout, row) !== undefined)
}

/**
 * The elements that a row is in, or is, from the outside in: `['billing', 'orders-2']`. One without a key has its index.
 * Decompressed content belongs to the owners of its batch.
 */
export function nameOwners(layout: Layout, row: number, names?: TopicNames): string[] {
  const { origin } = layout
  const elements = layout.lineage(row).filter((at) => isOwner(layout, at))
  const keys = elements.map((element) => nameElement(layout, element, names))
  const own = elements.flatMap((element, i) => {
    const isNamedByPartition = keys[i + 1]?.topicOwner === element
    return isNamedByPartition ? [] : (keys[i]?.text ?? visibleText(elementName(layout, element)))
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
  if (isOwner(layout, row)) return owners.at(-1) === name ? owners : [...owners, name]
  const isParentImplied = parent <= 0 || layout.shape(parent).name === 'body' || isOwner(layout, parent)
  return isParentImplied ? [...owners, name] : [...owners, elementName(layout, parent), name]
}
