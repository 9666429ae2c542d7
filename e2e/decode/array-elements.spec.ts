/** Elements of an array without their message. */
import { expect, type Page } from '@playwright/test'
import { expectBytes, openChange, paste } from '../support/paste.ts'
import { expectStored } from '../support/stored-documents.ts'
import { test } from '../support/shared-tab.ts'

const PARTITION = '0009 00000001 00000002 00000002 00000002 00000001 00000001 00000002'
const FIRST = '0000 00000000 00000001 00000002 00000001 00000002 00000001 00000001'
const heading = (page: Page) => page.getByRole('heading', { level: 1 })

async function answer(page: Page, api: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Which API are these bytes from?' }).selectOption({ label: api })
}

async function shareLink(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  return page.getByRole('textbox', { name: 'Link' }).inputValue()
}

test('elements are guessed once the API is named, edited, stored and shared', async ({ page }) => {
  await paste(page, `${FIRST} ${PARTITION}`)
  await answer(page, 'Metadata (3)')
  await expect(heading(page)).toHaveText('Probably Topics.Partitions of Metadata response v0 to v4')
  await expect(page.locator('.tree [data-path="Partitions[1].ErrorCode"]')).toContainText('partition')
  const leader = page.locator('.tree [data-path="Partitions[1].LeaderId"]')
  await leader.locator('.row-name').click()
  await leader.locator('input').fill('7')
  const edited = `${FIRST} ${PARTITION.replace('00000002', '00000007')}`
  await expectBytes(page.getByRole('grid').first(), edited)
  await page.keyboard.press('Enter')
  await expectStored(page, [/^Pasted bytes, Topics\.Partitions of Metadata/])
  await page.reload()
  await expect(heading(page)).toContainText('Topics.Partitions of Metadata response v0 to v4')
  await expectBytes(page.getByRole('grid').first(), edited)
  await page.goto(await shareLink(page))
  await expect(page).toHaveURL(/format=part%3ATopics.Partitions/)
  await expect(heading(page)).toContainText('Topics.Partitions of Metadata response v4')
  await expectBytes(page.getByRole('grid').first(), edited)
})

test('a link can name only the API and the array, and its secrets are masked', async ({ page }) => {
  const [name, secret] = ['ssl.key.password', 'example-secret'].map((text) => Buffer.from(text).toString('hex'))
  await page.goto(`decode/?format=part:Resources.Configs&apiKey=33#hex=0010${name}000e${secret}`)
  await expect(heading(page)).toContainText('Resources.Configs of AlterConfigs request')
  await expect(page.locator('.tree [data-path="Configs[0].Value"]')).toContainText('••••')
  await expect(page.locator('body')).not.toContainText(/example-secret|6578616d/)
  await expect(page).not.toHaveURL(/6578616d/)
  await expectStored(page, [/^(?!.*6578616d).*Resources\.Configs/s])
  await page.goto(await shareLink(page))
  await page.reload()
  await expect(heading(page)).toContainText('Resources.Configs of AlterConfigs request')
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expectBytes(page.getByRole('grid').first(), `0010${name}000e${'2a'.repeat(14)}`)
})

test('a secret leaves the storage when its API is named', async ({ page }) => {
  const [name, secret] = ['ssl.key.password', 'example-secret'].map((text) => Buffer.from(text).toString('hex'))
  await paste(page, `0010${name}000e${secret}`)
  await openChange(page)
  await page.getByRole('combobox', { name: 'API', exact: true }).selectOption({ label: 'AlterConfigs (33)' })
  await expect(page.locator('.tree [data-path="Configs[0].Value"]')).toContainText('••••')
  await expectStored(page, [/^(?!.*6578616d).*Resources\.Configs/s])
})
