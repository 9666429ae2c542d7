/** The HTML of the pages: what a reader without scripts gets, and how React hydrates it. */
import { expect, test, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { grid, row, tree } from '../support/editor.ts'
import { onConsole } from '../support/service-worker.ts'

const isWide = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false })

  for (const width of [1440, 390])
    test(`a page has bytes and fields that can be read to the end, ${String(width)} pixels wide`, async ({ page }) => {
      await page.setViewportSize({ width, height: 844 })
      await page.goto('api/Fetch/')
      await expect(page.getByRole('heading', { level: 1, name: 'Fetch' })).toBeVisible()
      for (const side of ['request', 'response'] as const) {
        await expect(grid(page, side).locator('.run').last()).toBeVisible()
        await expect(tree(page, side).getByRole('treeitem').last()).toBeVisible()
        // Nothing scrolls by itself: the end would be out of reach on paper.
        const overflow = await tree(page, side).evaluate((element) => element.scrollHeight - element.clientHeight)
        expect(overflow).toBeLessThanOrEqual(1)
      }
      for (const [side, path] of [
        ['request', 'body.MaxWaitMs'],
        ['response', 'body.ThrottleTimeMs'],
      ] as const) {
        const description = row(page, side, path).locator('.row-description')
        await expect(description).toBeVisible()
        await expect(description).toHaveText(/\w.*\.$/)
      }
      expect(await isWide(page)).toBe(true)
      // Each part begins below the one before it.
      const top = async (part: Locator) => (await part.boundingBox())!.y
      const lastField = (side: 'request' | 'response') => tree(page, side).getByRole('treeitem').last()
      expect(await top(lastField('request'))).toBeLessThan(await top(grid(page, 'response')))
      await expect(page.locator('.no-script')).toBeVisible()
      const version = page.getByRole('group', { name: 'Version' })
      await expect(version).toBeVisible()
      await expect(version).toHaveAttribute('data-text', /^v\d+$/)
      // Controls that need scripts are not shown.
      await expect(page.getByRole('button')).toHaveCount(0)
      await expect(page.getByRole('tab')).toHaveCount(0)
    })

  test('links lead from the front page to an API and back', async ({ page }) => {
    await page.goto('')
    await page.getByRole('link', { name: /DescribeQuorum/ }).click()
    await expect(page).toHaveURL(/\/wirescope\/api\/DescribeQuorum\/\?values=example$/)
    await expect(page.getByRole('heading', { level: 1, name: 'DescribeQuorum' })).toBeVisible()
    await page.getByRole('link', { name: 'Wirescope, front page' }).click()
    await expect(page).toHaveURL(/\/wirescope\/$/)
  })
})

/** Opens a page and holds back its scripts. Returns a function that lets them load. */
async function openWithoutScripts(page: Page, url: string): Promise<() => void> {
  const { promise: held, resolve: release }: PromiseWithResolvers<void> = Promise.withResolvers()
  await page.route('**/assets/*.js', async (route) => {
    await held
    await route.continue()
  })
  await page.goto(url, { waitUntil: 'commit' })
  await expect(page.getByRole('banner')).toBeVisible()
  return release
}

for (const url of sweep(['api/Fetch/', '', 'api/SaslAuthenticate/', 'api/AddPartitionsToTxn/?v=5']))
  test(`React hydrates the elements of "${url}" without a message and without a move`, async ({ page }) => {
    const messages: string[] = []
    onConsole(page, (message) => messages.push(message.text()))
    page.on('pageerror', (error) => messages.push(error.message))
    const release = await openWithoutScripts(page, url)
    const heading = page.getByRole('heading', { level: 1 })
    const before = await heading.evaluateHandle((element) => element)
    // The font swap comes first, so that only React could move the heading.
    await page.evaluate(async () => {
      document.documentElement.removeAttribute('data-defer-fonts')
      await Promise.allSettled([...document.fonts].map((font) => font.load()))
    })
    const box = await heading.boundingBox()
    release()
    // Only scripts change the title, or load the search.
    await page.locator('#search').focus()
    await expect(page.locator('.search-list')).toBeVisible()
    expect(await heading.evaluate((element, old) => element === old, before)).toBe(true)
    expect(await heading.boundingBox()).toEqual(box)
    expect(await isWide(page)).toBe(true)
    // The page registers its service worker when it is idle, which may or may not be by now.
    expect(messages.filter((text) => !text.endsWith('blocked by Playwright'))).toEqual([])
  })

test('a URL with another version shows no bytes until they are the right ones', async ({ page }) => {
  const release = await openWithoutScripts(page, 'api/Fetch/?v=4')
  await expect(grid(page, 'request')).toBeHidden()
  release()
  await expect(grid(page, 'request')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Version: v4' })).toBeVisible()
})

test('what is clicked and typed before the scripts are there takes effect', async ({ page }) => {
  const release = await openWithoutScripts(page, 'api/OffsetDelete/')
  await page.getByRole('button', { name: 'More actions' }).click()
  release()
  await expect(page.getByRole('menuitem', { name: 'Expand all' })).toBeVisible()

  const later = await openWithoutScripts(page, '')
  await page.getByRole('textbox', { name: 'Bytes in any form' }).fill('0000001a 002f 0000 00000000')
  later()
  await expect(page.getByRole('region', { name: 'Request', exact: true })).toContainText('OffsetDelete v0')
})
