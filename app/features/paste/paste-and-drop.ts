/** Handles a paste outside any field, and a drop anywhere on the page. */
import { isInPartitionFolder } from '../../../codec/index.ts'
import { pageCommands } from '../../routing/page-commands.ts'
import { tryToLoad } from '../../ui/load-code.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { onPagePaste } from '../../ui/page-paste.ts'
import { captureConversation } from '../conversation/conversation-store.ts'
import { warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { openPaste } from './show-paste-box.ts'
import { pasteStore } from './paste-store.ts'
import { acceptInput } from './accept-input.ts'

/**
 * The dropped files, with the contents of folders such as a broker's log directory. Must be called during the drop
 * event: the browser empties `transfer` afterwards.
 */
async function listDroppedFiles(transfer: DataTransfer): Promise<File[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  return entries.some(({ isDirectory }) => isDirectory) ? listFiles(entries) : [...transfer.files]
}

async function listFiles(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const lists = entries.map(async (entry) =>
    entry.isDirectory
      ? listFiles(await readFolder(entry as FileSystemDirectoryEntry))
      : [await openFile(entry as FileSystemFileEntry)],
  )
  return (await Promise.all(lists)).flat()
}

/** Such as `.lock` or `.git`. A topic's name can begin with a dot too, but its partitions are wanted. */
const isHidden = ({ name, isDirectory }: FileSystemEntry): boolean =>
  name.startsWith('.') && !(isDirectory && isInPartitionFolder(`${name}/0.log`))

/** Lists a folder without its hidden entries, which the user does not see there either. */
async function readFolder(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
  const entries: FileSystemEntry[] = []
  // Chromium returns at most 100 entries for each call.
  for (let batch = await next(); batch.length > 0; batch = await next()) entries.push(...batch)
  return entries.filter((entry) => !isHidden(entry))
}

/**
 * Opens a file of a dropped folder. It is named by its path, because only the folder's name gives a segment's
 * partition.
 */
async function openFile(entry: FileSystemFileEntry): Promise<File> {
  const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject))
  return new File([file], entry.fullPath.slice(1))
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
      captureConversation.prepare()
      // Preload the code. If that fails, the drop tries again and reports it.
      tryToLoad(() => import('./accept-files.ts')).catch(() => undefined)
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
        (all) => (all.length > 0 ? acceptAndShow(all) : warn(`${files[0]!.name} is empty.`)),
        () => warn(`${files[0]!.name} cannot be read. Check its permissions, and drop it again.`),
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
  if (typeof from !== 'string' && openFiles) {
    openFiles(from)
    return
  }
  if (!(await acceptInput(from))) return
  viewStore.getState().openDialog(null)
  pasteStore.setState({ found: null })
  openPaste()
}
