/** Clicks and keys that come before the code for them: they take effect once it is there. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test, type Locator, type Page, type Route } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { captureBytes } from '../support/conversation.ts'
import { holdLaterScripts, holdScripts } from '../support/late-parts.ts'
import { expectHex, grid, hex, row, tree } from '../support/editor.ts'

const PAGE_URL = 'api/OffsetDelete/'
const SMALLEST = '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000'
const withGroup = (size: string, group: string): string =>
  `${size} 002f 0000 00000000 0000 ${group} 00000001 0000 00000001 00000000`

/** Opens the page with only its first script. Returns a function that lets the other scripts load. */
async function openEarly(page: Page, url = PAGE_URL): Promise<() => Promise<void>> {
  const release = await holdLaterScripts(page, url)
  await page.goto(url, { waitUntil: 'commit' })
  await expect(grid(page, 'request').locator('.run').first()).toBeVisible()
  return release
}

test('a click on a byte selects its row', async ({ page }) => {
  const release = await openEarly(page)
  await grid(page, 'request').locator('.run').filter({ hasText: '00 2f' }).click()
  await expect(row(page, 'request', 'header.apiKey')).toHaveAttribute('aria-selected', 'true')
  await release()
  await expect(page).toHaveURL(/side=request&at=header\.apiKey/)
  await expect(row(page, 'request', 'header.apiKey')).toHaveAttribute('aria-selected', 'true')
})

test('what is typed right after Enter goes into the value', async ({ page }) => {
  const release = await openEarly(page)
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  await page.keyboard.press('Enter')
  await page.keyboard.type('shop')
  await page.keyboard.press('Enter')
  await page.keyboard.press('ArrowDown')
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
  await expect(row(page, 'request', 'body.Topics')).toHaveAttribute('aria-selected', 'true')
  await expect(tree(page, 'request')).toBeFocused()
})

test('what is typed in the tree before the first script has arrived goes into the value', async ({ page }) => {
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto(PAGE_URL, { waitUntil: 'commit' })
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  for (const key of ['Enter', 's', 'h', 'o', 'p', 'Enter']) await page.keyboard.press(key)
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
})

test('Escape after Enter does not take back what was typed', async ({ page }) => {
  const release = await openEarly(page)
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  for (const key of ['Enter', 's', 'h', 'o', 'p', 'Enter', 'Escape']) await page.keyboard.press(key)
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
})

test('keys that change rows take effect in their order', async ({ page }) => {
  const release = await openEarly(page)
  await row(page, 'request', 'body.Topics[0]').locator('.row-name').click()
  await page.keyboard.press('ControlOrMeta+d')
  await page.keyboard.press('Delete')
  await page.keyboard.press('Delete')
  await release()
  await expectHex(page, 'request', SMALLEST.replace(/00000001 0000 00000001 00000000$/, '00000000').replace('1a', '10'))
})

test('a switch that is pressed three times changes three times', async ({ page }) => {
  const release = await openEarly(page, 'api/Metadata/?v=4')
  const allows = row(page, 'request', 'body.AllowAutoTopicCreation')
  const before = await hex(page, 'request')
  await allows.locator('.row-name').click()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await release()
  await expectHex(page, 'request', before.slice(0, -2) + (before.endsWith('00') ? '01' : '00'))
})

test('an API is found by keyboard only', async ({ page }) => {
  const release = await openEarly(page)
  await page.keyboard.press('/')
  await page.keyboard.type('metad')
  await page.keyboard.press('Enter')
  await release()
  await expect(page.getByRole('heading', { level: 1, name: 'Metadata', exact: true })).toBeVisible()
})

test('the keys of the page open what they name, and undo', async ({ page }) => {
  const release = await openEarly(page, 'api/Fetch/?v=11')
  for (const key of ['.', '.', 'ControlOrMeta+z', '?']) await page.keyboard.press(key)
  await release()
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible()
  await expect(page).toHaveURL(/[?&]v=12\b/)
})

