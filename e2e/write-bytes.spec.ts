import { expect, type Page } from '@playwright/test'
import { locateByte } from './support/grid-geometry.ts'
import { holdLaterScripts } from './support/late-parts.ts'
import { freshTest, test } from './support/shared-tab.ts'
import { expectHex, expectValue, grid, hex, more, openApi, row, showSide, unfold } from './support/workbench.ts'

const CLIENT = 'header.clientId'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const bar = (page: Page) => page.locator('.writing-bar')

const unfoldHeader = (page: Page) => row(page, 'request', 'header').locator('.row-twist').click()

/** Selects a field in the tree and goes on in the bytes, with the caret on its content. */
async function enterAt(page: Page, path: string): Promise<void> {
  if (path === CLIENT && (await row(page, 'request', path).count()) === 0) await unfoldHeader(page)
  await row(page, 'request', path).locator('.row-name').click()
  await grid(page, 'request').focus()
}

test(
  'hexadecimal digits write over the bytes, the tree follows each key, and one undo takes all back',
  { tag: '@main' },
  async ({ page }) => {
    await openApi(page, 'OffsetDelete', '?values=example')
    const before = await hex(page, 'request')
    await enterAt(page, CLIENT)
    await page.keyboard.type('64')
    await expectValue(page, 'request', CLIENT, 'dhop-1')
    await page.keyboard.type('65736b')
    await expectValue(page, 'request', CLIENT, 'desk-1')
    await expect(row(page, 'request', CLIENT)).toContainText('was "shop-1"')
    await expect(page.locator('.mark-old')).toHaveText(['73', '68', '6f', '70'])
    await expect(bar(page)).toContainText('Overwriting: 4 bytes')
    await page.keyboard.press('Control+z')
    await expectHex(page, 'request', before)
    await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()
  },
)

test('inserted and deleted bytes change lengths, and Escape takes back what was written', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  const before = await hex(page, 'request')
  await unfoldHeader(page)
  await enterAt(page, 'body.GroupId')
  await page.keyboard.press('i')
  await page.keyboard.type('6d79')
  await expectValue(page, 'request', 'body.GroupId', '"myshop"')
  await expect(row(page, 'request', 'size')).toContainText('66')
  await expect(bar(page)).toContainText('Lengths follow')
  await page.keyboard.press('Backspace')
  await expectValue(page, 'request', 'body.GroupId', '"mshop"')
  await page.keyboard.press('Delete')
  await expectValue(page, 'request', 'body.GroupId', '"mhop"')
  await page.keyboard.press('Escape')
  await expectHex(page, 'request', before)
})

test('text is written with T, and an element that is deleted is no longer counted', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  await enterAt(page, CLIENT)
  await page.keyboard.press('t')
  await page.keyboard.type('cafe')
  await expectValue(page, 'request', CLIENT, '"cafe-1"')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Escape')
  await row(page, 'request', 'body.Topics[1]').locator('.row-name').click()
  await grid(page, 'request').focus()
  await page.keyboard.press('Control+a')
  await page.keyboard.press('Delete')
  await expect(row(page, 'request', 'body.Topics')).toContainText('1 element')
})

test('a checksum follows, or stays as it was; one that is written over stays until it is fixed', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await unfold(page, 'request', BATCH)
  const crc = row(page, 'request', `${BATCH}.crc`)
  await expect(crc).toContainText('matches')
  await enterAt(page, `${BATCH}.records[0].value`)
  await page.keyboard.type('5b')
  await expect(bar(page)).toContainText('The checksum follows')
  await expect(crc).toContainText('matches')
  await bar(page).getByRole('button', { name: 'Leave it as it was' }).click()
  await expect(crc).not.toContainText('matches')
  await page.keyboard.press('Escape')
  await expect(crc).toContainText('matches')

  await enterAt(page, `${BATCH}.crc`)
  await page.keyboard.type('00')
  await expect(crc).not.toContainText('matches')
  await enterAt(page, `${BATCH}.records[0].value`)
  await page.keyboard.type('5b')
  await expect(crc).not.toContainText('matches')
  await page.getByRole('button', { name: 'Apply fix' }).click()
  await expect(crc).toContainText('matches')
  await expectValue(page, 'request', `${BATCH}.records[0].value`, '["item')
})

