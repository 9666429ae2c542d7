/** The question for the API of bytes that are not recognised, where it needs real keys, storage or a layout. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { openChange, paste, reading } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

/** The body of a DeleteGroups response without its last byte. */
const TRUNCATED_BODY = '9f31c4e2 00000001 000d 676c617a652d776f726b657273 00'

const title = (page: Page) => page.getByRole('heading', { level: 1 })
const question = (page: Page) => page.getByRole('combobox', { name: 'Which API are these bytes from?' })

test('keys browse the APIs until Enter, the answer survives a reload, and undo asks again', async ({ page }) => {
  await paste(page, TRUNCATED_BODY)
  await expect(title(page)).toHaveText('Not recognised')
  await question(page).focus()
  await page.keyboard.press('ArrowDown')
  await expect(question(page)).toHaveValue('0')
  // A browser forgets a typed name after a pause. A repeated initial goes through its options at any speed.
  const names = (await question(page).getByRole('option').allTextContents()).filter((name) => name.startsWith('D'))
  await page.keyboard.type('D'.repeat(names.findIndex((name) => name.startsWith('DeleteGroups')) + 1))
  await expect(question(page)).toHaveValue('42')
  await expect(reading(page)).not.toContainText('as you chose')
  await page.keyboard.press('Enter')
  await expect(title(page)).toHaveText(/^DeleteGroups response v[01]$/)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(question(page)).toHaveValue('')
  await question(page).selectOption('42')
  await expect(title(page)).toHaveText(/^DeleteGroups/)
  await expectStored(page, [/^Pasted bytes/])
  await page.reload()
  await expect(title(page)).toHaveText(/^DeleteGroups/)
  await openChange(page)
  await expect(page.locator('.spec [aria-description="chosen"]')).toHaveAccessibleName('API')
})

for (const viewport of sweep([
  { width: 1366, height: 650 },
  { width: 390, height: 800 },
]))
  test(`"edited" does not move the text at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await paste(page, '0000001d000300090000000100046d696e650002076f72646572730001000000')
    const before = await page.locator('.paste-head').boundingBox()
    await page.getByRole('button', { name: 'Apply fix' }).first().click()
    await expect(page.getByText('edited', { exact: true })).toBeVisible()
    expect(await page.locator('.paste-head').boundingBox()).toEqual(before)
  })
