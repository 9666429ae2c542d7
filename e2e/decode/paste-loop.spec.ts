/** Whole tasks on the decode page: an author's loop, a text of several things, and a log that opens as a conversation. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, type Page } from '@playwright/test'
import { exampleFrame, getApi, hexEncode } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { severeFindings } from '../support/axe.ts'
import { box, causes, expectBytes, fixButton, items, paste, pressPaste, reading, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'
import { END_OF_TEXT } from '../support/caret-keys.ts'

const BROKEN = '000000130012000000000001000568656c6c6f'
const FIXED = '0000000f0012000000000001000568656c6c6f'
const NEXT = '0000000f0012000000000002000568656c6c6f'
const RESPONSE = '00000010 00000002 0000 00000001 0012 0000 0004'
const EDITED = RESPONSE.replace(/4$/, '3')

const title = (page: Page) => page.getByRole('heading', { level: 1 })
const selectedItem = (page: Page) => items(page).and(page.locator('[aria-selected=true]'))

test('text, heading, verdict and bytes agree through an author’s whole loop', async ({ page }) => {
  const expectPage = async (heading: string, lines: string[], status = /^Well-formed\s*$/): Promise<void> => {
    await expect(box(page)).toHaveValue(lines.join('\n'))
    await expect(title(page)).toHaveText(heading)
    await expectBytes(page.locator('.pane.is-current').getByRole('grid'), lines.at(-1)!)
    await expect(verdict(page).getByRole('status')).toHaveText(status)
  }
  await paste(page, BROKEN)
  await expectPage('ApiVersions request v0', [BROKEN], /^Malformed: 1 mistake/)
  await fixButton(page).press('Enter')
  await expectPage('ApiVersions request v0', [FIXED])

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  for (const key of ['v', 'ControlOrMeta+a', 'ControlOrMeta+c', 'End']) await page.keyboard.press(key)
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(FIXED)
  await pressPaste(page, NEXT)
  await expectPage('2 frames', [FIXED, NEXT])
  await page.keyboard.press('ControlOrMeta+z')
  await expectPage('ApiVersions request v0', [FIXED])
  await pressPaste(page, NEXT)
  await expectPage('2 frames', [FIXED, NEXT])
  await title(page).focus()
  await pressPaste(page, RESPONSE)
  await expectPage('3 frames', [FIXED, NEXT, RESPONSE])
  await expect(selectedItem(page)).toContainText('answers line 2')

  const field = page.locator('[data-path="body.ApiKeys[0].MaxVersion"]')
  await field.click()
  await field.getByRole('textbox').fill('3')
  await page.keyboard.press('Enter')
  await expectPage('3 frames', [FIXED, NEXT, EDITED])
  await page.keyboard.press('ControlOrMeta+z')
  await expectPage('3 frames', [FIXED, NEXT, RESPONSE])
  await page.keyboard.press('ControlOrMeta+y')
  await expectPage('3 frames', [FIXED, NEXT, EDITED])

  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  await page.locator('main a[href="learn/crash/"]').first().click()
  await expect(page).toHaveURL(/learn\/crash/)
  await page.evaluate(() => history.go(-2))
  await expectPage('3 frames', [FIXED, NEXT, EDITED])
  await expectStored(page, [/^Pasted bytes, ApiVersions v0 request and 2 more.*001200000003/s])
  await page.reload()
  await expectPage('3 frames', [FIXED, NEXT, EDITED])
  await expect(field).toHaveAttribute('aria-selected', 'true')

  await page.getByRole('button', { name: 'Share' }).click()
  const link = page.getByRole('textbox', { name: 'Link' })
  await expect(link).toHaveValue(/#/)
  await page.goto(await link.inputValue())
  await expectBytes(page.locator('.pane[data-side=request]'), NEXT)
  await expectBytes(page.locator('.pane[data-side=response]'), EDITED)
})

test('the lines and rows of a mixed text select each other', async ({ page }) => {
  await paste(page, readFileSync('codec/testdata/mixed-texts/frames-record-and-error.txt', 'utf8'))
  await expect(reading(page)).toHaveText('from 4 of 6 lines')
  await expect(page.locator('.text-editor [data-unread]')).toHaveCount(2)
  await expect(page.locator('.error-answer')).toContainText('No ACL')
  expect(await severeFindings(page)).toEqual([])
  await page.getByRole('listbox', { name: 'Found in the text' }).press('ArrowUp')
  await expect(page.getByRole('grid', { name: 'Records' })).toContainText('4711')
  await expect(page.locator('.text-editor u')).toHaveCount(0)
  await box(page).click({ position: { x: 80, y: 28 } })
  await expect(selectedItem(page)).toContainText('Metadata request v12')
})

test('a log opens on its findings and errors, and both of its pages outlive a reload', async ({ page }) => {
  await page.goto('decode/')
  await box(page).focus()
  await pressPaste(page, gunzipSync(readFileSync('codec/testdata/logs/java-debug.log.gz')).toString())
  const expectOverview = async (): Promise<void> => {
    await expect(title(page)).toHaveText('Pasted log')
    await expect(page.locator('.findings')).toContainText('went down')
    await expect(page.locator('.error-list [aria-expanded=false]')).toHaveText([
      'No connection',
      'Connection closed',
      'NOT_LEADER_OR_FOLLOWER',
    ])
  }
  await expectOverview()
  await expect(page.getByRole('tab', { name: /^Records/ })).toHaveCount(0)
  expect(await severeFindings(page)).toEqual([])
  await expectStored(page, [/^Pasted bytes/])
  await page.reload()
  await expectOverview()

  const timeline = page.getByRole('slider')
  const place = await timeline.boundingBox()
  await timeline.click({ position: { x: 2, y: 10 } })
  await expect(page.locator('.findings')).toContainText('No findings')
  expect((await timeline.boundingBox())!.y).toBeCloseTo(place!.y, 0)
  await page.getByRole('button', { name: 'Clear range' }).click()

  await page.getByRole('button', { name: 'line 282' }).click()
  await expect(selectedItem(page)).toContainText('Line 282')
  await expect(page).toHaveURL(/decode\/$/)
  await page.goBack()
  await expectOverview()
  await page.goBack()
  await expect(title(page)).toHaveText(/frames and 3 error messages$/)
  await page.reload()
  await expect(title(page)).toHaveText(/frames and 3 error messages$/)
})

test('a dump that is pasted again is broken again, and Update text keeps the other lines', async ({ page }) => {
  const error = 'org.apache.kafka.common.errors.RecordTooLargeException: too big'
  const dump =
    '00000000: 0000 0013 0012 0000 0000 0001 0005 6865  ..............he\n00000010: 6c6c 6f                                  llo'
  const text = `my note\n${dump}\n${error}`
  await paste(page, text)
  await fixButton(page).click()
  await box(page).press('ControlOrMeta+a')
  await pressPaste(page, text)
  await fixButton(page).click()
  await page.getByRole('button', { name: 'Update text' }).click()
  await expect(box(page)).toHaveValue(`# my note\n${FIXED.replace(/..\B/g, '$& ')}\n${error}`)
  await expect(items(page)).toHaveText([/19 bytes of/, /MESSAGE_TOO_LARGE/])
  await page.keyboard.press('ControlOrMeta+z')
  await expect(box(page)).toHaveValue(text)
  await expect(verdict(page).getByRole('status')).toHaveText('Well-formed')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(causes(page)).toHaveText(['Size counts itself'])
  await expect(box(page)).toHaveValue(text)
})

test('undo and redo in the box go through pastes and fixes', async ({ page }) => {
  await paste(page, BROKEN)
  await fixButton(page).click()
  await pressPaste(page, NEXT)
  await expect(title(page)).toHaveText('2 frames')
  for (const [key, text] of [
    ['z', FIXED],
    ['z', BROKEN],
    ['y', FIXED],
  ] as const) {
    await page.keyboard.press(`ControlOrMeta+${key}`)
    await expect(box(page)).toHaveValue(text)
    await expect(title(page)).toHaveText('ApiVersions request v0')
  }
  await page.keyboard.press('ControlOrMeta+y')
  await expect(box(page)).toHaveValue(`${FIXED}\n${NEXT}`)
})

test('a record that is pasted below others is selected', async ({ page }) => {
  await paste(page, 'Offset:1\tpier\thigh\nOffset:2\tlock\tlow')
  await pressPaste(page, 'Offset:3\tweir\trising')
  await expect(page.locator('.pane-record')).toContainText('offset 3')
})

test('an error line that replaces a frame outlives a reload', async ({ page }) => {
  const line = 'org.apache.kafka.common.errors.NotLeaderOrFollowerException'
  await paste(page, FIXED)
  await box(page).fill(line)
  await expect(page.getByText('The text is not stored.')).toBeVisible()
  await expectStored(page, [])
  await page.reload()
  await expect(box(page)).toHaveValue(line)
  await expect(page.locator('.error-answer h2')).toContainText('NOT_LEADER_OR_FOLLOWER')
})

const MASKED = `sasl.password=*******\n${FIXED}`

test('a secret that is pasted into the box is masked, and never drawn until it is shown', async ({ page }) => {
  await page.goto('decode/')
  await box(page).focus()
  const drawn = await page.evaluateHandle(() => {
    const texts: string[] = []
    const options = { subtree: true, childList: true, characterData: true }
    new MutationObserver(() => texts.push(document.body.innerHTML)).observe(document.body, options)
    return texts
  })
  await pressPaste(page, `sasl.password=hunter2\n${FIXED}`)
  await expect(box(page)).toHaveValue(MASKED)
  await expect(box(page)).toBeFocused()
  expect(await drawn.evaluate((texts) => texts.some((text) => text.includes('hunter2')))).toBe(false)
  await page.getByRole('button', { name: 'Show masked text' }).click()
  await expect(box(page)).toHaveValue(/^sasl.password=hunter2/)
})

test('keystrokes neither reveal a pasted secret, nor lose the caret to a mask', async ({ page }) => {
  await paste(page, FIXED)
  await box(page).press('Enter')
  await page.getByRole('heading', { level: 1 }).click()
  await pressPaste(page, 'sasl.password=hunter2')
  await expect(box(page)).toHaveValue(/sasl\.password=\*{7}$/)
  await box(page).evaluate((element: HTMLTextAreaElement) => element.setSelectionRange(0, 0))
  await box(page).pressSequentially('# pwd=abcd')
  await expect(box(page)).toHaveValue(/^# pwd=\*/)
  await box(page).pressSequentially('ef\n')
  await expect(box(page)).toHaveValue(/^# pwd=\*{6}\n/)
  await expect(page.getByRole('main')).not.toContainText('hunter2')
  await page.getByRole('button', { name: 'Show masked text' }).click()
  await expect(box(page)).toHaveValue(/^# pwd=abcdef\n.*sasl\.password=hunter2$/s)
})

