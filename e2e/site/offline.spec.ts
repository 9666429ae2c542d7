/** The site without a network, and a page that is open while a new release is published. */
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, type Page } from '@playwright/test'
import { copyTree, listFolder } from '../../cli/process/folders.ts'
import { createFileHandler, createStaticServer } from '../../cli/server/static-server.ts'
import { exchanges } from '../support/conversation.ts'
import { expectHex, grid, openApi, showSide, type, showView } from '../support/editor.ts'
import { waitUntilCached } from '../support/service-worker.ts'

test.use({ serviceWorkers: 'allow' })

test('after the first visit every page works without a network', async ({ page, context }) => {
  await page.goto('')
  await waitUntilCached(page)
  const caches = await page.evaluate(() => window.caches.keys())
  expect(caches).toEqual([expect.stringMatching(/^wirescope \/wirescope\/ \w+$/)])

  await context.setOffline(true)
  await page.reload()
  await expect(page.getByRole('heading', { level: 1, name: /Every byte/ })).toBeVisible()
  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'shop')
  await expectHex(page, 'request', '0000001e 002f 0000 00000000 0000 000473686f70 00000001 0000 00000001 00000000')
  await page.getByRole('link', { name: 'About', exact: true }).click()
  await expect(page.getByText('Who sends it')).toBeVisible()
  for (const [path, text] of [
    ['reference/types/', 'Byte order'],
    ['reference/apis/Fetch/', 'Versions and grammar'],
    ['manual/cli/', 'picture'],
    ['exercises/repair/', 'Request'],
  ] as const) {
    await page.goto(path)
    await expect(page.getByRole('heading', { name: text })).toBeVisible()
  }
  await page.locator('#search').click()
  await page.keyboard.type('xerial')
  await expect(page.getByRole('option').first()).toContainText('Snappy')
  await page.goto('learn/group/#end')
  await page.getByRole('link', { name: 'Open this capture' }).click()
  await expect(page.locator('.step-label', { hasText: 'SyncGroup' }).first()).toBeVisible()
  await page.goto('api/Fetch/?v=4')
  await expect(page.getByRole('button', { name: 'Version: v4' })).toBeVisible()
  await showSide(page, 'response')
  await expect(grid(page, 'response')).toBeVisible()
})

test('a network that answers nothing is waited for once, and used again when it works', async ({ page }) => {
  const serveFile = createFileHandler('dist', {})
  let hangs = false
  const requests: { readonly url: string; readonly answer: () => void }[] = []
  const relay = createServer((request, response) => {
    const answer = (): void => serveFile(request, response)
    // The browser checks for a new worker by itself, and no page waits for that.
    if (request.url !== '/offline.js') requests.push({ url: request.url!, answer })
    if (!hangs) answer()
  })
  const takeRequested = (): string[] => requests.splice(0).map(({ url }) => url)
  await new Promise<void>((resolve) => relay.listen(0, '127.0.0.1', resolve))
  const site = `http://127.0.0.1:${String((relay.address() as AddressInfo).port)}`
  const fetchStatus = (path: string) => page.evaluate(async (url) => (await fetch(url)).status, site + path)
  try {
    await page.goto(site)
    await waitUntilCached(page)
    hangs = true
    const uncached = fetchStatus('/NOTICE.txt')
    await expect.poll(() => requests.at(-1)?.url).toBe('/NOTICE.txt')
    const slow = requests.splice(0).at(-1)!
    for (const file of ['/before-paint.js', '/manifest.webmanifest']) expect(await fetchStatus(file)).toBe(200)
    expect(takeRequested()).toEqual(['/before-paint.js'])
    slow.answer()
    expect(await uncached).toBe(200)

    hangs = false
    await page.goto(`${site}/api/Heartbeat/`)
    await expect(grid(page, 'request')).toBeVisible()
    expect(takeRequested()).toEqual(expect.arrayContaining(['/api/Heartbeat/', '/before-paint.js']))

    hangs = true
    const sample = '/?capture=rebalance&tab=exchanges&filter=JoinGroup'
    await page.goto(site + sample)
    await expect(exchanges(page).first()).toContainText('JoinGroup')
    expect(takeRequested()).toEqual([sample])
  } finally {
    relay.close()
    relay.closeAllConnections()
  }
})

