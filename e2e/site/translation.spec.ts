/** The site under a browser's translator, on a plain HTTP host name. The walk runs under it too. */
import { expect, type Locator, type Page } from '@playwright/test'
import { grid, openApi, row, type } from '../support/editor.ts'
import { holdScripts } from '../support/late-parts.ts'
import { box, BROKEN, COMPACT, diagnosis, expectBytes, fixButton, REPAIRED, verdict } from '../support/paste.ts'
import { onPlainHost } from '../support/plain-host.ts'
import { freshTest } from '../support/shared-tab.ts'
import { installTranslator } from '../support/translator.ts'

const test = freshTest.extend<{ errors: string[] }>({
  baseURL: ({ baseURL }, use) => use(onPlainHost(baseURL, './')),
  errors: [
    async ({ page }, use) => {
      const errors: string[] = []
      page.on('pageerror', ({ message }) => errors.push(message))
      await use(errors)
      expect(errors).toEqual([])
    },
    { auto: true },
  ],
})

const METADATA =
  '000000300003000c000000050009676f2d636c69656e74000200000000000000000000000000000000076f726465727300010000'

/** The first translated text inside an element. */
const translated = (page: Page, selector: string): Locator => page.locator(`${selector} font`).first()

test('editing, fixing a paste and a chapter work if translated before hydration', async ({ page }) => {
  await page.addInitScript(installTranslator)
  await openApi(page, 'OffsetDelete')
  expect(await page.evaluate(() => isSecureContext)).toBe(false)
  await expect(translated(page, '.verdict')).toBeVisible()
  await expect(verdict(page)).toContainText('A broker would reject the empty GroupId')
  await type(page, 'request', 'body.GroupId', 'my-devs')
  await expect(verdict(page)).not.toContainText('GroupId')
  await expect(translated(page, '.node-extent')).toHaveText('9 bytes at')

  await page.goto('decode/')
  await box(page).fill(BROKEN)
  await expect(translated(page, '.diagnosis h3')).toBeVisible()
  await fixButton(page).click()
  await expectBytes(page.getByRole('grid'), REPAIRED)

  await page.goto('learn/classic/')
  const figure = page.locator('[data-figure=string-length]')
  await expect(page.getByLabel('Value', { exact: true })).toBeEditable()
  await figure.getByRole('button', { name: '127 bytes' }).click()
  await expect(figure.getByRole('status')).toContainText('00 7f')
  await expect(figure.getByRole('status')).not.toContainText('seven')
  await expect(translated(page, '[data-figure=string-length] [role=status]')).toBeVisible()
})

test('the inspector, the grid’s label and the search follow the user', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await page.evaluate(installTranslator)
  const meaning = page.locator('.node-meaning')
  const runs = grid(page, 'request').locator('.run')
  for (const [index, name] of ['size', 'api_key'].entries()) {
    const { x, y } = (await runs.nth(index).boundingBox())!
    await page.mouse.move(x + 4, y + 4)
    await expect(page.locator('.mark-name')).toContainText(name)
  }
  await row(page, 'request', 'body.Acks').locator('.row-name').click()
  await expect(meaning).toContainText('replicas')
  const acks = await meaning.textContent()
  await row(page, 'request', 'body.TimeoutMs').locator('.row-name').click()
  await expect(meaning).not.toHaveText(acks!)
  await expect(translated(page, '.node-meaning p')).toBeVisible()

  await page.getByRole('combobox', { name: /find an api/i }).click()
  for (const letter of 'fetch') {
    await page.keyboard.type(letter)
    await expect(page.locator('.search-name b').first()).toContainText(letter, { ignoreCase: true })
  }
  await expect(page.locator('.search-name').first()).toHaveText('Fetch')
})

test('descriptions follow the version', async ({ page }) => {
  await openApi(page, 'Metadata', '?v=12&values=example')
  await page.evaluate(installTranslator)
  for (let version = 11; version >= 7; version--) {
    await page.getByRole('button', { name: 'Previous version' }).click()
    await expect(page.locator('.stepper')).toHaveAttribute('data-text', `v${version}`)
  }
  await expect(translated(page, '.row-description')).toBeVisible()
})

test('a text from before the scripts is kept, and the verdict follows the next ones', async ({ page }) => {
  await page.addInitScript(installTranslator)
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto('', { waitUntil: 'commit' })
  await expect(translated(page, 'main')).toBeAttached()
  await box(page).fill(METADATA)
  await release()
  await expect(verdict(page)).toContainText('Well-formed')
  await box(page).fill(METADATA.slice(0, -12))
  await expect(verdict(page)).toContainText('brokers keep waiting')
  await box(page).fill(COMPACT)
  await expect(diagnosis(page)).toContainText('compact')
  await expect(verdict(page)).not.toContainText('keep waiting')
  await expect(verdict(page)).not.toContainText('Looking for the cause')
})

test('the imitation reports stale text, translated data and untranslatable prose', async ({ page, errors }) => {
  await page.setContent('<p>one</p><b>GroupId</b><i translate="no">This is a whole sentence of prose.</i>')
  const text = await page.evaluateHandle(() => document.querySelector('p')!.firstChild!)
  await page.evaluate(installTranslator)
  await text.evaluate((node) => (node.nodeValue = 'two'))
  await expect
    .poll(() => errors.map((error) => error.split(' in ')[0]))
    .toEqual(['Translated data', 'Untranslatable prose', 'Stale text'])
  errors.length = 0
})
