import { expect, type Page } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { expectHex, grid, hex, openApi, row, tree } from './support/workbench.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const RECORDS = `${BATCH}.compressedRecords`

const compressed = (page: Page) => row(page, 'request', RECORDS)
const inside = (page: Page, path: string) => row(page, 'request', path)
const gridSwitch = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** A Produce request of two records, compressed by choosing so in the attributes. */
async function openCompressed(page: Page, codec: string): Promise<void> {
  await openApi(page, 'Produce', '?v=9')
  await page.getByRole('button', { name: 'Fill the request with' }).click()
  await page.getByRole('menuitem', { name: /^Example/ }).click()
  await expect(row(page, 'request', `${BATCH}.records[1].value`)).toContainText('teapot')
  await row(page, 'request', `${BATCH}.attributes`).click()
  await row(page, 'request', `${BATCH}.attributes`).getByRole('combobox', { name: 'Compression' }).selectOption(codec)
  await expect(compressed(page)).toHaveAttribute('aria-expanded', 'true')
}

test('a zstd batch opens by itself in the same tree, and the grid follows the selection', async ({ page }) => {
  await openCompressed(page, 'zstd')
  await expect(row(page, 'request', `${BATCH}.crc`)).toContainText('matches')
  await expect(compressed(page)).toContainText(/zstd\d+ bytes→ 138 bytes/)
  await expect(inside(page, `${BATCH}.records[0].value`)).toContainText('kettle')
  await expect(inside(page, `${BATCH}.records[1].value`)).toContainText('teapot')
  // Offsets count from the first decompressed byte.
  await expect(inside(page, `${BATCH}.records[0].length`)).toContainText('0000')
  const [wire, box] = [await hex(page, 'request'), await tree(page, 'request').boundingBox()]
  await inside(page, `${BATCH}.records[0].length`).click()
  await expect(gridSwitch(page, 'Decompressed')).toHaveAttribute('aria-pressed', 'true')
  expect(await hex(page, 'request')).toHaveLength(2 * 138)
  expect(await tree(page, 'request').boundingBox()).toEqual(box)
  await gridSwitch(page, 'Wire').click()
  await expectHex(page, 'request', wire)
})

test('what is selected in a compressed batch is copied like all other bytes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openCompressed(page, 'gzip')
  await inside(page, `${BATCH}.records[1].key`).locator('.row-name').click()
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.getByRole('menuitemradio', { name: /^key, 10 bytes/ }).click()
  await page.getByRole('menuitem', { name: 'Python', exact: true }).click()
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
  const crc = await row(page, 'request', `${BATCH}.crc`).locator('.row-value').textContent()
  const value = `${BATCH}.records[0].value`
  await inside(page, value).click()
  await expect(page).toHaveURL(/open=.*compressedRecords/)
  await expect(page).toHaveURL(/at=.*records\[0\]\.value/)
  const address = page.url()
  await gridSwitch(page, 'Wire').click()
  const text = inside(page, value).getByRole('textbox')
  await text.fill('{"item":"samovar","quantity":100}')
  await expect(compressed(page)).toContainText(/zstd\d+ bytes→ 141 bytes/)
  await expect(grid(page, 'request').locator('.mark-changed').first()).toBeVisible()
  await expect(row(page, 'request', `${BATCH}.crc`)).not.toContainText(crc ?? '')
  await expect(row(page, 'request', `${BATCH}.crc`)).toContainText('matches')
  const after = await hex(page, 'request')
  expect(after).not.toBe(before)

  // The address is written a moment after the last edit.
  await expect(page).not.toHaveURL(address)
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(inside(other, value)).toHaveAttribute('aria-selected', 'true')
  await expect(compressed(other)).toContainText(/zstd\d+ bytes→ 141 bytes/)
  await gridSwitch(other, 'Wire').click()
  await expectHex(other, 'request', after)
  await context.close()

  await page.getByRole('button', { name: 'Undo' }).click()
  await expectHex(page, 'request', before)
  await expect(compressed(page)).toContainText('→ 138 bytes')
  await expect(inside(page, value)).toContainText('kettle')
})

test('records are added, duplicated and removed inside', async ({ page }) => {
  await openCompressed(page, 'gzip')
  await inside(page, `${BATCH}.records[1]`).click()
  await page.keyboard.press('Control+d')
  await expect(inside(page, `${BATCH}.records[2].value`)).toContainText('teapot')
  await expect(inside(page, `${BATCH}.records[2]`)).toHaveAttribute('aria-selected', 'true')
  await expect(row(page, 'request', `${BATCH}.recordCount`)).toContainText('3')
  await inside(page, `${BATCH}.records[0]`).click()
  await page.keyboard.press('Delete')
  await expect(row(page, 'request', `${BATCH}.recordCount`)).toContainText('2')
  await expect(inside(page, `${BATCH}.records[0].value`)).toContainText('teapot')
  await expect(row(page, 'request', `${BATCH}.crc`)).toContainText('matches')
})

test('decompressed records fold by key, and go with their batch', async ({ page }) => {
  await openCompressed(page, 'snappy')
  await row(page, 'request', RECORDS).click()
  await tree(page, 'request').first().focus()
  await page.keyboard.press('Enter')
  await expect(inside(page, `${BATCH}.records[0]`)).toHaveCount(0)
  await page.keyboard.press('Enter')
  await inside(page, `${BATCH}.records[0]`).click()
  await page.getByRole('button', { name: 'Reset' }).click()
  await expect(gridSwitch(page, 'Wire')).toHaveCount(0)
})

test('compression and magic are chosen by name, and the records go along', async ({ page }) => {
  await openCompressed(page, 'lz4')
  const plain = `${BATCH}.records[0].value`
  await row(page, 'request', `${BATCH}.attributes`).getByRole('combobox', { name: 'Compression' }).selectOption('none')
  await expect(row(page, 'request', plain)).toContainText('kettle')
  await row(page, 'request', `${BATCH}.records[0].headerCount`).hover()
  await row(page, 'request', `${BATCH}.records[0].headers[0]`).click()
  await page.keyboard.press('Delete')
  await row(page, 'request', `${BATCH}.magic`).click()
  await row(page, 'request', `${BATCH}.magic`).getByRole('combobox').selectOption('1')
  const message = 'body.TopicData[0].PartitionData[0].Records.message'
  await expect(row(page, 'request', `${message}[0].value`)).toContainText('kettle')
  await expect(row(page, 'request', `${message}[1].value`)).toContainText('teapot')
  await expect(row(page, 'request', `${message}[1].crc`)).toContainText('matches')
})

test('in a low window, a byte inside and its row are in view together', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 600 })
  await openCompressed(page, 'gzip')
  await gridSwitch(page, 'Decompressed').click()
  const selected = page.locator('.tree-row.is-selected')
  for (const run of [grid(page, 'request').locator('.run').first(), grid(page, 'request').locator('.run').last()]) {
    await run.click()
    await expect(selected).toBeInViewport({ ratio: 1 })
    // Nothing covers it.
    await selected.locator('.row-name').click({ trial: true })
    await expect(run).toBeInViewport({ ratio: 1 })
  }
})
