/** A search result changes no progress in the course until the user takes a step there. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'

const readProgress = (page: Page): Promise<string | null> =>
  page.evaluate(() => localStorage.getItem('wirescope.course'))

async function findResult(page: Page, query: string, href: string) {
  await page.goto('learn/connection/')
  await expect.poll(() => readProgress(page)).toContain('connection')
  await page.locator('#search').click()
  await page.keyboard.type(query)
  return { before: await readProgress(page), result: page.locator(`[role=option][href="${href}"]`) }
}

async function waitForPage(page: Page, href: string): Promise<void> {
  await expect(page).toHaveURL(new RegExp(`/${href}$`))
  await expect(page.locator('main .unit-place')).toBeAttached()
  await expect(page.locator('h1')).not.toHaveText('The illustrated Kafka connection')
  await page.waitForLoadState('networkidle')
  await expect(page.locator('.story-page:not(.is-live)')).toHaveCount(0)
}

const pressBack = (page: Page) => page.keyboard.press('ArrowLeft')
const pressNext = (page: Page) => page.keyboard.press('ArrowRight')

for (const [query, href, unit, takeStep] of [
  ['high watermark', 'learn/replication/', 'replication', pressNext],
  ['what to remember linger.ms', 'learn/batching/#end', 'batching', pressBack],
  [
    'whole frame tagged fields',
    'learn/tags/#frame',
    'tags',
    (page: Page) => page.locator('#frame .field').first().click(),
  ],
  [
    'Write a request by hand',
    'exercises/array-count/',
    'request-exercises',
    (page: Page) => page.locator('main [role=grid]').first().press('2'),
  ],
] as const) {
  test(`${href} counts only after a step, also after a reload`, async ({ page }) => {
    const { before, result } = await findResult(page, query, href)
    await result.click()
    await waitForPage(page, href)
    await page.reload()
    await waitForPage(page, href)
    await page.locator('.unit-place').scrollIntoViewIfNeeded()
    expect(await readProgress(page)).toBe(before)
    await takeStep(page)
    await expect.poll(() => readProgress(page)).toContain(`"${unit}":{"visit":2`)
  })
}

test('a result in a new tab does not count either', async ({ page }) => {
  const { before, result } = await findResult(page, 'what to remember linger.ms', 'learn/batching/#end')
  const opened = page.context().waitForEvent('page')
  await result.click({ modifiers: ['ControlOrMeta'] })
  const tab = await opened
  await waitForPage(tab, 'learn/batching/#end')
  expect(await readProgress(tab)).toBe(before)
})
