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
