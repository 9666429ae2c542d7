import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'

test('a row of “Check all stages” leads to its stage, with the response and the port', async ({ page }) => {
  await page.goto('exercises/broker/')
  await page.getByLabel('Port', { exact: true }).fill('9192')
  await expect(page.locator('.check-all code')).toContainText('nc localhost 9192')
  await page.getByLabel('Paste the output').fill('stage 1: 000000041a2b3c4d\nstage 2: 000000042b3c4d5e\nstage 3: \n')
  await expect(page.getByRole('status', { name: 'Result' })).toContainText('1 of 13 stages pass. Start with stage 2')
  const row = page.getByRole('list', { name: 'Stages' }).getByRole('listitem').nth(1)
  await expect(row).toContainText('needs a body')
  await row.getByRole('link').click()
  await expect(page.getByLabel('Paste your program')).toHaveValue('000000042b3c4d5e')
  await expect(page.locator('.exercise-request code')).toContainText('localhost 9192')
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByRole('status', { name: 'Result' })).toContainText('needs a body')
  await page.goBack()
  await expect(row).toContainText('needs a body')
  await page.reload()
  await expect(page.getByLabel('Port', { exact: true })).toHaveValue('9192')
})

test('a link at the top of the track leads to “Check all stages”, and so does its URL', async ({ page }) => {
  await page.goto('exercises/broker/')
  const [link, box] = [page.getByRole('link', { name: 'check all stages' }), page.getByLabel('Paste the output')]
  await expect(box).toBeAttached()
  await expect(link).toBeInViewport()
  await link.press('Enter')
  await expect(box).toBeInViewport()
  await page.keyboard.press('Tab')
  await expect(page.getByLabel('Port', { exact: true })).toBeFocused()
  const url = page.url()
  await page.goto('learn/')
  await page.goto(url)
  await expect(box).toBeInViewport()
})
