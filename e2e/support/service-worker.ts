import type { ConsoleMessage, Page } from '@playwright/test'

/** Waits until the service worker has all files and serves the page. */
export async function waitUntilCached(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated')
  // Otherwise the HTTP cache could supply a file that the service worker lacks.
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
}

/** Playwright says this itself, on every page that stays open until the site registers its worker. */
const BLOCKED = 'Service Worker registration blocked by Playwright'

/** Listens to the console messages of the site and the browser, which are the same however long a page is open. */
export function onConsole(page: Page, listener: (message: ConsoleMessage) => void): void {
  page.on('console', (message) => {
    if (message.text() !== BLOCKED) listener(message)
  })
}
