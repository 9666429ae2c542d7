/** The corners and the old value that show the last change. */
import { expect } from '@playwright/test'
import { grid, openApi, row } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

test('the old value stays when another row is selected, beside the type, and is not printed', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const timeout = row(page, 'request', 'body.TimeoutMs')
  await timeout.locator('.row-value').click()
  await page.keyboard.type('5')
  await row(page, 'request', 'body.Acks').locator('.row-name').click()
  await expect(timeout.getByText('was 30000')).toBeVisible()
  await expect(timeout.getByText('int32')).toBeVisible()
  await expect(grid(page, 'request').locator('.mark-changed')).toHaveCount(1)

  await page.emulateMedia({ media: 'print' })
  await expect(timeout.getByText('was 30000')).toBeHidden()
  await expect(page.locator('.mark-changed:visible, .legend-corner:visible')).toHaveCount(0)
  expect(await timeout.evaluate((one) => getComputedStyle(one, '::before').display)).toBe('none')
  await expect(timeout.getByText('int32')).toBeVisible()
})

test('a fix of a paste marks the size and the inserted byte', async ({ page }) => {
  await page.goto('decode/')
  await page
    .getByRole('main')
    .getByRole('textbox')
    .fill('0000001b000300090000000100046d696e6502076f72646572730001000000')
  await page.getByRole('button', { name: 'Apply fix' }).click()
  await expect(page.locator('.mark-changed')).toHaveCount(2)
})

test('a figure tells a screen reader which cells have changed', async ({ page }) => {
  await page.goto('learn/connection/')
  const figure = page.locator('.live-figure').first()
  const cell = (name: string) => figure.getByRole('gridcell', { name, exact: true })
  await expect(cell('length, hex 14, value 10 (zigzag)')).toBeVisible()
  await figure.getByRole('button', { name: 'ping!' }).click()
  await expect(cell('length, hex 16, value 11 (zigzag), changed')).toBeVisible()
  await expect(cell('value, hex 70 69 6e 67 21, value "ping!", changed, editable')).toBeVisible()
})

test('an edit in a compressed record marks the decompressed bytes and its row', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await page.getByRole('combobox', { name: /^Compression of/ }).selectOption({ label: 'gzip' })
  await expect(page.getByText(/on the wire, 138 uncompressed/).first()).toBeVisible()
  const key = page.locator('.is-current .tree [data-path$="records[0].key"]')
  await key.locator('.row-value').click()
  await page.keyboard.type('QQ')
  await expect(key).toHaveClass(/is-changed/)
  // The record's length, the key's length and the key.
  await expect(page.getByRole('grid', { name: /decompressed$/ }).locator('.mark-changed')).toHaveCount(3)
  await row(page, 'request', 'body.TimeoutMs').locator('.row-value').click()
  await page.keyboard.type('5')
  await expect(key).not.toHaveClass(/is-changed/)
})
