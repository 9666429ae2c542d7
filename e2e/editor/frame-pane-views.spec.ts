/** The frame pane on paper, magnified, and in windows that are too low for everything. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { encodeFrame } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { fill, grid, openApi, row, tree } from '../support/editor.ts'

const inspector = (page: Page): Locator => page.getByRole('complementary', { name: 'Selected field' })
const details = (page: Page): Locator => inspector(page).getByRole('button', { name: 'More details' })

/** Lays out the page as a browser does before it prints. */
async function print(page: Page): Promise<void> {
  await page.emulateMedia({ media: 'print' })
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
}

/** The classes of all elements that clip a part of one of these elements, or that scroll it. */
const clippedBy = (inner: Locator): Promise<string[]> =>
  inner.evaluateAll((elements) => {
    const clipping = new Set<string>()
    for (const element of elements) {
      const { top, bottom } = element.getBoundingClientRect()
      for (let outer = element.parentElement; outer; outer = outer.parentElement) {
        const box = outer.getBoundingClientRect()
        if (getComputedStyle(outer).overflowY !== 'visible' && (box.top > top + 1 || box.bottom < bottom - 1))
          clipping.add(outer.className)
      }
    }
    return [...clipping]
  })

/** Whether all of an element is on the screen and nothing covers it. */
const isSeen = (what: Locator): Promise<boolean> =>
  what.evaluate((element) => {
    const { x, top, bottom } = element.getBoundingClientRect()
    return [top + 1, bottom - 1].every((y) => element.contains(document.elementFromPoint(x + 12, y)))
  })

test('paper has every row of grid and tree, of both sides, and the whole inspector', async ({ page }) => {
  // A sheet is narrow: a screen of this width shows one side.
  await page.setViewportSize({ width: 794, height: 1123 })
  await openApi(page, 'Produce', '?v=9')
  await fill(page, 'request')
  await row(page, 'request', 'body.Acks').locator('.row-name').click()
  await expect(inspector(page).locator('.node-steps')).toBeVisible()
  await print(page)
  for (const side of ['request', 'response'] as const)
    for (const rows of [grid(page, side).locator('.byte-row'), tree(page, side).locator('.tree-row')]) {
      await expect(rows.last()).toBeVisible()
      expect(await clippedBy(rows)).toEqual([])
    }
  expect(await clippedBy(inspector(page).locator('.node-steps'))).toEqual([])
})

test('paper also has the rows of a long message that the screen does not draw', async ({ page }) => {
  const topics = Array.from({ length: 200 }, (_, i) => ({ name: `topic-${String(i)}` }))
  const frame = encodeFrame({ side: 'request', apiKey: 3, version: 12, body: { topics } })
  await openApi(page, 'Metadata', `?v=12${linkedRequest(frame)}`)
  const last = row(page, 'request', 'body.Topics[199].Name')
  await expect(tree(page, 'request').getByRole('treeitem').nth(5)).toBeVisible()
  await expect(last).toHaveCount(0)
  await print(page)
  await expect(last).toBeVisible()
  const rows = grid(page, 'request').locator('.byte-row')
  await expect(rows).toHaveCount(Math.ceil(frame.length / 16))
  expect(await clippedBy(last)).toEqual([])
  expect(await clippedBy(rows.last())).toEqual([])
  // The screen is as before.
  await page.emulateMedia({ media: 'screen' })
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await expect(last).toHaveCount(0)
})

test('at 200 % zoom the page scrolls as a whole, and a clicked byte stays in view with its inspector', async ({
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 450 })
  for (const api of sweep(['Produce', 'Fetch', 'AlterPartitionReassignments'])) {
    await openApi(page, api, '?values=example')
    const rows = page.locator('.is-current :is(.byte-row, .tree-row)')
    expect(await clippedBy(rows), api).toEqual([])
    const run = grid(page, 'request').locator('.run').nth(3)
    await run.click()
    await expect(inspector(page).locator('.crumbs')).toContainText('correlation_id')
    expect([await isSeen(run), await isSeen(inspector(page).locator('.crumbs'))], api).toEqual([true, true])
    await page.keyboard.press('Enter')
    await expect.poll(() => isSeen(row(page, 'request', 'header.correlationId')), api).toBe(true)
    expect(await page.evaluate(() => scrollY), api).toBeGreaterThan(0)
  }
  await page.goto('')
  await page.getByText('A typical mistake').click()
  await expect(page.getByRole('button', { name: 'Apply fix' })).toBeVisible()
  await expect(page.locator('.is-current .tree-row').last()).toBeVisible()
  expect(await clippedBy(page.locator('.is-current :is(.byte-row, .tree-row)'))).toEqual([])
})

test('in a low window the inspector is brief, and all of it opens on demand', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 560 })
  await openApi(page, 'Produce', '?v=9')
  await row(page, 'request', 'body.Acks').locator('.row-name').click()
  const whole = inspector(page).getByRole('group', { name: 'Details' })
  await expect(details(page)).toHaveAttribute('aria-expanded', 'false')
  await expect(whole).toBeHidden()
  expect((await inspector(page).boundingBox())!.height).toBeLessThan(90)
  await details(page).click()
  await expect(whole).toBeVisible()
  expect(await isSeen(whole.locator('.node-steps'))).toBe(true)
  await details(page).click()
  await expect(whole).toBeHidden()
})

test('a window that is lower than 400 px scrolls, with grid, tree and inspector in it', async ({ page }) => {
  // A phone on its side.
  await page.setViewportSize({ width: 844, height: 390 })
  for (const url of ['api/Fetch/?v=13', 'api/OffsetDelete/']) {
    await page.goto(url)
    const first = grid(page, 'request').locator('.run').first()
    await expect(first).toBeVisible()
    expect(await isSeen(first), url).toBe(true)
    await first.click()
    await expect(inspector(page).locator('.crumbs')).toContainText('size')
    await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight))
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(100)
    await expect.poll(() => isSeen(tree(page, 'request').getByRole('treeitem').last()), url).toBe(true)
    expect(await isSeen(inspector(page).locator('.crumbs')), url).toBe(true)
  }
})

test('a selected byte stays in view when a phone is turned', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 700 })
  await openApi(page, 'Fetch', '?v=12')
  await fill(page, 'request')
  await grid(page, 'request').press('ControlOrMeta+End')
  const mark = page.locator('.mark.selected').first()
  await expect.poll(() => clippedBy(mark)).toEqual([])
  await page.setViewportSize({ width: 390, height: 844 })
  await expect.poll(() => grid(page, 'request').evaluate((scroller) => scroller.scrollTop)).toBeGreaterThan(0)
  await expect.poll(() => clippedBy(mark)).toEqual([])
})
