import { expect } from '@playwright/test'
import { box, expectBytes, paste, pastedGrid, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { END_OF_TEXT } from '../support/caret-keys.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const FIXED = '00000013 00000007 0000 02 0012 0000 0004 00 00000000 00'

test('a sample is diagnosed beside its request, follows the text, and keeps its fix through undo', async ({ page }) => {
  await page.goto('?paste')
  await expect(box(page)).toBeFocused()
  await page.getByRole('button', { name: 'A typical mistake' }).click()
  const grid = pastedGrid(page, 'ApiVersions v3 response')
  await expect(verdict(page)).toHaveAttribute('data-level', 'error')
  await expect(page.getByRole('tab', { name: 'Request' })).not.toHaveAttribute('data-mark')
  await expect(page.locator('.causes')).toContainText('KIP-511')
  await expect(page.locator('.text-editor pre em').first()).toHaveText("# The client's request")

  await page.getByRole('tab', { name: 'Request' }).click()
  await page.locator('[data-path="body.ClientSoftwareName"]').click()
  await expect(page.locator('.text-editor mark')).toHaveText('05 73686f70')
  await box(page).click({ position: { x: 130, y: 28 } })
  await expect(page.locator('.text-editor mark')).toHaveText('0012')
  await expect(box(page)).toBeFocused()

  await page.getByRole('tab', { name: /^Response/ }).click()
  await page.getByRole('button', { name: 'Apply fix' }).click()
  await expectBytes(grid, FIXED)
  await box(page).press(END_OF_TEXT)
  await page.keyboard.type('0')
  await expect(page.locator('#paste-found')).toContainText('odd number of hex digits')
  await expectBytes(grid, FIXED)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(verdict(page).getByRole('status')).toHaveText('Well-formed')
  await expect(box(page)).toHaveValue(new RegExp(`\n${FIXED}$`))
})

test('a fix that a change of the original text discards can be restored', async ({ page }) => {
  await paste(page, '[0, 0, 0, 15, 0, 18, 0, 0, 0, 0, 0, 7, 0, 1, 99]')
  const grid = pastedGrid(page, 'ApiVersions v0 request')
  await page.getByRole('button', { name: 'Apply fix' }).click()
  for (const undo of [
    () => page.getByRole('button', { name: 'Undo text change' }).click(),
    () => page.keyboard.press('ControlOrMeta+z'),
  ]) {
    for (const key of [END_OF_TEXT, 'ArrowLeft', 'Shift+ArrowLeft', '8']) await box(page).press(key)
    await expectBytes(grid, '0000000f 0012 0000 00000007 0001 62')
    await undo()
    await expectBytes(grid, '0000000b 0012 0000 00000007 0001 63')
  }
})
