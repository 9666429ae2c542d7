/** The page of a capture: dropped, filtered, read, saved, cancelled; by keyboard alone, and on a phone. */
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { FrameList, readConversation } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import {
  captureBytes,
  drop,
  exchanges,
  frame,
  selected,
  showExchanges,
  showFrame,
  startDrop,
} from '../support/conversation.ts'
import { expectStored } from '../support/stored-documents.ts'
import { freshTest, test } from '../support/shared-tab.ts'

const filter = 'Filter exchanges'

test(
  'a dropped capture shows who spoke to whom, and the bytes of the selected exchange',
  { tag: '@quick' },
  async ({ page }) => {
    await page.goto('')
    await drop(page, 'kcat-group-sll.pcap')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('kcat-group-sll.pcap')
    await expect(page.getByRole('button', { name: 'All 38' })).toHaveAttribute('aria-pressed', 'true')
    const list = page.getByRole('listbox', { name: 'Exchanges' })
    await expect(list).toContainText(/Rebalance of shop, 3\.0 s/)
    await expect(list).toContainText('rdkafka closed connection')
    await exchanges(page).filter({ hasText: 'JoinGroup' }).click()
    await showFrame(page, 'Request')
    await expect(frame(page, 'Request')).toContainText('JoinGroup v5')
    await showFrame(page, 'Response')
    await expect(frame(page, 'Response').locator('[data-path="body.GenerationId"]')).toBeVisible()
    await expect(page.getByRole('region', { name: 'Selected exchange' })).toContainText('latency 3.0 s')
  },
)

test('the filter applies as one types, and the URL has it and the selection', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kcat-group-sll.pcap')
  const list = page.getByRole('listbox', { name: 'Exchanges' })
  const listBox = await list.boundingBox()
  await page.getByRole('searchbox', { name: filter }).pressSequentially('Fetch topic:orders')
  await expect(page.getByText(/^\d+ exchanges$/)).toBeVisible()
  expect(await list.boundingBox()).toEqual(listBox)
  await expect(exchanges(page).filter({ hasNotText: 'Fetch' })).toHaveCount(0)
  await exchanges(page).first().click()
  await expect(page).toHaveURL(/capture=kcat-group-sll\.pcap&filter=Fetch\+topic%3Aorders&exchange=\d+/)
  const url = page.url()
  // The browser keeps small files for a reload.
  await expectStored(page, [/^kcat-group-sll\.pcap/])
  await page.reload()
  await expect(selected(page)).toContainText('Fetch')
  await page.getByRole('searchbox', { name: filter }).fill('colour:red')
  await expect(page.getByText(/There is no filter "colour:"/)).toBeVisible()
  await expect(page.getByRole('button', { name: /^Errors/ })).toHaveCount(0)
  await page.getByRole('searchbox', { name: filter }).fill('error')
  await expect(exchanges(page)).toHaveCount(5)
  await expect(exchanges(page).first()).toContainText('UNSUPPORTED_VERSION (routine)')

  // Elsewhere the file has to be chosen again. Then all is as the URL says.
  await page.goto('about:blank')
  await page.goto(url)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Open kcat-group-sll.pcap to continue')
  await chooseFiles(page.getByLabel('The file of this link'), {
    ...{ name: 'kcat-group-sll.pcap', mimeType: '', buffer: captureBytes('kcat-group-sll.pcap') },
  })
  await expect(selected(page)).toContainText('Fetch')
  await expect(page.getByRole('searchbox', { name: filter })).toHaveValue('Fetch topic:orders')
  await page.goto('about:blank')
  await page.goto(url)
  await drop(page, 'kcat-group-sll.pcap')
  await expect(selected(page)).toContainText('Fetch')
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toContainText('Fetch')
})

test('a capture is stored even if it is read before its page has loaded', async ({ page }) => {
  await page.route('**/conversation-page-*.js', async (route) => {
    await page.waitForTimeout(1000)
    await route.continue()
  })
  await page.goto('')
  await drop(page, 'kcat-group-sll.pcap')
  await expectStored(page, [/^kcat-group-sll\.pcap/])
})

