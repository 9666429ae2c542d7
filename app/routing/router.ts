/**
 * The client-side router. Each arrival at a page (a load, a link, `navigate`, Back or Forward) makes a new Visit, and
 * app.tsx mounts a new page for it:
 *
 *   link, navigate() -> pushUrl() -+
 *   Back, Forward ----> popstate --+-> startVisit() -> Visit { route, document, handover } -> useVisit()
 *
 * The route is parsed from the URL. `document` is an id in the history entry. Pages add the state that they show, so Back
 * and reload find it again. `handover` passes frames to the next page in memory, without encoding them in the URL.
 * A page writes its own state into the URL with `replacePageUrl`, which does not start a visit.
 */
import { useSyncExternalStore } from 'react'
import { getApi, type ApiInfo, type Side } from '../../codec/index.ts'
import type { SendAttempt } from '../document/broker-store.ts'
import { flushWrites } from '../ui/flush-writes.ts'
import { isPlainClick } from '../ui/keys.ts'
import { viewStore } from '../ui/view-store.ts'
import type { DocumentSource } from '../document/source.ts'
import { newId } from '../document/stored-documents.ts'
import {
  currentEntry,
  currentUrl,
  type HistoryEntry,
  pushUrl,
  replaceUrl,
  resetHistoryWrites,
} from './browser-history.ts'
import { cancelScrollRestore, restoreScroll } from './restore-scroll.ts'
import { rootUrl } from './root-url.ts'
import { routeOf, type Route } from './route-of.ts'

/** Frames that the next page shows instead of those in its URL. */
export type Handover = Partial<Readonly<Record<Side | 'a' | 'b', DocumentSource>>> & {
  /** How the request was sent, if the response is a broker's. */
  readonly attempt?: SendAttempt | undefined
  /** For a comparison of two versions: the responses if `a` and `b` are requests, and the reverse, in that order. */
  readonly otherSide?: readonly DocumentSource[]
  /** For a comparison: whether its boxes are open although it has both frames. */
  readonly showsInputs?: true
  /** For the paste page: a `Paste` that is being read already. Its class is in a layer above. */
  readonly paste?: object
  /** For the paste page: whether the user was typing in another page's box, and so continues in this page's. */
  readonly isTyping?: boolean
  /** For the capture page: the files that were just dropped or chosen. */
  readonly files?: readonly File[]
}

/** One arrival at a page. A page that changes its own query or fragment stays the same visit. */
export interface Visit {
  /** Grows with every visit. */
  readonly id: number
  /** The document that the visit began with, or a state of it. It is stored in the history entry, so it survives Back, Forward and reload. */
  readonly document: string
  /** Whether the document existed before this visit, so that the storage may have its edits. */
  readonly isReturn: boolean
  readonly route: Exclude<Route, { page: 'api' }> | { readonly page: 'api'; readonly api: ApiInfo }
  readonly handover: Handover
}

/** The URL of an API's page from the root of the site, which every page has as its `<base>`; `search` begins with a question mark. */
export const apiHref = (name: string, search = ''): string => `api/${encodeURIComponent(name)}/${search}`

/** What every link to an API opens: its example. */
export const apiExampleHref = (name: string): string => apiHref(name, '?values=example')

/** The URL of the course, or of its lesson, chapter or story with this id. */
export const lessonHref = (chapter?: string): string => (chapter === undefined ? 'learn/' : `learn/${chapter}/`)

export const FRONT_HREF = './'

/** The paste page. The bytes are not in this URL. */
export const PASTE_HREF = 'decode/'

export const COMPARE_HREF = 'compare/'
export const RELEASES_HREF = 'releases/'

/** Resolves a link against the site's root. */
export const absoluteUrl = (href: string): string => new URL(href, rootUrl).href

/** A URL can give an API by its name, a former name, or its key. */
const findApi = (name: string): ApiInfo | undefined => getApi(/^\d+$/.test(name) ? Number(name) : name)

const listeners = new Set<() => void>()
let current: Visit = { id: 0, document: '', isReturn: false, route: { page: 'front' }, handover: {} }

/** Where the first visit's entry was left. It is read at once, because a scroll to an anchor overwrites it. */
let scrollBeforeLoad: number | undefined

