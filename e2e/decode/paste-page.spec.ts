/** The decoder's page: its heading, the height of its text, and decoding a selection. */
import { expect, type Page } from '@playwright/test'
import { exampleFrame, getApi, hexText } from '#sources'
import { severeFindings } from '../support/axe.ts'
import { box, items, openChange, reading, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'
import { END_OF_LINE } from '../support/caret-keys.ts'

const PREFIX = '2026-03-02 09:30:00.412 DEBUG [shop-1]'
const PRODUCE = exampleFrame(getApi('Produce')!, 'request', 9)
const LOG = [
  `${PREFIX} writing a request to the leader`,
  ...Array.from(
    { length: Math.ceil(PRODUCE.length / 32) },
    (_, i) => `${PREFIX}   ${hexText(PRODUCE.subarray(32 * i, 32 * i + 32))}`,
  ),
  `${PREFIX} waiting for the response`,
].join('\n')
const REQUEST = '00000012 0012 0000 00000007 0008 64656d6f2d617070'

const title = (page: Page) => page.getByRole('heading', { level: 1 })
const textHeight = async (page: Page): Promise<number> => (await page.locator('.paste-source').boundingBox())!.height

async function decode(page: Page, text: string): Promise<void> {
  await page.goto('decode/')
  await box(page).fill(text)
  await expect(verdict(page)).toHaveAttribute('aria-busy', 'false')
}

test('a logged Produce shows all its bytes and rows, and its text opens on request', async ({ page }) => {
  await decode(page, LOG)
  await expect(title(page)).toHaveText('Produce request v9')
  await expect(reading(page)).toHaveText('245 bytes, from hex on lines 2 to 9')
  const unfold = page.getByRole('button', { name: 'All 10 lines' })
  await expect(unfold).toBeVisible()
  await expect(page.locator('.run').last()).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('treeitem').last()).toBeInViewport({ ratio: 1 })

  const height = await textHeight(page)
  await page.locator('[data-path$="records[2]"] .row-name').click()
  await expect(page.locator('.text-editor mark').first()).toBeInViewport()
  await box(page).click()
  expect(await textHeight(page)).toBe(height)
  await unfold.click()
  await expect(page.locator('[data-line="1"]')).toBeInViewport()
  await expect(page.locator('[data-line="10"]')).toBeInViewport()
})

test('a low window shows the key of the first record', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await decode(page, LOG)
  await expect(page.locator('[data-path$="records[0].key"]')).toBeInViewport({ ratio: 1 })
})

test('the text takes the room that a small frame leaves', async ({ page }) => {
  await decode(page, `${'# a note\n'.repeat(7)}${REQUEST}`)
  await expect(page.locator('[data-line="1"]')).toBeInViewport()
  await expect(page.locator('[data-line="8"]')).toBeInViewport()
  await expect(page.getByRole('button', { name: /^All \d+ lines/ })).toBeHidden()
})

test('the text of several exchanges opens on request', async ({ page }) => {
  await decode(page, `${REQUEST}\n${LOG}`)
  await expect(title(page)).toHaveText('2 frames')
  await page.getByRole('button', { name: 'All 11 lines' }).click()
  await expect(page.locator('[data-line="11"]')).toBeInViewport()
  await page.getByRole('button', { name: 'Fewer lines' }).click()
  await expect(page.getByRole('button', { name: 'All 11 lines' })).toBeVisible()
})

test('a selection is decoded alone by keyboard, also after a reload', async ({ page }) => {
  const text = `${REQUEST}\nthen 0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000`
  await decode(page, text)
  await box(page).evaluate((area: HTMLTextAreaElement) => area.setSelectionRange(55, 55))
  await box(page).press(`Shift+${END_OF_LINE}`)
  await expect(page.locator('.paste-offer')).toContainText('30 bytes')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(title(page)).toHaveText('OffsetDelete request v0')
  await expect(page.locator('.text-editor [data-region="frame"]')).toHaveText(['0000001a'])
  await expectStored(page, [/^Pasted bytes, OffsetDelete/])
  await page.reload()
  await expect(reading(page)).toHaveText('30 bytes, from your selection')
  await expect(box(page)).toHaveValue(text)
  await page.getByRole('button', { name: 'Use all text' }).click()
  await items(page).first().click()
  await expect(page.locator('.text-editor [data-region="frame"]').first()).toHaveText('00000012')
})

test('a choice is named in the heading until it is reset', async ({ page }) => {
  await decode(page, REQUEST)
  await openChange(page)
  await page.getByRole('combobox', { name: 'Version' }).selectOption('v1')
  await expect(title(page)).toHaveText('ApiVersions request v1')
  await expect(reading(page)).toHaveText('22 bytes, from hex, as you chose')
  expect(await severeFindings(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Change' })).toBeFocused()
  await page.getByRole('button', { name: 'Reset' }).click()
  await expect(title(page)).toHaveText('ApiVersions request v0')
})

test('a replaced text has no verdict, and a half-typed one is out of date', async ({ page }) => {
  await decode(page, REQUEST)
  await page.keyboard.type('0')
  await expect(verdict(page)).toContainText('Out of date.')
  await expect(page.getByRole('tree')).toHaveCSS('pointer-events', 'none')
  await box(page).fill('hello, why is my consumer not working?')
  await expect(verdict(page)).toBeHidden()
  await expect(page.getByRole('grid')).toBeHidden()
  await expect(page.getByRole('button', { name: 'New' })).toBeVisible()
})

test('Decode in the top bar leads to the empty page, on which axe finds nothing', async ({ page }) => {
  await decode(page, REQUEST)
  await page.getByRole('link', { name: 'Decode', exact: true }).click()
  await expect(title(page)).toHaveText('Decode Kafka bytes')
  await expect(box(page)).toBeFocused()
  await expect(page.getByRole('link', { name: /^Pasted bytes ApiVersions/ }).first()).toBeVisible()
  expect(await severeFindings(page)).toEqual([])
})
