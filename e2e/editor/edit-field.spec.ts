import { expect } from '@playwright/test'
import { encodeFrame } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectHex, grid, openApi, row, type } from '../support/editor.ts'
import { END_OF_TEXT } from '../support/caret-keys.ts'

// size, header (key 47, version 0, correlation id 0, client id ""), group "", one topic "" with partition 0
const SMALLEST = '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000'

test(
  'a group id of OffsetDelete changes its own bytes and the frame size, and no others',
  { tag: '@quick' },
  async ({ page }) => {
    await openApi(page, 'OffsetDelete', '?tab=both')
    await expectHex(page, 'request', SMALLEST)
    await type(page, 'request', 'body.GroupId', 'shop')
    await expectHex(page, 'request', '0000001e 002f 0000 00000000 0000 000473686f70 00000001 0000 00000001 00000000')
    await expect(page.getByRole('group', { name: 'Facts about OffsetDelete' })).toContainText('request 34 bytes')
    await expectHex(page, 'response', '0000001a 00000000 0000 00000000 00000001 0000 00000001 00000000 0000')
  },
)

test('undo and redo go through edits, by button and by key', { tag: '@quick' }, async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'a')
  const edited = '0000001b 002f 0000 00000000 0000 000161 00000001 0000 00000001 00000000'
  await expectHex(page, 'request', edited)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expectHex(page, 'request', SMALLEST)
  await page.getByRole('button', { name: 'Redo' }).click()
  await expectHex(page, 'request', edited)
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('ControlOrMeta+z')
  await expectHex(page, 'request', SMALLEST)
  await page.keyboard.press('ControlOrMeta+Shift+z')
  await expectHex(page, 'request', edited)
})

freshTest('bytes that the last edit changed stay marked', async ({ page }) => {
  await page.clock.install({ time: 0 })
  await openApi(page, 'OffsetDelete')
  const marks = grid(page, 'request').locator('.mark-changed')
  await expect(marks).toHaveCount(0)
  await type(page, 'request', 'body.GroupId', '')
  await page.clock.pauseAt('1970-01-02')
  await page.keyboard.press('s')
  // The frame's size, the length of the text, the text.
  await expect(marks).toHaveCount(3)
  await expect(grid(page, 'response').locator('.mark-changed')).toHaveCount(0)
  await page.clock.runFor('01:00')
  await expect(marks).toHaveCount(3)
})

const withGroup = (groupId: string): Uint8Array =>
  encodeFrame({ side: 'request', apiKey: 47, version: 0, body: { groupId, topics: [] } })

test('a text of several lines keeps its line endings while it is edited', async ({ page }) => {
  await openApi(page, 'OffsetDelete', `?v=0${linkedRequest(withGroup('one\r\ntwo\rthree'))}`)
  const group = row(page, 'request', 'body.GroupId')
  await group.click()
  await group.getByRole('textbox').click()
  await page.keyboard.press(END_OF_TEXT)
  await page.keyboard.type('!')
  await expectHex(page, 'request', Buffer.from(withGroup('one\r\ntwo\rthree!')).toString('hex'))
})
