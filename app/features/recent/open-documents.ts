/** The documents of this tab in the browser's history, and which of them hold edits. */
import { currentEntry, replaceUrl } from '../../routing/browser-history.ts'
import { EDITED_KEY, editedDocuments, newId, absoluteUrl } from '../../routing/router.ts'

/** The URL that opens a stored document. The router removes the id from it on arrival. */
export const storedDocumentHref = (href: string, document: string): string =>
  `${href}${href.includes('?') ? '&' : '?'}document=${document}`

/** Whether the current history entry, and so the URL, belongs to this document. */
const isShown = (document: string): boolean => currentEntry()?.document === document

/** Gives a document another id, because the old one belongs to another tab. Returns the id. */
export function renameDocument(document: string): string {
  const id = newId()
  if (isShown(document)) replaceUrl({}, { document: id })
  return id
}

/** Records whether a document has edits, so that a plain link to its page reopens them. */
export function noteEdited(page: string, document: string, isEdited: boolean): void {
  const href = absoluteUrl(page)
  if ((editedDocuments.get(href) === document) === isEdited) return
  if (isEdited) editedDocuments.set(href, document)
  else editedDocuments.delete(href)
  saveEditedDocuments()
}

/** Forgets documents that were removed. */
export function forgetEdited(documents: readonly string[]): void {
  for (const [href, document] of editedDocuments) if (documents.includes(document)) editedDocuments.delete(href)
  saveEditedDocuments()
}

function saveEditedDocuments(): void {
  try {
    sessionStorage.setItem(EDITED_KEY, JSON.stringify([...editedDocuments]))
  } catch {
    // If the storage is blocked or full, the map lasts until a reload.
  }
}
