/** The inspector: where the selected row is, its bytes, and how they become its value. */
import { expect, type Page } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { fill, openApi, row, type } from './support/workbench.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

const readout = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })
const steps = (page: Page) => readout(page).locator('.node-steps li')

const expand = (page: Page) => page.getByRole('button', { name: 'More details' }).click()

/** Selects a row of the example, and opens the inspector's details. */
async function openProduce(page: Page, path: string): Promise<void> {
  await openApi(page, 'Produce', `?v=9&values=example&side=request&at=${path}`)
  await expand(page)
}

test('a compact string is taken apart: length, one less, text', { tag: '@main' }, async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await row(page, 'request', 'body.TopicData[0].Name').locator('.row-name').click()
  await expect(readout(page).locator('.crumbs')).toHaveText('TopicData[0] / Name')
  await expect(readout(page).locator('.run-big')).toHaveText(['07', '6f 72 64 65 72 73'])
  await expand(page)
  await expect(readout(page).locator('.crumbs')).toHaveText('RequestTopicData[0]Name')
  await expect(readout(page).locator('.run-big')).toHaveText(['07', '6f 72 64 65 72 73'])
  await expect(steps(page)).toHaveText([/Varint 00000111 = 7/, /7 − 1.*6 bytes/, /UTF-8/])
})

test('the steps follow what is typed', async ({ page }) => {
  await openProduce(page, 'body.TimeoutMs')
  await expect(steps(page).first()).toContainText('117 × 256 + 48 = 30000')
  await type(page, 'request', 'body.TimeoutMs', '258')
  await expect(steps(page).first()).toContainText('1 × 256 + 2 = 258')
})

test('a negative number is shown in two’s complement', async ({ page }) => {
  await openProduce(page, 'body.Acks')
  await expect(steps(page).last()).toContainText('65535 − 2¹⁶ = −1')
})

test('a checksum names the bytes that it covers and whether it holds', async ({ page }) => {
  await openProduce(page, `${BATCH}.crc`)
  await expect(steps(page)).toHaveText([/Big-endian/, /CRC-32C from attributes.*0040 to/, /Matches/])
})

test('a delta is added to the base of its batch', async ({ page }) => {
  await openProduce(page, `${BATCH}.records[1].offsetDelta`)
  await expect(steps(page)).toHaveText([/00000010/, /Zigzag.*2 is even.*= 1/, /Base offset.*0 \+ 1 = offset 1/])
})

test('a group says what it consists of', async ({ page }) => {
  await openProduce(page, 'header')
  await expect(readout(page).getByRole('heading', { name: 'Parts' })).toBeVisible()
  await expect(steps(page)).toContainText('5 parts: request_api_key 2')
})

test('versions tell where a field ends and what is new there', async ({ page }) => {
  await openProduce(page, 'body.TopicData[0].Name')
  await expect(readout(page).locator('.version-spans li')).toHaveText([
    '0 to 8, int16 length',
    '9 to 12, compact length',
    '13, replaced by TopicId',
  ])
})

test('a structure inside a bytes field has versions and words of its own', async ({ page }) => {
  await openApi(page, 'SyncGroup', '?v=5')
  await fill(page, 'response')
  await row(page, 'response', 'body.Assignment.AssignedPartitions[0].Topic').click()
  await expand(page)
  await expect(readout(page)).toContainText('Versions of ConsumerProtocolAssignment')
  await expect(readout(page).locator('.node-meaning p')).not.toBeEmpty()
})

test('previous, next and what encloses are one button or key away', async ({ page }) => {
  await openProduce(page, 'body.Acks')
  await readout(page).getByRole('button', { name: 'Next field' }).click()
  await expect(readout(page).locator('.crumbs b')).toHaveText('TimeoutMs')
  await page.keyboard.press('[')
  await expect(readout(page).locator('.crumbs b')).toHaveText('Acks')
  await readout(page).getByRole('button', { name: 'Parent field' }).click()
  await expect(readout(page).locator('.crumbs b')).toHaveText('ProduceRequest')
  await page.keyboard.press('u')
  await expect(readout(page).locator('.crumbs')).toHaveText('Request')
})

test('path, value and bytes are copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openProduce(page, 'body.TopicData[0].Name')
  const copied = () => page.evaluate(() => navigator.clipboard.readText())
  for (const [name, text] of [
    ['path', 'body.TopicData[0].Name'],
    ['value', 'orders'],
    ['hex', '07 6f 72 64 65 72 73'],
  ] as const) {
    await readout(page)
      .getByRole('button', { name: `Copy the ${name}` })
      .click()
    await expect.poll(copied).toBe(text)
  }
})

test('of a password that is masked neither steps nor buttons give anything away', async ({ page }) => {
  await openApi(page, 'SaslAuthenticate', '?v=2')
  const bytes = row(page, 'request', 'body.AuthBytes')
  await bytes.click()
  await bytes.getByRole('combobox', { name: 'Format' }).selectOption('hex')
  await bytes.getByRole('textbox').fill('00 61 6c 69 63 65 00 73 33 63 72 33 74')
  await row(page, 'request', 'body.AuthBytes.password').locator('.row-name').click()
  await expect(readout(page).locator('.crumbs b')).toHaveText('password')
  await expect(readout(page)).not.toContainText(/73 33|s3cr3t/)
  await expand(page)
  await expect(steps(page).last()).toContainText('masked until secrets are shown')
  await expect(readout(page)).not.toContainText('73 33')
  await expect(readout(page).getByRole('button', { name: 'Copy the value' })).toHaveCount(0)
})
