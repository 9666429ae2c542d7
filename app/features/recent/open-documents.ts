/** The documents of this tab in the browser's history, and which of them hold edits. */
import { currentEntry, replaceUrl } from '../../routing/browser-history.ts'
import { EDITED_KEY, editedDocuments, newId, wholeAddress } from '../../routing/router.ts'

/** The address that shows a kept document, from that of its page. The id leaves it again when the page is there. */
export const keptHref = (href: string, document: string): string =>
  `${href}${href.includes('?') ? '&' : '?'}document=${document}`

/** Whether a document is what the browser's current history entry shows, so that the address is its own. */
export const isShown = (document: string): boolean => currentEntry()?.document === document

/** Gives a document another id, because the old one belongs to another tab. Returns the id. */
export function renameDocument(document: string): string {
  const id = newId()
  if (isShown(document)) replaceUrl({}, { document: id })
  return id
}

/** Notes whether a document holds edits: a link to nothing but its page then leads to them. */
export function noteEdited(page: string, document: string, isEdited: boolean): void {
  const href = wholeAddress(page)
  if ((editedDocuments.get(href) === document) === isEdited) return
  if (isEdited) editedDocuments.set(href, document)
  else editedDocuments.delete(href)
  remember()
}

/** Forgets documents that were removed. */
export function forgetEdited(documents: readonly string[]): void {
  for (const [href, document] of editedDocuments) if (documents.includes(document)) editedDocuments.delete(href)
  remember()
}

function remember(): void {
  try {
    sessionStorage.setItem(EDITED_KEY, JSON.stringify([...editedDocuments]))
  } catch {
    // Forbidden or full: the notes last until the page is loaded again.
  }
}
