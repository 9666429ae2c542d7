/**
 * Names fields in sentences by the last part of their path that is unambiguous in the frame. JSON and URLs keep whole paths.
 *
 *     body.TopicData[0].PartitionData[0].Records.batch[0].records[2].length     records[2].length
 *     the same, if the topic has two partitions      PartitionData[0].Records.batch[0].records[2].length
 */
import type { Layout } from './layout.ts'
import { isIndexed } from './path.ts'

/** Not inside a word, a longer name or quotes. A header's paths are short already. */
const PATH = /(?<![\w."'-])(?!header\.)[A-Za-z]\w*(?:\.\w+(?:\[\d*\])*)+/g

/** Shortens each path in the text. `layouts` are the frames that it speaks of; a name is unambiguous in all of them. */
export const withShortPaths = (text: string, ...layouts: readonly Layout[]): string =>
  text.replace(PATH, (path) => shortenPath(path, layouts.map(outermost)))

const outermost = (layout: Layout): Layout => (layout.origin ? outermost(layout.origin.layout) : layout)

function shortenPath(path: string, layouts: readonly Layout[]): string {
  const parts = path.split('.')
  const root = parts[0]!
  // Settings and topics have dots too.
  const isPath = root === 'body' || (path.includes('[') && layouts.some((layout) => layout.row(root) >= 0))
  if (!isPath) return path
  // Tagged fields and lengths mean nothing without their owner.
  const canLead = (part: string): boolean => !/^(_tags|length$)/.test(part)
  const elements = parts.flatMap((part, i) => (part.endsWith(']') && canLead(part) ? i : []))
  const isOneOfSeveral = (i: number): boolean =>
    layouts.some((layout) => hasSiblings(layout, parts.slice(0, i + 1).join('.')))
  let start = elements.find(isOneOfSeveral) ?? elements.at(-1) ?? 1
  const isClear = (part: string): boolean =>
    canLead(part) && !layouts.some((layout) => findRepeatedNames(layout).has(part.replace(/\[.*/, '')))
  while (start > 0 && !isClear(parts[start]!)) start--
  // Only a field of the body itself can be mistaken without it.
  const isInElement = start === 0 && root === 'body' && elements.includes(1)
  return parts.slice(isInElement ? 1 : start).join('.')
}

/** Also true if the layout does not tell, as in compressed records or beyond an error. */
function hasSiblings(layout: Layout, element: string): boolean {
  if (element.endsWith('[]')) return false
  const row = element.endsWith('[0]') ? layout.row(element) : -1
  if (row < 0) return true
  const [parent, next] = [layout.parent(row), layout.subtreeEnd(row)]
  // An array's count also covers the elements that did not decode.
  if (layout.shape(row).role === 'element' && Number(layout.value(parent)) > 1) return true
  return next < layout.subtreeEnd(parent) && isIndexed(layout.shape(next))
}

const repeatedNames = new WeakMap<Layout, ReadonlySet<string>>()

/** The names that occur in more than one place. The records of one batch are one place. */
function findRepeatedNames(layout: Layout): ReadonlySet<string> {
  const known = repeatedNames.get(layout)
  if (known) return known
  const repeated = new Set<string>()
  const nextInPlace = new Map<string, number>()
  for (let row = 0; row < layout.rowCount; row++) {
    const { name, role } = layout.shape(row)
    if (role === 'element') continue
    if ((nextInPlace.get(name) ?? row) !== row) repeated.add(name)
    nextInPlace.set(name, layout.subtreeEnd(row))
  }
  repeatedNames.set(layout, repeated)
  return repeated
}
