/** What the specs do with captures: drop them on the page, and look at the list. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, type JSHandle, type Locator, type Page } from '@playwright/test'

/** A capture of the codec's tests. */
export const captureBytes = (name: string): Buffer =>
  gunzipSync(readFileSync(new URL(`../../codec/testdata/captures/${name}.gz`, import.meta.url)))

/** Drops a file and shows its exchanges; `times` repeats its content. */
export async function drop(page: Page, name: string, bytes = captureBytes(name), times = 1): Promise<void> {
  await startDrop(page, name, bytes, times)
  await showExchanges(page)
}

export async function showExchanges(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Exchanges' }).click()
  await expect(page.getByRole('listbox', { name: 'Exchanges' })).toBeVisible()
}

/** The same without waiting for the list. */
export async function startDrop(page: Page, name: string, bytes: Buffer, times = 1): Promise<void> {
  const transfer = await page.evaluateHandle(
    ([base64, file, count]) => {
      const content = Uint8Array.from(atob(base64), (digit) => digit.charCodeAt(0))
      const data = new DataTransfer()
      // A blob of blobs: the browser does not copy them.
      const repeated = (part: BlobPart, times: number): Blob => new Blob(Array<BlobPart>(times).fill(part))
      const some = Math.ceil(Math.sqrt(count))
      data.items.add(new File([repeated(repeated(content, some), Math.ceil(count / some))], file))
      return data
    },
    [bytes.toString('base64'), name.split('/').at(-1)!, times] as const,
  )
  await dropTransfer(page, transfer)
}

export async function dropTransfer(page: Page, transfer: JSHandle<DataTransfer>): Promise<void> {
  await page.dispatchEvent('body', 'dragover', { dataTransfer: transfer })
  await page.dispatchEvent('body', 'drop', { dataTransfer: transfer })
}

/** Exchanges in the list; rows between them are disabled. */
export const exchanges = (page: Page): Locator =>
  page.getByRole('listbox', { name: 'Exchanges' }).locator('[role=option]:not([aria-disabled])')

export const selected = (page: Page): Locator =>
  page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option', { selected: true })

/** Opens the tab of a side. */
export const showFrame = (page: Page, side: 'Request' | 'Response'): Promise<void> =>
  page.getByRole('tab', { name: side }).click()

/** A frame of the selected exchange. */
export const frame = (page: Page, side: 'Request' | 'Response'): Locator =>
  page.getByRole('region', { name: side, exact: true })
