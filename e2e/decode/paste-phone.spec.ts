/** Pasted bytes on a phone, where the causes are a card above the bytes. */
import { expect, test } from '@playwright/test'
import { BROKEN, causes, COMPACT, diagnosis, expectBytes, paste, pastedGrid, verdict } from '../support/paste.ts'
import { expectStored } from '../support/stored-documents.ts'

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

test('"A typical mistake" shows its cause and Apply fix without scrolling', async ({ page }) => {
  await page.goto('decode/')
  await page.getByRole('button', { name: 'A typical mistake' }).tap()
  await expect(causes(page)).toHaveText('Unexpected tag buffer in the header')
  await expect(page.locator('.causes')).toContainText('The size becomes 19.')
  await expect(page.locator('.causes')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('button', { name: 'Apply fix' })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => scrollY)).toBe(0)
})

test('the fix gives the room of the causes back', async ({ page }) => {
  await paste(page, COMPACT)
  await expect(diagnosis(page)).toContainText('The size becomes 48.')
  await page.getByRole('button', { name: 'Apply fix' }).tap()
  await expect(diagnosis(page)).toBeHidden()
  await expectBytes(pastedGrid(page, 'Metadata v12 request'), COMPACT.replace('2f', '30').replace('0a67', '000967'))
  await expect(verdict(page).getByRole('status')).toBeFocused()
})

test('a cause leads to its field', async ({ page }) => {
  await paste(page, BROKEN)
  await causes(page).getByRole('button').tap()
  await expect(page.getByRole('tree').locator('[data-path="body.ApiKeys"]')).toHaveAttribute('aria-selected', 'true')
})

test('the other explanations scroll with the pane, and leave the bytes their room', async ({ page }) => {
  await paste(page, BROKEN)
  await diagnosis(page)
    .getByText(/other explanation/)
    .tap()
  const last = diagnosis(page).getByRole('button').last()
  await last.scrollIntoViewIfNeeded()
  await expect(last).toBeInViewport({ ratio: 1 })
  expect(await diagnosis(page).evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
  expect((await page.locator('.is-current .parts').boundingBox())!.height).toBeGreaterThan(200)
})

test('a mismatch leaves the text in view, also after a reload', async ({ page }) => {
  const request = '00000012 0003 0000 00000007 0001 63 00000001 0001 61'
  await paste(page, `${request}\n${request}\n00000015 00000007 00000000 00000001 0000 0001 62 00000000`)
  const selected = page.locator('.is-current .tree [aria-selected=true]')
  await expect(selected).toBeVisible()
  expect(await page.evaluate(() => scrollY)).toBe(0)
  await expectStored(page, [/^Pasted bytes/])
  await page.reload()
  await expect(selected).toBeVisible()
  await expect(page.locator('.paste-source')).toBeInViewport({ ratio: 1 })
})

test('the text is large enough that a phone does not zoom into its box', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('decode/')
  await page.getByRole('main').getByRole('textbox').fill('00000012 0012 0000 00000007 0008 64656d6f2d617070')
  for (const part of ['textarea', 'pre'])
    await expect(page.locator(`.text-editor ${part}`)).toHaveCSS('font-size', '16px')
})

test('closing the menu of the sticky bar leaves the page where it is', async ({ page }) => {
  await paste(page, '00000012 0012 0000 00000007 0008 64656d6f2d617070')
  const button = page.getByRole('button', { name: 'More actions' })
  await expect(button).toBeVisible()
  const bottom = await page.evaluate(() => {
    scrollTo(0, document.documentElement.scrollHeight)
    return scrollY
  })
  expect(bottom).toBeGreaterThan(0)
  const { x, y, width, height } = (await button.boundingBox())!
  // A locator's tap would first scroll to the button.
  for (const count of [1, 0]) {
    await page.touchscreen.tap(x + width / 2, y + height / 2)
    await expect(page.getByRole('menu')).toHaveCount(count)
  }
  await expect(button).toBeFocused()
  expect(await page.evaluate(() => scrollY)).toBe(bottom)
})
