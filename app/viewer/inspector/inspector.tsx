/** The inspector: where the selected or hovered field is, its bytes, and how they are decoded. */
import { type ReactNode, useMemo, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { labelType, type Layout, sameBytes } from '../../../codec/index.ts'
import { type NodeRef, useSelection } from '../../document/selection.ts'
import { layoutWith, type ShownBytes, shownLayouts, useDocument } from '../../document/shown-bytes.ts'
import { ReadAs } from '../read-as/read-as.tsx'
import { readableKind } from '../read-as/formats.ts'
import { ValueTools } from '../values/value-tools.tsx'
import { BriefInspector, type InspectorContent } from './brief-inspector.tsx'
import { FaultColumns, SideEffectsColumn } from './column.tsx'
import { Crumbs, type InspectedNode, NodeExtent } from './crumbs.tsx'
import { GoTo, useGoToKeys } from './go-to.tsx'
import { IdleInspector, type PagePurpose } from './idle-inspector.tsx'
import { NodeBytes } from './node-bytes.tsx'
import { useView } from '../../ui/view-store.ts'
import { rowCopies } from '../copy/copy-row.ts'
import { NodeDetails } from './node-details.tsx'
import { findSideEffects } from './side-effects.ts'
import { titleOfType } from '../../text/type-title.ts'

/** Buttons that copy a row's path, its value, or its bytes as hexadecimal. */
function NodeCopies({ layout, row }: { readonly layout: Layout; readonly row: number }) {
  const secretsShown = useView((view) => view.secretsShown)
  return (
    <p className="node-copies">
      Copy{' '}
      {rowCopies(layout, row, secretsShown).map(({ name, copy }) => (
        <button key={name} type="button" aria-label={`Copy the ${name}`} onClick={copy}>
          {name}
        </button>
      ))}
    </p>
  )
}

interface InspectorProps {
  /** The documents on the page, the current one first. */
  readonly shown: readonly ShownBytes[]
  readonly isExpanded: boolean
  readonly purpose: PagePurpose
}

/** The row of a selection or hover, if one of the shown documents has it. */
function useNode(shown: readonly ShownBytes[], ref: NodeRef | null): InspectedNode | undefined {
  const bytes = shown.find(({ document }) => document.id === ref?.document)
  const layout = useDocument((bytes ?? shown[0]!).document, (state) =>
    layoutWith(shownLayouts(state, bytes?.meant), ref?.path ?? ''),
  )
  const row = ref === null ? -1 : layout.row(ref.path)
  return bytes && row >= 0 ? { bytes, layout: layoutToExplain(layout, row), row } : undefined
}

/** In a frame as it was meant, only the fixed bytes explain the value of a field that the fix changes. */
function layoutToExplain(layout: Layout, row: number): Layout {
  const { fixed } = layout.subject
  if (!fixed || !layout.isLeaf(row) || layout.shape(row).role === 'undecoded') return layout
  const bytesOf = (one: Layout): Uint8Array => one.bytes.subarray(one.start(row), one.end(row))
  return sameBytes(bytesOf(layout), bytesOf(fixed)) ? layout : fixed
}

const noteOnFix = ({ bytes, layout }: InspectedNode): string | undefined =>
  layout === bytes.meant?.subject.fixed ? 'These are the field’s bytes and offset after the fix.' : undefined

/** Edits that select another row a moment later. */
const STRUCTURAL_OPS = new Set<string | undefined>(['insert', 'remove', 'move', 'addTag'])

/** The last edit and the layouts after it; null once the selection has left the field where the edit was made. */
function useFreshEdit({ document }: ShownBytes, selection: NodeRef | null) {
  const state = useDocument(
    document,
    useShallow(({ lastEdit, layout, opened }) => ({ lastEdit, layout, opened })),
  )
  const { lastEdit } = state
  const [made, setMade] = useState({ lastEdit, selection, awaitsRow: false })
  if (made.lastEdit !== lastEdit) setMade({ lastEdit, selection, awaitsRow: STRUCTURAL_OPS.has(lastEdit?.op) })
  else if (made.awaitsRow && selection !== made.selection) setMade({ lastEdit, selection, awaitsRow: false })
  return lastEdit && [made.selection?.path, lastEdit.path].includes(selection?.path) ? state : null
}

/** The decompressed records of a batch or message, while they are open. */
function useDecompressed(node: InspectedNode | undefined, fallback: ShownBytes): Uint8Array | undefined {
  const last = node && node.layout.subtreeEnd(node.row) - 1
  const path = node && node.layout.shape(last!).role === 'opaque' ? node.layout.path(last!) : undefined
  const { document } = node?.bytes ?? fallback
  return useDocument(document, ({ opened }) => opened.find((one) => one.path === path)?.layout?.bytes)
}

/**
 * Previews the field under the pointer; the buttons and their keys stay with the selection. A fault is shown until
 * another field is selected.
 */
export function Inspector({ shown, isExpanded, purpose }: InspectorProps) {
  const selection = useSelection((state) => state.selected)
  const selected = useNode(shown, selection)
  useGoToKeys(selected)
  const hovered = useNode(
    shown,
    useSelection((state) => state.hovered),
  )
  const bytes = selected?.bytes ?? shown[0]!
  const edit = useFreshEdit(bytes, selection)
  const effects = useMemo(() => (edit?.lastEdit ? findSideEffects(edit.lastEdit, edit) : []), [edit])
  // An edit of another field did not break a rule, so its effects stay in view.
  const concernsFault = !selected || (edit && !bytes.fault?.isRule) || selection?.path === bytes.fault?.path
  const fault = concernsFault && !bytes.mistakes ? bytes.fault : undefined
  const faulty = useNode(shown, fault ? { document: bytes.document.id, path: fault.path } : null)
  const own = faulty ?? selected
  const isPreview =
    hovered !== undefined &&
    ![own, selected].some((node) => node?.layout === hovered.layout && node.row === hovered.row)
  const node = isPreview ? hovered : own
  const decompressed = useDecompressed((isExpanded && !isPreview && selected) || node, bytes)
  if (!node) return <IdleInspector bytes={bytes} isMissing={selection !== null} purpose={purpose} />
  const content: InspectorContent = isPreview
    ? { ...node, isPreview, note: noteOnFix(node), fault: undefined, effects: [], decompressed }
    : { ...node, isPreview, note: selection?.note ?? noteOnFix(node), fault, effects, decompressed }
  if (!isExpanded) return <BriefInspector {...content} />
  return <FullInspector {...content} {...(!isPreview && selected)} tools={selected && <Tools {...selected} />} />
}

function FullInspector({
  isPreview,
  note,
  fault,
  effects,
  decompressed,
  tools,
  ...node
}: InspectorContent & { readonly tools: ReactNode }) {
  const { layout, row } = node
  const type = labelType(layout.shape(row))
  return (
    <div className="inspector" data-open="true">
      <div className="inspector-head">
        <Crumbs {...node} />
        <p>
          {type !== '' && (
            <span className="node-type" translate="no" title={titleOfType(type)}>
              {type},{' '}
            </span>
          )}
          <NodeExtent layout={layout} row={row} />
        </p>
        {isPreview && <p className="inspector-tools">Preview</p>}
        <div className="inspector-tools" hidden={isPreview}>
          {tools}
        </div>
      </div>
      <div className="inspector-details" role="group" aria-label="Details" tabIndex={0}>
        <div className="inspector-columns">
          {note !== undefined && <p className="inspector-note">{note}</p>}
          {fault && <FaultColumns fault={fault} />}
          {effects.length > 0 && <SideEffectsColumn effects={effects} isExpanded />}
        </div>
        <div className="inspector-columns" data-region={layout.shape(row).region}>
          <NodeBytes layout={layout} row={row} isExpanded />
          <NodeDetails layout={layout} row={row} decompressed={decompressed} />
        </div>
      </div>
    </div>
  )
}

function Tools(node: InspectedNode) {
  const { layout, row } = node
  const { document, meant } = node.bytes
  return (
    <>
      {!meant && <ValueTools document={document} layout={layout} row={row} />}
      {!meant && readableKind(layout, row) !== null && (
        <div className="inspector-inside">
          <ReadAs key={layout.path(row)} layout={layout} document={document} row={row} stop />
        </div>
      )}
      <NodeCopies layout={layout} row={row} />
      <GoTo {...node} />
    </>
  )
}
