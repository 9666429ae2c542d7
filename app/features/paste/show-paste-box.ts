/** The way to the paste box from anywhere; separate from the box, because the first paint needs only this. */
import { viewStore } from '../../ui/view-store.ts'

/** The field of the paste box. */
export const PASTE_FIELD = 'paste-text'

/** Moves the keyboard to the box in the page, or opens one over the page. React may not have taken over the one in the page yet. */
export function showPasteBox(): void {
  const field = document.getElementById(PASTE_FIELD)
  if (field) field.focus()
  else viewStore.getState().openDialog('paste')
}
