import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi, row, type } from '../support/editor.ts'
import { paste } from '../support/paste.ts'

test('bytes and text are copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete')
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.getByRole('menuitem', { name: /tree/i }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('OffsetDeleteRequest message v0 [0x0000, 30B]')
})

test('Copy begins with the frame, has both bodies, and names its code so that Decode recognises it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Heartbeat', '?v=4&values=example&tab=both&side=request&at=body.MemberId')
  const parts = page.getByRole('group', { name: 'What to copy' }).getByRole('menuitemradio')
  const copied: string[] = []
  for (const body of [/^Request body/, /^Response body/]) {
    await page.getByRole('button', { name: 'Copy the request as' }).click()
    await expect(parts).toHaveText([
      /^Request, 82 bytes/,
      'Request body, 61 bytes',
      /^MemberId/,
      /^Response, /,
      'Response body, 7 bytes',
    ])
    await expect(parts.first()).toBeChecked()
    await parts.filter({ hasText: body }).click()
    await page.getByRole('menuitem', { name: 'Source code' }).click()
    await page.getByRole('menuitem', { name: 'Go', exact: true }).click()
    await expect(page.getByRole('menu')).toHaveCount(0)
    const name = copied.length === 0 ? 'heartbeatRequestV4Body' : 'heartbeatResponseV4Body'
    const readClipboard = () => page.evaluate(() => navigator.clipboard.readText())
    await expect.poll(readClipboard).toContain(`var ${name} = []byte{`)
    copied.push(await readClipboard())
  }
  await paste(page, copied[1]!)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Heartbeat response v4')
})

test('Share begins with a part only if that was selected on purpose', async ({ page }) => {
  const expectFirst = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    await page.getByRole('button', { name: 'Embed', exact: true }).click()
    await expect(page.getByRole('group', { name: 'What to share' }).getByRole('button', { pressed: true })).toHaveText(
      name,
    )
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  }
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await type(page, 'request', 'body.GroupId', 'other')
  await expect(row(page, 'request', 'size')).toContainText('79')
  await page.keyboard.press('Tab')
  await expectFirst('Request')
  await type(page, 'request', 'body.MemberId', 'abc')
  await expect(page).toHaveURL(/MemberId/)
  await expectFirst('Request')
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  await expectFirst('GroupId')
})
