/** The site as the Pages workflow builds it, served below a path. The other specs have the build without variables. */
import { exec } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { expect, test as base } from '@playwright/test'
import { listFolder } from '../../cli/process/folders.ts'
import { createStaticServer } from '../../cli/server/static-server.ts'
import { grid } from '../support/editor.ts'
import { doMainTasks } from '../support/main-tasks.ts'
import { readBuildStep } from '../support/pages-workflow.ts'

const BUILD_TIMEOUT_MS = 900_000
const MOUNT = '/project/'

interface PublishedSite {
  readonly url: string
  readonly folder: string
}

const test = base.extend<object, { site: PublishedSite }>({
  site: [
    // Playwright reads a fixture's dependencies from this pattern.
    async ({ browserName: _ }, use) => {
      mkdirSync('.cache', { recursive: true })
      // Not dist/, which other tests read meanwhile. The path is relative, so the shell needs no quotes.
      const folder = mkdtempSync('.cache/published-')
      const server = createStaticServer(folder, MOUNT)
      try {
        await once(server.listen(0, '127.0.0.1'), 'listening')
        const url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}${MOUNT}`
        const { command, env } = readBuildStep({
          // GitHub gives it without a final slash.
          'steps.pages.outputs.base_url': url.slice(0, -1),
          'github.server_url': 'https://example.org',
          'github.repository': 'owner/project',
        })
        await promisify(exec)(`${command} -- --outDir ${folder}`, { env: { ...process.env, ...env } })
        await use({ url, folder })
      } finally {
        server.close()
        rmSync(folder, { recursive: true })
      }
    },
    { scope: 'worker', timeout: BUILD_TIMEOUT_MS },
  ],
  baseURL: ({ site }, use) => use(site.url),
})

// In one worker, so that the site is built once.
test.describe.configure({ mode: 'default' })

test('the published site edits, decodes and lists exchanges', ({ page }) => doMainTasks(page))

test('the sitemap lists every page, under the URL of its canonical link and its preview', async ({ request, site }) => {
  const read = async (url: string): Promise<string> => (await request.get(url, { failOnStatusCode: true })).text()
  expect(await read('robots.txt')).toContain(`Sitemap: ${site.url}sitemap.xml\n`)
  const listed = Array.from((await read('sitemap.xml')).matchAll(/<loc>(.*?)<\/loc>/g), ([, url]) => url!)
  const folders = listFolder(site.folder, { recursive: true }).flatMap(
    (file) => /^(.*)index\.html$/.exec(file)?.[1] ?? [],
  )
  expect(listed).toContain(`${site.url}api/Fetch/`)
  expect(listed.toSorted()).toEqual(folders.map((path) => site.url + path).sort())
  for (const url of listed)
    expect((await read(url)).match(/<link rel="canonical".*?>|<meta property="og:(?:url|image)".*?>/g)).toEqual([
      `<link rel="canonical" href="${url}" />`,
      `<meta property="og:url" content="${url}" />`,
      `<meta property="og:image" content="${site.url}social.png" />`,
    ])
  expect((await request.get('social.png')).headers()['content-type']).toBe('image/png')
})

test('the published site links to its repository', async ({ page }) => {
  await page.goto('')
  await expect(page.getByRole('link', { name: 'Source code' })).toHaveAttribute(
    'href',
    'https://example.org/owner/project',
  )
})

test('the 404 page has no canonical link, and leads back into the published site', async ({ page, site }) => {
  expect((await page.goto('api/OffsetDelte/'))?.status()).toBe(404)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('OffsetDelte')
  await expect(page.locator('link[rel="canonical"]')).toHaveCount(0)
  await page.getByRole('main').getByRole('link', { name: 'OffsetDelete', exact: true }).click()
  await expect(grid(page, 'request')).toBeVisible()
  await expect(page).toHaveURL(({ origin, pathname }) => origin + pathname === `${site.url}api/OffsetDelete/`)
})
