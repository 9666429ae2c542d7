/** Names of codes and words on APIs: in the tree, in the readout, in editors and under the title. */
import { expect, type Page } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { fill, openApi, row, type } from './support/workbench.ts'

const readout = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

test('the page of ApiVersions shows each key by name', async ({ page }) => {
  await openApi(page, 'ApiVersions', '?v=3')
  await fill(page, 'response')
  const keys = page.locator('[data-path^="body.ApiKeys["][data-path$=".ApiKey"] .row-value')
  await expect(keys.first()).toHaveText('0 Produce')
  for (const text of await keys.allTextContents()) expect(text).toMatch(/^\d+ [A-Z]\w+$/)
  await row(page, 'response', 'body.ApiKeys[1].ApiKey').locator('.row-name').click()
  await expect(readout(page).locator('.node-meaning b')).toHaveText('Fetch')
})

test('an error code has its name and sentence, and beside it what the field is for', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await type(page, 'response', 'body.ErrorCode', '27')
  await expect(readout(page).locator('.node-meaning')).toContainText('REBALANCE_IN_PROGRESS')
  await expect(readout(page).locator('.node-meaning')).toContainText('Not retriable.')
  await expect(readout(page).locator('.node-meaning .is-field')).not.toBeEmpty()
  await row(page, 'response', 'body.ThrottleTimeMs').locator('.row-name').click()
  const words = row(page, 'response', 'body.ErrorCode').locator('.row-words')
  await expect(words.locator('b')).toHaveText('REBALANCE_IN_PROGRESS')
})

test('a code that says that all is well takes no room', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await expect(row(page, 'response', 'body.ErrorCode').locator('.row-words')).not.toBeEmpty()
  await expect(row(page, 'response', 'body.ErrorCode').locator('.row-words b')).toHaveCount(0)
})

test('a code is typed as a number, known or not, typed by name, or picked by name', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  const code = row(page, 'response', 'body.ErrorCode')
  const value = readout(page).locator('.node-value')
  await type(page, 'response', 'body.ErrorCode', '999')
  await expect(value).toHaveText(/^999\b/)
  await type(page, 'response', 'body.ErrorCode', 'not coordinator')
  await expect(value).toHaveText(/^16\b/)
  await code.getByRole('combobox', { name: 'ErrorCode by name' }).selectOption({ label: 'UNKNOWN_MEMBER_ID (25)' })
  await expect(value).toHaveText(/^25\b/)
})

test('authorized operations are switches', async ({ page }) => {
  await openApi(page, 'DescribeCluster', '?v=0')
  const operations = row(page, 'response', 'body.ClusterAuthorizedOperations')
  await operations.locator('.row-name').click()
  await operations.getByRole('button', { name: 'ALTER', exact: true }).click()
  await expect(readout(page).locator('.node-value')).toHaveText(/^128\b/)
  await expect(readout(page).locator('.node-steps')).toContainText('Bit 7')
})

test('"About" tells what the API is for, since when it exists, and why its headers have their versions', async ({
  page,
}) => {
  await openApi(page, 'ApiVersions', '?v=4')
  await page.getByRole('button', { name: 'About' }).click()
  const about = page.getByRole('region', { name: 'About ApiVersions', exact: true })
  await expect(about).toContainText(/Since Kafka 0\.10/)
  await expect(about).toContainText('always has header v0')
  await expect(about).toContainText('v3 to v4')
  // It follows the version until it is closed.
  await page.getByRole('radio', { name: /^Version 2/ }).click()
  await expect(about).toContainText('v1 to v2')
  await page.keyboard.press('Escape')
  await expect(about).toBeHidden()
})

test('a version says what it has that the one before had not', async ({ page }) => {
  await openApi(page, 'Produce', '?v=13')
  await expect(page.locator('.version-changes')).toContainText('v12 to v13 adds TopicId')
  await page.getByRole('radio', { name: /^Version 9/ }).click()
  await expect(page.locator('.version-changes')).toContainText('compact lengths')
})
