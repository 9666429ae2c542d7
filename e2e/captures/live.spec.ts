/** The page of live traffic: rows appear, pause, filter, open, clear; the tap ends and comes back; the secret stays secret. */
import { expect, test, type Page } from '@playwright/test'
import { findings } from '../support/axe.ts'
import { exchanges, frame, selected, showExchanges, showFrame } from '../support/conversation.ts'
import { LiveTap } from '../support/live-tap.ts'

let tap: LiveTap

test.beforeEach(async () => {
  tap = await LiveTap.start()
})
test.afterEach(() => tap.end())

async function openList(page: Page): Promise<void> {
  await page.goto(tap.page)
  await showExchanges(page)
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
const all = (page: Page, count: number) => button(page, `All ${String(count)}`)
/** All that was sent is in the list. */
const expectAll = (page: Page): Promise<void> => expect(all(page, tap.exchanges)).toBeVisible()
const isAtEnd = (page: Page): Promise<boolean> =>
  page
    .getByRole('listbox', { name: 'Exchanges' })
    .evaluate(({ scrollTop, clientHeight, scrollHeight }) => scrollTop + clientHeight >= scrollHeight - 1)

test('frames appear as they come, and the list follows the newest until somebody scrolls away', async ({ page }) => {
  await openList(page)
  await expect(page.getByRole('heading', { name: 'Waiting for the first frame' })).toBeVisible()
  tap.send(2)
  await expect(exchanges(page)).toHaveCount(1)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(tap.address)
  tap.send(100)
  await expectAll(page)
  await expect.poll(() => isAtEnd(page)).toBe(true)
  await page.getByRole('listbox', { name: 'Exchanges' }).hover()
  await page.mouse.wheel(0, -300)
  await expect.poll(() => isAtEnd(page)).toBe(false)
  const first = await exchanges(page).first().textContent()
  tap.send(100)
  await button(page, /^\d+ new$/).click()
  await expect.poll(() => isAtEnd(page)).toBe(true)
  await expect(exchanges(page).first()).not.toHaveText(first!)
  await expect(button(page, /^\d+ new$/)).toBeHidden()
})

test('a pause stops the list and not the traffic', async ({ page }) => {
  await openList(page)
  tap.send(20)
  await expectAll(page)
  const before = tap.exchanges
  await page.keyboard.press('p')
  await expect(button(page, 'Resume')).toBeVisible()
  tap.send(20)
  await expect(button(page, `${String(tap.exchanges - before)} new`)).toBeVisible()
  await expect(all(page, before)).toBeVisible()
  await page.keyboard.press('p')
  await expectAll(page)
  await button(page, 'Pause').click()
  await expect(button(page, 'Resume')).toBeVisible()
  tap.send(20)
  await button(page, /^\d+ new$/).click()
  await expect(button(page, 'Pause')).toBeVisible()
  await expectAll(page)
  await expect.poll(() => isAtEnd(page)).toBe(true)
})

test('an exchange opens and stays in view while others come, and gets its response', async ({ page }) => {
  await openList(page)
  // The last request has no response yet.
  tap.send(3)
  await exchanges(page).last().click()
  await expect(frame(page, 'Request')).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Response' })).toBeHidden()
  tap.send(150)
  await showFrame(page, 'Response')
  await expect(frame(page, 'Response')).toBeVisible()
  await expect(selected(page)).toBeInViewport()
  await page.keyboard.press('j')
  await expect(selected(page)).toBeInViewport()
})

test('a filter shows what matches, also of what comes later', async ({ page }) => {
  await page.goto(tap.page)
  tap.send(tap.length)
  await expect(page.getByRole('rowheader', { name: 'rdkafka' })).toBeVisible()
  await button(page, /^With records \d/).click()
  await expect(exchanges(page)).toHaveCount(7)
  tap.send(tap.length)
  await expect(exchanges(page)).toHaveCount(14)
  await expect(page).toHaveURL(`${tap.origin}?live&filter=records`)
})

test('clear forgets all frames, here and in the tap', async ({ page }) => {
  await openList(page)
  tap.send(30)
  await expectAll(page)
  await button(page, 'Clear').click()
  await expect(all(page, 0)).toBeVisible()
  await expect(exchanges(page)).toHaveCount(0)
  tap.send(6)
  await expect(all(page, 0)).toBeHidden()
  const rows = await exchanges(page).count()
  await page.reload()
  await expect(exchanges(page)).toHaveCount(rows)
})

test('when the tap ends, all that came stays, and one button connects again', async ({ page }) => {
  await openList(page)
  tap.send(20)
  await expectAll(page)
  tap.remark('12 frames are missing here')
  await expect(page.getByText('12 frames are missing here')).toBeVisible()
  await tap.end()
  await expect(page.getByText('The tap has ended')).toBeVisible()
  await exchanges(page).first().click()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toBeVisible()
  await button(page, 'Reconnect').click()
  await expect(page.getByText('The tap still does not respond')).toBeVisible()
  await tap.listen()
  await button(page, 'Reconnect').click()
  await expect(button(page, 'Pause')).toBeVisible()
  await expect(page.getByText('The tap has ended')).toBeHidden()
  const before = await button(page, /^All \d/).textContent()
  tap.send(20)
  await expect(button(page, /^All \d/)).not.toHaveText(before!)
})

test('the secret leaves the URL at once, and without it there are no frames', async ({ page, browser }) => {
  await openList(page)
  tap.send(2)
  await expect(exchanges(page)).toHaveCount(1)
  await expect(page).toHaveURL(`${tap.origin}?live&tab=exchanges`)
  await exchanges(page).first().click()
  await button(page, 'Open in editor').click()
  await expect(page.getByRole('heading', { level: 1 })).not.toHaveText(tap.address)
  expect(page.url()).not.toContain(tap.secret)
  await page.goBack()
  await expect(exchanges(page)).toHaveCount(1)

  const other = await browser.newPage()
  await other.goto(`${tap.origin}?live`)
  await expect(other.getByRole('heading', { level: 1 })).toHaveText('The secret is missing or wrong')
  await openList(other)
  await expect(exchanges(other)).toHaveCount(1)
  await other.close()
})

test('a site without a tap says so', async ({ page }) => {
  await page.goto('?live')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('No tap is running here')
})

test('works on a phone, and is accessible in each state', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 })
  await openList(page)
  await expect(page.getByRole('heading', { name: 'Waiting for the first frame' })).toBeInViewport()
  expect(await findings(page)).toEqual([])
  tap.send(60)
  await expect(exchanges(page).last()).toBeInViewport()
  expect(await findings(page)).toEqual([])
  await exchanges(page).last().click()
  await expect(button(page, 'Back to the list')).toBeInViewport()
  await button(page, 'Back to the list').click()
  await tap.end()
  await expect(button(page, 'Reconnect')).toBeInViewport()
  expect(await findings(page)).toEqual([])
})
