/**
 * The only code that writes the browser's history. Browsers limit such writes: WebKit throws after 100 in 10 or 30 seconds, and
 * Chromium ignores them after 200. So a burst is delayed and merged, and a refused write is retried. Meanwhile `currentUrl` and
 * `currentEntry` give what is about to be written, so read them instead of `location` and `history.state`.
 */
import type { StateName } from '../document/autosave.ts'
import type { StoredTopicNames } from '../document/topic-names.ts'
import { onFlushWrites } from '../ui/flush-writes.ts'
import type { RecordRef } from '../workers/conversation/record-list.ts'
import type { KeptSchemas } from '../document/own-files.ts'

/** Its property names must not change. One with another version is ignored. */
export interface ShownState extends StateName {
  readonly formatVersion: 1
  /** The ids of the edited frames; absent if the URL does not have the frames of this state. */
  readonly edited?: readonly string[] | undefined
}

/** What the browser stores with each entry of its history. */
export interface HistoryEntry {
  /** How far the page was scrolled when it was left. */
  readonly scrollY?: number
  /** The id of the document that is open in this entry. */
  readonly document?: string
  /** The state that the page showed last. Its document can be a later one than that of the visit. */
  readonly shown?: ShownState | undefined
  /** Written by releases up to 2.0.0: the revision of the editor's document that the URL holds in full. */
  readonly revision?: number | undefined
  /** Whether the editor's response is the one that Error has made. */
  readonly isError?: true | undefined
  /** What is selected in a paste. */
  readonly view?:
    | { readonly selected: number; readonly selectedError?: number | null; readonly field?: string | undefined }
    | undefined
  /** The names of the topic ids in the frames of the editor or of Compare. */
  readonly topicNames?: StoredTopicNames
  /** Whether the page was opened from the search, and the user has taken no step in it. */
  readonly isLookUp?: boolean
  /** What is typed into the page's calculators, by their first parameter. */
  readonly calculators?: Readonly<Record<string, Readonly<Partial<Record<string, string>>>>>
  /** The message schemas that came with the document's link. */
  readonly schemas?: KeptSchemas | undefined
  /** The schemas of a link, from when they leave the URL until they are read. A reload can come between. */
  readonly unreadSchemas?: string | undefined
  /** The filter of the table of pasted records. */
  readonly recordFilter?: string
  /** The open record of the exchange or batch that the URL names. */
  readonly record?: RecordRef | null
}

export type PageUrl = Readonly<Pick<URL, 'href' | 'pathname' | 'search' | 'hash'>>

interface Write {
  readonly url: PageUrl
  readonly entry: HistoryEntry | null
  readonly isPush: boolean
}

/** At most 30 writes at once and then two a second, which is 90 in 30 seconds. */
const MAX_BURST = 30
const INTERVAL_MS = 500

let pending: Write | undefined
let timer: ReturnType<typeof setTimeout> | undefined
/** The time at which a whole burst of writes is allowed again. */
let restedAt = 0

let isLeaving = false

/**
 * If the URL changes while a reload is under way, Chromium and WebKit load the old one without its entry. So from
 * `beforeunload` on, a new URL waits until the page is used again, because it has stayed or come back.
 */
export function holdUrlWhileLeaving(): void {
  const release = (): void => {
    if (!isLeaving) return
    isLeaving = false
    flush()
  }
  addEventListener('beforeunload', () => (isLeaving = true))
  for (const type of ['pageshow', 'keydown', 'pointerdown']) addEventListener(type, release, true)
}

export const currentUrl = (): PageUrl => pending?.url ?? location

export const currentEntry = (): HistoryEntry | null =>
  pending ? pending.entry : (history.state as HistoryEntry | null)

/** Changes parts of the current URL, and of its entry. */
export function replaceUrl(parts: Partial<Omit<PageUrl, 'href'>>, change?: HistoryEntry): void {
  // Always absolute: as a relative URL, a path that begins with two slashes would name another host.
  const url = Object.assign(new URL(currentUrl().href), parts)
  const entry = change ? { ...currentEntry(), ...change } : currentEntry()
  if (url.href === currentUrl().href && JSON.stringify(entry) === JSON.stringify(currentEntry())) return
  pending = { url, entry, isPush: pending?.isPush ?? false }
  if (restedAt - performance.now() <= (MAX_BURST - 1) * INTERVAL_MS) flush()
  else timer ??= setTimeout(flush, INTERVAL_MS)
}

/** Adds an entry at once, so that Back works. `href` is absolute. */
export function pushUrl(href: string, entry: HistoryEntry | null = null): void {
  isLeaving = false
  flush()
  pending = { url: new URL(href), entry, isPush: true }
  flush()
}

export function goBack(): void {
  if (!pending?.isPush) return history.back()
  // The push is still pending, so the browser is at the previous entry already. Only the page has to go back.
  dispatchEvent(new PopStateEvent('popstate'))
}

/**
 * Drops the pending write. Call it when the browser has moved to another entry, which a delayed write must not change.
 */
export function resetHistoryWrites(): void {
  clearTimeout(timer)
  timer = pending = undefined
  restedAt = 0
}

function flush(): void {
  clearTimeout(timer)
  timer = undefined
  if (!pending || (isLeaving && pending.url.href !== location.href)) return
  restedAt = Math.max(restedAt, performance.now()) + INTERVAL_MS
  if (tryWrite(pending)) pending = undefined
  else timer = setTimeout(flush, INTERVAL_MS)
  restedAt = Math.min(restedAt, performance.now() + MAX_BURST * INTERVAL_MS)
}

function tryWrite({ url, entry, isPush }: Write): boolean {
  try {
    history[isPush ? 'pushState' : 'replaceState'](entry, '', url.href)
  } catch {
    return false
  }
  return (['pathname', 'search', 'hash'] as const).every((part) => location[part] === url[part])
}

// Flush a microtask later, so that the other writers can change the URL first.
onFlushWrites(() => Promise.resolve().then(flush))
