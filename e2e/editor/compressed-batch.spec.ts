import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { expectHex, grid, hex, openApi, pick, row, tree, unfold } from '../support/editor.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const RECORDS = `${BATCH}.compressedRecords`

const compressed = (page: Page) => row(page, 'request', RECORDS)
const inside = (page: Page, path: string) => row(page, 'request', path)
const caption = (page: Page) => page.getByText('Decompressed bytes', { exact: true })
const compression = (page: Page) => row(page, 'request', BATCH).getByRole('combobox', { name: /^Compression of/ })

/** Switches the grid between the frame's bytes and the decompressed ones. */
async function showDecompressed(page: Page, isShown: boolean): Promise<void> {
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Decompressed bytes', checked: !isShown }).click()
  await expect(page.getByRole('grid', { name: /decompressed$/ })).toHaveCount(isShown ? 1 : 0)
}

/** A Produce request of two records, compressed by choosing so in the batch's row. */
async function openCompressed(page: Page, codec: string): Promise<void> {
  await openApi(page, 'Produce', '?v=9&values=example')
  await expect(row(page, 'request', `${BATCH}.records[1]`)).toContainText('teapot')
  await compression(page).selectOption(codec)
  await expect(compressed(page)).toContainText('on the wire, 138 uncompressed')
}

test('a zstd batch opens by itself in the same tree, and the grid follows the selection', async ({ page }) => {
  await openCompressed(page, 'zstd')
  await expect(row(page, 'request', BATCH)).toContainText('CRC matches')
  await expect(compressed(page)).toContainText(/zstd\d+ bytes ?on the wire, 138 uncompressed/)
  await expect(inside(page, `${BATCH}.records[0].value`)).toContainText('kettle')
  await expect(inside(page, `${BATCH}.records[1]`)).toContainText('teapot')
  // Offsets count from the first decompressed byte.
  await expect(inside(page, `${BATCH}.records[0]`).locator('.row-offset')).toHaveText('0000')
  const [wire, box] = [await hex(page, 'request'), await tree(page, 'request').boundingBox()]
  await inside(page, `${BATCH}.records[0].offsetDelta`).locator('.row-name').click()
  await expect(caption(page)).toBeVisible()
  expect(await hex(page, 'request')).toHaveLength(2 * 138)
  expect(await tree(page, 'request').boundingBox()).toEqual(box)
  await showDecompressed(page, false)
  await expectHex(page, 'request', wire)
})

test('what is selected in a compressed batch is copied like all other bytes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openCompressed(page, 'gzip')
  await unfold(page, 'request', `${BATCH}.records[1]`)
  await inside(page, `${BATCH}.records[1].key`).locator('.row-name').click()
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.getByRole('menuitemradio', { name: /^key, 10 bytes/ }).click()
  await pick(page, 'Source code', 'Python')
  await expect
    .poll(async () => {
      const code = await page.evaluate(() => navigator.clipboard.readText())
      return Buffer.from([...code.matchAll(/0x(..)/g)].map(([, digits]) => parseInt(digits!, 16))).toString()
    })
    .toBe('order-1002')
})

test('editing a record inside recompresses: sizes, length and CRC follow, and a link shows the same elsewhere', async ({
  page,
  browser,
}) => {
  await openCompressed(page, 'zstd')
  const before = await hex(page, 'request')
  await unfold(page, 'request', BATCH)
  const crc = await row(page, 'request', `${BATCH}.crc`).locator('.row-value').textContent()
  const value = `${BATCH}.records[0].value`
  await inside(page, value).click()
  await expect(page).toHaveURL(/open=.*compressedRecords/)
  await expect(page).toHaveURL(/at=.*records\[0\]\.value/)
  const url = page.url()
  await showDecompressed(page, false)
  const text = inside(page, value).getByRole('textbox')
  await text.fill('{"item":"samovar","quantity":100}')
  await expect(compressed(page)).toContainText(/zstd\d+ bytes ?on the wire, 141 uncompressed/)
  await expect(grid(page, 'request').locator('.mark-changed').first()).toBeVisible()
  await expect(row(page, 'request', `${BATCH}.crc`)).not.toContainText(crc ?? '')
  await expect(row(page, 'request', BATCH)).toContainText('CRC matches')
  const after = await hex(page, 'request')
  expect(after).not.toBe(before)

  // The URL is written a moment after the last edit.
  await expect(page).not.toHaveURL(url)
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(inside(other, value)).toHaveAttribute('aria-selected', 'true')
  await expect(compressed(other)).toContainText(/zstd\d+ bytes ?on the wire, 141 uncompressed/)
  await showDecompressed(other, false)
  await expectHex(other, 'request', after)
  await context.close()

  await page.getByRole('button', { name: 'Undo' }).click()
  await expectHex(page, 'request', before)
  await expect(compressed(page)).toContainText('on the wire, 138 uncompressed')
  await expect(inside(page, value)).toContainText('kettle')
})

test('in a low window, a byte inside and its row are in view together', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 600 })
  await openCompressed(page, 'gzip')
  await showDecompressed(page, true)
  const selected = page.locator('.tree-row.is-selected')
  for (const run of [grid(page, 'request').locator('.run').first(), grid(page, 'request').locator('.run').last()]) {
    await run.click()
    await expect(selected).toBeInViewport({ ratio: 1 })
    // Nothing covers it.
    await selected.locator('.row-name').click({ trial: true })
    await expect(run).toBeInViewport({ ratio: 1 })
  }
})

test('on a phone, choosing a codec brings the compressed bytes into sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 })
  await openCompressed(page, 'gzip')
  await expect(grid(page, 'request').locator('.run', { hasText: /1f\s8b/ })).toBeInViewport()
})
