/** Records and their schemas: from a capture to a field's bytes, an edit, a link, and a value alone. */
import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { test } from '../support/shared-tab.ts'
import { dropSchema } from '../support/built-frame.ts'
import { more } from '../support/editor.ts'
import { expectBytes, paste, pastedGrid, pressPaste, verdict } from '../support/paste.ts'
import { expectStored } from '../support/stored-documents.ts'

const FOLDER = 'codec/testdata/values'
const table = (page: Page) => page.getByRole('grid', { name: 'Records' })
const tree = (page: Page) => page.getByRole('tree').first()

test('decodes a capture with added schemas, edits a field, and shares it', async ({ page, browser }) => {
  await page.goto('./?capture=avro.pcap&tab=records')
  await chooseFiles(page.locator('input[type=file]'), `${FOLDER}/avro.pcap.gz`)
  await expect(table(page)).toContainText('id 12, schema missing')
  await page.getByRole('button', { name: 'Schemas' }).click()
  await page.getByLabel('Schema text').fill('{"type": "record",\n"name": "A", "fields": 1}')
  await page.getByRole('button', { name: 'Add pasted schema' }).click()
  await expect(page.getByRole('dialog')).toContainText('line 2: "fields" must be an array')
  await chooseFiles(
    page.getByLabel('Schema files'),
    ['order-v1.avsc', 'money.proto'].map((name) => `${FOLDER}/schemas/${name}`),
  )
  await page.getByLabel('Schema id 12').selectOption('order-v1.avsc')
  await page.keyboard.press('Escape')
  await page
    .getByLabel(/^Filter/)
    .first()
    .fill('Produce value:PAID offset:<4')
  await expect(table(page).getByRole('row')).toHaveCount(2)

  await page.getByRole('button', { name: 'Export records' }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: /JSON Lines/ }).click(),
  ])
  expect(JSON.parse(await readFile(await download.path(), 'utf8'))).toMatchObject({
    offset: 1,
    valueMatch: 'id',
    value: { coupon: 'SPRING' },
  })

  await table(page).getByText('buyer1@').click()
  await tree(page).getByText('"buyer1@shop.example"').click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('me@example.org')
  await more(page, 'Every field')
  await expect(tree(page).getByRole('treeitem', { name: /^email\.length.* 14\b/ })).toBeVisible()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(page.getByRole('dialog')).toContainText('It includes the schema order-v1.avsc.')
  const other = await browser.newPage()
  await other.goto(await page.getByRole('textbox', { name: 'Link' }).inputValue())
  await more(other, 'Record table')
  await expect(table(other).getByRole('row', { name: /me@example\.org/ })).toContainText('avro, id 12')
  await other.close()

  // The schema is remembered, until it is removed.
  await page.goto('./?paste#hex=d00f266275796572304073686f702e6578616d706c65000004f831f4aba894956700000000feff00')
  await expect(page.getByLabel('Problems of keys and values')).toContainText('without a registry prefix')
  await expect(tree(page)).toContainText('fits Avro shop.Order')
  await page.getByRole('button', { name: 'Choose schema' }).click()
  await page.getByRole('button', { name: 'Remove all' }).click()
  await page.keyboard.press('Escape')
  await expect(tree(page)).not.toContainText('shop.Order')
})

test('finds a key in a compressed batch of the sample, and explains its partition', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('link', { name: /Avro and Protobuf/ }).click()
  await expect(table(page)).toContainText('"sent_at":"2026-03-02T08:30:00.500Z"')
  await table(page).getByText('ship-0').first().click()
  await more(page, 'Decompressed bytes')
  await expect(page.getByRole('grid', { name: /decompressed$/ })).toBeHidden()
  await more(page, 'Find in the frame')
  await expect(page.getByRole('search', { name: 'Find in the frame' }).locator('input')).toBeFocused()
  await page.keyboard.type('ship-3')
  await expect(page.getByRole('search', { name: 'Find in the frame' })).toContainText(
    /1 of 1: text at \w+, decompressed/,
  )
  await page.getByRole('button', { name: 'More details' }).click()
  await page.getByRole('button', { name: 'Why this partition?' }).click()
  await expect(page.getByRole('dialog')).toContainText('partition 0 of shipments-proto')
  await expect(page.getByLabel('Partition count')).toHaveValue('1')
  await expect(page.getByRole('row', { name: /murmur2/ })).toContainText('0 (this record’s)')
})

test('a decimal is typed as a number in the tree and in Fields, and as hex on request', async ({ page }) => {
  const type = { type: 'bytes', logicalType: 'decimal', precision: 6, scale: 2 }
  const fields = [
    { name: 'customer', type: 'string' },
    { name: 'total', type },
  ]
  const start = '0000000015 0c706965722d37'
  await paste(page, `${start} 042742`)
  await page.getByRole('heading', { level: 1 }).click()
  await pressPaste(page, JSON.stringify({ type: 'record', name: 'Order', fields }))
  await tree(page).getByText('100.50').click()
  await page.keyboard.type('25.50\n')
  await expectBytes(pastedGrid(page, /^Bytes of/), `${start} 0409f6`)
  await expect(tree(page)).toContainText('was 100.50')

  await page.getByRole('button', { name: 'Fields', exact: true }).click()
  await page.locator('.fields').getByText('25.50', { exact: true }).click()
  await page.getByRole('textbox', { name: 'total as decimal' }).fill('-1')
  await page.getByRole('combobox', { name: 'Format' }).selectOption({ label: 'hex' })
  await expect(page.getByRole('textbox', { name: 'total as hex' })).toHaveValue('9c')
})

test('a schema that was dropped for a truncated value still shows the fault after a reload', async ({ page }) => {
  const fields = ['pier', 'note'].map((name) => ({ name, type: 'string' }))
  await paste(page, '0000000016 0261 40737072696e672074696465')
  await dropSchema(page, 'tide.avsc', JSON.stringify({ type: 'record', name: 'Tide', fields }))
  await expect(verdict(page)).toContainText('does not fit its schema')
  await expectStored(page, [/^Pasted bytes/])
  await page.reload()
  await expect(verdict(page)).toContainText('does not fit its schema')
  await paste(page, '0000000017 0261 40737072696e672074696465')
  await expect(page.getByRole('group', { name: 'Missing schema' })).toContainText('None of your schemas fits')
})
