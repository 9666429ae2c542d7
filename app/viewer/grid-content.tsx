/** Whether a pane's grid shows the bytes on the wire, or those of a decompressed batch. */
import { useEffect, useState } from 'react'
import type { DocumentState } from '../document/byte-document.ts'
import { selectionStore, useSelection } from '../document/selection.ts'
import { useDocument, useShownBytes, type ShownBytes } from '../document/shown-bytes.ts'
import { Segmented } from '../ui/segmented.tsx'

/** The path of the compressed row whose content is shown; undefined for the wire. */
type Content = string | undefined

const findContent = ({ opened }: DocumentState, path = ''): Content =>
  opened.find(({ layout }) => (layout?.row(path) ?? -1) > 0)?.path

/** Opens small batches. The grid follows the selection into and out of them, until the user switches it. */
export function useGridContent({ document, counterpart }: ShownBytes): [Content, (content: Content) => void] {
  const layout = useDocument(document, (state) => state.layout)
  useEffect(() => void document.openSmall(), [document, layout])

  const selection = useSelection(({ selected }) =>
    selected?.document === document.id || counterpart !== undefined ? selected : null,
  )
  const selectedContent = useDocument(document, (state) => findContent(state, counterpart ?? selection?.path))
  const [content, setContent] = useState(selectedContent)
  const [seen, setSeen] = useState({ selection, selectedContent })
  if (selection !== seen.selection || selectedContent !== seen.selectedContent) {
    setSeen({ selection, selectedContent })
    // Selecting all decompressed bytes names their batch, but stays in that grid.
    if (selection && (selection.from !== 'grid' || selectedContent !== undefined)) setContent(selectedContent)
  }
  const isOpen = useDocument(document, ({ opened }) => opened.some(({ path, layout }) => path === content && layout))
  return [isOpen ? content : undefined, setContent]
}

interface GridContentSwitchProps {
  readonly content: Content
  readonly onChange: (content: Content) => void
}

/** Nothing unless a batch is open. */
export function GridContentSwitch({ content, onChange }: GridContentSwitchProps) {
  const { document } = useShownBytes()
  const opened = useDocument(document, (state) => state.opened)
  const [first] = opened
  if (!first) return null
  const origin = first.layout?.origin
  const isPlain = origin?.layout.shape(origin.row).type === 'uncompressed'
  const findNearest = (): Content => {
    const selected = selectionStore.getState().selected?.path ?? ''
    return (opened.find(({ layout }) => layout && selected.startsWith(layout.path(0))) ?? first).path
  }
  return (
    <Segmented
      label="Bytes in the grid"
      options={[
        { value: 'wire', label: 'Wire' },
        { value: 'content', label: isPlain ? 'Records' : 'Decompressed' },
      ]}
      value={content === undefined ? 'wire' : 'content'}
      onChange={(value) => onChange(value === 'wire' ? undefined : findNearest())}
    />
  )
}
