/** Brings files to the page of conversations. */
import { navigate } from '../router.ts'
import { captureConversation, type FirstView } from './conversation-store.ts'
import { captureHref } from './samples.ts'

/** Files that the next visit shows. */
let coming: readonly File[] | undefined

/** The files that were brought, once. */
export function takeFiles(): readonly File[] | undefined {
  const files = coming
  coming = undefined
  return files
}

/** The filter and the selected exchange in the address. */
export function addressedView(): FirstView {
  const search = new URLSearchParams(location.search)
  const frame = Number.parseInt(search.get('exchange') ?? '', 10)
  return { filter: search.get('filter') ?? '', selected: Number.isNaN(frame) ? null : frame }
}

/** Shows files on the page of conversations. */
export function openFiles(files: readonly File[]): void {
  const { name } = files[0]!
  // The address can wait for this very file, with a filter and a selected exchange.
  const isAwaited = new URLSearchParams(location.search).get('capture') === name
  // The worker reads while the page is being drawn.
  captureConversation.open(files, isAwaited ? addressedView() : { filter: '', selected: null })
  coming = files
  navigate(isAwaited ? `./${location.search}` : captureHref(name))
}
