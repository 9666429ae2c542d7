import { expect } from '@playwright/test'
import { API, encodeFrame, hexEncode } from '#sources'
import { openApi } from '../support/editor.ts'
import {
  box,
  BROKEN,
  causes,
  COMPACT,
  diagnosis,
  expectBytes,
  fixButton,
  REPAIRED,
  paste,
  pastedGrid,
  reading,
  TWO_MISTAKES,
  verdict,
} from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

test(
  'a broken frame says what is wrong, and its fix names the bytes it changes before it changes them',
  { tag: '@quick' },
  async ({ page }) => {
    await paste(page, BROKEN)
    const grid = pastedGrid(page, 'ApiVersions v5 response')
    // Without its request, the API of a response is a guess.
    await expect(causes(page)).toHaveText(/^Likely cause: compact length/)
    await expect(grid.locator('.byte-marks')).toContainText('likely cause')
    await expect(diagnosis(page).locator('.cause-remedy')).toHaveText('Change 0x000a to 0x02.')
    await expect(diagnosis(page).getByText('What the fix changes')).toHaveCount(0)
    await diagnosis(page).getByText('Show how a client reads it').click()
    await expect(diagnosis(page).getByText('Stops at 0x0010')).toBeVisible()
    await expectBytes(grid, BROKEN)

    await fixButton(page).click()
    await expectBytes(grid, REPAIRED)
    await expect(verdict(page)).toContainText('Well-formed')
    await expect(diagnosis(page)).toBeHidden()

    await page.keyboard.press('ControlOrMeta+z')
    await expectBytes(grid, BROKEN)
    await expect(causes(page)).toBeVisible()
  },
)

test('a frame is shown as it was meant, whose values are read-only and whose bytes are not', async ({ page }) => {
  await paste(page, TWO_MISTAKES)
  const name = page.locator('[data-path="body.Topics[1].Name"]')
  const grid = pastedGrid(page, 'Metadata v12 request')
  await expect(name).toContainText('"payments"')
  await name.click()
  await expect(page.locator('.text-editor mark')).toHaveText('09 7061796d656e7473')
  await expect(page.getByRole('tree').getByRole('textbox')).toHaveCount(0)
  await page.keyboard.press('Delete')
  await expectBytes(grid, TWO_MISTAKES)

  await page.getByRole('button', { name: 'Show how a broker reads it' }).click()
  await expect(name).toBeHidden()
  await page.getByRole('button', { name: 'Show it as it was meant' }).click()
  await grid.locator('.run', { hasText: '03' }).nth(1).click()
  await page.keyboard.type('0003')
  await expectBytes(grid, TWO_MISTAKES.replace('03 0000', '00 0300'))
})

test('the Fields view and the legend follow the frame as it was meant, which typed bytes offer again', async ({
  page,
}) => {
  await paste(page, TWO_MISTAKES)
  const legend = page.getByRole('list', { name: 'Legend' })
  await expect(legend).toContainText('tagged_fields')
  await page.getByRole('button', { name: 'Fields', exact: true }).click()
  const fields = page.getByRole('grid', { name: /fields$/ })
  await expect(fields).toContainText(/tagged_fields\s*missing.*"payments"/)
  await expect(fields).toHaveAttribute('aria-readonly', 'true')
  await page.getByRole('button', { name: 'Show how a broker reads it' }).click()
  await expect(fields).not.toContainText('"payments"')

  await page.getByRole('button', { name: 'Grid', exact: true }).click()
  await pastedGrid(page, 'Metadata v12 request').locator('.run', { hasText: '00 00 00 07' }).first().click()
  await page.keyboard.type('01')
  await expect(page.locator('.meant-note')).toContainText('show the frame as a broker reads it')
  await page.getByRole('button', { name: 'Show it as it was meant' }).click()
  await expect(page.locator('[data-path="body.Topics[1].Name"]')).toContainText('"payments"')
})

test("a laptop shows the whole of a broker's reaction", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await paste(page, TWO_MISTAKES)
  const sentence = verdict(page).getByRole('status')
  await expect(sentence).toContainText('send no response.')
  const overflow = await sentence.evaluate((p) => [p.scrollWidth - p.clientWidth, p.scrollHeight - p.clientHeight])
  expect(Math.max(...overflow)).toBeLessThanOrEqual(2)
})

