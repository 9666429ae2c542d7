/**
 * The one undo history of a paste: changes of its text and edits of its frames, in the order in which they were made. A
 * step of the text restores the frames that were found in it, and with them the documents that earlier steps belong to.
 * The browser's own history of a text box is not used: it breaks when a script writes into the box.
 */
import { createHistory, type Undoable, type UndoHistory } from '../../../document/history.ts'
import { type Pasted, pasteStore } from '../../../features/paste/paste-store.ts'
import { PASTE_FIELD } from '../../../features/paste/show-paste-box.ts'
import { knownDocument, onFrameEdit, shareHistory } from '../frame-documents.ts'

const TEXT: Undoable<Pasted> = {
  source: () => pasteStore.getState(),
  restore: (pasted) => pasteStore.getState().restore(pasted),
}

export function createPasteHistory(): UndoHistory {
  const history = createHistory()
  return { ...history, undo: () => showStep(history.undo), redo: () => showStep(history.redo) }
}

/** Takes a step, and selects the frame that it changes, so that nothing changes out of sight. */
function showStep(step: () => boolean): boolean {
  const stop = onFrameEdit((edited) => {
    const { found, select } = pasteStore.getState()
    const index = found?.frames.findIndex((frame) => knownDocument(frame) === edited) ?? -1
    if (index >= 0) select(index)
  })
  const isDone = step()
  stop()
  return isDone
}

let current = createPasteHistory()

/** The history of the paste that is shown. */
export const pasteHistory = (): UndoHistory => current

/** Records the paste store's text and frames in `history` from now on. Returns a cleanup function. */
export function recordIn(history: UndoHistory): () => void {
  current = history
  shareHistory(pasteStore.getState().found?.frames ?? [], history)
  return pasteStore.subscribe(({ found }, before) => {
    if (found && found !== before.found) shareHistory(found.frames, history)
  })
}

/** Must be called before each change of the text, or of how it is read. Keystrokes without a pause are one step. */
export function recordText(isTyped = false): void {
  current.record(TEXT, TEXT.source(), isTyped ? 'typed' : undefined)
}

export const undoPaste = (isRedo: boolean): boolean => (isRedo ? current.redo() : current.undo())

/** A step can remove or hide the row or the frame that has the focus, which then goes to the text. Returns a cleanup function. */
export function keepFocusThroughSteps(): () => void {
  return current.store.subscribe(({ canRedo }, before) => {
    const focused = document.activeElement
    if (!canRedo && !before.canRedo) return
    requestAnimationFrame(() => {
      const isRemoved = focused?.isConnected === false && document.activeElement === document.body
      // Safari has `checkVisibility` only from 17.4 on.
      const isHidden =
        focused &&
        'checkVisibility' in focused &&
        focused.isConnected &&
        !focused.checkVisibility({ visibilityProperty: true })
      if (isRemoved || isHidden) document.getElementById(PASTE_FIELD)?.focus({ preventScroll: true })
    })
  })
}
