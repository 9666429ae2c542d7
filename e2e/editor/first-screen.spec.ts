/** What an API's page shows on arrival, in windows of each size. */
import { expect } from '@playwright/test'
import { grid, openApi, row } from '../support/editor.ts'
import { verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

test('a small laptop shows the body of a small API, and a tall window both sides', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openApi(page, 'OffsetDelete', '?v=0')
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Request')
  await expect(row(page, 'request', 'body.Topics[0].Partitions')).toBeInViewport({ ratio: 1 })
  await expect(page.getByText('Why brokers reject it')).toBeInViewport()
  await page.setViewportSize({ width: 1440, height: 1100 })
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Request')
  await page.reload()
  await expect(row(page, 'response', 'body.Topics[0].Name')).toBeInViewport()
})

test('the compact tree opens its header where there is room, unless its rows were prerendered', async ({ page }) => {
  await page.setViewportSize({ width: 2560, height: 1440 })
  await openApi(page, 'Produce', '?values=example')
  await expect(row(page, 'request', 'header')).toHaveAttribute('aria-expanded', 'true')
  await openApi(page, 'Produce')
  await expect(row(page, 'request', 'header')).toHaveAttribute('aria-expanded', 'false')
})

test('a tablet gives the verdict a row of its own', async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1100 })
  await page.goto('decode/')
  await page.getByText('A typical mistake').click()
  await expect(verdict(page)).toContainText('Malformed')
  expect((await verdict(page).boundingBox())!.width).toBeGreaterThan(700)
})

test('a phone shows a part of the fifth row of bytes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openApi(page, 'Produce', '?values=example')
  const fifth = grid(page, 'request').locator('[aria-rowindex="3"] .run').first()
  await expect(fifth).toBeInViewport({ ratio: 0.3 })
  await expect(fifth).not.toBeInViewport({ ratio: 0.8 })
})

test('forced colours dim no zero, and underline only the current tab', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  for (const url of ['api/OffsetDelete/', '?capture=broker-killed']) {
    await page.goto(url)
    const tabs = page.getByRole('tablist').first()
    await expect(tabs.getByRole('tab', { selected: true })).not.toHaveCSS('border-bottom-color', 'rgb(255, 255, 255)')
    await expect(tabs.getByRole('tab').nth(1)).toHaveCSS('border-bottom-color', 'rgb(255, 255, 255)')
    expect(await page.evaluate(() => CSS.highlights.has('dim'))).toBe(false)
  }
})
