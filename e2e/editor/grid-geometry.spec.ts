/** Hits and marks follow the digits as they are drawn. e2e/browsers/ checks the same in Firefox and WebKit. */
import { expect, test, type Route } from '@playwright/test'
import { clippedTextWidth, hasOldByteAbove, locateByte } from '../support/grid-geometry.ts'
import { largeRequestUrl } from '../support/link.ts'
import { grid } from '../support/editor.ts'

// A zoom that gives rows a fractional height, and scrollbars that take room.
test.use({
  launchOptions: [
    ({ launchOptions }, use) =>
      use({
        ...launchOptions,
        args: [...(launchOptions.args ?? []), '--force-device-scale-factor=1.33'],
        ignoreDefaultArgs: ['--hide-scrollbars'],
      }),
    { scope: 'worker' },
  ],
})

test('the clicked byte changes, far down a zoomed grid, after a font swap, a change of tab and resizing', async ({
  page,
}) => {
  const fonts: Route[] = []
  await page.route('**/*.woff2', (route) => void fonts.push(route))
  await page.goto(largeRequestUrl(), { waitUntil: 'commit' })
  await expect(grid(page, 'request')).toContainText('aaaaaaaa')
  const rearrangements = [
    () => expect.poll(() => fonts.length).toBe(2),
    () => Promise.all([...fonts.map((route) => route.continue()), page.evaluate(() => document.fonts.ready)]),
    () => page.getByRole('tab', { name: 'Both' }).click(),
    () => page.setViewportSize({ width: 390, height: 844 }),
  ]
  for (const [i, rearrange] of rearrangements.entries()) {
    await rearrange()
    const rowIndex = 0x1800 + 0x100 * i
    const locate = () => page.evaluate(locateByte, rowIndex * 16 + 15)
    await expect.poll(locate).not.toBeNull()
    const row = grid(page, 'request').locator(`[aria-rowindex="${rowIndex + 1}"]`)
    const run = row.locator('.run').last()
    await run.click({ position: { x: (await run.boundingBox())!.width - 10, y: 10 } })
    await page.keyboard.type('41')
    await expect(row.locator('.ascii')).toHaveText(['aaaaaaaa', 'aaaaaaaA'])
    await expect.poll(async () => page.evaluate(hasOldByteAbove, await locate())).toBe(true)
    expect(await page.evaluate(clippedTextWidth)).toBe(0)
  }
})
