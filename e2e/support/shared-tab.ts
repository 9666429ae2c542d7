/**
 * A `test` whose page is one tab for each worker, reset between tests. It keeps the renderer and the compiled scripts, which
 * cost more than most tests do. Playwright's `reuseContext` would clear the cache, and keep history and permissions.
 *
 * Use `freshTest` for a first visit, for context options (`test.use`) and for changes that the reset cannot undo.
 * After a failure Playwright starts a new worker, and so a new tab.
 */
import { test as freshTest, type Page } from '@playwright/test'

export { freshTest }

export const test = freshTest.extend<object, { tab: Page }>({
  tab: [
    async ({ browser }, use, { project }) => {
      const { baseURL, serviceWorkers, viewport } = project.use
      const context = await browser.newContext({ baseURL, serviceWorkers, viewport })
      const tab = await context.newPage()
      forbid(context, ['addInitScript', 'exposeFunction', 'setOffline'])
      forbid(tab, ['addInitScript', 'exposeFunction', 'clock'])
      await use(tab)
      await context.close()
    },
    { scope: 'worker' },
  ],
  context: async ({ tab, viewport }, use) => {
    await tab.setViewportSize(viewport!)
    await use(tab.context())
    await resetTab(tab)
  },
  page: ({ context }, use) => use(context.pages()[0]!),
})

function forbid(target: object, names: readonly string[]): void {
  for (const name of names)
    Object.defineProperty(target, name, {
      enumerable: false,
      get: () => {
        throw new Error(`${name} would affect later tests in the shared tab: use freshTest.`)
      },
    })
}

const EVENTS = ['console', 'pageerror', 'dialog', 'request', 'requestfailed', 'response']

export async function resetTab(tab: Page): Promise<void> {
  const context = tab.context()
  for (const event of EVENTS) tab.removeAllListeners(event)
  for (const other of context.pages().slice(1)) await other.close()
  for (const target of [context, tab]) await target.unrouteAll({ behavior: 'ignoreErrors' })
  // The site saves documents when it is left. This file has its origin, and no scripts.
  await tab.goto('robots.txt')
  await tab.evaluate(clearStorage)
  await tab.emulateMedia({ colorScheme: 'light', media: null, forcedColors: 'none', reducedMotion: 'no-preference' })
  await tab.mouse.move(-1, -1)
  await context.clearPermissions()
  const session = await context.newCDPSession(tab)
  await session.send('Page.resetNavigationHistory')
  await session.detach()
}

/** Runs in the page. */
async function clearStorage(): Promise<void> {
  localStorage.clear()
  sessionStorage.clear()
  for (const { name = '' } of await indexedDB.databases())
    await new Promise((onsuccess, onerror) => Object.assign(indexedDB.deleteDatabase(name), { onsuccess, onerror }))
}
