/** While a value is typed, its bytes are in sight: in a low window, on a phone with its keyboard, and at 400 % zoom. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { encodeFrame, hexEncode } from '#sources'
import { openApi, row, showView } from '../support/editor.ts'
import { verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const LOW = { width: 1280, height: 585 }
const KEY = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key'

/** Expects that the last characters of an element's text are in the window, and that nothing covers or clips them. */
async function expectInSight(element: Locator, text: string): Promise<void> {
  await expect(element).toContainText(text)
  const isSeen = (node: Element, wanted: string) => {
    const walker = document.createTreeWalker(node, NodeFilter.SHOW_TEXT)
    while (walker.nextNode() && !walker.currentNode.textContent!.includes(wanted));
    const range = new Range()
    const end = walker.currentNode.textContent!.lastIndexOf(wanted) + wanted.length
    range.setStart(walker.currentNode, end - 2)
    range.setEnd(walker.currentNode, end)
    const { left, right, top, bottom } = range.getBoundingClientRect()
    const scope = node.closest('.byte-grid') ?? node
    return [top + 2, bottom - 2].every((y) => scope.contains(document.elementFromPoint((left + right) / 2, y)))
  }
  await expect.poll(() => element.evaluate(isSeen, text)).toBe(true)
}

async function typeInto(page: Page, path: string, text: string): Promise<void> {
  await row(page, 'request', path).locator('.row-value').click()
  await page.keyboard.type(text)
}

const inGrid = (page: Page, text: string) => page.locator('.is-current .run', { hasText: text }).last()

test('in a low window, the bar and the grid stay beside a row at the end of the page', async ({ page }) => {
  await page.setViewportSize(LOW)
  await openApi(page, 'Fetch', '?values=example')
  await typeInto(page, 'body.RackId', 'eu-west')
  await expectInSight(inGrid(page, '73 74'), '73 74')
  await expect(verdict(page)).toBeInViewport({ ratio: 1 })
  const scrolled = await page.evaluate(() => scrollY)
  expect(scrolled).toBeGreaterThan(300)
  await page.getByRole('button', { name: 'Undo' }).focus()
  await page.locator('.is-current .run').first().click()
  await page.keyboard.press('ArrowRight')
  expect(await page.evaluate(() => scrollY)).toBe(scrolled)
  await showView(page, 'Fields')
  await expect(page.locator('.pane-bar')).toHaveCSS('position', 'static')
})

for (const size of sweep([LOW, { width: 1366, height: 650 }, { width: 900, height: 900 }]))
  test(`at ${size.width}x${size.height} the grid follows the end of a value that is longer than it`, async ({
    page,
  }) => {
    await page.setViewportSize(size)
    await openApi(page, 'Fetch', '?values=example')
    await typeInto(page, 'body.RackId', 'a')
    await page.keyboard.insertText('a'.repeat(600))
    await page.keyboard.type('Z')
    await expectInSight(inGrid(page, '5a'), '5a')
  })

test('at 200 % zoom the inspector shows the typed bytes, also if the pointer rests on another row', async ({
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 450 })
  await openApi(page, 'Produce', '?v=9&values=example')
  await typeInto(page, 'body.TopicData[0].Name', 'a-topic-with-a-long-name')
  await row(page, 'request', 'body.TimeoutMs').hover()
  await page.keyboard.type('XY')
  await expectInSight(page.locator('.inspector .big'), '58 59')
  await expect(page.locator('.row-bytes')).toHaveCount(0)
})

for (const [name, before, size] of sweep([
  ['a phone with its keyboard', { width: 390, height: 844 }, { width: 390, height: 420 }],
  ['a phone on its side with its keyboard', { width: 844, height: 390 }, { width: 844, height: 160 }],
  ['400 % zoom', { width: 320, height: 256 }, { width: 320, height: 256 }],
] as const))
  test(`on ${name}, the row shows the bytes that were typed last`, async ({ page }) => {
    await page.setViewportSize(before)
    await openApi(page, 'Produce', '?v=9&values=example')
    await typeInto(page, KEY, 'k')
    await page.setViewportSize(size)
    await page.keyboard.type('e')
    await expect(page.locator('.row-bytes')).toHaveText('046b 65')
    await expectInSight(page.locator('.row-bytes'), '6b 65')
    await page.keyboard.type('y-of-a-long-order-XY')
    await expectInSight(page.locator('.row-bytes'), '58 59')
    await expect(page.locator('[data-editor]:focus')).toBeInViewport()
  })

test('a comparison on a phone shows the bytes of the typed value', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('compare/', { waitUntil: 'networkidle' })
  const message = { side: 'request', apiKey: 12, version: 4, header: { correlationId: 1 } } as const
  for (const groupId of ['A', 'B'])
    await page
      .getByRole('textbox', { name: `Input ${groupId}` })
      .fill(hexEncode(encodeFrame({ ...message, body: { groupId } })))
  await page.locator('.aligned-row[data-kind] [data-path="body.GroupId"] .row-value').first().click()
  await page.keyboard.type('XY')
  await expectInSight(page.locator('.row-bytes'), '58 59')
})

test("a row's bytes keep a secret masked", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const body = { authBytes: new TextEncoder().encode('\0ann\0hunter2') }
  const request = encodeFrame({ side: 'request', apiKey: 36, version: 2, header: { correlationId: 1 }, body })
  await page.goto(`?paste#hex=${hexEncode(request)}`, { waitUntil: 'networkidle' })
  await page.locator('.tree [data-path="body.AuthBytes"] .row-name').click()
  await expect(page.locator('.row-bytes')).toContainText('0d')
  await expect(page.locator('.row-bytes')).not.toContainText('68 75')
})

test('at 400 % zoom the sheet scrolls as a whole, and its legend covers nothing', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 })
  await openApi(page, 'Produce', '?v=9&values=example')
  await typeInto(page, 'body.TopicData[0].Name', 'XY')
  await page.getByRole('button', { name: 'Encoding' }).click()
  const sheet = page.locator('.is-sheet')
  await sheet.locator('.big').scrollIntoViewIfNeeded()
  await expectInSight(sheet.locator('.big'), '58 59')
  const details = (await sheet.locator('.inspector-details').boundingBox())!
  expect((await sheet.locator('.legend').boundingBox())!.y).toBeGreaterThanOrEqual(details.y + details.height - 1)
})

test('on a phone, the bytes of a row do not cover a name of two lines', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const path = 'body.TopicData[0].PartitionData[0].Records.batch[0].partitionLeaderEpoch'
  await openApi(page, 'Produce', `?v=9&values=example&at=${path}`)
  await expect(page.locator('.row-bytes')).toBeVisible()
  const overlap = await page.locator('.tree-row.is-selected').evaluate((row) => {
    const name = new Range()
    name.selectNodeContents(row.querySelector('.row-name')!)
    return name.getBoundingClientRect().bottom - row.querySelector('.row-bytes')!.getBoundingClientRect().top
  })
  expect(overlap).toBeLessThanOrEqual(0)
})
