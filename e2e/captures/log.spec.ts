/** Log segments and log directories: their tabs, the offset strip, and the words on the page. */
import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { encodeBatch, storedFiles } from '#sources'
import { findings as violations } from '../support/axe.ts'
import { dropTransfer } from '../support/conversation.ts'
import { test } from '../support/shared-tab.ts'

/** A committed, an aborted and an open transaction, as a broker wrote them. */
const PAID = {
  name: 'paid-0/00000000000000000000.log',
  bytes: readFileSync('codec/testdata/files/paid-0/00000000000000000000.log'),
}

/** Files of a dropped folder are named by their path. */
async function dropFiles(page: Page, files: readonly { name: string; bytes: Uint8Array }[], url = ''): Promise<void> {
  await page.goto(url)
  const transfer = await page.evaluateHandle(
    (all) => {
      const data = new DataTransfer()
      for (const { name, base64 } of all)
        data.items.add(new File([Uint8Array.from(atob(base64), (digit) => digit.charCodeAt(0))], name))
      return data
    },
    files.map(({ name, bytes }) => ({ name, base64: Buffer.from(bytes).toString('base64') })),
  )
  await dropTransfer(page, transfer)
}

const rows = (page: Page): Locator => page.getByRole('listbox', { name: 'Batches' }).getByRole('option')
const tab = (page: Page, name: string): Locator => page.getByRole('tab', { name })

/** The URL, all visible text, titles, placeholders, links and accessible names. */
async function expectNoTraffic(page: Page): Promise<void> {
  const attributes = await page
    .locator('body')
    .evaluate((body) =>
      [...body.querySelectorAll('*')].flatMap((element) =>
        ['title', 'placeholder', 'aria-label', 'aria-description', 'href'].map(
          (name) => element.getAttribute(name) ?? '',
        ),
      ),
    )
  const body = page.locator('body')
  const texts = [page.url(), await page.title(), await body.innerText(), await body.ariaSnapshot(), ...attributes]
  expect(
    texts
      .join('\n')
      .match(
        /.*(?:exchange|client|latency|traffic|rebalance|\brequests?\b|(?<!JSON )response|connection|\bframes? (?:is|are)\b|\bsend\b).*/gi,
      ),
  ).toBeNull()
}

test('a log names its markers and transactions, and its strip and rows select each other', async ({ page }) => {
  await dropFiles(page, [PAID])
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('paid-0')
  await expect(page.getByText('1 segment, 375 bytes, written on 2026-12-25')).toBeVisible()
  await expect(page.getByRole('tab')).toHaveText(['Overview', 'Batches 5', 'Records 3'])
  // Its open transaction is a finding.
  await expect(tab(page, 'Overview')).toHaveAttribute('aria-selected', 'true')
  await expectNoTraffic(page)
  await tab(page, 'Batches').click()
  await expect(rows(page)).toHaveText(
    [
      /^0\s+1 record\s+"debit"\s+committed at offset 1\s+2000\s+0\s+0\s+none\s+73 B\s+21:25:37\.120$/,
      /^1\s+Commit marker\s+commits offset 0\s+2000\s+1\s+–/,
      /^2\s+1 record\s+"oops"\s+aborted at offset 3/,
      /^3\s+Abort marker\s+aborts offset 2/,
      /^4\s+1 record\s+"zombie"\s+end not seen: open in these files/,
    ],
    { useInnerText: true },
  )
  await expect(page.getByText('consumer gets 1 of these 3 records. It waits at offset 4,')).toBeVisible()
  await expect(page.getByText('first open transaction 4')).toBeVisible()

  await page.getByRole('button', { name: /^Offset 3: abort marker/ }).click()
  await expect(rows(page).nth(3)).toHaveAttribute('aria-selected', 'true')
  await expect(page.locator('.exchange-head')).toContainText('Abort markerat byte 223 of')
  await expect(page.locator('[data-path$="key.Type"][aria-selected=true]')).toContainText('ABORT')
  await rows(page).nth(2).click()
  await expect(page.locator('.strip-cell[aria-current]')).toHaveText('aborted')
  expect(await violations(page)).toEqual([])

  const chips = page.getByRole('group', { name: 'Common filters' }).getByRole('button')
  await expect(chips).toHaveText(['All', 'Markers 2', 'Aborted 1', 'Open 1'])
  await chips.nth(1).click()
  await expect(rows(page)).toHaveText([/Commit marker/, /Abort marker/])
  await chips.nth(3).click()
  await expect(rows(page)).toHaveText([/zombie/])
})

