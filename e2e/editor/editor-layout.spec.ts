/** The editor has room on a laptop, shows what can be edited, and changes its layout only on request. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { test } from '../support/shared-tab.ts'
import { chooseVersion, expectHex, grid, hex, more, openApi, row, tree } from '../support/editor.ts'

const LAPTOP = { width: 1280, height: 720 }
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const VALUE = `${BATCH}.records[0].value`

/** The texts of the elements that are truncated. */
const findTruncated = (elements: Locator): Promise<string[]> =>
  elements.evaluateAll((all) =>
    all
      .filter((one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1)
      .map((one) => one.textContent),
  )

/** The names of the visible controls outside the tree. */
const listControls = (page: Page): Promise<string[]> =>
  page
    .locator('a[href], button, input, select, textarea, summary, [role=separator][tabindex]')
    .filter({ visible: true })
    .evaluateAll((all) => all.filter((one) => !one.closest('.tree')).map((one) => one.ariaLabel ?? one.textContent))

/** Only a description below 260 pixels may be cut to one line. */
const findTruncatedDescriptions = (page: Page): Promise<string[]> =>
  page.locator('.row-description > span').evaluateAll((all) =>
    all
      .filter((one) => one.parentElement!.clientWidth >= 260)
      .filter((one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1)
      .map((one) => one.textContent),
  )

const boxesOf = (...elements: Locator[]) => Promise.all(elements.map((element) => element.boundingBox()))

for (const size of sweep([{ width: 1440, height: 900 }, LAPTOP]))
  test(`at ${size.width}x${size.height} Produce shows all its bytes, its first record and few controls`, async ({
    page,
  }) => {
    await page.setViewportSize(size)
    await openApi(page, 'Produce', '?values=example')
    const descriptions = tree(page, 'request').locator('.row-description > span')
    const check = async (): Promise<void> => {
      await expect(row(page, 'request', 'body.Acks')).toContainText('0 gets no response')
      const bytes = await hex(page, 'request')
      expect(bytes).toHaveLength(2 * (4 + parseInt(bytes.slice(0, 8), 16)))
      const runs = grid(page, 'request').locator('.run')
      const values = [`${BATCH}.records[0].key`, VALUE].map((path) => row(page, 'request', path).locator('.row-field'))
      for (const part of [runs.first(), runs.last(), ...values]) await expect(part).toBeInViewport({ ratio: 1 })
      expect([
        await page.evaluate(() => scrollY),
        await tree(page, 'request').evaluate((box) => box.scrollTop),
      ]).toEqual([0, 0])
      expect(await findTruncated(descriptions)).toEqual([])
      const controls = await listControls(page)
      expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(30)
    }
    await check()
    await row(page, 'request', `${BATCH}.records[0].key`).locator('.row-name').click()
    await expect(page.locator('.inspector')).toContainText('Record[0] / key')
    await check()
  })

test('a laptop shows three rows of bytes and eight of the body, below a folded header', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  for (const api of sweep(['Metadata', 'Fetch', 'Produce'])) {
    await openApi(page, api, '?values=example&tree=compact&side=request')
    await expect(grid(page, 'request').getByRole('row').nth(2)).toBeInViewport({ ratio: 1 })
    await expect(tree(page, 'request').locator('[data-path^="body."]').nth(7)).toBeInViewport({ ratio: 1 })
  }
  await tree(page, 'request')
    .getByRole('treeitem', { name: /^Size and header.*"shop-1"/ })
    .locator('.row-twist')
    .click()
  await expect(row(page, 'request', 'header.clientId')).toBeVisible()
  await page.getByRole('tab', { name: 'Response' }).click()
  await grid(page, 'response').locator('.run').nth(1).click()
  await expect(row(page, 'response', 'header.correlationId')).toHaveAttribute('aria-selected', 'true')
})

test('a larger window shows no fewer rows, and the badges of a version step truncate no name', async ({ page }) => {
  await openApi(page, 'Fetch', '?values=example')
  const countRows = () =>
    tree(page, 'request').evaluate((box) => {
      const { bottom } = box.getBoundingClientRect()
      return [...box.querySelectorAll('[data-path^="body."]')].filter(
        (one) => one.getBoundingClientRect().bottom <= bottom,
      ).length
    })
  const inLarge = await countRows()
  await page.setViewportSize(LAPTOP)
  expect(await countRows()).toBeLessThanOrEqual(inLarge)
  expect(await countRows()).toBeGreaterThan(9)

  await chooseVersion(page, 0)
  for (const tab of ['Request', 'Both']) {
    await page.getByRole('tab', { name: tab }).click()
    await expect(tree(page, 'request').locator('.row-step').first()).toBeVisible()
    expect(await findTruncated(page.locator('.row-label, .row-name, .row-step')), tab).toEqual([])
    expect(await findTruncatedDescriptions(page), tab).toEqual([])
  }
})

test('without Whole descriptions, each has one line', async ({ page }) => {
  await openApi(page, 'Produce', '?values=example')
  await expect(row(page, 'request', 'body.Acks')).toContainText('0 gets no response')
  await more(page, 'Whole descriptions')
  await expect.poll(() => findTruncated(page.locator('.row-description > span'))).not.toEqual([])
})

test('OffsetDelete has the whole description of each field, also in narrow columns', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?tab=both&tree=every')
  const descriptions = page.locator('.tree-row[data-path]:not([data-path=""], [data-path="body"]) .row-description')
  await expect(descriptions.filter({ visible: true })).toHaveCount(21)
  for (const size of sweep([{ width: 1440, height: 900 }, LAPTOP])) {
    await page.setViewportSize(size)
    await expect.poll(() => findTruncated(page.locator('.row-description > span'))).toEqual([])
  }
})

