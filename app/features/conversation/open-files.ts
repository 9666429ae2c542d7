/** Opens files on the conversation page, and reads the tab, filter and selection of that page from the URL. */
import { storedKind } from '../../../codec/index.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { navigate } from '../../routing/router.ts'
import { CAPTURE_TABS, captureConversation, type CaptureTab, type FirstView } from './conversation-store.ts'
import { keepFileWarnings, warnOfFiles } from './file-warnings.ts'
import { captureHref, findSample } from './samples.ts'

/** What the URL of a log calls the list and its selected row. Earlier links use the names of a capture, which still work. */
export const LOG_URL_NAMES = { tab: 'batches', row: 'batch' } as const

/** The frame that the URL selects, as it is written. */
export const selectedIn = (search: URLSearchParams): string | null =>
  search.get('exchange') ?? search.get(LOG_URL_NAMES.row)

/** The tab for a URL that names none. URLs with a filter, an exchange or log segments have always opened the list. */
export const defaultTab = (search: URLSearchParams): CaptureTab =>
  search.has('filter') || selectedIn(search) !== null || storedKind(search.get('capture') ?? '')
    ? 'exchanges'
    : findSample(search.get('capture') ?? '')?.hasSchemas === true
      ? 'records'
      : 'overview'

/** The tab, finding, filter and selected exchange in the URL, and the open record in its entry of the history. */
export function readViewFromUrl(search = new URLSearchParams(currentUrl().search)): Required<FirstView> {
  const named = search.get('tab') === LOG_URL_NAMES.tab ? 'exchanges' : search.get('tab')
  const tab = CAPTURE_TABS.find((name) => name === named) ?? defaultTab(search)
  const frame = Number.parseInt(selectedIn(search) ?? '', 10)
  const follow = search.get('follow') ?? ''
  const finding = search.get('finding') ?? ''
  const findingStep = Math.max(1, Number.parseInt(search.get('step') ?? '', 10) || 1)
  const record = currentEntry()?.record
  return {
    tab,
    follow,
    finding,
    findingStep,
    filter: search.get('filter') ?? '',
    selected: Number.isNaN(frame) ? null : frame,
    record: record?.exchange === frame ? record : null,
  }
}

/** Whether the page asks for the file that the URL names. */
let isFileAwaited = false

/** Returns a function that ends the wait. */
export function awaitLinkedFile(): () => void {
  isFileAwaited = true
  return () => void (isFileAwaited = false)
}

/** Without what a second download, a copy or compression adds: `a (1).pcap`, `a(1).pcap`, `a copy 2.pcap`, `a - Copy.pcap`. */
const originalName = (name: string): string =>
  name.replace(/(?: ?\(\d+\)|(?: -)? copy(?: \d+)?)+(?=[./]|$)/gi, '').replace(/\.(?:gz|zst)$/, '')

function openAt(files: readonly File[], search: URLSearchParams, href: string): void {
  keepFileWarnings(files)
  // Open the files before navigating, so that the worker reads while the page is drawn.
  captureConversation.open(files, readViewFromUrl(search))
  navigate(href, { files })
}

export function openFiles(files: readonly File[], tab?: CaptureTab): void {
  const { name } = files[0]!
  const { search } = currentUrl()
  const link = new URLSearchParams(search)
  const linkedName = link.get('capture') ?? ''
  // A link or a reload can wait for this file, with a filter and a selection. Those of an open file are not its own.
  const isOpen = captureConversation.store.getState().files[0]?.name === name
  if (!isOpen && linkedName === name) return openAt(files, link, `./${search}`)
  const hasLinkedPlace = isFileAwaited && link.size > 1
  link.set('capture', name)
  const openAtLink = (): void => openAt(files, link, `./?${link.toString()}`)
  if (hasLinkedPlace && originalName(name) === originalName(linkedName)) return openAtLink()
  openAt(
    files,
    new URLSearchParams({ capture: name, ...(tab && { tab }) }),
    captureHref(name) + (tab ? `&tab=${tab}` : ''),
  )
  if (hasLinkedPlace)
    warnOfFiles(`The link is for ${linkedName}. If ${name} is the same file, you can go to the linked place.`, [
      { label: 'Go there', run: openAtLink },
    ])
}
