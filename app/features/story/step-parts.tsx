/** The parts of a step's panel, in a story or a finding: its arrows as text, and its fields on their bytes. */
import { type ReactNode, useMemo, useState } from 'react'
import { formatQuantity, type FramePart, type Lane, rowText, type SequenceRow } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { Excerpt } from '../../viewer/fields/figure.tsx'

/** Screen readers get these in place of the diagram. */
export const StepArrows = ({
  rows,
  lanes,
}: {
  readonly rows: readonly SequenceRow[]
  readonly lanes: readonly Lane[]
}) => (
  <ul className="story-arrows" aria-label="Arrows of this step">
    {rows.map((row, i) => (
      <li key={i}>{row.kind === 'fold' ? row.title : rowText(row, lanes)}</li>
    ))}
  </ul>
)

interface StepFrameProps {
  /** Such as `SyncGroup request`, and `from shipping-1`. */
  readonly title: string
  readonly party: string
  readonly document: ByteDocument
  /** The parts in `context` are shown without an outline. */
  readonly outlined: readonly FramePart[]
  readonly context?: readonly FramePart[]
  readonly showsSecrets?: boolean
  /** Renders the link to the whole frame, given the field that the user has selected. */
  readonly link: (selected: string | undefined) => ReactNode
}

export function StepFrame({ title, party, document, outlined, context, showsSecrets = false, link }: StepFrameProps) {
  const [selected, setSelected] = useState<string>()
  const { layout } = document.store.getState()
  const excerpt = useMemo(
    () => ({
      parts: [...outlined, ...(context ?? [])].sort((a, b) => a.row - b.row),
      marked: new Set(outlined.map(({ row }) => row)),
    }),
    [outlined, context],
  )
  return (
    <div className="story-part">
      <header>
        <h3 translate="no">
          {title} <span>{[party, formatQuantity(layout.bytes.length, 'byte')].filter(Boolean).join(', ')}</span>
        </h3>
        {link(selected)}
      </header>
      <Excerpt
        {...excerpt}
        document={document}
        layout={layout}
        label={`${title} ${party}`}
        selected={selected}
        onSelect={setSelected}
        isReadOnly
        showsSecrets={showsSecrets}
      />
    </div>
  )
}
