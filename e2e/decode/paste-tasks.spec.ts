/** Tasks on the decode page with one more ordinary step: a look at a byte, an undo, a link, or Back. */
import { expect, type Page } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { exchanges, showExchanges } from '../support/conversation.ts'
import {
  box,
  expectBytes,
  fixButton,
  items,
  openChange,
  paste,
  pressPaste,
  reading,
  verdict,
} from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'
import { pinVersion } from '#sources'

const BROKEN = '0000001b000300090000000100046d696e6502076f72646572730001000000'
const MENDED = '0000001c000300090000000100046d696e650002076f72646572730001000000'
const HELLO = '00000019001200030000000500046d696e6500056d696e6504302e3100'
const HELLO_RESPONSE = '0000001300000005000002001200000004000000000000'

const title = (page: Page) => page.getByRole('heading', { level: 1 })
const grid = (page: Page) => page.locator('.pane.is-current').getByRole('grid')
const field = (page: Page, path: string) => page.locator(`.pane.is-current .tree [data-path="${path}"]`)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const undo = (page: Page) => page.keyboard.press('ControlOrMeta+z')

async function clickByte(page: Page): Promise<void> {
  await expect(grid(page)).toHaveAttribute('aria-description')
  await grid(page)
    .locator('.run')
    .nth(3)
    .click({ position: { x: 8, y: 8 } })
}

async function setField(page: Page, path: string, value: string): Promise<void> {
  await field(page, path).locator('.row-value').click()
  // As one input: a pause of a second between two keys would begin another undo step.
  await page.keyboard.insertText(value)
  await page.keyboard.press('Enter')
}

async function followSharedLink(page: Page): Promise<void> {
  await button(page, 'Share').click()
  const href = await page.getByRole('textbox', { name: 'Link' }).inputValue()
  await page.goto('robots.txt')
  await page.goto(href)
}

for (const [place, text, look] of [
  ['a byte', BROKEN, clickByte],
  ['the text', BROKEN, (page: Page) => box(page).click({ position: { x: 150, y: 10 } })],
  [
    'the end of a dump’s first line',
    BROKEN.replace(/.{32}/, '$&\n'),
    (page: Page) => box(page).click({ position: { x: 700, y: 10 } }),
  ],
] as const)
  test(`after a click on ${place}, a pasted frame is a new one`, async ({ page }) => {
    await paste(page, text)
    await expect(fixButton(page)).toBeVisible()
    await look(page)
    await pressPaste(page, MENDED)
    await expect(box(page)).toHaveValue(`${text}\n${MENDED}`)
    await expectBytes(grid(page), MENDED)
    await undo(page)
    await expect(box(page)).toHaveValue(text)
  })

