/**
 * Focuses or opens the paste box from anywhere. It is separate from the box, because the first paint needs only this.
 */
import { bufferKeys } from '../../ui/input-buffer.ts'
import { loadPage, navigate, PASTE_HREF } from '../../routing/router.ts'

/** The id of the paste box's text area. */
export const PASTE_FIELD = 'paste-text'

/** Focuses the box in the page, which may not be hydrated yet, or goes to the paste page. */
export function showPasteBox(): void {
  const field = document.getElementById(PASTE_FIELD)
  if (field) field.focus()
  else bufferKeys(loadPage('paste').then(() => navigate(PASTE_HREF)))
}
