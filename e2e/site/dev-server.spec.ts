/** `npm run dev`, as a contributor starts it. Only here does StrictMode run every effect twice. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test as base } from '@playwright/test'
import { freePort } from '../support/free-port.ts'
import { doMainTasks } from '../support/main-tasks.ts'

/** The first visit compiles the stories and serves each source file on its own. */
const TIMEOUT_MS = 600_000

interface DevServer {
  readonly url: string
  readonly readLog: () => string
}

const test = base.extend<object, { server: DevServer }>({
  server: [
    // Playwright reads a fixture's dependencies from this pattern.
    async ({ browserName: _ }, use) => {
      const port = String(await freePort())
      // With --force, the libraries are bundled anew, as in a fresh clone.
      const command = `npm run dev -- --host 127.0.0.1 --port ${port} --strictPort --force`
      const child = spawn(command, { shell: true, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
      const closed = once(child, 'close')
      let log = ''
      await new Promise<void>((resolve, reject) => {
        for (const output of [child.stdout, child.stderr])
          output.on('data', (text) => {
            log += String(text)
            if (log.includes('ready in')) resolve()
          })
        child.on('close', () => reject(new Error(`The dev server exited: ${log}`)))
      })
      await use({ url: `http://127.0.0.1:${port}/`, readLog: () => log })
      // The whole group, because the shell and npm pass no signal on. After SIGTERM, Vite waits for pending work.
      process.kill(-child.pid!, 'SIGKILL')
      await closed
    },
    { scope: 'worker', timeout: TIMEOUT_MS },
  ],
  baseURL: ({ server }, use) => use(server.url),
})

test.skip(process.platform === 'win32', 'Windows has no process groups')
// In one worker, so that one server bundles the libraries.
test.describe.configure({ mode: 'default', timeout: TIMEOUT_MS })

test('the dev server edits, decodes and lists exchanges, and never reloads for a library', async ({ page, server }) => {
  // These waits end only with the test, because they include compiling.
  for (const url of ['', 'decode/', '?capture=first-steps']) {
    await page.goto(url)
    await page.getByRole('heading', { level: 1 }).waitFor()
  }
  await doMainTasks(page)
  expect(server.readLog()).not.toMatch(/new dependencies|reload/)
})

test('the dev server has the screenshots of the manual', async ({ page }) => {
  await page.goto('manual/')
  const screenshots = page.locator('img[src$=".png"]')
  await screenshots.first().waitFor()
  for (const screenshot of await screenshots.all()) {
    await screenshot.scrollIntoViewIfNeeded()
    await expect(screenshot).toHaveJSProperty('naturalWidth', Number(await screenshot.getAttribute('width')))
  }
})

test('the dev server searches the text of the last build', async ({ page }) => {
  await page.goto('reference/')
  await page.locator('#search').click()
  await page.keyboard.type('xerial')
  await page.getByRole('option', { name: /^Snappy/ }).waitFor()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/record-batch\/#snappy$/)
})
