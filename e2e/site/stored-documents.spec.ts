/** What was edited outlives going to another page, and loading the page again. */
import { expect, type Page } from '@playwright/test'
import { deflateRaw } from 'pako'
import { encodeFrame, encodeRecords, pinVersion } from '#sources'
import { expectStored } from '../support/stored-documents.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectHex, openApi, row, showSide, type } from '../support/editor.ts'

const request = (length: string, groupId: string): string =>
  `000000${length} 002f 0000 00000000 0000 ${groupId} 00000001 0000 00000001 00000000`
const SMALLEST = request('1a', '0000')
const SHOP = request('1e', '000473686f70')
const SHOPS = request('1f', '000573686f7073')

/** One edit, not one for each letter: the URL that follows is that of the whole text. */
async function editGroup(page: Page, text: string): Promise<void> {
  const group = row(page, 'request', 'body.GroupId')
  await group.click()
  await group.getByRole('textbox').fill(text)
}
const recent = (page: Page) => page.getByRole('region', { name: 'Recent documents' })
const goHome = (page: Page): Promise<void> => page.getByRole('link', { name: 'Wirescope, front page' }).click()

async function goToOffsetFetch(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'APIs' }).click()
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /\bOffsetFetch\b/ })
    .first()
    .click()
  await expect(page.getByRole('heading', { level: 1, name: 'OffsetFetch' })).toBeVisible()
}

test('an edit is there again after going to another API at once and back, and can still be undone', async ({
  page,
}) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await goToOffsetFetch(page)
  await page.goBack()
  await expectHex(page, 'request', SHOP)
  await expect(page).toHaveURL(/#1\./)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expectHex(page, 'request', SMALLEST)
})

test('a link that only names an API shows the edits that this tab has there; a new visit shows the smallest instance', async ({
  page,
}) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await goHome(page)
  const link = page.getByRole('main').getByRole('link', { name: 'OffsetDelete v0', exact: true })
  await link.click()
  await expectHex(page, 'request', SHOP)
  await goHome(page)
  await expectStored(page, [/^OffsetDelete v0, request edited/])
  await page.reload()
  await link.click()
  await expectHex(page, 'request', SHOP)
  // Going to the URL that the page has already would be a reload.
  await expect(page).toHaveURL(/#1\./)
  await page.goto(pinVersion('api/OffsetDelete/'))
  await expectHex(page, 'request', SMALLEST)
})

freshTest(
  'a link that is clicked before the scripts are there leads to the edits of this tab too',
  async ({ page }) => {
    await openApi(page, 'OffsetDelete')
    await editGroup(page, 'shop')
    await goHome(page)
    await expectStored(page, [/^OffsetDelete v0, request edited/])
    await page.route('**/assets/*.js', (route) => route.abort())
    await page.reload()
    await page.unroute('**/assets/*.js')
    await page.getByRole('main').getByRole('link', { name: 'OffsetDelete v0', exact: true }).click()
    await expectHex(page, 'request', SHOP)
  },
)

