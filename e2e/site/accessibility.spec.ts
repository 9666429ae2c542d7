import { expect } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { findings } from '../support/axe.ts'
import { test } from '../support/shared-tab.ts'
import { grid, tree } from '../support/editor.ts'
import { pinVersion } from '#sources'

const THEMES = ['light', 'dark'] as const
const PAGES = [
  ['the front page', ''],
  ['OffsetDelete', 'api/OffsetDelete/?v=0&tab=both&side=request&at=body.GroupId'],
  ['Fetch v17', 'api/Fetch/?v=17&side=response'],
] as const

for (const [colorScheme, what, url] of sweep(THEMES.flatMap((theme) => PAGES.map((page) => [theme, ...page] as const))))
  test(`axe finds nothing on ${what} in the ${colorScheme} theme`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.goto(url)
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    // The complete page, not its state while parts are being loaded.
    if (url === '') await expect(page.getByRole('main').getByRole('link', { name: /^47 OffsetDelete/ })).toBeVisible()
    else {
      await expect(grid(page, 'response').locator('.run').first()).toBeVisible()
      await expect(tree(page, 'response').getByRole('treeitem').first()).toBeVisible()
    }
    expect(await findings(page)).toEqual([])
  })

test('the theme that is chosen stays', async ({ page }) => {
  await page.goto(pinVersion('api/OffsetDelete/'))
  await expect(page.locator('html')).not.toHaveAttribute('data-theme', 'dark')
  for (const now of ['system', 'light']) await page.getByRole('button', { name: `Theme, now ${now}` }).click()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await page.reload()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})
