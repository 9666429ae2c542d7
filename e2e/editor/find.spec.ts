/** Finding one's way in a large frame: Find, and the names of owners. */
import { expect, type Page } from '@playwright/test'
import { hexEncode, largeFetch, largeMetadata } from '#sources'
import { expectValue, more, openApi, showView, type } from '../support/editor.ts'
import { holdLaterScripts } from '../support/late-parts.ts'
import { box, pressPaste } from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'

const bar = (page: Page) => page.getByRole('search', { name: 'Find in the frame' })
const place = (page: Page) => page.locator('.inspector .crumbs')

async function pasteFrame(page: Page, bytes: Uint8Array, size = { width: 1366, height: 650 }) {
  await page.setViewportSize(size)
  await page.goto('decode/')
  await expect(box(page)).toBeFocused()
  await pressPaste(page, hexEncode(bytes))
}

/** Returns who took the key; undefined while the page starts. */
async function pressFind(page: Page) {
  const seen = await page.evaluateHandle(() => {
    const events: Event[] = []
    addEventListener('keydown', (event) => events.push(event), true)
    return events
  })
  await page.keyboard.press('ControlOrMeta+f')
  return seen.evaluate((events) => events.map(({ defaultPrevented }) => (defaultPrevented ? 'page' : 'browser')).at(-1))
}

async function expectMatchInSight(page: Page) {
  await expect(page.getByRole('treeitem', { selected: true })).toBeInViewport({ ratio: 0.9 })
  const marks = page.locator('.mark-found.is-shown')
  for (const mark of [marks.first(), marks.last()]) await expect(mark).toBeInViewport({ ratio: 0.9 })
}

test('directly after a paste, Ctrl+F finds the partition of a record, compressed or not', async ({ page }) => {
  await pasteFrame(page, await largeFetch(60))
  await expect(page.locator('.live-paste')).toBeVisible()
  expect(await pressFind(page)).toBe('page')
  await page.keyboard.type('Order-15')
  await expect(place(page)).toHaveText('orders-150 / Record[0] / value')
  for (const record of ['150 / Record[1]', '151 / Record[0]', '151 / Record[1]', '152 / Record[0]']) {
    await page.keyboard.press('Enter')
    await expect(place(page)).toHaveText(`orders-${record} / value`)
    await expectMatchInSight(page)
  }
  await expect(page.locator('.tree-owner')).toHaveText(/^orders-15[12]$/)
  await page.keyboard.type('x')
  await expect(bar(page).getByRole('status')).toHaveText('Not found')
  await expect(page.getByRole('treeitem', { selected: true })).toHaveCount(0)
  await expect(page.locator('.paste-edited')).toBeEmpty()
  expect(await pressFind(page)).toBe('browser')
  await box(page).click({ position: { x: 30, y: 10 } })
  expect(await pressFind(page)).toBe('browser')
})

freshTest('on a phone, the menu leads through all partitions with one error', async ({ page }) => {
  // The tree becomes virtual on the way. The virtualiser holds on to a target for 150 ms, and every step is to be quicker.
  await page.addInitScript(() => {
    const later = setTimeout
    Object.assign(window, { setTimeout: (run: () => void, ms?: number) => later(run, ms === 150 ? 5000 : ms) })
  })
  await pasteFrame(page, largeMetadata(), { width: 390, height: 750 })
  await more(page, 'Find in the frame')
  await bar(page).getByRole('textbox').fill('LEADER_NOT_AVAILABLE')
  for (const topic of [9, 19, 29, 39, 9]) {
    await expect(page.locator('.tree-path')).toHaveText(`payments.t${topic}-7`)
    await expectMatchInSight(page)
    await page.getByRole('button', { name: /^Next match/ }).click()
  }
})

test('a far match stays in sight when its long tree is drawn anew', async ({ page }) => {
  await pasteFrame(page, largeMetadata(500))
  await more(page, 'Find in the frame')
  await bar(page).getByRole('textbox').fill('payments.t412')
  await expect(place(page)).toHaveText('payments.t412 / Name')
  await showView(page, 'Fields')
  await showView(page, 'Grid')
  await expect(page.getByRole('treeitem', { selected: true })).toBeInViewport({ ratio: 0.9 })
})

