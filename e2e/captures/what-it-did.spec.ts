/** The summary of what an exchange did stays in sight. */
import { expect, type Page } from '@playwright/test'
import { drop, exchanges } from '../support/conversation.ts'
import { test } from '../support/shared-tab.ts'

async function openFirst(page: Page, filter: string, api: string): Promise<void> {
  await page.getByRole('searchbox', { name: /^Filter/ }).fill(filter)
  await expect(exchanges(page).first()).toContainText(api)
  await exchanges(page).first().click()
}

test('a warning leaves the summary in sight', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kafkajs-session.pcap')
  await openFirst(page, 'Fetch records', 'Fetch')
  const verdict = page.locator('.verdict[data-level=warning]')
  await expect(verdict).toContainText('later than maxTimestamp')
  await expect(verdict.locator('.frame-report')).toContainText('16 records')
  await expect(verdict.locator('.frame-report')).toBeInViewport({ ratio: 1 })
})
