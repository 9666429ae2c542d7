/** The links and stored documents of 2.0.0 still open. See e2e/package/compat/README.md. */
import { expect } from '@playwright/test'
import { readJson } from '../package/compat/fixtures.ts'
import { chooseVersion, expectValue, row, showSide, valuesMenu } from '../support/editor.ts'
import { openStored } from '../support/released-database.ts'
import { freshTest, test } from '../support/shared-tab.ts'

const site = readJson('2.0.0', 'site.json') as Record<
  'unvettedLink' | 'calculatorLink' | 'partitionerLink' | 'compareLink',
  string
>
const { savedAt } = readJson('2.0.0', 'indexeddb.json') as { savedAt: number }
const ERROR_MESSAGE = 'body.Responses[0].ErrorMessage'
const YEAR_MS = 365 * 24 * 3_600_000

test('the links of calculators have their input', async ({ page }) => {
  await page.goto(site.calculatorLink)
  const box = (type: string) =>
    page.getByRole('group', { name: `${type} calculator`, exact: true }).getByLabel('Bytes (hex)')
  await expect(box('VARINT')).toHaveValue('ab 02')
  await expect(box('UUID')).toHaveValue('00 01')
  await page.goto(site.partitionerLink)
  await expect(page.getByLabel('Key', { exact: true })).toHaveValue('customer 47/é')
  await expect(page.getByRole('row', { name: /^Java/ }).getByRole('cell').last()).toHaveText('16')
})

test('links open all fields of a comparison, and keep a value masked', async ({ page }) => {
  await page.goto(site.compareLink)
  await expect(page.getByRole('button', { name: 'All fields' })).toHaveAttribute('aria-pressed', 'true')
  await page.goto(site.unvettedLink)
  await expect(row(page, 'response', ERROR_MESSAGE)).toContainText('••••••••')
})

freshTest('stored version steps say what they lost and made up, and keep what they set aside', async ({ page }) => {
  await openStored(page, /^Produce v9/, '2.0.0')
  await page.goto('')
  await page.getByRole('button', { name: 'Show all 6' }).click()
  await page.getByRole('link', { name: /^Fetch v13/ }).click()
  await expect(
    page.getByRole('alert').filter({ hasText: /has lost CurrentLeaderEpoch.*TopicId.* made up/ }),
  ).toBeVisible()
  await chooseVersion(page, 12)
  await expectValue(page, 'request', 'body.Topics[0].Topic', 'invoices')
})

freshTest('stored edits that were undone for a redo are shown', async ({ page }) => {
  await openStored(page, /^Heartbeat v4/, '2.0.0')
  await expectValue(page, 'request', 'body.GroupId', 'billing')
})

freshTest('a stored response of Error is still called so', async ({ page }) => {
  await openStored(page, /^Produce v9/, '2.0.0')
  await expect(valuesMenu(page)).toContainText(/error/i)
})

freshTest('a stored value that is not known to be harmless is masked, and whole', async ({ page }) => {
  await openStored(page, /^IncrementalAlterConfigs v1/, '2.0.0')
  await showSide(page, 'response')
  await expect(row(page, 'response', ERROR_MESSAGE)).toContainText('••••••••')
  await page.getByRole('button', { name: 'Show secrets' }).first().click()
  await expectValue(page, 'response', ERROR_MESSAGE, 'Cannot use plugin-value here')
})

freshTest('after a year, only the documents with edits are left', async ({ page }) => {
  await openStored(page, /^ping\.pcap/, '2.0.0')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('ping.pcap')
  await page.clock.setSystemTime(savedAt + YEAR_MS)
  await page.goto('')
  await expect(page.getByRole('region', { name: 'Recent documents' }).getByRole('link')).toHaveText([
    /^IncrementalAlterConfigs v1/,
    /^Produce v9/,
    /^Heartbeat v4/,
    /^Fetch v13/,
  ])
})
