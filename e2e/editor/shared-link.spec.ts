import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { expectHex, hex, openApi, row } from '../support/editor.ts'

test('a link to an edited document opens it in a fresh browser', async ({ page, browser }) => {
  await openApi(page, 'OffsetDelete')
  const group = row(page, 'request', 'body.GroupId')
  await group.click()
  // One edit, not one for each letter: the URL that follows is that of the whole text.
  await group.getByRole('textbox').fill('shop')
  await expect(page).toHaveURL(/at=body\.GroupId#1\./)
  const link = page.url()
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(link)
  await expectHex(other, 'request', '0000001e 002f 0000 00000000 0000 000473686f70 00000001 0000 00000001 00000000')
  await expect(row(other, 'request', 'body.GroupId')).toHaveAttribute('aria-selected', 'true')
  await context.close()
})

for (const [what, fragment] of [
  ['that was cut off', '#1.q1YqUbJSMjAw'],
  ['of an unknown format', '#9.abc'],
  ['that is not base64', '#1.***'],
] as const)
  test(`a link ${what} says so and shows the smallest instance`, async ({ page }) => {
    await openApi(page, 'OffsetDelete', `?v=0${fragment}`)
    await expect(page.getByRole('alert').filter({ hasText: /link/i })).toBeVisible()
    await expectHex(page, 'request', '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000')
  })

test('a link to a version that does not exist says so and shows the smallest instance', async ({ page }) => {
  await openApi(page, 'Fetch')
  const smallest = await hex(page, 'request')
  await openApi(page, 'Fetch', '?v=99')
  await expect(page.getByRole('alert').filter({ hasText: /99/ })).toBeVisible()
  await expectHex(page, 'request', smallest)
})
