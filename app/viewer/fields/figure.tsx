/** The Fields view inside a text: an excerpt of a frame, and the explanation of its selected field. */
import { useMemo } from 'react'
import { frameParts, sameBytes, type FramePart, type FrameSpec, type Layout } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { withRowLabels } from '../../text/row-labels.ts'
import { FigureInspector } from '../inspector/brief-inspector.tsx'
import { NodeDetails } from '../inspector/node-details.tsx'
import { findSideEffects } from '../inspector/side-effects.ts'
import { excerptLines, type Line, locateCell, scatteredLines, withOpened } from './field-lines.ts'
import { FieldsView, type FieldSelection } from './fields-view.tsx'
import '../inspector/inspector.css'
import './figure.css'

const documents = new WeakMap<Uint8Array, ByteDocument>()

function documentFor(bytes: Uint8Array, spec: FrameSpec): ByteDocument {
  const document = documents.get(bytes) ?? createByteDocument({ id: 'figure', bytes, spec })
  documents.set(bytes, document)
  return document
}

/** The document of a figure, shared by all components that show the same array. Its edits are not stored. */
export function useFigure({ bytes, spec }: { readonly bytes: Uint8Array; readonly spec: FrameSpec }) {
  const document = documentFor(bytes, spec)
  const layout = useDocument(document, (state) => state.layout)
  return { document, layout, isEdited: !sameBytes(layout.bytes, bytes), reset: () => document.replace({ bytes }) }
}

interface ExcerptProps extends FieldSelection {
  readonly document: ByteDocument
  /** The document's current layout. */
  readonly layout: Layout
  /** The parts of the frame to show. Gaps between them are marked. */
  readonly parts: readonly FramePart[]
  readonly label: string
  readonly isReadOnly?: boolean
  readonly showsSecrets?: boolean
  /** The rows to outline. With it, the parts are laid out as scattered fields. */
  readonly marked?: ReadonlySet<number>
}

export function Excerpt({ layout, parts, marked, ...view }: ExcerptProps) {
  const { document, selected } = view
  const opened = useDocument(document, (state) => state.opened)
  const lines = useMemo(() => {
    if (marked) return scatteredLines(layout, parts, marked)
    const split = (content: Layout): Line[] => excerptLines(content, frameParts(content), selected)
    return withOpened(excerptLines(layout, parts, selected), { layout, opened }, split)
  }, [layout, opened, parts, selected, marked])
  return (
    <>
      <FieldsView lines={lines} {...view} />
      <SelectedField document={document} lines={lines} selected={selected} />
    </>
  )
}

interface SelectedFieldProps extends Pick<ExcerptProps, 'document' | 'selected'> {
  readonly lines: readonly Line[]
  /** Needed where several figures can have a selection. */
  readonly label?: string
}

/** Explains the selected field and what its edit changed, if the lines show that field. */
export function SelectedField({ document, lines, selected, label = 'About this field' }: SelectedFieldProps) {
  const state = useDocument(document, (all) => all)
  const position = locateCell(lines, selected)
  if (!position || selected === undefined) return null
  const { layout } = lines[position.line]!
  const effects = state.lastEdit?.path === selected ? findSideEffects(state.lastEdit, state) : []
  return <FigureInspector layout={layout} row={layout.row(selected)} effects={effects} label={label} />
}

/** For an embed and for Present: how the bytes of a field become its value, since when it exists, and what it is for. */
export function FieldDetails({ layout, row }: { readonly layout: Layout; readonly row: number }) {
  return (
    <div
      className="field-details"
      data-region={layout.shape(row).region}
      role="region"
      aria-label="About this field"
      tabIndex={0}
    >
      <p className="mono" translate="no">
        {withRowLabels(layout.path(row))} <span>{layout.shape(row).type}</span>
      </p>
      <div className="inspector-columns">
        <NodeDetails layout={layout} row={row} />
      </div>
    </div>
  )
}
