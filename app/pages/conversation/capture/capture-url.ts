/** Keeps the URL of the capture page up to date. Another tab, finding or followed subject is a new entry of the history. */
import { captureConversation, type OpenConversation } from '../../../features/conversation/conversation-store.ts'
import { defaultTab, LOG_URL_NAMES, readViewFromUrl } from '../../../features/conversation/open-files.ts'
import { currentUrl } from '../../../routing/browser-history.ts'
import { pushPageUrl, replacePageUrl, type Visit } from '../../../routing/router.ts'

const PLACE = ['tab', 'finding', 'follow'] as const
const IN_URL = [...PLACE, 'findingStep', 'filter', 'selected', 'linked', 'record', 'step'] as const

/** Flags have no value. */
export const formatSearch = (search: URLSearchParams): string =>
  search.toString().replace(/\b(live|serve|paste)=/, '$1')

/** While frames are still unread or encrypted, the URL keeps the one that it has named. */
function frameInUrl({ state, linked, selected, tab, step }: OpenConversation): number | null {
  const mayListMore = !state || state.phase === 'reading' || Boolean(state.withoutKey)
  if (linked !== null && mayListMore) return linked
  return tab === 'sequence' && step?.exchange === selected ? step.frame : selected
}

function searchOf(open: OpenConversation, isPaste: boolean): string {
  const { isLive, filter, tab, follow, finding, findingStep } = open
  const search = new URLSearchParams(currentUrl().search)
  // Until the files are read, only the URL knows.
  const isLog =
    open.state?.log !== undefined || search.has(LOG_URL_NAMES.row) || search.get('tab') === LOG_URL_NAMES.tab
  const set = (name: string, value: string): void => (value === '' ? search.delete(name) : search.set(name, value))
  set('filter', filter)
  set('follow', follow)
  if (isLog) search.delete('exchange')
  // The frames of live traffic have other numbers after a reload.
  set(isLog ? LOG_URL_NAMES.row : 'exchange', isLive ? '' : String(frameInUrl(open) ?? ''))
  const tabName = isLog && tab === 'exchanges' ? LOG_URL_NAMES.tab : tab
  // Without a tab, the URL of a paste names its text.
  set('tab', tab === defaultTab(search) && !isPaste ? '' : tabName)
  set('finding', finding)
  set('step', finding === '' || findingStep === 1 ? '' : String(findingStep))
  return formatSearch(search)
}

/** Whether the user has gone to another place. After Back, Forward or a link, the URL names it already. */
function hasMoved(now: OpenConversation, before: OpenConversation): boolean {
  const named = readViewFromUrl()
  const isSameConversation = now.files === before.files && now.isLive === before.isLive
  return isSameConversation && PLACE.some((key) => now[key] !== before[key] && now[key] !== named[key])
}

/** Returns a cleanup function. */
export function syncUrl(visit: Visit, isPaste: boolean): () => void {
  return captureConversation.store.subscribe((now, before) => {
    if ((now.files.length > 0 || now.isLive) && IN_URL.some((key) => now[key] !== before[key])) {
      const write = hasMoved(now, before) ? pushPageUrl : replacePageUrl
      write(visit, searchOf(now, isPaste), currentUrl().hash, { record: now.record })
    }
    if (now.state && before.state && now.state.filter !== before.state.filter) captureConversation.showSelected()
  })
}