test('the cause stands above the tree, and leaves the bytes and Apply fix in view', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await page.goto('')
  await page.getByText('A typical mistake').click()
  const response = page.locator('.pane[data-side=response]')
  await expect(response.locator('.causes')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('button', { name: 'Apply fix' })).toBeInViewport({ ratio: 1 })
  await expect(response.locator('[data-path="body.ErrorCode"]')).toBeInViewport({ ratio: 1 })
  await expect(response.locator('.run').last()).toBeInViewport({ ratio: 1 })
  const scrollbars = await page
    .locator('.pane:has(.diagnosis) *')
    .evaluateAll(
      (all) =>
        all.filter(
          (one) => one.scrollHeight > one.clientHeight + 1 && /auto|scroll/.test(getComputedStyle(one).overflowY),
        ).length,
    )
  expect(scrollbars).toBeLessThanOrEqual(1)
})

for (const [width, height, tab] of sweep([
  [1440, 900, ''],
  [1280, 720, '&tab=both'],
  [720, 800, ''],
] as const))
  test(`at ${width}x${height} nothing moves when a codec is chosen or a problem appears`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openApi(page, 'Produce', `?values=example${tab}`)
    const batch = row(page, 'request', BATCH)
    const fixed = [
      grid(page, 'request').locator('.byte-row').first(),
      page.getByRole('button', { name: 'More actions' }),
    ]
    await batch.locator('.row-name').click()
    const before = await boxesOf(batch, ...fixed)
    await batch.getByRole('combobox').selectOption({ label: 'gzip' })
    await expect.poll(() => hex(page, 'request')).toContain('1f8b08')
    expect(await boxesOf(batch, ...fixed)).toEqual(before)

    await grid(page, 'request').locator('.run').first().click()
    const well = await boxesOf(...fixed)
    await page.keyboard.type('7f')
    await expect(page.getByRole('button', { name: 'Apply fix' })).toBeEnabled()
    expect(await boxesOf(...fixed)).toEqual(well)
  })

/** The contrast of an element's border with each background that it touches. Runs in the page. */
function measureBorder(element: Element): number {
  const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
  const layersOf = (inner: Element | null): string[] =>
    inner ? [...layersOf(inner.parentElement), getComputedStyle(inner).backgroundColor] : []
  const luminance = (layers: string[]): number => {
    for (const layer of layers) Object.assign(canvas, { fillStyle: layer }).fillRect(0, 0, 1, 1)
    const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data].map((byte) => ((byte / 255 + 0.055) / 1.055) ** 2.4)
    return 0.2126 * r! + 0.7152 * g! + 0.0722 * b! + 0.05
  }
  const { borderBottomColor, borderBottomWidth } = getComputedStyle(element)
  const border = luminance([...layersOf(element), borderBottomWidth === '0px' ? 'transparent' : borderBottomColor])
  const around = [element, element.parentElement].map((one) => luminance(layersOf(one)))
  return Math.min(...around.map((other) => Math.max(border / other, other / border)))
}

test('editable boxes have a contrast of 3:1 in both themes', async ({ page }) => {
  const check = async (what: string, box: Locator): Promise<void> => {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme })
      expect.soft(await box.evaluate(measureBorder), `${what}, ${colorScheme}`).toBeGreaterThanOrEqual(3)
    }
  }
  await openApi(page, 'Metadata', '?values=example&side=response')
  const throttle = row(page, 'response', 'body.ThrottleTimeMs')
  await check('a row', throttle.locator('.is-typable'))
  await throttle.locator('.row-name').hover()
  await check('a hovered row', throttle.locator('.is-typable'))
  await throttle.locator('.row-name').click()
  await check('a selected row', throttle.getByRole('textbox'))
  await page.getByRole('button', { name: 'Fields', exact: true }).click()
  await check('the Fields view', page.locator('.is-current [data-path="body.ClusterId"] .field-box'))
})

