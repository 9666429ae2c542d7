/**
 * Documents that outlive the page: how long they are retained, and which are evicted first. A `DocumentStorage` holds
 * them.
 */

/** Counted from the last change of a document. */
export const LONGEST = 30 * 24 * 60 * 60 * 1000
/** For all documents together. */
export const MOST_BYTES = 200_000_000
export const MOST_OF_ONE = 50_000_000

/** What a list shows of a document. It is stored as it is, so the property names must stay. */
export interface KeptInfo {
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
export interface KeptDocument {
  readonly info: KeptInfo
  readonly content: unknown
}

/** The storage backend. Each function rejects if it fails. */
export interface Shelf {
  /** The stored metadata. It may come from another release, so only the id can be relied on. */
  list(): Promise<readonly { readonly id: string }[]>
  /** The content, as it was written. */
  read(id: string): Promise<unknown>
  /** Writes a document in place of the one with its id. */
  write(info: KeptInfo, content: unknown): Promise<void>
  remove(ids: readonly string[]): Promise<void>
}

/** If the browser has no storage, the list is empty and nothing rejects. */
export interface KeptDocuments {
  /** All documents, the newest first. */
  list(): Promise<readonly KeptInfo[]>
  /** Undefined if it is not stored. */
  read(id: string): Promise<KeptDocument | undefined>
  /** Replaces the document with the same id. Resolves to false if that fails; the old one is then removed too. */
  write(info: KeptInfo, content: unknown): Promise<boolean>
  remove(ids: readonly string[]): Promise<void>
}

export function createKeptDocuments(shelf: Shelf): KeptDocuments {
  const remove = (ids: readonly string[]): Promise<void> =>
    ids.length === 0 ? Promise.resolve() : shelf.remove(ids).catch(() => undefined)

  const list = async (): Promise<readonly KeptInfo[]> => {
    const found = await shelf.list().catch(() => [])
    const { kept, dropped } = sortOut(found, Date.now())
    void remove(dropped)
    return kept
  }

  return {
    list,
    remove,
    async read(id) {
      const info = (await list()).find((one) => one.id === id)
      const content = info && (await shelf.read(id).catch(() => undefined))
      return info && content !== undefined ? { info, content } : undefined
    },
    async write(info, content) {
      const put = (): Promise<boolean> => shelf.write(info, content).then(() => true)
      const makeRoom = async (error: unknown): Promise<boolean> => {
        if (!(error instanceof DOMException && error.name === 'QuotaExceededError')) return false
        const others = (await list()).filter(({ id }) => id !== info.id)
        await remove(others.slice(Math.floor(others.length / 2)).map(({ id }) => id))
        return put()
      }
      const isKept =
        info.size <= MOST_OF_ONE &&
        (await put()
          .catch(makeRoom)
          .catch(() => false))
      // A stored copy would be older than what the page shows.
      if (!isKept) await remove([info.id])
      await list()
      return isKept
    },
  }
}

/** The documents to retain, newest first, and the ids of those that are expired, over the size limit or unreadable. */
export function sortOut(
  found: readonly { readonly id: string }[],
  now: number,
): { readonly kept: readonly KeptInfo[]; readonly dropped: readonly string[] } {
  let bytes = 0
  const kept = found
    .filter(isInfo)
    .sort((a, b) => b.changedAt - a.changedAt)
    .filter(({ size, changedAt }) => now - changedAt <= LONGEST && (bytes += size) <= MOST_BYTES)
  const ids = new Set(kept.map(({ id }) => id))
  return { kept, dropped: found.map(({ id }) => id).filter((id) => !ids.has(id)) }
}

function isInfo(found: { readonly id: string } & Partial<KeptInfo>): found is KeptInfo {
  const { href, title, about, size, changedAt } = found
  return [href, title, about].every((text) => typeof text === 'string') && [size, changedAt].every(Number.isFinite)
}