test('where the bytes no longer decode, the tree keeps what is before the break', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example&tree=every')
  await enterAt(page, 'body.Topics.length')
  await page.keyboard.type('7f')
  await expectValue(page, 'request', 'body.GroupId', '"shop"')
  await expect(page.locator('.mark-stop').first()).toBeVisible()
  await expect(grid(page, 'request')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.locator('.mark-stop')).toHaveCount(0)
})

test('bytes are pasted in any form, over a selected range too', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((content) => navigator.clipboard.writeText(content), text)
    await page.keyboard.press('Control+v')
  }
  await enterAt(page, CLIENT)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowLeft')
  await paste('[]byte{0x64, 0x65, 0x73, 0x6b}')
  await expectValue(page, 'request', CLIENT, '"desk-1"')
  await paste('00000000  73 68 6f 70 2d 31                                 |shop-1|')
  // The length of the next field was written over.
  await expect(row(page, 'request', 'body.Topics')).toHaveCount(0)
  await page.keyboard.press('Control+z')
  await expectValue(page, 'request', 'body.GroupId', '"shop"')
  await paste('nothing of the kind')
  await expect(page.locator('.message')).toContainText('nothing here looks like bytes')
})

test('bytes are found as hexadecimal, as text and as numbers', { tag: '@main' }, async ({ page }) => {
  await openApi(page, 'Metadata', '?v=9&values=example')
  await showSide(page, 'response')
  await grid(page, 'response').focus()
  await page.keyboard.press('Control+f')
  const search = page.getByRole('search', { name: 'Find in the bytes' })
  const status = search.getByRole('status')
  await page.keyboard.type('9092')
  await expect(status).toContainText('1 of 3: int32')
  await page.keyboard.press('Enter')
  await expect(status).toContainText('2 of 3: int32')
  await expect(row(page, 'response', 'body.Brokers[1].Port')).toHaveAttribute('aria-selected', 'true')
  await page.keyboard.press('Shift+Enter')
  await expect(status).toContainText('1 of 3')
  await search.getByRole('textbox').fill('payments')
  await expect(status).toContainText('1 of 1: text')
  await expect(page.locator('.mark-found')).toHaveCount(1)
  await search.getByRole('textbox').fill('00 00 23 84')
  await expect(status).toContainText('1 of 3: hex')
  await search.getByRole('textbox').fill('nowhere')
  await expect(status).toHaveText('Not found')
  await page.keyboard.press('Escape')
  await expect(grid(page, 'response')).toBeFocused()
})

test('the search has a menu item too, for those without a keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openApi(page, 'OffsetDelete', '?values=example')
  await more(page, 'Find in the bytes')
  await page.keyboard.type('payments')
  await expect(page.locator('.mark-found')).not.toHaveCount(0)
  await expect(row(page, 'request', 'body.Topics[1].Name')).toHaveAttribute('aria-selected', 'true')
})

test('G goes to an offset, and says which there are', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  await grid(page, 'request').focus()
  await page.keyboard.press('g')
  await page.keyboard.type('fff')
  await expect(page.locator('.grid-bar')).toContainText('from 0 to 43')
  await page.keyboard.press('Control+a')
  await page.keyboard.type('16')
  await page.keyboard.press('Enter')
  await expect(row(page, 'request', 'body.GroupId')).toHaveAttribute('aria-selected', 'true')
  await expect(grid(page, 'request')).toBeFocused()
  await page.keyboard.type('53')
  await expectValue(page, 'request', 'body.GroupId', '"Shop"')
})

freshTest('the keys of the grid need only the first script', async ({ page }) => {
  await holdLaterScripts(page, 'api/OffsetDelete/')
  await openApi(page, 'OffsetDelete')
  await grid(page, 'request').focus()
  for (const key of ['g', 'f', 'f', 'Backspace', 'Control+a', '0', 'e', 'Enter']) await page.keyboard.press(key)
  await expect(page.locator('.grid-bar')).toHaveCount(0)
  await expect(row(page, 'request', 'body.GroupId')).toHaveAttribute('aria-selected', 'true')
  await expect(grid(page, 'request')).toBeFocused()
})

