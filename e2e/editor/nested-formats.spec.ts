import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { fill, openApi, rowMenu, type Side } from '../support/editor.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

async function readAs(page: Page, side: Side, path: string, format: string): Promise<void> {
  await rowMenu(page, side, path, 'Read as')
  // A submenu stays open only for a pointer that travels towards it.
  const trigger = (await page.getByRole('menuitem', { name: 'Read as' }).boundingBox())!
  const submenu = page.getByRole('menu', { name: 'Read as' })
  const { x, width } = (await submenu.boundingBox())!
  await page.mouse.move(x + width / 2, trigger.y + trigger.height / 2, { steps: 8 })
  await submenu.getByText(format, { exact: true }).click()
}

test('a value is read as JSON by hand, stays so in a link, and undo takes it back', async ({ page, browser }) => {
  await openApi(page, 'Produce', '?v=9')
  await fill(page, 'request')
  const value = `${BATCH}.records[0].value`
  const jsonType = (tab: Page) => tab.locator(`[data-path^="${value}."] .row-type`)
  await readAs(page, 'request', value, 'JSON')
  await expect(jsonType(page)).toHaveText('JSON')
  await expect(page).toHaveURL(/as=body.*value~json/)
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(jsonType(other)).toHaveText('JSON')
  await context.close()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(jsonType(page)).toHaveCount(0)
})