test('exchanges can be saved as a capture, as JSON Lines, and as raw frames', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kcat-group-sll.pcap')
  await page.getByRole('button', { name: /^With records \d/ }).click()
  await expect(exchanges(page)).toHaveCount(7)
  const read = async (item: string): Promise<Buffer> => {
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save exchanges' }).click()
    await page.getByRole('menuitem', { name: item }).first().click()
    return readFileSync(await (await download).path())
  }
  const list = new FrameList()
  const capture = new Uint8Array(await read('Capture'))
  await readConversation({ name: 'saved.pcapng', chunks: one(capture) }, list)
  expect(list.length).toBe(14)
  const lines = (await read('JSON Lines')).toString().trim().split('\n')
  expect(
    lines
      .map((line) => (JSON.parse(line) as { apiName: string }).apiName)
      .sort()
      .join(),
  ).toMatch(/^(Fetch,)+(Produce,?)+$/)
  const raw = await read('Raw frames')
  let frames = 0
  for (let at = 0; at < raw.length; at += 4 + raw.readInt32BE(at)) frames++
  expect(frames).toBe(14)
})

test('reading can be cancelled, and what was read can be used', async ({ page }) => {
  await page.goto('')
  // Some gigabytes: the same bytes again and again.
  const bytes = captureBytes('java-client.pcap')
  await drop(page, 'java-client.pcap', bytes, Math.ceil(3e9 / bytes.length))
  await expect(page.getByRole('progressbar', { name: 'Reading the file' })).toBeVisible()
  await exchanges(page).first().click()
  await expect(frame(page, 'Response')).toContainText('ApiVersions')
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByText(/^Stopped after/)).toBeVisible()
  await expect(page.getByRole('progressbar')).toHaveCount(0)
  await expect(frame(page, 'Response')).toContainText('ApiVersions')
})

test('compressed and empty files are accepted too, or the page says what is wrong', async ({ page }) => {
  await page.goto('')
  const gzipped = gzipSync(captureBytes('kcat-group-sll.pcap'))
  await drop(page, 'trace.pcap.gz', gzipped.subarray(0, gzipped.length - 500))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('trace.pcap')
  await expect(
    page.getByText(`trace.pcap.gz: The gzip data is truncated at byte ${gzipped.length - 500}.`),
  ).toBeVisible()
  await page.getByRole('button', { name: 'Close the file' }).click()
  await chooseFiles(page.getByLabel('A file with bytes'), {
    name: 'nothing.pcap',
    mimeType: '',
    buffer: Buffer.alloc(0),
  })
  await expect(page.getByText('nothing.pcap is empty.')).toBeVisible()
})

test('everything can be done by keyboard', async ({ page }) => {
  await page.goto('')
  await drop(page, 'kcat-group-sll.pcap')
  await page.keyboard.press('f')
  await page.keyboard.type('Produce')
  await expect(exchanges(page)).toHaveCount(4)
  await page.keyboard.press('Enter')
  await page.keyboard.press('ArrowDown')
  await expect(selected(page)).toHaveAttribute('aria-posinset', '1')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('j')
  await expect(selected(page)).toHaveAttribute('aria-posinset', '3')
  await page.keyboard.press('k')
  await page.keyboard.press('End')
  await expect(selected(page)).toHaveAttribute('aria-posinset', '4')
  await expect(frame(page, 'Request')).toContainText('Produce v7')
  await page.keyboard.press('f')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'All 38' })).toHaveAttribute('aria-pressed', 'true')
  // The exchange stays selected and in view.
  await expect(selected(page)).toBeInViewport()
})

test('the front page opens each sample in one click', async ({ page }) => {
  for (const [title, finding] of sweep([
    ['A first record', 'web-shop'],
    ['A rebalance', 'shipping-2'],
    ['Where are the records?', 'open transaction'],
  ] as const)) {
    await page.goto('')
    await page.getByRole('link', { name: title }).click()
    await expect(page.getByRole('tabpanel', { name: 'Overview' })).toContainText(finding)
  }
})

