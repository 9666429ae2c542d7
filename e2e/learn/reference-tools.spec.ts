/** The ways to the pages "Record size" and "Fields", and from them to the editor. */
import { expect } from '@playwright/test'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

test('a client’s error leads to the largest value, which the editor shows', async ({ page }) => {
  await paste(
    page,
    'kafka: invalid configuration (Attempt to produce message larger than configured Producer.MaxMessageBytes: 2000036 > 1048576)',
  )
  await page.getByRole('link', { name: 'Find the largest value that fits' }).click()
  await expect(page.getByLabel('Client', { exact: true })).toHaveValue('sarama')
  await page.getByLabel('Value bytes').fill('1,048,527')
  await expect(page.locator('.size-answer')).toHaveText(
    '11 bytes too large for max.message.bytes. The largest value that fits has 1,048,516 bytes.',
  )
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(page.getByText('The batch is 11 bytes too large.').first()).toBeVisible()
  await page.goBack()
  await expect(page.getByLabel('Value bytes')).toHaveValue('1,048,527')
})

test('the search leads to all fields of a name, and a row to the editor', async ({ page }) => {
  await page.goto('reference/fields/#1.side=request')
  await expect(page.getByLabel('Side')).toHaveValue('request')
  await page.keyboard.press('/')
  await page.keyboard.type('port')
  const all = page.getByRole('option', { name: /^All \d+ fields/ })
  const count = /\d+/.exec(await all.innerText())![0]
  await all.click()
  await expect(page.locator('.all-fields-table tbody tr')).toHaveCount(Number(count))
  await page.getByRole('link', { name: 'Coordinators[].Port' }).click()
  await expect(page.getByRole('complementary', { name: 'Selected field' })).toContainText('Port')
  await page.goBack()
  await expect(page.getByLabel('Name', { exact: true })).toHaveValue('port')
})

test('the search unfolds a list that it has cut', async ({ page }) => {
  await page.goto('reference/fields/#1.side=request')
  await expect(page.getByLabel('Side')).toHaveValue('request')
  await page.keyboard.press('/')
  await page.keyboard.type('invalid')
  const all = page.getByRole('option', { name: /^All \d+ error codes/ })
  const count = /\d+/.exec(await all.innerText())![0]
  await all.hover()
  await page.keyboard.press('Enter')
  await expect(page.locator('.search-item.is-error')).toHaveCount(Number(count))
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/reference\/errors\/#INVALID/)
})
