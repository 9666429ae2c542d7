/** The course's figures by keyboard and touch, on paper and without scripts. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { unitsOfKind } from '../../app/text/course.ts'
import { findings } from '../support/axe.ts'
import { freshTest, test } from '../support/shared-tab.ts'

const LESSONS = unitsOfKind('lesson', 'chapter')
const figureOf = (page: Page, id: string): Locator => page.locator(`[data-figure=${id}]`)

test('by keyboard, a preset answers, and typing changes both rows', async ({ page }) => {
  await page.goto('learn/classic/')
  await expect(page.getByLabel('Value', { exact: true })).toBeEditable()
  const figure = figureOf(page, 'string-length')
  const names = figure.locator('[data-path$=Name] .field-bytes')
  await figure.getByRole('button', { name: '127 bytes' }).press('Enter')
  await expect(figure.getByRole('status')).toContainText('00 7f, and the compact length is 80 01')
  for (const key of ['Tab', 'End']) await page.keyboard.press(key)
  await page.keyboard.type('abc')
  await expect(names).toHaveText(['00 03 61 62 63', '04 61 62 63'])
  const [classic, compact] = await Promise.all([names.first().boundingBox(), names.last().boundingBox()])
  expect(classic!.x).toBe(compact!.x)
  await figure.getByRole('link', { name: 'Metadata v9 request' }).press('Enter')
  await expect(page).toHaveURL(/api\/Metadata\/\?v=9/)
  await page.goBack()
  await expect(names.last()).toHaveText('04 61 62 63')
})

/** The names that the open editor lies over, and the cells that leave the figure. */
const findHidden = (figure: Locator): Promise<string[]> =>
  figure.evaluate((element) => {
    const controls = [...element.querySelectorAll('.field-editor *')].map((one) => one.getBoundingClientRect())
    const isHidden = ({ top, right, bottom, left }: DOMRect): boolean =>
      right > element.getBoundingClientRect().right ||
      controls.some((box) => box.left < right && left < box.right && box.top < bottom && top < box.bottom)
    return [...element.querySelectorAll('.field-name, .field-bytes, .bracket-names b, .figure-label, .figure-foot')]
      .filter((one) => isHidden(one.getBoundingClientRect()))
      .map(({ textContent }) => textContent)
  })

test.describe('on a phone, in the dark', () => {
  freshTest.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' })
  for (const { href } of sweep(LESSONS))
    freshTest(`every preset of ${href} works by touch, and an editor covers nothing`, async ({ page }) => {
      await page.goto(href)
      for (const figure of await page.locator('.live-figure:has(.fields)').all()) {
        const answers = await figure.locator('dd').allTextContents()
        for (const [i, preset] of (await figure.locator('figcaption button').all()).entries()) {
          await preset.tap()
          await expect(figure.getByRole('status')).toHaveText(answers[i]!)
          expect(await findHidden(figure)).toEqual([])
        }
        const boxes = figure.locator('.field-box')
        await ((await boxes.count()) > 0 ? boxes : figure.locator('.field-name')).first().tap()
        await expect(figure.getByRole('region', { name: 'About this field' })).toBeVisible()
        await expect.poll(() => findHidden(figure)).toEqual([])
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
      expect(await findings(page)).toEqual([])
    })
})

async function expectStartAndAnswers(page: Page): Promise<void> {
  const figure = figureOf(page, 'stream')
  await expect(figure.getByRole('gridcell', { name: /^value, hex 70 69 6e 67/ })).toBeVisible()
  await expect(figure.getByRole('definition')).toHaveText([/^The 82 bytes/, /^It grows to 84/])
  await expect(figure.getByRole('button')).toHaveCount(0)
  await expect(page.getByText('The records of a batch are compressed as one stream.')).toBeVisible()
}

test('on paper, a figure shows its start and lists its answers, and the whole frame follows', async ({ page }) => {
  await page.goto('learn/compression/')
  await page.getByRole('button', { name: 'pong' }).click()
  await expect(page.getByText('"pong"')).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await expectStartAndAnswers(page)
  await expect(page.getByText('All records together are one gzip stream.')).toBeVisible()
})

test.describe('without scripts', () => {
  freshTest.use({ javaScriptEnabled: false })
  freshTest('a figure shows its start and lists its answers, and #frame unfolds the frame', async ({ page }) => {
    await page.goto('learn/compression/#frame')
    await expectStartAndAnswers(page)
    await expect(page.getByText('A producer sends “ping” twenty times')).toBeInViewport()
  })
})

test('below a figure, each bit of the attributes has a line of its own', async ({ page }) => {
  await page.goto('learn/marker/')
  await page
    .getByRole('gridcell', { name: /^attributes/ })
    .first()
    .locator('.field-name')
    .click()
  const bit = page.locator('.is-below-figure .node-steps li', { hasText: 'Bit 4 is 1: transactional.' })
  await expect(bit).toHaveCSS('display', 'block')
})
