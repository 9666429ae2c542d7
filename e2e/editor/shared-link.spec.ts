import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { expectHex, openApi, row } from '../support/editor.ts'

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