test('a range is selected by Shift, and copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  await enterAt(page, CLIENT)
  for (let i = 0; i < 3; i++) await page.keyboard.press('Shift+ArrowRight')
  await page.keyboard.press('Control+c')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('73 68 6f 70')
  await page.keyboard.type('53')
  await expect(bar(page)).toContainText('4 bytes that are selected: 1 byte, 3 left')
})

async function showText(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Text beside the bytes', checked: false }).click()
}

/** The middle of a byte's digits, or of its letter. */
async function placeOf(page: Page, offset: number, of: 'bytes' | 'ascii' = 'bytes') {
  return (await page.evaluate<ReturnType<typeof locateByte>>(`(${String(locateByte)})(${String(offset)}, '${of}')`))!
}

test('bytes are selected with the mouse: by a drag, by Shift and a click, and a field by a double click', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  const expectCopied = async (text: string): Promise<void> => {
    await page.keyboard.press('Control+c')
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(text)
  }
  const drag = async (from: number, to: number, of?: 'ascii'): Promise<void> => {
    const [a, b] = [await placeOf(page, from, of), await placeOf(page, to, of)]
    await page.mouse.move(a.x, a.y)
    await page.mouse.down()
    await page.mouse.move(b.x, b.y, { steps: 5 })
    await page.mouse.up()
  }
  await showText(page)
  // The client id is "shop-1".
  await enterAt(page, CLIENT)
  await drag(0x0e, 0x11)
  await expectCopied('73 68 6f 70')
  const { x, y } = await placeOf(page, 0x0f)
  await page.keyboard.down('Shift')
  await page.mouse.click(x, y)
  await page.keyboard.up('Shift')
  await expectCopied('73 68')
  await page.mouse.dblclick(x, y)
  await expectCopied('73 68 6f 70 2d 31')
  await drag(0x13, 0x10, 'ascii')
  await expectCopied('op-1')
})

test('after a click on a letter, keys write text; after one on a digit, hexadecimal digits', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  await showText(page)
  await enterAt(page, CLIENT)
  const click = async (of: 'bytes' | 'ascii'): Promise<void> => {
    const { x, y } = await placeOf(page, 0x0e, of)
    await page.mouse.click(x, y)
  }
  await click('ascii')
  await page.keyboard.type('de')
  await expectValue(page, 'request', CLIENT, '"deop-1"')
  await click('bytes')
  await page.keyboard.type('41')
  await expectValue(page, 'request', CLIENT, '"Aeop-1"')
})

test('the caret stays in view where the line below the bytes takes room', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=12&values=example')
  await showSide(page, 'response')
  const bytes = grid(page, 'response')
  const { height } = (await bytes.boundingBox())!
  await bytes.click({ position: { x: 90, y: height - 10 } })
  await page.keyboard.type('1')
  await expect(bar(page)).toBeVisible()
  await expect
    .poll(async () => {
      const [caret, room] = [await page.locator('.mark-caret').boundingBox(), await bytes.boundingBox()]
      return caret!.y + caret!.height - room!.y - room!.height
    })
    .toBeLessThanOrEqual(1)
})

for (const [api, version, path] of [
  ['OffsetDelete', 0, 'body.GroupId'],
  ['JoinGroup', 5, 'body.MemberId'],
  ['JoinGroup', 9, 'body.MemberId'],
  ['Produce', 9, 'body.TransactionalId'],
] as const)
  test(`text goes into an empty field: ${path} of ${api} v${String(version)}`, async ({ page }) => {
    await openApi(page, api, `?v=${String(version)}`)
    await enterAt(page, path)
    await page.keyboard.press('I')
    await page.keyboard.press('t')
    await page.keyboard.type('ab')
    await expectValue(page, 'request', path, '"ab"')
    await expect(bar(page)).toContainText('Lengths follow')
  })

test('Backspace takes back a digit', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  const before = await hex(page, 'request')
  await enterAt(page, 'body.GroupId')
  await page.keyboard.press('ArrowRight')
  for (const mode of ['over', 'between']) {
    if (mode === 'between') await page.keyboard.press('i')
    await page.keyboard.press('4')
    await expect.poll(() => hex(page, 'request')).not.toBe(before)
    await page.keyboard.press('Backspace')
    await expectHex(page, 'request', before)
  }
})

