/**
 * Documents that outlive the page, as records that never change. A save adds a record that names the states before it.
 * Those are then hidden, and removed:
 *
 *     r1 <--continues-- r2      tab A
 *        <--continues-- r3      tab B: both are listed, without a lock or a clock
 *
 * Only what exists elsewhere expires or is evicted: copies of files first, then what has no edits.
 */
import { sumOf } from '../../codec/index.ts'
import type { KeptSchemas } from './own-files.ts'

/** How long a document without edits is stored after its last change. */
export const RETENTION_MS = 30 * 24 * 60 * 60 * 1000
/** The size limit for all documents without edits together. */
export const MAX_TOTAL_BYTES = 200_000_000
export const MAX_DOCUMENT_BYTES = 50_000_000

/** In the order in which they are evicted. */
const EVICTABLE_KINDS = ['file', 'paste'] as const

/** What a list shows of a record. It is stored as it is, so the property names must stay. */
export interface StoredInfo {
  readonly id: string
  /** The URL of its page, relative to the root of the site. */
  readonly href: string
  readonly title: string
  /** What is in it, in a few words. */
  readonly about: string
  /** In bytes. */
  readonly size: number
  /** When it was written, in milliseconds since 1970. */
  readonly changedAt: number
  /** Releases up to 1.7.0 do not store it. A later release's kind is kept, as `edited` is. */
  readonly kind: 'edited' | (typeof EVICTABLE_KINDS)[number]
  /** Releases up to 2.0.0 store none of the following. For them, the id is the document. */
  readonly document?: string
  /** The keys of the latest states before it, stored or not. */
  readonly continues?: readonly string[]
  /** Some edited values, as text. */
  readonly values?: readonly string[]
  /** Whether asterisks have replaced a secret. */
  readonly isMasked?: boolean
  /** Whether it is only there for a reload, because it has no edits. */
  readonly isUnlisted?: boolean
  /** The user's message schemas that decide its frames. */
  readonly schemas?: KeptSchemas | undefined
}

/** Metadata as it was stored. It may come from another release, so only the id can be relied on. */
export type FoundInfo = Partial<StoredInfo> & Pick<StoredInfo, 'id'>

/** A record as it was written. Its content may come from another release. */
export interface StoredDocument {
  readonly info: StoredInfo
  readonly content: unknown
}

/** The storage backend. Each function rejects if it fails, and then has changed nothing. */
export interface DocumentStorage {
  list(): Promise<readonly FoundInfo[]>
  /** The content, as it was written. */
  read(id: string): Promise<unknown>
  add(info: StoredInfo, content: unknown): Promise<void>
  /** Tests each record in the transaction that removes it. With `awaitsRoom`, it resolves once their room is free. */
  remove(ids: readonly string[], isUnwanted: (info: FoundInfo) => boolean, awaitsRoom: boolean): Promise<void>
}

export type WriteFailure = 'too-large' | 'no-room' | 'unavailable'
export type SaveResult = 'stored' | WriteFailure

/** The stored documents, with retention applied. Nothing rejects: if the browser has no storage, the list is empty. */
export interface StoredDocuments {
  /** The records that none continues, the newest first. */
  list(): Promise<readonly StoredInfo[]>
  /** The record for the first of these names that leads to one. A name is the key of a state, or a document. */
  find(...names: readonly (string | undefined)[]): Promise<StoredInfo | undefined>
  /** The same with its content. */
  open(...names: readonly (string | undefined)[]): Promise<StoredDocument | undefined>
  /** Adds a record, and then removes those that it continues. */
  add(info: StoredInfo, content: unknown): Promise<SaveResult>
  /** Resolves to what was removed, so that it can be added again; undefined if the storage has failed. */
  remove(infos: readonly StoredInfo[]): Promise<StoredDocument[] | undefined>
}

/** Names a stored state. Releases up to 2.0.0 overwrite their records, so there the id is not enough. */
export const keyOf = ({ id, changedAt, continues }: FoundInfo): string =>
  continues ? id : `${id}_${String(changedAt)}`

export const documentOf = ({ id, document }: StoredInfo): string => document ?? id

/** An id that no other tab has. */
export const newId = (): string => `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`

function findNamed(infos: readonly StoredInfo[], name: string | undefined): StoredInfo | undefined {
  if (name === undefined) return undefined
  return (
    infos.find((info) => keyOf(info) === name || info.continues?.includes(name)) ??
    infos.find((info) => documentOf(info) === name)
  )
}

