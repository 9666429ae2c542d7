/** What looks editable takes the typing. Only real mouse and key events are used here. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { expectValue, hex, openApi, row, valuesMenu } from '../support/editor.ts'
import { locateByte } from '../support/grid-geometry.ts'
import { pressPaste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

/** It has the page's shortcuts M, V, the dot and the comma. */
const TEXT = 'my.devs,v2'
const PRODUCE = '?v=9&values=example'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const RECORD = `${BATCH}.records[0]`
const TOPIC = 'body.TopicData[0].Name'
const FRAME = '00000019001200030000000500046d696e6500056d696e6504302e3100'

const toHex = (text: string) => Buffer.from(text).toString('hex')
const item = (page: Page, path: string) => page.locator(`.pane.is-current [data-path="${path}"]`).last()
const clickName = (page: Page, path: string) => item(page, path).locator('.row-name, .field-name').click()
const clickFirstName = (page: Page) =>
  page.locator('.pane.is-current').locator('.row-name, .field-name').first().click()
const boxOf = (field: Locator) => field.locator('.row-value, .field-box')
const readPlace = (page: Page) =>
  page.locator('h1, [role=tab][aria-selected=true], [aria-label^="Version: "]').allTextContents()

const WAYS: Record<string, (field: Locator, isFields: boolean) => Promise<void>> = {
  // A table's cell has no name of its own.
  name: (field) =>
    field
      .locator('.row-name, .field-name')
      .or(field.and(field.page().locator('.table-cell')))
      .click(),
  box: (field) => boxOf(field).click(),
  'double click': (field) => boxOf(field).dblclick({ delay: 30 }),
  async arrows(field, isFields) {
    const page = field.page()
    await clickFirstName(page)
    const line = page.locator('.tree-row.is-table:has(.is-selected)')
    const path = await field.getAttribute('data-path')
    while ((await field.getAttribute('aria-selected')) !== 'true') {
      const isInLine = isFields || (await line.locator(`[data-path="${path}"]`).count()) > 0
      await page.keyboard.press(isInLine ? 'ArrowRight' : 'ArrowDown')
    }
  },
}

/** Undoes all edits, and leaves no field selected. */
async function startOver(page: Page): Promise<void> {
  const undo = page.getByRole('button', { name: 'Undo' })
  while (await undo.isEnabled()) await undo.click()
  await clickFirstName(page)
  await page.keyboard.press('Escape')
}

const METADATA = '?v=4&values=example&side=response'
const UUID = 'vmvmvmvmvmvmvmvmvmvmvA'
/** A kind that refuses `TEXT` has a text that it takes, and the value that results. */
const KINDS: [kind: string, api: string, query: string, path: string, typed?: string, shown?: string][] = [
  ['a string', 'Produce', PRODUCE, TOPIC],
  ['a null string', 'Produce', PRODUCE, 'body.TransactionalId'],
  ['a long string', 'Heartbeat', '?v=3&values=example', 'body.MemberId'],
  ['an element', 'DescribeGroups', '?v=4&values=example', 'body.Groups[0]'],
  ['a key', 'Produce', PRODUCE, `${RECORD}.key`],
  ['a JSON value', 'Produce', PRODUCE, `${RECORD}.value`],
  ['a cell', 'Metadata', METADATA, 'body.Brokers[1].Host'],
  ['a list in a cell', 'Metadata', METADATA, 'body.Topics[0].Partitions[0].IsrNodes', '7,8', '[7, 8]'],
  ['a number', 'Produce', PRODUCE, 'body.TimeoutMs', '-57', '-57'],
  ['an error code', 'Heartbeat', '?v=3&side=response', 'body.ErrorCode', 'rebalance_in', '27'],
  ['a UUID', 'Produce', '?v=13&values=example', 'body.TopicData[0].TopicId', UUID, UUID],
  ['a boolean', 'Metadata', '?v=4', 'body.AllowAutoTopicCreation', 'true', 'true'],
]

