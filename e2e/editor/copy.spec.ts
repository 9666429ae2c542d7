import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi, pick } from '../support/editor.ts'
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

const TOMBSTONE = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[3]'
const COPY = { name: 'Copy the request as' }

test('Copy names the part that it copies, and opens a picture of it', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Produce', `?v=9&values=example&at=${TOMBSTONE}.value`)
  const chooseRecord = async (): Promise<void> => {
    await page.getByRole('button', COPY).click()
    await page.getByRole('menuitemradio', { name: 'Record[3], 17 bytes' }).click()
  }
  await chooseRecord()
  await expect(page.getByRole('menuitemradio', { name: /^Response/ })).toHaveCount(0)
  await pick(page, 'Source code', 'C')
  await expect(page.getByText('Record[3] is copied as C').first()).toBeVisible()
  await chooseRecord()
  await pick(page, 'Picture…')
  const preview = page.getByRole('region', { name: 'Preview' })
  await expect(preview).toContainText('Record[3], 17 of')
  await expect(preview).toContainText('null, length -1')
  await expect(page.getByRole('checkbox', { name: 'Brackets' })).toBeChecked()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', COPY)).toBeFocused()
})
