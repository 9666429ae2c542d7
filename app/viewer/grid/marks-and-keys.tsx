/** The parts of a grid that the first paint does not need: its marks, its keys, and copy and paste. */
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { StoreApi } from 'zustand/vanilla'
import { selectionStore, useSelection } from '../../document/selection.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { ByteWriter } from './byte-writer.ts'
import type { GridCursor } from './grid-cursor.ts'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { LoadFailure } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { useClipboardEvent } from '../../ui/use-clipboard-event.ts'
import { copyFromGrid, pasteIntoGrid } from './grid-clipboard.ts'
import { GridEditor } from './grid-editor.ts'
import { activeGrid } from './grid-status.tsx'
import { type MarkArea, Marks } from './marks.tsx'
import { selectByPointer } from './select-by-pointer.ts'
import './marks-and-keys.css'

function reportFailure(error: unknown): void {
  if (!(error instanceof LoadFailure)) warn(error instanceof Error ? error.message : String(error))
}

interface MarksAndKeysProps extends MarkArea {
  readonly cursor: StoreApi<GridCursor>
  readonly scroller: RefObject<HTMLElement | null>
  /** The number of bytes that the grid draws. */
  readonly length: number
  /** The byte under the pointer, or -1. */
  readonly offsetAt: (event: MouseEvent) => number
  readonly show: (offset: number) => void
  readonly onReady: (editor: GridEditor | null) => void
}

/** The grid's keyboard help, which screen readers read when it gets the focus. */
const KEYS =
  'The arrow keys move by byte and row, and [ and ] move by field. Enter goes to the tree. Hexadecimal digits overwrite the bytes. ' +
  'I inserts bytes, T writes text, G goes to an offset, Control F finds, Escape reverts.'

export function MarksAndKeys({ cursor, scroller, length, offsetAt, show, onReady, ...area }: MarksAndKeysProps) {
  const shown = useShownBytes()
  const { layout, columns, rowHeight } = area
  const [editor] = useState(
    () => new GridEditor(shown, cursor, shown.row === undefined ? new ByteWriter(shown.document) : undefined),
  )
  useLayoutEffect(() => editor.writer?.watch(), [editor])
  useLayoutEffect(() => {
    const element = scroller.current
    const pageRows = (): number => Math.max(1, Math.floor((element?.clientHeight ?? 0) / rowHeight) - 1)
    editor.setView({ layout, columns, length, pageRows, show, element })
  }, [editor, scroller, layout, columns, rowHeight, length, show])
  const byteAt = useEffectEvent(offsetAt)
  useEffect(() => {
    const { element } = editor.getView()
    const listening = new AbortController()
    if (element) selectByPointer(element, editor, (event) => byteAt(event), listening.signal)
    return () => listening.abort()
  }, [editor])
  useClipboardEvent(scroller, 'copy', (event) => {
    if (event.clipboardData && copyFromGrid(editor, event.clipboardData)) event.preventDefault()
  })
  useClipboardEvent(scroller, 'paste', (event) => {
    const text = event.clipboardData?.getData('text/plain') ?? ''
    // Until the user has clicked a byte or selected a field, a paste is meant for the page.
    const isChosen = selectionStore.getState().selected?.document === editor.shown.document.id
    if (text.trim() === '' || (cursor.getState().caret === null && !isChosen)) return
    event.preventDefault()
    // Keys that are typed while the paste is parsed belong after its bytes, so they wait.
    bufferKeys(pasteIntoGrid(editor, text).catch(reportFailure))
  })
  useEffect(() => {
    onReady(editor)
    if (editor.writer) editor.getView().element?.setAttribute('aria-description', KEYS)
    return () => onReady(null)
  }, [editor, onReady])
  const { focused } = useStore(cursor)
  useEffect(() => {
    if (focused) activeGrid.setState({ editor })
  }, [editor, focused])
  useEffect(
    () => () => {
      if (activeGrid.getState().editor === editor) activeGrid.setState({ editor: null })
    },
    [editor],
  )
  // Render again when the selection changes, because the caret follows it.
  useSelection(({ selected }) => selected)
  return (
    <div className="byte-marks" aria-hidden="true">
      <Marks editor={editor} caret={focused && length > 0 ? editor.caret({ layout, length }) : null} {...area} />
    </div>
  )
}
