import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { holdLaterScripts, holdScripts } from '../support/late-parts.ts'
import { grid, hex, openApi, row, showSide, tree, type, unfold } from '../support/editor.ts'

const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true })

async function expectPage(page: Page, name: string): Promise<void> {
  await expect(heading(page, name)).toBeVisible()
  await expect(grid(page, 'request').locator('.run').first()).toBeVisible()
  await expect(tree(page, 'request').getByRole('treeitem').first()).toBeVisible()
  await showSide(page, 'response')
  await expect(grid(page, 'response').locator('.run').first()).toBeVisible()
  await expect(tree(page, 'response').getByRole('treeitem').first()).toBeVisible()
}

const go = (page: Page, name: string) =>
  page
    .getByRole('navigation', { name: 'All APIs' })
    .getByRole('link', { name: new RegExp(`\\b${name}$`) })
    .click()

test('the page of an API paints before any script arrives that its HTML does not name', async ({ page }) => {
  for (const name of sweep(['Fetch', 'Produce', 'StreamsGroupHeartbeat'])) {
    await holdLaterScripts(page, `api/${name}/`)
    await page.goto(`api/${name}/`)
    await expectPage(page, name)
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  }
})

const ROUTES = ['', 'decode/', 'compare/', 'releases/', 'manual/site/', 'reference/errors/', 'reference/apis/Fetch/']
const COURSE = [
  'learn/',
  'learn/connection/',
  'learn/batch/',
  'learn/crash/',
  'exercises/',
  'exercises/broker-client/',
  'exercises/crc/',
  'exercises/broker-fetch/',
]

test('every kind of page hydrates without an error, with only the scripts that its HTML names', async ({ page }) => {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(`${page.url()}: ${message}`))
  const isHydrated = (title: Element) => Object.keys(title).some((key) => key.startsWith('__reactFiber'))
  for (const url of [...ROUTES, ...COURSE]) {
    await holdLaterScripts(page, url)
    await page.goto(url)
    await expect.poll(() => page.locator('main h1').first().evaluate(isHydrated), { message: url }).toBe(true)
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  }
  expect(errors.filter((error) => error.includes('React error'))).toEqual([])
})

test('the decoder shows a paste with only the scripts that its HTML names', async ({ page }) => {
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await holdLaterScripts(page, 'decode/')
  await page.goto('decode/')
  await page.getByRole('textbox', { name: 'Bytes in any form' }).fill('0000000f 0012 0000 00000001 0005 68656c6c6f')
  await expect(heading(page, 'ApiVersions request v0')).toBeVisible()
  await expect(page.locator('[role=grid] .run').first()).toBeVisible()
  expect(requested.flatMap((url) => /([\w-]+)-\w+\.css$/.exec(url)?.[1] ?? [])).toEqual(['index', 'joined'])
})

test('a first paste on another page requests all its scripts at once, also those of its worker', async ({ page }) => {
  await page.goto('api/Fetch/')
  await page.locator('.object-tree[data-hydrated=true]').first().waitFor()
  // A script without a link is found only in another script, one round trip later.
  const unlinked: string[] = []
  await page.route('**/*.js', async (route) => {
    const file = route.request().url().split('/').pop()!
    if ((await page.locator(`link[href$="/${file}"]`).count()) === 0) unlinked.push(file)
    await route.continue()
  })
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, '0000000f 0012 0000 00000001 0005 68656c6c6f')
  await expect(heading(page, 'ApiVersions request v0')).toBeVisible()
  await expect(page.locator('link[href*="/paste-worker-"]')).toBeAttached()
  expect(unlinked).toEqual([])
})

test('the first script alone opens another API', async ({ page }) => {
  // Wide enough for the list of APIs.
  await page.setViewportSize({ width: 1680, height: 900 })
  await holdLaterScripts(page, 'api/OffsetDelete/')
  await openApi(page, 'OffsetDelete')
  await go(page, 'OffsetFetch')
  await expectPage(page, 'OffsetFetch')
  await page.goBack()
  await expectPage(page, 'OffsetDelete')
})

test('the first script alone edits a record, writes the link and reports a wrong CRC', async ({ page }) => {
  const batch = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
  await holdLaterScripts(page, 'api/Produce/')
  await openApi(page, 'Produce', '?v=9&values=example')
  await type(page, 'request', `${batch}.records[0].key`, 'abc')
  await expect.poll(() => hex(page, 'request')).toContain('06616263')
  await expect(page).toHaveURL(/#1\./)
  await unfold(page, 'request', batch)
  await row(page, 'request', `${batch}.crc`).click()
  await grid(page, 'request').focus()
  await page.keyboard.type('0000')
  await expect(row(page, 'request', `${batch}.crc`)).toHaveClass(/is-error/)
})

for (const [url, name] of [
  ['api/ListClientMetricsResources/', 'ListConfigResources'],
  ['api/47/', 'OffsetDelete'],
  ['api/offsetdelete/?v=0', 'OffsetDelete'],
] as const)
  test(`${url} has no page of its own and shows ${name}`, async ({ page }) => {
    await page.goto(url)
    await expectPage(page, name)
    await expect(page).toHaveURL(new RegExp(`/api/${name}/`))
  })

test('a link with an anchor shows its target before the scripts, and all the time while they arrive', async ({
  page,
}) => {
  for (const url of ['reference/errors/#UNKNOWN_TOPIC_ID', 'manual/site/#slides']) {
    const anchor = page.locator(url.slice(url.indexOf('#')))
    const release = await holdScripts(page, ['before-paint.js'])
    await page.goto(url, { waitUntil: 'commit' })
    await expect(anchor).toBeVisible()
    await expect(anchor).toBeInViewport()
    const before = await anchor.elementHandle()
    await release()
    await page.waitForLoadState('networkidle')
    expect(await anchor.evaluate((element, old) => element === old, before), url).toBe(true)
    await expect(anchor).toBeInViewport()
    await page.unrouteAll()
  }
})

test('a page that is opened as a file says how to serve it', async ({ page }) => {
  for (const path of ['index.html', 'api/Produce/index.html', 'manual/site/index.html']) {
    await page.goto(pathToFileURL(resolve('dist', path)).href)
    await expect(page.getByRole('alert').filter({ hasText: 'Wirescope needs a web server' }), path).toBeInViewport()
  }
})