for (const [index, [kind, api, query, path, typed, shown = `"${TEXT}"`]] of KINDS.entries())
  for (const isFields of kind.includes('cell') ? [false] : [false, true])
    test(`${kind} in ${isFields ? 'Fields' : 'the tree'} takes the typing, however it is reached`, async ({ page }) => {
      await openApi(page, api, query)
      if (isFields) await page.getByRole('button', { name: 'Fields', exact: true }).click()
      const [field, place] = [item(page, path), await readPlace(page)]
      // A string is reached in every way, and the other kinds take turns.
      const ways = sweep(Object.entries(WAYS), {
        landing: (_, i) => index === 0 || i === index % Object.keys(WAYS).length,
      })
      for (const [way, reach] of ways) {
        await reach(field, isFields)
        await page.keyboard.type(TEXT)
        if (kind !== 'a boolean') await expect(field.getByRole('textbox'), way).toHaveValue(TEXT)
        if (typed) {
          await page.keyboard.press('Escape')
          await page.keyboard.type(`${typed}\n`)
        }
        if (isFields) await expect(boxOf(field), way).toContainText(shown)
        else await expect.poll(() => field.getAttribute('aria-label'), way).toContain(shown)
        expect(await readPlace(page), way).toEqual(place)
        await startOver(page)
        await expect(boxOf(field), way).not.toContainText(shown)
      }
    })

test('Backspace mends a slip, the arrows accept a value, and Delete still removes', async ({ page }) => {
  await openApi(page, 'DescribeGroups', '?v=4&values=example')
  await boxOf(item(page, 'body.Groups[0]')).click()
  await page.keyboard.type('billingg\n')
  await page.keyboard.press('Backspace')
  await expectValue(page, 'request', 'body.Groups[0]', '"billing"')
  await page.keyboard.press('ArrowUp')
  await expect(item(page, 'body.Groups[0]')).toHaveAttribute('aria-selected', 'false')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Delete')
  await expect.poll(() => hex(page, 'request')).not.toContain(toHex('billing'))
})

for (const view of ['Grid', 'Fields'])
  test(`${view}: a paste goes into the selected value, unless it is a frame`, async ({ page }) => {
    await openApi(page, 'Produce', PRODUCE)
    await page.getByRole('button', { name: view, exact: true }).click()
    await clickName(page, TOPIC)
    await pressPaste(page, 'payments.settled\n')
    await page.keyboard.type('.v2')
    await expect(item(page, TOPIC).getByRole('textbox')).toHaveValue('payments.settled.v2')
    await page.keyboard.press('Enter')
    await pressPaste(page, FRAME)
    await expect(page.getByRole('heading', { level: 1 })).toContainText('ApiVersions')
  })

test('a field that a link or a button has selected takes the typing too', async ({ page }) => {
  await openApi(page, 'Produce', `${PRODUCE}&at=${TOPIC}`)
  await expect(item(page, TOPIC).getByRole('textbox')).toBeVisible()
  await page.keyboard.type('users\n')
  await expectValue(page, 'request', TOPIC, '"users"')
  await page.getByRole('button', { name: 'Undo' }).click()
  await page.keyboard.type('vm')
  await expectValue(page, 'request', TOPIC, '"vm"')
})

test('a JSON value takes new lines, and the switch to text writes what was typed', async ({ page }) => {
  await openApi(page, 'Produce', PRODUCE)
  const field = item(page, `${RECORD}.value`)
  await boxOf(field).click()
  await expect(page.locator('.legend-keys')).toContainText('Enter new line')
  for (const key of ['ArrowLeft', 'ArrowRight']) await page.keyboard.press(key)
  await page.keyboard.type('\n"price": 2,')
  await expect.poll(() => hex(page, 'request')).toContain(toHex('{"price":2,"item"'))
  await page.keyboard.type('oops')
  await expect(field).toContainText('switch to text')
  await page.keyboard.press('Alt+ArrowDown')
  await page.keyboard.type('t')
  await expect(field.getByRole('textbox')).toBeFocused()
  await page.keyboard.type('!')
  await page.keyboard.press('Tab')
  await expect.poll(() => hex(page, 'request')).toContain(toHex('"price": 2,oops!'))
  await expect(page.getByText('keeps its old value')).toBeHidden()
})

