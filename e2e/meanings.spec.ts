/** Names of codes and words on APIs: in the tree, in the readout, in editors and under the title. */
import { expect, type Page } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { chooseVersion, fill, openApi, row, type } from './support/workbench.ts'

const readout = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

test('the page of ApiVersions shows each key by name', async ({ page }) => {
  // Filling one side keeps the tree of the small frames, so the table is asked for.
  await openApi(page, 'ApiVersions', '?v=3&tree=compact')
  await fill(page, 'response')
  const keys = page.locator('[data-path^="body.ApiKeys["][data-path$=".ApiKey"]')
  await expect(keys.first()).toHaveText('0 Produce')
  for (const text of await keys.allTextContents()) expect(text).toMatch(/^\d+ [A-Z]\w+$/)
  await row(page, 'response', 'body.ApiKeys[1].ApiKey').click()
  await expect(readout(page).locator('.node-meaning b')).toHaveText('Fetch')
})

test('an error code has its name and sentence, and beside it what the field is for', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await type(page, 'response', 'body.ErrorCode', '27')
  await expect(readout(page).locator('.node-meaning')).toContainText('REBALANCE_IN_PROGRESS')
  await expect(readout(page).locator('.node-meaning')).toContainText('Not retriable.')
  await expect(readout(page).locator('.node-meaning .is-field')).not.toBeEmpty()
  await row(page, 'response', 'body.ThrottleTimeMs').locator('.row-name').click()
  const words = row(page, 'response', 'body.ErrorCode').locator('.row-meaning')
  await expect(words).toHaveText('REBALANCE_IN_PROGRESS')
})

test('an error code of 0 is named too, and keeps its description', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await expect(row(page, 'response', 'body.ErrorCode').locator('.row-words')).not.toBeEmpty()
  await expect(row(page, 'response', 'body.ErrorCode').locator('.row-meaning')).toHaveText('NONE')
})

test('a code is typed as a number, known or not, typed by name, or picked by name', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  const code = row(page, 'response', 'body.ErrorCode')
  const expectCode = (value: number) => expect(code).toHaveAttribute('aria-label', `ErrorCode int16 ${String(value)}`)
  await type(page, 'response', 'body.ErrorCode', '999')
  await expectCode(999)
  await type(page, 'response', 'body.ErrorCode', 'not coordinator')
  await expectCode(16)
  await code.getByRole('combobox', { name: 'ErrorCode by name' }).selectOption({ label: 'UNKNOWN_MEMBER_ID (25)' })
  await expectCode(25)
})

test('authorized operations are switches', async ({ page }) => {
  await openApi(page, 'DescribeCluster', '?v=0')
  const operations = row(page, 'response', 'body.ClusterAuthorizedOperations')
  await operations.locator('.row-name').click()
  await operations.getByRole('button', { name: 'ALTER', exact: true }).click()
  await expect(operations.getByRole('textbox')).toHaveValue('128')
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
  await chooseVersion(page, 2)
  await expect(about).toContainText('v1 to v2')
  await page.keyboard.press('Escape')
  await expect(about).toBeHidden()
})

test('a version says what it has that the one before had not', async ({ page }) => {
  await openApi(page, 'Produce', '?v=13')
  await expect(page.locator('.version-changes')).toContainText('adds TopicId, drops Name')
  await expect(page.locator('.version-changes button')).toHaveAttribute(
    'title',
    /^Request: adds TopicData\.TopicId.*v12 and v13/,
  )
  await chooseVersion(page, 9)
  await expect(page.locator('.version-changes button')).toHaveAttribute('title', /compact lengths/)
})
