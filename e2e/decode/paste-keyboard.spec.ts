import { expect, type Page } from '@playwright/test'
import { BROKEN, box, expectBytes, REPAIRED, pastedGrid, pressPaste, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { pinVersion } from '#sources'

/** Presses Tab until the button of this name has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  await expect(page.getByRole('button', { name }).first()).toBeVisible()
  for (let presses = 0; presses < 40; presses++) {
    await page.keyboard.press('Tab')
    const there = await page.evaluate(
      () => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent ?? '',
    )
    if (there.includes(name)) return
  }
  throw new Error(`Tab does not lead to ${name}`)
}

test('bytes are pasted, read and fixed from the front page by keyboard only', async ({ page }) => {
  await page.goto('')
  await expect(box(page)).toBeVisible()
  await page.keyboard.press('v')
  await expect(box(page)).toBeFocused()
  await pressPaste(page, BROKEN)
  const title = page.getByRole('heading', { level: 1, name: /ApiVersions response v5/ })
  await expect(title).toBeFocused()
  const grid = pastedGrid(page, 'ApiVersions v5 response')
  await expectBytes(grid, BROKEN)
  await expect(verdict(page).getByRole('button', { name: 'Apply fix' })).toBeEnabled()
  await tabTo(page, 'Apply fix')
  await page.keyboard.press('Enter')
  await expectBytes(grid, REPAIRED)
  await expect(verdict(page).getByRole('status')).toBeFocused()
})

for (const url of ['', 'api/OffsetDelete/'])
  test(`typing in the box of /${url} goes on in the paste page`, async ({ page }) => {
    await page.goto(url)
    await page.keyboard.press('v')
    await expect(box(page)).toBeFocused()
    await page.keyboard.type(REPAIRED, { delay: 5 })
    await expect(page).toHaveURL(/decode\/$/)
    await expect(box(page)).toHaveValue(REPAIRED)
    await expect(box(page)).toBeFocused()
    await expectBytes(pastedGrid(page, 'ApiVersions v5 response'), REPAIRED)
  })

test('pasting outside a field decodes at once, and Back returns', async ({ page }) => {
  await page.goto(pinVersion('api/OffsetDelete/'))
  const grid = page.getByRole('grid', { name: 'Bytes of the request' })
  await expect(grid).toBeVisible()
  await grid.focus()
  await pressPaste(page, BROKEN)
  await expect(box(page)).toHaveValue(BROKEN)
  await expectBytes(pastedGrid(page, 'ApiVersions v5 response'), BROKEN)
  await page.goBack()
  await expect(grid).toBeVisible()
})
