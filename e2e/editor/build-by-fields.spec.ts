/** Tasks of a client's author that need an input method, the clipboard or a file. The others are component tests. */
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { decodeFrame } from '#sources'
import { dropSchema, openExample } from '../support/built-frame.ts'
import { expectValue, hex, pick } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]'

test('a JSON value of many lines, and a composed key', async ({ page }) => {
  const frame = await openExample(page, 'Produce', 9)
  const value = { lines: Array.from({ length: 40 }, (_, id) => ({ id })) }
  await frame.focus(`${RECORD}.value`)
  await frame
    .row(`${RECORD}.value`)
    .getByRole('textbox')
    .fill(JSON.stringify(value, null, 2))
  await expect(page.getByRole('complementary', { name: 'Selected field' })).toContainText(
    `valueLength 30 → ${JSON.stringify(value).length}`,
  )
  await page.keyboard.press('Escape')
  await frame.focus(`${RECORD}.key`)
  const session = await page.context().newCDPSession(page)
  for (const text of ['ち', 'ちゅうもん'])
    await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
  await session.send('Input.insertText', { text: '注文' })
  await session.detach()
  await page.keyboard.type('🫖\n')
  await frame.expectValues(`${RECORD}.`, { key: '注文🫖' })
})

test('fifty partitions are numbered, and fetch as much as the first', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const frame = await openExample(page, 'Fetch', 12)
  await frame.menu('body.Topics[0].Partitions', 'Add several partitions…')
  await page.getByLabel('How many').fill('49')
  await page.keyboard.press('Enter')
  await expectValue(page, 'request', 'body.Topics[0].Partitions', '50 elements')
  await page.getByRole('button', { name: 'Copy the request as' }).click()
  await pick(page, 'Hex')
  await expect(page.getByText(/is copied as Hex$/)).toBeVisible()
  const copied = await page.evaluate(() => navigator.clipboard.readText())
  const layout = decodeFrame(Buffer.from(copied.replace(/\s/g, ''), 'hex'), { side: 'request' })
  for (let i = 0; i < 50; i++) {
    const read = (name: string) => layout.value(layout.row(`body.Topics[0].Partitions[${i}].${name}`))
    expect([read('Partition'), read('PartitionMaxBytes')]).toEqual([i, 1_048_576])
  }
})

test("Avro with Confluent's prefix", async ({ page }) => {
  const frame = await openExample(page, 'Produce', 9)
  await dropSchema(page, 'order.avsc', readFileSync('codec/testdata/values/schemas/order-v1.avsc', 'utf8'))
  await frame.menu(`${RECORD}.value`, 'Fill with', 'Avro shop.Order, schema id 1')
  await expect(page.locator(`[data-path^="${RECORD}.value."] [data-editor]`)).toBeFocused()
  await frame.type(`${RECORD}.value.payload.id`, '7')
  await frame.type(`${RECORD}.value.payload.email`, 'a@b')
  await expect.poll(() => hex(page, 'request')).toContain('00' + '00000001' + '0e' + '06614062')
})
