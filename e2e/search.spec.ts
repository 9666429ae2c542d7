import { expect } from '@playwright/test'
import apis from '../codec/catalog/apis.json' with { type: 'json' }
import { test } from './support/shared-tab.ts'
import { openApi, row } from './support/workbench.ts'

test('a slash reaches the search, which finds by name, key and initials', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const go = async (typed: string, name: string): Promise<void> => {
    const box = page.getByRole('combobox', { name: /find an api/i })
    await page.keyboard.press('/')
    await expect(box).toBeFocused()
    await box.pressSequentially(typed)
    await expect(page.getByRole('option').first()).toContainText(name)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible()
    await page.getByRole('heading', { level: 1 }).click()
  }
  await go('metad', 'Metadata')
  await go('18', 'ApiVersions')
  await go('dtp', 'DescribeTopicPartitions')
})

test('a search without a result says what to do', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('zzzz')
  await expect(page.getByText(/no api/i).first()).toBeVisible()
})

test('the list has only what was found for the text as it is now', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const box = page.getByRole('combobox', { name: /find an api/i })
  // Both ideas lead to the same place.
  await box.fill('co')
  for (const name of ['Control record', 'Compression'])
    await expect(page.getByRole('option', { name: new RegExp(`^${name}`) })).toBeVisible()
  await box.fill('heartbeat')
  await expect(page.getByRole('option').first()).toContainText('Heartbeat')
  await expect(page.getByRole('option', { name: /^(Control record|Compression)/ })).toHaveCount(0)
})

test('the front page lists every API in groups', async ({ page }) => {
  await page.goto('')
  for (const { name } of apis)
    await expect(
      page
        .getByRole('main')
        .getByRole('link', { name: new RegExp(`\\b${name}\\b`) })
        .first(),
    ).toBeVisible()
  await page
    .getByRole('main')
    .getByRole('link', { name: /\bOffsetDelete\b/ })
    .first()
    .click()
  await expect(page.getByRole('heading', { level: 1, name: 'OffsetDelete' })).toBeVisible()
  await page.goBack()
  await expect(
    page
      .getByRole('main')
      .getByRole('link', { name: /\bOffsetDelete\b/ })
      .first(),
  ).toBeVisible()
})

test('leaving the search by Tab chooses nothing', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const box = page.getByRole('combobox', { name: /find an api/i })
  await box.click()
  await box.pressSequentially('metad')
  await expect(page.getByRole('option').first()).toContainText('Metadata')
  await page.keyboard.press('Tab')
  await expect(box).not.toBeFocused()
  await expect(page.getByRole('option')).toHaveCount(0)
  await expect(page.getByRole('heading', { level: 1, name: 'OffsetDelete', exact: true })).toBeVisible()
})

for (const [what, api, name, path] of [
  ['a field opens an API with the field selected', 'Metadata', 'TopicId', 'body.Topics[0].TopicId'],
  ['an optional field opens in bytes that have it', 'Produce', 'NodeEndpoints', 'body.NodeEndpoints'],
] as const)
  test(what, async ({ page }) => {
    await openApi(page, 'OffsetDelete')
    await page.keyboard.press('/')
    await page.keyboard.type(`${api} ${name}`)
    await page.getByRole('option', { name: new RegExp(`${name}.*${api} response`) }).click()
    await expect(page.getByRole('heading', { level: 1, name: api })).toBeVisible()
    await expect(row(page, 'response', path)).toHaveAttribute('aria-selected', 'true')
  })

test('an error code says what it means and where it occurs', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('UNKNOWN_TOPIC_ID')
  await expect(page.getByRole('option').first()).toContainText('UNKNOWN_TOPIC_ID')
  await page.keyboard.press('Enter')
  const entry = page.locator('#UNKNOWN_TOPIC_ID')
  await expect(page).toHaveURL(/reference\/errors\/#UNKNOWN_TOPIC_ID$/)
  await expect(entry).toBeInViewport()
  await expect(entry).toContainText('Retriable.')
  await expect(entry).toContainText('The Java exception is UnknownTopicIdException.')
  await entry.getByRole('link', { name: 'Fetch', exact: true }).click()
  await expect(entry).toBeHidden()
  await expect(page.getByRole('heading', { level: 1, name: 'Fetch' })).toBeVisible()
  await expect(row(page, 'response', 'body.Responses[0].Partitions[0].ErrorCode')).toHaveAttribute(
    'aria-selected',
    'true',
  )
})

test('an error is found by its old name, which its entry has too', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  await page.keyboard.type('NOT_LEADER_FOR_PARTITION')
  await page.getByRole('option', { name: /NOT_LEADER_OR_FOLLOWER/ }).click()
  const entry = page.locator('#NOT_LEADER_OR_FOLLOWER')
  await expect(entry).toContainText('NotLeaderOrFollowerException. Its old name is NOT_LEADER_FOR_PARTITION.')
})

test('ideas lead to a place where they can be seen', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const batch = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
  for (const [name, path, text] of [
    ['CRC', `${batch}.crc`, 'crc'],
    ['Tombstone', `${batch}.records[3].value`, 'null'],
  ] as const) {
    await page.keyboard.press('/')
    await page.keyboard.type(name)
    await expect(page.getByRole('option').first()).toContainText(name)
    await page.keyboard.press('Enter')
    await expect(row(page, 'request', path)).toHaveAttribute('aria-selected', 'true')
    await expect(row(page, 'request', path)).toContainText(text)
  }
})

test('a lesson is found by its topic', async ({ page }) => {
  await page.goto('')
  await page.keyboard.press('/')
  await page.keyboard.type('rebalance')
  await page.getByRole('option', { name: /consumer group and its rebalance/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('A consumer group and its rebalance')
})
