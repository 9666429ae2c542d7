/** What the browser prints: how many sheets it takes, and that bytes, fields, colours and legend are on them. */
import { expect, type Page } from '@playwright/test'
import { encodeFrame, formatQuantity, listApis } from '#sources'
import { linkedRequest } from '../support/link.ts'
import { test } from '../support/shared-tab.ts'
import { grid, openApi, row, tree } from '../support/editor.ts'
import { openStory } from '../support/stories.ts'

const SIDES = ['request', 'response'] as const
const SMALL = [
  ['ApiVersions', '', 2],
  ['Heartbeat', '?values=example&tree=compact', 2],
] as const

/** How many sheets a page takes. */
async function sheets(page: Page, format: 'A4' | 'Letter'): Promise<number> {
  const pdf = await page.pdf({ format, preferCSSPageSize: true })
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length ?? 0
}

/** Lays out the page as between the margins of A4. */
async function layOut(page: Page): Promise<void> {
  await page.setViewportSize({ width: 718, height: 1047 })
  await page.emulateMedia({ media: 'print' })
}

/** Elements that overflow their container. Browsers make all text of a sheet smaller if one line is too wide. */
const overflowing = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const overflows = (inner: Element, outer: Element | null): boolean => {
      const [a, b] = [inner.getBoundingClientRect(), outer!.getBoundingClientRect()]
      return a.right > b.right + 1 || a.bottom > b.bottom + 1 || inner.scrollWidth > inner.clientWidth + 1
    }
    const all = (selector: string): Element[] => [...document.querySelectorAll(selector)]
    return [
      ...all('body').filter((page) => page.scrollWidth > page.clientWidth),
      ...all('.byte-row').filter((bytes) => overflows(bytes, bytes.closest('.byte-grid'))),
      ...all('.row-field, .row-value, .row-type, .row-description').filter((part) =>
        overflows(part, part.closest('.row-main')),
      ),
    ].map(({ tagName, className, textContent }) => `${tagName} ${className} ${textContent.slice(0, 40)}`)
  })

for (const [name, query, count] of SMALL)
  test(`${name} takes ${formatQuantity(count, 'sheet')}, with both sides, their descriptions and the legend`, async ({
    page,
  }) => {
    await openApi(page, name, query)
    await expect(tree(page, 'request').locator('[data-path^="body."] .row-description').first()).not.toBeEmpty()
    expect(await sheets(page, 'A4')).toBe(count)
    expect(await sheets(page, 'Letter')).toBe(count)
    await layOut(page)
    for (const side of SIDES) {
      await expect(grid(page, side).locator('.byte-row').last()).toBeVisible()
      await expect(tree(page, side).locator('.tree-row').last()).toBeVisible()
    }
    await expect(page.getByRole('list', { name: 'Legend' })).toBeVisible()
    await expect(page.getByRole('button')).toHaveCount(0)
    expect(await overflowing(page)).toEqual([])
  })

test('a long value has several lines, and an editor looks like its value', async ({ page }) => {
  const clientId = 'a name that is longer than a line '.repeat(4)
  const frame = encodeFrame({ side: 'request', apiKey: 0, version: 9, header: { clientId }, body: { acks: -1 } })
  await openApi(page, 'Produce', `?v=9&side=request&at=header.clientId${linkedRequest(frame)}`)
  const acks = row(page, 'request', 'body.Acks')
  await acks.locator('.row-name').click()
  await expect(acks.getByRole('textbox')).toBeVisible()
  await layOut(page)
  await expect(row(page, 'request', 'header.clientId')).toContainText(clientId)
  expect(await overflowing(page)).toEqual([])
  await expect(acks.getByRole('combobox')).toBeHidden()
  await expect(acks).toContainText('all in-sync replicas')
})

test('the colours are those of the light theme, also where the browser leaves out backgrounds', async ({ page }) => {
  await openApi(page, 'ApiVersions')
  const colours = () =>
    page.locator('.run, .tree-row, .legend li, .region-strip rect, body').evaluateAll((elements) =>
      elements.map((element) => {
        const { backgroundColor, fill, printColorAdjust } = getComputedStyle(element)
        return `${backgroundColor} ${fill} ${printColorAdjust}`
      }),
    )
  await layOut(page)
  const light = await colours()
  await page.emulateMedia({ media: 'screen' })
  for (const now of ['system', 'light']) await page.getByRole('button', { name: `Theme, now ${now}` }).click()
  await page.emulateMedia({ media: 'print' })
  expect(await colours()).toEqual(light)
  expect(light.filter((colour) => !colour.endsWith(' exact'))).toEqual([])
  expect(new Set(light).size).toBeGreaterThan(8)
})

test('both frames have their whole descriptions, also behind a tab', async ({ page }) => {
  await openApi(page, 'Produce', '?values=example')
  await layOut(page)
  for (const [side, path, text] of [
    ['request', 'body.Acks', /0 gets no response/],
    ['response', 'body.ThrottleTimeMs', /quota/],
  ] as const) {
    const description = row(page, side, path).locator('.row-description')
    await expect(description).toBeVisible()
    await expect(description).toHaveText(text)
  }
  expect(await overflowing(page)).toEqual([])
})

test('the matrix of releases has all its APIs and columns', async ({ page }) => {
  await page.goto('releases/')
  const matrix = page.getByRole('group', { name: 'APIs against releases' })
  await expect(matrix.getByRole('rowheader')).toHaveCount(listApis().length)
  const columns = await matrix.getByRole('columnheader').count()
  await layOut(page)
  await expect(matrix.getByRole('rowheader')).toHaveCount(listApis().length)
  await expect(matrix.getByRole('columnheader')).toHaveCount(columns)
  const overflow = await matrix.evaluate((box) => [
    box.scrollWidth - box.clientWidth,
    box.scrollHeight - box.clientHeight,
  ])
  expect(overflow).toEqual([0, 0])
  expect(await overflowing(page)).toEqual([])
})

test('the steps of a story share sheets, with their text beside their state', async ({ page }) => {
  await openStory(page, 'learn/replication/#last-follower')
  expect(await sheets(page, 'A4')).toBeLessThanOrEqual(8)
  await layOut(page)
  await expect(page.locator('.story-panel:has(.field.is-marked:visible)')).toHaveCount(11)
  const text = (await page.locator('#last-follower .story-text').boundingBox())!
  const state = (await page.locator('#last-follower .story-state').boundingBox())!
  expect(state.x).toBeGreaterThan(text.x + text.width)
  expect(await overflowing(page)).toEqual([])
})
