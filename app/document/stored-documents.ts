/**
 * Documents that outlive the page: how long they are retained, and which are evicted first. A `DocumentStorage` holds
 * them.
 */

/** How long a document is stored after its last change. */
export const RETENTION_MS = 30 * 24 * 60 * 60 * 1000
/** The size limit for all documents together. */
export const MAX_TOTAL_BYTES = 200_000_000
export const MAX_DOCUMENT_BYTES = 50_000_000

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
}

/** A document as it was written. Its content may come from another release. */
export interface StoredDocument {
  readonly info: StoredInfo
  readonly content: unknown
}

/** The storage backend. Each function rejects if it fails. */
export interface DocumentStorage {
  /** The stored metadata. It may come from another release, so only the id can be relied on. */
  list(): Promise<readonly { readonly id: string }[]>
  /** The content, as it was written. */
  read(id: string): Promise<unknown>
  /** Writes a document in place of the one with its id. */
  write(info: StoredInfo, content: unknown): Promise<void>
  remove(ids: readonly string[]): Promise<void>
}

/** The stored documents, with retention applied. Nothing rejects: if the browser has no storage, the list is empty. */
export interface StoredDocuments {
  /** All documents, the newest first. */
  list(): Promise<readonly StoredInfo[]>
  /** Undefined if it is not stored. */
  read(id: string): Promise<StoredDocument | undefined>
  /** Replaces the document with the same id. Resolves to false if that fails; the old one is then removed too. */
  write(info: StoredInfo, content: unknown): Promise<boolean>
  remove(ids: readonly string[]): Promise<void>
}

export function createStoredDocuments(storage: DocumentStorage): StoredDocuments {
  const remove = (ids: readonly string[]): Promise<void> =>
    ids.length === 0 ? Promise.resolve() : storage.remove(ids).catch(() => undefined)

  const list = async (): Promise<readonly StoredInfo[]> => {
    const found = await storage.list().catch(() => [])
    const { retained, dropped } = applyRetention(found, Date.now())
    void remove(dropped)
    return retained
  }

  return {
    list,
    remove,
    async read(id) {
      const info = (await list()).find((one) => one.id === id)
      const content = info && (await storage.read(id).catch(() => undefined))
      return info && content !== undefined ? { info, content } : undefined
    },
    async write(info, content) {
      const put = (): Promise<boolean> => storage.write(info, content).then(() => true)
      const makeRoom = async (error: unknown): Promise<boolean> => {
        if (!(error instanceof DOMException && error.name === 'QuotaExceededError')) return false
        const others = (await list()).filter(({ id }) => id !== info.id)
        await remove(others.slice(Math.floor(others.length / 2)).map(({ id }) => id))
        return put()
      }
      const isStored =
        info.size <= MAX_DOCUMENT_BYTES &&
        (await put()
          .catch(makeRoom)
          .catch(() => false))
      // Remove the previous version, which would be older than what the page shows.
      if (!isStored) await remove([info.id])
      await list()
      return isStored
    },
  }
}

/** The documents to retain, newest first, and the ids of those that are expired, over the size limit or unreadable. */
export function applyRetention(
  found: readonly { readonly id: string }[],
  now: number,
): { readonly retained: readonly StoredInfo[]; readonly dropped: readonly string[] } {
  let bytes = 0
  const retained = found
    .filter(isInfo)
    .sort((a, b) => b.changedAt - a.changedAt)
    .filter(({ size, changedAt }) => now - changedAt <= RETENTION_MS && (bytes += size) <= MAX_TOTAL_BYTES)
  const ids = new Set(retained.map(({ id }) => id))
  return { retained, dropped: found.map(({ id }) => id).filter((id) => !ids.has(id)) }
}

function isInfo(found: { readonly id: string } & Partial<StoredInfo>): found is StoredInfo {
  const { href, title, about, size, changedAt } = found
  return [href, title, about].every((text) => typeof text === 'string') && [size, changedAt].every(Number.isFinite)
}
