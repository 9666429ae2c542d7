/** A mock's error response to one's own request, with a null in it. */
import { expect } from '@playwright/test'
import { openApi, row } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

for (const [width, height] of [
  [1366, 650],
  [390, 800],
] as const) {
  test(`null and Error take one step each at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openApi(page, 'Produce', '?v=9&values=example')
    const record = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]'
    await row(page, 'request', 'body.TopicData[0].Name').locator('.row-value').click()
    await page.keyboard.type('mine')
    for (const path of ['body.TransactionalId', `${record}.key`]) {
      const field = row(page, 'request', path).locator('.row-field')
      const before = (await field.boundingBox())!.height
      await field.locator('.row-value').click()
      await expect(field.getByRole('button', { name: 'null' })).toBeInViewport({ ratio: 1 })
      expect((await field.boundingBox())!.height).toBe(before)
      await page.keyboard.type('null')
      await field.getByRole('button', { name: 'null', pressed: false }).click()
      await expect(field.getByRole('button', { name: 'null', pressed: true })).toBeVisible()
    }

    if (width < 640) {
      await page.getByRole('button', { name: 'More actions' }).click()
      await page.getByRole('menuitem', { name: 'Values' }).click()
    } else await page.getByRole('button', { name: /^Values/ }).click()
    await page.getByRole('menu').getByText('Error', { exact: true }).click()
    const code = row(page, 'response', 'body.Responses[0].PartitionResponses[0].ErrorCode')
    await expect(code).toBeInViewport()
    await expect(row(page, 'response', 'body.Responses[0].Name')).toContainText('"mine"')
    await page.getByRole('tab', { name: 'Request' }).click()
    await expect(row(page, 'request', 'body.TopicData[0].Name')).toContainText('"mine"')
  })
}