test('new JSON is typed over several lines, and Enter accepts other text', async ({ page }) => {
  await openApi(page, 'Produce', PRODUCE)
  await clickName(page, `${RECORD}.value`)
  await page.keyboard.type('{\n"a": 1\n}')
  await expect.poll(() => hex(page, 'request')).toContain(`0e${toHex('{"a":1}')}`)
  await clickName(page, `${RECORD}.key`)
  await page.keyboard.type('[INFO] a\n')
  await expect(page.getByRole('tree')).toBeFocused()
  expect(await valuesMenu(page).evaluate((menu) => menu.scrollWidth - menu.clientWidth)).toBe(0)
})

test('after a double click on a byte, a few bytes replace its field, and a frame is a new frame', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?v=0&values=example')
  const { x, y } = (await page.evaluate(locateByte, 0x17))!
  await page.mouse.dblclick(x, y)
  await pressPaste(page, toHex('cafe'))
  await expectValue(page, 'request', 'body.GroupId', '"cafe"')
  await page.mouse.dblclick(x, y)
  await pressPaste(page, FRAME)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('ApiVersions')
})

test('a double click on a half-visible value edits it, although its row scrolls', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openApi(page, 'Produce', PRODUCE)
  const key = item(page, `${RECORD}.key`)
  const { x, y } = (await boxOf(key).boundingBox())!
  const tree = (await page.locator('.is-current .tree').boundingBox())!
  await page.setViewportSize({ width: 1366, height: Math.round(768 + y + 8 - tree.y - tree.height) })
  await page.mouse.dblclick(x + 20, (await boxOf(key).boundingBox())!.y + 4, { delay: 50 })
  await page.keyboard.type('k1')
  await expectValue(page, 'request', `${RECORD}.key`, '"k1"')
})

test('the arrow of a value opens its list, and a folded value opens its editor', async ({ page }) => {
  await openApi(page, 'Produce', PRODUCE)
  await row(page, 'request', 'header').getByText('"shop-1"').dblclick()
  await page.keyboard.type(TEXT)
  await expectValue(page, 'request', 'header.clientId', `"${TEXT}"`)
  await boxOf(item(page, 'body.Acks')).locator('.icon').click()
  await expect(item(page, 'body.Acks').locator('select:open')).toBeVisible()
})

test('“Hello World!” in a gzip batch is no secret, and survives a reload', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&tree=every')
  await page.getByRole('button', { name: 'Add record', exact: true }).first().click()
  await clickName(page, `${BATCH}.attributes`)
  await page.keyboard.type('g')
  await expect(item(page, `${RECORD}.value`)).toHaveClass(/is-decompressed/)
  await clickName(page, `${RECORD}.value`)
  await page.keyboard.type('Hello World!\n')
  await expectValue(page, 'request', `${RECORD}.value`, 'Hello World!')
  await expect(page.getByRole('button', { name: 'Show secrets' })).toBeHidden()
  await clickName(page, 'body.Acks')
  await expect(page).toHaveURL(/at=body.Acks/)
  await page.reload()
  await expectValue(page, 'request', `${RECORD}.value`, 'Hello World!')
})

test('typing into a frame that is shown as it was meant says why nothing changes', async ({ page }) => {
  await page.goto('decode/')
  await page.getByText('A typical mistake').click()
  await expect(page.getByRole('button', { name: 'Apply fix' })).toBeVisible()
  await page.getByRole('tree').getByText('MaxVersion', { exact: true }).click()
  await page.keyboard.type('5')
  await expect(page.getByText('Apply the fix to edit values.').first()).toBeVisible()
})
