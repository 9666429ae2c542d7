/** The row that the user works in stays where it is, and Add moves only to show the new row. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { encodeFrame, hexEncode } from '#sources'
import { severeFindings } from '../support/axe.ts'
import { expectValue, openApi, row, showView, type } from '../support/editor.ts'
import { verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const METADATA = '?v=12&values=example&side=response'
const LAPTOP = { width: 1366, height: 650 }
const WINDOWS = [LAPTOP, { width: 1920, height: 950 }, { width: 1280, height: 585 }, { width: 800, height: 900 }]

/** The box of an element, after the observers of the last change have run. */
const measure = (element: Locator) =>
  element.evaluate(async (node) => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame)
    const { left, top, height } = node.getBoundingClientRect()
    return { left, top, height }
  })

async function expectTop(element: Locator, top: number): Promise<void> {
  expect(Math.abs((await measure(element)).top - top)).toBeLessThanOrEqual(1)
}

const centre = (element: Locator) => element.evaluate((node) => node.scrollIntoView({ block: 'center' }))
const warnings = (page: Page) => verdict(page).getByRole('button', { name: /^\d+ warnings?$/ })

for (const size of sweep(WINDOWS)) {
  test(`at ${size.width}x${size.height} a warning that comes or goes does not move the edited cell`, async ({
    page,
  }) => {
    await page.setViewportSize(size)
    await openApi(page, 'Metadata', METADATA)
    // The warning about the controller is below the first, and the one about the leader beside the second.
    for (const path of ['body.Brokers[0].NodeId', 'body.Topics[0].Partitions[1].LeaderId']) {
      const cell = row(page, 'response', path)
      await centre(cell)
      const { top } = await measure(cell)
      await cell.click()
      await page.keyboard.type('77')
      await expect(warnings(page)).toBeVisible()
      await expectTop(cell, top)
      await page.keyboard.press('Escape')
      await expect(warnings(page)).toBeHidden()
      await expectTop(cell, top)
    }
  })

  test(`at ${size.width}x${size.height} an error code keeps its height when it is selected`, async ({ page }) => {
    await page.setViewportSize(size)
    await openApi(page, 'Fetch', '?v=12&values=example&side=response')
    const code = row(page, 'response', 'body.ErrorCode')
    await centre(code)
    const before = await measure(code)
    await code.locator('.row-name').click()
    await expect(code.getByRole('combobox')).toBeVisible()
    expect(await measure(code)).toEqual(before)
  })
}

for (const [api, query, path] of sweep([
  ['ListOffsets', '?values=example', 'body.Topics[0].Partitions'],
  ['Fetch', '?v=12&values=example', 'body.Topics[0].Partitions'],
  ['CreateTopics', '?v=7&values=example', 'body.Topics[0].Assignments'],
] as const))
  test(`Add stays under the pointer in ${api}`, async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 1100 })
    await openApi(page, api, query)
    const add = row(page, 'request', path).getByRole('button', { name: /^Add/ })
    const { left, top } = await measure(add)
    for (let click = 0; click < 2; click++) {
      const label = (await row(page, 'request', path).getAttribute('aria-label'))!
      await page.mouse.click(left + 20, top + 12)
      await expect(row(page, 'request', path)).not.toHaveAttribute('aria-label', label)
      expect(await measure(add)).toMatchObject({ left, top })
    }
  })

for (const [api, path, first, size] of sweep([
  ['Produce', 'body.TopicData', 1, LAPTOP],
  ['Produce', 'body.TopicData[0].PartitionData', 1, WINDOWS[2]!],
  ['CreateTopics', 'body.Topics', 2, WINDOWS[1]!],
] as const))
  test(`at ${size.width}x${size.height} Add of ${path} in ${api} shows the new input, and takes a triple click`, async ({
    page,
  }) => {
    await page.setViewportSize(size)
    await openApi(page, api, '?v=7&values=example')
    const add = row(page, 'request', path).getByRole('button', { name: /^Add/ })
    await centre(add)
    const { left, top } = await measure(add)
    await page.mouse.move(left + 20, top + 12)
    for (let clickCount = 1; clickCount <= 3; clickCount++) {
      await page.mouse.down({ clickCount })
      await page.mouse.up({ clickCount })
      await expectValue(page, 'request', path, `${first + clickCount} elements`)
      await expect(page.locator('[data-editor]:focus')).toBeInViewport({ ratio: 1 })
    }
    await page.keyboard.type('7')
    await expect(page.locator('[data-editor]:focus')).toHaveValue('7')
    expect(await page.locator('.message').count()).toBe(0)
  })

