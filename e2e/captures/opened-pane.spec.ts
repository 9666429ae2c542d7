/** Wherever a list opens a frame or a batch, it can be read in a laptop's window, and it stays where it opened. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { encodeBatch } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { drop, exchanges, showExchanges, startDrop } from '../support/conversation.ts'
import { LiveTap } from '../support/live-tap.ts'
import { COMPACT, items, paste, TWO_MISTAKES } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

/** Each gives a note below the bytes: one was converted to text, and one lacks its schema. */
const VALUES = ['00000000150c706965722d37efbfbd21', '00000000160c706965722d37b821'].map((hex) =>
  Buffer.from(hex + '61'.repeat(60), 'hex'),
)
const RECORDS = VALUES.map((value) => ({ key: null, value }))
const SEGMENT = Buffer.concat(
  Array.from({ length: 40 }, (_, i) => encodeBatch({ baseOffset: BigInt(2 * i), records: RECORDS })),
)

const records = (page: Page): Locator => page.locator('.virtual-rows > .record-row')
const batches = (page: Page): Locator => page.getByRole('listbox', { name: 'Batches' }).getByRole('option')
const filter = (page: Page): Locator => page.getByRole('searchbox', { name: /^Filter/ })
const showTab = (page: Page, name: string): Promise<void> => page.getByRole('tab', { name }).click()
const paneTop = (page: Page): Promise<number> =>
  page.locator('.frame-pane').evaluate((pane) => Math.round(pane.getBoundingClientRect().top + scrollY))

async function openLog(page: Page, tab: string): Promise<void> {
  await page.goto('')
  await startDrop(page, '00000000000000000000.log', SEGMENT)
  await expect(page.getByRole('tab', { name: 'Records 80' })).toBeVisible()
  await showTab(page, tab)
}

async function openCapture(page: Page, tab: string): Promise<void> {
  await page.goto('./?capture=avro.pcap')
  await chooseFiles(page.locator('input[type=file]'), 'codec/testdata/values/avro.pcap.gz')
  await showTab(page, tab)
}

/** Runs in the page: the parts that overlap, and those that show fewer than three of their rows. */
function listFaults(): string[] {
  const PARTS =
    '.capture-panel, .paste-side, .paste-items, .byte-body, .tree, .diagnosis, .problems, .schema-drop, .inspector-slot'
  const parts = [...document.querySelectorAll(PARTS)]
    // A low window's inspector floats above the page, which scrolls under it.
    .filter((part) => part.checkVisibility() && !(part.matches('.inspector-slot') && innerHeight < 600))
  // A long cause and the tree scroll together, in a box that hides the rest of them.
  const measureVisible = (part: Element) => {
    const { left, right, top, bottom } = part.getBoundingClientRect()
    const box = part.closest('.tree-part')
    const scrolls = box !== null && getComputedStyle(box).overflowY === 'auto'
    return { left, right, top, bottom: scrolls ? Math.min(bottom, box.getBoundingClientRect().bottom) : bottom }
  }
  return parts.flatMap((part, i) => {
    const a = measureVisible(part)
    const overlapped = parts.slice(i + 1).filter((other) => {
      const b = measureVisible(other)
      return (
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
      )
    })
    const rows = part.matches('.byte-body, .tree') ? [...part.querySelectorAll('[role=row], [role=treeitem]')] : []
    const rowHeight = Math.min(...rows.map((row) => row.clientHeight || Infinity))
    // A long value and its problem make the selected row higher than the others.
    const selectedHeight = rows.find((row) => row.ariaSelected === 'true')?.clientHeight ?? rowHeight
    const isLow = rows.length > 0 && part.clientHeight < Math.min(selectedHeight + 2 * rowHeight, part.scrollHeight)
    return [
      ...overlapped.map((other) => `${part.className} overlaps ${other.className}`),
      ...(isLow ? [`${part.className} is ${part.clientHeight} px high`] : []),
    ]
  })
}

async function expectReadable(page: Page): Promise<void> {
  await expect(page.locator('.pane.is-current .tree')).toBeAttached()
  await expect.poll(() => page.evaluate(listFaults)).toEqual([])
}

