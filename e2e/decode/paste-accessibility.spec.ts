import { expect } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { severeFindings } from '../support/axe.ts'
import { BROKEN, items, paste, TWO_MISTAKES } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

for (const colorScheme of sweep(['light', 'dark'] as const))
  test(`axe finds nothing serious on a broken paste in the ${colorScheme} theme`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    // A broken frame and a valid one.
    await paste(page, `${BROKEN} 00000012 0012 0000 00000007 0008 64656d6f2d617070`)
    await items(page).first().click()
    await expect(page.locator('.cause-remedy').first()).toBeVisible()
    expect(await severeFindings(page)).toEqual([])
    await paste(page, TWO_MISTAKES)
    await expect(page.locator('.cause-remedy')).toHaveCount(2)
    expect(await severeFindings(page)).toEqual([])
  })

test('a narrow screen shows pasted bytes without scrolling sideways', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 })
  await paste(page, BROKEN)
  await expect(page.locator('.causes')).toBeVisible()
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
})
