/**
 * Every API's page opens without a message or a foreign request. React's production build is silent about most mistakes, so at
 * the level `release` this runs on a second build, which has React's development checks.
 */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import apis from '../../codec/catalog/apis.json' with { type: 'json' }
import { createStaticServer } from '../../cli/server/static-server.ts'
import { isCommonApi, LEVEL, sweep } from '../../codec/testdata/levels.ts'
import { test } from '../support/shared-tab.ts'
import { grid, showSide } from '../support/editor.ts'
import { onConsole } from '../support/service-worker.ts'

/** Few enough that a slow machine is far from the time limit. */
const AT_ONCE = 5
const BUILD_TIMEOUT_MS = 900_000

let root = ''
let stopServer = (): void => undefined

// In one worker, so that the site is built once.
test.describe.configure({ mode: 'default' })

test.beforeAll(async ({ baseURL }) => {
  root = baseURL!
  if (LEVEL !== 'release') return
  test.setTimeout(BUILD_TIMEOUT_MS)
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-checked-'))
  const server = createStaticServer(folder, '/wirescope/')
  stopServer = () => {
    server.close()
    rmSync(folder, { recursive: true })
  }
  const { build } = await import('vite')
  await build({ logLevel: 'error', define: { 'process.env.NODE_ENV': '"development"' }, build: { outDir: folder } })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  root = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/wirescope/`
})
test.afterAll(() => stopServer())

/** Watches the pages that `walk` opens, and fails on any message, failed request or request to another host. */
async function expectNoFaults(page: Page, walk: (open: (path: string) => Promise<void>) => Promise<void>) {
  const faults: string[] = []
  const note = (text: string) => faults.push(`${page.url()}: ${text}`)
  onConsole(page, (message) => note(message.text()))
  page.on('pageerror', (error) => note(error.message))
  page.on('requestfailed', (request) => {
    // Going to the next page aborts whatever was still loading, which is no error.
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') note(`${request.url()} failed`)
  })
  page.on('response', (response) => {
    if (response.status() >= 400) note(`${response.url()} has the status ${response.status()}`)
  })
  page.on('request', (request) => {
    if (!request.url().startsWith(new URL('/', root).href)) note(`requests ${request.url()}`)
  })
  let pageCount = 0
  await walk(async (path) => {
    pageCount++
    await page.goto(root + path)
  })
  // Only the development build recommends React's DevTools, so this shows that it ran.
  const isAdvice = (line: string) => line.includes('React DevTools')
  expect(faults.filter(isAdvice)).toHaveLength(LEVEL === 'release' ? pageCount : 0)
  expect(faults.filter((line) => !isAdvice(line))).toEqual([])
}

/** The search is loaded after everything that a page shows. */
async function waitUntilLoaded(page: Page): Promise<void> {
  await page.locator('#search').focus()
  await expect(page.locator('.search-list')).toBeVisible()
}

async function expectBothSides(page: Page, name: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible()
  await expect(grid(page, 'request').locator('.run').first()).toBeVisible()
  await page.locator('.object-tree[data-hydrated=true]').first().waitFor({ state: 'attached' })
  await showSide(page, 'response')
  await expect(grid(page, 'response').locator('.run').first()).toBeVisible()
}

const versionButton = (page: Page, version: string) =>
  page.getByRole('button', { name: `Version: v${version}`, exact: true })

test('the front page hydrates without a message', ({ page }) =>
  expectNoFaults(page, async (open) => {
    await open('')
    await waitUntilLoaded(page)
  }))

const sampled = sweep(sweep(apis, { landing: isCommonApi }))

for (let first = 0; first < sampled.length; first += AT_ONCE) {
  const some = sampled.slice(first, first + AT_ONCE)
  const names = some.map(({ name }) => name).join(', ')
  test(`${names} hydrate without a message`, ({ page }) =>
    expectNoFaults(page, async (open) => {
      for (const { name, versions } of some) {
        await open(`api/${name}/`)
        await expectBothSides(page, name)
        await waitUntilLoaded(page)
        // The prerendered page is usually at the last version. pane.test.tsx renders both versions of the other APIs.
        for (const version of isCommonApi({ name }) ? versions.split('-').reverse() : []) {
          if (await versionButton(page, version).isVisible()) continue
          await open(`api/${name}/?v=${version}`)
          await expectBothSides(page, name)
          await expect(versionButton(page, version)).toBeVisible()
        }
        // A stored tab would change how the next page hydrates.
        await page.evaluate(() => localStorage.clear())
      }
    }))
}