/** Sets the first visit: from the browser's URL, or from `built` when prerendering. */
export function beginVisits(built?: Pick<Visit, 'document' | 'route'>): Visit {
  // The browser itself follows a link that is clicked before the page's code is there.
  const isLink = (): boolean => document.referrer.startsWith(rootUrl.href)
  current = { ...current, handover: {}, ...(built ?? { ...resolveDocument(isLink()), route: resolveRoute() }) }
  if (!built) scrollBeforeLoad = currentEntry()?.scrollY
  return current
}

/** Call it once the first page is drawn. A reader who has scrolled its prerendered HTML stays there. */
export function restoreScrollAfterLoad(): void {
  const hasReaderScrolled = scrollY > 0 && currentUrl().hash === ''
  if (scrollBeforeLoad !== undefined && !hasReaderScrolled) restoreScroll(scrollBeforeLoad)
}

/** The sessionStorage key of `editedDocuments`. */
export const EDITED_KEY = 'wirescope.edited'

/** The stored states of this tab that hold edits, by the URL of their page without query and fragment. */
export const editedDocuments = loadEditedDocuments()

function loadEditedDocuments(): Map<string, string> {
  try {
    return new Map(JSON.parse(sessionStorage.getItem(EDITED_KEY)!) as [string, string][] | null)
  } catch {
    return new Map()
  }
}

/**
 * The document id from `?document=` or from the current history entry. Without one, a plain link to a page reopens this
 * tab's edits of that page, and anything else gets a new id.
 */
function resolveDocument(isLink: boolean): Pick<Visit, 'document' | 'isReturn'> {
  const [, search, requested] = /^(.*?)(?:[?&]document=([\w-]+))?$/.exec(currentUrl().search)!
  const entry = currentEntry()
  const known =
    requested ??
    entry?.document ??
    (isLink ? editedDocuments.get(currentUrl().href.replace(/\?values=example$/, '')) : undefined)
  const document = known ?? newId()
  replaceUrl({ search: search! }, { document })
  return { document, isReturn: known !== undefined }
}

/** The route of the current URL. A URL that gives an API by its key or a former name is rewritten to its name. */
function resolveRoute(): Visit['route'] {
  const route = routeOf(new URL(currentUrl().href))
  if (route.page === 'reference' && route.chapter?.startsWith('apis/')) {
    const chapter = `apis/${findApi(route.chapter.slice('apis/'.length))?.name ?? ''}`
    if (chapter === route.chapter || chapter === 'apis/') return route
    replaceUrl({ pathname: `${rootUrl.pathname}reference/${chapter}/` })
    return { ...route, chapter }
  }
  if (route.page !== 'api') return route
  const api = findApi(route.name)
  if (api === undefined) return { page: 'unknown', wanted: route.name }
  if (api.name !== route.name) replaceUrl({ pathname: rootUrl.pathname + apiHref(api.name) })
  return { page: 'api', api }
}

/** What is known of a visit before its route is resolved. */
export type Arrival = Pick<Visit, 'document' | 'isReturn' | 'handover'>

/** That of the visit which the URL belongs to. The last page can still be shown while that visit is prepared. */
let latestId = 0

/** Shows the page of the current URL anew. */
export function startVisit(handover: Handover = {}): void {
  cancelScrollRestore()
  const [id, arrival] = [++latestId, { ...resolveDocument(true), handover }]
  const show = (): void => {
    if (id !== latestId) return
    const left = current
    current = { id, ...arrival, route: resolveRoute() }
    if (current.document !== left.document) viewStore.getState().showSecrets(false)
    if (current.route.page === 'front') navigationHooks.onFrontPage?.()
    for (const listener of listeners) listener()
  }
  const preparing = navigationHooks.prepareVisit?.(arrival)
  if (preparing) void preparing.finally(show)
  else show()
}

export const currentVisit = (): Visit => current

/** For the first visit, once the user's own APIs are known. */
export const resolveRouteAgain = (): Visit => (current = { ...current, route: resolveRoute() })

/** The loader of each page's code. The page table fills this map, because pages are a layer above. */
export const pageLoaders = new Map<string, (() => Promise<unknown>) | undefined>()

/** What features do on navigation. `page-table.tsx` sets them, because the router is the layer below. */
export const navigationHooks: {
  onFrontPage?: () => void
  /** May remove its own part from a URL that the browser has changed. The page waits for the promise. */
  prepareUrl?: () => Promise<void> | undefined
  /** Called before the route of a visit is resolved. The visit waits for the promise. */
  prepareVisit?: (arrival: Arrival) => Promise<void> | undefined
} = {}