test('where keys are text, what is pasted is text, and Backspace takes away whole characters', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  await enterAt(page, CLIENT)
  await page.keyboard.press('t')
  await page.evaluate(() => navigator.clipboard.writeText('cafe'))
  await page.keyboard.press('Control+v')
  await expectValue(page, 'request', CLIENT, '"cafe-1"')
  await page.keyboard.press('Insert')
  await page.evaluate(() => navigator.clipboard.writeText('é😀'))
  await page.keyboard.press('Control+v')
  for (const value of ['cafeé😀-1', 'cafeé-1', 'cafe-1', 'caf-1']) {
    await expectValue(page, 'request', CLIENT, `"${value}"`)
    await page.keyboard.press('Backspace')
  }
})

test('bytes go in front of the value of a record too', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const value = `${BATCH}.records[0].value`
  await enterAt(page, value)
  await page.keyboard.press('i')
  await page.keyboard.press('t')
  await page.keyboard.type('abc')
  await expect(row(page, 'request', value)).toContainText('abc{')
  await expect(bar(page)).toContainText('Lengths and the checksum follow')
  await expect(page.getByRole('button', { name: 'Apply fix' })).toHaveCount(0)
})

test('an undo within a byte takes the caret back to its first digit', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await enterAt(page, 'body.GroupId')
  await page.keyboard.type('5')
  await page.keyboard.press('Control+z')
  await page.keyboard.type('41')
  await expectValue(page, 'request', 'body.GroupId', '"Ahop"')
  await page.keyboard.type('4243')
  await page.keyboard.press('Control+z')
  await page.keyboard.type('5a')
  await expectValue(page, 'request', 'body.GroupId', '"Zhop"')
})

for (const inserts of [false, true])
  test(`after an undo, what is pasted ${inserts ? 'between' : 'over'} bytes goes to the same place again`, async ({
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await openApi(page, 'DescribeClientQuotas', '?v=1&values=example')
    const before = await hex(page, 'request')
    await enterAt(page, 'body.Components[0].EntityType')
    if (inserts) await page.keyboard.press('i')
    await page.evaluate(() => navigator.clipboard.writeText('4d4d4d4d'))
    const paste = async (count: number): Promise<void> => {
      await page.keyboard.press('Control+v')
      await expect.poll(() => hex(page, 'request')).toContain('4d'.repeat(4 * count))
    }
    await paste(1)
    const pasted = await hex(page, 'request')
    await page.keyboard.press('Control+z')
    await expectHex(page, 'request', before)
    await paste(1)
    await expectHex(page, 'request', pasted)
    await paste(2)
    await page.keyboard.press('Control+z')
    await page.keyboard.press('Control+z')
    await expectHex(page, 'request', before)
    await paste(1)
    await expectHex(page, 'request', pasted)
  })

test('a click on the selected field takes the caret back to its start', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  await enterAt(page, CLIENT)
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  await enterAt(page, CLIENT)
  await page.keyboard.type('64')
  await expectValue(page, 'request', CLIENT, '"dhop-1"')
})

test('Ctrl+A selects more each time, up to all bytes; a list without an element has nothing to fix', async ({
  page,
}) => {
  await openApi(page, 'CreateTopics', '?v=5&values=example')
  await enterAt(page, 'body.Topics[1]')
  await page.keyboard.press('Control+a')
  await page.keyboard.press('Delete')
  await expect(row(page, 'request', 'body.Topics')).toContainText('1 element')
  await expect(bar(page)).toContainText('Lengths follow')
  await expect(page.getByRole('button', { name: 'Apply fix' })).toHaveCount(0)
  const before = await hex(page, 'request')
  await enterAt(page, 'body.Topics[0]')
  for (let step = 0; step < 6; step++) await page.keyboard.press('Control+a')
  await page.keyboard.press('Delete')
  await expectHex(page, 'request', '')
  await page.keyboard.press('Control+z')
  await expectHex(page, 'request', before)
})
