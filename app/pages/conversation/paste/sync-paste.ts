/** Connects the paste of a visit with the stored documents, and with its entry in the browser's history. */
import { OpenPages } from '../../../document/open-pages.ts'
import { selectionStore } from '../../../document/selection.ts'
import { activate } from '../../../features/paste/active-paste.ts'
import { Paste } from '../../../features/paste/paste.ts'
import { reloadSample } from '../../../features/paste/samples.ts'
import { isRetyped } from '../../../features/paste/text-change.ts'
import { followInEntry, nameShown, readArrival } from '../../../features/recent/open-documents.ts'
import { storedDocuments } from '../../../features/recent/site-storage.ts'
import { currentEntry } from '../../../routing/browser-history.ts'
import { replaceEntry, type Visit } from '../../../routing/router.ts'
import { flushWrites } from '../../../ui/flush-writes.ts'
import { viewStore } from '../../../ui/view-store.ts'
import { dropLinkOnChange, findUrlBytes, showLink } from './linked-paste.ts'
import { describePaste, type PasteView, readView, showView } from './stored-paste.ts'

export const openPastes = new OpenPages(storedDocuments, describePaste)

/** What was selected in each paste that was shown, when its page was left. */
const views = new WeakMap<Paste, PasteView>()

export function pasteOf(visit: Visit): Paste {
  const [arrival, handed] = [readArrival(visit), visit.handover.paste]
  const paste = handed instanceof Paste ? handed : (openPastes.find(arrival) ?? new Paste())
  openPastes.add(paste, arrival)
  return paste
}

/** Whether the visit shows what the prerendered page does. */
export const startsEmpty = ({ id, isReturn, handover }: Visit): boolean =>
  id === 0 && !isReturn && !handover.paste && !findUrlBytes()

/**
 * Opens the paste of a visit. `onReady` is called once it is known what to show, and `onRead` once that is read and has
 * its edits. Returns a cleanup function.
 */
export function syncPaste(paste: Paste, visit: Visit, onReady: () => void, onRead: () => void): () => void {
  const { isReturn, handover } = visit
  const left = views.get(paste)
  const { view } = currentEntry() ?? {}
  const stops: (() => void)[] = []
  let hasLeft = false
  const follow = (): void => {
    if (hasLeft) return
    stops.push(writeEntryOnChange(paste, visit), dropLinkOnChange(paste))
    if (isReturn) reloadSample(paste.state.text)
    void paste.settled().then(() => hasLeft || onRead())
  }
  if (left && isReturn) paste.reopen()
  if (!left && !isReturn && !handover.paste) showLink(paste)
  if (!left) watchPastes(paste)
  views.set(paste, left ?? readView(paste))
  activate(paste)
  const opening = openPastes.pageOf(paste).open()
  if (left || !isReturn) {
    if (left) showView(paste, left)
    follow()
    onReady()
  } else {
    const stopWaiting = paste.store.subscribe(() => {
      stopWaiting()
      onReady()
    })
    stops.push(stopWaiting)
    void opening.then(() => {
      if (hasLeft) return
      if (paste.state.status === 'empty') showLink(paste)
      else if (view && !paste.history.store.getState().canUndo) showView(paste, view)
      onReady()
      follow()
    })
  }
  return () => {
    hasLeft = true
    for (const stop of stops) stop()
  }
}

function watchPastes(paste: Paste): void {
  let read: string | undefined
  paste.store.subscribe(({ status, text, file, unjudged }, before) => {
    const isPastedOrCleared = unjudged !== null || text === ''
    const hasOtherInput = text !== before.text || file !== before.file
    if (isPastedOrCleared && hasOtherInput) viewStore.getState().showSecrets(false)
    if (status !== 'read' || text === read) return
    // A reload can come at once, and browsers do not wait for a write that begins then.
    if (read === undefined || !isRetyped(read, text)) setTimeout(() => void flushWrites())
    read = text
  })
}

/** The selection belongs to the page, so it is followed only during a visit. Returns a cleanup function. */
function writeEntryOnChange(paste: Paste, visit: Visit): () => void {
  const page = openPastes.pageOf(paste)
  const write = (): void => replaceEntry(visit, { ...nameShown(page), view: views.get(paste) })
  const entry = followInEntry(page, write)
  const follow = (): void => {
    const before = views.get(paste)
    if (paste.state.status === 'read') views.set(paste, readView(paste))
    const now = views.get(paste)
    const showsOtherItem = now?.selected !== before?.selected || now?.selectedError !== before?.selectedError
    // A reload gets the entry as it was before the page was left.
    if (showsOtherItem) write()
    entry.schedule()
  }
  follow()
  const stops = [entry.stop, paste.store.subscribe(follow), selectionStore.subscribe(follow)]
  return () => stops.forEach((stop) => stop())
}
