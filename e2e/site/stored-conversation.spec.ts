/** What was pasted outlives going to another page, pasting something else, and loading the page again. */
import { expect, type Page } from '@playwright/test'
import { encodeFrame, incidentBytes } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { startDrop } from '../support/conversation.ts'
import { expectStored } from '../support/stored-documents.ts'
import { box, BROKEN, expectBytes, items, REPAIRED, paste, pastedGrid, pressPaste } from '../support/paste.ts'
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
  await expectStored(page, [/^Pasted bytes, ApiVersions v5 response and 1 more: .*00000014.*636c69656e7473/s])
  await expect.poll(() => page.evaluate((): unknown => history.state)).toMatchObject({ view: { selected: 1 } })
  await items(page).first().click()
  await expectBytes(pastedGrid(page, RESPONSE), REPAIRED)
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
  await expectStored(page, [/636c69656e7473/])
  await page.reload()
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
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
  await chooseFiles(page.getByLabel('A file with bytes'), {
    name: 'frames.bin',
    mimeType: 'application/octet-stream',
    buffer: Buffer.concat(Array<Uint8Array>(40).fill(frame)),
  })
  await page.getByRole('tab', { name: 'Exchanges 40' }).click()
  await page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option').first().click()
  await expect(page.locator('.exchange-details')).toContainText(/client "c{255}…"/)
  await page.getByRole('button', { name: 'Show the frames' }).click()
  await expectStored(page, [/^Pasted bytes, Metadata v1 request and 39 more/])
  await page.reload()
  await expect(items(page).first()).toHaveAttribute('aria-setsize', '40')
  await expect(pastedGrid(page, REQUEST)).toBeVisible()
})

test('a pasted conversation stores Read as, and its undo leaves the text and other frames alone', async ({ page }) => {
  const join = (correlationId: number): string => {
    const body = { protocolType: 'own', protocols: [{ name: 'first', metadata: Uint8Array.of(0, 0, 48, 57) }] }
    return Buffer.from(
      encodeFrame({ side: 'request', apiKey: 11, version: 5, header: { correlationId }, body }),
    ).toString('hex')
  }
  const exchanges = page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option')
  const metadata = page.locator('[data-path="body.Protocols[0].Metadata"]')
  const undo = page.getByRole('button', { name: 'Undo', exact: true })
  await paste(page, join(1))
  await box(page).fill(`${join(1)}\n${join(2)}`)
  await page.getByRole('button', { name: 'Open as a conversation' }).click()
  await page.getByRole('tab', { name: /^Exchanges/ }).click()
  await exchanges.last().click()
  await expect(undo).toBeDisabled()
  await metadata.click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Read as' }).click()
  await page
    .getByRole('menuitemradio', { name: /int32|integer/i })
    .first()
    .click()
  await expect(page.getByRole('tree')).toContainText('12345')
  await expect(undo).toBeEnabled()
  await exchanges.first().click()
  await expect(undo).toBeDisabled()
  await exchanges.last().click()
  await expect(page.getByRole('tree')).toContainText('12345')
  await page.getByRole('button', { name: 'Show the text' }).click()
  await items(page).last().click()
  await expect(page.getByRole('tree')).toContainText('12345')
  await page.goBack()
  await expectStored(page, [/^Pasted bytes, JoinGroup v5 request and 1 more: .*Metadata/s])
  await page.reload()
  await expect(page.getByRole('tree')).toContainText('12345')
})

/** A SaslAuthenticate request with the password `secret123`. */
const LOGIN = '00000024 0024 0000 00000007 0006 636c69656e74 00000010 00616c69636500736563726574313233'

