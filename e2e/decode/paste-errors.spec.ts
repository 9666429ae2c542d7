/** The answers to error messages on the decode page. */
import { expect, type Page } from '@playwright/test'
import { severeFindings } from '../support/axe.ts'
import { box, items, openChange, reading } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const LOG = `%7|1772443851.204|HEARTBEAT|billing#consumer-1| [thrd:main]: heartbeat: REBALANCE_IN_PROGRESS
%4|1772443852.118|COMMITFAIL|billing#consumer-1| [thrd:main]: Offset commit failed: UNKNOWN_MEMBER_ID
%6|1772444452.730|FAIL|billing#consumer-1| [thrd:kafka-2:9092/2]: Disconnected <b>
%6|1772444453.730|FAIL|billing#consumer-1| [thrd:kafka-1:9092/1]: Disconnected`

const title = (page: Page) => page.getByRole('heading', { level: 1 })
const openAnswer = (page: Page) => page.locator('.error-answer')

test('each error has one answer, and the first that is not routine is open', async ({ page }) => {
  await page.goto('decode/')
  await box(page).fill(LOG)
  await expect(title(page)).toHaveText('3 error messages')
  await expect(reading(page)).toHaveText('from a librdkafka log without bytes')
  await expect(items(page)).toHaveText([/REBALANCE_IN_PROGRESS/, /UNKNOWN_MEMBER_ID/, /Connection closed.*in 2 lines/])
  await expect(page.locator('.error-answer h2')).toHaveText('UNKNOWN_MEMBER_ID error 25')
  await expect(openAnswer(page)).toContainText('Look for MAXPOLL')
  await expect(openAnswer(page).locator('[data-look=marked]')).toHaveText('ErrorCode00 1925')
  await expect(page.locator('.text-editor u')).toHaveText([/UNKNOWN/])
  expect(await severeFindings(page)).toEqual([])

  await openChange(page)
  await page.getByRole('combobox', { name: 'Client' }).selectOption('sarama')
  await page.keyboard.press('Escape')
  await expect(openAnswer(page)).toContainText('Consumer.Group.Session.Timeout')
  await openAnswer(page).getByRole('link', { name: 'Open in editor' }).click()
  await expect(page).toHaveURL(/OffsetCommit/)
  await expect(page.getByRole('main')).toContainText('UNKNOWN_MEMBER_ID')
})

test('on a phone, an answer opens by keyboard and fits the screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('decode/')
  await box(page).fill(LOG)
  await page.getByRole('listbox', { name: 'Found in the text' }).press('End')
  await expect(openAnswer(page)).toContainText('Connection closed')
  await expect(page.locator('.text-editor u')).toHaveText(['Disconnected', 'Disconnected'])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await openAnswer(page).last().getByRole('link', { name: 'Get the bytes' }).click()
  await expect(page).toHaveURL(/manual\/get-the-bytes\/#librdkafka$/)
})
