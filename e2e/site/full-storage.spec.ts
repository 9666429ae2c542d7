/** What gives way when the browser's storage is full or time passes, and what a file of the same name inherits. */
import { expect, type Page } from '@playwright/test'
import { encodeRecords } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { startDrop } from '../support/conversation.ts'
import { openApi, type } from '../support/editor.ts'
import { box, BROKEN, fixButton, paste, REPAIRED } from '../support/paste.ts'
import { freshTest } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

const SEGMENT = '00000000000000000000.log'
const DAY_MS = 24 * 60 * 60 * 1000

async function createSegment(size: number) {
  const bytes = await encodeRecords([{ records: [{ key: null, value: new Uint8Array(size).fill(0x2a) }] }])
  return { name: SEGMENT, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) }
}

async function openSegment(page: Page, size: number): Promise<void> {
  await page.goto('')
  await page.goto('decode/')
  await expect(box(page)).toBeFocused()
  await chooseFiles(page.locator('.paste-foot input'), await createSegment(size))
  await expect(page.getByRole('button', { name: 'Close the file' })).toBeVisible()
}

/** Chromium remembers the room that it has found, so this comes before the first write. */
async function setQuota(page: Page, quotaSize: number): Promise<void> {
  await page.goto('robots.txt')
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, quotaSize })
}

/** Without a profile on disk, Chromium counts a file twice against the quota once its memory of the room has faded. */
const profileTest = freshTest.extend({
  async context({ playwright, launchOptions, baseURL, serviceWorkers, viewport }, use) {
    const options = { ...launchOptions, baseURL, serviceWorkers, viewport }
    const context = await playwright.chromium.launchPersistentContext('', options)
    await use(context)
    await context.close()
  },
})

profileTest(
  'a file that cannot fit deletes nothing, one that can evicts a copy, and edits never expire',
  async ({ page }) => {
    const pastes = [/^Pasted bytes/, /^Pasted bytes/]
    await setQuota(page, 3_000_000)
    await paste(page, BROKEN)
    await fixButton(page).click()
    await expectStored(page, [/0000001300000001000002/])
    await paste(page, REPAIRED)
    await expectStored(page, pastes)
    // `expectStored` would read the file, and Chromium then keeps its room.
    const measureUsage = () => page.evaluate(async () => (await navigator.storage.estimate()).usage ?? NaN)
    const listed = page.getByRole('region', { name: 'Recent documents' }).getByRole('link')
    await openSegment(page, 1_900_000)
    await expect.poll(measureUsage).toBeGreaterThan(1_900_000)
    await openSegment(page, 6_000_000)
    await expect(page.getByText('Not stored: this browser’s storage has no room for it.')).toBeVisible()
    await page.goto('')
    await expect(listed).toHaveText([/^0+\.log.*1,900,/, ...pastes])
    await openSegment(page, 1_500_000)
    await expect.poll(measureUsage).toBeLessThan(1_900_000)
    await expectStored(page, [/^0+\.log/, ...pastes])
    await page.clock.setSystemTime(Date.now() + 90 * DAY_MS)
    await page.goto('')
    await expect(listed).toHaveText([/response, edited/])
    await listed.click()
    await expect(box(page)).toHaveValue(REPAIRED)
  },
)

freshTest('a document that cannot be stored says so, and how to keep it', async ({ page }) => {
  await setQuota(page, 1)
  await paste(page, BROKEN)
  await expect(page.getByText(/^Not stored: .* To keep it, copy the text/)).toBeVisible()
  await page.setViewportSize({ width: 1280, height: 585 })
  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'a')
  await expect(page.getByText(/^Not stored: .* To keep your edits/)).toBeInViewport()
  await expect(page.getByRole('link', { name: 'Make room in Recent documents' })).toBeInViewport()
})

freshTest('a filter survives a reload, but does not pass to another file of the same name', async ({ page }) => {
  const filter = page.locator('.list-head input')
  await openSegment(page, 10)
  await filter.fill('offset:40..60')
  await expect(page).toHaveURL(/filter=/)
  await expectStored(page, [/^0+\.log/])
  await page.reload()
  await expect(filter).toHaveValue('offset:40..60')
  await startDrop(page, SEGMENT, (await createSegment(20)).buffer)
  await expect(filter).toHaveValue('')
  await expect(page).not.toHaveURL(/filter=/)
})
