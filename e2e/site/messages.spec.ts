import { expect, test, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { openApi, row } from '../support/editor.ts'

/** The message that is shown to everybody. */
const message = (page: Page): Locator => page.locator('.message')

async function dropFile(page: Page, name: string, size: number, end = ''): Promise<void> {
  await page.evaluate(
    ([name, size, end]) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([new Uint8Array(size), end], name))
      document.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    },
    [name, size, end] as const,
  )
}

/** Whether two elements share any part of the window. */
async function overlap(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [await one.boundingBox(), await other.boundingBox()]
  if (!a || !b) throw new Error('Both have to be in the window')
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

for (const width of sweep([390, 1100, 1440]))
  test(`at ${width} px what was copied is said to everybody, beside what one works with, and goes`, async ({
    page,
    context,
  }) => {
    await page.clock.install()
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.setViewportSize({ width, height: 844 })
    await openApi(page, 'OffsetDelete')
    await row(page, 'request', 'body.GroupId').click()
    await page.getByRole('button', { name: width < 640 ? 'Encoding' : 'More details' }).click()
    await page.getByRole('button', { name: 'Copy the path' }).click()
    await expect(message(page)).toHaveText(/path is copied/)
    expect(await overlap(message(page), page.getByRole('complementary', { name: /selected/i }))).toBe(false)
    expect(await overlap(message(page), page.locator(':focus'))).toBe(false)
    await message(page).hover()
    await page.clock.runFor(60_000)
    await expect(message(page)).toBeVisible()
    await page.mouse.move(width / 2, 400)
    await page.clock.runFor(60_000)
    await expect(message(page)).toHaveCount(0)
  })

test('a file that is too large is refused aloud, until the message is closed', async ({ page }) => {
  await page.clock.install()
  await openApi(page, 'OffsetDelete')
  await dropFile(page, 'segment.log', 65 << 20)
  await expect(message(page)).toContainText('segment.log is larger than 64 MiB')
  await page.clock.runFor(600_000)
  await expect(message(page)).toBeVisible()
  await message(page).getByRole('button', { name: 'Close' }).click()
  await expect(message(page)).toHaveCount(0)
})

test('a log is not too large for the zeros before it', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await dropFile(page, 'rotated.log', 65 << 20, 'DEBUG sent 0000000f0012000000000004000568656c6c6f\n')
  await expect(page.getByText('68,157,440 zero bytes around the text')).toBeVisible()
})

test('a request that does not decode says why it has no Kafka JSON', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  // The client id claims more bytes than there are.
  await openApi(page, 'OffsetDelete', '?v=0#1.AAAA__9jYGBgEGBgYJBi0GeAAU4ARkhIgg')
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.getByRole('menuitem', { name: 'Kafka JSON' }).click()
  await expect(message(page)).toContainText('The request does not decode to its end, so it has no Kafka JSON')
})
