/** Forced colours remove backgrounds, so every state needs an outline or a border. */
import { expect, type Locator } from '@playwright/test'
import { exchanges } from '../support/conversation.ts'
import { openApi, row, unfold, valuesMenu } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

async function expectOutlined(on: Locator, off: Locator): Promise<void> {
  await expect(on).toHaveCSS('outline-style', /solid|double/)
  await expect(off).toHaveCSS('outline-style', 'none')
}

test.beforeEach(({ page }) => page.emulateMedia({ forcedColors: 'active' }))

test('a menu and the search outline what Enter will choose', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await valuesMenu(page).click()
  const item = (name: RegExp) => page.getByRole('menuitemradio', { name })
  await item(/^Smallest/).hover()
  await expectOutlined(item(/^Smallest/), item(/^Nulls/))
  await expect(item(/^Example/)).toHaveCSS('outline-style', 'dashed')
  await page.keyboard.press('Escape')
  await page.getByRole('combobox', { name: /find an api/i }).click()
  await page.keyboard.type('fetch')
  const results = page.locator('.search-item')
  await expectOutlined(results.first(), results.nth(1))
})

test('switches, segmented controls and rows keep their state, and the focus stays visible', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const view = (name: string) => page.getByRole('button', { name, exact: true })
  await expectOutlined(view('Grid'), view('Fields'))
  await view('Fields').focus()
  await page.keyboard.press('Shift+Tab')
  await expect(view('Grid')).toHaveCSS('outline-style', 'double')
  await unfold(page, 'request', BATCH)
  const attributes = row(page, 'request', `${BATCH}.attributes`)
  await attributes.locator('.row-name').click()
  await expectOutlined(attributes, row(page, 'request', BATCH))
  const bit = (name: RegExp) => attributes.getByRole('button', { name })
  await bit(/append time/).click()
  await expectOutlined(bit(/append time/), bit(/transactional/))
  await page.emulateMedia({ forcedColors: 'none' })
  await expect(view('Grid')).toHaveCSS('outline-style', 'none')
})

test('a list outlines its selected frame', async ({ page }) => {
  await page.goto('?capture=broker-killed&tab=exchanges')
  await exchanges(page).first().click()
  await expectOutlined(exchanges(page).first(), exchanges(page).nth(1))
})

test('a figure outlines its preset, and gives a length a border', async ({ page }) => {
  await page.goto('learn/classic/')
  const figure = page.locator('.live-figure').first()
  await expectOutlined(figure.getByRole('button', { pressed: true }), figure.getByRole('button', { name: 'Empty' }))
  const bytes = figure.getByRole('gridcell', { name: /^Name/ }).first().locator('.field-bytes')
  await expect(bytes.locator('u')).toHaveCSS('border-bottom-style', 'double')
  await expect(bytes.locator('span')).toHaveCSS('border-bottom-style', 'none')
})