test('the old value of a typed byte is not printed over the label of the cause', async ({ page }) => {
  await openApi(page, 'Metadata', '?v=12&values=example')
  await page.locator('.pane.is-current .run-prefix', { hasText: '07' }).first().click()
  await page.keyboard.type('09')
  await expect(causes(page)).toHaveText(/^You typed 09 over 07/)
  await expect(page.locator('.mark-old')).toHaveText('07')
  await expect(page.locator('.mark-name.cause')).toHaveCSS('visibility', 'hidden')
})

freshTest('nothing is blamed while the cause is looked for', async ({ page }) => {
  // The editor needs the worker only for the diagnosis.
  await paste(page, TWO_MISTAKES)
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/api\/Metadata\/.*#1\./)
  await page.route('**/paste-worker*.js', () => undefined)
  await page.reload()
  await expect(verdict(page).getByRole('status')).toHaveText(/Malformed\. Looking for the cause…$/)
  await expect(page.locator('.mark.cause, .mark-stop, .row-problem').filter({ visible: true })).toHaveCount(0)
  await expect(fixButton(page)).toBeHidden()
})

test('after a fix, text that is no plain hex is marked as the original, and can be updated', async ({ page }) => {
  const text = Buffer.from(COMPACT, 'hex').toString('base64')
  await paste(page, text)
  await expect(reading(page)).toHaveText('51 bytes, from base64')
  await fixButton(page).click()
  await expect(reading(page)).toHaveText('52 bytes, from base64')
  await expect(box(page)).toHaveValue(text)
  await expect(page.getByText('Original text, without your edits')).toBeVisible()
  await page.getByRole('button', { name: 'Update text' }).click()
  await expect(box(page)).toHaveValue(/^00 00 00 30 /)
  await expect(box(page)).toBeFocused()
})

test('a fix with weak evidence is a possible cause in heading and marks, and can be applied', async ({ page }) => {
  const withLength = (length: string) =>
    `00000021000c000000000001000163${length}6f72646572730000000700086d656d6265722d31`
  await paste(page, withLength('0020'))
  const grid = pastedGrid(page, 'Heartbeat v0 request')
  await expect(causes(page)).toHaveText('Possible cause: wrong length')
  await expect(grid.locator('.byte-marks')).toContainText('possible cause')
  const label = (await grid.locator('.mark-name.cause').boundingBox())!
  expect((await grid.locator('.mark-stop').boundingBox())!.y).toBeGreaterThan(label.y + label.height - 1)
  await expect(verdict(page)).toContainText('Malformed.')
  await expect(verdict(page)).not.toContainText('1 mistake')
  await fixButton(page).click()
  await expectBytes(grid, withLength('0006'))
})

test('a fix keeps the notes of a message that is written field by field, and a missing size is named', async ({
  page,
}) => {
  const fields =
    '00000009  corr id\n0023      error 35\n00000001  one API\n0012      key 18\n0000      min\n0004      max'
  await page.goto('decode/')
  await box(page).fill(`00000014  size\n${fields}`)
  await fixButton(page).click()
  await expect(box(page)).toHaveValue(`00000010  size\n${fields}`)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(box(page)).toHaveValue(`00000014  size\n${fields}`)
  await page.getByRole('button', { name: 'Redo' }).click()
  await expectStored(page, [/0000001000000009/])
  await page.reload()
  await expect(box(page)).toHaveValue(`00000010  size\n${fields}`)
  await box(page).fill(fields)
  await expect(reading(page)).toContainText('16 bytes without a size prefix')
})

test('the other explanations come into view when they are opened in a low window', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 585 })
  await paste(page, BROKEN)
  await diagnosis(page)
    .getByText(/other explanation/)
    .click()
  await expect(diagnosis(page).locator('.explanation-text b').first()).toBeInViewport()
})

test('a cause scrolls only together with the tree', async ({ page }) => {
  const body = { brokers: [{ nodeId: 1, host: 'kafka-1', port: 9092 }], topics: [{ name: 'orders' }] }
  const frames = [
    encodeFrame({ side: 'request', apiKey: API.Metadata, version: 4, body: { topics: [{ name: 'orders' }] } }),
    encodeFrame({ side: 'response', apiKey: API.Metadata, version: 1, body }),
  ]
  await page.setViewportSize({ width: 1366, height: 620 })
  await paste(page, frames.map((bytes) => hexEncode(bytes)).join('\n'))
  await page.getByRole('tab', { name: 'Both' }).click()
  await diagnosis(page).getByText('What the fix changes').click()
  await expect.poll(() => diagnosis(page).evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
})