test('the URL of a log’s sequence opens its batches, with the filter and the selection', async ({ page }) => {
  await dropFiles(page, [PAID], `?capture=${encodeURIComponent(PAID.name)}&tab=sequence&filter=is:aborted&exchange=2`)
  await expect(tab(page, 'Batches')).toHaveAttribute('aria-selected', 'true')
  await expect(rows(page)).toHaveText([/oops/])
  await expect(rows(page)).toHaveAttribute('aria-selected', 'true')
  await expect(page).toHaveURL(/&batch=2$/)
  await tab(page, 'Records').click()
  await page.goBack()
  await page.reload()
  await expect(rows(page)).toHaveAttribute('aria-selected', 'true')
})

test('no menu, dialog or error of a damaged segment has a word of traffic', async ({ page }) => {
  await dropFiles(page, [{ name: PAID.name, bytes: PAID.bytes.subarray(0, -25) }])
  await expect(page.getByText('Not fully read: 1 batch is truncated.')).toBeVisible()
  await tab(page, 'Batches').click()
  await expectNoTraffic(page)
  await rows(page).last().click()
  const bytes = page.getByRole('region', { name: 'Selected bytes' })
  await expect(bytes).toContainText('partial batch')
  await expect(bytes.getByRole('tab')).toHaveCount(0)
  await expectNoTraffic(page)

  const inspect = async (role: 'menu' | 'dialog'): Promise<void> => {
    await expect(page.getByRole(role)).toBeVisible()
    await expectNoTraffic(page)
    await page.keyboard.press('Escape')
    await expect(page.getByRole(role)).toBeHidden()
  }
  const menus = await page.locator('main [aria-haspopup=menu]:visible').all()
  expect(menus.length).toBeGreaterThan(2)
  for (const menu of menus.slice(0, 4)) {
    await menu.click()
    await inspect('menu')
  }
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await inspect('dialog')
  await page.keyboard.press('?')
  await inspect('dialog')

  await page.getByRole('searchbox', { name: 'Filter batches' }).fill('kye:1')
  await expect(page.getByText('There is no filter "kye:"')).toBeVisible()
  await expectNoTraffic(page)
})

test('the selected row stays in view when its bytes open below the list', async ({ page }) => {
  const batches = Array.from({ length: 200 }, (_, i) =>
    encodeBatch({ baseOffset: BigInt(i), records: [{ key: null, value: null }] }),
  )
  await dropFiles(page, [{ name: PAID.name, bytes: Buffer.concat(batches) }])
  await expect(page.getByRole('list', { name: 'Offsets of paid-0' })).toBeVisible()
  await page.getByRole('listbox', { name: 'Batches' }).press('End')
  await expect(page.getByRole('region', { name: 'Selected bytes' })).toBeVisible()
  await expect(rows(page).filter({ hasText: /^paid-01991 record/ })).toBeInViewport()
})

