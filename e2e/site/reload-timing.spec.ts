/** A reload finds the document, however soon after a key it comes. */
import { expect } from '@playwright/test'
import { chooseVersion, expectValue, openApi, row, type } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

for (const delay of [0, 100, 250, 400])
  test(`a reload ${delay} ms after a key has the typed value and the hidden one`, async ({ page }) => {
    await openApi(page, 'Fetch', '?v=11&values=example')
    await type(page, 'request', 'body.RackId', 'east')
    await chooseVersion(page, 10)
    await row(page, 'request', 'body.MaxWaitMs').locator('.row-name').click()
    await page.keyboard.type('7')
    await page.evaluate((ms) => {
      addEventListener('keyup', () => setTimeout(() => location.reload(), ms), { once: true })
    }, delay)
    await Promise.all([page.waitForEvent('load'), page.keyboard.type('8')])
    await expect(row(page, 'request', 'body.MaxWaitMs')).toContainText('78')
    await chooseVersion(page, 11)
    await expectValue(page, 'request', 'body.RackId', '"east"')
  })
