/** The focus never falls back to the body, so keyboard users continue where they were. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { fill, grid, hex, openApi, pick, row, tree, showView } from '../support/editor.ts'

const onBody = (page: Page): Promise<boolean> => page.evaluate(() => document.activeElement === document.body)

test('on every stop of Tab on the front page', async ({ page }) => {
  await page.goto('')
  const search = page.getByRole('combobox', { name: /find an api/i })
  await search.focus()
  // The list is open now.
  await expect(page.getByRole('option').first()).toBeVisible()
  for (let stop = 1; stop <= 25; stop++) {
    await page.keyboard.press('Tab')
    expect(await onBody(page), `stop ${String(stop)}`).toBe(false)
  }
})

test('after a dialog or a menu is closed', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9')
  for (const [name, role] of [
    ['Share', 'dialog'],
    ['APIs', 'dialog'],
    ['More actions', 'menu'],
    ['Copy the request as', 'menu'],
  ] as const) {
    const opener = page.getByRole('button', { name }).first()
    await opener.focus()
    await page.keyboard.press('Enter')
    await expect(page.getByRole(role)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole(role)).toHaveCount(0)
    await expect(opener).toBeFocused()
  }
})

test('after the side that has it is hidden', async ({ page }) => {
  await openApi(page, 'Produce', '?tab=both')
  await row(page, 'response', 'body.ThrottleTimeMs').locator('.row-name').click()
  await page.keyboard.press('Escape')
  await grid(page, 'response').focus()
  await page.getByRole('tab', { name: 'Request' }).click()
  await expect(tree(page, 'response')).toBeHidden()
  await expect(page.getByRole('tab', { name: 'Request' })).toBeFocused()
  for (const name of ['Response', 'Both']) {
    await page.keyboard.press('ArrowRight')
    await expect(page.getByRole('tab', { name, selected: true })).toBeFocused()
  }
  await tree(page, 'request').focus()
  await page.keyboard.press('Escape')
  await page.getByRole('heading', { level: 1 }).focus()
  await page.keyboard.press('m')
  await expect(page.getByRole('tree')).toHaveCount(1)
  expect(await onBody(page)).toBe(false)
})

test('after the schema is closed', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await showView(page, 'Schema')
  const schema = page.getByRole('region', { name: /^Message schema/ })
  await expect(schema).toBeVisible()
  expect(await onBody(page)).toBe(false)
  for (let i = 0; i < 2; i++) await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Enter')
  await expect(schema).toHaveCount(0)
  await expect.poll(() => onBody(page)).toBe(false)
})

test('after an element is removed, by key and by menu', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?tree=every')
  await fill(page, 'request')
  const partition = (at: number) => row(page, 'request', `body.Topics[0].Partitions[${String(at)}]`)
  await partition(1).locator('.row-name').click()
  await tree(page, 'request').focus()
  await page.keyboard.press('Delete')
  await expect(partition(1)).toHaveCount(0)
  await expect(tree(page, 'request')).toBeFocused()
  await partition(0).locator('.row-name').click()
  await partition(0)
    .getByRole('button', { name: /^Actions for/ })
    .click()
  await pick(page, 'Remove')
  await expect(partition(0)).toHaveCount(0)
  await expect.poll(() => onBody(page)).toBe(false)
})

test('after a version step, by key and by button, up to the last version', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=12')
  await row(page, 'request', 'body.Topics[0].Topic').locator('.row-name').click()
  await page.keyboard.press('Escape')
  await page.keyboard.press('.')
  await expect(page).toHaveURL(/v=13/)
  await expect.poll(() => onBody(page)).toBe(false)
  for (const version of [14, 15, 16, 17, 18]) {
    await page.getByRole('button', { name: 'Next version' }).click()
    await expect(page).toHaveURL(new RegExp(`v=${String(version)}`))
    // The last step disables the button.
    await expect.poll(() => onBody(page)).toBe(false)
  }
})

test('after undo and redo have nothing more to do', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  await fill(page, 'request')
  for (const [name, other] of [
    ['Undo', 'Redo'],
    ['Redo', 'Undo'],
  ] as const) {
    const button = page.getByRole('button', { name, exact: true })
    await button.focus()
    await page.keyboard.press('Enter')
    await expect(button).toBeDisabled()
    await expect(button).toBeFocused()
    await expect(page.getByRole('button', { name: other, exact: true })).toBeEnabled()
  }
})

test('after an element is moved or duplicated by its menu', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9')
  await fill(page, 'request')
  const record = row(page, 'request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]')
  const before = await hex(page, 'request')
  for (const name of [/^Move down/, /^Duplicate/]) {
    await record.locator('.row-name').click()
    await page.keyboard.press('Shift+F10')
    await page.getByRole('menuitem', { name }).focus()
    await page.keyboard.press('Enter')
    await expect.poll(() => hex(page, 'request')).not.toBe(before)
    await expect(tree(page, 'request')).toBeFocused()
    await page.keyboard.press('ControlOrMeta+z')
    await expect.poll(() => hex(page, 'request')).toBe(before)
  }
})

test('after each button of the inspector that goes to another row', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const inspector = page.getByRole('complementary', { name: 'Selected field' })
  const start = row(page, 'request', 'body.Topics[0].Name').locator('.row-name')
  await start.click()
  await inspector.getByRole('button', { name: 'More details' }).click()
  for (const name of ['Request', 'Topics']) {
    await start.click()
    await inspector.getByRole('button', { name, exact: true }).focus()
    await page.keyboard.press('Enter')
    await expect(inspector.locator('[aria-current]')).toHaveText(name)
    expect(await onBody(page), name).toBe(false)
  }
  // Up to the frame, which nothing encloses.
  const up = inspector.getByRole('button', { name: 'Parent field' })
  await start.click()
  await up.focus()
  for (let steps = 0; steps < 6; steps++) await page.keyboard.press('Enter')
  await expect(inspector.locator('[aria-current]')).toHaveText('Request')
  await expect(up).toBeFocused()
})
