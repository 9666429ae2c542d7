/** What Decode shows and says is about its present text and bytes. */
import { expect, type Page } from '@playwright/test'
import { box, BROKEN, fixButton, paste, pressPaste, reading } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

const HELLO = '0000000e 0012 0000 00000001 0004 6d696e65'
const title = (page: Page) => page.getByRole('heading', { level: 1 })
const header = (page: Page, name: string) => page.locator(`.tree [data-path="header.${name}"]`).first()

async function typeOver(page: Page, name: string, hex: string): Promise<void> {
  await header(page, name).locator('.row-name').click()
  await page.getByRole('grid').first().focus()
  await page.keyboard.type(hex)
}

test('the heading follows edits of API key and version, through undo, reload and Open in editor', async ({ page }) => {
  await paste(page, HELLO)
  await typeOver(page, 'apiKey', '0010')
  await expect(title(page)).toHaveText('ListGroups request v0')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(title(page)).toHaveText('ApiVersions request v0')
  await typeOver(page, 'apiKey', '00100002')
  await expect(title(page)).toHaveText('ListGroups request v2')
  await expectStored(page, [/00100002/])
  await page.reload()
  await expect(title(page)).toHaveText('ListGroups request v2')
  await expect(reading(page)).toHaveText('18 bytes, from hex')
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/api\/ListGroups\/\?v=2/)
})

test('the live region forgets a cause after another paste, a fix or New, and says it for each paste', async ({
  page,
}) => {
  const spoken = page.locator('.visually-hidden[role=status]', { hasText: /ApiVersions v\d response\./ })
  const replaceText = async (text: string): Promise<void> => {
    await box(page).press('ControlOrMeta+a')
    await pressPaste(page, text)
  }
  await paste(page, HELLO)
  for (const moveOn of [
    () => replaceText(HELLO),
    () => fixButton(page).click(),
    () => page.getByRole('button', { name: 'New' }).click(),
  ]) {
    await replaceText(BROKEN)
    await expect(spoken).toHaveCount(1)
    await moveOn()
    await expect(spoken).toHaveCount(0)
  }
})
