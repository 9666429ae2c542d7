/** Released links to a part of a frame still open at that part. See e2e/package/compat/README.md. */
import { expect } from '@playwright/test'
import { readJson } from '../package/compat/fixtures.ts'
import { test } from '../support/shared-tab.ts'

test.describe('1.7.0', () => {
  const site = readJson('1.7.0', 'site.json') as Record<
    'contentEmbed' | 'highlightEmbed' | 'recordLink' | 'compareLink',
    string
  >

  test('embeds leave out a length, and highlight a field', async ({ page }) => {
    await page.goto(site.contentEmbed)
    await expect(page.locator('.field').first()).toHaveAttribute('data-path', /Assignment\.version$/)
    await page.goto(site.highlightEmbed)
    await expect(page.locator('.field.is-active')).toHaveAttribute('data-path', /\.HighWatermark$/)
  })

  test('links open a lone record, and select a compared field in a compressed batch', async ({ page }) => {
    await page.goto(site.recordLink)
    await expect(page.getByRole('treeitem', { name: /^value\b.*"paid"/ })).toBeVisible()
    await page.goto(site.compareLink)
    await expect(page.locator('.aligned-row[aria-selected=true]')).toContainText('unpaid')
  })
})
