/** Copying bytes from a grid, and pasting into it. */
import { formatNumber, hexText, printable, sameBytes, utf8Encode } from '../../../codec/index.ts'
import { copyAndSay } from '../../ui/copy-text.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { selectionStore } from '../../document/selection.ts'
import { say } from '../../ui/messages.ts'
import { pasteOnPage } from '../../ui/page-paste.ts'
import { viewStore } from '../../ui/view-store.ts'
import { bytesInWorker, holdsFrame } from '../../workers/run-job.ts'
import {
  findCopiedPart,
  hasBytes,
  lacksAll,
  refuseSecrets,
  rememberCopy,
  SAME_BYTES_NOTE,
  warnOfMasks,
} from '../copy/copied-part.ts'
import type { GridEditor } from './grid-editor.ts'

/** -1 if the selection is not in this grid. */
function findSelectedRow(editor: GridEditor): number {
  const { selected } = selectionStore.getState()
  return selected?.document === editor.shown.document.id ? editor.getView().layout.row(selected.path) : -1
}

/** Copies the selected bytes, or those of the selected field. False if the browser should copy its own text selection. */
export function copyFromGrid(editor: GridEditor, data: DataTransfer): boolean {
  const { layout } = editor.getView()
  const row = findSelectedRow(editor)
  const range = editor.range() ?? (row < 0 ? null : { start: layout.start(row), end: layout.end(row) })
  if (!range || document.getSelection()?.isCollapsed === false) return false
  const state = editor.shown.document.store.getState()
  const secrets = documentSecrets(state, layout).filter(({ start, end }) => start < range.end && end > range.start)
  const bytes = layout.bytes.subarray(range.start, range.end)
  const copy = (write: (text: string) => void): void => {
    const text = (editor.mode.getState().isText ? printable(bytes) : null) ?? hexText(bytes)
    write(text)
    rememberCopy(text, bytes, layout)
    warnOfMasks(state, bytes)
  }
  if (secrets.length === 0 || viewStore.getState().secretsShown || lacksAll(state, layout, secrets))
    copy((text) => data.setData('text/plain', text))
  else refuseSecrets(secrets, () => copy((text) => void copyAndSay('The selection', text)))
  return true
}

/** Whether a copy would take these very bytes now. The caret can be anywhere in the field, which is copied whole. */
function isSelected(editor: GridEditor, bytes: Uint8Array): boolean {
  const { layout } = editor.getView()
  const [range, row] = [editor.range(), findSelectedRow(editor)]
  if (range) return sameBytes(layout.bytes.subarray(range.start, range.end), bytes)
  return row >= 0 && !editor.mode.getState().inserts && hasBytes(layout, row, bytes)
}

/**
 * Writes the bytes of a text in any form, or in text mode the text itself. A whole frame goes to the page as a new one,
 * unless it can replace the selected bytes without overwriting their neighbours. Returns the message for the user.
 */
async function writeText(editor: GridEditor, text: string): Promise<string | undefined> {
  const part = findCopiedPart(text)?.bytes
  if (part && isSelected(editor, part)) return SAME_BYTES_NOTE
  const range = editor.writer && editor.range()
  const isAllSelected = range?.start === 0 && range.end === editor.getView().length
  const isFrame = !part && (await holdsFrame(text))
  if (isFrame && !range && pasteOnPage(text)) return undefined
  if (!editor.canWrite()) return undefined
  editor.endWrite()
  const isText = editor.mode.getState().isText && !isFrame
  // A copied value, such as 1500, can look like hex.
  const ownBytes = part && (!isText || text === hexText(part)) ? part : undefined
  const bytes = ownBytes ?? (isText ? utf8Encode(text) : await bytesInWorker(text, new AbortController()))
  // Writing them would correct a wrong length or checksum around them.
  if (range && isSelected(editor, bytes)) return SAME_BYTES_NOTE
  const overruns = range && !isAllSelected && !editor.mode.getState().inserts && bytes.length > range.end - range.start
  if (isFrame && overruns && pasteOnPage(text)) return undefined
  if (isFrame && isAllSelected) {
    // Overwriting would keep the end of a longer frame, and correct the size.
    editor.go(0)
    editor.shown.document.replace({ bytes })
  } else editor.writeBytes(bytes)
  editor.endWrite()
  return `${formatNumber(bytes.length)} ${bytes.length === 1 ? 'byte is' : 'bytes are'} written`
}

export async function pasteIntoGrid(editor: GridEditor, text: string): Promise<void> {
  const outcome = await writeText(editor, text)
  if (outcome !== undefined) say(outcome)
}
