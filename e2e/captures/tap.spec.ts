/** `wirescope tap` as people use it: it forwards a live client, and its own page shows the frames as they come. */
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { exchanges, frame, selected, showExchanges, showFrame } from '../support/conversation.ts'
import { startCli } from '../support/start-cli.ts'

let home: string
let tap: ChildProcessWithoutNullStreams
let pageUrl: string

test.beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'wirescope-tap-'))
  // The token that the tap stores for the next start must not be that of the person who runs the tests.
  const env = { ...process.env, HOME: home, XDG_STATE_HOME: home }
  const { child, url } = await startCli(['tap', '--example'], { env })
  tap = child
  pageUrl = url.href
})

test.afterEach(() => {
  tap.kill('SIGINT')
  rmSync(home, { recursive: true, force: true })
})

test('frames of a live client appear, a pause stops the list, and a frame opens', async ({ page }) => {
  await page.goto(pageUrl)
  await showExchanges(page)
  await expect(exchanges(page).nth(3)).toBeVisible()
  await expect(page).not.toHaveURL(/secret/)
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('button', { name: /^\d+ new$/ })).toBeVisible()
  // The list has followed the newest rows, so the first ones can be out of sight.
  await page.getByRole('listbox', { name: 'Exchanges' }).press('Home')
  await expect(selected(page)).toContainText('ApiVersions')
  await exchanges(page).filter({ hasText: 'ApiVersions' }).first().click()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request')).toContainText('ApiVersions')
  await page.getByRole('button', { name: 'Resume' }).click()
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
})

test('another origin and a missing secret get nothing', async ({ page }) => {
  const { origin, hash } = new URL(pageUrl)
  const secret = hash.replace('#secret=', '')
  const status = async (headers: Record<string, string>): Promise<number> =>
    (await page.request.get(`${origin}/live/frames`, { headers })).status()
  expect(await status({})).toBe(403)
  expect(await status({ 'x-wirescope-secret': `${secret.slice(1)}x` })).toBe(403)
  expect(await status({ 'x-wirescope-secret': secret, origin: 'https://example.org' })).toBe(403)
  expect(await status({ 'x-wirescope-secret': secret, host: 'example.org' })).toBe(403)
})
