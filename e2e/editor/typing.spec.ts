import { expect, type Locator, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { expectHex, openApi, row } from '../support/editor.ts'

// size, header (key 47, version 0, correlation id, client id ""), group, one topic "" with partition 0
const request = (size: string, id: string, group: string): string =>
  `${size} 002f 0000 ${id} 0000 ${group} 00000001 0000 00000001 00000000`
const SMALLEST = request('0000001a', '00000000', '0000')
const ID = 'header.correlationId'

const valueOf = (page: Page, path: string): Locator => row(page, 'request', path).locator('.row-value')

test('a click on a value puts the keyboard there, a click on its name only selects the row', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await valueOf(page, 'body.GroupId').click()
  await expect(row(page, 'request', 'body.GroupId').getByRole('textbox')).toBeFocused()
  await page.keyboard.type('pay')
  await expectHex(page, 'request', request('0000001d', '00000000', '0003706179'))
  await expect(row(page, 'request', 'body.GroupId')).toHaveAttribute('aria-selected', 'true')

  await row(page, 'request', ID).locator('.row-name').click()
  await expect(row(page, 'request', ID).getByRole('textbox')).toBeVisible()
  await expect(row(page, 'request', ID).getByRole('textbox')).not.toBeFocused()
})

test('letters typed right after a click on a value go into it', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await valueOf(page, 'body.GroupId').click()
  await page.keyboard.type('pay')
  await expectHex(page, 'request', request('0000001d', '00000000', '0003706179'))
  await expect(row(page, 'request', 'body.GroupId').getByRole('textbox')).toBeFocused()
})

test('Escape brings back the value from before the field was entered, and leaves no step to undo', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await valueOf(page, ID).click()
  await page.keyboard.type('12')
  await expectHex(page, 'request', request('0000001a', '0000000c', '0000'))
  await page.keyboard.press('Escape')
  await expectHex(page, 'request', SMALLEST)
  await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()

  await page.keyboard.press('Enter')
  await page.keyboard.type('12')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await expectHex(page, 'request', request('0000001a', '0000000c', '0000'))
})

for (const [way, leave] of [
  ['Escape', (page: Page) => page.keyboard.press('Escape')],
  ['Enter', (page: Page) => page.keyboard.press('Enter')],
  ['Tab', (page: Page) => page.keyboard.press('Tab')],
  ['a click on another row', (page: Page) => row(page, 'request', 'body.Topics').click()],
  ['a click beside the tree', (page: Page) => page.getByRole('heading', { level: 1 }).click()],
] as const)
  test(`a number that does not fit leaves the old one in the bytes after ${way}`, async ({ page }) => {
    await openApi(page, 'OffsetDelete')
    await valueOf(page, ID).click()
    await page.keyboard.type('99999999999')
    await expect(row(page, 'request', ID)).toContainText('int32 holds')
    await leave(page)
    await expectHex(page, 'request', SMALLEST)
    await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()
  })
