/** A capture shows its frames and its clients' settings, and leaves teaching text to the pages that teach. */
import { expect, type Locator, type Page } from '@playwright/test'
import { encodeRecords } from '#sources'
import { drop, exchanges, startDrop } from '../support/conversation.ts'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const CODECS = 'kcat-produce-codecs.pcap'
const GZIP = 1
const HEARTBEAT = '00000015 000c 0000 00000001 0001 61 0001 67 00000001 0001 6d'

const inspector = (page: Page): Locator => page.getByRole('complementary', { name: 'Selected field' })
const descriptions = (page: Page): Locator => page.locator('.tree-row .row-description:visible')
const tab = (page: Page, name: string): Locator => page.getByRole('tab', { name })

/** The rows that lie wholly inside both their list and the window. */
const countInSight = (list: Locator, role: string): Promise<number> =>
  list.evaluate((element, selector) => {
    const { top, bottom } = element.getBoundingClientRect()
    const boxes = [...element.querySelectorAll(selector)].map((row) => row.getBoundingClientRect())
    return boxes.filter(
      (box) => box.height > 0 && box.top >= top - 1 && box.bottom <= Math.min(bottom, innerHeight) + 1,
    ).length
  }, `[role=${role}]`)

test.beforeEach(({ page }) => page.setViewportSize({ width: 1366, height: 650 }))

test('a Produce request shows eight rows of bytes and ten fields on a laptop', async ({ page }) => {
  await page.goto('')
  await drop(page, CODECS)
  await exchanges(page).filter({ hasText: 'Produce' }).first().click()
  await expect(page.locator('.frame-report')).toHaveText('orders-0, 3 records, Acks -1')
  const pane = page.locator('.pane.is-current')
  await expect.poll(() => countInSight(pane.locator('.byte-body'), 'row')).toBeGreaterThanOrEqual(8)
  await expect.poll(() => countInSight(pane.getByRole('tree'), 'treeitem')).toBeGreaterThanOrEqual(10)
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0)
  await expect(exchanges(page).first().locator('.exchange-time')).toBeVisible()
  await expect(page.locator('.exchange-head')).toContainText('client rdkafka')
  await expect(page.getByRole('button', { name: 'Back to the list' })).toBeHidden()
  await expect(inspector(page)).not.toContainText(/Try it|Encoding of this version/)

  await pane.locator('[data-path="body.Acks"] .row-name').click()
  await expect(inspector(page)).toContainText('acks setting')
  await expect(descriptions(page)).toHaveCount(0)
  // A phone has no inspector in sight.
  await page.setViewportSize({ width: 390, height: 760 })
  await expect(descriptions(page)).toContainText(['acks setting'])
})

test('a log’s batch and its inspector fit a laptop’s window', async ({ page }) => {
  const records = [{ key: null, value: Uint8Array.of(1) }]
  const batches = Array.from({ length: 40 }, (_, i) => ({ baseOffset: BigInt(i), attributes: GZIP, records }))
  await page.goto('')
  await startDrop(page, '00000000000000000000.log', Buffer.from(await encodeRecords(batches)))
  for (const [name, row] of [
    ['Batches', '.exchange-row'],
    ['Records', '.virtual-rows > .record-row'],
  ] as const) {
    await tab(page, name).click()
    await page.locator(row).first().click()
    await expect(page.locator('.frame-report')).toHaveText('compression gzip')
    await expect(inspector(page)).toBeInViewport({ ratio: 1 })
    await expect(descriptions(page)).toHaveCount(0)
  }
})

test('a warning stays in its row', async ({ page }) => {
  await page.goto('')
  await drop(page, CODECS)
  await exchanges(page).filter({ hasText: 'Produce' }).first().click()
  await page.locator('[data-path$=".Name"] .row-name').first().click()
  await page.keyboard.type('a b')
  await page.keyboard.press('Enter')
  await expect(page.locator('.pane.is-current [data-path$=".Name"] .row-rule')).toBeVisible()
})

test('only an API page suggests an edit', async ({ page }) => {
  await page.goto('api/Produce/?values=example')
  await expect(inspector(page)).toContainText(/Encoding of this version.*Try it/)
  await expect(descriptions(page).first()).not.toBeEmpty()
  await paste(page, HEARTBEAT)
  await expect(inspector(page)).toContainText('Encoding of this version')
  await expect(inspector(page)).not.toContainText('Try it')
  await page.goto('compare/', { waitUntil: 'networkidle' })
  for (const name of ['Input A', 'Input B']) await page.getByRole('textbox', { name }).fill(HEARTBEAT)
  await expect(inspector(page)).toContainText('Encoding of this version')
  await expect(inspector(page)).not.toContainText('Try it')
})

test('pasted records have a column for their headers, if they have any', async ({ page }) => {
  const print = (headers?: string[]): string =>
    JSON.stringify({ topic: 'orders', partition: 0, offset: 7, ts: 1, broker: 1, headers, key: 'k', payload: 'v' })
  await paste(page, print(['trace', 'abc']))
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 650 })
    await expect(page.getByRole('gridcell', { name: /trace.*abc/ })).toBeVisible()
  }
  await paste(page, print())
  await expect(page.getByRole('columnheader', { name: 'Key' })).toBeVisible()
  await expect(page.getByRole('columnheader', { name: 'Headers' })).toBeHidden()
})

test('the note on an edit moves neither Undo nor the fields', async ({ page }) => {
  await page.goto('')
  await drop(page, CODECS)
  await exchanges(page).filter({ hasText: 'Produce' }).first().click()
  await page.locator('.pane.is-current [data-path="body.TimeoutMs"] .row-value').click()
  const undo = page.getByRole('button', { name: 'Undo', exact: true })
  const before = await undo.boundingBox()
  await page.keyboard.type('7')
  await expect(page.locator('.exchange-head')).toContainText('Edited. Save still writes the original')
  expect(await undo.boundingBox()).toEqual(before)
  await undo.click()
  await expect(page.locator('.exchange-details')).toContainText('rdkafka')
})