test('a document that is too large for its URL is there again after another API, and after a reload', async ({
  page,
}) => {
  const records = await encodeRecords([{ records: [{ key: null, value: new Uint8Array(700_000).fill(0x2a) }] }])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  const frame = Buffer.from(encodeFrame({ side: 'request', apiKey: 0, version: 9, body }))
  const head = Buffer.alloc(5)
  head.writeInt32BE(frame.length, 1)
  await openApi(
    page,
    'Produce',
    `?v=9#1.${Buffer.from(deflateRaw(Buffer.concat([head, frame]))).toString('base64url')}`,
  )
  const size = page.getByRole('group', { name: 'Facts about Produce' })
  await expect(size).toContainText(/700,1\d\d bytes/)
  for (const [path, expected] of [
    ['body.TopicData[0]', /1,400,2\d\d bytes/],
    ['body.TopicData[1]', /2,100,2\d\d bytes/],
  ] as const) {
    await row(page, 'request', path).locator('.row-name').click()
    await page.keyboard.press('ControlOrMeta+d')
    await expect(size).toContainText(expected)
  }
  await expectStored(page, [/^Produce v9, request edited/])
  await expect(page).toHaveURL(/v=9[^#]*$/)

  await goToOffsetFetch(page)
  await page.reload()
  await expect(page.getByRole('heading', { level: 1, name: 'OffsetFetch' })).toBeVisible()
  await page.goBack()
  await expect(size).toContainText(/2,100,2\d\d bytes/)
  await page.reload()
  await expect(size).toContainText(/2,100,2\d\d bytes/)
})

test('a URL with other bytes wins over what is stored', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await expect(page).toHaveURL(/#1\./)
  const link = page.url()
  await editGroup(page, 'shops')
  await expect(page).not.toHaveURL(link)
  await expectStored(page, [/73686f7073/])
  await page.goto(link)
  await expectHex(page, 'request', SHOP)
  await page.reload()
  await expectHex(page, 'request', SHOP)
})

/** Leaves three history entries: the editor with `shop`, the front page, and the same document with `last`. */
async function editInTwoEntries(page: Page, last: string): Promise<void> {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await expectHex(page, 'request', SHOP)
  await goHome(page)
  await page.getByRole('main').getByRole('link', { name: 'OffsetDelete v0', exact: true }).click()
  await expect(page).toHaveURL(/#1\./)
  const { hash } = new URL(page.url())
  await editGroup(page, last)
  await expect(page).toHaveURL((url) => url.hash !== hash)
}

async function returnToFirstEntry(page: Page): Promise<void> {
  await page.goBack()
  await page.reload()
  await page.goBack()
  await expect(row(page, 'request', 'body.GroupId')).toBeVisible()
}

async function expectInLastEntry(page: Page, hex: string): Promise<void> {
  await page.goForward()
  await page.goForward()
  await expectHex(page, 'request', hex)
  await page.reload()
  await expectHex(page, 'request', hex)
}

test('after a reload, an older history entry shows the newest edit, and continues its document', async ({ page }) => {
  await editInTwoEntries(page, 'shops')
  await expectStored(page, [/73686f7073/])
  await returnToFirstEntry(page)
  await expectHex(page, 'request', SHOPS)
  await expectInLastEntry(page, SHOPS)
  await editGroup(page, 's')
  await expectStored(page, [/00017300/])
})

test('an older history entry does not overwrite one in which all edits were taken back', async ({ page }) => {
  await editInTwoEntries(page, '')
  await expectStored(page, [])
  await returnToFirstEntry(page)
  await expectInLastEntry(page, SMALLEST)
})

test('Back brings the URL of an older entry up to date, also if no edit is left', async ({ page }) => {
  await editInTwoEntries(page, '')
  await page.goBack()
  await page.goBack()
  await expect(page).toHaveURL(/OffsetDelete[^#]*$/)
  await page.reload()
  await expectHex(page, 'request', SMALLEST)
})

freshTest('without a storage, Forward still finds the newest edit', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }))
  await editInTwoEntries(page, 'shops')
  await returnToFirstEntry(page)
  await expectInLastEntry(page, SHOPS)
})

/** A browser gives the duplicate the URL, the state of the history entry, and a copy of sessionStorage. */
async function duplicate(page: Page): Promise<Page> {
  const other = await page.context().newPage()
  // The site would write an entry of its own over the copied one.
  await other.route('**', (route) => route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 })
  await other.goto(page.url())
  const tab = await page.evaluate(() => ({ state: history.state as unknown, items: JSON.stringify(sessionStorage) }))
  await other.evaluate(({ state, items }) => {
    history.replaceState(state, '')
    Object.assign(sessionStorage, JSON.parse(items))
  }, tab)
  await other.reload()
  return other
}

test('after a reload, a duplicated tab shows the newest edit, and continues it', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await expect(page).toHaveURL(/#1\./)
  await expectStored(page, [/73686f7000/])
  const other = await duplicate(page)
  await expectHex(other, 'request', SHOP)
  await editGroup(page, 'shops')
  await expectStored(page, [/73686f7073/])
  await other.reload()
  await expectHex(other, 'request', SHOPS)
  await expect(other.getByRole('button', { name: 'Undo' })).toBeDisabled()
  await editGroup(other, 's')
  await expectStored(page, [/00017300/])
})

test('two tabs that edit one document leave two', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await expect(page).toHaveURL(/#1\./)
  await expectStored(page, [/73686f7000/])

  const other = await duplicate(page)
  await expectHex(other, 'request', SHOP)
  await editGroup(other, 'shops')
  await expectStored(page, [/73686f7073/])
  await editGroup(page, 's')
  await expectStored(page, [/00017300/, /73686f7073/])

  await page.reload()
  await expectHex(page, 'request', request('1b', '000173'))
  await other.reload()
  await expectHex(other, 'request', SHOPS)
})

test('recent documents open again in any tab, and are removed one by one or all at once', async ({ page, context }) => {
  await openApi(page, 'OffsetDelete')
  await editGroup(page, 'shop')
  await expectStored(page, [/^OffsetDelete/])
  await openApi(page, 'Heartbeat')
  await editGroup(page, 'shop')
  await goHome(page)
  await expect(recent(page).getByRole('listitem')).toHaveText([
    /^Heartbeat v\d+request edited\d+ bytes storedjust nowGroupId "shop"$/,
    /^OffsetDelete v0request edited\d+ bytes/,
  ])

  const other = await context.newPage()
  await other.goto('')
  await recent(other)
    .getByRole('link', { name: /OffsetDelete v0/ })
    .click()
  await expectHex(other, 'request', SHOP)
  await expect(other).not.toHaveURL(/document=/)

  await recent(page).getByRole('button', { name: 'Remove OffsetDelete v0' }).click()
  await expectStored(page, [/^Heartbeat/])
  await recent(page).getByRole('button', { name: 'Remove all' }).click()
  await expect(recent(page)).toHaveCount(0)
  await expectStored(page, [])
  const undo = page.getByRole('button', { name: 'Undo' })
  await expect(undo).toBeFocused()
  await undo.click()
  await expect(recent(page).getByRole('link')).toHaveText([/^Heartbeat/])
  await undo.click()
  await expect(recent(page).getByRole('link')).toHaveText([/^Heartbeat/, /^OffsetDelete/])
  await recent(page).getByRole('button', { name: 'Remove all' }).click()
  await expectStored(page, [])
  await page.reload()
  await expect(page.getByRole('heading', { name: 'Learn how Kafka works' })).toBeVisible()
  await expect(recent(page)).toHaveCount(0)
})

