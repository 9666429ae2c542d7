/** Where a row is: its path in the names of the tree, its size and its offset. */
import { Fragment, useEffect, useRef } from 'react'
import { formatQuantity, hexDigits, nameElement, namePlace, type Layout } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { fieldStart } from '../grid/leaves.ts'

/** A row of one of the shown documents. */
export interface InspectedNode {
  readonly bytes: ShownBytes
  readonly layout: Layout
  readonly row: number
}

interface Crumb {
  readonly name: string
  readonly path: string
}

/** The breadcrumbs from the frame down to the row. For decompressed content, they continue from its batch. */
function crumbsOf(layout: Layout, bytes: ShownBytes, row: number): Crumb[] {
  const line = layout.lineage(row).filter((at) => at === row || layout.shape(at).name !== 'body')
  const crumbs = line.map((at) => ({ name: crumbName(layout, at, bytes), path: layout.path(at) }))
  const { origin } = layout
  if (!origin) return [{ name: bytes.title, path: '' }, ...crumbs.slice(1)]
  return [...crumbsOf(origin.layout, bytes, origin.layout.parent(origin.row)), ...crumbs.slice(1)]
}

/** A row's name in the breadcrumbs. An element has only its key or index, because the crumb before it names the array. */
function crumbName(layout: Layout, row: number, { topicNames }: ShownBytes): string {
  if (layout.shape(row).role !== 'element') return layout.name(row)
  return nameElement(layout, row, topicNames)?.text ?? `[${String(layout.indexOf(row))}]`
}

/** The path from the frame down to the node, with a button for each ancestor. */
export function Crumbs({ bytes, layout, row }: InspectedNode) {
  const crumbs = crumbsOf(layout, bytes, row)
  const list = useRef<HTMLOListElement>(null)
  const currentPath = layout.path(row)
  useEffect(() => {
    // If only one line fits, show its end, which names the selection. An edit does not scroll it.
    if (list.current) list.current.scrollLeft = list.current.scrollWidth
  }, [currentPath])
  return (
    <ol ref={list} className="crumbs" translate="no" tabIndex={-1}>
      {crumbs.map(({ name, path }, i) => (
        <li key={`${String(i)} ${path}`}>
          {i === crumbs.length - 1 ? (
            <b aria-current="true">{name}</b>
          ) : (
            <button
              type="button"
              onClick={() => {
                // This button unmounts when the selection changes.
                list.current?.focus({ preventScroll: true })
                selectionStore.getState().select(bytes.document.id, path, 'inspector')
              }}
            >
              {name}
            </button>
          )}
        </li>
      ))}
    </ol>
  )
}

/** Short breadcrumbs as plain text, such as `orders-2 / Record[0] / key`. */
export function ShortCrumbs({ bytes, layout, row }: InspectedNode) {
  const place = namePlace(layout, row, bytes.topicNames)
  const names = place.length > 1 ? place : [bytes.title, ...place]
  return (
    <span className="crumbs" translate="no" title={names.join(' / ')}>
      {names.slice(0, -1).map((name, i) => (
        <Fragment key={i}>
          <span>{name}</span>
          {' / '}
        </Fragment>
      ))}
      <b aria-current="true">{names.at(-1)}</b>
    </span>
  )
}

/** The size and offset of a field, including its length prefix. */
export function NodeExtent({
  layout,
  row,
  start = fieldStart(layout, row),
}: Omit<InspectedNode, 'bytes'> & { readonly start?: number }) {
  return (
    <Phrase as="span" className="node-extent">
      {formatQuantity(layout.end(row) - start, 'byte')} at <code>0x{hexDigits(start)}</code>
    </Phrase>
  )
}