test('rows stay when the pointer returns to them from the space of removed rows', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Produce', '?v=9&values=example&tree=every')
  const records = row(page, 'request', 'body.TopicData[0].PartitionData[0].Records')
  await records.evaluate((node) => node.scrollIntoView({ block: 'start' }))
  await records.locator('.row-name').click()
  await page.keyboard.press('Delete')
  await expect(records).toContainText('null')
  const { left, top } = await measure(records)
  await page.mouse.move(left + 300, top + 250)
  await measure(records)
  await page.mouse.move(left + 300, top + 10)
  await expectTop(records, top)
})

test('Add stays under the pointer when it adds an absent array', async ({ page }) => {
  await openApi(page, 'ApiVersions', '?v=3&side=response&tree=compact')
  const add = row(page, 'response', 'body.SupportedFeatures').getByRole('button', { name: /^Add/ })
  const { left } = await measure(add)
  await add.click()
  await expectValue(page, 'response', 'body.SupportedFeatures', '1 element')
  expect(await measure(add)).toMatchObject({ left })
})

test('Add stays under the pointer when it unfolds the headers of a record', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1100 })
  await openApi(page, 'Produce', '?v=9&values=example')
  const headers = row(page, 'request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].headerCount')
  const add = headers.getByRole('button', { name: /^Add/ })
  const { left, top } = await measure(add)
  await add.click()
  await expect(headers).toHaveAttribute('aria-expanded', 'true')
  expect(await measure(add)).toMatchObject({ left, top })
})

test('the bar of a pasted pair keeps its place when an edit ends the mismatch', async ({ page }) => {
  const message = { apiKey: 42, version: 2, header: { correlationId: 2 } }
  const request = encodeFrame({ ...message, side: 'request', body: { groupsNames: ['audit'] } })
  const response = encodeFrame({ ...message, side: 'response', body: { results: [{ groupId: 'other' }] } })
  await page.goto(`?paste#hex=${hexEncode(request)}%20${hexEncode(response)}`)
  await expect(page.getByRole('list', { name: 'Broken rules' })).toBeVisible()
  const group = page.locator('[data-path="body.Results[0].GroupId"]')
  await group.locator('.row-name').click()
  const { top } = await measure(group)
  await page.keyboard.type('audit')
  await expect(page.getByText('No warning is left.')).toBeVisible()
  await expectTop(group, top)
})

test('a row stays if the page above it changes just before a keystroke, with no frame between them', async ({
  page,
}) => {
  await openApi(page, 'Metadata', METADATA)
  const cluster = row(page, 'response', 'body.ClusterId')
  await cluster.locator('.row-value').click()
  const { top } = await measure(cluster)
  await cluster.getByRole('textbox').evaluate((input: HTMLInputElement) => {
    document.querySelector<HTMLElement>('main')!.style.paddingTop = '30px'
    input.setRangeText('x')
    input.dispatchEvent(new InputEvent('input', { bubbles: true }))
  })
  await expectValue(page, 'response', 'body.ClusterId', '"x"')
  await expectTop(cluster, top)
})

test('a field stays in place while its bytes grow beyond the end of its line', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 700 })
  await openApi(page, 'Metadata', METADATA)
  await showView(page, 'Fields')
  const rack = page.locator('.is-current .field[data-path="body.Brokers[0].Rack"]')
  const { top } = await measure(rack)
  await rack.locator('.field-box').click()
  await page.keyboard.type('a rack with a name that fills a line')
  await expect(rack).toContainText('fills a line"')
  await expectTop(rack, top)
})

test('in a comparison, a clicked row stays in place when the editor above it closes', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1400 })
  await page.goto('compare/', { waitUntil: 'networkidle' })
  const message = { side: 'request', apiKey: 12, version: 4, header: { correlationId: 1 } } as const
  for (const [name, generationId] of [
    ['A', 1],
    ['B', 2],
  ] as const) {
    const body = { groupId: name.repeat(300), generationId }
    await page.getByRole('textbox', { name: `Input ${name}` }).fill(hexEncode(encodeFrame({ ...message, body })))
  }
  await expect(page.locator('.aligned-row[data-kind] [data-path="body.GenerationId"]')).toHaveCount(2)
  const side = (name: string) => page.locator(`.aligned [data-path="body.${name}"]`).first()
  await side('GroupId').locator('.row-name').click()
  await expect(side('GroupId').getByRole('textbox')).toBeVisible()
  const { top } = await measure(side('GenerationId'))
  await side('GenerationId').locator('.row-name').click()
  await expect(side('GenerationId').getByRole('textbox')).toBeVisible()
  await expectTop(side('GenerationId'), top)
})

test('the list of warnings is accessible, also on a phone', async ({ page }) => {
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 800 })
    await openApi(page, 'Metadata', METADATA)
    await type(page, 'response', 'body.ControllerId', '9')
    await warnings(page).press('Enter')
    await page.keyboard.press('Tab')
    await expect(page.getByRole('list', { name: 'Broken rules' }).getByRole('button')).toBeFocused()
    expect(await severeFindings(page)).toEqual([])
  }
})

