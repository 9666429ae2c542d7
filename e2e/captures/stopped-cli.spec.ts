/** A page of the CLI shows and saves its frames after the CLI has stopped. Routing would turn off the cache that this needs. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, test, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { startScriptedBroker } from '#sources'
import { listFolder } from '../../cli/process/folders.ts'
import { captureBytes, drop, exchanges, frame, showExchanges, showFrame } from '../support/conversation.ts'
import { startCli, type RunningCli } from '../support/start-cli.ts'

let cli: RunningCli
test.afterEach(() => cli.child.kill())

/** Opens the CLI's page, and waits until it has the assets. Returns a list that collects those that fail later. */
async function open(page: Page, args: readonly string[]): Promise<string[]> {
  const home = test.info().outputPath()
  cli = await startCli(args, { env: { ...process.env, HOME: home, XDG_STATE_HOME: home } })
  const missing = new Set(listFolder('lib/site/assets'))
  const failed: string[] = []
  page.on('requestfinished', (request) => missing.delete(request.url().split('/').at(-1)!))
  page.on('requestfailed', (request) => request.url().includes('/assets/') && failed.push(request.url()))
  await page.goto(cli.url.href)
  await expect.poll(() => [...missing]).toEqual([])
  return failed
}

async function stop(signal: NodeJS.Signals = 'SIGINT'): Promise<void> {
  cli.child.stdout.resume()
  cli.child.kill(signal)
  await once(cli.child, 'exit')
}

async function save(page: Page, menu = 'Save exchanges', item = 'Capture'): Promise<Buffer> {
  await page.getByRole('button', { name: menu }).click()
  await expect(page.getByRole('menu')).toHaveCSS('border-top-style', 'solid')
  const download = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: item }).first().click()
  return readFileSync(await (await download).path())
}

async function showSequence(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Sequence' }).click()
  await expect(page.locator('.sequence-legend')).toHaveCSS('display', 'flex')
}

const recordsTab = (page: Page) => page.getByRole('tab', { name: 'Records' })

for (const signal of sweep(['SIGINT', 'SIGKILL'] as const))
  test(`after ${signal}, the frames of a tap are shown and saved, and the file opens`, async ({ page }) => {
    const failed = await open(page, ['tap', '--example'])
    await expect(recordsTab(page)).toBeVisible()
    await stop(signal)
    await expect(page.getByRole('button', { name: 'Reconnect' })).toBeVisible()
    const count = await page.getByRole('tab', { name: 'Exchanges' }).textContent()
    await showSequence(page)
    await showExchanges(page)
    await exchanges(page).last().click()
    await page.getByRole('button', { name: 'Open in editor' }).click()
    await expect(page).toHaveURL(/\/api\//)
    await page.goBack()
    const file = await save(page)
    // This starts two new workers.
    await drop(page, 'saved.pcapng.gz', gzipSync(file))
    await expect(page).toHaveTitle(/^saved\.pcapng/)
    await expect(page.getByRole('tab', { name: 'Exchanges' })).toHaveText(count!)
    expect(failed).toEqual([])
  })

test('the tabs and Save also work in a browser without a cache', async ({ page }) => {
  await page.route('**/never', (route) => route.abort())
  await open(page, ['tap', '--example'])
  await expect(recordsTab(page)).toBeVisible()
  await expect(page.locator('link[rel=stylesheet][href*=sequence-tab]')).toBeAttached()
  await page.evaluate(() =>
    Promise.all(
      [...document.querySelectorAll<HTMLLinkElement>('link[rel=modulepreload]')].map(({ href }) =>
        import(href).then(() => href),
      ),
    ),
  )
  await stop()
  await showSequence(page)
  expect(String(await save(page, 'Save exchanges', 'JSON Lines'))).toContain('ApiVersions')
})

test('the compressed records of a served capture are shown and exported', async ({ page }) => {
  const file = test.info().outputPath('codecs.pcap')
  writeFileSync(file, captureBytes('kcat-produce-codecs.pcap'))
  const failed = await open(page, ['serve', file])
  await expect(recordsTab(page)).toBeVisible()
  await stop()
  await recordsTab(page).click()
  await page.locator('.records').getByRole('row', { name: 'zstd' }).first().click()
  await expect(frame(page, 'Request').getByRole('treeitem', { selected: true })).toBeVisible()
  expect(String(await save(page, 'Export records', 'JSON Lines'))).toContain('"value"')
  await page.getByRole('button', { name: 'Schemas' }).click()
  await expect(page.getByRole('dialog')).toBeVisible()
  expect(failed).toEqual([])
})

test('the conversation of Send is shown and saved', async ({ page }) => {
  const broker = await startScriptedBroker()
  const failed = await open(page, ['serve', '--broker', broker.address])
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Broker' })).toContainText('responded in')
  await page.getByRole('link', { name: 'Conversation' }).click()
  await expect(exchanges(page)).toHaveCount(1)
  await stop()
  await broker.close()
  await exchanges(page).click()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toContainText('ApiVersions')
  expect(String(await save(page, 'Save exchanges', 'JSON Lines')).match(/\n/g)).toHaveLength(2)
  expect(failed).toEqual([])
})
