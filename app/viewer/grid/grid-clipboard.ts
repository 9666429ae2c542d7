/** Copy and paste in a byte grid. */
import { formatNumber, hexText, printable, secretsIn, utf8Encode } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { bufferKeys } from '../../ui/key-buffer.ts'
import { LoadFailure } from '../../ui/load-code.ts'
import { say, warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { bytesInWorker } from '../../workers/run-job.ts'
import type { GridEditor } from './grid-editor.ts'

/** Copies the selected bytes, or those of the selected field. False if the browser should copy its own text selection. */
export function copyFromGrid(editor: GridEditor, data: DataTransfer): boolean {
  const { layout } = editor.getView()
  const { selected } = selectionStore.getState()
  const row = selected?.document === editor.shown.document.id ? layout.row(selected.path) : -1
  const range = editor.range() ?? (row < 0 ? null : { start: layout.start(row), end: layout.end(row) })
  if (!range || document.getSelection()?.isCollapsed === false) return false
  const isSecret = secretsIn(layout, 0).some(({ start, end }) => start < range.end && end > range.start)
  if (isSecret && !viewStore.getState().secretsShown)
    say('Not copied: these bytes hold a password or a token. Show it first')
  else {
    const bytes = layout.bytes.subarray(range.start, range.end)
    const text = editor.mode.getState().isText ? printable(bytes) : null
    data.setData('text/plain', text ?? hexText(bytes))
  }
  return true
}

/** Parses a text in any form that the paste box accepts, and writes its bytes. In text mode, it writes the text itself. */
export function pasteIntoGrid(editor: GridEditor, text: string): void {
  if (!editor.canWrite()) return
  editor.endWrite()
  const { signal } = new AbortController()
  const { isText } = editor.mode.getState()
  const written = (isText ? Promise.resolve(utf8Encode(text)) : bytesInWorker(text, { signal })).then(
    (bytes) => {
      editor.writeBytes(bytes)
      editor.endWrite()
      say(`${formatNumber(bytes.length)} ${bytes.length === 1 ? 'byte is' : 'bytes are'} written`)
    },
    (error: unknown) => {
      if (!(error instanceof LoadFailure)) warn(error instanceof Error ? error.message : String(error))
    },
  )
  // Keys that are typed while the paste is parsed belong after its bytes, so they wait.
  bufferKeys(written)
}