test('a null differs from the text null by more than colour', async ({ page }) => {
  await openApi(page, 'Metadata', METADATA)
  for (const path of ['body.ClusterId', 'body.Brokers[0].Rack']) {
    const field = row(page, 'response', path)
    const isDashed = () =>
      field.evaluate((node) =>
        [node, ...node.querySelectorAll('*')]
          .map((one) => getComputedStyle(one))
          .some(({ borderStyle, outlineStyle }) => [borderStyle, outlineStyle].includes('dashed')),
      )
    await field.locator('.row-value').click()
    await page.keyboard.type('null\n')
    await expectValue(page, 'response', path, '"null"')
    expect(await isDashed()).toBe(false)
    await page.keyboard.press('Delete')
    await expect.poll(isDashed).toBe(true)
    await page.keyboard.press('Escape')
    await expect(field.locator('.row-value')).toHaveCSS('font-style', 'italic')
  }
})

test('a table shows three replicas whole', async ({ page }) => {
  // The narrower window stands for a scrollbar.
  for (const width of [1366, 1351, 1440]) {
    await page.setViewportSize({ width, height: 768 })
    await openApi(page, 'Metadata', METADATA)
    const value = row(page, 'response', 'body.Topics[0].Partitions[0].IsrNodes').locator('.row-value > span')
    await expect(value).toHaveText(/^\[\d, \d, \d\]$/)
    expect(await value.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
  }
})

test('a grid above the tree scrolls rather than push the first row in view down', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 900 })
  await openApi(page, 'OffsetDelete', '?tree=every')
  const group = row(page, 'request', 'body.GroupId')
  const grid = page.locator('.is-current .grid-box')
  await group.locator('.row-value').click()
  // The tree is too short to scroll that far by itself.
  await group.evaluate((node) =>
    (node.parentElement!.lastElementChild as HTMLElement).style.setProperty('height', '600px'),
  )
  await group.evaluate((node) => node.scrollIntoView({ block: 'start' }))
  const [{ top }, { height }] = [await measure(group), await measure(grid)]
  await page.keyboard.type('a name that needs two more rows of the grid')
  await expectValue(page, 'request', 'body.GroupId', '"a name that needs two more rows of the grid"')
  await expectTop(group, top)
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('Escape')
  await expect.poll(async () => (await measure(grid)).height).toBeGreaterThan(height + 30)
})

test('the last row stays in place when a refused text replaces a long one', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 900 })
  const body = { protocolType: 'other', protocols: [{ name: 'range', metadata: new Uint8Array(32) }] }
  const request = encodeFrame({ side: 'request', apiKey: 11, version: 5, header: { correlationId: 1 }, body })
  await page.goto(`?paste#hex=${hexEncode(request)}`, { waitUntil: 'networkidle' })
  const metadata = page.locator('.tree [data-path="body.Protocols[0].Metadata"]')
  await metadata.locator('.row-name').click()
  await expect(metadata.locator('textarea')).toBeVisible()
  await page.locator('.tree').evaluate((tree) => tree.scrollTo(0, tree.scrollHeight))
  const { top } = await measure(metadata)
  await page.keyboard.type('v')
  await expect(metadata.locator('.editor-message')).toBeInViewport()
  // It may rise to reveal the message.
  expect((await measure(metadata)).top).toBeLessThanOrEqual(top + 1)
})

test("a clicked cell does not move for its table's headings", async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Metadata', METADATA)
  const cell = row(page, 'response', 'body.Brokers[0].Host')
  await cell.evaluate((node) => node.scrollIntoView({ block: 'start' }))
  const { left, top } = await measure(cell)
  await page.mouse.click(left + 20, top + 12)
  await expect(cell.getByRole('textbox')).toBeFocused()
  await expectTop(cell, top)
})

test('a diagnosis scrolls rather than push the first row in view down', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Fetch', '?v=12&values=example')
  await page.locator('.is-current .run').last().click()
  await page.keyboard.type('7f')
  await expect(page.locator('.diagnosis-box .causes')).toBeVisible()
  const wait = row(page, 'request', 'body.MaxWaitMs')
  await wait.locator('.row-value').click()
  await wait.evaluate((node) => node.scrollIntoView({ block: 'start' }))
  await page.keyboard.type('7')
  await expect(page.locator('.diagnosis-box .causes')).toBeVisible()
  const { top } = await measure(wait)
  await page.locator('.diagnosis-box .causes').evaluate((node) => node.style.setProperty('padding-bottom', '40px'))
  await expectTop(wait, top)
})

test('the list in a narrow cell shows only its arrow', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Metadata', '?values=example&side=response')
  const cell = row(page, 'response', 'body.Topics[0].Partitions[0].LeaderId')
  await cell.click()
  await expect(cell.locator('select')).toHaveCSS('width', '24px')
})
