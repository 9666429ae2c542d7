/** Document storage in memory, for tests. */
import { sumOf } from '../../codec/index.ts'
import type { DocumentStorage, FoundInfo } from '../document/stored-documents.ts'

export interface MemoryStorage extends DocumentStorage {
  /** In bytes. */
  quota: number
  readonly held: Map<string, { readonly info: FoundInfo; readonly content: unknown }>
}

export function createMemoryStorage(): MemoryStorage {
  const held: MemoryStorage['held'] = new Map()
  const storage: MemoryStorage = {
    quota: Infinity,
    held,
    list: () => Promise.resolve([...held.values()].map(({ info }) => info)),
    read: (id) => Promise.resolve(held.get(id)?.content),
    add(info, content) {
      if (sumOf([...held.values()], (one) => one.info.size ?? 0) + info.size > storage.quota)
        return Promise.reject(new DOMException('No room', 'QuotaExceededError'))
      held.set(info.id, { info, content: structuredClone(content) })
      return Promise.resolve()
    },
    remove(ids, isUnwanted) {
      for (const id of ids) if (held.has(id) && isUnwanted(held.get(id)!.info)) held.delete(id)
      return Promise.resolve()
    },
  }
  return storage
}
