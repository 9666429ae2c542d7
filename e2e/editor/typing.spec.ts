import { expect, type Locator, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { expectHex, openApi, row } from '../support/editor.ts'

// size, header (key 47, version 0, correlation id, client id ""), group, one topic "" with partition 0
const request = (size: string, id: string, group: string): string =>
  `${size} 002f 0000 ${id} 0000 ${group} 00000001 0000 00000001 00000000`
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
