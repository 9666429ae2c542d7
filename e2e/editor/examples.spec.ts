import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { choose, expectHex, expectValue, hex, openApi, row, showSide, tree, valuesMenu } from '../support/editor.ts'

test('Example fills both sides with an exchange that fits together, and the URL keeps the choice', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const smallest = await hex(page, 'request')
  const values = valuesMenu(page)
  await expect(values).toHaveAccessibleName('Values: smallest')
  await choose(page, values, 'Example')
  await expect(values).toHaveAccessibleName('Values: example')
  await expect(page).toHaveURL(/values=example/)
  for (const side of ['request', 'response'] as const) {
    await showSide(page, side)
    await expect(tree(page, side)).toContainText(/correlation_id.*?7/)
    await expect(row(page, side, 'body.Topics[0].Name')).toContainText('"orders"')
  }
  await page.reload()
  await showSide(page, 'request')
  await expect(row(page, 'request', 'body.GroupId')).toContainText('"shop"')

  // The list links to examples, and the menu says when the values are edited.
  await page.getByRole('button', { name: 'APIs', exact: true }).click()
  await page
    .getByRole('link', { name: /^\d* ?Heartbeat$/ })
    .first()
    .click()
  await expect(page.getByRole('heading', { level: 1, name: 'Heartbeat' })).toBeVisible()
  await expect(row(page, 'request', 'body.GroupId')).toContainText('"shop"')
  await row(page, 'request', 'body.GenerationId').click()
  await row(page, 'request', 'body.GenerationId').getByRole('textbox').fill('12')
  await expect(values).toHaveAccessibleName('Values: example edited')

  await openApi(page, 'OffsetDelete', '?values=example')
  await choose(page, values, 'Smallest')
  await expectHex(page, 'request', smallest)
  await expect(page).not.toHaveURL(/values=/)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(values).toHaveAccessibleName('Values: example')
  await expect(page).toHaveURL(/values=example/)
})

test('a link to an example carries only the side that was edited', async ({ page, browser }) => {
  await openApi(page, 'OffsetDelete', '?values=example')
  await row(page, 'request', 'body.GroupId').click()
  await row(page, 'request', 'body.GroupId').getByRole('textbox').fill('bakery')
  await expect(page).toHaveURL(/values=example.*#1\./)
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expectValue(other, 'request', 'body.GroupId', '"bakery"')
  await showSide(other, 'response')
  await expect(row(other, 'response', 'body.Topics[1].Name')).toContainText('"payments"')
  await context.close()
})

test('the figure of the front page opens with its own values', async ({ page }) => {
  await page.goto('')
  await page.getByRole('figure').getByRole('link', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/api\/ApiVersions\//)
  await expectValue(page, 'request', 'header.clientId', '"lab"')
})
