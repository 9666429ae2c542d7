/** The Sequence tab where a real layout matters: scrolling, narrow windows and live traffic. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { incidentBytes } from '#sources'
import { findings as violations } from '../support/axe.ts'
import { startDrop } from '../support/conversation.ts'
import { LiveTap } from '../support/live-tap.ts'
import { test } from '../support/shared-tab.ts'

const steps = (page: Page) => page.getByRole('group', { name: 'Steps' })
const current = (page: Page) => steps(page).locator('[aria-current]')

test('a finding is followed to its steps, at any width', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('')
  await startDrop(page, 'cluster.pcap', Buffer.from(incidentBytes('six-stories')))
  await expect(page.locator('.overview[aria-busy=false]')).toBeVisible()
  await page
    .getByRole('listitem')
    .filter({ hasText: 'was fenced by' })
    .getByRole('button', { name: 'Step through' })
    .click()
  await page.getByRole('button', { name: 'Show in the whole sequence' }).click()
  await expect(page.getByRole('button', { name: /^Follow: finding producer-fenced/ })).toBeVisible()
  await expect(steps(page).getByRole('listitem').first()).toBeVisible()
  await steps(page).press('End')
  await expect(current(page)).toBeInViewport()
  await steps(page).getByRole('listitem').filter({ hasText: 'PRODUCER_FENCED' }).click()
  await expect(page.getByRole('grid', { name: /EndTxn response/ })).toContainText('00 5a')
  expect(await violations(page)).toEqual([])

  await page.getByRole('button', { name: /^Follow:/ }).click()
  await page.getByRole('menuitemradio', { name: 'Everything' }).click()
  await expect(page.getByRole('button', { name: 'Lanes: all 12' })).toBeVisible()
  await expect(current(page)).toContainText('PRODUCER_FENCED')
  await expect(current(page)).toBeInViewport()

  await steps(page).focus()
  for (let i = 0; i < 15; i++) await page.keyboard.press('j')
  await expect(steps(page).locator('[aria-current] + li + li')).toBeInViewport()

  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const saved = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save PNG' }).click()
  expect((await saved).suggestedFilename()).toBe('sequence.png')
  await page.getByLabel('From step').fill('1')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('At most 200 steps')
  await page.keyboard.press('Escape')

  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 })
    await expect(page.locator('.lane-name').last()).toBeInViewport({ ratio: 0.9 })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  }
})

/** The texts of the diagram that do not fit into their boxes, and the rows that do not touch the one above. */
const listFaults = (page: Page): Promise<string[]> =>
  page.locator('.sequence-list').evaluate((list) => {
    const clipped = [...list.querySelectorAll('foreignObject')].filter((box) => {
      const text = document.createRange()
      text.selectNodeContents(box.firstElementChild!)
      const [inner, outer] = [text.getBoundingClientRect(), box.getBoundingClientRect()]
      const overhangs = [
        inner.right - outer.right,
        outer.left - inner.left,
        inner.bottom - outer.bottom,
        outer.top - inner.top,
      ]
      const hasEllipsis = [...box.querySelectorAll('span, i')].some((one) => one.scrollWidth > one.clientWidth + 1)
      return hasEllipsis || Math.max(...overhangs) > 4
    })
    const misplaced = [...list.querySelectorAll('li + li')].filter(
      (row) =>
        Math.abs(row.getBoundingClientRect().top - row.previousElementSibling!.getBoundingClientRect().bottom) > 1,
    )
    return [...clipped, ...misplaced].map((one) => one.textContent)
  })

for (const width of sweep([390, 1280]))
  test(`names and labels are whole at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 })
    await page.goto('')
    await startDrop(page, 'cluster.pcap', Buffer.from(incidentBytes('six-stories')))
    await page.getByRole('tab', { name: 'Sequence' }).click()
    await expect(page.locator('.sequence-tab[aria-busy=false]')).toBeVisible()
    await expect(page.locator('.sequence-legend')).toContainText('connection failed')
    await expect(page.locator('.sequence-heads')).toContainText(
      /-StreamThread-1-consumer.*Proxy \(127\.0\.0\.1:21531\)/,
    )
    const total = Number(await steps(page).getByRole('listitem').first().getAttribute('aria-setsize'))
    const isFilled = (list: Element): boolean => {
      const { top, bottom } = list.getBoundingClientRect()
      const rows = [...list.querySelectorAll('li')].map((row) => row.getBoundingClientRect())
      return rows[0]!.top <= top + 1 && rows.at(-1)!.bottom >= bottom - 1
    }
    for (let part = 0; part <= 20; part++) {
      await steps(page).evaluate((list, share) => list.scrollTo(0, share * list.scrollHeight), part / 20)
      await expect.poll(() => steps(page).evaluate(isFilled)).toBe(true)
      expect(await listFaults(page)).toEqual([])
    }
    await expect(steps(page).locator(`[aria-posinset="${total}"]`)).toBeInViewport({ ratio: 0.9 })
  })

test('the sequence of live traffic follows the newest step, until one is selected', async ({ page }) => {
  const tap = await LiveTap.start()
  try {
    await page.goto(tap.page)
    await page.getByRole('tab', { name: 'Sequence' }).click()
    await page.getByRole('button', { name: /^Folded:/ }).click()
    await page.getByRole('menuitem', { name: 'Unfold everything' }).click()
    tap.send(150)
    const last = steps(page).getByRole('listitem').last()
    const total = async (): Promise<number> => Number(await last.getAttribute('aria-setsize'))
    await expect.poll(total).toBeGreaterThanOrEqual(tap.exchanges)
    await expect(last).toBeInViewport()
    await last.click()
    const selected = await current(page).getAttribute('value')
    tap.send(100)
    await expect.poll(total).toBeGreaterThanOrEqual(tap.exchanges)
    await expect(current(page)).toHaveAttribute('value', selected!)
    await expect(current(page)).toBeInViewport()
  } finally {
    await tap.end()
  }
})
