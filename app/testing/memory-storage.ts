/** Document storage in memory, for tests. */
import type { StoredInfo, DocumentStorage } from '../document/stored-documents.ts'

/** Holds at most `maxDocuments`. Writing another one fails as it does when the browser's quota is exceeded. */
export function createMemoryStorage(): DocumentStorage & { maxDocuments: number } {
  const held = new Map<string, { readonly info: StoredInfo; readonly content: unknown }>()
  const storage = {
    maxDocuments: Infinity,
    list: () => Promise.resolve([...held.values()].map(({ info }) => info)),
    read: (id: string) => Promise.resolve(held.get(id)?.content),
    write(info: StoredInfo, content: unknown) {
      if (!held.has(info.id) && held.size >= storage.maxDocuments)
        return Promise.reject(new DOMException('No room', 'QuotaExceededError'))
      held.set(info.id, { info, content: structuredClone(content) })
      return Promise.resolve()
    },
    remove(ids: readonly string[]) {
      for (const id of ids) held.delete(id)
      return Promise.resolve()
    },
  }
  return storage
}
