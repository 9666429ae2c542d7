import { expect, test, type Locator, type Page } from '@playwright/test'
import { expectHex, expectValue, grid, openApi, row, type } from '../support/editor.ts'
import { box, diagnosis } from '../support/paste.ts'

const EDITED = '0000001e 002f 0000 00000000 0000 000473686f70 00000001 0000 00000001 00000000'

const message = (page: Page): Locator => page.locator('.message')

/** Makes requests for scripts of this name fail, as without a network. Returns a function that undoes it. */
async function lose(page: Page, script: string): Promise<() => Promise<void>> {
  const files = new RegExp(`/${script}-[\\w-]+\\.js$`)
  await page.route(files, (route) => route.abort())
  return () => page.unroute(files)
}

const openRemarks = (page: Page) => page.getByText('Why brokers reject it').click()

/** Edits the response, so that the request keeps its placeholders. */
async function editResponse(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Both' }).click()
  await type(page, 'response', 'body.ThrottleTimeMs', '77')
  await expectValue(page, 'response', 'body.ThrottleTimeMs', '77')
}

/** The page of an API with an edit. */
async function openEdited(page: Page): Promise<void> {
  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'shop')
  await expectHex(page, 'request', EDITED)
}

test('a part that could not be loaded says so in its place, and comes when it is tried again', async ({ page }) => {
  const bringBack = await lose(page, 'diagnosis-panel')
  await openApi(page, 'OffsetDelete')
  await editResponse(page)
  const pane = page.locator('.pane[data-side=request]')
  await openRemarks(page)
  await expect(pane.getByRole('alert')).toContainText('The diagnosis could not be loaded.')
  await bringBack()
  await pane.getByRole('button', { name: 'Try again' }).click()
  await expect(diagnosis(page)).toBeVisible()
  await expectValue(page, 'response', 'body.ThrottleTimeMs', '77')
})

for (const [name, script, open, arrived] of [
  ['a dialog', 'site-dialog', (page: Page) => page.keyboard.press('?'), (page: Page) => page.getByRole('dialog')],
  [
    'a menu',
    'menu-content',
    (page: Page) => page.getByRole('button', { name: 'Copy the request as' }).click(),
    (page: Page) => page.getByRole('menu'),
  ],
] as const)
  test(`${name} that could not be loaded opens when it is tried again`, async ({ page }) => {
    const bringBack = await lose(page, script)
    await openEdited(page)
    await page.getByRole('heading', { level: 1 }).click()
    await open(page)
    await expect(message(page)).toContainText('could not be loaded')
    await bringBack()
    await message(page).getByRole('button', { name: 'Try again' }).click()
    await expect(arrived(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expectHex(page, 'request', EDITED)
  })

test('a part whose style sheet could not be loaded has its styles at the next try', async ({ page }) => {
  const styles = '**/menu-content-*.css'
  await page.route(styles, (route) => route.abort())
  await openApi(page, 'OffsetDelete')
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await expect(message(page)).toContainText('The menu could not be loaded')
  await page.unroute(styles)
  await message(page).getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('menu')).toHaveCSS('border-top-style', 'solid')
})

test('a dialog that could not be loaded can be dismissed and opened again', async ({ page }) => {
  const bringBack = await lose(page, 'site-dialog')
  await openApi(page, 'OffsetDelete')
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('?')
  await message(page).getByRole('button', { name: 'Close' }).click()
  await bringBack()
  await page.keyboard.press('?')
  await expect(page.getByRole('dialog')).toBeVisible()
})

test('descriptions that could not be loaded come by themselves, without a word', async ({ page }) => {
  await page.clock.install()
  const bringBack = await lose(page, 'words')
  await openApi(page, 'OffsetDelete')
  await row(page, 'request', 'body.GroupId').click()
  await expect(page.getByRole('complementary', { name: 'Selected field' })).toContainText('GroupId')
  await expect(row(page, 'request', 'body.Topics')).toContainText('Topics whose committed offsets are deleted.')
  // The HTML has only the descriptions of its own API.
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'APIs' }).click()
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /\bHeartbeat$/ })
    .first()
    .click()
  const description = row(page, 'request', 'body.MemberId').locator('.row-description')
  await expect(description).toBeEmpty()
  await bringBack()
  await page.clock.runFor(60_000)
  await expect(description).not.toBeEmpty()
  await expect(message(page)).toHaveCount(0)
})

test('a worker whose script could not be loaded reads the text when it is tried again', async ({ page }) => {
  const bringBack = await lose(page, 'paste-worker')
  await page.goto('')
  await box(page).fill(EDITED)
  await expect(message(page)).toContainText('The text parser could not be loaded.')
  await bringBack()
  await message(page).getByRole('button', { name: 'Try again' }).click()
  await expect(page.locator('.paste-head')).toContainText('34 bytes')
})

test('after a new release the page offers to reload, and the edits are there again', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await page.route(/\/diagnosis-panel-[\w-]+\.js$/, (route) => route.fulfill({ status: 404 }))
  await page.route(/\/api\/OffsetDelete\/$/, async (route) => {
    if (route.request().resourceType() !== 'fetch') return route.continue()
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replace(/index-[\w-]+\.js/, 'index-NEW.js') })
  })
  await editResponse(page)
  await openRemarks(page)
  await page.getByRole('button', { name: 'Reload' }).click()
  await expect(page.getByText('There is a newer Wirescope')).toHaveCount(0)
  await expectValue(page, 'response', 'body.ThrottleTimeMs', '77')
})

test('without a network after the first paint the page stays, says what it lacks and goes on with the network', async ({
  page,
  context,
}) => {
  await openApi(page, 'OffsetDelete')
  await context.setOffline(true)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await openRemarks(page)
  await expect(page.getByText('The diagnosis could not be loaded.')).toBeVisible()
  await expect(grid(page, 'request')).toBeVisible()
  await context.setOffline(false)
  await page.locator('.pane').getByRole('button', { name: 'Try again' }).click()
  await expect(diagnosis(page)).toBeVisible()
})

test('a page that broke can be drawn again, with its edits and their undo', async ({ page }) => {
  await openEdited(page)
  await page.evaluate(() => {
    const whole = Object.getOwnPropertyDescriptor(String.prototype, 'repeat')!
    // Each row of the tree calls `repeat` for its indentation.
    String.prototype.repeat = () => {
      throw new Error('Broken for a test')
    }
    addEventListener('fixed', () => Object.defineProperty(String.prototype, 'repeat', whole))
  })
  await row(page, 'request', 'body.GroupId').getByRole('textbox').first().fill('shops')
  await expect(page.getByRole('heading', { name: 'This page stopped working' })).toBeVisible()
  await page.evaluate(() => dispatchEvent(new Event('fixed')))
  await page.getByRole('button', { name: 'Try again' }).click()
  await expectHex(page, 'request', '0000001f 002f 0000 00000000 0000 000573686f7073 00000001 0000 00000001 00000000')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expectHex(page, 'request', '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000')
})
