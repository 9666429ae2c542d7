/** Follows each invitation of the site word for word, with real mouse and key events. */
import { readFileSync, statSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { listFolder } from '../../cli/process/folders.ts'
import { isCommonApi, sweep } from '../../codec/testdata/levels.ts'
import { hex, openApi } from '../support/editor.ts'
import { locateByte } from '../support/grid-geometry.ts'
import { verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const TEXT = 'my-devs'
const TEXT_HEX = Buffer.from(TEXT).toString('hex')
const invitation = (page: Page) => page.locator('.inspector-idle p').last()

/** The built pages of a folder that contain a text. */
const pagesWith = (folder: string, text: RegExp) =>
  listFolder(`dist/${folder}`).filter(
    (name) =>
      statSync(`dist/${folder}/${name}`).isDirectory() &&
      text.test(readFileSync(`dist/${folder}/${name}/index.html`, 'utf8')),
  )

/** Does what "Try it" says, and checks what it promises. */
async function tryIt(page: Page, side: 'request' | 'response') {
  const [text, before] = [await invitation(page).innerText(), await hex(page, side)]
  const read = () => hex(page, side)
  await invitation(page).getByRole('button').click()
  if (text.startsWith('Add an element')) {
    await page.locator('.tree-row.is-selected .row-add').click()
    await expect.poll(async () => (await read()).length, text).toBeGreaterThan(before.length)
  } else {
    await expect(page.locator('.editor-input'), text).toBeFocused()
    const isNumber = /watch its \d/.test(text)
    await page.keyboard.type(isNumber ? '119' : TEXT)
    await expect.poll(read, text).toContain(isNumber ? '77' : TEXT_HEX)
  }
  const after = await read()
  expect(after, text).not.toBe(before)
  expect(parseInt(after.slice(0, 8), 16), text).toBe(after.length / 2 - 4)
}

test('“Change GroupId”, and “type over the bytes”', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openApi(page, 'OffsetDelete', '?v=0')
  await expect(invitation(page)).toHaveText(/^Change GroupId.* type over the bytes\.$/)
  await tryIt(page, 'request')
  const { x, y } = (await page.evaluate(locateByte, 16))!
  await page.mouse.click(x, y)
  await page.keyboard.type('61')
  await page.keyboard.press('Backspace')
  await page.keyboard.type('62')
  await expect(page.getByRole('textbox', { name: 'GroupId' })).toHaveValue('by-devs')
})

test('“Change a record’s key”, in each view', async ({ page }) => {
  for (const view of ['Grid', 'Fields', 'Schema']) {
    await openApi(page, 'Produce', '?values=example')
    await page.getByRole('button', { name: view, exact: true }).click()
    await invitation(page).getByRole('button', { name: 'key' }).click()
    await page.keyboard.type(TEXT)
    await page.getByRole('button', { name: 'Grid', exact: true }).click()
    await expect.poll(() => hex(page, 'request'), view).toContain(`0e${TEXT_HEX}`)
  }
})

// One API for each wording, and the common ones. frame-summary.test.ts makes the suggested edit in all.
const WORDINGS = [/watch its length/, /watch its count/, /watch its \d/]
const ONE_FOR_EACH = WORDINGS.map((wording) => pagesWith('api', wording)[0]!)

for (const api of new Set([
  ...ONE_FOR_EACH,
  ...sweep(pagesWith('api', /Try it/).filter((name) => isCommonApi({ name }))),
]))
  test(`“Try it” of ${api}`, async ({ page }) => {
    await openApi(page, api)
    await tryIt(page, 'request')
    await page.getByRole('tab', { name: 'Response' }).click()
    await tryIt(page, 'response')
  })

test('“Change the client id, and watch its length and the size update”', async ({ page }) => {
  const field = page.locator('.first-request [data-path="header.clientId"]')
  for (const part of ['.field-name', '.field-bytes', '.field-box']) {
    await page.goto('')
    await expect(page.getByText('Change the client id')).toBeVisible()
    await field.locator(part).click()
    await page.keyboard.type('my-service')
    await expect(field.locator('.field-bytes'), part).toHaveText('00 0a 6d 79 2d 73 65 72 76 69 63 65')
    await expect(page.locator('.first-request [data-path=size] .field-bytes')).toHaveText('00 00 00 24')
  }
})

test('“Click a boxed value to edit it”, in the course', async ({ page }) => {
  const units = pagesWith('learn', /click a boxed value/i)
  expect(units.length).toBeGreaterThan(0)
  for (const unit of sweep(units)) {
    await page.goto(`learn/${unit}/#${unit === 'connection' ? 'produce' : 'frame'}`)
    const field = page.locator('.frame-text .field:has(.field-box):visible').first()
    await field.locator('.field-box').click()
    await page.keyboard.type('119')
    await expect(field.locator('.field-bytes'), unit).toContainText(/77|31 31 39/)
  }
})

test('“A typical mistake”, whose fix is told once and gives bytes to copy', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto('decode/')
  await page.getByText('A typical mistake').click()
  await expect(invitation(page)).toHaveText('Select a byte or a field to see its description.')
  await page.getByRole('button', { name: 'Apply fix' }).click()
  await expect(verdict(page)).toContainText('Well-formed')
  await page.getByRole('button', { name: /^Copy the/ }).click()
  await page.getByRole('menuitem', { name: /^Hex/ }).first().click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^00 ?00 ?00 ?13/)
})
