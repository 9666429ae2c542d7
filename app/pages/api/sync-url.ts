/** Applies the URL to the editor when the page opens, and from then on writes the editor's state into the URL. */
import { shallow } from 'zustand/shallow'
import { SIDES, type ApiInfo } from '../../../codec/index.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import { FILLING_LABELS, frameOf, type Filling } from '../../document/examples.ts'
import { selectionStore } from '../../document/selection.ts'
import { type OpenPage, OpenPages } from '../../document/open-pages.ts'
import type { DocumentSource } from '../../document/source.ts'
import { markLinked } from '../../document/stored-frames.ts'
import { addTopicNames, collectTopicNames, readTopicNames, writeTopicNames } from '../../document/topic-names.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { requestsExample, defaultVersion } from '../../routing/route-of.ts'
import { apiHref, replacePageUrl, type Visit } from '../../routing/router.ts'
import { followEdited, followInEntry, nameShown, readArrival } from '../../features/recent/open-documents.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { currentState } from './current-link.ts'
import { createExchange, type EditorExchange, mapSides } from './exchange.ts'
import { findLinkedField } from './linked-field.ts'
import { describeExchange, hasOwnContent, markError } from './stored-exchange.ts'
import {
  decodeLink,
  decodeView,
  encodeLink,
  type BrokenLink,
  type LinkParts,
  type LinkState,
} from '../../features/share/link.ts'
import { readStoredView } from '../../features/pane/pane-view.ts'
import { MAX_URL_BYTES } from '../../document/link-fragment.ts'

/** The parts of the page's state that its URL depends on. */
const URL_STATE = ['filling', 'opened', 'shownSide', 'error'] as const

export const openExchanges = new OpenPages<EditorExchange>(storedDocuments, (exchange, documents) =>
  describeExchange(exchange, documents, currentEntry()?.revision),
)

/**
 * The exchange for a visit: the one that this tab already has for its document, or a new one from the handover and URL.
 */
export function beginExchange(visit: Visit): EditorExchange {
  const { route, handover } = visit
  if (route.page !== 'api') throw new RangeError('This URL does not name an API')
  const [{ api }, arrival] = [route, readArrival(visit)]
  const known = openExchanges.find(arrival)
  if (known?.api.apiKey === api.apiKey) {
    known.followCatalog()
    return known
  }
  const query = new URLSearchParams(currentUrl().search)
  const shownSide = SIDES.find((side) => side === query.get('side')) ?? (query.has('at') ? 'request' : undefined)
  const isImported = query.get('values') === 'imported' || SIDES.some((side) => handover[side])
  const exchange = createExchange(api, statedVersion(api) ?? defaultVersion(api), {
    filling: statedFilling(),
    opened: isImported ? mapSides((side) => handover[side]) : undefined,
    // A side opens in its own tab, unless the URL or the visitor wants Both.
    view: { ...(shownSide && { isBoth: readStoredView().isBoth ?? false }), ...decodeView(query) },
  })
  if (shownSide) exchange.store.setState({ shownSide })
  const topicNames = new Map([
    ...readTopicNames(currentEntry()?.topicNames),
    ...collectTopicNames(SIDES.map((side) => handover[side])),
  ])
  for (const side of SIDES) addTopicNames(exchange[side], topicNames)
  followEdited(apiHref(api.name), openExchanges.add(exchange, arrival), () => hasOwnContent(exchange))
  return exchange
}

/** The version in the URL, or undefined where it has none or one that this API does not have. */
function statedVersion({ versions }: ApiInfo): number | undefined {
  const stated = new URLSearchParams(currentUrl().search).get('v')
  const version = stated !== null && /^\d{1,4}$/.test(stated) ? Number(stated) : NaN
  return version >= versions.lo && version <= versions.hi ? version : undefined
}

const statedFilling = (): Filling => (requestsExample(currentUrl().search) ? 'example' : 'smallest')

/** Whether the exchange already shows everything that the URL requests. */
function matchesUrl({ api, store }: EditorExchange): boolean {
  const { filling } = store.getState()
  const query = new URLSearchParams(currentUrl().search)
  const isShown =
    (!query.has('v') || statedVersion(api) !== undefined) && (!query.has('values') || statedFilling() === filling)
  return (
    currentUrl().hash.length <= 1 && isShown && [...query.keys()].every((name) => name === 'v' || name === 'values')
  )
}

/** Resolves once an exchange shows what its first URL requested. From then on the exchange is newer than the URL. */
const begun = new WeakMap<EditorExchange, Promise<void>>()

/**
 * Applies the rest of the URL: edited bytes, side and selection. A broken link becomes the page's notice, and the
 * filling stays. Then keeps the URL up to date. Returns a cleanup function.
 */
export function syncUrl(exchange: EditorExchange, visit: Visit): () => void {
  selectionStore.getState().clear()
  const page = openExchanges.pageOf(exchange)
  let stopped = false
  let stopWriting = (): void => undefined
  const follow = async (): Promise<void> => {
    const link = matchesUrl(exchange) ? undefined : decodeLink(currentUrl())
    if (begun.has(exchange)) void page.open()
    else begun.set(exchange, begin(exchange, page, visit, link))
    await begun.get(exchange)
    // Meanwhile the user may have gone to another page.
    if (stopped) return
    if (link) showSelection(exchange, link)
    stopWriting = writeUrlOnChange(exchange, page, visit)
  }
  void follow()
  return () => {
    stopped = true
    stopWriting()
  }
}