test('bytes that are no frame go to the caret, in the grid and in the text', async ({ page }) => {
  await paste(page, MENDED)
  await clickByte(page)
  await pressPaste(page, '00 00 00 2a')
  await expect(box(page)).toHaveValue(MENDED.replace('00000001', '0000002a'))
  await box(page).fill(MENDED.slice(0, -18) + MENDED.slice(-2))
  for (const key of ['ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key)
  await pressPaste(page, MENDED.slice(-18, -2))
  await expect(box(page)).toHaveValue(MENDED)
})

test('a frame replaces all selected bytes, also if it is shorter', async ({ page }) => {
  await paste(page, MENDED)
  await clickByte(page)
  await page.keyboard.press('ControlOrMeta+a')
  await pressPaste(page, BROKEN)
  await expect(box(page)).toHaveValue(BROKEN)
})

test('a frame that is pasted on the editor’s grid opens the decode page', async ({ page }) => {
  await page.goto(pinVersion('api/Produce/?values=example'))
  await clickByte(page)
  await pressPaste(page, MENDED)
  await expect(box(page)).toHaveValue(MENDED)
})

test('button and keys undo pastes and the edits of all frames in their order', async ({ page }) => {
  await paste(page, HELLO)
  await expect(button(page, 'Undo')).toBeDisabled()
  await pressPaste(page, MENDED)
  await expectBytes(grid(page), MENDED)
  await setField(page, 'body.Topics[0].Name', 'bbbb')
  await items(page).first().click()
  await setField(page, 'body.ClientSoftwareName', 'aaaa')
  await expect(box(page)).toHaveValue(/61616161.*\n.*62626262/)
  await undo(page)
  await expectBytes(grid(page), HELLO)
  await button(page, 'Undo').click()
  await expectBytes(grid(page), MENDED)
  await items(page).first().click()
  await undo(page)
  await expect(box(page)).toHaveValue(HELLO)
  await expect(box(page)).toBeFocused()
  for (let i = 0; i < 3; i++) await button(page, 'Redo').click()
  await expect(box(page)).toHaveValue(/61616161.*\n.*62626262/)
})

test('a file and Update text are undone outside the box too', async ({ page }) => {
  const literal = `b'${BROKEN.replace(/../g, '\\x$&')}'`
  await paste(page, literal)
  await chooseFiles(page.locator('.paste-open input'), {
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(HELLO),
  })
  await expectBytes(grid(page), HELLO)
  await button(page, 'Undo').click()
  await fixButton(page).click()
  await button(page, 'Update text').click()
  await expect(reading(page)).toContainText('from hex')
  await title(page).click()
  await undo(page)
  await expect(box(page)).toHaveValue(literal)
  await expectBytes(grid(page), MENDED)
  await undo(page)
  await expect(verdict(page)).toContainText('Malformed')
})

test('a file that is opened over an edited paste leaves it stored', async ({ page }) => {
  await paste(page, BROKEN)
  await fixButton(page).click()
  await chooseFiles(page.locator('.paste-open input'), {
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(HELLO),
  })
  await expectBytes(grid(page), HELLO)
  await expectStored(page, [/^Pasted bytes/, /^Pasted bytes/])
  await page.goto('')
  await page.getByRole('link', { name: /^Pasted bytes.*edited/ }).click()
  await expectBytes(grid(page), MENDED)
})

test('a link has the chosen API, and leaves the URL when the text changes', async ({ page }) => {
  await paste(page, '0000000c000000020000000000000000')
  await openChange(page)
  await page.getByRole('combobox', { name: 'API', exact: true }).selectOption('12')
  await expectStored(page, [/^Pasted bytes/])
  await followSharedLink(page)
  const expectLinked = async (): Promise<void> => {
    await expect(title(page)).toHaveText('Heartbeat response v4')
    await expect(reading(page)).toHaveText('16 bytes, from hex, as the link says')
    await expect(button(page, 'Reset')).toBeHidden()
    await expect(page).toHaveURL(/#hex=/)
  }
  await expectLinked()
  await expectStored(page, [/^Pasted bytes/, /^Pasted bytes/])
  await page.reload()
  await expectLinked()
  await box(page).press('ControlOrMeta+a')
  await pressPaste(page, HELLO)
  await expect(title(page)).toHaveText('ApiVersions request v3')
  await expect(page).toHaveURL(/decode\/$/)
})

freshTest('a long text above a list leaves room for the trees of Both in a low window', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await paste(page, `${HELLO}\n\n${HELLO_RESPONSE}\n\n`.repeat(2))
  await page.getByRole('tab', { name: 'Both' }).click()
  await expect(page.locator('.paste-unfold')).toBeVisible()
  expect((await page.getByRole('tree').first().boundingBox())!.height).toBeGreaterThan(150)
})

test('Escape closes an exchange before it clears the filter', async ({ page }) => {
  await page.goto('decode/')
  await page.getByRole('link', { name: 'A capture' }).click()
  await showExchanges(page)
  const filter = page.getByRole('searchbox', { name: 'Filter exchanges' })
  await filter.fill('fetch')
  await filter.press('Enter')
  await expect(exchanges(page).first()).toContainText('Fetch')
  await exchanges(page).first().click()
  const exchange = page.getByRole('region', { name: 'Selected exchange' })
  await expect(exchange).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(exchange).toBeHidden()
  await expect(filter).toHaveValue('fetch')
  await page.keyboard.press('Escape')
  await expect(filter).toHaveValue('')
})
