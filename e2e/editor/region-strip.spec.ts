/** The strip above a grid is its map: it shows which bytes are in view, and scrolls to others. */
import { expect, type Locator, type Page } from '@playwright/test'
import { encodeFrame, encodeRecords } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { grid, openApi } from '../support/editor.ts'

const strip = (page: Page): Locator => page.locator('[data-side=request] .strip-view')

/** The stretch of the strip that has a frame around it, in shares of the whole. */
async function framed(page: Page): Promise<{ from: number; to: number }> {
  const [whole, frame] = [await strip(page).boundingBox(), await strip(page).locator('.strip-frame').boundingBox()]
  const from = (frame!.x - whole!.x) / whole!.width
  return { from, to: from + frame!.width / whole!.width }
}

const scrolled = (page: Page): Promise<number> => grid(page, 'request').evaluate(({ scrollTop }) => scrollTop)

/** A Produce request with a value of `size` bytes. */
async function longRequest(size: number): Promise<Uint8Array> {
  const records = await encodeRecords([{ records: [{ key: null, value: new Uint8Array(size) }] }])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  return encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
}

async function openLong(page: Page, size = 1200): Promise<void> {
  await openApi(page, 'Produce', `?v=9${linkedRequest(await longRequest(size))}`)
  await expect(strip(page)).toBeVisible()
}

test('a frame of less than two screens has no strip, even if its grid scrolls', async ({ page }) => {
  await openApi(page, 'Produce', `?v=9${linkedRequest(await longRequest(390))}`)
  await grid(page, 'request').evaluate((element) => element.scrollTo(0, 50))
  expect(await scrolled(page)).toBe(50)
  await expect(strip(page)).toHaveCount(0)
})

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const)
  test(`the frame on the strip follows the grid, and the grid follows clicks and drags, at ${String(width)} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await openLong(page)
    expect((await framed(page)).from).toBe(0)
    await grid(page, 'request').evaluate((element) => element.scrollTo(0, element.scrollHeight))
    await expect.poll(async () => (await framed(page)).to).toBeCloseTo(1, 2)

    const { x, y, width: length, height: high } = (await strip(page).boundingBox())!
    const at = (share: number): readonly [number, number] => [x + share * length, y + high / 2]
    await page.mouse.click(...at(0.5))
    const { from, to } = await framed(page)
    expect(from).toBeLessThan(0.5)
    expect(to).toBeGreaterThan(0.5)
    // Whole rows.
    expect((await scrolled(page)) % (await page.locator('.byte-row').first().evaluate(rowHeight))).toBe(0)

    await page.mouse.move(...at(0.5))
    await page.mouse.down()
    const stops: number[] = []
    for (const share of [0.45, 0.4, 0.35, 0.3]) {
      await page.mouse.move(...at(share))
      stops.push(await scrolled(page))
    }
    await page.mouse.up()
    expect(stops).toEqual([...new Set(stops)].sort((a, b) => b - a))
    expect((await framed(page)).from).toBeCloseTo(from - 0.2, 1)
    // With the button released, moving the pointer does not scroll.
    await page.mouse.move(...at(0.9))
    expect(await scrolled(page)).toBe(stops.at(-1))
  })

/** Two lines of eight bytes are one element. */
const rowHeight = (element: Element): number => parseFloat(getComputedStyle(element).gridAutoRows)

test('a finger moves the view too', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ baseURL, hasTouch: true, viewport: { width: 390, height: 844 } })
  const page = await context.newPage()
  await openLong(page)
  const { x, y, width, height } = (await strip(page).boundingBox())!
  const touch = await context.newCDPSession(page)
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', share?: number) =>
    touch.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: share === undefined ? [] : [{ x: x + share * width, y: y + height / 2 }],
    })
  await send('touchStart', 0.3)
  await expect.poll(() => scrolled(page)).toBeGreaterThan(0)
  const before = await scrolled(page)
  await send('touchMove', 0.5)
  await send('touchMove', 0.7)
  await expect.poll(() => scrolled(page)).toBeGreaterThan(before + 100)
  await send('touchEnd')
  await context.close()
})

test('scrolling changes no element of the grid', async ({ page }) => {
  // Frames up to 512 bytes are drawn whole.
  await page.setViewportSize({ width: 1440, height: 420 })
  await openLong(page, 390)
  const changes = await grid(page, 'request').evaluate(async (element) => {
    const seen: MutationRecord[] = []
    const observer = new MutationObserver((records) => seen.push(...records))
    observer.observe(element, { subtree: true, childList: true, attributes: true, characterData: true })
    for (let top = 10; top < 150; top += 10) {
      element.scrollTop = top
      await new Promise(requestAnimationFrame)
    }
    return [...seen, ...observer.takeRecords()].length
  })
  expect(changes).toBe(0)
  expect((await framed(page)).from).toBeGreaterThan(0)
})
