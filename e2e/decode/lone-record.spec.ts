/** A record without its batch, and the help for bytes that are not recognised. */
import { expect } from '@playwright/test'
import { API, encodeFrame, hexEncode } from '#sources'
import { diagnosis, expectBytes, openChange, paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const RECORD = '34 00 f0e7f7dd5b 06 0e 746573744b6579 12 7465737456616c7565 00'

test('a record is guessed, edited with its lengths, and shared as a record', async ({ page }) => {
  await paste(page, RECORD)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Probably a record')
  await expect(page.locator('[data-path="records[0].offsetDelta"]')).toContainText('delta to the base offset')
  const key = page.locator('.tree [data-path="records[0].key"]')
  await key.locator('.row-name').click()
  await key.getByRole('textbox').fill('k')
  await expectBytes(page.getByRole('grid').first(), '28 00 f0e7f7dd5b 06 02 6b 12 7465737456616c7565 00')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.goto(await page.getByRole('textbox', { name: 'Link' }).inputValue())
  await expect(page).toHaveURL(/format=reading%3Arecord/)
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/record/i)
})

test('bytes that are not recognised have their help in one place, and no alternative with errors', async ({ page }) => {
  await paste(page, RECORD.slice(0, -3))
  await expect(page.locator('.api-question').getByRole('button', { name: 'Decode as key or value' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Decode as key or value' })).toHaveCount(1)
  await expect(page.getByText('Other ways to decode it')).toHaveCount(0)
  await openChange(page)
  await expect(page.getByText('has errors')).toHaveCount(0)
  await page.getByRole('combobox', { name: 'Decode as' }).selectOption({ label: 'Record' })
  await expect(diagnosis(page)).toContainText('27 bytes')
})

test('a cause scrolls only together with the tree', async ({ page }) => {
  const body = { brokers: [{ nodeId: 1, host: 'kafka-1', port: 9092 }], topics: [{ name: 'orders' }] }
  const frames = [
    encodeFrame({ side: 'request', apiKey: API.Metadata, version: 4, body: { topics: [{ name: 'orders' }] } }),
    encodeFrame({ side: 'response', apiKey: API.Metadata, version: 1, body }),
  ]
  await page.setViewportSize({ width: 1366, height: 620 })
  await paste(page, frames.map((bytes) => hexEncode(bytes)).join('\n'))
  await page.getByRole('tab', { name: 'Both' }).click()
  await diagnosis(page).getByText('What the fix changes').click()
  await expect.poll(() => diagnosis(page).evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
})