type Link = LinkState | BrokenLink

async function begin(exchange: EditorExchange, page: OpenPage, visit: Visit, link?: Link): Promise<void> {
  if (link) showBytes(exchange, link, readArrival(visit).edited)
  if (currentEntry()?.isError) void markError(exchange)
  if (visit.isReturn) await page.open()
  if (link && !('broken' in link))
    await Promise.all((link.open ?? []).map(({ side, path }) => exchange[side].open(path)))
  await Promise.all(SIDES.map((side) => exchange[side].openSmall()))
  // The secrets of a batch are known only once its codec is loaded.
  if (!visit.isReturn) await page.open()
}

/** `edited` are the sides that this tab had edited when it wrote the URL. */
function showBytes(exchange: EditorExchange, link: Link, edited: readonly string[] = []): void {
  const { filling, opened } = exchange.store.getState()
  const version = exchange.version()
  if ('broken' in link) {
    const text = `${link.broken} What you see is ${FILLING_LABELS[filling]} instead.`
    const isTrue = (): boolean =>
      exchange.version() === version &&
      exchange.store.getState().filling === filling &&
      !SIDES.some(exchange.hasOwnBytes)
    exchange.store.setState({ linkNotice: { text, isTrue } })
    return
  }
  const frames = mapSides((side): DocumentSource => {
    const shown = exchange[side].source()
    const chosen = (link.formats ?? []).filter((one) => one.side === side)
    const formats = chosen.length > 0 ? new Map(chosen.map(({ path, format }) => [path, format])) : shown.formats
    // The link can select an optional field, which the ordinary example does not have.
    const isShownExample = filling === 'example' && side === (link.side ?? 'request')
    const bytes = link[side] ?? (isShownExample ? frameOf(filling, exchange.api, side, version, link.at) : shown.bytes)
    return { ...shown, bytes, formats }
  })
  // A link cannot tell an opened frame from its edits, so its bytes are the start.
  const start = opened && { version, ...mapSides((side) => (link[side] ? frames[side] : opened[side])) }
  const marked = mapSides((side) => markLinked(frames[side], exchange[side].source(), edited.includes(side)))
  exchange.load({ filling, opened: start, version, ...marked })
}

function showSelection(exchange: EditorExchange, link: Link): void {
  if ('broken' in link) return
  if (link.side) exchange.store.setState({ shownSide: link.side })
  if (link.at === undefined) return
  const { id, store } = exchange[link.side ?? 'request']
  const { path, note } = findLinkedField(link.at, (at) => layoutWith(store.getState(), at))
  selectionStore.getState().select(id, path, 'link', false, note)
}

/** The query and fragment for the page. Large edits are included only if the storage does not have them. */
function buildUrlParts(exchange: EditorExchange, page: OpenPage): LinkParts {
  const { isStored } = page.status.getState()
  const parts = encodeLink(currentState(exchange), isStored === false ? undefined : MAX_URL_BYTES)
  // Until it is known that large edits are stored, the URL stays as it is: a reload needs one of the two.
  const { search, hash } = currentUrl()
  return parts.omitted !== undefined && isStored === undefined && hash.length > 1 ? { ...parts, search, hash } : parts
}

function writeUrlOnChange(exchange: EditorExchange, page: OpenPage, visit: Visit): () => void {
  const entry = followInEntry(page, () => {
    const { search, hash, omitted } = buildUrlParts(exchange, page)
    const edited = SIDES.filter((side) => exchange[side].source().unedited)
    replacePageUrl(visit, search, hash, {
      ...nameShown(page, omitted === undefined ? edited : undefined),
      revision: undefined,
      isError: exchange.isError() || undefined,
      ...writeTopicNames(exchange.request.topics?.names),
    })
  })
  const scheduleWrite = entry.schedule
  const stops = [
    entry.stop,
    ...SIDES.map((side) =>
      exchange[side].store.subscribe((now, before) => {
        if (
          now.bytes !== before.bytes ||
          now.formats !== before.formats ||
          now.spec !== before.spec ||
          now.opened.length !== before.opened.length
        )
          scheduleWrite()
      }),
    ),
    exchange.store.subscribe((now, before) => {
      if (URL_STATE.some((key) => now[key] !== before[key])) scheduleWrite()
    }),
    exchange.view.store.subscribe((now, before) => {
      if (!shallow(now, before)) scheduleWrite()
    }),
    selectionStore.subscribe((now, before) => {
      if (now.selected !== before.selected) scheduleWrite()
    }),
  ]
  // The user may have changed something while the stored document was read, or in another history entry.
  const moved = exchange.version() !== (statedVersion(exchange.api) ?? defaultVersion(exchange.api))
  const namesState = page.name().record !== undefined || currentEntry()?.shown !== undefined
  const hasOtherValues = exchange.store.getState().filling !== statedFilling() || SIDES.some(exchange.hasOwnBytes)
  const hasSelection = selectionStore.getState().selected !== null
  if (moved || namesState || hasOtherValues || hasSelection) scheduleWrite()
  return () => {
    for (const stop of stops) stop()
  }
}
