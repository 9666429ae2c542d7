/** The user's own message schemas: editing one, adding files, and what links and stored documents keep of them. */
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { expectHex, expectValue, hex, more, openApi, showSide, showView, tree, type } from '../support/editor.ts'
import { editSchema, openFresh, panel, press, schemaLine, share, textBox } from '../support/own-schemas.ts'
import { box, causes, paste, pressPaste, verdict } from '../support/paste.ts'
import { freshTest as test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

const FOLDER = 'codec/testdata/own-schemas'
const NEW_API = ['Request', 'Response'].map((side) => `${FOLDER}/new-api/ReserveSeats${side}.json`)
const DRAFT = `${FOLDER}/draft/HeartbeatRequest.json`
const [RESERVE, RESERVED, HEARTBEAT_V5] = readFileSync(`${FOLDER}/frames.txt`, 'utf8').match(/^[\da-f ]+$/gm)!
const KAFKA_HEARTBEAT = '00000019 000c 0004 00000009 000473686f70 00 0267 00000001 026d 00 00'
const ZONE = '{ "name": "Zone", "type": "string", "versions": "4+", "taggedVersions": "4+", "tag": 7 },'

const widenGeneration = (page: Page) => editSchema(page, /("GenerationId", "type": )"int32"/, '$1"int64"')

async function addFiles(page: Page, files: string[]): Promise<void> {
  await page.goto('')
  await chooseFiles(page.locator('input[type=file]').first(), files)
  await expect(page.getByRole('dialog')).toContainText('Requests and responses')
}

test.beforeEach(({ page }) => void page.on('pageerror', (error) => expect(error).toBeUndefined()))

test('adds a tagged field to Heartbeat, sets it, and shares it', { tag: '@root' }, async ({ page, browser }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await editSchema(page, '"fields": [', `"fields": [${ZONE}`)
  await expect(schemaLine(page)).toContainText('Decoded by your schema HeartbeatRequest.edited.json')
  await expect(panel(page).getByRole('button', { name: 'Edit' })).toBeFocused()
  await showView(page, 'Grid')
  await page.getByRole('button', { name: 'Add Zone' }).click()
  await type(page, 'request', 'body.Zone', 'eu')
  await page.keyboard.press('Enter')
  await expect.poll(() => hex(page, 'request')).toMatch(/010703036575$/)

  const other = await openFresh(browser, await share(page))
  await expectValue(other, 'request', 'body.Zone', 'eu')
  await expect(schemaLine(other)).toContainText('this document’s schema')
  await other.reload()
  await expectValue(other, 'request', 'body.Zone', 'eu')
  await other.getByRole('link', { name: 'Reference' }).click()
  await other.goBack()
  await expectValue(other, 'request', 'body.Zone', 'eu')
  await other.goto(new URL('../../api/Heartbeat/?v=4', other.url()).href)
  await expect(tree(other, 'request')).toBeVisible()
  await expect(schemaLine(other)).toHaveCount(0)
  await other.close()
})

test('names the line of an error, keeps the text, and says if no layout changes', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await editSchema(page, '"int32"', '"int23"')
  await expect(panel(page).getByRole('alert')).toContainText(/^Line 10: .*GenerationId.*int23/)
  await page.reload()
  await expect(textBox(page)).toHaveValue(/int23/)
  await editSchema(page, /"GenerationId", "type": "int23"/, '"Epoch", "type": "int32"')
  await expect(panel(page).getByRole('alert')).toContainText('This changes no layout')
  await expect(schemaLine(page)).toHaveCount(0)
})

test('keeps the bytes of an edited frame, and asks before its undo steps end', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await type(page, 'request', 'body.GroupId', 'mine')
  await page.keyboard.press('Enter')
  const bytes = await hex(page, 'request')
  await widenGeneration(page)
  await expect(panel(page).getByRole('alert')).toContainText('Undo will start anew')
  await press(page, 'Apply anyway')
  await expect(causes(page)).toContainText('It fits Kafka’s schema, but not yours')
  await showView(page, 'Grid')
  await expectHex(page, 'request', bytes)
  await schemaLine(page).getByRole('button', { name: 'Use Kafka’s schema' }).click()
  await expect(verdict(page)).toContainText('Well-formed')
  await expectHex(page, 'request', bytes)
  await expectStored(page, [new RegExp(bytes)])
})

