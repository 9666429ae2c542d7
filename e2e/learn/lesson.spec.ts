import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { freshTest, test } from '../support/shared-tab.ts'

test(
  'the course leads to the illustrated connection, and an exchange opens into its bytes',
  { tag: '@quick' },
  async ({ page }) => {
    await page.goto('learn/')
    await page.getByRole('link', { name: 'Start', exact: true }).click()
    await expect(page.getByRole('heading', { name: 'The illustrated Kafka connection' })).toBeVisible()
    await expect(page.getByRole('gridcell').first()).toBeInViewport()
    await expect(page.getByText('write.mjs: the producer')).toBeHidden()
    const exchange = page.getByRole('button', { name: /Please store “ping”/ })
    await expect(exchange).toHaveAttribute('aria-expanded', 'false')
    await exchange.click()
    await expect(page).toHaveURL(/learn\/connection\/#produce$/)
    const request = page.getByRole('region', { name: 'Producer to broker: Produce' }).filter({ visible: true })
    await expect(request.getByRole('gridcell', { name: /^value, hex 70 69 6e 67/ })).toContainText('"ping"')
    await exchange.click()
    await expect(request).toHaveCount(0)
  },
)

test('the first screen has the figure and the whole conversation, and Next leads through it', async ({ page }) => {
  await page.goto('learn/connection/')
  await page.getByRole('button', { name: 'ping!', exact: true }).click()
  await expect(page.locator('.live-figure .is-marked')).toHaveCount(7)
  await expect(page.locator('.connection-foot')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport()
  await page.getByRole('button', { name: 'Start with request 1' }).click()
  const first = page.locator('#versions-of-the-writer')
  await expect(first.getByText('FinalizedFeaturesEpoch')).toHaveCount(0)
  await first.getByText('feature flags', { exact: true }).click()
  await expect(first.getByRole('gridcell', { name: /^FinalizedFeaturesEpoch/ })).toBeVisible()
  await first.getByRole('button', { name: 'Next: Which broker leads the partition?' }).click()
  const second = page.locator('#leader-for-the-writer').getByRole('button', { expanded: true })
  await expect(second).toBeFocused()
  await expect(second).toBeInViewport()
})

for (const url of [
  'connection/#versions-of-the-writer/response/body.FinalizedFeaturesEpoch',
  'connection/#versions-of-the-reader/response/body.FinalizedFeaturesEpoch',
  'tags/#frame/response/body.FinalizedFeaturesEpoch',
])
  test(`the anchor of learn/${url} unfolds its field`, async ({ page }) => {
    await page.goto(`learn/${url}`)
    await expect(page.getByRole('gridcell', { name: /^FinalizedFeaturesEpoch/, selected: true })).toBeInViewport()
  })

test('a URL, also an old one, opens an exchange and explains one of its fields', async ({ page }) => {
  await page.goto('learn/#produce/request/body.Acks')
  const about = page.getByRole('region', { name: 'About this field' })
  await expect(about).toContainText(/^Acks/)
  await expect(about).toContainText(/all in-sync replicas/)
  await expect(about).toBeInViewport()
  await page
    .getByRole('gridcell', { name: /^TimeoutMs/ })
    .getByText('TimeoutMs')
    .click()
  await expect(about).toContainText(/^TimeoutMs/)
  await expect(page).toHaveURL(/#produce\/request\/body\.TimeoutMs$/)
  await page.reload()
  await expect(about).toContainText(/^TimeoutMs/)
})

test('by keyboard, J and K go through the story', async ({ page }) => {
  await page.goto('learn/connection/')
  const open = page.locator('.connection-exchanges > li[data-open]')
  // A click waits for the scripts, and a key does not.
  await page.getByRole('button', { name: 'Open all' }).click()
  await page.getByRole('button', { name: 'Close all' }).click()
  await expect(open).toHaveCount(0)
  await page.keyboard.press('j')
  await expect(open).toHaveCount(1)
  await page.keyboard.press('k')
  await page.keyboard.press('k')
  const exchanges = page.getByRole('heading', { level: 2 }).getByRole('button')
  await expect(exchanges.first()).toBeFocused()
  await page.keyboard.press('j')
  await expect(exchanges.nth(1)).toBeFocused()
  await expect(exchanges.nth(1)).toHaveAttribute('aria-expanded', 'true')
  await page.keyboard.press('Enter')
  await expect(exchanges.nth(1)).toHaveAttribute('aria-expanded', 'false')
})

test('J goes on from the exchange that the reader has scrolled to', async ({ page }) => {
  await page.goto('learn/connection/')
  await page.getByRole('button', { name: 'Open all' }).click()
  await page.locator('#offsets').evaluate((exchange) => exchange.scrollIntoView())
  await page.keyboard.press('j')
  await expect(page.getByRole('button', { name: /^What is stored from there on/ })).toBeFocused()
})

test('a URL shows a field far below', async ({ page }) => {
  await page.goto('learn/connection/#fetch/response/body.Responses[0].Partitions[0].Records.batch[0].records[0].value')
  const field = page.locator('#fetch').getByRole('gridcell', { name: /^value, hex 70 69 6e 67/ })
  await expect(field).toHaveAttribute('aria-selected', 'true')
  await expect(field).toBeInViewport()
})

test('exchanges stay open when the reader comes back', async ({ page }) => {
  await page.goto('learn/connection/')
  const open = page.locator('.connection-exchanges > li[data-open]')
  await page.getByRole('button', { name: 'Open all' }).click()
  await page.getByRole('link', { name: 'Run it yourself' }).click()
  await expect(page.getByRole('heading', { name: 'Run it yourself' })).toBeInViewport()
  await expect(open).toHaveCount(7)
  await page.locator('#produce').getByText('Open in editor').click()
  await expect(page).toHaveURL(/api\/Produce\//)
  await page.goBack()
  await expect(open).toHaveCount(7)
})

test('the bytes of a frame can be saved', async ({ page }) => {
  await page.goto('learn/connection/#produce')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('region', { name: 'Producer to broker: Produce' }).getByTitle('Save these bytes').click(),
  ])
  expect(download.suggestedFilename()).toBe('ping-3-Produce-request.bin')
  expect(readFileSync(await download.path()).readInt32BE()).toBe(readFileSync(await download.path()).length - 4)
})

test.describe('without scripts', () => {
  freshTest.use({ javaScriptEnabled: false })
  freshTest('an old anchor leads to a link, and the whole story is readable', async ({ page }) => {
    await page.goto('learn/#produce')
    const link = page.getByRole('link', { name: 'The illustrated Kafka connection', exact: true })
    await expect(link).toBeInViewport()
    await link.click()
    await expect(page).toHaveURL(/learn\/connection\/#produce$/)
    await expect(page.getByText('Every message begins with its size.')).toBeVisible()
    await expect(page.getByRole('gridcell', { name: /^value, hex 70 69 6e 67/ })).toHaveCount(3)
    await expect(page.getByRole('gridcell', { name: /^value, hex 70 69 6e 67/ }).last()).toBeVisible()
    await expect(page.getByRole('button', { name: 'Open all' })).toBeHidden()
  })
})

test('on paper, all exchanges are open', async ({ page }) => {
  await page.goto('learn/connection/')
  await page.emulateMedia({ media: 'print' })
  await expect(page.getByText('Every message begins with its size.')).toBeVisible()
})

test('the calculations are a narrow column beside the bytes', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('learn/connection/#produce')
  const request = page.getByRole('region', { name: 'Producer to broker: Produce' }).filter({ visible: true })
  const [whole, note] = await Promise.all([request.boundingBox(), request.getByRole('note').first().boundingBox()])
  expect(note!.width).toBeLessThan(whole!.width / 3)
  expect(note!.x + note!.width).toBeCloseTo(whole!.x + whole!.width, 0)
})

test('the names of the lanes are whole in the narrowest window that has them', async ({ page }) => {
  await page.setViewportSize({ width: 1140, height: 720 })
  await page.goto('learn/connection/')
  await expect(page.locator('.lanes-head')).toBeInViewport({ ratio: 1 })
})

test('on a phone nothing is clipped', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('learn/connection/')
  await page.getByRole('button', { name: 'Open all' }).click()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
})
