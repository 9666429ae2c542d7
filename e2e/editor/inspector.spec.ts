/** The inspector: where the selected row is, its bytes, and how they become its value. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openApi, row } from '../support/editor.ts'

const inspector = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })
const steps = (page: Page) => inspector(page).locator('.node-steps li')

const expand = (page: Page) => page.getByRole('button', { name: 'More details' }).click()

/** Selects a row of the example, and opens the inspector's details. */
async function openProduce(page: Page, path: string): Promise<void> {
  await openApi(page, 'Produce', `?v=9&values=example&side=request&at=${path}`)
  await expand(page)
}

test('a compact string is taken apart: length, one less, text', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await row(page, 'request', 'body.TopicData[0].Name').locator('.row-name').click()
  await expect(inspector(page).locator('.crumbs')).toHaveText('orders / Name')
  await expect(inspector(page).locator('.run-big')).toHaveText(['07', '6f 72 64 65 72 73'])
  await expand(page)
  await expect(inspector(page).locator('.crumbs')).toHaveText('RequestTopicDataordersName')
  await expect(inspector(page).locator('.run-big')).toHaveText(['07', '6f 72 64 65 72 73'])
  await expect(steps(page)).toHaveText([/Varint 00000111 = 7/, /7 − 1.*6 bytes/, /UTF-8/])
})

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