test('a forgotten experiment neither spoils a later paste nor the course', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await widenGeneration(page)
  await expect(schemaLine(page)).toBeVisible()
  await paste(page, KAFKA_HEARTBEAT)
  await expect(schemaLine(page)).toContainText('Decoded by Kafka’s schema, because a frame here fits only that one')
  await expect(verdict(page)).toContainText('Well-formed')
  await schemaLine(page).getByRole('button', { name: 'Use my schema' }).click()
  await expect(causes(page)).toContainText('It fits Kafka’s schema, but not yours')
  await page.goto('reference/apis/Heartbeat/')
  await expect(page.getByRole('main')).not.toContainText('INT64')
})

test('decodes, edits and shares an API of the user’s own', { tag: '@root' }, async ({ page, browser }) => {
  await addFiles(page, NEW_API)
  await paste(page, `${RESERVE}\n${RESERVED!}`)
  await expect(page.getByRole('main')).toContainText('ReserveSeats v1')
  await expect(page.getByRole('main')).toContainText('vip')
  const linked = await openFresh(browser, await share(page))
  await expect(linked.getByRole('main')).toContainText('vip')
  await linked.close()

  await page.goto('api/ReserveSeats/?values=example')
  await page.setViewportSize({ width: 1920, height: 950 })
  await expect(page.locator('.sidebar-group', { hasText: 'Your schemas' })).toContainText('ReserveSeats')
  await showSide(page, 'request')
  const before = await hex(page, 'request')
  const seats = await tree(page, 'request').locator('[data-path$=".Row"]').count()
  await editSchema(page, /("Row", "type": )"int16"/, '$1"int32"')
  await showView(page, 'Grid')
  await expect.poll(async () => (await hex(page, 'request')).length).toBe(before.length + 4 * seats)
  await showView(page, 'Schema')
  await press(page, 'Edit')
  await press(page, 'Discard edit')
  await expect(panel(page).getByRole('alert')).toContainText('Then ReserveSeatsRequest.json decides again')
  await press(page, 'Discard')
  await showView(page, 'Grid')
  await expectHex(page, 'request', before)

  await type(page, 'request', 'body.Show', 'galas')
  const link = await share(page)
  const shared = await openFresh(browser, link)
  await expectValue(shared, 'request', 'body.Show', 'galas')
  await type(shared, 'request', 'body.Show', 'proms')
  await expect.poll(() => hex(shared, 'request')).toContain('70726f6d73')
  await shared.close()
  const embed = await openFresh(browser, link.replace('?', '?embed&'))
  await expect(embed.getByRole('main')).toContainText('galas')
  await expect(embed.getByRole('heading', { level: 1 })).toContainText('ReserveSeatsRequest.json')
  await embed.goto((await embed.getByRole('link', { name: /Open in Wirescope/ }).getAttribute('href'))!)
  await expectValue(embed, 'request', 'body.Show', 'galas')
  await embed.close()
})

test('names a pasted schema after its message, also with sorted keys, and while the dialog is open', async ({
  page,
}) => {
  await openApi(page, 'Heartbeat', '?v=4')
  const fields = [{ name: 'Seat', type: 'int32', versions: '0+' }]
  for (const side of ['Request', 'Response']) {
    const rest = { flexibleVersions: 'none', name: `Book${side}`, type: side.toLowerCase(), validVersions: '0' }
    await pressPaste(page, JSON.stringify({ apiKey: 9001, fields, ...rest }))
    await expect(page.locator('body')).toContainText(
      side === 'Request' ? 'pasted-BookRequest.json' : 'Book v0 response',
    )
  }
  await page.goto('api/Book/?side=request')
  await expect(schemaLine(page)).toContainText('pasted-BookRequest.json')
})

test('a stored document keeps the files that it uses', { tag: '@root' }, async ({ page }) => {
  await addFiles(page, NEW_API)
  await page.getByRole('link', { name: 'ReserveSeats v0-1 request' }).click()
  await type(page, 'request', 'body.Show', 'opera')
  await expectStored(page, [/^ReserveSeats v1/])
  await page.goto('api/ReserveSeats/?v=0')
  await schemaLine(page).getByRole('button', { name: 'Schemas' }).click()
  await page.getByRole('button', { name: 'Remove all' }).click()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('no API called')
  const other = await page.context().newPage()
  await other.goto('')
  await other.getByRole('link', { name: /ReserveSeats v1/ }).click()
  await expectValue(other, 'request', 'body.Show', 'opera')
  await expect(schemaLine(other)).toContainText('this document’s schema')
})

