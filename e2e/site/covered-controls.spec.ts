/** Nothing covers a control, whatever the font and the size of the window. */
import { expect, type Page, type Route } from '@playwright/test'
import { encodeFrame } from '#sources'
import { sweep } from '../../codec/testdata/levels.ts'
import { exchanges } from '../support/conversation.ts'
import { linkedRequest } from '../support/link.ts'
import { box, BROKEN, causes, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { choose, openApi, row, type, unfold } from '../support/editor.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
/** Nearly half as wide again as the site's text font. */
const WIDE_FONT = 'node_modules/@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2'

/** The controls in view on which a click would hit something else. Runs in the page. */
function findCovered(): string[] {
  const controls = document.querySelectorAll(
    'a, button, input, select, textarea, summary, [role=treeitem], [role=option]',
  )
  // Where the page scrolls as a whole, it scrolls behind its bars. The selected row must be clear of them.
  const bars = [...document.querySelectorAll('.topbar, .inspector-slot')].filter(
    (bar) => getComputedStyle(bar).position === 'sticky' && document.documentElement.scrollHeight > innerHeight,
  )
  const isScrolledBehind = (control: Element, top: Element): boolean =>
    !control.closest('.is-selected') && bars.some((bar) => bar.contains(top) && !bar.contains(control))
  return [...controls].flatMap((control) => {
    const rect = control.getClientRects()[0]
    if (!rect) return []
    // A point between two pixel rows would hit both a row at the edge of its tree and the bar below.
    const y = Math.floor(rect.y + rect.height / 2)
    for (const share of [0.2, 0.5, 0.8]) {
      const stack = document.elementsFromPoint(rect.x + rect.width * share, y)
      // A control that is scrolled out of view is not in the stack.
      if (stack.includes(control) && !control.contains(stack[0]!) && !isScrolledBehind(control, stack[0]!))
        return `${control.ariaLabel ?? control.textContent} is under ${stack[0]!.outerHTML.slice(0, 80)}`
    }
    return []
  })
}

async function expectUncovered(page: Page, state: string): Promise<void> {
  await page.evaluate(() => document.fonts.ready)
  expect.soft(await page.evaluate(findCovered), state).toEqual([])
  expect.soft(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), state).toBe(0)
}

const FONTS = Object.entries({
  'no web font': (route: Route) => route.abort(),
  'a wide font': (route: Route) => route.fulfill({ path: WIDE_FONT }),
})
const WINDOWS = [
  [1440, 900],
  [720, 450], // The same window at 200 % zoom.
  [390, 844],
] as const

for (const [font, serve, width, height] of sweep(
  FONTS.flatMap((font) => WINDOWS.map((size) => [...font, ...size] as const)),
))
  test(`nothing covers a control at ${width}x${height} with ${font}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await page.route('**/*.woff2', serve)
    await page.goto('')
    await expectUncovered(page, 'front page')

    await openApi(page, 'Produce', '?v=13&values=example')
    for (const path of [
      'body.TopicData[0].TopicId',
      BATCH,
      `${BATCH}.attributes`,
      `${BATCH}.records[0].value`,
      'body.TimeoutMs',
    ]) {
      if (path.endsWith('attributes')) await unfold(page, 'request', BATCH)
      await row(page, 'request', path).locator('.row-name').click()
      await page.locator('.tree-row.is-selected').evaluate((editing) => editing.scrollIntoView({ block: 'center' }))
      await expectUncovered(page, path)
      expect(await page.locator('.tree-row.is-selected').evaluate((e) => e.scrollWidth - e.clientWidth), path).toBe(0)
    }
    await page.locator('.editor-input').fill('soon')
    await expect(page.locator('.editor-message')).toBeInViewport({ ratio: 0.5 })
    await expectUncovered(page, 'invalid value')

    await page.goto('?capture=missing-records&filter=colour:red')
    await expect(page.locator('.list-filter .is-bad')).toBeVisible()
    await expectUncovered(page, 'invalid filter')
    await page.getByRole('button', { name: /^With records \d/ }).click()
    await expect(page.locator('[data-filter=records]')).toBeVisible()
    await exchanges(page).filter({ hasText: 'Produce' }).first().click()
    await expect(page.getByRole('grid').first()).toBeVisible()
    await expectUncovered(page, 'exchange')

    await page.goto('?capture=missing-records&filter=ApiVersions')
    await exchanges(page).first().click()
    await expect(page.locator('.table-cell').first()).toBeVisible()
    await expectUncovered(page, 'table')

    await page.goto(`./#hex=${BROKEN.replaceAll(' ', '')}`)
    await expect(causes(page)).toBeVisible()
    await expectUncovered(page, 'diagnosis')
  })

for (const [kind, topics] of [
  ['short', 1],
  ['virtualised', 400],
] as const)
  test(`a clicked row of a ${kind} tree stays in place when a tall editor above it closes`, async ({ page }) => {
    const body = { topics: Array.from({ length: topics }, () => ({ name: 'orders' })) }
    await openApi(
      page,
      'Metadata',
      `?v=1&tree=every${linkedRequest(encodeFrame({ side: 'request', apiKey: 3, version: 1, body }))}`,
    )
    await type(page, 'request', 'header.correlationId', 'x')
    await expect(page.locator('.editor-message')).toBeVisible()
    const next = row(page, 'request', 'header.clientId')
    await next.hover()
    const { y } = (await next.boundingBox())!
    await next.locator('.row-name').click()
    await expect(next).toHaveAttribute('aria-selected', 'true')
    await expect(page.locator('.editor-message')).toHaveCount(0)
    const above = (await row(page, 'request', 'header.correlationId').boundingBox())!
    expect(above.y + above.height).toBe(y)
    expect((await next.boundingBox())!.y).toBe(y)
  })

test('the sticky bar of a low window covers nothing that hangs from the pasted text', async ({ page }) => {
  const request = '00000011 0012 0003 00000001 0001 61 00 0261 0231 00'
  await page.setViewportSize({ width: 1280, height: 585 })
  await page.goto('?paste')
  await box(page).fill(`we sent ${request}`)
  await expect(verdict(page)).toContainText('Well-formed')
  await expect(page.getByRole('button', { name: 'Keep the text' })).toBeVisible()
  await expectUncovered(page, 'words that are not stored')
  await box(page).evaluate((area: HTMLTextAreaElement) => area.setSelectionRange(8, 8))
  for (let i = 0; i < 13; i++) await box(page).press('Shift+ArrowRight')
  await page.getByRole('button', { name: 'Decode only the selection' }).click({ trial: true })
})

test('a message covers no control', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-write'])
  await openApi(page, 'Produce')
  for (const width of [1440, 1240, 1100]) {
    await page.setViewportSize({ width, height: 720 })
    await choose(page, page.getByRole('button', { name: 'Copy the request as' }), 'Hex')
    await expect(page.locator('.message')).toContainText('copied')
    await expectUncovered(page, `${width} px`)
  }
})
