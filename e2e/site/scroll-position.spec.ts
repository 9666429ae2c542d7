/** Where a page is scrolled after a reload. */
import { expect, type Page, test } from '@playwright/test'

const readScroll = (page: Page): Promise<number> => page.evaluate(() => Math.round(scrollY))

async function scrollAndWait(page: Page, y: number): Promise<void> {
  await page.waitForFunction(() => Object.keys(document.querySelector('main h1') ?? {}).length > 0)
  await page.waitForFunction(
    () => !document.documentElement.hasAttribute('data-defer-fonts') && document.fonts.status === 'loaded',
  )
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)))
  await page.evaluate((top) => scrollTo(0, top), y)
  await expect.poll(() => page.evaluate((): unknown => history.state)).toMatchObject({ scrollY: y })
}

for (const url of ['learn/classic/', 'manual/cli/', 'reference/errors/#NOT_COORDINATOR'])
  test(`a reload keeps the position in ${url}`, async ({ page }) => {
    await page.goto(url)
    await scrollAndWait(page, 700)
    await page.reload()
    await expect.poll(() => readScroll(page)).toBe(700)
  })

test('a link after a reload opens its page at the top, and Back returns', async ({ page }) => {
  await page.goto('learn/classic/')
  await scrollAndWait(page, 700)
  await page.reload()
  await expect.poll(() => readScroll(page)).toBe(700)
  await page.locator('.topbar').getByRole('link', { name: 'Learn' }).dispatchEvent('click')
  await expect(page.locator('.course-page')).toBeVisible()
  expect(await readScroll(page)).toBe(0)
  await page.goBack()
  await expect.poll(() => readScroll(page)).toBe(700)
})
