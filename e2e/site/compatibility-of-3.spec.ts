/** The links, history entries and stored documents of 3.0.0 still open. See e2e/package/compat/README.md. */
import { expect, type Page } from '@playwright/test'
import { readJson } from '../package/compat/fixtures.ts'
import { chooseVersion, expectValue } from '../support/editor.ts'
import { box } from '../support/paste.ts'
import { openStored, writeDatabase } from '../support/released-database.ts'
import { freshTest as test } from '../support/shared-tab.ts'

interface Entry {
  readonly url: string
  readonly state: object
}

const site = readJson('3.0.0', 'site.json') as Record<'partLink' | 'schemaLink' | 'sequenceLink' | 'text', string> &
  Record<'editorEntry' | 'pasteEntry' | 'calculatorEntry', Entry> &
  Record<'localStorage' | 'sessionStorage', object>

const heading = (page: Page) => page.getByRole('heading', { level: 1 })

async function writeStorage(page: Page): Promise<void> {
  await writeDatabase(page, '3.0.0')
  await page.evaluate((stored) => {
    Object.assign(localStorage, stored.localStorage)
    Object.assign(sessionStorage, stored.sessionStorage)
  }, site)
}

/** As a browser restores a tab. */
async function restoreTab(page: Page, entry: Entry): Promise<void> {
  await writeStorage(page)
  await page.evaluate(({ url, state }) => history.replaceState(state, '', url), entry)
  await page.reload()
}

async function expectElements(page: Page): Promise<void> {
  await expect(heading(page)).toContainText('Topics.Partitions of Metadata response')
  await expect(page.locator('.tree [data-path="Partitions[1].LeaderId"]')).toHaveAccessibleName(/\b7\b/)
}

test('links open elements of an array, a message schema, and the lanes of a sequence', async ({ page }) => {
  await page.goto(site.partLink)
  await expectElements(page)
  await page.goto(site.schemaLink)
  await expectValue(page, 'request', 'body.Zone', 'eu')
  await page.goto(site.sequenceLink)
  await expect(page.getByRole('button', { name: /^Lanes|^Folded/ })).toHaveText([/5 of 6/, /nothing/])
})

test('the editor’s tab has its edit, and the value that its version hides', async ({ page }) => {
  await restoreTab(page, site.editorEntry)
  await expectValue(page, 'request', 'body.GroupId', 'billing')
  await expect(page.getByRole('alert').filter({ hasText: 'cannot carry GroupInstanceId' })).toBeVisible()
  await chooseVersion(page, 3)
  await expectValue(page, 'request', 'body.GroupInstanceId', 'static-7')
})

test('the tab of a paste has its words and its selected field', async ({ page }) => {
  await restoreTab(page, site.pasteEntry)
  await expect(box(page)).toHaveValue(site.text)
  await expect(page.locator('.tree [data-path="header.clientId"]')).toHaveAttribute('aria-selected', 'true')
})

test('the tab of a calculator has its input', async ({ page }) => {
  await restoreTab(page, site.calculatorEntry)
  await expect(page.getByLabel('Key', { exact: true })).toHaveValue('Zoë')
})

test('a comparison, a masked login, elements and a paste without its words open from the list', async ({ page }) => {
  const open = async (name: RegExp): Promise<void> => {
    await page.goto('')
    await page.getByRole('link', { name }).click()
  }
  await openStored(page, /^Comparison/, '3.0.0')
  await expect(page.getByRole('main')).toContainText('777')
  await open(/^Pasted bytes.*SaslAuthenticate/)
  await expect(page.getByText(/^Asterisks stand in place of a password/)).toBeVisible()
  await open(/^Pasted bytes.*LeaderId 7/)
  await expectElements(page)
  await open(/^Pasted bytes.*Metadata v1/)
  await expect(heading(page)).toHaveText('Metadata request v1')
})

test('a document has its schema, and so has the browser; a draft and the port are kept', async ({ page }) => {
  await writeStorage(page)
  await page.goto('')
  await page.getByRole('link', { name: /^LeaveGroup v4/ }).click()
  await expectValue(page, 'request', 'body.Zone', 'eu')
  await expect(page.getByRole('note', { name: 'Schema' }).first()).toContainText('your schema')
  await page.goto('api/SaslHandshake/?v=1&view=schema')
  await expect(page.getByRole('textbox', { name: 'Schema of SaslHandshakeRequest' })).toHaveValue('// not applied yet')
  await page.goto('exercises/broker/')
  await expect(page.getByLabel('Port', { exact: true })).toHaveValue('9192')
})
