/** Ctrl+Z goes through one history, wherever the focus is in the editor. */
import { expect, type Page } from '@playwright/test'
import { expectHex, hex, openApi, row, showView, tree } from '../support/editor.ts'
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

test('undo removes the element that was just added, and the tree keeps the focus', async ({ page }) => {
  await openApi(page, 'Metadata', '?v=9&values=example')
  const before = await hex(page, 'request')
  await row(page, 'request', 'body.Topics').getByRole('button', { name: /^Add/ }).click()
  await expect(input(page)).toBeVisible()
  await undo(page)
  await expectHex(page, 'request', before)
  await expect(tree(page, 'request')).toBeFocused()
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
