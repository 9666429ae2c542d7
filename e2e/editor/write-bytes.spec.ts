import { expect, type Page } from '@playwright/test'
import { locateByte } from '../support/grid-geometry.ts'
import { holdLaterScripts } from '../support/late-parts.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectHex, expectValue, grid, hex, more, openApi, row, showSide } from '../support/editor.ts'

const CLIENT = 'header.clientId'
const bar = (page: Page) => page.locator('.writing-bar')

const unfoldHeader = (page: Page) => row(page, 'request', 'header').locator('.row-twist').click()

/** Selects a field in the tree and goes on in the bytes, with the caret on its content. */
async function enterAt(page: Page, path: string): Promise<void> {
  if (path === CLIENT && (await row(page, 'request', path).count()) === 0) await unfoldHeader(page)
  await row(page, 'request', path).locator('.row-name').click()
  await grid(page, 'request').focus()
}

test('bytes are pasted in any form, over a selected range too', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((content) => navigator.clipboard.writeText(content), text)
    await page.keyboard.press('ControlOrMeta+v')
  }
  await enterAt(page, CLIENT)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowLeft')
  await paste('[]byte{0x64, 0x65, 0x73, 0x6b}')
  await expectValue(page, 'request', CLIENT, '"desk-1"')
  await paste('00000000  73 68 6f 70 2d 31                                 |shop-1|')
  // The length of the next field was written over.
  await expect(row(page, 'request', 'body.Topics')).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+z')
  await expectValue(page, 'request', 'body.GroupId', '"shop"')
  await paste('nothing of the kind')
  await expect(page.locator('.message')).toContainText('nothing here looks like bytes')
})

test('the search has a menu item too, for those without a keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openApi(page, 'OffsetDelete', '?values=example')
  await more(page, 'Find in the frame')
  await page.keyboard.type('payments')
  await expect(page.locator('.mark-found')).not.toHaveCount(0)
  await expect(row(page, 'request', 'body.Topics[1].Name')).toHaveAttribute('aria-selected', 'true')
})

freshTest('the keys of the grid need only the first script', async ({ page }) => {
  await holdLaterScripts(page, 'api/OffsetDelete/')
  await openApi(page, 'OffsetDelete')
  await grid(page, 'request').focus()
  for (const key of ['g', 'f', 'f', 'Backspace', 'ControlOrMeta+a', '0', 'e', 'Enter']) await page.keyboard.press(key)
  await expect(page.locator('.grid-bar')).toHaveCount(0)
  await expect(row(page, 'request', 'body.GroupId')).toHaveAttribute('aria-selected', 'true')
  await expect(grid(page, 'request')).toBeFocused()
})

test('a range is selected by Shift, and copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  await enterAt(page, CLIENT)
  for (let i = 0; i < 3; i++) await page.keyboard.press('Shift+ArrowRight')
  await page.keyboard.press('ControlOrMeta+c')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('73 68 6f 70')
  await page.keyboard.type('53')
  await expect(bar(page)).toContainText('4 bytes that are selected: 1 byte, 3 left')
})

async function showText(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Text beside the bytes', checked: false }).click()
}

/** The middle of a byte's digits, or of its letter. */
async function pointOf(page: Page, offset: number, of: 'bytes' | 'ascii' = 'bytes') {
  return (await page.evaluate<ReturnType<typeof locateByte>>(`(${String(locateByte)})(${String(offset)}, '${of}')`))!
}

test('bytes are selected with the mouse: by a drag, by Shift and a click, and a field by a double click', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'OffsetDelete', '?values=example')
  const expectCopied = async (text: string): Promise<void> => {
    await page.keyboard.press('ControlOrMeta+c')
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(text)
  }
  const drag = async (from: number, to: number, of?: 'ascii'): Promise<void> => {
    const [a, b] = [await pointOf(page, from, of), await pointOf(page, to, of)]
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
  const { x, y } = await pointOf(page, 0x0f)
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
    const { x, y } = await pointOf(page, 0x0e, of)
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
      await page.keyboard.press('ControlOrMeta+v')
      await expect.poll(() => hex(page, 'request')).toContain('4d'.repeat(4 * count))
    }
    await paste(1)
    const pasted = await hex(page, 'request')
    await page.keyboard.press('ControlOrMeta+z')
    await expectHex(page, 'request', before)
    await paste(1)
    await expectHex(page, 'request', pasted)
    await paste(2)
    await page.keyboard.press('ControlOrMeta+z')
    await page.keyboard.press('ControlOrMeta+z')
    await expectHex(page, 'request', before)
    await paste(1)
    await expectHex(page, 'request', pasted)
  })
