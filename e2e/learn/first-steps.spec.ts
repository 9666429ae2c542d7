/** Follows each task of docs/first-steps.md, starting from the manual's first screen. */
import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { choose, hex, row } from '../support/editor.ts'
import { box, causes, fixButton, pressPaste, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Opens a task and clicks the link of its first step. Returns the text of its steps. */
async function begin(page: Page, name: string): Promise<string> {
  await page.goto('manual/')
  const card = page.getByRole('link', { name })
  await expect(card).toBeInViewport()
  await card.click()
  const steps = page.getByRole('heading', { name }).locator('xpath=following-sibling::ol[1]')
  const text = await steps.innerText()
  await steps.getByRole('link').first().click()
  return text
}

async function expectCopiedHex(page: Page, expected: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await choose(page, page.getByRole('button', { name: /^Copy .* as$/ }), 'Hex')
  const readClipboard = () => page.evaluate(async () => (await navigator.clipboard.readText()).replace(/\s/g, ''))
  await expect.poll(readClipboard).toBe(expected)
}

test('a request is built and copied', async ({ page }) => {
  expect(await begin(page, 'Build a request and copy it')).toContain('00 05 73 61 6c 65 73')
  await row(page, 'request', 'body.GroupId').locator('.row-value').click()
  await page.keyboard.type('sales')
  await page.keyboard.press('Enter')
  await expect.poll(() => hex(page, 'request')).toContain('000573616c6573')
  await expectCopiedHex(page, await hex(page, 'request'))
})

test('a request is decoded with its response', async ({ page }) => {
  const steps = await begin(page, 'Decode a request with its response')
  await box(page).click()
  await pressPaste(page, steps.match(/^0000.*$/gm)!.join('\n'))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Heartbeat v0 request and response')
  await page.getByRole('tab', { name: 'Response' }).click()
  await expect(page.locator('[data-path="body.ErrorCode"]')).toContainText('REBALANCE_IN_PROGRESS')
})

test('a frame is fixed', async ({ page }) => {
  await begin(page, 'Fix a frame')
  await expect(causes(page)).toHaveText(/size counts itself/i)
  await fixButton(page).click()
  await expect(box(page)).toHaveValue(/^0000000f/)
  await expect(verdict(page)).toContainText('Well-formed')
  await expectCopiedHex(page, '0000000f0012000000000001000568656c6c6f')
  await page.getByText('Open in editor').click()
  await expect(page.getByRole('heading', { level: 1, name: 'ApiVersions' })).toBeVisible()
})

test('an incident is found in a capture', async ({ page }) => {
  await begin(page, 'Find an incident in a capture')
  await expect(page.locator('.overview[aria-busy=false]')).toContainText(/Broker 3 .* went down at 9.3 s/)
  await button(page, 'Step through').click()
  const stepper = page.getByRole('navigation', { name: 'Steps' })
  for (const step of [2, 3]) {
    await stepper.getByRole('link', { name: 'Next' }).click()
    await expect(stepper).toContainText(`Step ${step} of`)
  }
  await expect(page.getByRole('heading', { name: 'orders-2 gets a new leader' })).toBeVisible()
})

test('a frame is put on a slide', async ({ page }) => {
  await begin(page, 'Put a frame on a slide')
  await button(page, 'Share').click()
  await page.getByRole('dialog').getByText('Picture', { exact: true }).click()
  await button(page, '16:9 slide').click()
  const label = await page.getByRole('option', { name: /^ClientSoftwareName/ }).innerText()
  await page.getByLabel('Highlight').selectOption({ label })
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save SVG').click()])
  expect(await readFile(await download.path(), 'utf8')).toContain('ClientSoftwareName')
})

test('the manual has groups of pages, screenshots and sample captures', async ({ page }) => {
  await page.goto('manual/site/')
  const pages = page.getByRole('navigation', { name: 'Pages of this section' })
  await expect(pages.getByRole('heading')).toHaveText(['Use the site', 'Captures', 'CLI and library', 'Reference'])
  const screenshot = page.locator('.prose img').first()
  await expect.poll(() => screenshot.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0)
  await pages.getByRole('link', { name: 'The CLI' }).click()
  const sample = page.getByRole('link', { name: 'first-steps.pcap' })
  const [download] = await Promise.all([page.waitForEvent('download'), sample.click()])
  expect(await readFile(await download.path())).toEqual(await readFile('public/captures/samples/first-steps.pcap'))
})
