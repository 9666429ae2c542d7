/** Applies the URL to the editor when the page opens, and from then on writes the editor's state into the URL. */
import { shallow } from 'zustand/shallow'
import { isMasked, SIDES, type ApiInfo } from '../../../codec/index.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import { onFlushWrites } from '../../ui/flush-writes.ts'
import { FILLING_LABELS, frameOf, type Filling } from '../../document/examples.ts'
import { selectionStore } from '../../document/selection.ts'
import { type DocumentSource } from '../../document/source.ts'
import { addTopicNames, collectTopicNames, readTopicNames, writeTopicNames } from '../../document/topic-names.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { requestsExample, defaultVersion } from '../../routing/route-of.ts'
import { replacePageUrl, type Visit } from '../../routing/router.ts'
import { loadSetAsideCodecs } from './conversion.ts'
import { currentState } from './current-link.ts'
import { createExchange, type EditorExchange, mapSides } from './exchange.ts'
import { watchSecrets } from './stored-basis.ts'
import { autosaveExchange, openExchanges, restoreExchange } from './stored-exchange.ts'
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

const URL_DELAY_MS = 300
/** The parts of the page's state that its URL depends on. */
const URL_STATE = ['isStored', 'filling', 'opened', 'shownSide', 'revision'] as const

const urlRevision = (): number => currentEntry()?.revision ?? 0

/**
 * The exchange for a visit: the one that this tab already has for its document, or a new one from the handover and URL.
 */
export function beginExchange({ route, document, handover }: Visit): EditorExchange {
  if (route.page !== 'api') throw new RangeError('This URL does not name an API')
  const known = openExchanges.get(document)
  // After a reload, this entry can be the only one with the last edit, if the storage does not have that.
  if (known && known.store.getState().revision >= urlRevision()) return known
  const { api } = route
  const query = new URLSearchParams(currentUrl().search)
  const shownSide = SIDES.find((side) => side === query.get('side')) ?? (query.has('at') ? 'request' : undefined)
  const isImported = query.get('values') === 'imported' || SIDES.some((side) => handover[side])
  const exchange = createExchange(api, statedVersion(api) ?? defaultVersion(api), {
    filling: statedFilling(),
    opened: isImported ? mapSides((side) => handover[side]) : undefined,
    // A side opens in its own tab, unless the URL or the visitor wants Both.
    view: { ...(shownSide && { isBoth: readStoredView().isBoth ?? false }), ...decodeView(query) },
  })
  exchange.store.setState({ revision: urlRevision(), ...(shownSide && { shownSide }) })
  const topicNames = new Map([
    ...readTopicNames(currentEntry()?.topicNames),
    ...collectTopicNames(SIDES.map((side) => handover[side])),
  ])
  for (const side of SIDES) addTopicNames(exchange[side], topicNames)
  watchSecrets(exchange)
  openExchanges.set(document, exchange)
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
  let stopped = false
  let stopWriting = (): void => undefined
  const follow = async (): Promise<void> => {
    const { hash } = currentUrl()
    const link = matchesUrl(exchange) ? undefined : decodeLink(currentUrl())
    if (!begun.has(exchange)) begun.set(exchange, begin(exchange, visit, hash, link))
    await begun.get(exchange)
    // Meanwhile the user may have gone to another page.
    if (stopped) return
    if (link) showSelection(exchange, link)
    stopWriting = writeUrlOnChange(exchange, visit)
  }
  void follow()
  return () => {
    stopped = true
    stopWriting()
  }
}

type Link = LinkState | BrokenLink

async function begin(exchange: EditorExchange, visit: Visit, hash: string, link?: Link): Promise<void> {
  if (link) showBytes(exchange, link)
  const restored = await restoreExchange(exchange, visit, hash)
  const hasMasks = (): boolean => SIDES.some((side) => isMasked(exchange[side].store.getState().layout))
  if (link && hasMasks()) {
    const text = 'The secrets in this link are masked: asterisks have replaced their bytes.'
    exchange.store.setState({ linkNotice: { text, isTrue: hasMasks } })
  }
  if (link && !('broken' in link))
    await Promise.all((link.open ?? []).map(({ side, path }) => exchange[side].open(path)))
  const { conversions } = exchange.store.getState()
  for (const side of SIDES) void loadSetAsideCodecs(conversions[side], { api: exchange.api, side })
  await Promise.all(SIDES.map((side) => exchange[side].openSmall()))
  const isNew =
    !restored && (hash.length <= 1 || encodeLink(currentState(exchange), MAX_URL_BYTES).omitted !== undefined)
  autosaveExchange(exchange, visit.document, restored, isNew)
}

function showBytes(exchange: EditorExchange, link: Link): void {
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
  exchange.load({ filling, opened: start, conversions: {}, version, ...frames })
}

function showSelection(exchange: EditorExchange, link: Link): void {
  if ('broken' in link) return
  if (link.side) exchange.store.setState({ shownSide: link.side })
  if (link.at === undefined) return
  const { id, store } = exchange[link.side ?? 'request']
  // A tagged field that is not sent has no row, nor have the fields of a structure that is null.
  let path = link.at
  while (path !== '' && layoutWith(store.getState(), path).row(path) < 0) path = path.replace(/(^|[.[])[^.[]*$/, '')
  const name = link.at.replace(/^.*\./, '')
  // An element can be missing too, as after an undo.
  const isElement = link.at.slice(path.length).includes('[')
  const note =
    path === link.at || path === ''
      ? undefined
      : `${name} is not in these bytes${isElement ? '' : ', because it is optional'}.`
  selectionStore.getState().select(id, path === '' ? link.at : path, 'link', false, note)
}

/** The query and fragment for the page. Large edits are included only if the storage does not have them. */
function buildUrlParts(exchange: EditorExchange): LinkParts {
  const { isStored } = exchange.store.getState()
  const parts = encodeLink(currentState(exchange), isStored === false ? undefined : MAX_URL_BYTES)
  // Until it is known that large edits are stored, the URL stays as it is: a reload needs one of the two.
  const { search, hash } = currentUrl()
  return parts.omitted !== undefined && isStored === undefined && hash.length > 1 ? { ...parts, search, hash } : parts
}

function writeUrlOnChange(exchange: EditorExchange, visit: Visit): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const write = (): void => {
    clearTimeout(timer)
    timer = undefined
    const { search, hash, omitted } = buildUrlParts(exchange)
    const lacksEdits = omitted !== undefined || (hash.length <= 1 && exchange.hasEdits())
    replacePageUrl(visit, search, hash, {
      revision: lacksEdits ? 0 : exchange.store.getState().revision,
      ...writeTopicNames(exchange.request.topics?.names),
    })
  }
  const scheduleWrite = (): void => {
    clearTimeout(timer)
    timer = setTimeout(write, URL_DELAY_MS)
  }
  const stops = [
    onFlushWrites(() => {
      if (timer !== undefined) write()
    }),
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
  if (
    moved ||
    exchange.store.getState().revision > urlRevision() ||
    exchange.store.getState().filling !== statedFilling() ||
    selectionStore.getState().selected !== null ||
    SIDES.some(exchange.hasOwnBytes)
  )
    scheduleWrite()
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}
