/** `npm run pictures` renews the README's screenshots from the last build. */
// @ts-check
import { once } from 'node:events'
import { chromium } from '@playwright/test'
import { createStaticServer } from '../../cli/server/static-server.ts'
import { findBrowser } from '../../e2e/support/find-browser.mjs'

/** @type {Record<string, { url: string, prepare: (page: import('@playwright/test').Page) => Promise<unknown> }>} */
const PICTURES = {
  screenshot: {
    url: 'api/Produce/?values=example',
    prepare: (page) => page.locator('[data-path$="records[0].key"]').getByText('"').first().click(),
  },
  decode: {
    url: 'decode/',
    async prepare(page) {
      await page.getByText('A typical mistake').click()
      await page.getByRole('button', { name: 'Apply fix' }).waitFor()
    },
  },
  learn: {
    url: 'learn/replication/#copy',
    prepare: (page) => page.getByRole('navigation', { name: 'Steps' }).getByText('Step 5 of').waitFor(),
  },
}

const found = findBrowser()
if ('problem' in found) throw new Error(found.problem)
const server = createStaticServer('dist', '/').listen(0, '127.0.0.1')
await once(server, 'listening')
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
const browser = await chromium.launch(found)
try {
  for (const [name, { url, prepare }] of Object.entries(PICTURES)) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' })
    await page.goto(`http://127.0.0.1:${port}/${url}`, { waitUntil: 'networkidle' })
    await prepare(page)
    await page.mouse.move(0, 0)
    await page.screenshot({ path: `docs/${name}.png`, animations: 'disabled' })
  }
} finally {
  await browser.close()
  server.close()
}