test('on a phone the list comes first, and an exchange has the screen for itself', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('')
  await drop(page, 'kcat-group-sll.pcap')
  await expect(frame(page, 'Response')).toBeHidden()
  await exchanges(page).filter({ hasText: 'FindCoordinator' }).first().click()
  await expect(page.getByRole('listbox', { name: 'Exchanges' })).toBeHidden()
  await expect(frame(page, 'Response').getByRole('tree')).toBeVisible()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request').getByRole('tree')).toBeVisible()
  await expect(frame(page, 'Response')).toBeHidden()
  await page.getByRole('button', { name: 'Next exchange' }).click()
  await page.getByRole('button', { name: 'Back to the list' }).click()
  await expect(selected(page)).toBeInViewport()
  await selected(page).click()
  await expect(frame(page, 'Request').getByRole('tree')).toBeVisible()
  await page.goBack()
  await expect(selected(page)).toBeInViewport()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

async function* one(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes)
}

freshTest('decompression shows progress and can be cancelled, and all gzip members are read', async ({ page }) => {
  await page.goto('')
  const bytes = captureBytes('kcat-group-sll.pcap')
  const members = Buffer.concat([gzipSync(bytes.subarray(0, 3000)), gzipSync(bytes.subarray(3000))])
  // A worker that never responds, so that the test does not depend on speed.
  await page
    .context()
    .route('**/decompress-worker*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }), {
      times: 1,
    })
  await startDrop(page, 'first.pcap.gz', members)
  await expect(page.getByRole('progressbar', { name: 'Decompressing first.pcap.gz' })).toBeVisible()
  await expect.poll(() => page.workers().some((worker) => worker.url().includes('decompress-worker'))).toBe(true)
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('progressbar')).toHaveCount(0)
  await drop(page, 'second.pcap.gz', members)
  await expect(page.getByRole('button', { name: 'All 38' })).toBeVisible()
})

test('Save writes the exchanges of the records that a bare word has found', async ({ page }) => {
  const save = async (text: string, title: string): Promise<string> => {
    await page.goto(`?capture=first-steps&tab=records&filter=${text}`)
    await page.getByRole('button', { name: 'Save exchanges' }).click()
    await expect(page.getByRole('menu')).toContainText(title)
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: 'JSON Lines' }).click()
    return readFileSync(await (await download).path(), 'utf8')
  }
  const saved = await save('order-2', 'The exchanges of the listed records. Other records in the same exchanges')
  expect(saved).toContain(Buffer.from('order-2').toString('hex'))
  expect(saved).toBe(await save('key:order-2', 'All 2 exchanges in the list'))
  const withNames = await save('order-2 || Metadata', 'of the listed records, and all other matches')
  expect(withNames).toBe(await save('key:order-2 || Metadata', 'exchanges in the list'))
})

test('a warning about a saved file is shown at once, and ends with the next file', async ({ page }) => {
  await page.goto('?capture=avro-protobuf&tab=records&filter=buyer3')
  const save = async (title: string): Promise<void> => {
    await page.getByRole('button', { name: 'Save exchanges' }).click()
    await expect(page.getByRole('menu')).toContainText(title)
    const download = page.waitForEvent('download')
    await page.getByRole('menuitem', { name: 'Capture' }).click()
    await download
  }
  const [confirmation, warning] = [page.getByText('pcapng is saved'), page.getByText('lose topic names')]
  await save('of the listed records')
  expect(await confirmation.count()).toBe(0)
  await expect(warning.first()).toBeVisible()
  await page.getByRole('searchbox', { name: /^Filter/ }).fill('buyer3 || Metadata')
  await save('and all other matches')
  await expect(confirmation).toHaveCount(0)
  await expect(warning).toHaveCount(0)
})

test('the open record stays through a reload and Back', async ({ page }) => {
  await page.goto('?capture=avro-protobuf&tab=records&filter=Fetch')
  const row = page.locator('.record-row[aria-rowindex="4"]')
  const field = page.locator('[data-path*=".value"][aria-selected=true]')
  await row.click()
  const path = (await field.getAttribute('data-path'))!
  const expectRecord = async (): Promise<void> => {
    await expect(row).toHaveAttribute('aria-selected', 'true')
    await expect(row).toBeInViewport()
    await expect(field).toHaveAttribute('data-path', path)
  }
  await page.reload()
  await expectRecord()
  await showExchanges(page)
  await exchanges(page).last().click()
  await expect(field).toHaveCount(0)
  await page.goBack()
  await expectRecord()
})