const WAYS_IN: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async 'a log’s record'(page) {
    await openLog(page, 'Records')
    await records(page).nth(9).click()
    await expect(page.locator('.problems li')).toHaveCount(2)
    await expect(page.locator('.tree [aria-selected=true]')).toBeInViewport()
    await page.evaluate(() => scrollTo(0, 0))
    await expect(records(page).and(page.locator('[aria-selected=true]'))).toBeInViewport()
  },
  async 'a long value with a problem'(page) {
    const json = Buffer.from(JSON.stringify({ seats: Array.from({ length: 60 }, (_, i) => i) }))
    await page.goto('')
    await startDrop(
      page,
      '00000000000000000000.log',
      Buffer.concat([encodeBatch({ records: [...RECORDS, { key: null, value: json }] })]),
    )
    await showTab(page, 'Records')
    await startDrop(page, '22.avsc', Buffer.from('"string"'))
    await expect(records(page).nth(2)).toContainText('prefix missing')
    await records(page).nth(2).click()
    await expect(page.locator('.tree [aria-selected=true]')).toContainText('without a registry prefix')
  },
  async 'a batch below the lowest splitter'(page) {
    await openLog(page, 'Batches')
    await batches(page).first().click()
    await page.getByRole('separator', { name: 'Height of the list' }).press('End')
  },
  async 'a capture’s record with all details'(page) {
    await openCapture(page, 'Records')
    await records(page).first().click()
    await page.getByRole('button', { name: 'More details' }).click()
    await expect(page.locator('.inspector-slot')).toBeInViewport({ ratio: 0.8 })
  },
  async 'a compressed record'(page) {
    await page.goto('')
    await page.getByRole('link', { name: /Avro and Protobuf/ }).click()
    await records(page).getByText('ship-0').first().click()
    await expect(page.locator('.grid-caption')).toBeVisible()
  },
  async 'a step of the sequence'(page) {
    await page.goto('')
    await drop(page, 'kcat-group-sll.pcap')
    await showTab(page, 'Sequence')
    await page.locator('.sequence-rows li', { hasText: 'JoinGroup' }).first().click()
    await page
      .getByRole('button', { name: /^Open the whole frame/ })
      .first()
      .click()
  },
  async 'a malformed frame of a paste'(page) {
    await paste(page, [COMPACT, TWO_MISTAKES.replace(/\s/g, ''), COMPACT, COMPACT].join('\n\n'))
    await items(page).nth(1).click()
    await expect(page.locator('.diagnosis')).toBeVisible()
  },
  async 'a pasted record'(page) {
    const lines = Array.from(
      { length: 6 },
      (_, i) => `Partition:0\tOffset:${i}\tk\t\\x00\\x00\\x00\\x00\\x15\\x02${'a'.repeat(60)}`,
    )
    await paste(page, lines.join('\n'))
    await records(page).nth(1).click()
    await expect(page.locator('.schema-drop')).toBeVisible()
  },
}

for (const viewport of sweep([
  { width: 1366, height: 650 },
  { width: 1280, height: 585 },
]))
  test.describe(`at ${viewport.width}x${viewport.height}`, () => {
    test.beforeEach(({ page }) => page.setViewportSize(viewport))

    for (const [name, open] of Object.entries(WAYS_IN))
      test(`${name} can be read`, async ({ page }) => {
        await open(page)
        await expectReadable(page)
      })

    for (const [tab, rows] of [
      ['Batches', batches],
      ['Records', records],
    ] as const)
      test(`${tab} gives its spare height away when a batch opens, and only then`, async ({ page }) => {
        await openLog(page, tab)
        await rows(page).first().click()
        const belowLong = await paneTop(page)
        await filter(page).fill('offset:0')
        await expect(rows(page)).toHaveCount(1)
        expect(await paneTop(page)).toBe(belowLong)

        const reopen = async (): Promise<number> => {
          await page.locator('.exchange-close').click()
          await rows(page).first().click()
          return paneTop(page)
        }
        const belowShort = await reopen()
        expect(belowShort).toBeLessThan(belowLong)
        await expectReadable(page)
        await filter(page).fill('')
        await expect(rows(page).nth(2)).toBeAttached()
        expect(await paneTop(page)).toBe(belowShort)

        await page.getByRole('separator', { name: 'Height of the list' }).press('End')
        const dragged = await paneTop(page)
        expect(dragged).toBeGreaterThan(belowShort)
        await filter(page).fill('offset:0')
        await expect(rows(page)).toHaveCount(1)
        expect(await reopen()).toBe(dragged)
      })

    test('the notes of a search do not move an exchange', async ({ page }) => {
      await openCapture(page, 'Exchanges')
      await exchanges(page).first().click()
      const top = await paneTop(page)
      await filter(page).fill('value:PAID')
      await expect(page.locator('.list-note', { hasText: /schema/ })).toBeVisible()
      await expectReadable(page)
      expect(await paneTop(page)).toBe(top)
    })

    test('live rows do not move an exchange', async ({ page }) => {
      const tap = await LiveTap.start()
      try {
        await page.goto(tap.page)
        await showExchanges(page)
        tap.send(2)
        await exchanges(page).first().click()
        const top = await paneTop(page)
        tap.send(300)
        await expect(page.getByRole('button', { name: `All ${tap.exchanges}` })).toBeVisible()
        await expectReadable(page)
        expect(await paneTop(page)).toBe(top)
      } finally {
        await tap.end()
      }
    })
  })