test('a log directory has a row and a menu item for each partition, and no word of traffic', async ({ page }) => {
  await dropFiles(page, [...storedFiles(), PAID])
  await tab(page, 'Overview').click()
  await expect(page.getByRole('row', { name: /^paid-0 0–4 1 5 3 2 1 4 375 B/ })).toBeVisible()
  await expectNoTraffic(page)
  expect(await violations(page)).toEqual([])

  await page.getByRole('button', { name: /choose a partition$/ }).click()
  await page.getByRole('menuitemradio', { name: /^paid-0/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('paid-0')
  await tab(page, 'Batches').click()
  await expect(rows(page)).toHaveCount(5)
  await rows(page).nth(3).click()
  await expect(page.getByRole('heading', { name: 'Abort marker' })).toBeVisible()
  await expectNoTraffic(page)

  await page.getByRole('button', { name: 'Save batches' }).click()
  await expect(page.getByRole('menuitem', { name: /^JSON Lines/ })).toHaveCount(2)
  await expectNoTraffic(page)
  await page.keyboard.press('Escape')

  await tab(page, 'Records').click()
  await expect(page.getByRole('grid', { name: 'Records' })).toContainText('zombie')
  await expectNoTraffic(page)

  const filter = page.getByRole('searchbox', { name: 'Filter batches' })
  await filter.fill('l')
  await expect(page.getByRole('option', { name: /^log:/ })).toBeVisible()
  await expectNoTraffic(page)
  await filter.fill('offset:987654321')
  for (const name of ['Overview', 'Batches']) {
    await tab(page, name).click()
    await expect(page.getByText('No batch matches this filter.')).toBeVisible()
    await expectNoTraffic(page)
  }
})

test('a finding of a log is stepped through, with its bytes and no word of traffic', async ({ page }) => {
  await dropFiles(page, [PAID])
  await page.getByRole('button', { name: 'Step through' }).click()
  await expect(page.getByRole('region', { name: 'Step', exact: true }).getByRole('grid').first()).toBeVisible()
  await expectNoTraffic(page)
  await page.goBack()
  await expect(tab(page, 'Overview')).toHaveAttribute('aria-selected', 'true')
})

test('the records of a lone segment have no empty columns, and its markers are counted', async ({ page }) => {
  await dropFiles(page, [{ ...PAID, name: '00000000000000000000.log' }])
  await tab(page, 'Records').click()
  const table = page.getByRole('grid', { name: 'Records' })
  await expect(table.getByRole('columnheader')).toHaveText(['Offset', 'Timestamp (UTC)', 'Key', 'Value'])
  await page.getByRole('button', { name: 'Markers' }).click()
  await expect(table.getByRole('row')).toHaveCount(3)
  await expect(page.locator('.records-bar [role=status]')).toHaveText('2 control records')
  await expect(tab(page, 'Records')).toHaveText('Records 2')
})

test('a renamed segment is a log, but a text log and other files of batches are pastes', async ({ page }) => {
  await dropFiles(page, [{ ...PAID, name: '00000000000000000000 (1).log' }])
  await expect(page.getByRole('button', { name: 'Step through' })).toBeVisible()
  await expect(tab(page, 'Batches')).toBeVisible()
  for (const file of [
    { name: 'batches.bin', bytes: PAID.bytes },
    { name: 'client.log', bytes: Buffer.from(PAID.bytes.toString('hex')) },
  ]) {
    await dropFiles(page, [file])
    await expect(page.getByRole('heading', { name: 'Record set' })).toBeVisible()
  }
})

test('a running broker’s folder shows its notes, and what a consumer gets of the first replica', async ({ page }) => {
  await dropFiles(page, [
    { name: 'one/log-start-offset-checkpoint', bytes: Buffer.from('0\n1\npaid 0 1\n') },
    { name: `one/${PAID.name}`, bytes: PAID.bytes.subarray(0, 301) },
    { ...PAID, name: `one/${PAID.name}.deleted` },
    { ...PAID, name: `two/${PAID.name}` },
  ])
  await expect(page.getByText('it began at offset 4 of paid-0 in two')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Timeline' })).toBeHidden()
  await tab(page, 'Batches').click()
  for (const text of [
    /^Left out .*\.log\.deleted/,
    'paid-0 in one starts at offset 1',
    'deleted before 1',
    'end of these files 4',
    'gets 0 of these 2 records',
  ])
    await expect(page.getByText(text).first()).toBeVisible()
})
