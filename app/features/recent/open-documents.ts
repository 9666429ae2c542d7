/** The documents of this tab in the browser's history, and which of them hold edits. */
import type { Arrival, OpenPage } from '../../document/open-pages.ts'
import { documentOf, keyOf, type StoredInfo } from '../../document/stored-documents.ts'
import { currentEntry, type HistoryEntry, type ShownState } from '../../routing/browser-history.ts'
import { EDITED_KEY, editedDocuments, absoluteUrl, type Visit } from '../../routing/router.ts'
import { onFlushWrites } from '../../ui/flush-writes.ts'

export const RECENT_HREF = './#recent'

/** The URL that opens a stored document. The router removes the id from it on arrival. */
export const storedDocumentHref = (href: string, document: string): string =>
  `${href}${href.includes('?') ? '&' : '?'}document=${document}`

/** What the current history entry says about the document of a visit. */
export function readArrival({ id, document, isReturn }: Visit): Arrival & Pick<ShownState, 'edited'> {
  const shown = currentEntry()?.shown
  return shown?.formatVersion === 1
    ? { ...shown, isReturn, isLink: false, isLoad: id === 0, isInUrl: shown.edited !== undefined }
    : { document, isReturn, isLink: true }
}

/** For the history entry. `edited` are the ids of the edited frames, if the URL has all frames. */
export const nameShown = (page: OpenPage, edited?: readonly string[]): Pick<HistoryEntry, 'shown'> => ({
  shown: { formatVersion: 1, ...page.name(), edited },
})

const ENTRY_DELAY_MS = 300

/**
 * Calls `write`, which updates the history entry, a moment after the last `schedule`. A reload gets the entry as it was
 * before the page was left, so one that would not lead to the shown document is written at once.
 */
export function followInEntry(page: OpenPage, write: () => void) {
  let timer: ReturnType<typeof setTimeout> | undefined
  const writeNow = (): void => {
    clearTimeout(timer)
    timer = undefined
    write()
  }
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(writeNow, ENTRY_DELAY_MS)
  }
  const stops = [
    onFlushWrites(() => (timer === undefined ? undefined : writeNow())),
    page.status.subscribe(() => (page.isFoundBy(currentEntry()?.shown) ? schedule() : writeNow())),
    () => clearTimeout(timer),
  ]
  return { schedule, stop: (): void => stops.forEach((stop) => stop()) }
}

/** Lets a plain link to a page reopen the edits of a model, for as long as it has some. */
export function followEdited(href: string, page: OpenPage, hasEdits: () => boolean): void {
  const url = absoluteUrl(href)
  let noted: string | undefined
  page.status.subscribe((status) => {
    const name = hasEdits() ? status.name : undefined
    if (name === noted && (name === undefined || editedDocuments.get(url) === name)) return
    if (name !== undefined) editedDocuments.set(url, name)
    else if (editedDocuments.get(url) === noted) editedDocuments.delete(url)
    noted = name
    saveEditedDocuments()
  })
}

/** Forgets the records that were removed. */
export function forgetEdited(removed: readonly StoredInfo[]): void {
  const names = new Set(removed.flatMap((info) => [keyOf(info), documentOf(info), ...(info.continues ?? [])]))
  for (const [href, name] of editedDocuments) if (names.has(name)) editedDocuments.delete(href)
  saveEditedDocuments()
}

function saveEditedDocuments(): void {
  try {
    sessionStorage.setItem(EDITED_KEY, JSON.stringify([...editedDocuments]))
  } catch {
    // If the storage is blocked or full, the map lasts until a reload.
  }
}
