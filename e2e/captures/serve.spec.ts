/** `wirescope serve FILE...`: the built CLI serves the site, and the page opens the files. */
import { rmSync, writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@playwright/test'
import { captureBytes, exchanges, frame, showExchanges, showFrame } from '../support/conversation.ts'
import { more } from '../support/editor.ts'
import { expectBytes, REPAIRED, pastedGrid } from '../support/paste.ts'
import { startCli, type RunningCli } from '../support/start-cli.ts'

const REQUEST = '0000000f 0012 0000 00000001 0005 68656c6c6f'

let cli: RunningCli
test.afterEach(() => cli.child.kill())

/** Writes the files, serves them, and returns the printed URL. */
async function serve(files: Readonly<Record<string, string | Buffer>>): Promise<string> {
  for (const [name, content] of Object.entries(files)) writeFileSync(test.info().outputPath(name), content)
  cli = await startCli(['serve', ...Object.keys(files)], { cwd: test.info().outputDir })
  return cli.url.href
}

test('a compressed capture opens, and its selection survives a reload and Back', async ({ page }) => {
  // It has a password, so the browser does not store it.
  await page.goto(await serve({ 'größe #1 & 100%.pcap.gz': gzipSync(captureBytes('sasl-authenticate.pcap')) }))
  await expect(page).toHaveTitle('größe #1 & 100%.pcap · Kafka data · Wirescope')
  await showExchanges(page)
  await exchanges(page).filter({ hasText: 'SaslHandshake' }).first().click()
  await expect(page).toHaveURL(/\/\?serve&exchange=\d+$/)
  await page.reload()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toContainText('SaslHandshake')
  await page
    .getByRole('banner')
    .getByRole('link', { name: /Wirescope/ })
    .click()
  await expect(exchanges(page)).toHaveCount(0)
  await page.goBack()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toContainText('SaslHandshake')
})

test('a hex dump is decoded at once, also after a reload', async ({ page }) => {
  await page.goto(await serve({ 'dump.txt': REPAIRED }))
  await expectBytes(pastedGrid(page, /ApiVersions/), REPAIRED)
  await expect(page).toHaveURL(/\/\?serve$/)
  await page.reload()
  await expectBytes(pastedGrid(page, /ApiVersions/), REPAIRED)
})

test('several files become one list', async ({ page }) => {
  await page.goto(await serve({ 'a.txt': REQUEST, 'b.bin': Buffer.from(REQUEST.replaceAll(' ', ''), 'hex') }))
  await expect(page).toHaveTitle('a.txt and 1 more · Kafka data · Wirescope')
  await showExchanges(page)
  await expect(exchanges(page)).toHaveText([/ApiVersions/, /ApiVersions/])
})

test('a wrong token and a deleted file are reported', async ({ page }) => {
  const url = await serve({ 'dump.txt': REQUEST })
  const alert = page.getByRole('main').getByRole('alert')
  await page.goto(`${url}x`)
  await expect(alert).toContainText('Open the full URL that wirescope serve printed')
  await page.goto(url)
  await expectBytes(pastedGrid(page, /ApiVersions/), REQUEST)
  rmSync(test.info().outputPath('dump.txt'))
  await page.reload()
  await expect(alert).toHaveText('dump.txt cannot be read: there is no such file.')
})

test('the finding of a served text is in the URL, and survives a reload', async ({ page }) => {
  // A Heartbeat v0 request, and GROUP_AUTHORIZATION_FAILED.
  const text = '0000001b 000c 0000 00000001 0004 64656d6f 0004 73686f70 00000001 0001 6d\n00000006 00000001 001e'
  await page.goto(await serve({ 'denied.txt': text }))
  await more(page, 'Open as a conversation')
  await page.getByRole('button', { name: 'Step through' }).click()
  await expect(page).toHaveURL(/\?serve&tab=overview&finding=[\w-]+$/)
  await page.reload()
  await expect(page.getByRole('region', { name: 'Step', exact: true })).toContainText('00 1e')
})
