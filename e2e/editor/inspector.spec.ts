/** The inspector copies the selected row. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi } from '../support/editor.ts'

const inspector = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

const expand = (page: Page) => page.getByRole('button', { name: 'More details' }).click()

/** Selects a row of the example, and opens the inspector's details. */
async function openProduce(page: Page, path: string): Promise<void> {
  await openApi(page, 'Produce', `?v=9&values=example&side=request&at=${path}`)
  await expand(page)
}

test('path, value and bytes are copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openProduce(page, 'body.TopicData[0].Name')
  const copied = () => page.evaluate(() => navigator.clipboard.readText())
  for (const [name, text] of [
    ['path', 'body.TopicData[0].Name'],
    ['value', 'orders'],
    ['hex', '07 6f 72 64 65 72 73'],
  ] as const) {
    await inspector(page)
      .getByRole('button', { name: `Copy the ${name}` })
      .click()
    await expect.poll(copied).toBe(text)
  }
})
