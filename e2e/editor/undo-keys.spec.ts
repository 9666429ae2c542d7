/** Ctrl+Z goes through one history, wherever the focus is in the editor. */
import { expect, type Page } from '@playwright/test'
import { expectHex, expectValue, hex, openApi, row, showView, tree } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const undo = (page: Page) => page.keyboard.press('ControlOrMeta+z')
const redo = (page: Page) => page.keyboard.press('ControlOrMeta+Shift+z')
const input = (page: Page) => page.locator('[data-editor]:focus')
const field = (page: Page, path: string) => page.locator(`.pane.is-current [data-path="${path}"]`).last()

for (const view of ['Grid', 'Fields'] as const)
  test(`${view}: undo takes back the typing, then earlier changes, and redo returns both`, async ({ page }) => {
    await openApi(page, 'Heartbeat', '?v=4&values=example')
    await showView(page, view)
    const group = field(page, 'body.GroupId')
    await group.locator('.row-value, .field-box').click()
    const name = await input(page).inputValue()
    await page.keyboard.insertText('abc')
    await page.keyboard.press('Tab')
    const generation = await input(page).inputValue()
    await page.keyboard.type('987')

    await undo(page)
    await expect(input(page)).toHaveValue(generation)
    await expect(group).toContainText('"abc"')
    await undo(page)
    await expect(group).toContainText(`"${name}"`)
    await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()
    await redo(page)
    await expect(group).toContainText('"abc"')
    await redo(page)
    await expect(input(page)).toHaveValue('987')
  })

test('undo takes back text that does not fit, and nothing before it', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await row(page, 'request', 'body.GroupId').locator('.row-value').click()
  await page.keyboard.type('abc')
  await page.keyboard.press('Tab')
  await expectValue(page, 'request', 'body.GroupId', '"abc"')
  const [before, generation] = [await hex(page, 'request'), await input(page).inputValue()]
  for (const typed of ['12x', 'x']) {
    await page.keyboard.type(typed)
    await undo(page)
    await expect(input(page)).toHaveValue(generation)
    await expectHex(page, 'request', before)
  }
  await redo(page)
  await expect(input(page)).toHaveValue('x')
})

test('redo returns the whole text, also if only its start fits, and Escape still cancels it', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  const before = await hex(page, 'request')
  await row(page, 'request', 'body.GenerationId').locator('.row-name').click()
  for (const typed of ['42x', '42']) {
    await page.keyboard.type(typed)
    await undo(page)
    await expect(input(page)).not.toHaveValue(typed)
    await redo(page)
    await redo(page)
    await expect(input(page)).toHaveValue(typed)
    await page.keyboard.press('Escape')
    await expectHex(page, 'request', before)
  }
})

test('undo restores a null that was typed over', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const before = await hex(page, 'request')
  await row(page, 'request', 'body.TransactionalId').locator('.row-value').click()
  await page.keyboard.type('tx')
  await expectValue(page, 'request', 'body.TransactionalId', '"tx"')
  await undo(page)
  await expectHex(page, 'request', before)
})

test('undo removes the element that was just added, and the tree keeps the focus', async ({ page }) => {
  await openApi(page, 'Metadata', '?v=9&values=example')
  const before = await hex(page, 'request')
  await row(page, 'request', 'body.Topics').getByRole('button', { name: /^Add/ }).click()
  await expect(input(page)).toBeVisible()
  await undo(page)
  await expectHex(page, 'request', before)
  await expect(tree(page, 'request')).toBeFocused()
})

test('undo works in a list, but the search keeps its own', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const codec = page.getByRole('combobox', { name: /^Compression of/ })
  await codec.selectOption({ label: 'gzip' })
  await expect.poll(() => hex(page, 'request')).toContain('1f8b08')
  await page.locator('#search').click()
  await undo(page)
  await page.keyboard.press('Escape')
  await expect(codec).toHaveValue('1')
  await codec.focus()
  await undo(page)
  await expect(codec).toHaveValue('0')
})

test('the grid keeps the focus when undo ends the compression whose content it shows', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await page.getByRole('combobox', { name: /^Compression of/ }).selectOption({ label: 'gzip' })
  await expect.poll(() => hex(page, 'request')).toContain('1f8b08')
  await row(page, 'request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key')
    .locator('.row-name')
    .click()
  await page.getByRole('grid', { name: 'Bytes of the request, decompressed' }).focus()
  await undo(page)
  await expect(page.getByRole('grid', { name: 'Bytes of the request', exact: true })).toBeFocused()
})
