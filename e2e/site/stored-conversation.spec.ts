/** What was pasted outlives going to another page, pasting something else, and loading the page again. */
import { expect, type Page } from '@playwright/test'
import { encodeFrame, incidentBytes } from '#sources'
import { startDrop } from '../support/conversation.ts'
import { expectStored } from '../support/stored-documents.ts'
import { BROKEN, expectBytes, items, REPAIRED, paste, pastedGrid } from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'

const METADATA = '00000014 0003 0001 00000007 0006 636c69656e74 00000000'
const EDITED = '00000015 0003 0001 00000007 0007 636c69656e7473 00000000'
const REQUEST = /^Bytes of Metadata v1 request/
const RESPONSE = /^Bytes of ApiVersions v5 response/

async function editClient(page: Page): Promise<void> {
  const row = page.locator('[data-path="header.clientId"]')
  await row.click()
  await row.getByRole('textbox').fill('clients')
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
}

test('frames, the chosen one and its edits are there again after a reload', async ({ page }) => {
  await paste(page, `${REPAIRED}\n${METADATA}`)
  await expect(items(page)).toHaveCount(2)
  await items(page).last().click()
  await editClient(page)
  await items(page).first().click()
  await expectBytes(pastedGrid(page, RESPONSE), REPAIRED)
  await expectStored(page, [/^Pasted bytes, ApiVersions v5 response and 1 more: .*00000014.*636c69656e7473/s])
  await page.reload()
  await expectBytes(pastedGrid(page, RESPONSE), REPAIRED)
  await items(page).last().click()
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
})

test('going back shows what was pasted before, and forward what came after', async ({ page }) => {
  await paste(page, METADATA)
  await editClient(page)
  await page.getByRole('button', { name: 'New', exact: true }).click()
  await page.getByRole('textbox', { name: 'Bytes in any form' }).fill(BROKEN)
  await expectBytes(pastedGrid(page, RESPONSE), BROKEN)
  await page.goBack()
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
  await page.goForward()
  await expectBytes(pastedGrid(page, RESPONSE), BROKEN)
  await expectStored(page, [/^Pasted bytes, ApiVersions/, /^Pasted bytes, Metadata/])
  await page.reload()
  await expectBytes(pastedGrid(page, RESPONSE), BROKEN)
  await page.goBack()
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
})

test('pasted bytes are among the recent documents, and open in another tab', async ({ page, context }) => {
  await paste(page, METADATA)
  await expectStored(page, [/^Pasted bytes/])
  const other = await context.newPage()
  await other.goto('')
  await other.getByRole('link', { name: /^Pasted bytes Metadata v1 request/ }).click()
  await expectBytes(pastedGrid(other, REQUEST), METADATA)
  await editClient(other)
  await page.reload()
  await expectBytes(pastedGrid(page, REQUEST), METADATA)
})

test('a file that is too large for a text is there again after a reload', async ({ page }) => {
  const frame = encodeFrame({
    side: 'request',
    apiKey: 3,
    version: 1,
    header: { clientId: 'c'.repeat(30_000) },
    body: { topics: [] },
  })
  await page.goto('')
  await page.getByLabel('A file with bytes').setInputFiles({
    name: 'frames.bin',
    mimeType: 'application/octet-stream',
    buffer: Buffer.concat(Array<Uint8Array>(40).fill(frame)),
  })
  await page.getByRole('tab', { name: 'Exchanges 40' }).click()
  await page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option').first().click()
  await expect(page.locator('.exchange-notes')).toContainText(/client "c{255}…"/)
  await page.getByRole('button', { name: 'Show the frames' }).click()
  await expectStored(page, [/^Pasted bytes, Metadata v1 request and 39 more/])
  await page.reload()
  await expect(items(page).first()).toHaveAttribute('aria-setsize', '40')
  await expect(pastedGrid(page, REQUEST)).toBeVisible()
})

test('a text with a password is not stored, and the page says so', async ({ page }) => {
  await paste(page, METADATA)
  await expectStored(page, [/^Pasted bytes/])
  // A SaslAuthenticate request with a user and a password.
  await paste(page, '00000024 0024 0000 00000007 0006 636c69656e74 00000010 00616c69636500736563726574313233')
  await expect(page.getByText('Not added to recent documents')).toBeVisible()
  await expectStored(page, [/^Pasted bytes, Metadata/])
})

freshTest.describe(() => {
  freshTest.use({ serviceWorkers: 'block' })

  freshTest('a capture that is named like a sample is restored too, and the page shows progress', async ({ page }) => {
    await page.goto('')
    await startDrop(page, 'rebalance.pcap', Buffer.from(incidentBytes('certificate-expired')))
    await expectStored(page, [/^rebalance\.pcap/])
    // The file is read by a worker, whose script is held back here.
    let release = (): void => undefined
    const released = new Promise<void>((resolve) => (release = resolve))
    await page.context().route(/worker[^/]*\.js$/, (route) => released.then(() => route.continue()))
    await page.reload({ waitUntil: 'commit' })
    const notice = () =>
      page.locator('main.conversation').evaluate((main) => getComputedStyle(main, '::before').content)
    await expect.poll(notice).toBe('"Loading…"')
    release()
    await expect(page.getByRole('button', { name: 'Step through' })).toBeVisible()
    expect(await notice()).toBe('none')
  })
})
