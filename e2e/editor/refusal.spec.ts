/** Error 35 in an ApiVersions response that is not v0. */
import { expect } from '@playwright/test'
import { hex, openApi, row } from '../support/editor.ts'
import { fixButton, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

test('error 35 in a later layout gets a warning, whose fix writes v0 and can be undone', async ({ page }) => {
  await openApi(page, 'ApiVersions', '?v=4&side=response&values=example')
  await row(page, 'response', 'body.ErrorCode').locator('.row-value').click()
  await page.keyboard.type('35')
  await page.keyboard.press('Enter')
  await expect(verdict(page)).toContainText('Refusal without a v0 body')
  const later = await hex(page, 'response')
  await fixButton(page).click()
  await expect.poll(() => hex(page, 'response')).toMatch(/^.{16}0023000000..(?:.{12})+$/)
  await expect(verdict(page)).not.toContainText('Refusal without')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => hex(page, 'response')).toBe(later)
  await fixButton(page).click()
  await expect.poll(() => hex(page, 'response')).not.toBe(later)
  const fixed = await hex(page, 'response')
  await page.reload()
  await expect.poll(() => hex(page, 'response')).toBe(fixed)
  await expect(verdict(page)).toContainText('Well-formed')
})