test('a link’s file wins over a stored one, until its document is left', async ({ page, browser }) => {
  const sender = await openFresh(browser, new URL('', test.info().project.use.baseURL).href)
  await addFiles(sender, [DRAFT])
  await paste(sender, HEARTBEAT_V5!)
  const link = await share(sender)
  await sender.close()
  await openApi(page, 'Heartbeat', '?v=4')
  await widenGeneration(page)
  await expect(schemaLine(page)).toContainText('edited')
  await page.goto(link)
  await expect(schemaLine(page)).toContainText('this document’s schema HeartbeatRequest.json')
  await expect(page.getByRole('tree').first()).toContainText('250')
  await page.keyboard.press('/')
  await page.getByRole('combobox').first().fill('Heartbeat')
  await page
    .getByRole('option', { name: /^12\s*Heartbeat|^Heartbeat/ })
    .first()
    .click()
  await expect(schemaLine(page)).toContainText('your schema HeartbeatRequest.edited.json')
})

test('leaves a version that only the user’s schema has, and keeps what is switched off', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await editSchema(page, '"0-4"', '"0-5"')
  await expect(page).toHaveURL(/v=5/)
  await showView(page, 'Grid')
  await type(page, 'request', 'body.GroupId', 'mine')
  await page.keyboard.press('Enter')
  await schemaLine(page).getByRole('button', { name: 'Use Kafka’s schema' }).click()
  await expect(page.getByRole('main')).toContainText('This schema has no v5')
  await expectStored(page, [/^Heartbeat v5/])
  await expect(schemaLine(page)).toHaveCount(0)
  await showView(page, 'Schema')
  await expect(schemaLine(page)).toContainText('Switched off: HeartbeatRequest.edited.json')
  await widenGeneration(page)
  await schemaLine(page).getByRole('button', { name: 'Schemas' }).click()
  await page.getByRole('button', { name: 'Use earlier/HeartbeatRequest.edited.json' }).click()
  await expect(page.getByRole('link', { name: 'Heartbeat v5 request' })).toBeVisible()
})

test('Undo of the way back to Kafka’s schema brings the edits of the user’s version back', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await editSchema(page, '"0-4"', '"0-5"')
  await expect(page).toHaveURL(/v=5/)
  await showView(page, 'Grid')
  await type(page, 'request', 'body.GroupId', 'mine')
  await page.keyboard.press('Enter')
  await schemaLine(page).getByRole('button', { name: 'Use Kafka’s schema' }).click()
  await expect(page.getByRole('main')).toContainText('This schema has no v5')
  await page.locator('.message').getByRole('button', { name: 'Undo' }).click()
  await expectValue(page, 'request', 'body.GroupId', 'mine')
  await expect(page).toHaveURL(/v=5/)
  await expect(schemaLine(page)).toContainText('your schema')
  await expect(page.getByRole('main')).not.toContainText('This schema has no v5')
  await expectStored(page, [/^Heartbeat v5/])
})

test('an edit of a link’s schema is the user’s own', async ({ page, browser }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await widenGeneration(page)
  await expect(schemaLine(page)).toBeVisible()
  const other = await openFresh(browser, await share(page))
  await editSchema(other, '"fields": [', `"fields": [${ZONE}`)
  await expect(schemaLine(other)).toContainText('your schema')
  await other.goto(new URL('../../api/Heartbeat/?v=4&values=example', other.url()).href)
  await expect(tree(other, 'request')).toContainText(/int64[^]*Zone/)
  await other.close()
})

