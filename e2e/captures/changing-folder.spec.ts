/** A broker's directory whose files change after it was dropped, or go after `wirescope serve` has started. */
import { appendFileSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { expect, type Page, test } from '@playwright/test'
import { dropFolder } from '../support/drop-folder.mjs'
import { startCli } from '../support/start-cli.ts'

const ZERO = '0'.repeat(20)

/** Returns the folder. With their zeros, the segments are too large for the page to keep in memory. */
function writeDirectory(): string {
  const folder = test.info().outputPath('data')
  const segment = Buffer.concat([readFileSync(`codec/testdata/files/paid-0/${ZERO}.log`)], 20_000)
  for (const partition of ['paid-0', 'paid-1']) {
    mkdirSync(`${folder}/${partition}`, { recursive: true })
    writeFileSync(`${folder}/${partition}/${ZERO}.log`, segment)
  }
  return folder
}

/** Returns the folder, once the page has read it. */
async function dropDirectory(page: Page): Promise<string> {
  const folder = writeDirectory()
  await page.goto('?capture=first-steps')
  await expect(page.getByRole('heading', { name: 'No findings', exact: true })).toBeVisible()
  await dropFolder(page, folder)
  // The sample has six records too, so their count alone does not show that the folder is open.
  await expect(page.getByRole('heading', { name: '2 partitions', level: 1 })).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Records' })).toContainText('6')
  return folder
}

test('a dropped file that changes is named, and the other records are listed', async ({ page }) => {
  const folder = await dropDirectory(page)
  const records = page.getByRole('tab', { name: 'Records' })
  appendFileSync(`${folder}/paid-0/${ZERO}.log`, Buffer.alloc(1))
  utimesSync(`${folder}/paid-0/${ZERO}.log`, 1, 1)
  await records.click()
  await expect(page.getByText(/has changed.*wirescope serve.*data\/paid-0/)).toBeVisible()
  await expect(records).toContainText('3')
})

test('a warning about a changed file ends with its selection, and a filter says what it left out', async ({ page }) => {
  const folder = await dropDirectory(page)
  await page.getByRole('tab', { name: 'Batches' }).click()
  rmSync(`${folder}/paid-0/${ZERO}.log`)
  const batches = page.getByRole('listbox', { name: 'Batches' }).getByRole('option')
  await batches.nth(1).click()
  await expect(page.locator('.message')).toContainText('The selected bytes cannot be read')
  await batches.last().click()
  await expect(page.locator('.message')).toHaveCount(0)
  await page.getByRole('searchbox', { name: 'Filter batches' }).fill('value:absent')
  await expect(page.locator('.list-empty')).toContainText('were not searched')
})

test('a served folder opens without the file that has gone', async ({ page }) => {
  const folder = writeDirectory()
  writeFileSync(`${folder}/paid-1/${ZERO}.index`, Buffer.alloc(80_000))
  const cli = await startCli(['serve', folder])
  try {
    rmSync(`${folder}/paid-0/${ZERO}.log`)
    await page.goto(cli.url.href)
    await expect(
      page.getByText(`Could not read paid-0/${ZERO}.log: there is no such file. For newer files`),
    ).toBeVisible()
    await page.getByRole('tab', { name: 'Batches 5' }).click()
    await expect(page.getByRole('option', { name: 'Offset index' })).toContainText('80')
  } finally {
    cli.child.kill()
  }
})