test('hovering previews every field of Produce without scrolling the inspector', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Produce', '?v=9&values=example&tree=every')
  await row(page, 'request', 'body.Acks').hover()
  await expect(page.locator('.inspector')).toContainText(/Acks.*Preview.*0 gets no response/)
  const overflowing = await page.locator('.is-current .tree-row[data-path]').evaluateAll(async (rows) => {
    const paths = []
    for (const one of rows) {
      one.dispatchEvent(new MouseEvent('mousemove', { bubbles: true }))
      await Promise.resolve()
      const { scrollHeight, clientHeight } = document.querySelector('.inspector')!
      if (!one.matches('.is-hovered') || scrollHeight > clientHeight) paths.push(one.dataset.path)
    }
    return paths
  })
  expect(overflowing).toEqual([])
})

test('splitters move by pointer and by key, and are remembered', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example&tab=both')
  // The inspector has its splitter while it is expanded.
  await page.getByRole('button', { name: 'More details' }).click()
  const splitters = ['Request width', 'Grid height', 'Inspector height'].map((name) =>
    page.getByRole('separator', { name }).first(),
  )
  const positions = () =>
    Promise.all(splitters.map(async (one, i) => Math.round((await one.boundingBox())![i === 0 ? 'x' : 'y'])))
  const [x, gridY, inspectorY] = (await positions()) as [number, number, number]
  await page.mouse.move(x, 500)
  await page.mouse.down()
  await page.mouse.move(x + 40, 500)
  await page.mouse.up()
  await splitters[1]!.press('ArrowUp')
  await splitters[2]!.press('ArrowUp')
  const moved = await positions()
  for (const [i, expected] of [x + 40, gridY - 30, inspectorY - 30].entries())
    expect(Math.abs(moved[i]! - expected)).toBeLessThan(2)
  await page.reload()
  await expect.poll(positions).toEqual(moved)
  for (const splitter of splitters) await splitter.press('Enter')
  await expect(splitters[2]!).toHaveCount(0)
  await page.getByRole('button', { name: 'More details' }).click()
  expect(await positions()).toEqual([x, gridY, inspectorY])

  await page.getByRole('tab', { name: 'Request' }).click()
  const widthOf = async () => (await grid(page, 'request').boundingBox())!.width
  const width = await widthOf()
  await page.getByRole('separator', { name: 'Grid width' }).press('ArrowRight')
  await page.reload()
  await expect.poll(widthOf).toBeGreaterThan(width + 20)
})

test('JSON is edited formatted in a wide editor, and only what is typed changes', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const before = await hex(page, 'request')
  const editor = row(page, 'request', VALUE).getByRole('textbox')
  await row(page, 'request', VALUE).locator('.row-value').click()
  await expect(editor).toBeFocused()
  await expect(editor).toHaveValue('{\n  "item": "kettle",\n  "quantity": 1\n}')
  expect((await editor.boundingBox())!.width).toBeGreaterThan(450)
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.press('Tab')
  await expect(editor).toBeFocused()
  await expectHex(page, 'request', before)
  await editor.fill((await editor.inputValue()).replace('1', '25'))
  await expect
    .poll(() => hex(page, 'request'))
    .toContain(Buffer.from('{"item":"kettle","quantity":25}').toString('hex'))
})

test('the longest name fits its column', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openApi(page, 'JoinGroup', '?v=9&values=example')
  const name = row(page, 'request', 'body.Protocols[0].Metadata.OwnedPartitions').locator('.row-name')
  const measureText = (element: Element): number => {
    const range = document.createRange()
    range.selectNodeContents(element)
    return range.getBoundingClientRect().height
  }
  await expect.poll(() => name.evaluate(measureText)).toBeLessThan(25)
})

test('offset and menu button of a table line stay beside its cells, above a note', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openApi(page, 'Metadata', '?values=example&side=response')
  await row(page, 'response', 'body.Topics[0].Partitions[0].LeaderId').click()
  await page.keyboard.type('9')
  const line = page.locator('.is-table', { hasText: 'Not among the brokers' })
  const top = async (selector: string) => (await line.locator(selector).last().boundingBox())!.y
  for (const part of ['.row-offset', '.row-actions'])
    await expect.poll(async () => Math.abs((await top(part)) - (await top('.is-index')))).toBeLessThan(2)
})
