/**
 * Documents that outlive the page. Only what exists elsewhere expires or is evicted: copies of files first, then pastes
 * without edits. A `DocumentStorage` holds them.
 */
import { sumOf } from '../../codec/index.ts'

/** How long a document without edits is stored after its last change. */
export const RETENTION_MS = 30 * 24 * 60 * 60 * 1000
/** The size limit for all documents without edits together. */
export const MAX_TOTAL_BYTES = 200_000_000
export const MAX_DOCUMENT_BYTES = 50_000_000

/** In the order in which they are evicted. */
const EVICTABLE_KINDS = ['file', 'paste'] as const

/** What a list shows of a document. It is stored as it is, so the property names must stay. */
export interface StoredInfo {
  readonly id: string
  /** The URL of its page, relative to the root of the site. */
  readonly href: string
  readonly title: string
  /** What is in it, in a few words. */
  readonly about: string
  /** In bytes. */
  readonly size: number
  /** When it was last changed, in milliseconds since 1970. */
  readonly changedAt: number
  /** Releases up to 1.7.0 do not store it. A later release's kind is kept, as `edited` is. */
  readonly kind: 'edited' | (typeof EVICTABLE_KINDS)[number]
}

/** Metadata as it was stored. It may come from another release, so only the id can be relied on. */
export type FoundInfo = Partial<StoredInfo> & Pick<StoredInfo, 'id'>

/** A document as it was written. Its content may come from another release. */
export interface StoredDocument {
  readonly info: StoredInfo
  readonly content: unknown
}

/** The storage backend. Each function rejects if it fails, and then has changed nothing. */
export interface DocumentStorage {
  list(): Promise<readonly FoundInfo[]>
  /** The content, as it was written. */
  read(id: string): Promise<unknown>
  /** Writes a document in place of the one with its id. */
  write(info: StoredInfo, content: unknown): Promise<void>
  /** With `isUnwanted`, it tests each document in the transaction that removes it. */
  remove(ids: readonly string[], isUnwanted?: (info: FoundInfo) => boolean): Promise<void>
}

export type WriteFailure = 'too-large' | 'no-room' | 'unavailable'

/** The stored documents, with retention applied. Nothing rejects: if the browser has no storage, the list is empty. */
export interface StoredDocuments {
  /** All documents, the newest first. */
  list(): Promise<readonly StoredInfo[]>
  /** Undefined if it is not stored. */
  find(id: string): Promise<StoredInfo | undefined | 'unavailable'>
  /** Undefined if it is not stored, or cannot be read. */
  read(id: string): Promise<StoredDocument | undefined>
  /** Replaces the document with the same id. If that fails, the stored one stays. */
  write(info: StoredInfo, content: unknown): Promise<'stored' | WriteFailure>
  remove(ids: readonly string[]): Promise<void>
}

export function createStoredDocuments(storage: DocumentStorage): StoredDocuments {
  const withKind = createKindFinder(storage)
  /** The newest write of each document, while it runs. The retry of an older one would undo it. */
  const running = new Map<string, StoredInfo>()
  /** Whether evicting has not helped since the last successful write. Each keystroke would then cost another paste. */
  let wasFutile = false

  /** Removes documents, unless another tab has written them since they were listed. */
  const evict = async (listed: readonly FoundInfo[]): Promise<void> => {
    const byId = new Map(listed.map((info) => [info.id, info]))
    const isAsListed = ({ id, changedAt, kind }: FoundInfo): boolean =>
      Object.is(changedAt, byId.get(id)!.changedAt) && (kind === undefined || kind === byId.get(id)!.kind)
    if (listed.length > 0) await storage.remove([...byId.keys()], isAsListed).catch(() => undefined)
  }

  const listOrReject = async (): Promise<readonly StoredInfo[]> => {
    const found = await storage.list()
    const readable = await Promise.all(found.filter(isReadable).map(withKind))
    const expired = new Set(readable.filter(isExpired))
    void evict([...found.filter((info) => !isReadable(info)), ...expired])
    return readable.filter((info) => !expired.has(info)).sort((a, b) => b.changedAt - a.changedAt)
  }
  const list = (): Promise<readonly StoredInfo[]> => listOrReject().catch(() => [])

  const put = (info: StoredInfo, content: unknown) =>
    storage.write(info, content).then(
      () => 'stored' as const,
      (error: unknown) => (isQuotaError(error) ? 'no-room' : 'unavailable'),
    )

  /** Browsers do not say how much room is left, so it retries after each eviction. */
  const putAfterEvicting = async (info: StoredInfo, content: unknown): Promise<'stored' | WriteFailure> => {
    const evictable = listEvictable(await list(), info.id)
    if (totalSize(evictable) < info.size) return 'no-room'
    let freed = 0
    for (const next of evictable) {
      // Once the document's size is freed, the browser lacks more room than it needs. Only copies are worth trying then.
      if (next.kind === 'paste' && (wasFutile || freed >= info.size)) break
      await evict([next])
      freed += next.size
      if (running.get(info.id) !== info) return 'no-room'
      const result = await put(info, content)
      if (result !== 'no-room') return result
    }
    wasFutile = true
    return 'no-room'
  }

  return {
    list,
    find: (id) =>
      listOrReject().then(
        (infos) => infos.find((one) => one.id === id),
        () => 'unavailable',
      ),
    async read(id) {
      const info = (await list()).find((one) => one.id === id)
      const content = info && (await storage.read(id).catch(() => undefined))
      return info && content !== undefined ? { info, content } : undefined
    },
    async write(info, content) {
      if (info.size > MAX_DOCUMENT_BYTES) return 'too-large'
      running.set(info.id, info)
      let result: 'stored' | WriteFailure = await put(info, content)
      if (result === 'no-room') result = await putAfterEvicting(info, content)
      if (running.get(info.id) === info) running.delete(info.id)
      if (result !== 'stored') return result
      wasFutile = false
      await evict(listOverLimit(await list(), info.id))
      return result
    },
    async remove(ids) {
      for (const id of ids) running.delete(id)
      await storage.remove(ids).catch(() => undefined)
    },
  }
}

const isQuotaError = (error: unknown): boolean => error instanceof DOMException && error.name === 'QuotaExceededError'

const totalSize = (infos: readonly StoredInfo[]): number => sumOf(infos, ({ size }) => size)

const isEvictable = ({ kind }: StoredInfo): boolean => EVICTABLE_KINDS.some((one) => one === kind)

const isExpired = (info: StoredInfo): boolean => isEvictable(info) && Date.now() - info.changedAt > RETENTION_MS

/** The documents that can give way to another, in that order. `infos` has the newest first. */
const listEvictable = (infos: readonly StoredInfo[], forId: string): StoredInfo[] =>
  EVICTABLE_KINDS.flatMap((kind) => infos.filter((info) => info.kind === kind && info.id !== forId).reverse())

function listOverLimit(infos: readonly StoredInfo[], writtenId: string): StoredInfo[] {
  let total = totalSize(infos.filter(isEvictable))
  return listEvictable(infos, writtenId).filter(({ size }) => {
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
