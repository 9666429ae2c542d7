import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { chooseVersion, expectHex, openApi, row } from '../support/editor.ts'

test('from Fetch v11 to v12 compact encodings and tag counts appear', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=11&tab=both&tree=every')
  await expect(row(page, 'request', 'body.Topics.length')).toContainText('int32')
  await expect(row(page, 'request', 'body._tags')).toHaveCount(0)
  await expect(row(page, 'request', 'header._tags')).toHaveCount(0)
  const fixed = '00'.repeat(4 + 4 + 4 + 4 + 1 + 4 + 4)
  const topicOfV11 = `00000001 0000 00000001 ${'00'.repeat(4 + 4 + 8 + 8 + 4)}`
  const forgottenOfV11 = '00000001 0000 00000001 00000000'
  await expectHex(page, 'request', `00000059 0001 000b 00000000 0000 ${fixed} ${topicOfV11} ${forgottenOfV11} 0000`)

  await chooseVersion(page, 12)
  await expect(page).toHaveURL(/v=12/)
  await expect(row(page, 'request', 'body.Topics.length')).toContainText('uvarint')
  await expect(row(page, 'request', 'body._tags')).toBeVisible()
  await expect(row(page, 'request', 'header._tags')).toBeVisible()
  await expect(row(page, 'response', 'header._tags')).toBeVisible()
  await expect(page.getByRole('definition').filter({ hasText: 'request v2, response v1' })).toBeVisible()
  // Counts and lengths plus one in one byte, the new LastFetchedEpoch, a tag count after each structure and the header.
  const topicOfV12 = `02 01 02 ${'00'.repeat(4 + 4 + 8 + 4 + 8 + 4)} 00 00`
  const forgottenOfV12 = '02 01 02 00000000 00'
  await expectHex(page, 'request', `00000053 0001 000c 00000000 0000 00 ${fixed} ${topicOfV12} ${forgottenOfV12} 01 00`)
})