test('a link with edited bytes shows no other bytes before them', async ({ page }) => {
  await page.goto(PAGE_URL)
  await row(page, 'request', 'body.GroupId').click()
  await row(page, 'request', 'body.GroupId').getByRole('textbox').fill('shop')
  await expect(page).toHaveURL(/#1\./)
  const link = page.url()
  await page.goto('about:blank')
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto(link, { waitUntil: 'commit' })
  const bytes = page.locator('.run').first()
  await expect(bytes).toBeAttached()
  await expect(bytes).toBeHidden()
  await release()
  await bytes.waitFor()
  expect(await hex(page, 'request')).toBe(withGroup('0000001e', '000473686f70').replaceAll(' ', ''))
})

for (const [name, button] of [
  ['a menu', 'Copy the request as'],
  ['a dialog', 'Share'],
  ['a dialog of every page', 'APIs'],
] as const)
  test(`Escape takes back the request for ${name} that is not there yet`, async ({ page }) => {
    const release = await openEarly(page)
    const opener = page.getByRole('button', { name: button, exact: true })
    await opener.click()
    await page.keyboard.press('Escape')
    await release()
    await page.waitForLoadState('networkidle')
    await expect(page.getByRole('menu').or(page.getByRole('dialog'))).toHaveCount(0)
    await expect(opener).toBeFocused()
    await opener.click()
    await expect(page.getByRole('menu').or(page.getByRole('dialog'))).toBeVisible()
  })

test('Escape leaves a search that is not there yet', async ({ page }) => {
  const release = await openEarly(page)
  const search = page.getByRole('combobox', { name: 'Find an API' }).first()
  await search.click()
  await page.keyboard.type('metad')
  await page.keyboard.press('Escape')
  await release()
  await expect(search).toHaveValue('')
  await expect(search).not.toBeFocused()
})

test('Escape after a click counts also before the first script is there', async ({ page }) => {
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto(PAGE_URL, { waitUntil: 'commit' })
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await page.keyboard.press('Escape')
  await release()
  await expect(page.locator('.object-tree[data-hydrated=true]').first()).toBeAttached()
  await page.waitForLoadState('networkidle')
  await expect(page.getByRole('menu')).toHaveCount(0)
})

test('a dialog that comes late does not open over what the reader turned to', async ({ page }) => {
  const release = await openEarly(page)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  await release()
  await expect(row(page, 'request', 'body.GroupId').getByRole('textbox')).toBeVisible()
  await expect(tree(page, 'request')).toBeFocused()
  await expect(page.getByRole('dialog')).toHaveCount(0)
})

for (const width of sweep([1440, 390]))
  test(`neither fonts nor descriptions that load late move bytes and rows at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 })
    const typefaces: Route[] = []
    await page.route('**/*.woff2', (route) => void typefaces.push(route))
    const release = await openEarly(page, 'api/Fetch/?v=4')
    const boxes = () => Promise.all([grid(page, 'request').boundingBox(), tree(page, 'request').boundingBox()])
    const before = await boxes()
    await release()
    await expect.poll(() => typefaces.length).toBe(2)
    for (const route of typefaces) await route.continue()
    await page.evaluate(() => document.fonts.ready)
    await expect(page.locator('.title-summary')).not.toBeEmpty()
    await expect(page.locator('.version-changes')).toContainText('adds')
    await expect(row(page, 'request', 'body.MaxWaitMs').locator('.row-description')).not.toBeEmpty()
    expect(await boxes()).toEqual(before)
  })

test('a click selects bytes also where their text is marked', async ({ page }) => {
  await openEarly(page)
  const run = grid(page, 'request').locator('.run').filter({ hasText: '00 2f' })
  await run.evaluate((element) => document.getSelection()?.selectAllChildren(element))
  await run.click()
  await expect(row(page, 'request', 'header.apiKey')).toHaveAttribute('aria-selected', 'true')
})

test('the heading of a page that arrives late gets the keyboard', async ({ page }) => {
  const release = await openEarly(page)
  // Before the first script, the link would load a new document.
  await page.locator('.object-tree[data-hydrated=true]').first().waitFor()
  await page.getByRole('link', { name: 'Wirescope, front page' }).click()
  await release()
  await expect(page.getByRole('main').getByRole('heading', { level: 1 })).toBeFocused()
})

/** Opens the page without any script but the one that records input. */
async function openBeforeScripts(page: Page, url = PAGE_URL): Promise<() => Promise<void>> {
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto(url, { waitUntil: 'commit' })
  return release
}

async function typeInto(page: Page, path: string, text: string): Promise<void> {
  await row(page, 'request', path).locator('.row-value').click()
  await page.keyboard.type(text)
}

const withClientAndGroup = (size: string, client: string, group: string): string =>
  `${size} 002f 0000 00000000 ${client} ${group} 00000001 0000 00000001 00000000`

test('text typed before the scripts goes into the value that was clicked', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await typeInto(page, 'header.clientId', 'abc')
  await typeInto(page, 'body.GroupId', 'shop')
  await page.getByRole('heading', { level: 1 }).click()
  await release()
  await expectHex(page, 'request', withClientAndGroup('00000021', '0003616263', '000473686f70'))
})

test('a value that is clicked again before the scripts gets the later text', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await typeInto(page, 'body.GroupId', 'x')
  await typeInto(page, 'header.clientId', 'a b')
  await typeInto(page, 'body.GroupId', '')
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('shop')
  await release()
  await expectHex(page, 'request', withClientAndGroup('00000021', '0003612062', '000473686f70'))
})

test('a double click on a value before the scripts leaves it open for typing', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await row(page, 'request', 'body.GroupId').locator('.row-value').dblclick()
  await page.keyboard.type('shop')
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
})

test('Tab goes to the next value also before the scripts', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await typeInto(page, 'header.clientId', 'abc')
  await page.keyboard.press('Tab')
  await page.keyboard.type('shop')
  await release()
  await expectHex(page, 'request', withClientAndGroup('00000021', '0003616263', '000473686f70'))
})

test('the search keeps its text and the focus after early input elsewhere', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await typeInto(page, 'body.GroupId', 'shop')
  await page.locator('#search').click()
  await page.keyboard.type('metad')
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
  await expect(page.getByRole('option', { name: /Metadata/ }).first()).toBeVisible()
  await expect(page.locator('#search')).toHaveValue('metad')
  await expect(page.locator('#search')).toBeFocused()
})

test('the page shows that it has taken early input, until it is applied', async ({ page }) => {
  const notice = () => page.evaluate(() => getComputedStyle(document.documentElement, '::after').content)
  const release = await openBeforeScripts(page)
  const clicked = row(page, 'request', 'body.GroupId')
  await typeInto(page, 'body.GroupId', 'shop')
  await expect(clicked).toHaveCSS('outline-style', 'dashed')
  await expect(clicked).toHaveCSS('cursor', 'progress')
  expect(await notice()).toMatch(/Still loading.*shop/)
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
  await expect(clicked).not.toHaveCSS('outline-style', 'dashed')
  expect(await notice()).toBe('none')
})

test('text typed into the boxes of Compare before the scripts is compared', async ({ page }) => {
  const release = await openBeforeScripts(page, 'compare/')
  await page.getByRole('textbox', { name: 'Input A' }).fill(SMALLEST)
  await page.getByRole('textbox', { name: 'Input B' }).fill(withGroup('0000001e', '000473686f70'))
  await release()
  await expect(page.getByText('shop').first()).toBeVisible()
})

const API_VERSIONS = '0000000f0012000000000001000568656c6c6f'

test('text typed into the box of the decoder before the scripts is decoded', async ({ page }) => {
  const release = await openBeforeScripts(page, 'decode/')
  const box = page.getByRole('textbox', { name: 'Bytes in any form' })
  await expect(box).toBeFocused()
  await page.keyboard.type(API_VERSIONS)
  await release()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('ApiVersions request v0')
  await expect(box).toHaveValue(API_VERSIONS)
})

test('the caret moves also before the scripts', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await typeInto(page, 'body.GroupId', 'hp')
  for (const key of ['ArrowLeft', 'o', 'Home', 's', 'End', 'x', 'Shift+ArrowLeft', 'Backspace'])
    await page.keyboard.press(key)
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
})

/** Copies in the page's own search field, which needs no permission. */
async function copy(page: Page, text: string): Promise<void> {
  await page.locator('#search').fill(text)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+x')
}

test('a paste before the scripts goes into the value that was clicked', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await copy(page, 'shop')
  await typeInto(page, 'body.GroupId', '')
  await page.keyboard.press('ControlOrMeta+v')
  await release()
  await expectHex(page, 'request', withGroup('0000001e', '000473686f70'))
})

test('bytes pasted on a page before the scripts are decoded', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await copy(page, API_VERSIONS)
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('ControlOrMeta+v')
  await release()
  await expect(page.getByRole('textbox', { name: 'Bytes in any form' })).toHaveValue(API_VERSIONS)
})

test('a search that is entered before the scripts opens its page, and closes', async ({ page }) => {
  const release = await openBeforeScripts(page)
  await page.locator('#search').click()
  await page.keyboard.type('fetch')
  await page.keyboard.press('Enter')
  await release()
  await expect(page.getByRole('heading', { level: 1, name: 'Fetch', exact: true })).toBeFocused()
  await expect(page.getByRole('listbox', { name: 'What was found' })).toBeHidden()
})

test('clicks that are repeated before the scripts count once', async ({ page }) => {
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto(PAGE_URL, { waitUntil: 'commit' })
  await row(page, 'request', 'body.Topics').getByRole('button', { name: 'Add topic' }).click({ clickCount: 3 })
  await release()
  await expect(row(page, 'request', 'body.Topics')).toContainText('2 elements')
})

const NOTICE = 'html[data-early-input]'

function writeInput(name: string, content: string | Buffer): string {
  const path = test.info().outputPath(name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}

/** Drags a file or a folder in from the desktop, with trusted events. */
async function dropFromDisk(target: Locator, path: string): Promise<void> {
  const { x, y } = (await target.boundingBox())!
  const session = await target.page().context().newCDPSession(target.page())
  const data = { items: [], files: [path], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: x + 20, y: y + 20, data })
  await expect(target.page().locator(NOTICE)).toBeAttached()
}

for (const [url, what, toDrop] of [
  ['./', 'capture', (file: string) => file],
  ['decode/', 'folder', dirname],
] as const)
  test(`a ${what} that is dropped on ${url} before the scripts is opened`, async ({ page }) => {
    const release = await holdScripts(page, ['before-paint.js'])
    await page.goto(url, { waitUntil: 'commit' })
    await dropFromDisk(
      page.locator('textarea'),
      toDrop(writeInput('dump/early.pcap', captureBytes('kcat-group-sll.pcap'))),
    )
    await release()
    await page.getByRole('tab', { name: 'Exchanges' }).click()
    await expect(page.getByRole('listbox', { name: 'Exchanges' })).toContainText('ApiVersions')
    expect(page.context().pages()).toHaveLength(1)
  })

test('a file that is dropped before the scripts goes into the box that it was dropped on', async ({ page }) => {
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto('compare/', { waitUntil: 'commit' })
  const [first, second] = [page.getByLabel('Input A'), page.getByLabel('Input B')]
  await dropFromDisk(second, writeInput('b.txt', API_VERSIONS))
  await release()
  await expect(second).toHaveValue(API_VERSIONS)
  await expect(first).toHaveValue('')
})

test('a paste into the box before the scripts shows that the page is still loading', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-write'])
  const release = await holdScripts(page, ['before-paint.js'])
  await page.goto('decode/', { waitUntil: 'commit' })
  await page.locator('textarea').click()
  await page.evaluate((text) => navigator.clipboard.writeText(text), API_VERSIONS)
  await page.keyboard.press('ControlOrMeta+v')
  await expect(page.locator(NOTICE)).toBeAttached()
  await release()
  await expect(page.getByRole('heading', { name: 'ApiVersions request v0' })).toBeVisible()
  await expect(page.locator(NOTICE)).toHaveCount(0)
})
