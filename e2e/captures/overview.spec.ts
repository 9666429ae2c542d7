/** The overview of a capture, and the ways from it to the bytes. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { encodeBatch, pcapFile, exchanges as heartbeats, scripted, toPackets } from '#sources'
import { findings as violations } from '../support/axe.ts'
import { captureBytes, exchanges, frame, selected, startDrop } from '../support/conversation.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { dropFolder } from '../support/drop-folder.mjs'

test('a log segment begins with its offset strip, whose folds and cells open by keyboard', async ({ page }) => {
  const batches = Array.from({ length: 500 }, (_, i) =>
    encodeBatch({ baseOffset: BigInt(i < 100 ? i : i + 50), records: [{ key: null, value: Uint8Array.of(1) }] }),
  )
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('')
  await startDrop(page, '00000000000000000000.log', Buffer.concat(batches))
  const cells = page.getByRole('list', { name: /^Offsets of/ })
  await expect(
    cells.getByRole('button', { name: /^Offsets 1 to \d+: \d+ records, 50 removed by compaction/ }),
  ).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Batches 500' })).toHaveAttribute('aria-selected', 'true')
  expect(await violations(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await cells.getByRole('button', { name: /Unfold$/ }).press('Enter')
  await expect(page.getByRole('button', { name: 'Fold again' })).toBeVisible()
  await expect(cells).toBeFocused()
  await page.getByRole('button', { name: 'Fold again' }).press('Enter')
  await cells.getByRole('button', { name: /^Offset 549:/ }).press('Enter')
  await expect(page.locator('[data-path$="batch[0]"][aria-selected=true]')).toContainText('549')
})

test('a dead broker is one finding with its effects, beside the lanes and partitions that show it', async ({
  page,
}) => {
  await page.goto('')
  await startDrop(page, 'killed.pcap.gz', readFileSync('codec/testdata/incidents/broker-killed.pcap.gz'))
  const findings = page.locator('.findings').getByRole('listitem')
  await expect(findings).toHaveText([/^WarningBroker 3 .* went down at 9\.3 s.*9\.3 to 37\.7 s/])
  await expect(page.locator('.is-lane')).toHaveText(['Broker 1', 'Broker 2', 'Broker 3'])
  await expect(page.locator('.timeline-mark')).toHaveCount(1)
  await page.getByRole('tab', { name: /^Groups/ }).click()
  await expect(page.getByRole('tabpanel', { name: 'Groups' })).toContainText('Only groups with an assignment')
  await page.getByRole('tab', { name: /^Partitions/ }).click()
  await expect(page.getByRole('row', { name: /orders-2/ })).toContainText('Broker 1')
  await page.getByRole('button', { name: 'orders-2', exact: true }).click()
  await expect(page.getByRole('list', { name: 'Offsets of orders-2' })).toBeVisible()
  await page.getByText(/^\d effects$/).click()
  expect(await violations(page)).toEqual([])
  await page
    .getByRole('button', { name: /Broker 3 closed 5 connections of order-api and order-reader without responding/ })
    .click()
  await page
    .getByRole('button', { name: /^Open the whole frame/ })
    .first()
    .click()
  await expect(page.locator('.exchange-row[aria-selected=true]')).toContainText('Broker 3Produce')

  // Half a word leaves the list as it is, until its completions close.
  const filter = page.getByRole('searchbox', { name: 'Filter exchanges' })
  await filter.pressSequentially('SyncGroup thrott')
  await expect(exchanges(page)).toHaveCount(1)
  await filter.press('Escape')
  await expect(exchanges(page)).toHaveCount(0)
})

test('an operator finds out which clients fail, and sees the proof', async ({ page }) => {
  await page.goto('')
  await startDrop(page, 'failing.pcap', captureBytes('clients/failing-clients.pcap'))
  const findings = page.locator('.findings').getByRole('listitem')
  const filter = page.getByRole('searchbox', { name: 'Filter exchanges' })
  await expect(findings).toHaveCount(3)
  await page
    .locator('.findings')
    .getByRole('button', { name: /^Show more/ })
    .click()
  await expect(findings).toHaveCount(7)
  await expect(page.getByText('7 clients · 1 broker')).toBeVisible()
  expect(await violations(page)).toEqual([])

  const timeline = page.getByRole('slider')
  await timeline.dragTo(timeline, { sourcePosition: { x: 1, y: 20 } })
  await expect(findings).toHaveCount(3)
  for (const key of ['End', 'Shift+PageUp']) await timeline.press(key)
  await expect(findings).toHaveText([/old sends Produce v2/, /without key/])
  await page.getByRole('button', { name: 'Clear range' }).click()

  await page.getByRole('columnheader', { name: 'Errors' }).getByRole('button').click()
  await expect(findings).toHaveCount(7)
  await page.getByRole('rowheader').first().click()
  await expect(filter).toHaveValue('client=old')
  await expect(exchanges(page)).toHaveCount(9)
  await expect(page.getByText('The broker closed connection')).toHaveCount(4)

  await filter.fill('clie')
  for (const key of ['ArrowDown', 'Enter', 'k', 'e', 'ArrowDown']) await filter.press(key)
  expect(await violations(page)).toEqual([])
  await filter.press('Tab')
  await expect(filter).toHaveValue('client=no-key')
  await page.getByRole('tab', { name: 'Overview' }).click()
  await expect(findings).toHaveCount(1)
  await findings.getByRole('button', { name: 'Step through' }).click()
  await page.getByRole('button', { name: /^Open the whole frame.*response/i }).click()
  await expect(selected(page)).toContainText('INVALID_RECORD')
  const field = frame(page, 'Response').getByRole('treeitem', { selected: true })
  await expect(field).toContainText('ErrorCode')
  await expect(field).toBeInViewport()
  await expect(frame(page, 'Response').locator('[role=treeitem][data-path$=TopicId]')).toContainText('compacted')
  await field.getByRole('button', { name: 'Actions for ErrorCode' }).click()
  await page.getByRole('menuitem', { name: 'Filter by this value' }).click()
  await expect(exchanges(page)).toHaveCount(1)
  for (const key of ['ArrowUp', '=']) await frame(page, 'Response').getByRole('tree').press(key)
  await expect(filter).toHaveValue('client=no-key ErrorCode=87 Index=0')
  await page.getByRole('button', { name: 'Close the exchange' }).click()
  await expect(page.getByRole('separator', { name: 'Width of the list' })).toBeHidden()
})

freshTest(
  'a dropped folder of rotated files is one capture, and its empty and truncated files are named',
  async ({ page }, info) => {
    const folder = info.outputPath('parts')
    // Of hidden folders, only one that is named like a partition is read.
    for (const name of ['older', '.git', '.audit-0']) mkdirSync(`${folder}/${name}`, { recursive: true })
    const packets = toPackets(scripted([...heartbeats(1, 2), ['client', 'FIN']]))
    const files = {
      'older/b.pcap': pcapFile(packets.slice(0, 3)),
      'a.pcap': pcapFile(packets.slice(3)).subarray(0, -1),
      '.audit-0/c.pcap': '',
      '.git/HEAD': '',
      '.lock': '',
    }
    for (const [name, content] of Object.entries(files)) writeFileSync(`${folder}/${name}`, content)
    await page.goto('?capture=first-steps')
    await expect(page.getByRole('heading', { name: 'No findings', exact: true })).toBeVisible()
    await dropFolder(page, folder)
    await expect(page.getByText('1 client · 1 broker · 1 connection')).toBeVisible()
    await expect(page.getByRole('row', { name: /^Settings and activity app 2 / })).toBeVisible()
    await page.getByText('1 empty file').click()
    await expect(page.getByText('parts/.audit-0/c.pcap is empty.')).toBeVisible()
    await expect(page.getByText('parts/a.pcap: The capture is truncated')).toBeVisible()
  },
)
