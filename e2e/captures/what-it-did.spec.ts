/** A capture's list says what each exchange did, and an exchange opens at the side that says it. */
import { expect, type Page } from '@playwright/test'
import { drop, exchanges } from '../support/conversation.ts'
import { test } from '../support/shared-tab.ts'

async function openFirst(page: Page, filter: string, api: string): Promise<void> {
  await page.getByRole('searchbox', { name: /^Filter/ }).fill(filter)
  await expect(exchanges(page).first()).toContainText(api)
  await exchanges(page).first().click()
}

const openSide = (page: Page) => page.getByRole('tab', { name: /^(Request|Response)/, selected: true })

test('an aborted transaction is found by its word, and opens at its request', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kafkajs-admin-txn.pcap')
  await openFirst(page, 'abort', 'EndTxn')
  await expect(exchanges(page)).toHaveText([/abort, epoch 0/])
  await expect(openSide(page)).toContainText('Request')
})

test('an acknowledgement with an error opens at its response', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kafkajs-admin-txn.pcap')
  await openFirst(page, 'DeleteGroups error', 'DeleteGroups')
  await expect(openSide(page)).toContainText('Response')
})

test('a warning leaves the summary in sight', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kafkajs-session.pcap')
  await openFirst(page, 'Fetch records', 'Fetch')
  const verdict = page.locator('.verdict[data-level=warning]')
  await expect(verdict).toContainText('later than maxTimestamp')
  await expect(verdict.locator('.frame-report')).toContainText('16 records')
  await expect(verdict.locator('.frame-report')).toBeInViewport({ ratio: 1 })
})
