/** Handles a paste outside any field, and a drop anywhere on the page. */
import { pageCommands } from '../../routing/page-commands.ts'
import { loadCode, tryToLoad } from '../../ui/load-code.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { onPagePaste } from '../../ui/page-paste.ts'
import { viewStore } from '../../ui/view-store.ts'
import { warnOfFiles } from '../conversation/file-warnings.ts'
import { acceptInput } from './accept-input.ts'
import { listFolders } from './dropped-folders.ts'

/**
 * The dropped files, with the contents of folders such as a broker's log directory. Must be called during the drop
 * event: the browser empties `transfer` afterwards.
 */
async function listDroppedFiles(transfer: DataTransfer): Promise<File[] | undefined> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  return entries.some(({ isDirectory }) => isDirectory) ? listFolders(entries) : [...transfer.files]
}

function pasteText(text: string): void {
  if (!pageCommands().paste?.(text)) void acceptAndShow(text)
}

/** Listens until `signal` aborts. `isTyping` says whether a paste belongs to a text field. */
export function listenForPasteAndDrop(isTyping: (target: EventTarget | null) => boolean, signal: AbortSignal): void {
  const onPaste = (event: ClipboardEvent): void => {
    if (event.defaultPrevented || isTyping(event.target) || isOverlayOpen()) return
    const text = event.clipboardData?.getData('text/plain') ?? ''
    const files = [...(event.clipboardData?.files ?? [])]
    if (text.trim() === '' && files.length === 0) return
    event.preventDefault()
    if (text.trim() !== '') pasteText(text)
    else if (!pageCommands().pasteFiles?.(files)) void acceptAndShow(files)
  }
  let isPrepared = false
  const onDragOver = (event: DragEvent): void => {
    const types = event.dataTransfer?.types ?? []
    if (
      event.defaultPrevented ||
      !(types.includes('Files') || (types.includes('text/plain') && !isTyping(event.target)))
    )
      return
    // Without this, the browser would leave the page to show the file.
    event.preventDefault()
    if (!isPrepared && types.includes('Files')) {
      isPrepared = true
      // Preload the code. If that fails, the drop tries again and reports it.
      tryToLoad(() => import('./accept-files.ts')).then(
        ({ prepareForFiles }) => prepareForFiles(),
        () => undefined,
      )
    }
  }
  const onDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])]
    const text = event.dataTransfer?.getData('text/plain') ?? ''
    if (event.defaultPrevented || (files.length === 0 && (text === '' || isTyping(event.target)))) return
    event.preventDefault()
    if (files.length === 0) void acceptAndShow(text)
    else
      void listDroppedFiles(event.dataTransfer!).then(
        (all) => all && (all.length > 0 ? acceptAndShow(all) : warnOfFiles(`${files[0]!.name} is empty.`)),
        () => warnOfFiles(`${files[0]!.name} cannot be read. Check its permissions, and drop it again.`),
      )
  }
  onPagePaste(pasteText, signal)
  document.addEventListener('paste', onPaste, { signal })
  document.addEventListener('dragover', onDragOver, { signal })
  document.addEventListener('drop', onDrop, { signal })
}

/** Opens text or files as a new paste. On the paste page, a file replaces the text. */
export async function acceptAndShow(from: string | readonly File[]): Promise<void> {
  const { openFiles } = pageCommands()
  if (typeof from !== 'string' && openFiles) return openFiles(from)
  const { openPaste } = await loadCode(() => import('./active-paste.ts'), 'The decoder')
  await acceptInput(from, (input) => {
    viewStore.getState().openDialog(null)
    openPaste(input)
  })
}
