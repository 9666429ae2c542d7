/** Takes what is pasted outside a field, or dropped anywhere, and shows it. */
import { tryToLoad } from '../../ui/load-code.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { captureConversation } from '../conversation/conversation-store.ts'
import { warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { navigate, PASTE_HREF } from '../../routing/router.ts'
import { listDroppedFiles } from './dropped-files.ts'
import { pasteStore } from './paste-store.ts'
import { take } from './take.ts'

/** Listens until `signal` is given; `isTyping` tells whether a paste belongs to a field. */
export function takePastes(isTyping: (target: EventTarget | null) => boolean, signal: AbortSignal): void {
  const onPaste = (event: ClipboardEvent): void => {
    if (event.defaultPrevented || isTyping(event.target) || isOverlayOpen()) return
    const text = event.clipboardData?.getData('text/plain') ?? ''
    const files = [...(event.clipboardData?.files ?? [])]
    if (text.trim() === '' && files.length === 0) return
    event.preventDefault()
    void takeAndShow(text.trim() === '' ? files : text)
  }
  let isPrepared = false
  const onDragOver = (event: DragEvent): void => {
    const types = event.dataTransfer?.types ?? []
    if (
      event.defaultPrevented ||
      !(types.includes('Files') || (types.includes('text/plain') && !isTyping(event.target)))
    )
      return
    // Without it the browser would leave the page to show the file.
    event.preventDefault()
    if (!isPrepared && types.includes('Files')) {
      isPrepared = true
      captureConversation.prepare()
      // The drop reports a failure.
      tryToLoad(() => import('./take-files.ts')).catch(() => undefined)
    }
  }
  const onDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])]
    const text = event.dataTransfer?.getData('text/plain') ?? ''
    if (event.defaultPrevented || (files.length === 0 && (text === '' || isTyping(event.target)))) return
    event.preventDefault()
    if (files.length === 0) void takeAndShow(text)
    else
      void listDroppedFiles(event.dataTransfer!).then(
        (all) => (all.length > 0 ? takeAndShow(all) : warn(`${files[0]!.name} is empty.`)),
        () => warn(`${files[0]!.name} cannot be read. Check its permissions, and drop it again.`),
      )
  }
  document.addEventListener('paste', onPaste, { signal })
  document.addEventListener('dragover', onDragOver, { signal })
  document.addEventListener('drop', onDrop, { signal })
}

/** Opens text or files as a new paste. On the paste page, a file replaces the text. */
export async function takeAndShow(from: string | readonly File[]): Promise<void> {
  if (!(await take(from))) return
  viewStore.getState().openDialog(null)
  if (typeof from !== 'string' && /[?&]paste\b/.test(currentUrl().search)) return
  pasteStore.setState({ found: null })
  navigate(PASTE_HREF)
}