test('the cache stands in for a host that sends Vary or responds 502, but not for a 403 or 404', async ({ page }) => {
  const serveFile = createFileHandler('dist', {})
  let failure: number | 'reset' | undefined
  const host = createServer((request, response) => {
    // The handler's own headers would replace one that is merely set.
    const writeHead = response.writeHead.bind(response)
    response.writeHead = (status, headers) => writeHead(status, { ...(headers as object), vary: 'Origin' })
    if (failure === undefined) serveFile(request, response)
    else if (failure === 'reset') request.socket.destroy()
    else response.writeHead(failure, { 'content-type': 'text/plain' }).end('From the proxy')
  })
  await new Promise<void>((resolve) => host.listen(0, '127.0.0.1', resolve))
  const site = `http://127.0.0.1:${String((host.address() as AddressInfo).port)}`
  try {
    await page.goto(site)
    await waitUntilCached(page)
    for (failure of ['reset', 500, 502] as const) {
      await page.goto(`${site}/api/Heartbeat/`)
      await expect(grid(page, 'request')).toBeVisible()
    }
    for (failure of [403, 404]) expect((await page.goto(`${site}/api/Heartbeat/`))?.status()).toBe(failure)
  } finally {
    host.close()
    host.closeAllConnections()
  }
})

test('a site that the CLI serves is not cached', async ({ page }) => {
  await page.route('**/wirescope/', async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replace(/<link rel="manifest"[^>]*>/, '') })
  })
  await page.clock.install()
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => new Promise(() => (document.body.dataset.registered = 'yes'))
  })
  const registers = async (): Promise<boolean> => {
    await page.goto('')
    await page.clock.runFor(60_000)
    return page.evaluate(() => 'registered' in document.body.dataset)
  }
  expect(await registers()).toBe(false)
  await page.unrouteAll()
  expect(await registers()).toBe(true)
})

/** Publishes the same site with other names for its scripts and style sheets, as a new release does. */
function publishAgain(folder: string): void {
  const assets = join(folder, 'assets')
  const files = listFolder(assets).filter((file) => /\.(js|css)$/.test(file))
  const renamed = (text: string): string =>
    files.reduce((all, file) => (all.includes(file) ? all.replaceAll(file, file.replace('-', '-2-')) : all), text)
  for (const path of listFolder(folder, { recursive: true }))
    if (/\.(html|js|css)$/.test(path)) {
      const file = join(folder, path)
      const text = renamed(readFileSync(file, 'utf8'))
      writeFileSync(file, path === 'offline.js' ? text.replace(/"id":"/, '"id":"2') : text)
    }
  for (const file of files) renameSync(join(assets, file), join(assets, renamed(file)))
}

test('a new release does not break an open page, and is there on the next one', async ({ context }) => {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-'))
  await copyTree('dist', folder)
  const server = createStaticServer(folder, '/')
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const site = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`
  const isNew = (page: Page) => page.locator('script[src*="index-2-"]').count()
  try {
    const old = await context.newPage()
    await old.goto(`${site}api/OffsetDelete/`)
    await waitUntilCached(old)
    publishAgain(folder)

    // Code that the page had not loaded, and that the server no longer has.
    await showView(old, 'Schema')
    await expect(old.getByRole('region', { name: /^Message schema/ })).toBeVisible()
    await old.getByRole('button', { name: 'Share', exact: true }).click()
    await expect(old.getByRole('dialog')).toBeVisible()

    const next = await context.newPage()
    const refused: string[] = []
    next.on('console', (message) => message.type() === 'error' && refused.push(message.text()))
    await next.goto(`${site}api/Fetch/`)
    expect(await isNew(next)).toBe(1)
    await showView(next, 'Schema')
    await expect(next.getByRole('region', { name: /^Message schema/ })).toBeVisible()
    await expect(old.getByRole('dialog')).toBeVisible()
    expect(refused).toEqual([])
  } finally {
    server.close()
    server.closeAllConnections()
    rmSync(folder, { recursive: true })
  }
})
