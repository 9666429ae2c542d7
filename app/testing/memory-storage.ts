/** A shelf in memory, for tests. */
import type { KeptInfo, Shelf } from '../document/kept-documents.ts'

/** Holds at most `most` documents; then writing another one fails as it does where a browser has no room left. */
export function createMemoryShelf(): Shelf & { most: number } {
  const held = new Map<string, { readonly info: KeptInfo; readonly content: unknown }>()
  const shelf = {
    most: Infinity,
    list: () => Promise.resolve([...held.values()].map(({ info }) => info)),
    read: (id: string) => Promise.resolve(held.get(id)?.content),
    write(info: KeptInfo, content: unknown) {
      if (!held.has(info.id) && held.size >= shelf.most)
        return Promise.reject(new DOMException('No room', 'QuotaExceededError'))
      held.set(info.id, { info, content: structuredClone(content) })
      return Promise.resolve()
    },
    remove(ids: readonly string[]) {
      for (const id of ids) held.delete(id)
      return Promise.resolve()
    },
  }
  return shelf
}