test('a paste with a secret can be undone and redone, and outlives a reload', async ({ page }) => {
  await paste(page, FIXED)
  await box(page).press('ControlOrMeta+a')
  await pressPaste(page, `sasl.password=hunter2\n${FIXED}`)
  await expect(box(page)).toHaveValue(MASKED)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(box(page)).toHaveValue(FIXED)
  await page.keyboard.press('ControlOrMeta+Shift+z')
  await expect(box(page)).toHaveValue(MASKED)
  await page.reload()
  await expect(box(page)).toHaveValue(MASKED)
})

test('a paste after an edit is added to the text, once the tree has lost the focus', async ({ page }) => {
  await paste(page, '{"customer":"mia"}')
  await page.locator('[role=treeitem][data-path="payload.customer"]').click()
  await page.keyboard.type('bo\n')
  await page.getByRole('heading', { level: 1 }).click()
  await pressPaste(page, '00 00 00 00 15 0c 70 69')
  await expect(box(page)).toHaveValue(/\n00 00 00 00 15 0c 70 69$/)
})

test('a truncated frame has one fault, until its rest is pasted', async ({ page }) => {
  const frame = hexEncode(exampleFrame(getApi('Produce')!, 'request', 9))
  await paste(page, frame.slice(0, 300))
  await expect(causes(page)).toHaveText(['Truncated after 150 of 245 bytes'])
  await expect(page.locator('.row-problem')).toHaveCount(0)
  await pressPaste(page, frame.slice(300))
  await expect(verdict(page).getByRole('status')).toHaveText('Well-formed')
})

