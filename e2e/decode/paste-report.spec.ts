/** What a pasted response reports is in sight at once, and the field that the page selects for it takes no keys. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { encodeFrame, hexEncode } from '#sources'
import { box, pressPaste, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const REQUEST = '0000001c000300090000000100046d696e650002076f72646572730001000000'
const DENIED =
  '0000003900000001000000000002000000010a6c6f63616c686f7374000023840000000000000102001d076f7264657273000180000000008000000000'
const PAIR = `${REQUEST}\n${DENIED}`
const MISMATCHED = PAIR.replace('6f7264657273', '6f7264657274')

const errorName = (page: Page) => page.getByRole('button', { name: 'TOPIC_AUTHORIZATION_FAILED', exact: true })
const inspector = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

async function open(page: Page, text: string, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height })
  await page.goto('decode/')
  await box(page).click()
  await pressPaste(page, text)
  await expect(verdict(page)).toHaveAttribute('aria-busy', 'false')
}

for (const [width, height] of sweep(
  [
    [1366, 650],
    [1280, 585],
    [1100, 700],
    [390, 800],
  ] as const,
  { always: ([width]) => width === 390 },
))
  test(`the error is named without scrolling at ${width}x${height}, and the focus stays in the text`, async ({
    page,
  }) => {
    await open(page, PAIR, width, height)
    await expect(errorName(page)).toBeInViewport({ ratio: 1 })
    await expect(box(page)).toBeFocused()
    expect(await page.evaluate(() => scrollY)).toBe(0)
    await errorName(page).click()
    await expect(page.locator('.is-selected[data-path="body.Topics[0].ErrorCode"]')).toBeInViewport()
  })

for (const view of ['Grid', 'Fields'])
  for (const [what, text] of [
    ['an error', PAIR],
    ['a mismatch', MISMATCHED],
  ] as const)
    test(`${what} that the page has selected takes no typing or paste in the ${view} view`, async ({ page }) => {
      await open(page, text, 1366, 650)
      await expect(inspector(page)).toContainText(/bytes? at 0x/)
      await page.getByRole('button', { name: view, exact: true }).click()
      await page.locator('main h1').click()
      await page.keyboard.type('7')
      await page.keyboard.press('Backspace')
      await expect(page.locator('main h1')).toBeFocused()
      await pressPaste(page, 'x')
      await expect(box(page)).toHaveValue(new RegExp(`^${text}\\s*x`))
    })

test('a response that is pasted while the tree has the focus opens on its error, which takes no typing', async ({
  page,
}) => {
  await open(page, REQUEST, 1366, 650)
  await page.getByRole('tree').focus()
  await pressPaste(page, DENIED)
  await expect(inspector(page)).toContainText('TOPIC_AUTHORIZATION_FAILED')
  await page.keyboard.type('3')
  await expect(page.locator('.pane[data-side=response] .editor-input')).not.toBeFocused()
})

test('a long topic name is shortened, and the name of the error is not', async ({ page }) => {
  const name = 'payments.settlement-events.eu-west-1'
  const message = { apiKey: 3, version: 9, header: { correlationId: 1 } } as const
  const frames = [
    encodeFrame({ ...message, side: 'request', body: { topics: [{ name }] } }),
    encodeFrame({ ...message, side: 'response', body: { topics: [{ name, errorCode: 29 }] } }),
  ]
  await open(page, frames.map((frame) => hexEncode(frame)).join('\n'), 1366, 650)
  await expect(errorName(page)).toBeInViewport({ ratio: 1 })
  expect(await errorName(page).evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
  const { x, y } = (await page.locator('.frame-report').last().getByRole('button', { name }).boundingBox())!
  await page.mouse.click(x + 80, y + 8)
  await expect(page.locator('.is-selected[data-path="body.Topics[0].Name"]')).toBeVisible()
})

test('after Back, the selected error is in sight again', async ({ page }) => {
  await open(page, PAIR, 1366, 650)
  await errorName(page).click()
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/api\/Metadata/)
  await page.goBack()
  await expect(errorName(page)).toBeVisible()
  await expect(page.locator('.is-selected[data-path="body.Topics[0].ErrorCode"]')).toBeInViewport()
})
