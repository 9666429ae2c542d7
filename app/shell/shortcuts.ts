/** The keys that work anywhere on a page; grid, tree and stepper have keys of their own. */
import { announce, say } from '../ui/messages.ts'
import { isOverlayOpen } from '../ui/overlay.ts'
import { viewStore } from '../ui/view-store.ts'
import { pageCommands } from '../routing/page-commands.ts'
import { showPasteBox } from '../features/paste/show-paste-box.ts'
import { listenForPasteAndDrop } from '../features/paste/paste-and-drop.ts'

/** Listens for the page's keys. Returns a cleanup function. */
export function listenForShortcuts(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || isOverlayOpen()) return
    if ((event.ctrlKey || event.metaKey) && !event.altKey) undoOrRedo(event)
    if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return
    if (event.key === '/') document.getElementById('search')?.focus()
    else if (event.key === 'v') showPasteBox()
    else if (event.key === '?') viewStore.getState().openDialog('help')
    else if (event.key === ',') pageCommands().stepVersion?.(-1)
    else if (event.key === '.') pageCommands().stepVersion?.(1)
    else if (event.key === 'm') pageCommands().toggleBoth?.()
    else {
      // No preventDefault: other parts of the page also close on Escape.
      if (event.key === 'Escape') pageCommands().restoreBoth?.()
      return
    }
    event.preventDefault()
  }
  const stop = new AbortController()
  document.addEventListener('keydown', onKey, { signal: stop.signal })
  listenForPasteAndDrop(isTyping, stop.signal)
  return () => stop.abort()
}

/** Whether the target is a text field, which handles letters and undo itself. */
function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (target.isContentEditable || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement)
    return true
  return target instanceof HTMLInputElement && !['checkbox', 'radio', 'button', 'range'].includes(target.type)
}

function undoOrRedo(event: KeyboardEvent): void {
  const key = event.key.toLowerCase()
  const redo = (key === 'z' && event.shiftKey) || (key === 'y' && !event.shiftKey)
  if ((!redo && key !== 'z') || isTyping(event.target)) return
  const { undo } = pageCommands()
  if (!undo) return
  event.preventDefault()
  const done = undo(redo)
  if (done) announce(redo ? 'Redone' : 'Undone')
  else say(redo ? 'There is nothing to redo' : 'There is nothing to undo')
}
