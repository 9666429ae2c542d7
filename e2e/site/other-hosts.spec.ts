/** The site on plain HTTP and inside another site, where it has neither the Clipboard API nor Web Locks. */
import { expect, test, type FrameLocator, type Page } from '@playwright/test'
import { expectValue, type } from '../support/editor.ts'
import { onPlainHost } from '../support/plain-host.ts'
import { expectStored } from '../support/stored-documents.ts'

const EDITOR = 'api/OffsetDelete/?values=example'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

/** Reads it in another tab, which is a secure context. */
async function readClipboard(page: Page): Promise<string> {
  const reader = await page.context().newPage()
  await reader.goto('robots.txt')
  const text = await reader.evaluate(() => navigator.clipboard.readText())
  await reader.close()
  return text
}

async function copyLink(site: Page | FrameLocator) {
  await site.getByRole('button', { name: 'Share', exact: true }).click()
  const dialog = site.getByRole('dialog', { name: 'Share' })
  await dialog.getByRole('button', { name: 'Copy link' }).click()
  return dialog
}

test('on plain HTTP, a dialog and a menu copy their text', async ({ page, baseURL }) => {
  await page.goto(onPlainHost(baseURL, EDITOR))
  expect(await page.evaluate(() => isSecureContext)).toBe(false)
  await type(page, 'request', 'body.GroupId', 'mine')
  const dialog = await copyLink(page)
  await expect(dialog).toContainText('Copied')
  await expect(dialog.getByRole('button', { name: 'Copy link' })).toBeFocused()
  expect(await readClipboard(page)).toBe(await dialog.getByRole('textbox', { name: 'Link' }).inputValue())
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: /^Copy/ }).first().click()
  await page.getByRole('menuitem', { name: 'Base64' }).click()
  await expect(page.getByText('is copied as Base64')).toBeVisible()
  expect(Buffer.from(await readClipboard(page), 'base64').toString('latin1')).toContain('\0\x04mine')
})

test('inside another site, a link is copied', async ({ page, baseURL }) => {
  await page.goto(onPlainHost(baseURL, 'robots.txt'))
  await page.setContent(`<iframe src="${baseURL}${EDITOR}" width="1300" height="800"></iframe>`)
  const dialog = await copyLink(page.frameLocator('iframe'))
  await expect(dialog).toContainText('Copied')
  expect(await readClipboard(page)).toBe(await dialog.getByRole('textbox', { name: 'Link' }).inputValue())
})

test('a command that claims success and copies nothing is reported as a failure', async ({ page, baseURL }) => {
  await page.goto(onPlainHost(baseURL, EDITOR))
  await page.evaluate(() => Object.assign(document, { execCommand: () => true }))
  const dialog = await copyLink(page)
  await expect(dialog).toContainText('The text is selected')
  await expect(dialog.getByRole('textbox', { name: 'Link' })).toBeFocused()
})

test('on plain HTTP, a document is stored once across reloads, and each of two tabs saves its own edit', async ({
  page,
  baseURL,
  context,
}) => {
  await page.goto(onPlainHost(baseURL, EDITOR))
  for (const group of ['one', 'two', 'three']) {
    await page.reload()
    await type(page, 'request', 'body.GroupId', group)
    await expectStored(page, [new RegExp(Buffer.from(group).toString('hex'))])
  }

  // A browser gives a duplicated tab the URL and the state of the history entry.
  const other = await context.newPage()
  await other.goto(page.url())
  await other.evaluate((state) => history.replaceState(state, ''), await page.evaluate(() => history.state as unknown))
  await other.reload()
  await expectValue(other, 'request', 'body.GroupId', 'three')
  await type(other, 'request', 'body.GroupId', 'three!')
  await type(page, 'request', 'body.GroupId', 'three?')
  await expectStored(page, [/0006746872656521/, /000674687265653f/])
})
