/** A step to another version: the selection stays or goes to the successor, and rows say what the step did to them. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { chooseVersion, openApi, row } from '../support/editor.ts'

const inspector = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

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
    await expect(inspector(page).locator('.inspector-note')).toHaveCount(0)
  }
})
