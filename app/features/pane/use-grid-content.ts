/** Whether a frame's grid shows the bytes on the wire, or those of a decompressed batch. */
import { useEffect, useState } from 'react'
import type { ByteDocument, DocumentState, LastEdit } from '../../document/byte-document.ts'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { type ShownBytes, useDocument } from '../../document/shown-bytes.ts'

/** The path of the compressed row whose content is shown; undefined for the wire. */
type Content = string | undefined

const findContent = ({ opened }: DocumentState, path: string): Content =>
  opened.find(({ layout }) => (layout?.row(path) ?? -1) > 0)?.path

/** The last edit, if it set a field outside all compressed rows, such as a batch's codec. */
const findWireEdit = ({ lastEdit }: DocumentState): LastEdit | null =>
  lastEdit?.op === 'set' && lastEdit.layout.row(lastEdit.path) >= 0 ? lastEdit : null

/**
 * Returns what the grid shows, and a setter. The grid follows the selection into and out of decompressed batches until
 * the user switches it. Choosing a codec shows the compressed bytes, even if that compresses the selected record. This
 * hook also opens the small batches.
 */
export function useGridContent({ document, counterpart }: ShownBytes): [Content, (content: Content) => void] {
  const layout = useDocument(document, (state) => state.layout)
  useEffect(() => void document.openSmall(), [document, layout])

  const selection = useSelection(({ selected }) =>
    selected?.document === document.id || counterpart !== undefined ? selected : null,
  )
  const path = counterpart ?? selection?.path ?? ''
  const selectedContent = useDocument(document, (state) => findContent(state, path))
  const wireEdit = useDocument(document, findWireEdit)
  const [content, setContent] = useState(selectedContent)
  const isOnWire = layout.row(path) >= 0
  const [seen, setSeen] = useState({ selection, selectedContent, wireEdit, wasOnWire: isOnWire })
  if (selection !== seen.selection || selectedContent !== seen.selectedContent || wireEdit !== seen.wireEdit) {
    const isNewSelection = selection !== seen.selection
    const isNewWireEdit = wireEdit !== null && wireEdit !== seen.wireEdit
    const wasOnWire = isOnWire || (seen.wasOnWire && !isNewSelection)
    setSeen({ selection, selectedContent, wireEdit, wasOnWire })
    const hasMoved = isNewSelection || selectedContent !== seen.selectedContent
    // Selecting all decompressed bytes selects the batch's own path, which must not switch the grid back to the wire.
    const isWithinGrid = selection?.from === 'grid' && selectedContent === undefined
    if (isNewWireEdit) setContent(undefined)
    else if (selection && hasMoved && !isWithinGrid)
      setContent(wasOnWire && !isNewSelection ? undefined : selectedContent)
  }
  const isOpen = useDocument(document, ({ opened }) => opened.some((row) => row.path === content && row.layout))
  return [isOpen ? content : undefined, setContent]
}

/** The path of the open batch that has the selection, or else of the first open batch. */
export function findNearestContent({ store }: ByteDocument): Content {
  const { opened } = store.getState()
  const selected = selectionStore.getState().selected?.path ?? ''
  return (opened.find(({ layout }) => layout && selected.startsWith(layout.path(0))) ?? opened[0])?.path
}
