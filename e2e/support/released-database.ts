/** Gives the site the IndexedDB that an earlier release wrote. */
import type { Page } from '@playwright/test'
import { readFixture } from '../package/compat/fixtures.ts'

interface DatabaseDump {
  readonly name: string
  readonly version: number
  readonly savedAt: number
  readonly stores: readonly { name: string; keyPath: string | null; keys: string[]; values: unknown[] }[]
}

type Release = Parameters<typeof readFixture>[0]

/** Writes the database of a release before the site first runs. */
export async function writeDatabase(page: Page, release: Release): Promise<void> {
  const json = readFixture(release, 'indexeddb.json').toString()
  // Documents expire after 30 days.
  await page.clock.setSystemTime((JSON.parse(json) as DatabaseDump).savedAt)
  await page.goto('robots.txt')
  await page.evaluate(async (text) => {
    type Tagged = { $type?: string; name: string; data: string; entries: [unknown, unknown][] } | null
    const dump = JSON.parse(text, (_, value: Tagged) => {
      if (value?.$type === undefined) return value
      if (value.$type === 'Map') return new Map(value.entries)
      const bytes = Uint8Array.from(atob(value.data), (char) => char.charCodeAt(0))
      if (value.$type === 'File') return new File([bytes], value.name)
      return value.$type === 'Blob' ? new Blob([bytes]) : bytes
    }) as DatabaseDump
    const opening = indexedDB.open(dump.name, dump.version)
    opening.onupgradeneeded = () => {
      for (const { name, keyPath, keys, values } of dump.stores) {
        const store = opening.result.createObjectStore(name, { keyPath })
        values.forEach((value, i) => store.put(value, keyPath === null ? keys[i] : undefined))
      }
    }
    await new Promise((resolve, reject) => {
      opening.onsuccess = resolve
      opening.onerror = reject
    })
    opening.result.close()
  }, json)
}

/** Then opens one of its documents. */
export async function openStored(page: Page, title: RegExp, release: Release = '0.1.0-fea7e06'): Promise<void> {
  await writeDatabase(page, release)
  await page.goto('')
  await page.getByRole('region', { name: 'Recent documents' }).getByRole('link', { name: title }).click()
}
