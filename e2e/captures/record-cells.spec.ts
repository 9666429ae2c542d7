/** What is selected in a record’s row can be used as a filter. */
import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'

test('a selected cell is a filter, without the mark and the schema beside its value', async ({ page }) => {
  await page.goto('?capture=avro-protobuf&tab=records')
  const filter = page.getByRole('searchbox', { name: /^Filter/ })
  await filter.fill('Produce tombstone')
  const rows = page.getByRole('row').filter({ hasText: /^Produce/ })
  await expect(rows).toHaveCount(1)
  const terms: string[] = []
  for (const [column, name] of ['key', 'value'].entries()) {
    await rows.locator('.record-part').nth(column).selectText()
    terms.push(`${name}=${await page.evaluate(() => getSelection()!.toString().trim())}`)
  }
  expect(terms).toEqual(['key={"shop":"north","id":1000}', 'value=null'])
})
