/** React's production build is silent about most mistakes, so this builds the site with React's development checks. */
import { mkdtempSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { build } from 'vite'
import apis from '../codec/catalog/apis.json' with { type: 'json' }
import { createStaticServer } from '../cli/server/static-server.mjs'
import { onConsole } from './support/service-worker.ts'

test('React finds nothing to warn about when it hydrates the pages', async ({ page }) => {
  // A build and 96 pages take 200 seconds on two slow cores.
  test.setTimeout(1_200_000)
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-checked-'))
  const server = createStaticServer(folder, '/')
  try {
    await build({
      logLevel: 'error',
      define: { 'process.env.NODE_ENV': '"development"' },
      build: { outDir: folder, minify: false },
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const root = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`
    const paths = ['', ...apis.map(({ name }) => `api/${name}/`)]
    const messages: string[] = []
    let url = ''
    const note = (text: string) => messages.push(`${url}: ${text}`)
    onConsole(page, (message) => note(message.text()))
    page.on('pageerror', (error) => note(error.message))
    for (url of paths) {
      await page.goto(root + url)
      // Loaded after everything that the page shows.
      await page.locator('#search').focus()
      await expect(page.locator('.search-list')).toBeVisible()
    }
    // Only the development build recommends React's DevTools, so this shows that it ran.
    const isAdvice = (line: string) => line.includes('React DevTools')
    expect(messages.filter(isAdvice)).toHaveLength(paths.length)
    expect(messages.filter((line) => !isAdvice(line))).toEqual([])
  } finally {
    server.close()
    rmSync(folder, { recursive: true })
  }
})
