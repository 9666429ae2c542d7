import { expect } from '@playwright/test'
import { box, expectBytes, openChange, paste, pastedGrid } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

// Ten numbers that are bytes in decimal as well as in hexadecimal.
const NUMBERS = '10, 20, 30, 40, 50, 60, 70, 80, 90, 11'

test('the recognised form can be overruled, and what fits too comes first', async ({ page }) => {
  await paste(page, NUMBERS)
  await openChange(page)
  const form = page.getByRole('combobox', { name: 'Input format' })
  const recognised = await form.locator('option').first().textContent()
  const other = form.locator('optgroup[label="Also fits"] option').first()
  expect(await other.textContent()).not.toBe(recognised)
  const asHex = '10203040506070809011'
  const asDecimal = '0a141e28323c46505a0b'
  const grid = pastedGrid(page, /Bytes of/)
  const first = (await grid.locator('.run').allTextContents()).join('').replace(/\s/g, '')
  expect([asHex, asDecimal]).toContain(first)
  await form.selectOption({ label: (await other.textContent()) ?? '' })
  await expectBytes(grid, first === asHex ? asDecimal : asHex)
  await expect(page.getByRole('combobox', { name: 'Input format' })).toHaveValue(/list|hex/)
})

test('a bad token is pointed at by line and column, and selected in the text', async ({ page }) => {
  await page.goto('')
  await box(page).fill('0, 0, 0, 26,\n0, 256, 0')
  await expect(page.getByRole('alert').filter({ hasText: 'Line 2, column 4' })).toBeVisible()
  await page.getByRole('button', { name: 'Go to line 2, column 4' }).click()
  await expect(box(page)).toBeFocused()
  expect(
    await box(page).evaluate((area: HTMLTextAreaElement) => area.value.slice(area.selectionStart, area.selectionEnd)),
  ).toBe('256')
})

test('what was skipped is listed with its positions', async ({ page }) => {
  await page.goto('')
  await box(page).fill(
    '# the request\n00 00 00 1a 00 2f 00 00 00 00 00 00 00 00 00 00\n00 00 00 01 00 00 00 00 00 01 00 00 00 00\n',
  )
  await openChange(page)
  await page.getByText('1 line skipped').click()
  await expect(page.getByText('a comment')).toBeVisible()
  await expect(page.getByRole('button', { name: '1:1' })).toBeVisible()
  await expect(page.locator('.paste-skipped')).toContainText('# the request')
})

test('a text without bytes says what was understood', async ({ page }) => {
  await page.goto('')
  await box(page).fill(
    'org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1213486160 larger than 104857600)',
  )
  await expect(page.getByRole('paragraph').filter({ hasText: /1213486160 is not a size.*HTTP/ })).toBeVisible()
})