test('a frame with a password is stored masked, and the page says so', async ({ page }) => {
  await openApi(page, 'SaslAuthenticate')
  await type(page, 'request', 'body.AuthBytes', 'hunter2')
  await expect(page.getByText('Stored with its password or token masked.')).toBeVisible()
  await expectStored(page, [/^SaslAuthenticate(?!.*68756e74).*(?:2a){7}/])
  await page.reload()
  await expect(page.getByText(/^Asterisks stand in place of a password.*Type it again/)).toBeVisible()
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByRole('dialog')).toContainText('Asterisks stand in place of a password')
})

test('an edit in Compare is listed, and opens in another tab', async ({ page, context }) => {
  await page.goto('compare/')
  await page.getByRole('textbox', { name: 'Input A' }).fill(SMALLEST)
  await page.getByRole('textbox', { name: 'Input B' }).fill(SHOP)
  await page.locator('.aligned-row', { hasText: 'GroupId' }).getByText('shop').click()
  await page.keyboard.press('End')
  await page.keyboard.type('s')
  await expectStored(page, [/^Comparison, OffsetDelete v0 request, B edited.*73686f7073/])
  const other = await context.newPage()
  await other.goto('')
  await recent(other)
    .getByRole('link', { name: /GroupId "shops"/ })
    .click()
  await expect(other.locator('.aligned-row', { hasText: 'GroupId' })).toContainText('shops')
})

for (const [how, deny] of [
  [
    'throws',
    () =>
      Object.defineProperty(window, 'indexedDB', {
        get: () => {
          throw new DOMException('Denied', 'SecurityError')
        },
      }),
  ],
  ['is missing', () => Object.defineProperty(window, 'indexedDB', { value: undefined })],
  ['never answers', () => Object.defineProperty(window, 'indexedDB', { value: { open: () => ({}) } })],
] as const)
  freshTest(`where the storage ${how}, edits survive another API, and a reload by the URL`, async ({ page }) => {
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    await page.addInitScript(deny)
    await openApi(page, 'OffsetDelete')
    await editGroup(page, 'shop')
    await expect(page).toHaveURL(/#1\./)
    await goToOffsetFetch(page)
    await page.goBack()
    await expectHex(page, 'request', SHOP)
    await page.reload()
    await expectHex(page, 'request', SHOP)
    await goHome(page)
    await expect(page.getByRole('heading', { name: 'Learn how Kafka works' })).toBeVisible()
    await expect(recent(page)).toHaveCount(0)
    expect(errors).toEqual([])
  })

test('a document whose content is missing is not listed', async ({ page }) => {
  for (const api of ['Heartbeat', 'OffsetDelete']) {
    await openApi(page, api)
    await type(page, 'request', 'body.GroupId', 'a')
    await expectStored(page, api === 'Heartbeat' ? [/^Heartbeat/] : [/^Heartbeat/, /^OffsetDelete/])
  }
  await page.evaluate(async () => {
    const opening = indexedDB.open('wirescope /wirescope/')
    await new Promise((resolve) => (opening.onsuccess = resolve))
    const transaction = opening.result.transaction('contents', 'readwrite')
    // Ids begin with the time, so this is the earlier document.
    transaction
      .objectStore('contents')
      .delete(IDBKeyRange.upperBound((history.state as { document: string }).document, true))
    await new Promise((resolve) => (transaction.oncomplete = resolve))
  })
  await page.goto('')
  await expect(page.getByRole('region', { name: 'Recent documents' }).getByRole('link')).toHaveText([/^OffsetDelete/])
})

test('Values: error survives a reload, also beside an edited request, and follows a version step', async ({ page }) => {
  const values = page.getByRole('button', { name: /^Values: / })
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await values.click()
  await page
    .getByRole('menuitem', { name: /^Error/ })
    .or(page.getByRole('menuitemradio', { name: /^Error/ }))
    .click()
  await expect(page).toHaveURL(/#1\./)
  await page.reload()
  await expect(values).toHaveAccessibleName('Values: error')
  await page.getByRole('button', { name: 'Previous version' }).click()
  await expect(page).toHaveURL(/v=3/)
  await expectStored(page, [])
  await showSide(page, 'request')
  await editGroup(page, 'mine')
  await expectStored(page, [/^Heartbeat v3, request edited/])
  await page.reload()
  await expect(values).toHaveAccessibleName('Values: error edited')
})