freshTest('Find keeps an edit, and the keys that are typed while it loads', async ({ page }) => {
  const release = await holdLaterScripts(page, 'api/OffsetDelete/')
  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'shop-shop')
  await pressFind(page)
  await page.keyboard.type('SHOP\n')
  await expect(bar(page).getByRole('status')).toHaveText('Searching…')
  await release()
  await expect(bar(page).getByRole('status')).toContainText('2 of 2: text')
  await expectValue(page, 'request', 'body.GroupId', '"shop-shop"')
  // An open search does not take the selection from a value that is typed.
  await type(page, 'request', 'header.clientId', 'shopper')
  await expectValue(page, 'request', 'header.clientId', '"shopper"')
  await showView(page, 'Fields')
  await pressFind(page)
  await expect(bar(page).getByRole('textbox')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.locator('.is-current .fields')).toBeFocused()
})

test('in a long log, Ctrl+F is the browser’s until the frame has the focus', async ({ page }) => {
  await page.goto('decode/')
  await box(page).fill(`${'INFO still running\n'.repeat(40)}sent 0000000f0012000000000001000568656c6c6f\n`)
  await expect(page.getByRole('tree')).toBeVisible()
  expect(await pressFind(page)).toBe('browser')
  await page.getByRole('tree').focus()
  expect(await pressFind(page)).toBe('page')
})

test('lessons, the reference and embeds keep the browser’s search', async ({ page }) => {
  for (const url of ['learn/crash/#elected', 'reference/record-batch/', 'api/Metadata/?v=1&values=example&embed']) {
    await page.goto(url, { waitUntil: 'networkidle' })
    await expect.poll(() => pressFind(page), url).toBe('browser')
  }
})

test('in a capture, Ctrl+F searches the opened frame once it has the focus', async ({ page }) => {
  await page.goto('?capture=first-steps&exchange=0')
  const tree = page.getByRole('tree').first()
  await expect(tree).toBeVisible()
  expect(await pressFind(page)).toBe('browser')
  await tree.focus()
  expect(await pressFind(page)).toBe('page')
})

test('the choice of the text column is remembered', async ({ page }) => {
  await openApi(page, 'Produce')
  await expect(page.locator('.ascii').first()).toBeHidden()
  await more(page, 'Text beside the bytes')
  await openApi(page, 'Fetch')
  await expect(page.locator('.ascii').first()).toBeVisible()
})

test('the heading of a tree names no collapsed neighbour, and no single line of a table', async ({ page }) => {
  await pasteFrame(page, largeMetadata())
  await more(page, 'Find in the frame')
  await bar(page).getByRole('textbox').fill('payments.t21-3')
  await expect(place(page)).toHaveText('payments.t21-3 / Partitions[3]')
  await expectMatchInSight(page)
  for (const [path, owners] of [
    ['body.Topics[21].Partitions[2]', ['payments.t21']],
    ['body.Topics[21].Name', ['payments.t21']],
    ['body.Topics[20]', []],
    ['body.Topics[21]', ['payments.t21']],
  ] as const) {
    const row = page.locator(`.tree [data-path="${path}"]`)
    // A long tree mounts only the rows near its view, and moves them once they are measured.
    const readHeading = async () => {
      if ((await row.count()) === 0) return page.getByRole('tree').evaluate((tree) => tree.scrollBy(0, -100))
      await row.evaluateAll(([one]) => one?.scrollIntoView())
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
      return page.locator('.tree-owner').allTextContents()
    }
    await expect.poll(readHeading, path).toEqual(owners)
  }
})

test('in a comparison, Ctrl+F works after a paste and in the tree, and shows what follows a match', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('compare/', { waitUntil: 'networkidle' })
  const input = page.getByRole('textbox', { name: 'Input B' })
  await pressPaste(page, hexEncode(largeMetadata(9)))
  await input.click()
  await pressPaste(page, hexEncode(largeMetadata(10)))
  await expect(page.getByRole('tree')).toBeVisible()
  expect(await pressFind(page)).toBe('page')
  await page.keyboard.press('Escape')
  await input.click()
  expect(await pressFind(page)).toBe('browser')
  await page.getByRole('button', { name: 'Inputs' }).click()
  await page.getByText('All fields', { exact: true }).click()
  await page.getByRole('tree').press('Home')
  expect(await pressFind(page)).toBe('page')
  await page.keyboard.type('payments.t5')
  await expect(page.locator('.aligned [data-path="body.Topics[5].TopicId"]').first()).toBeInViewport({ ratio: 0.9 })
  await expectMatchInSight(page)
  await expect(page.locator('.find-result')).toBeInViewport({ ratio: 1 })
})
