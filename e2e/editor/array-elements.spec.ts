import { expect } from '@playwright/test'
import { encodeFrame } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { expectHex, openApi, row, tree, type } from '../support/editor.ts'

const head = (size: string) => `${size} 002f 0000 00000000 0000 0000`
const topic = (name: string) => `${name} 00000001 00000000`
// The name "new-1".
const NEW_1 = '00056e65772d31'

test('the menu of a row duplicates, moves and removes it', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const act = async (path: string, name: RegExp): Promise<void> => {
    await row(page, 'request', path).hover()
    await row(page, 'request', path)
      .getByRole('button', { name: /^Actions for/ })
      .click()
    await page.getByRole('menuitem', { name }).click()
  }
  await act('body.Topics[0]', /^Duplicate/)
  await expectHex(page, 'request', `${head('00000029')} 00000002 ${topic('0000')} ${topic(NEW_1)}`)
  await type(page, 'request', 'body.Topics[1].Name', 'b')
  await act('body.Topics[1]', /^Move up/)
  await expectHex(page, 'request', `${head('00000025')} 00000002 ${topic('000162')} ${topic('0000')}`)
  await act('body.Topics[0]', /^Move down/)
  await act('body.Topics[0]', /^Remove/)
  await expectHex(page, 'request', `${head('0000001b')} 00000001 ${topic('000162')}`)
})

test('a line of a table is moved by drag', async ({ page }) => {
  const body = { topics: [{ name: 'orders' }, { name: 'payments' }] }
  await openApi(
    page,
    'Metadata',
    `?v=12${linkedRequest(encodeFrame({ side: 'request', apiKey: 3, version: 12, body }))}`,
  )
  const name = (at: number) => row(page, 'request', `body.Topics[${String(at)}].Name`)
  await expect(name(1)).toHaveClass(/table-cell/)
  const second = row(page, 'request', 'body.Topics[1]')
  await second.click()
  await second.locator('.row-handle').hover()
  await page.mouse.down()
  await row(page, 'request', 'body.Topics[0]').hover({ position: { x: 5, y: 3 } })
  await page.mouse.up()
  await expect(name(0)).toHaveAccessibleName(/payments/)
})

test('an element is moved by drag, and by key', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  const name = (at: number) => row(page, 'request', `body.Topics[${String(at)}].Name`)
  await expect(name(0)).toContainText('orders')
  const second = row(page, 'request', 'body.Topics[1]')
  await second.locator('.row-name').click()
  const handle = second.locator('.row-handle')
  await handle.hover()
  await page.mouse.down()
  await row(page, 'request', 'body.Topics[0].Name').hover()
  await page.mouse.up()
  await expect(name(0)).toContainText('payments')
  await expect(row(page, 'request', 'body.Topics[0]')).toHaveAttribute('aria-selected', 'true')
  await tree(page, 'request').focus()
  await page.keyboard.press('Alt+ArrowDown')
  await expect(name(0)).toContainText('orders')
})
