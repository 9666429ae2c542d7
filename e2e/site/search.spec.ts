import { expect, type Route } from '@playwright/test'
import { encodeFrame, utf8Encode } from '#sources'
import { pressPaste } from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { openApi, row } from '../support/editor.ts'

test('a slash reaches the search, which finds by name, key and initials', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const go = async (typed: string, name: string): Promise<void> => {
    const box = page.getByRole('combobox', { name: /find an api/i })
    await page.keyboard.press('/')
    await expect(box).toBeFocused()
    await box.pressSequentially(typed)
    await expect(page.getByRole('option').first()).toContainText(name)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible()
    await page.getByRole('heading', { level: 1 }).click()
  }
  await go('metad', 'Metadata')
  await go('18', 'ApiVersions')
  await go('dtp', 'DescribeTopicPartitions')
})

test('leaving the search by Tab chooses nothing', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const box = page.getByRole('combobox', { name: /find an api/i })
  await box.click()
  await box.pressSequentially('metad')
  await expect(page.getByRole('option').first()).toContainText('Metadata')
  await page.keyboard.press('Tab')
  await expect(box).not.toBeFocused()
  await expect(page.getByRole('option')).toHaveCount(0)
  await expect(page.getByRole('heading', { level: 1, name: 'OffsetDelete', exact: true })).toBeVisible()
})

test('an error code says what it means and where it occurs', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('UNKNOWN_TOPIC_ID')
  await expect(page.getByRole('option').first()).toContainText('UNKNOWN_TOPIC_ID')
  await page.keyboard.press('Enter')
  const entry = page.locator('#UNKNOWN_TOPIC_ID')
  await expect(page).toHaveURL(/reference\/errors\/#UNKNOWN_TOPIC_ID$/)
  await expect(entry).toBeInViewport()
  await expect(entry).toContainText('Retriable.')
  await expect(entry).toContainText('The Java exception is UnknownTopicIdException.')
  await entry.getByRole('link', { name: 'Fetch', exact: true }).click()
  await expect(entry).toBeHidden()
  await expect(page.getByRole('heading', { level: 1, name: 'Fetch' })).toBeVisible()
  await expect(row(page, 'response', 'body.Responses[0].Partitions[0].ErrorCode')).toHaveAttribute(
    'aria-selected',
    'true',
  )
})

const INDEX = /search-text-\w+\.json$/

test('a match in the text shows an excerpt and opens at its section, also on the same page', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  for (const [query, word, url] of [
    ['xerial', 'xerial', 'reference/record-batch/#snappy'],
    ['delete horizon bit', 'horizon', 'reference/record-batch/#attributes'],
    ['empty is not null', 'null', 'learn/classic/#array-count'],
    ['iframe embed', 'embed', 'manual/site/#links-and-embeds'],
    ['third transaction open', 'transaction', 'learn/transaction/#stall'],
  ] as const) {
    await page.keyboard.press('/')
    await page.keyboard.type(query)
    const option = page.locator(`[role=option][href="${url}"]`)
    await expect(option.locator('.search-excerpt b').filter({ hasText: word }).first()).toBeVisible()
    await option.click()
    await expect(page).toHaveURL(new RegExp(`/${url}$`))
    await expect(page.locator(`[id="${url.split('#')[1]!}"]`)).toBeInViewport()
  }
})

freshTest('the index loads at the first letter, and Enter waits for it unless a name leads', async ({ page }) => {
  const held: Route[] = []
  await page.route(INDEX, (route) => void held.push(route))
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await expect(page.getByRole('option').first()).toContainText('Produce')
  expect(held).toEqual([])
  await page.keyboard.type('UNKNOWN_TOPIC_I')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/#UNKNOWN_TOPIC_ID$/)

  await page.keyboard.press('/')
  await page.keyboard.type('key log')
  await expect(page.getByRole('option').first()).toContainText('IsFutureKey')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Searching the text…')).toBeVisible()
  await expect.poll(() => held.length).toBe(1)
  await held[0]!.continue()
  await expect(page).toHaveURL(/manual\/tls\//)
})

freshTest('a page that loads late leaves the focus in the search', async ({ page }) => {
  const held: Route[] = []
  await page.route(/reference-page-[\w-]+\.js$/, (route) => void held.push(route))
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('UNKNOWN_TOPIC_I')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/#UNKNOWN_TOPIC_ID$/)
  await page.keyboard.press('/')
  await page.keyboard.type('key')
  await expect.poll(() => held.length).toBe(1)
  await held[0]!.continue()
  await expect(page.locator('#UNKNOWN_TOPIC_ID')).toBeInViewport()
  await page.keyboard.type(' log')
  await expect(page.locator('#search')).toHaveValue('key log')
})

freshTest('without the index, the search says so and Enter takes a name; later it tries again', async ({ page }) => {
  await page.route(INDEX, (route) => route.fulfill({ status: 404, body: 'Not found' }))
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('key log')
  await expect(page.getByText('only names were searched')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/IsFutureKey/)

  await page.unroute(INDEX)
  await page.locator('#search').click()
  await page.keyboard.type('xerial')
  await expect(page.getByRole('option').first()).toContainText('Snappy')
})

test('a pasted source file is decoded with its lines, and its password reaches no URL', async ({ page }) => {
  const token = utf8Encode('\0alice\0hunter2-secret')
  const bytes = encodeFrame({ side: 'request', apiKey: 36, version: 1, body: { authBytes: token } })
  const lines = Array.from(bytes, (byte) => `  ${byte}, // AuthBytes`)
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await expect(page.getByRole('option').first()).toContainText('Produce')
  await pressPaste(page, `[]byte{\n${lines.join('\n')}\n}`)
  await expect(page.getByRole('option').first()).toContainText(`Decode ${bytes.length} bytes`)
  await expect(page.getByRole('option').first()).not.toHaveAttribute('href')
  const urls: string[] = []
  const note = (): void => void urls.push(page.url())
  page.on('framenavigated', note)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('grid', { name: /SaslAuthenticate v1 request/ })).toBeVisible()
  page.off('framenavigated', note)
  expect(urls.filter((url) => !url.endsWith('/OffsetDelete/') && !url.endsWith('/decode/'))).toEqual([])
})
