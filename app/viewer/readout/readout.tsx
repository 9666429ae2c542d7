/** The inspector: where the selected or hovered field is, its bytes, and how they are decoded. */
import { useEffect, useRef } from 'react'
import { hexDigits, labelType, plural, type Layout } from '../../../codec/index.ts'
import { selectionStore, useSelection, type NodePlace } from '../../document/selection.ts'
import { layoutWith, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { ReadAs } from '../read-as/read-as.tsx'
import { readableKind } from '../read-as/readable.ts'
import { ValueTools } from '../values/value-tools.tsx'
import { GoTo } from './go-to.tsx'
import { NodeCopies } from './node-copies.tsx'
import { NodeBytes } from './node-bytes.tsx'
import { NodeDetails } from './node-details.tsx'
import './readout.css'

interface ReadoutProps {
  readonly shown: readonly ShownBytes[]
  readonly isExpanded: boolean
}

/** The row of a selection or hover, if one of the shown documents has it. */
function useNode(shown: readonly ShownBytes[], place: NodePlace | null): NodeProps | undefined {
  const bytes = shown.find(({ document }) => document.id === place?.document)
  const layout = useDocument((bytes ?? shown[0]!).document, (state) => layoutWith(state, place?.path ?? ''))
  const row = place === null ? -1 : layout.row(place.path)
  return bytes && row >= 0 ? { bytes, layout, row } : undefined
}

/** Previews the field under the pointer; the buttons and their keys stay with the selection. */
export function Readout({ shown, isExpanded }: ReadoutProps) {
  const selection = useSelection((state) => state.selected)
  const selected = useNode(shown, selection)
  const node =
    useNode(
      shown,
      useSelection((state) => state.hovered),
    ) ?? selected
  if (!node)
    return (
      <p className="readout-idle">
        {selection !== null && 'The selected field is not in these bytes. '}
        Click a <code>boxed value</code> to edit it; Tab goes to the next. Values after = are computed. Select any byte
        or field to see how it is encoded.
      </p>
    )
  const { layout, row } = node
  const type = labelType(layout.shape(row))
  const isPreview = layout !== selected?.layout || row !== selected.row
  return (
    <div className="readout" data-open={isExpanded}>
      <div className="readout-head">
        {!isPreview && selection?.note !== undefined && <p className="readout-note">{selection.note}</p>}
        <Crumbs {...node} isPreview={isPreview} />
        <p className="node-place">
          {type !== '' && <span className="node-type">{type}, </span>}
          {plural(layout.end(row) - layout.start(row), 'byte')} at <code>{hexDigits(layout.start(row))}</code>
        </p>
        {isPreview && <p className="readout-tools">Preview</p>}
        {selected && (
          <div className="readout-tools" hidden={isPreview}>
            <ValueTools document={selected.bytes.document} layout={selected.layout} row={selected.row} />
            <Inside {...selected} />
            <NodeCopies layout={selected.layout} row={selected.row} />
            <GoTo layout={selected.layout} id={selected.bytes.document.id} row={selected.row} />
          </div>
        )}
      </div>
      <div
        className="readout-columns"
        data-region={layout.shape(row).region}
        role="group"
        aria-label="Details"
        tabIndex={0}
      >
        <NodeBytes layout={layout} row={row} isExpanded={isExpanded} />
        <NodeDetails layout={layout} row={row} isExpanded={isExpanded} />
      </div>
    </div>
  )
}

interface NodeProps {
  readonly bytes: ShownBytes
  readonly layout: Layout
  readonly row: number
}

/** Offers other formats for bytes that can hold one. */
function Inside({ bytes, layout, row }: NodeProps) {
  if (readableKind(layout, row) === null) return null
  return (
    <div className="readout-inside">
      <ReadAs key={layout.path(row)} layout={layout} document={bytes.document} row={row} stop />
    </div>
  )
}

interface Crumb {
  readonly name: string
  readonly path: string
}

/** From the frame down to the row; what was compressed goes on from the batch that held it. */
function crumbsOf(layout: Layout, root: string, row: number): Crumb[] {
  const line = layout.lineage(row).filter((at) => at === row || layout.shape(at).name !== 'body')
  const crumbs = line.map((at) => ({ name: crumbName(layout, at), path: layout.path(at) }))
  const { origin } = layout
  if (!origin) return [{ name: root, path: '' }, ...crumbs.slice(1)]
  return [...crumbsOf(origin.layout, root, origin.layout.parent(origin.row)), ...crumbs.slice(1)]
}

/** The way from the frame down to the node, each part a button. */
function Crumbs({ bytes, layout, row, isPreview }: NodeProps & { readonly isPreview: boolean }) {
  const crumbs = crumbsOf(layout, bytes.title, row)
  const list = useRef<HTMLOListElement>(null)
  const place = layout.path(row)
  useEffect(() => {
    // Where one line is all there is, its end says what is selected. An edit does not move it.
    if (list.current) list.current.scrollLeft = list.current.scrollWidth
  }, [place, isPreview])
  return (
    <ol ref={list} className="crumbs" tabIndex={-1}>
      {crumbs.map(({ name, path }, i) => (
        <li key={`${String(i)} ${path}`}>
          {i === crumbs.length - 1 ? (
            <b aria-current="true">{name}</b>
          ) : (
            <button
              type="button"
              onClick={() => {
                // This button goes with the selection.
                list.current?.focus({ preventScroll: true })
                selectionStore.getState().select(bytes.document.id, path, 'readout')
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

/** For an element: only its number, because the array is before it. */
const crumbName = (layout: Layout, row: number): string =>
  layout.shape(row).role === 'element' ? `[${String(layout.indexOf(row))}]` : layout.name(row)
