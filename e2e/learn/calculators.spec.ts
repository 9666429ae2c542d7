/** What is typed into a calculator survives the links within its page. */
import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'

test('the key stays after a click on a heading, a reload and Back, but not for a new visit', async ({ page }) => {
  await page.goto('reference/partitioner/')
  const key = page.getByLabel('Key', { exact: true })
  await key.fill('bob')
  for (const id of ['clients', 'hash']) {
    await page.locator(`#${id} h2 a`).click()
    await expect(page.locator(`#${id}`)).toBeFocused()
    await expect(key).toHaveValue('bob')
  }
  await page.reload()
  await expect(key).toHaveValue('bob')
  await page.getByRole('link', { name: 'partitions are added' }).click()
  await expect(key).toBeHidden()
  await page.goBack()
  await expect(key).toHaveValue('bob')
  await page.locator('nav [aria-current=page][href="reference/partitioner/"]').click()
  await expect(key).toHaveValue('alice')
})

test('a heading of one type keeps the input of all', async ({ page }) => {
  await page.goto('reference/types/')
  const valueOf = (name: string) => page.locator(`#${name}`).getByLabel('Value')
  await valueOf('VARINT').fill('77')
  await valueOf('INT16').fill('88')
  for (const name of ['VARINT', 'INT32']) {
    await page.locator(`#${name} h2 a`).click()
    await expect(page.locator(`#${name}`)).toBeFocused()
    await expect(valueOf('VARINT')).toHaveValue('77')
    await expect(valueOf('INT16')).toHaveValue('88')
  }
})
