/** A record's row, the opened record and the filter agree on how its transaction ended. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect } from '@playwright/test'
import { drop } from '../support/conversation.ts'
import { test } from '../support/shared-tab.ts'

test('the records of a transaction that timed out are told from committed ones', async ({ page }) => {
  await page.goto('')
  await drop(page, 'timeout.pcap', gunzipSync(readFileSync('codec/testdata/captures/transactions/timeout.pcap.gz')))
  await page.getByRole('tab', { name: /^Records/ }).click()
  const rows = page.getByRole('row').filter({ hasText: /^Produce.*cust-/ })
  await rows.first().click()
  await expect(page.locator('.exchange-head')).toContainText('Transaction committed')
  await page.getByRole('searchbox', { name: /^Filter/ }).fill('Produce aborted')
  await expect(rows).toHaveText(Array.from({ length: 5 }, () => /cust-1[5-9].*aborted/))
  await rows.first().click()
  await expect(page.locator('.exchange-head')).toContainText('Transaction aborted')
})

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
