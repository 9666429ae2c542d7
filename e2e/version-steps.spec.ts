/** A step to another version: the selection stays or goes to the successor, and rows say what the step did to them. */
import { expect, type Page } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { chooseVersion, openApi, row, type } from './support/workbench.ts'

const readout = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })
const mark = (page: Page, path: string) => row(page, 'request', path).locator('.row-step')

async function expectSelected(page: Page, path: string): Promise<void> {
  await expect(row(page, 'request', path)).toHaveAttribute('aria-selected', 'true')
  await expect(page).toHaveURL((url) => url.searchParams.get('at') === path)
}

test('the selection stays, also where its bytes have moved', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=11')
  await row(page, 'request', 'body.Topics[0].Partitions[0].FetchOffset').locator('.row-name').click()
  for (const version of [12, 13, 17, 5]) {
    await chooseVersion(page, version)
    await expectSelected(page, 'body.Topics[0].Partitions[0].FetchOffset')
    await expect(page.locator('.mark.selected').first()).toBeInViewport()
    await expect(readout(page).locator('.readout-note')).toHaveCount(0)
  }
})

test('rows that are new, gone or written in another way are marked until the next edit', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=12')
  await chooseVersion(page, 13)
  await expect(mark(page, 'body.Topics[0].TopicId')).toHaveText('new in v13')
  await expect(mark(page, 'body.Topics[0]')).toHaveText('without Topic')
  await expect(mark(page, 'body.MaxWaitMs')).toHaveCount(0)
  await type(page, 'request', 'body.MaxWaitMs', '500')
  await expect(page.locator('[data-side=request] .row-step')).toHaveCount(0)

  await openApi(page, 'Fetch', '?v=11')
  await chooseVersion(page, 12)
  await expect(mark(page, 'body.Topics')).toHaveText('encoded differently in v12')
  await expect(mark(page, 'body.Topics[0].Topic')).toHaveText('encoded differently in v12')
})

test('where the selected field is gone, what came in its place is selected, and the readout says so', async ({
  page,
}) => {
  await openApi(page, 'Fetch', '?v=12')
  await row(page, 'request', 'body.Topics[0].Topic').locator('.row-name').click()
  await chooseVersion(page, 13)
  await expectSelected(page, 'body.Topics[0].TopicId')
  await expect(readout(page).locator('.readout-note')).toHaveText('v13 has TopicId in place of Topic.')
  await chooseVersion(page, 12)
  await expectSelected(page, 'body.Topics[0].Topic')
  await expect(readout(page).locator('.readout-note')).toHaveText('v12 has Topic in place of TopicId.')
  // Without a successor: what contained it.
  await row(page, 'request', 'body.Topics[0].Partitions[0].LastFetchedEpoch').locator('.row-name').click()
  await chooseVersion(page, 11)
  await expectSelected(page, 'body.Topics[0].Partitions[0]')
  await expect(readout(page).locator('.readout-note')).toHaveText('v11 does not have LastFetchedEpoch.')
})