export function createStoredDocuments(storage: DocumentStorage): StoredDocuments {
  const withKind = createKindFinder(storage)
  /** Whether evicting has not helped since the last successful write. Each keystroke would then cost another paste. */
  let wasFutile = false

  /** Leaves a record that a tab of an older release has overwritten since it was listed. */
  const removeListed = async (listed: readonly FoundInfo[], awaitsRoom = false): Promise<void> => {
    const [ids, keys] = [listed.map(({ id }) => id), new Set(listed.map(keyOf))]
    if (ids.length > 0) await storage.remove(ids, (info) => keys.has(keyOf(info)), awaitsRoom)
  }
  const evict = (listed: readonly FoundInfo[], awaitsRoom?: boolean): Promise<void> =>
    removeListed(listed, awaitsRoom).catch(() => undefined)

  /** Metadata that cannot be read is in neither list: a later release may have written it. */
  const survey = async (): Promise<{ current: StoredInfo[]; obsolete: StoredInfo[] }> => {
    const readable = await Promise.all((await storage.list()).filter(isReadable).map(withKind))
    const continued = new Set(readable.flatMap(({ continues = [] }) => continues))
    const isObsolete = (info: StoredInfo): boolean => continued.has(keyOf(info)) || isExpired(info)
    const current = readable.filter((info) => !isObsolete(info)).sort((a, b) => b.changedAt - a.changedAt)
    return { current, obsolete: readable.filter(isObsolete) }
  }

  /** A tab can be closed between its two steps, so every listing completes the second. */
  const list = async (): Promise<readonly StoredInfo[]> => {
    const { current = [], obsolete = [] } = (await survey().catch(() => undefined)) ?? {}
    await evict(obsolete)
    return current
  }

  const find: StoredDocuments['find'] = async (...names) => {
    const infos = await list()
    return names.map((name) => findNamed(infos, name)).find(Boolean)
  }

  const put = (info: StoredInfo, content: unknown): Promise<SaveResult> =>
    storage.add(info, content).then(
      () => 'stored',
      (error: unknown) => (isQuotaError(error) ? 'no-room' : 'unavailable'),
    )

  /** Browsers do not say how much room is left, so it retries after each eviction. */
  const putAfterEvicting = async (info: StoredInfo, content: unknown): Promise<SaveResult> => {
    const evictable = listEvictable(await list(), info)
    if (totalSize(evictable) < info.size) return 'no-room'
    let freed = 0
    for (const next of evictable) {
      // Once the document's size is freed, the browser lacks more room than it needs. Only copies are worth trying then.
      if (next.kind === 'paste' && (wasFutile || freed >= info.size)) break
      await evict([next], true)
      freed += next.size
      const result = await put(info, content)
      if (result !== 'no-room') return result
    }
    wasFutile = true
    return 'no-room'
  }

  return {
    list,
    find,
    async open(...names) {
      // Another tab can continue the record between the two reads.
      for (let info = await find(...names), tried: string | undefined; info && info.id !== tried;) {
        const content = await storage.read(info.id).catch(() => undefined)
        if (content !== undefined) return { info, content }
        tried = info.id
        info = await find(...names)
      }
      return undefined
    },
    async add(info, content) {
      if (info.size > MAX_DOCUMENT_BYTES) return 'too-large'
      let result = await put(info, content)
      if (result === 'no-room') result = await putAfterEvicting(info, content)
      if (result !== 'stored') return result
      wasFutile = false
      await evict(listOverLimit(await list(), info))
      return result
    },
    async remove(infos) {
      try {
        const removed = await Promise.all(infos.map(async (info) => ({ info, content: await storage.read(info.id) })))
        // What they hide would come back.
        await removeListed([...infos, ...(await survey()).obsolete])
        return removed.filter(({ content }) => content !== undefined)
      } catch {
        return undefined
      }
    },
  }
}

const isQuotaError = (error: unknown): boolean => error instanceof DOMException && error.name === 'QuotaExceededError'

const totalSize = (infos: readonly StoredInfo[]): number => sumOf(infos, ({ size }) => size)

const isEvictable = ({ kind }: StoredInfo): boolean => EVICTABLE_KINDS.some((one) => one === kind)

const isExpired = (info: StoredInfo): boolean => isEvictable(info) && Date.now() - info.changedAt > RETENTION_MS

/** The records that can give way to `added`, in that order. `infos` has the newest first. */
function listEvictable(infos: readonly StoredInfo[], added: StoredInfo): StoredInfo[] {
  const others = infos.filter((info) => info.id !== added.id && !added.continues?.includes(keyOf(info)))
  return EVICTABLE_KINDS.flatMap((kind) => others.filter((info) => info.kind === kind).reverse())
}

function listOverLimit(infos: readonly StoredInfo[], added: StoredInfo): StoredInfo[] {
  let total = totalSize(infos.filter(isEvictable))
  return listEvictable(infos, added).filter(({ size }) => {
    const isOver = total > MAX_TOTAL_BYTES
    total -= size
    return isOver
  })
}

type ReadableInfo = FoundInfo & Omit<StoredInfo, 'kind'>

function isReadable(found: FoundInfo): found is ReadableInfo {
  const { href, title, about, size, changedAt } = found
  return [href, title, about].every((text) => typeof text === 'string') && [size, changedAt].every(Number.isFinite)
}

/** Adds the kind to documents of releases up to 1.7.0. What cannot be read may have edits. */
function createKindFinder(storage: DocumentStorage): (info: ReadableInfo) => Promise<StoredInfo> {
  const known = new Map<string, StoredInfo['kind']>()
  const readKind = async ({ id, href, changedAt }: ReadableInfo): Promise<StoredInfo['kind']> => {
    // Chromium does not free the room of a file that the page has read.
    if (href.includes('?capture=')) return 'file'
    const key = `${id} ${changedAt}`
    if (!known.has(key)) {
      const { edited } = (await storage.read(id)) as { readonly edited?: unknown }
      const isPlainPaste = Array.isArray(edited) && edited.length === 0
      known.set(key, isPlainPaste ? 'paste' : 'edited')
    }
    return known.get(key)!
  }
  return async (info) => ({ ...info, kind: info.kind ?? (await readKind(info).catch(() => 'edited' as const)) })
}
