/** Opens a paste as a conversation. It is the same document as its text, under a URL that names a tab or a finding. */
import { activePaste } from '../../../features/paste/active-paste.ts'
import type { Pasted } from '../../../features/paste/paste.ts'
import { storedDocumentHref } from '../../../features/recent/open-documents.ts'
import { currentEntry, currentUrl } from '../../../routing/browser-history.ts'
import { findBytesInUrl } from '../../../routing/bytes-in-url.ts'
import { navigate, PASTE_HREF } from '../../../routing/router.ts'
import { namesConversation } from './linked-paste.ts'
import { openPastes } from './sync-paste.ts'

export const isConversation = ({ found }: Pick<Pasted, 'found'>): boolean =>
  found !== null && found.items.filter(({ kind }) => kind === 'frame').length > 1

/** Goes to the other page of this paste. The bytes of a link stay in the URL. */
function goTo(query: string): void {
  const { search, hash } = currentUrl()
  const isServed = /[?&]serve\b/.test(search)
  const href = isServed ? `./?serve${query.replace('?', '&')}` : PASTE_HREF + query
  const isLinked = findBytesInUrl(hash) !== undefined
  const { name } = openPastes.pageOf(activePaste.getState().paste!).status.getState()
  navigate(storedDocumentHref(href, name ?? currentEntry()!.document!) + (isLinked ? hash : ''))
}

export const goToText = (): void => goTo('')

export const goToConversation = (): void => goTo(namesConversation() ? currentUrl().search : '?tab=overview')
