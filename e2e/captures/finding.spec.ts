/** Stepping through a finding, and the history of a capture. */
import { expect, type Page } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { findings as violations } from '../support/axe.ts'
import { selected } from '../support/conversation.ts'
import { more } from '../support/editor.ts'
import { LiveTap } from '../support/live-tap.ts'
import { test } from '../support/shared-tab.ts'

const stepper = (page: Page) => page.getByRole('navigation', { name: 'Steps' })
const step = (page: Page) => page.getByRole('region', { name: 'Step', exact: true })

test('a finding is stepped through by keyboard, and Back and reload return to its step', async ({ page }) => {
  await page.goto('?capture=broker-killed')
  await expect(page.locator('.overview[aria-busy=false]')).toBeVisible()
  await page.getByRole('button', { name: 'Step through' }).press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('went down at 9.3 s')
  await expect(stepper(page).getByRole('link', { name: 'Next' })).toBeFocused()
  await expect(step(page)).toContainText('writes with acks=all')
  await page.keyboard.press('Enter')
  await expect(step(page)).toContainText('This step has no bytes')
  await page.keyboard.press('j')
  await expect(page).toHaveURL(/\?capture=broker-killed&finding=broker-down-1&step=3$/)
  await expect(step(page).getByRole('heading', { level: 2 })).toHaveText('orders-2 gets a new leader')
  await expect(step(page).getByRole('grid').first()).toBeVisible()
  await expect(page.locator('.story-rows a')).toHaveText(['1', '2', '3', '4'])
  await expect(step(page)).toContainText('ISR')
  await expect(step(page)).not.toContainText(/as last seen|high watermark/)
  expect(await violations(page)).toEqual([])

  await step(page)
    .getByRole('button', { name: /^Open the whole frame/ })
    .first()
    .click()
  await expect(selected(page)).toBeVisible()
  await page.getByRole('tab', { name: 'Records' }).click()
  await page.goBack()
  await expect(selected(page)).toBeVisible()
  await page.goBack()
  await expect(stepper(page)).toContainText('Step 3 of')
  await page.reload()
  await expect(stepper(page)).toContainText('Step 3 of')
  await page.goBack()
  await expect(page.getByRole('tabpanel', { name: 'Overview' })).toBeVisible()
  await page.goForward()
  await expect(stepper(page)).toContainText('Step 3 of')
})

test('a fold of a finding opens in place, and Share has its steps as Mermaid text', async ({ page }) => {
  await page.goto('?capture=broker-killed&finding=broker-down-1')
  const rows = page.locator('.story-rows li > div')
  const fold = page.getByRole('button', { name: /^Unfold \d+ earlier exchanges/ })
  await expect(fold).toBeVisible()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(page.getByRole('dialog').getByRole('region', { name: 'Preview' })).toBeVisible()
  await expect(page.getByRole('dialog')).toContainText('It does not contain the file')
  await page.getByRole('dialog').getByText('Mermaid').click()
  await expect(page.getByRole('textbox', { name: 'Text' })).toHaveValue(
    /^sequenceDiagram.*: 2\. Broker 3.*Connection refused/s,
  )
  await page.keyboard.press('Escape')
  const count = await rows.count()
  await fold.click()
  await expect.poll(() => rows.count()).toBeGreaterThan(count)
  await page.getByRole('button', { name: 'Fold again' }).click()
  await expect(rows).toHaveCount(count)
  await page.setViewportSize({ width: 390, height: 800 })
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  // Step 3 has the longest label.
  await page.keyboard.press('j')
  await page.keyboard.press('j')
  await expect(page.locator('.story-rows .is-current')).toContainText('orders-2, LeaderId 1')
  const clipped = await page.locator('.story-rows :is(.is-current, .lane-heads) foreignObject').evaluateAll((boxes) =>
    boxes.flatMap((box) => {
      const text = document.createRange()
      text.selectNodeContents(box.firstElementChild!)
      const [inner, outer] = [text.getBoundingClientRect(), box.getBoundingClientRect()]
      return inner.right > outer.right + 2 || inner.bottom > outer.bottom + 2 ? box.textContent : []
    }),
  )
  expect(clipped).toEqual([])
})

test('a paste with a finding opens as a conversation, and Back and reload return to the finding', async ({ page }) => {
  await page.goto('decode/')
  // A Heartbeat v0 request, and GROUP_AUTHORIZATION_FAILED.
  await page
    .getByRole('textbox', { name: 'Bytes in any form' })
    .fill('0000001b 000c 0000 00000001 0004 64656d6f 0004 73686f70 00000001 0001 6d\n00000006 00000001 001e')
  await more(page, 'Open as a conversation')
  await page.getByRole('button', { name: 'Step through' }).click()
  await expect(step(page)).toContainText('00 1e')
  await step(page)
    .getByRole('button', { name: /^Open the whole frame.*response/i })
    .click()
  await expect(page.locator('[data-path="body.ErrorCode"][aria-selected=true]').first()).toBeVisible()
  await page.goBack()
  await expect(page).toHaveURL(/decode\/\?tab=overview&finding=[\w-]+$/)
  await expect(step(page)).toContainText('00 1e')
  await page.reload()
  await expect(step(page)).toContainText('00 1e')
  await page.goBack()
  await expect(page.getByRole('button', { name: 'Step through' })).toBeVisible()
})

test('a finding of live traffic opens, and Back returns to it', async ({ page }) => {
  const tap = await LiveTap.start('clients/failing-clients.pcap')
  try {
    tap.send(tap.length)
    await page.goto(tap.page)
    await page
      .locator('.findings')
      .getByRole('button', { name: /^Show more/ })
      .click()
    await page
      .getByRole('listitem')
      .filter({ hasText: 'without key' })
      .getByRole('button', { name: 'Step through' })
      .click()
    await expect(page.getByRole('region', { name: 'Sequence diagram' })).toContainText('INVALID_RECORD')
    await step(page)
      .getByRole('button', { name: /^Open the whole frame/ })
      .first()
      .click()
    await expect(selected(page)).toContainText('INVALID_RECORD')
    await page.goBack()
    await expect(page.getByRole('heading', { level: 1 })).toContainText('without key')
  } finally {
    await tap.end()
  }
})

test('the names given to topics survive a reload', async ({ page }) => {
  await page.goto('decode/')
  await chooseFiles(page.locator('input[type=file]').first(), 'codec/testdata/incidents/healthy-midstream.pcap.gz')
  await page.getByRole('button', { name: 'Name topics' }).click()
  await page.getByPlaceholder('Topic name').first().fill('kettles')
  await page.getByRole('button', { name: 'Apply' }).click()
  await page.getByRole('tab', { name: /^Exchanges/ }).click()
  const list = page.getByRole('region', { name: 'Exchanges' })
  await expect(list).toContainText('kettles')
  await page.reload()
  await expect(list).toContainText('kettles')
})
