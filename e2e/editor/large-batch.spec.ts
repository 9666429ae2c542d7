import { expect, type Page } from '@playwright/test'
import { encodeFrame, encodeRecords } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { expectValue, openApi, row, tree } from '../support/editor.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const RECORDS = `${BATCH}.compressedRecords`
const PRODUCE = 0
const GZIP = 1
const MIB = 1 << 20

/** A link to a Produce request whose one record holds `value`, compressed with gzip. */
async function linkTo(value: Uint8Array): Promise<string> {
  const records = await encodeRecords([{ attributes: GZIP, records: [{ key: null, value }] }])
  const partition = { index: 0, records }
  const body = {
    transactionalId: null,
    acks: 1,
    timeoutMs: 0,
    topicData: [{ name: 'orders', partitionData: [partition] }],
  }
  return `?v=9${linkedRequest(encodeFrame({ side: 'request', apiKey: PRODUCE, version: 9, body }))}`
}

const compressed = (page: Page) => row(page, 'request', RECORDS)

async function open(page: Page): Promise<void> {
  await row(page, 'request', RECORDS).getByRole('button', { name: 'Decompress' }).click()
}

test('a batch of some hundred kilobytes is taken apart by a worker', async ({ page }) => {
  // Numbers that hardly compress, the same at every run.
  const value = new Uint8Array(400_000)
  for (let i = 0, state = 7; i < value.length; i++) value[i] = (state = (state * 48271) % 0x7fffffff) >> 8
  await openApi(page, 'Produce', await linkTo(value))
  const worker = page.waitForEvent('worker')
  await open(page)
  expect((await worker).url()).toContain('decompress-worker')
  await expect(page.locator(`[data-path="${BATCH}.records[0].value"]`)).toBeVisible()
  await expect(compressed(page)).toContainText('400,0')
})

test('little that comes to much is taken apart by a worker too', async ({ page }) => {
  await openApi(page, 'Produce', await linkTo(new Uint8Array(8 * MIB)))
  const worker = page.waitForEvent('worker')
  await open(page)
  expect((await worker).url()).toContain('decompress-worker')
  await expect(compressed(page)).toContainText(/8,388,6\d\d uncompressed/)
})

test('what is over the limit is reported, and read on request', async ({ page }) => {
  await openApi(page, 'Produce', await linkTo(new Uint8Array(65 * MIB)))
  await open(page)
  await expect(tree(page, 'request')).toContainText(/67,?108,?864|64 MiB/)
  const more = compressed(page).getByRole('button', { name: 'Read up to 256 MiB' })
  await more.click()
  await expect(compressed(page)).toContainText(/68,157,4\d\d uncompressed/)
  await expect(more).toHaveCount(0)
})

test('the records of a very large batch are laid out when somebody opens them, and can be edited there', async ({
  page,
}) => {
  const records = Array.from({ length: 40_000 }, (_, i) => ({ key: null, value: Uint8Array.of(i, i >> 8) }))
  const partition = { index: 0, records: await encodeRecords([{ records }]) }
  const topicData = [{ name: 'orders', partitionData: [partition] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  const frame = encodeFrame({ side: 'request', apiKey: PRODUCE, version: 9, body })
  await openApi(page, 'Produce', `?v=9${linkedRequest(frame)}`)
  const closed = `${BATCH}.records`
  await row(page, 'request', closed).getByRole('button', { name: 'Show records' }).click()
  const opened = page.getByRole('tree').first()
  await expect(opened).toContainText('Record[0]')
  const delta = opened.locator(`[data-path="${BATCH}.records[0].offsetDelta"]`)
  // The click counts although the list scrolls a little between press and release.
  await delta.hover()
  await page.mouse.down()
  await opened.evaluate(async (list) => {
    const scrolled = new Promise((resolve) => list.addEventListener('scroll', resolve, { once: true }))
    list.scrollTop += 1
    await scrolled
    await new Promise(requestAnimationFrame)
  })
  await page.mouse.up()
  await delta.getByRole('textbox').fill('9')
  await delta.getByRole('textbox').press('Enter')
  await expectValue(page, 'request', `${BATCH}.records[0].offsetDelta`, 'varint 9')
  await page.keyboard.press('PageUp')
  await expect(row(page, 'request', BATCH)).toContainText('CRC matches')
})