/** Loads a page's code. Once it resolves, navigating there shows the page at once, or why it cannot be loaded. */
export const loadPage = (page: Visit['route']['page']): Promise<unknown> =>
  pageLoaders.get(page)?.() ?? Promise.resolve()

/** Goes to a URL of this site, and hands frames to the page there. */
export function navigate(to: string, handover?: Handover): void {
  const href = absoluteUrl(to)
  void flushWrites()
  rememberScroll()
  pushUrl(href)
  startVisit(handover)
  scrollTo(0, 0)
}

/** Writes the state of a page into its URL; does nothing if another page is shown by now. */
export function replacePageUrl(visit: Visit, search: string, hash: string, entry?: HistoryEntry): void {
  if (visit.id === latestId) replaceUrl({ search: withPresent(search, readPresent()), hash }, entry)
}

/** The same for the history entry alone. */
export function replaceEntry(visit: Visit, entry: HistoryEntry): void {
  if (visit.id === latestId) replaceUrl({}, entry)
}

/** Writes the state of a page as a new entry of the history for the same document. */
export function pushPageUrl(visit: Visit, search: string, hash: string, entry?: HistoryEntry): void {
  if (visit.id !== latestId) return
  pushUrl(Object.assign(new URL(currentUrl().href), { search, hash }).href, {
    ...entry,
    document: visit.document,
    shown: currentEntry()?.shown,
    schemas: currentEntry()?.schemas,
  })
}

/** The value of `present` for each frame of a page. The second is the response, except in a comparison. */
export const PRESENTED_FRAMES = ['', 'response']

/** The value of `present`, which opens a frame in full screen; null if the URL has none. */
export const readPresent = (): string | null => new URLSearchParams(currentUrl().search).get('present')

export function writePresent(value: string | null): void {
  replaceUrl({ search: withPresent(currentUrl().search, value) })
}

/** Sets or removes `present` in a query, and leaves the other parameters as they are written. */
function withPresent(search: string, value: string | null): string {
  const parts = search.split(/^\?|&/).filter((part) => part !== '' && !/^present(?:=|$)/.test(part))
  if (value !== null) parts.push(value === '' ? 'present' : `present=${encodeURIComponent(value)}`)
  return parts.length === 0 ? '' : `?${parts.join('&')}`
}

function rememberScroll(): void {
  replaceUrl({}, { scrollY })
}

/** Follows plain clicks on links of this site and the browser's back and forward buttons. Returns a cleanup function. */
export function listenForNavigation(): () => void {
  const onClick = (event: MouseEvent): void => {
    if (event.defaultPrevented || !isPlainClick(event)) return
    const link = (event.target as Element | null)?.closest('a')
    if (!link?.href || link.target !== '' || link.hasAttribute('download')) return
    const url = new URL(link.href)
    const samePage = url.pathname === currentUrl().pathname && url.search === currentUrl().search
    if (url.origin !== rootUrl.origin || !url.pathname.startsWith(rootUrl.pathname) || (samePage && url.hash !== ''))
      return
    event.preventDefault()
    navigate(url.href)
  }
  const onPop = (): void => {
    const preparing = navigationHooks.prepareUrl?.()
    if (preparing) return void preparing.finally(onPop)
    const entry = currentEntry()
    startVisit()
    // A link to an anchor of the same page has made a new entry, and the page scrolls there itself.
    if (entry) restoreScroll(entry.scrollY ?? 0)
  }
  let timer = 0
  const onScroll = (): void => {
    clearTimeout(timer)
    timer = window.setTimeout(rememberScroll, 150)
  }
  history.scrollRestoration = 'manual'
  const stop = new AbortController()
  const { signal } = stop
  document.addEventListener('click', onClick, { signal })
  window.addEventListener('popstate', resetHistoryWrites, { signal })
  window.addEventListener('popstate', onPop, { signal })
  window.addEventListener('scroll', onScroll, { signal, passive: true })
  // A reload can come before the timer.
  window.addEventListener('beforeunload', () => timer !== 0 && rememberScroll(), { signal })
  // Back or Forward can come between the first visit and the end of hydration.
  const hasMoved = (currentEntry()?.document ?? current.document) !== current.document
  if (hasMoved) onPop()
  return () => stop.abort()
}

const subscribe = (listener: () => void): (() => void) => {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** The page that the URL names now, and the frames that were handed to it. */
export const useVisit = (): Visit =>
  useSyncExternalStore(
    subscribe,
    () => current,
    () => current,
  )