test('a pair opens side by side, and a small frame with its header unfolded', async ({ page }) => {
  await paste(page, NEXT)
  await expect(page.locator('[data-path="header.clientId"]')).toBeInViewport()
  await pressPaste(page, RESPONSE)
  await expect(title(page)).toHaveText('ApiVersions v0 request and response')
  await expect(reading(page)).toHaveText('from hex on lines 1 and 2')
  await expect(page.getByRole('tab', { name: 'Both' })).toHaveAttribute('aria-selected', 'true')
})

test('a table of records follows the selection, explains a missing prefix, and keeps its filter', async ({ page }) => {
  await page.goto('decode/')
  const schema = '{"type":"record","name":"Pay","fields":[{"name":"who","type":"string"}]}'
  await box(page).fill(
    Array.from({ length: 90 }, (_, i) => `Offset:${i}\tk\t\\x00\\x00\\x00\\x00\\x07\\x02a`).join('\n'),
  )
  const selected = page.locator('.record-row[aria-selected=true]')
  await expect(selected).toContainText('schema missing')
  await chooseFiles(page.locator('.paste-open input'), {
    name: '7.avsc',
    mimeType: 'text/plain',
    buffer: Buffer.from(schema),
  })
  await expect(selected).toContainText('"who":"a"')
  await box(page).press(END_OF_TEXT)
  await page.keyboard.insertText('Offset:90\tk\t{"who":"plain"}')
  await expect(selected).toContainText('plain')
  await expect(selected).toBeInViewport({ ratio: 0.9 })
  await expect(verdict(page)).toContainText('The registry prefix is missing.')
  await page.getByLabel('Filter records').fill('plain')
  await page.getByRole('link', { name: 'Reference', exact: true }).click()
  await expect(selected).toBeHidden()
  await page.goBack()
  await expect(page.locator('.records-bar')).toContainText('1 record')
})
