/** A field for a secret can be typed in to its end, and is masked when it is left. */
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { test } from '../support/shared-tab.ts'
import { grid, openApi, row, showSide, type } from '../support/editor.ts'

test('a token stays open while it is typed and is masked afterwards, also for copying', async ({ page }) => {
  await openApi(page, 'RenewDelegationToken', '?v=2')
  const hmac = row(page, 'request', 'body.Hmac')
  await hmac.click()
  const field = hmac.getByRole('textbox')
  await field.fill('s3c')
  await expect(page.getByRole('button', { name: 'Show secrets' })).toBeVisible()
  await field.fill('s3cr3t')
  await row(page, 'request', 'body.RenewPeriodMs').click()
  await expect(hmac).toContainText('••••••••')
  await hmac.click()
  await grid(page, 'request').press('ControlOrMeta+c')
  await expect(page.getByText(/^Not copied/)).toBeVisible()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('button', { name: 'Copy anyway' }).click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('73 33 63 72 33 74')
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expect(hmac).toContainText('s3cr3t')
  // The URL is masked even while secrets are shown.
  await expect(page).toHaveURL(/at=[^&]*Hmac.*#1\./)
  await page.reload()
  await expect(page.getByText('Asterisks stand in place of a password or a token')).toBeVisible()
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expect(hmac).toContainText('***')
})

test('masked bytes do not leave the page in a link, also in that of the other side, or as a file', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'CreateDelegationToken', '?v=3')
  await showSide(page, 'response')
  await type(page, 'response', 'body.Hmac', 's3cr3t')
  await row(page, 'response', 'body.ThrottleTimeMs').click()
  await page.evaluate(() => navigator.clipboard.writeText('before'))
  const choose = async (item: RegExp, confirmation: RegExp): Promise<void> => {
    await page.getByRole('button', { name: 'Copy the response as' }).click()
    await page.getByRole('menuitem', { name: item }).click()
    await expect(page.getByText(confirmation)).toBeVisible()
  }
  // Each message takes the place of the last one.
  await choose(/^Base64/, /^Not copied/)
  await choose(/^Download/, /^Not saved/)
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('before')

  // A link has both sides, whichever is shown.
  await showSide(page, 'request')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue()
  await page.goto('about:blank')
  await page.goto(link)
  await expect(page.getByText('Asterisks stand in place of a password or a token')).toBeVisible()
  await showSide(page, 'response')
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expect(row(page, 'response', 'body.Hmac')).toContainText('******')
})

test('Save masks a password unless secrets are included', async ({ page }) => {
  await page.goto('')
  await chooseFiles(page.getByLabel('A file with bytes'), 'codec/testdata/captures/secrets/sasl-plain.pcap')
  for (const isIncluded of [false, true]) {
    await page.getByRole('button', { name: /^Save/ }).click()
    if (isIncluded) await page.getByText('Include secrets').click()
    const download = page.waitForEvent('download')
    await page
      .getByRole('menuitem', { name: /^Capture/ })
      .first()
      .click()
    expect(readFileSync(await (await download).path()).includes('Pw7testQz9abcdefX')).toBe(isIncluded)
  }
})
