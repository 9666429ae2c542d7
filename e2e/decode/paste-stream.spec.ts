import { expect } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const REQUEST = '00000012 0012 0000 00000007 0008 64656d6f2d617070'
const RESPONSE = '00000010 00000007 0000 00000001 0012 0000 0004'
const LATER = '0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000'

test('as a conversation, a paste has the filter, the notes and the Save menu of a capture', async ({ page }) => {
  const refused = RESPONSE.replace('00000007 0000', '00000007 002a')
  await paste(page, [LATER, REQUEST, refused].join('\n'))
  await page.getByRole('button', { name: 'Open as a conversation' }).click()
  const frames = page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option')
  await page.getByRole('button', { name: 'Errors 1' }).click()
  await expect(frames).toHaveText([/ApiVersions.*INVALID_REQUEST/])
  await frames.last().click()
  await expect(page.locator('.exchange-notes')).toContainText('INVALID_REQUEST')

  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save exchanges' }).click()
  await page
    .getByRole('menuitem', { name: /^Raw frames/ })
    .first()
    .click()
  expect(readFileSync(await (await download).path(), 'hex')).toBe((REQUEST + refused).replaceAll(' ', ''))

  await page.getByRole('searchbox', { name: 'Filter exchanges' }).fill('OffsetDelete')
  await expect(frames).toHaveText([/OffsetDelete/])
})