test('Keep makes a link’s schema the user’s own, and its buttons fit a phone', async ({ page, browser }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await widenGeneration(page)
  await expect(schemaLine(page)).toBeVisible()
  const other = await openFresh(browser, await share(page))
  await other.setViewportSize({ width: 390, height: 844 })
  await schemaLine(other).getByRole('button', { name: 'Schemas' }).click()
  const [keep, remove] = ['Keep', 'Remove'].map((name) => other.getByRole('button', { name: `${name} Heartbeat` }))
  const [left, right] = [(await keep!.boundingBox())!, (await remove!.boundingBox())!]
  expect(right.y + right.height / 2).toBeCloseTo(left.y + left.height / 2, 0)
  await keep!.click()
  await expect(keep!).toHaveCount(0)
  await other.goto(new URL('../../api/Heartbeat/?v=4&values=example', other.url()).href)
  await expect(schemaLine(other)).toContainText('your schema')
  await expect(tree(other, 'request')).toContainText('int64')
  await other.close()
})

test('shows the box with its buttons in a low window, and selects nothing after Apply', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 585 })
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  const selected = tree(page, 'request').locator('[aria-selected=true]')
  await tree(page, 'request').getByText('MemberId', { exact: true }).click()
  await expect(selected).toHaveCount(1)
  await showView(page, 'Schema')
  await press(page, 'Edit')
  for (const part of [textBox(page), panel(page).getByRole('button', { name: 'Apply', exact: true })])
    await expect(part).toBeInViewport({ ratio: 0.99 })
  await widenGeneration(page)
  await expect(schemaLine(page)).toBeVisible()
  await expect(selected).toHaveCount(0)
})

test('each text of a paste finds its own schema', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await widenGeneration(page)
  await expect(schemaLine(page)).toBeVisible()
  await showView(page, 'Grid')
  const mine = await hex(page, 'request')
  await paste(page, KAFKA_HEARTBEAT)
  await expect(schemaLine(page)).toContainText('Decoded by Kafka’s schema')
  await box(page).press('ControlOrMeta+a')
  await pressPaste(page, mine)
  await expect(schemaLine(page)).toContainText('Decoded by your schema')
  await expect(verdict(page)).toContainText('Well-formed')
  await page.getByRole('button', { name: /^Undo/ }).first().click()
  await expect(schemaLine(page)).toContainText('Decoded by Kafka’s schema')
  await expect(verdict(page)).toContainText('Well-formed')
})

test('Compare shows the fields that the user’s version adds', async ({ page }) => {
  await addFiles(page, [DRAFT])
  await page.goto('api/Heartbeat/?v=5&values=example')
  await more(page, 'Compare with', 'Another version')
  await expect(page.getByRole('heading', { level: 1, name: 'Compare' })).toBeVisible()
  await expect(page.getByRole('main')).toContainText('LagMs')
  await expect(page.getByRole('main')).not.toContainText('do not show')
})

test('refuses each bad file with its cause, and uses the others', async ({ page }) => {
  const bad = ['open-versions', 'renamed-secret', 'request-alone', 'undeclared-type']
  await addFiles(page, [DRAFT, ...bad.map((name) => `${FOLDER}/bad/${name}.json`)])
  for (const name of bad) await expect(page.getByRole('dialog').locator('.is-error', { hasText: name })).toBeVisible()
  await expect(page.getByRole('link', { name: 'Heartbeat v4-5 request' })).toBeVisible()
})

test('reads an open capture again when its schemas are added', async ({ page }) => {
  await page.goto('')
  await chooseFiles(page.locator('input[type=file]').first(), `${FOLDER}/reserve-seats.pcap`)
  await page.getByRole('tab', { name: /^Frames|^Exchanges/ }).click()
  await expect(page.getByRole('main')).toContainText('API 9000')
  const files = NEW_API.map((path) => ({ name: basename(path), text: readFileSync(path, 'utf8') }))
  const dataTransfer = await page.evaluateHandle((all) => {
    const transfer = new DataTransfer()
    for (const { name, text } of all) transfer.items.add(new File([text], name))
    return transfer
  }, files)
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer })
  await page.getByRole('tab', { name: /^Overview/ }).click()
  await expect(schemaLine(page)).toContainText('ReserveSeatsRequest.json')
  await page.getByRole('tab', { name: /^Frames|^Exchanges/ }).click()
  await page.getByText('ReserveSeats', { exact: true }).first().click()
  await expect(schemaLine(page)).toContainText('ReserveSeatsResponse.json')
  await expect(page.getByRole('tree').first()).toContainText('BookingId')
  await page.reload()
  await expect(page.getByRole('tree').first()).toContainText('BookingId')
})
