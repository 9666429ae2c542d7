/** Whether a pane's grid shows the bytes on the wire, or those of a decompressed batch. */
import { useEffect, useState } from 'react'
import type { ByteDocument, DocumentState } from '../document/byte-document.ts'
import { selectionStore, useSelection } from '../document/selection.ts'
import { useDocument, type ShownBytes } from '../document/shown-bytes.ts'

/** The path of the compressed row whose content is shown; undefined for the wire. */
type Content = string | undefined

const findContent = ({ opened }: DocumentState, path = ''): Content =>
  opened.find(({ layout }) => (layout?.row(path) ?? -1) > 0)?.path

/**
 * Returns what the grid shows, and a setter. The grid follows the selection into and out of decompressed batches until
 * the user switches it. This hook also opens the small batches.
 */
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
    // Selecting all decompressed bytes selects the batch's own path, which must not switch the grid back to the wire.
    if (selection && (selection.from !== 'grid' || selectedContent !== undefined)) setContent(selectedContent)
  }
  const isOpen = useDocument(document, ({ opened }) => opened.some(({ path, layout }) => path === content && layout))
  return [isOpen ? content : undefined, setContent]
}

/** The path of the open batch that has the selection, or else of the first open batch. */
export function findNearestContent({ store }: ByteDocument): Content {
  const { opened } = store.getState()
  const selected = selectionStore.getState().selected?.path ?? ''
  return (opened.find(({ layout }) => layout && selected.startsWith(layout.path(0))) ?? opened[0])?.path
}
