/** What is unusual in a large frame stands out, and its topics keep their names on other pages. */
import { expect, type Locator, type Page } from '@playwright/test'
import { encodeFrame, FrameList, hexEncode, ordersMetadata, PcapngWriter } from '#sources'
import { drop, exchanges, showFrame } from '../support/conversation.ts'
import { box, pressPaste, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

async function paste(page: Page, ...frames: Uint8Array[]) {
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('decode/')
  await expect(box(page)).toBeFocused()
  await pressPaste(page, frames.map((bytes) => hexEncode(bytes)).join('\n'))
}

const field = (page: Page, path: string) => page.locator(`.tree:visible [data-path="body.Topics[0].${path}"]`)
const isCut = (text: Locator) => text.evaluate(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)

test('under-replicated partitions are counted after the errors, and a table has both in full', async ({ page }) => {
  const [offline, short] = [{ errorCode: 5, leaderId: -1 }, { isrNodes: [1, 2] }]
  await paste(page, ordersMetadata([offline, short, offline, short]))
  await expect(verdict(page)).toContainText('Well-formed')
  await expect(page.locator('.frame-report')).toContainText('LEADER_NOT_AVAILABLE, and 1 more; 2 under-replicated')
  for (const partition of [1, 3, 1]) {
    await page.getByRole('button', { name: '2 under-replicated' }).click()
    await expect(page.locator('.inspector .crumbs')).toHaveText(`orders-${partition} / IsrNodes`)
  }
  for (const path of ['Partitions[2].ErrorCode', 'Partitions[3].IsrNodes'])
    expect(await isCut(field(page, path).locator('.row-meaning'))).toBe(false)

  const cell = field(page, 'Partitions[1].IsrNodes')
  await cell.getByRole('textbox').focus()
  const before = await cell.boundingBox()
  await cell.getByRole('textbox').fill('1, 2, 3, 1000004, 1000005, 1000006')
  await expect(page.locator('.frame-report')).toContainText('1 under-replicated')
  expect(await cell.boundingBox()).toEqual(before)
})

test('a partition that an edit has made under-replicated says so in full', async ({ page }) => {
  await paste(page, ordersMetadata([{}, {}, {}]))
  const cell = field(page, 'Partitions[1].IsrNodes')
  await cell.click()
  await cell.getByRole('textbox').fill('1, 2')
  await field(page, 'Partitions[0].LeaderId').click()
  await expect(cell).toContainText('under-replicated')
  expect(await isCut(cell.locator('.row-meaning'))).toBe(false)
})

test('a capture counts them too, and steps through its errors', async ({ page }) => {
  const response = ordersMetadata([{ errorCode: 3 }, { isrNodes: [1] }, { errorCode: 3 }])
  const header = { correlationId: Buffer.from(response).readInt32BE(4), clientId: 'c' }
  const request = encodeFrame({ side: 'request', apiKey: 3, version: 12, header, body: { topics: null } })
  const [writer, connection] = [new PcapngWriter(), new FrameList().connect()]
  const packets = [request, response].map((bytes, i) => writer.frame(connection, i === 1, 1.79e15 + i, bytes))
  await page.goto('decode/')
  await expect(box(page)).toBeFocused()
  await drop(page, 'metadata.pcapng', Buffer.concat([writer.head, ...packets]))
  await exchanges(page).first().click()
  await showFrame(page, 'Response')
  await expect(page.locator('.frame-report')).toContainText('1 under-replicated partition: orders-1')
  await page.getByRole('button', { name: '1 under-replicated' }).click()
  for (const partition of [0, 2, 0]) {
    await page.locator('.frame-report').getByRole('button', { name: 'UNKNOWN_TOPIC_OR_PARTITION' }).click()
    await expect(page.locator('.inspector .crumbs')).toHaveText(`orders-${partition} / ErrorCode`)
    await expect(page.locator('[data-position]')).toHaveAttribute('data-position', `${partition / 2 + 1}/2`)
  }
})

test('the line names the error that it has stepped to', async ({ page }) => {
  await paste(page, ordersMetadata([{ errorCode: 3 }, {}, { errorCode: 9 }]))
  const line = page.locator('.frame-report')
  await expect(line.locator('[data-position]')).toHaveAttribute('data-position', '1/2')
  await line.locator('button').click()
  await expect(line).toContainText('REPLICA_NOT_AVAILABLE for orders-2, and 1 more')
})

async function openNamedFetch(page: Page) {
  const body = { topics: [{ topicId: 'oKOmqayvsrW4u77BxMfKzQ', partitions: [{ partition: 8 }] }] }
  const header = { correlationId: 8, clientId: 'c' }
  await paste(page, encodeFrame({ side: 'request', apiKey: 1, version: 13, header, body }), ordersMetadata([{}]))
  await expect(field(page, 'TopicId')).toContainText('orders')
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/api\/Fetch\/.*#/)
}

test('a recent document has its topic names', async ({ page }) => {
  await openNamedFetch(page)
  const maxWait = page.locator('.tree:visible [data-path="body.MaxWaitMs"]')
  await maxWait.click()
  await maxWait.getByRole('textbox').fill('750')
  await page.getByRole('link', { name: 'Wirescope, front page' }).click()
  await expectStored(page, [/^Fetch v13/, /^Pasted/])
  await page.reload()
  await page
    .getByRole('region', { name: 'Recent documents' })
    .getByRole('link', { name: /^Fetch v13/ })
    .click()
  await expect(field(page, 'TopicId')).toContainText('orders')
})

test('topic names follow a frame into the editor and Compare, and survive a reload', async ({ page }) => {
  await openNamedFetch(page)
  await page.reload()
  await expect(field(page, 'TopicId')).toContainText('orders')

  await field(page, 'TopicId').locator('.row-value').click()
  const { height } = (await field(page, 'TopicId').boundingBox())!
  await page.keyboard.insertText('6rNlDFV4Ek12d_LIgoOGjg')
  await expect(field(page, 'TopicId')).not.toContainText('orders')
  expect((await field(page, 'TopicId').boundingBox())!.height).toBe(height)

  await page.getByRole('button', { name: 'More actions' }).click()
  for (const name of ['Compare with', 'The unedited original']) await page.getByRole('menuitem', { name }).click()
  await expect(page).toHaveURL(/compare\/.*#/)
  await page.reload()
  await expect(page.locator('.aligned-name')).toHaveText(['orders', '6rNlDF…', 'orders'])
})
