import { expect, type Page } from '@playwright/test'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { expectValue, fill, grid, hex, openApi, row, rowMenu, type Side } from '../support/editor.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

/** Gives a bytes field other bytes, typed in hexadecimal. */
async function typeHex(page: Page, path: string, bytes: string): Promise<void> {
  await row(page, 'request', path).click()
  await row(page, 'request', path).getByRole('combobox', { name: 'Format' }).selectOption({ label: 'hex' })
  await row(page, 'request', path).getByRole('textbox').fill(bytes)
  await page.keyboard.press('Enter')
}

async function readAs(page: Page, side: Side, path: string, format: string): Promise<void> {
  await rowMenu(page, side, path, 'Read as')
  // A submenu stays open only for a pointer that travels towards it.
  const trigger = (await page.getByRole('menuitem', { name: 'Read as' }).boundingBox())!
  const submenu = page.getByRole('menu', { name: 'Read as' })
  const { x, width } = (await submenu.boundingBox())!
  await page.mouse.move(x + width / 2, trigger.y + trigger.height / 2, { steps: 8 })
  await submenu.getByText(format, { exact: true }).click()
}

test('a value is read as JSON by hand, stays so in a link, and undo takes it back', async ({ page, browser }) => {
  await openApi(page, 'Produce', '?v=9')
  await fill(page, 'request')
  const value = `${BATCH}.records[0].value`
  const jsonType = (tab: Page) => tab.locator(`[data-path^="${value}."] .row-type`)
  await readAs(page, 'request', value, 'JSON')
  await expect(jsonType(page)).toHaveText('JSON')
  await expect(page).toHaveURL(/as=body.*value~json/)
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(jsonType(other)).toHaveText('JSON')
  await context.close()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(jsonType(page)).toHaveCount(0)
})

test('an assignment opens by itself and is edited inside; its length follows', async ({ page }) => {
  await openApi(page, 'SyncGroup', '?v=5&tree=every')
  await fill(page, 'response')
  const assignment = row(page, 'response', 'body.Assignment')
  await expect(assignment).toContainText('ConsumerProtocolAssignment')
  await expect(row(page, 'response', 'body.Assignment.length')).toContainText('44')
  const topic = row(page, 'response', 'body.Assignment.AssignedPartitions[0].Topic')
  await topic.click()
  await topic.getByRole('textbox').fill('orders-eu')
  await expect(row(page, 'response', 'body.Assignment.length')).toContainText('47')
  await readAs(page, 'response', 'body.Assignment', 'Bytes')
  await expect(topic).toHaveCount(0)
})

test('a password is masked in row, bytes and inspector until it is asked for', async ({ page }) => {
  await openApi(page, 'SaslAuthenticate', '?v=2')
  await typeHex(page, 'body.AuthBytes', '00 61 6c 69 63 65 00 73 33 63 72 33 74')
  const password = row(page, 'request', 'body.AuthBytes.password')
  await expect(password).toContainText('••••••••')
  await password.click()
  await expect(page.getByRole('complementary', { name: 'Selected field' })).toContainText('••••••••')
  await expect(page.locator('body')).not.toContainText('s3cr3t')
  expect(await hex(page, 'request')).not.toContain('733363')
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expect(grid(page, 'request').locator('.byte-row').filter({ hasText: 's3cr3t' })).toBeVisible()
  await expect(page.getByRole('complementary', { name: 'Selected field' })).toContainText('"s3cr3t"')
  await page.getByRole('button', { name: 'Hide secrets' }).click()
  await expect(password).toContainText('••••••••')
})

test('a wrong CRC is reported, and corrected by one button', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9')
  const frame = Buffer.from(await hex(page, 'request'), 'hex')
  const crc = frame.indexOf(Buffer.from('595fb7dd', 'hex'))
  frame.fill(0, crc, crc + 4)
  await openApi(page, 'Produce', `?v=9${linkedRequest(frame)}`)
  await expect(page.getByRole('region', { name: 'Diagnosis' })).toContainText('The CRC does not match')
  await expect(row(page, 'request', `${BATCH}.crc`)).toContainText('0x00000000')
  await page.getByRole('button', { name: 'Apply fix' }).click()
  await expectValue(page, 'request', `${BATCH}.crc`, '0x595fb7dd')
  await expect(page.getByRole('button', { name: 'Apply fix' })).toHaveCount(0)
})
