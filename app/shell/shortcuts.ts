/** The keys that work anywhere on a page; grid, tree and stepper have keys of their own. */
import { selectionStore } from '../document/selection.ts'
import { announce, say, sayRetractably } from '../ui/messages.ts'
import { isPageKey } from '../ui/use-page-keys.ts'
import { viewStore } from '../ui/view-store.ts'
import { pageCommands } from '../routing/page-commands.ts'
import { showPasteBox } from '../features/paste/show-paste-box.ts'
import { listenForPasteAndDrop } from '../features/paste/paste-and-drop.ts'
import { hasOwnUndo, isCharacter, isTextField, undoDirection } from '../ui/keys.ts'
import {
  copyFromSelection,
  isAimedAtValue,
  isFieldSelected,
  pasteIntoSelection,
  typeIntoSelection,
} from '../viewer/editors/type-to-edit.ts'

/** Listens for the page's keys. Returns a cleanup function. */
export function listenForShortcuts(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (!isPageKey(event, ({ target }) => hasOwnUndo(target))) return
    undoOrRedo(event)
    if (isTextField(event.target)) return
    // No preventDefault: other parts of the page also close on Escape.
    if (event.key === 'Escape') {
      selectionStore.getState().clear()
      pageCommands().restoreBoth?.()
    }
    if (typeIntoSelection(event) || !isCharacter(event)) return
    if (event.key === '/') document.getElementById('search')?.focus()
    else if (event.key === 'v' && !isFieldSelected()) showPasteBox()
    else if (event.key === '?') viewStore.getState().openDialog('help')
    else if (event.key === ',') stepVersion(event, -1)
    else if (event.key === '.') stepVersion(event, 1)
    else if (event.key === 'm') pageCommands().toggleBoth?.()
    else return
    event.preventDefault()
  }
  const stop = new AbortController()
  // On the window, so that a page's own keys, such as J and K, come first.
  addEventListener('keydown', onKey, { signal: stop.signal })
  document.addEventListener('copy', copyFromSelection, { signal: stop.signal })
  document.addEventListener('paste', pasteIntoSelection, { signal: stop.signal })
  listenForPasteAndDrop(isTextField, stop.signal)
  return () => stop.abort()
}

/** On an editable value, a comma or a full stop is more likely the start of a text than a wish for another version. */
function stepVersion(event: KeyboardEvent, by: number): void {
  const { stepVersion: step } = pageCommands()
  if (!step || !isAimedAtValue(event)) return step?.(by)
  const retract = sayRetractably('Typing replaces the selected value. To change the version, press Escape first.')
  addEventListener('input', retract, { once: true })
}

function undoOrRedo(event: KeyboardEvent): void {
  const direction = undoDirection(event)
  const { undo } = pageCommands()
  if (!direction || !undo) return
  const redo = direction === 'redo'
  event.preventDefault()
  const done = undo(redo)
  if (done) announce(redo ? 'Redone' : 'Undone')
  else say(redo ? 'There is nothing to redo' : 'There is nothing to undo')
}
