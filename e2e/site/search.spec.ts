import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi, row } from '../support/editor.ts'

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
