import { expect } from '@playwright/test'
import { box } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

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
