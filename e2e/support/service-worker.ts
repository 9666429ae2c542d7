import type { Page } from '@playwright/test'

/** Waits until the service worker has all files and serves the page. */
export async function waitUntilCached(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated')
  // Otherwise the HTTP cache could supply a file that the service worker lacks.
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
}
