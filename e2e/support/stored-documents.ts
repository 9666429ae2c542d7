/** Reads the documents that the site stores in IndexedDB. */
import { expect, type Page } from '@playwright/test'

/** Each listed document as one line: its title and description, then all bytes and strings of its content. */
async function readStoredDocuments(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const awaitResult = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error ?? new Error('no answer'))
      })
    const textOf = async (value: unknown): Promise<string> => {
      if (value instanceof Blob) return value.text()
      if (value instanceof Uint8Array) return Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join('')
      const parts = value instanceof Map ? [...value] : typeof value === 'object' && value ? Object.values(value) : null
      // Numbers are versions and checksums.
      return parts ? (await Promise.all(parts.map(textOf))).join('') : typeof value === 'string' ? value : ''
    }
    const lines: string[] = []
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await awaitResult(indexedDB.open(name))
      // A database without stores is still being created by another page.
      if (database.objectStoreNames.length > 0) {
        const infos = database.transaction('documents').objectStore('documents')
        const all = (await awaitResult(infos.getAll())) as {
          id: string
          title: string
          about: string
          isUnlisted?: boolean
        }[]
        for (const info of all.filter(({ isUnlisted }) => !isUnlisted)) {
          const contents = database.transaction('contents').objectStore('contents')
          lines.push(`${info.title}, ${info.about}: ${await textOf(await awaitResult(contents.get(info.id)))}`)
        }
      }
      database.close()
    }
    return lines.sort()
  })
}

/** Waits until the database has exactly these documents, in the order of their titles, then of their bytes. */
export async function expectStored(page: Page, expected: readonly RegExp[]): Promise<void> {
  await expect.poll(() => readStoredDocuments(page)).toEqual(expected.map((one): unknown => expect.stringMatching(one)))
}
