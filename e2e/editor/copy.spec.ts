import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi, pick, row, type } from '../support/editor.ts'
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
  await expectFirst('Request')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('button', { name: 'Picture', exact: true }).click()
  await expect(page.getByRole('combobox', { name: 'Highlight' }).locator(':checked')).toHaveText(/^GroupId/)
})

const TOMBSTONE = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[3]'
const COPY = { name: 'Copy the request as' }

test('a tombstone is embedded as its record, with its own legend and brackets', async ({ page }) => {
  await openApi(page, 'Produce', `?v=9&values=example&at=${TOMBSTONE}.value`)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('button', { name: 'Embed', exact: true }).click()
  const code = await page.getByRole('textbox', { name: 'Code' }).inputValue()
  await page.goto(/src="(.*?)"/.exec(code)![1]!.replaceAll('&amp;', '&'))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/Record\[3\], 17 of/)
  await expect(page.getByRole('list', { name: 'Legend' }).getByRole('listitem')).toHaveText([
    'Record',
    'length, then content',
  ])
  await expect(page.locator('.field-bracket')).toHaveCount(2)
  await expect(page.getByRole('gridcell', { selected: true })).toHaveAccessibleName(/value null, length -1/)
  await expect(page.getByRole('link', { name: 'Open in Wirescope' })).toHaveAttribute('href', /at=[^&]*\.value#/)
})

test('an assignment is embedded without its length, and a link that names its field keeps it', async ({ page }) => {
  await openApi(page, 'SyncGroup', '?v=3&values=example&at=body.Assignments[0].Assignment')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('button', { name: 'Embed', exact: true }).click()
  const href = (await page.getByRole('link', { name: 'Preview in a new tab' }).getAttribute('href'))!
  for (const [url, first] of [
    [href, /\.version$/],
    [href.replace('&content', ''), /\.length$/],
  ] as const) {
    await page.goto(url)
    await expect(page.locator('.field').first()).toHaveAttribute('data-path', first)
    await expect(page.locator('.field-bracket.is-closing')).toHaveCount(3)
    await expect(page.locator('.field-bracket:not(.is-closing)')).toHaveCount(3)
  }
})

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

test('Copy begins with the frame after Find has selected some bytes', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name: /^Find/ }).click()
  await page.getByRole('search', { name: 'Find in the frame' }).locator('input').fill('01 01')
  await expect(row(page, 'request', 'body.MemberId')).toHaveAttribute('aria-selected', 'true')
  await page.getByRole('button', COPY).click()
  await expect(page.getByRole('menuitemradio', { name: 'Selected bytes, 2 bytes' })).not.toBeChecked()
  await expect(page.getByRole('menuitemradio', { name: 'Request, 23 bytes' })).toBeChecked()
})
