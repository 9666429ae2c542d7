import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi } from '../support/editor.ts'

test('bytes and text are copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete')
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.getByRole('menuitem', { name: /tree/i }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('OffsetDeleteRequest message v0 [0x0000, 30B]')
})
