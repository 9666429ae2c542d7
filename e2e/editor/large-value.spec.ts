import { expect, type Page } from '@playwright/test'
import { encodeFrame, encodeRecords } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { openApi, row } from '../support/editor.ts'

const PRODUCE = 0
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const VALUE = `${BATCH}.records[0].value`
const SIZE = 900_000

/** Opens a Produce request whose record holds bytes that are no text: 0 to 250, over and over. */
async function openLarge(page: Page): Promise<void> {
  const value = Uint8Array.from({ length: SIZE }, (_, i) => i % 251)
  const records = await encodeRecords([{ records: [{ key: null, value }] }])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  await openApi(
    page,
    'Produce',
    `?v=9${linkedRequest(encodeFrame({ side: 'request', apiKey: PRODUCE, version: 9, body }))}`,
  )
}

/** The inspector counts the value with its length, which takes three bytes. */
const expectSize = (page: Page, size: number): Promise<void> =>
  expect(page.locator('.node-extent')).toContainText(`${String(size + 3)} bytes`)

test('the URL of the page leaves out a large value, and a reload still shows it', async ({ page }) => {
  await openLarge(page)
  await row(page, 'request', VALUE).locator('.row-value').click()
  await expect(page).toHaveURL(/at=[^#]*$/)
  await page.reload()
  await expectSize(page, SIZE)
})

freshTest('the URL has a large value where the browser stores nothing', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }))
  await openLarge(page)
  await row(page, 'request', VALUE).locator('.row-value').click()
  await expect(page).toHaveURL(/at=[^#]*#1\./)
  await page.reload()
  await expectSize(page, SIZE)
})
