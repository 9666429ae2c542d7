/** In Both, each tree gets the room that it needs for its values. */
import { expect, type Page } from '@playwright/test'
import { more, openApi, row } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const showTab = (page: Page, name: string) => page.getByRole('tab', { name }).click()
const measureGrid = async (page: Page) => (await page.locator('.is-current .grid-part').boundingBox())!.width

async function expectWholeDescriptions(page: Page, isEnabled: boolean): Promise<void> {
  await page.getByRole('button', { name: 'More actions' }).click()
  await expect(page.getByRole('menuitemcheckbox', { name: 'Whole descriptions' })).toBeEnabled({ enabled: isEnabled })
  await page.keyboard.press('Escape')
}

test('a narrow compact tree has no descriptions, and keeps its warnings', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApi(page, 'Metadata', '?v=12&values=example&side=response')
  const description = row(page, 'response', 'body.ClusterId').locator('.row-description')
  await expectWholeDescriptions(page, true)
  await showTab(page, 'Both')
  await expect(description).toBeHidden()
  expect((await row(page, 'response', 'body.ClusterId').locator('.row-field').boundingBox())!.width).toBeGreaterThan(
    250,
  )
  await expectWholeDescriptions(page, false)
  await row(page, 'response', 'body.ControllerId').locator('.row-value').click()
  await page.keyboard.type('77')
  await expect(row(page, 'response', 'body.ControllerId').locator('.row-description')).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(description).toBeVisible()
  await page.emulateMedia({ media: null })
  await more(page, 'Every field')
  await expect(description).toBeVisible()
  await expectWholeDescriptions(page, true)
})

test('a grid beside its tree is narrow, unless its text is asked for or the pane is very wide', async ({ page }) => {
  await page.setViewportSize({ width: 2300, height: 950 })
  await openApi(page, 'Fetch', '?v=12&values=example')
  expect(await measureGrid(page)).toBe(640)
  await showTab(page, 'Both')
  await expect.poll(() => measureGrid(page)).toBe(368)
  await page.setViewportSize({ width: 2900, height: 950 })
  await expect.poll(() => measureGrid(page)).toBe(640)
  await page.setViewportSize({ width: 2300, height: 950 })
  await more(page, 'Text beside the bytes')
  await expect.poll(() => measureGrid(page)).toBeGreaterThan(480)
})

test('until the script runs, the legend does not describe a frame that is hidden', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort())
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('api/OffsetDelete/')
  const entry = page.locator('.legend li').first()
  await expect(entry).toBeHidden()
  await page.setViewportSize({ width: 2560, height: 1300 })
  await expect(entry).toBeVisible()
  expect(await measureGrid(page)).toBe(368)
})
