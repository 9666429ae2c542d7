import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { findings } from '../support/axe.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectHex, openApi, type } from '../support/editor.ts'

const fitsWindow = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)

test('the editor leads to the reference of its version and back, and keeps its edit', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Heartbeat', '?v=0')
  await type(page, 'request', 'body.GroupId', 'a')
  await page.getByRole('link', { name: 'About', exact: true }).click()
  await expect(page.locator('#v0')).toBeInViewport()
  await page.getByRole('button', { name: 'Copy the grammar of the v0 request' }).click()
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^ {2}GroupId +STRING$/m)
  await page.goBack()
  await expectHex(page, 'request', '00000013 000c 0000 00000000 0000 000161 00000000 0000')
})

for (const [width, colorScheme] of sweep([
  [1280, 'light'],
  [390, 'dark'],
] as const))
  test(`the reference is accessible and fits ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 })
    await page.emulateMedia({ colorScheme })
    for (const path of sweep(['apis/', 'apis/Produce/#v3', 'apis/AlterPartitionReassignments/', 'settings/#acks'], {
      always: (one) => one.includes('Produce'),
    })) {
      await page.goto(`reference/${path}`)
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
      expect(await findings(page), path).toEqual([])
      expect(await fitsWindow(page), path).toBe(true)
    }
  })

freshTest.describe('without scripts', () => {
  freshTest.use({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } })

  freshTest('fields, errors and the grammar of every version can be read', async ({ page }) => {
    await page.goto('api/Fetch/')
    await page.getByRole('link', { name: 'About', exact: true }).click()
    await expect(page.getByRole('link', { name: 'FETCH_SESSION_ID_NOT_FOUND' })).toBeVisible()
    await expect(page.getByRole('link', { name: 'IsolationLevel', exact: true }).first()).toBeVisible()
    await page.locator('summary', { hasText: /^v4 / }).click()
    await expect(page.getByText('# FetchResponse v4')).toBeVisible()
    await page.goto('reference/apis/Fetch/#v12')
    await expect(page.getByText('# FetchRequest v12')).toBeInViewport()
    await expect(page.getByRole('main').getByRole('button')).toHaveCount(0)
    expect(await fitsWindow(page)).toBe(true)
  })
})
