import { expect, test } from '@playwright/test'
import { openApi } from '../support/editor.ts'

test('parts whose code arrives while React draws them are drawn without an error', async ({ page }) => {
  const faults: string[] = []
  page.on('pageerror', (error) => faults.push(`${page.url()}: ${error.message}`))
  // React continues a render by a message to itself. On a busy machine the code arrives before that message.
  await page.addInitScript(() => {
    const port = MessagePort.prototype as { postMessage: (message: unknown) => void }
    const send = port.postMessage
    port.postMessage = function (message) {
      setTimeout(() => send.call(this, message), 150)
    }
  })
  await page.goto('.')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()

  await page.waitForLoadState('networkidle')
  await openApi(page, 'Fetch')
  await page.waitForLoadState('networkidle')
  expect(faults).toEqual([])
})
