import { expect } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { expectBytes, items, paste, pastedGrid } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const REQUEST = '00000012 0012 0000 00000007 0008 64656d6f2d617070'
const RESPONSE = '00000010 00000007 0000 00000001 0012 0000 0004'
const LATER = '0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000'

/** As Wireshark prints a followed stream: what the server sent is indented. */
const STREAM = `
===================================================================
Follow: tcp,hex
Filter: tcp.stream eq 0
Node 0: 127.0.0.1:51000
Node 1: 127.0.0.1:9092
00000000  00 00 00 12 00 12 00 00  00 00 00 07 00 08 64 65  ..............de
00000010  6d 6f 2d 61 70 70                                 mo-app
	00000000  00 00 00 10 00 00 00 07  00 00 00 00 00 01 00 12  ................
	00000010  00 00 00 04                                       ....
00000016  00 00 00 1a 00 2f 00 00  00 00 00 08 00 00 00 00  ...../..........
00000026  00 00 00 01 00 00 00 00  00 01 00 00 00 00        ..............
===================================================================
`

test('a followed stream shows requests beside their responses', async ({ page }) => {
  await paste(page, STREAM)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('3 frames')
  const rows = items(page)
  await expect(rows).toHaveText([
    /ApiVersions request v0.*22 bytes/,
    /ApiVersions response v0.*20 bytes/,
    /OffsetDelete request v0.*30 bytes/,
  ])
  await rows.first().click()
  await page.getByRole('tab', { name: 'Both' }).click()
  await expectBytes(pastedGrid(page, 'ApiVersions v0 request'), REQUEST)
  await expectBytes(pastedGrid(page, 'ApiVersions v0 response'), RESPONSE)

  await rows.last().click()
  await expectBytes(pastedGrid(page, 'OffsetDelete v0 request'), LATER)
  await expect(page.getByRole('grid')).toHaveCount(1)
})

test('request and response of a stream open side by side in the editor, and the way back leads to the stream', async ({
  page,
}) => {
  await paste(page, STREAM)
  await items(page).first().click()
  await page.getByRole('button', { name: 'Open in editor' }).first().click()
  await expect(page.getByRole('heading', { level: 1, name: 'ApiVersions' })).toBeVisible()
  await page.getByRole('tab', { name: 'Both' }).click()
  await expectBytes(page.getByRole('grid', { name: 'Bytes of the request' }), REQUEST)
  await expectBytes(page.getByRole('grid', { name: 'Bytes of the response' }), RESPONSE)
  await expect(page).toHaveURL(/api\/ApiVersions\/\?v=0.*#1\./)
  await page.goBack()
  await expect(items(page)).toHaveCount(3)
})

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
