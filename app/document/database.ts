/** Stores documents in IndexedDB. */
import type { DocumentStorage, FoundInfo } from './stored-documents.ts'

/** Some browsers never finish opening a database in a private window. */
const OPEN_TIMEOUT_MS = 5000
const INFO_STORE = 'documents'
const CONTENT_STORE = 'contents'

/** The database is opened on first use. Metadata is stored apart from the contents, which can be large. */
export function createDatabaseStorage(name: string): DocumentStorage {
  let opening: Promise<IDBDatabase> | undefined

  const run = async <T>(
    mode: IDBTransactionMode,
    makeRequest: (infos: IDBObjectStore, contents: IDBObjectStore) => T,
    hasLaterRequests = false,
  ) => {
    opening ??= openDatabase(name, () => (opening = undefined))
    const transaction = (await opening).transaction([INFO_STORE, CONTENT_STORE], mode)
    const request = makeRequest(transaction.objectStore(INFO_STORE), transaction.objectStore(CONTENT_STORE))
    return new Promise<T>((resolve, reject) => {
      transaction.oncomplete = () => resolve(request)
      transaction.onabort = () => reject(transaction.error ?? new Error('The storage transaction was aborted'))
      // Otherwise it would wait for more requests, and be lost if the page is closed.
      if (!hasLaterRequests) transaction.commit()
    })
  }

  return {
    async list() {
      const [listed, keys] = await run(
        'readonly',
        (infos, contents) => [infos.getAll() as IDBRequest<FoundInfo[]>, contents.getAllKeys()] as const,
      )
      const stored = new Set(keys.result)
      return listed.result.filter(({ id }) => stored.has(id))
    },
    read: async (id) => (await run('readonly', (_, contents) => contents.get(id) as IDBRequest<unknown>)).result,
    async add(info, content) {
      // Store the content first: if the browser cannot clone it, this throws before any metadata is written.
      const puts = await run('readwrite', (infos, contents) => [contents.put(content, info.id), infos.put(info)])
      // After `commit`, a failed request need not abort the others. WebKit's private windows refuse a File that way.
      const error = puts.find((put) => put.error)?.error
      if (error) await run('readwrite', (...stores) => stores.map((store) => store.delete(info.id)))
      if (error) throw error
    },
    async remove(ids, isUnwanted, awaitsRoom) {
      const usage = awaitsRoom ? await measureUsage() : NaN
      let freed = 0
      const removeUnwanted = (infos: IDBObjectStore, contents: IDBObjectStore): void => {
        for (const id of ids) {
          const found = infos.get(id) as IDBRequest<FoundInfo | undefined>
          found.onsuccess = () => {
            if (!found.result || !isUnwanted(found.result)) return
            for (const store of [infos, contents]) store.delete(id)
            freed += found.result.size ?? 0
          }
        }
      }
      await run('readwrite', removeUnwanted, true)
      if (awaitsRoom && freed > MIN_BLOB_BYTES) await awaitUsageBelow(usage)
    },
  }
}

/** Chromium keeps larger values in files of their own, and deletes those some time after the transaction. */
const MIN_BLOB_BYTES = 64 * 1024
const USAGE_POLL_MS = 100
const MAX_USAGE_POLLS = 100

/** NaN where the page cannot ask, as without HTTPS. */
async function measureUsage(): Promise<number> {
  try {
    return (await navigator.storage.estimate()).usage ?? NaN
  } catch {
    return NaN
  }
}

/** A write right after an eviction would still find no room. */
async function awaitUsageBelow(usage: number): Promise<void> {
  for (let polls = 0; polls < MAX_USAGE_POLLS && (await measureUsage()) >= usage; polls++)
    await new Promise((resolve) => setTimeout(resolve, USAGE_POLL_MS))
}

/** `onClose` is called when the database can no longer be used. */
function openDatabase(name: string, onClose: () => void): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(name, 1)
    opening.onupgradeneeded = () => {
      opening.result.createObjectStore(INFO_STORE, { keyPath: 'id' })
      opening.result.createObjectStore(CONTENT_STORE)
    }
    let isLate = false
    opening.onsuccess = () => {
      const database = opening.result
      if (isLate) {
        // This call has timed out already. Close the database, so that the next call opens it again, now without a
        // delay.
        database.close()
        onClose()
      }
      database.onclose = onClose
      // Another tab runs a newer release, which waits for this connection to close.
      database.onversionchange = () => {
        database.close()
        onClose()
      }
      resolve(database)
    }
    opening.onerror = () => reject(opening.error ?? new Error('Browser storage is unavailable'))
    setTimeout(() => {
      isLate = true
      reject(new Error('Browser storage timed out'))
    }, OPEN_TIMEOUT_MS)
  })
}