test('a login is stored masked, the page says so, and its link leaves the address bar', async ({ page }) => {
  await page.goto(`decode/#hex=${LOGIN.replaceAll(' ', '')}`)
  await expect(page.getByText('Recent documents has only the bytes, with secrets masked.')).toBeVisible()
  await expect(page).toHaveURL(/decode\/$/)
  await expectStored(page, [/^Pasted bytes, SaslAuthenticate(?!.*73 ?65 ?63 ?72)/s])
  await page.reload()
  await expect(page.getByText(/^Asterisks stand in place of a password/)).toBeVisible()
})

test('Show secrets ends with its document', async ({ page }) => {
  await paste(page, LOGIN)
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await pressPaste(page, LOGIN.replace('00000007', '00000008'))
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await page.getByRole('button', { name: 'New', exact: true }).click()
  await box(page).fill(LOGIN)
  await expect(box(page)).toHaveValue(/ 00616c69636500\*{18}$/)
})

test('pasted words outlast a reload, and are stored only from Keep the text', async ({ page, context }) => {
  const text = `KAFKA_PW=thistle\n${METADATA}`
  await paste(page, text)
  await editClient(page)
  await expectStored(page, [/^Pasted bytes, Metadata(?!.*thistle).*636c69656e7473/s])
  await page.reload()
  await expect(box(page)).toHaveValue(/^KAFKA_PW=thistle/)
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
  const other = await context.newPage()
  await other.goto('')
  await other.getByRole('link', { name: /^Pasted bytes.*client_id "clients"/ }).click()
  await expectBytes(pastedGrid(other, REQUEST), EDITED)
  await expect(box(other)).toHaveValue(/^[\da-f ]+$/)
  await page.getByRole('button', { name: 'Keep the text' }).click()
  await expectStored(page, [/thistle/])
})

test('a paste over an edited one leaves that among the recent documents, and Undo returns to it', async ({ page }) => {
  await paste(page, METADATA)
  await editClient(page)
  await box(page).selectText()
  await pressPaste(page, REPAIRED)
  await expectStored(page, [/^Pasted bytes, ApiVersions/, /^Pasted bytes, Metadata.*636c69656e7473/s])
  await page.keyboard.press('ControlOrMeta+z')
  await expectBytes(pastedGrid(page, REQUEST), EDITED)
  await expectStored(page, [/^Pasted bytes, Metadata.*636c69656e7473/s])
})

test('of text files, only the frames are stored', async ({ page }) => {
  await page.goto('decode/')
  const buffer = Buffer.from(`KAFKA_PW=thistle\n${METADATA}\n`)
  await chooseFiles(
    page.locator('.paste-foot input'),
    ['a.txt', 'b.txt'].map((name) => ({ name, mimeType: 'text/plain', buffer })),
  )
  await expect(page.getByText('Recent documents has only the bytes.')).toBeVisible()
  await expectStored(page, [/^a\.txt(?!.*thistle).*636c69656e74/s])
  await page.getByRole('button', { name: 'Keep the text' }).click()
  await expectStored(page, [/thistle/])
})

test('in another tab, the URL of a capture offers its stored file, and keeps the filter', async ({ page, context }) => {
  await page.goto('')
  await startDrop(page, 'mine.pcap', Buffer.from(incidentBytes('certificate-expired')))
  await expectStored(page, [/^mine\.pcap/])
  const other = await context.newPage()
  await other.goto('./?capture=mine.pcap&filter=Fetch')
  await other.getByRole('link', { name: /^mine\.pcap/ }).click()
  await expect(other.getByRole('searchbox', { name: 'Filter exchanges' })).toHaveValue('Fetch')
})

freshTest.describe(() => {
  freshTest.use({ serviceWorkers: 'block' })

  freshTest('a capture that is named like a sample is restored too, and the page shows progress', async ({ page }) => {
    await page.goto('')
    await startDrop(page, 'rebalance.pcap', Buffer.from(incidentBytes('certificate-expired')))
    await expectStored(page, [/^rebalance\.pcap/])
    // The file is read by a worker, whose script is held back here.
    const { promise: released, resolve: release }: PromiseWithResolvers<void> = Promise.withResolvers()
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
