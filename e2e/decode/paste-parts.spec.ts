import { expect } from '@playwright/test'
import { chooseFiles } from '../support/choose-files.ts'
import { box, diagnosis, expectBytes, openChange, paste, pastedGrid, reading, verdict } from '../support/paste.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { more } from '../support/editor.ts'

test('what is not Kafka is named, and nothing of it is claimed', async ({ page }) => {
  await paste(page, '47 45 54 20 2f 20 48 54 54 50 2f 31 2e 31 0d 0a 48 6f 73 74 3a 20 78 0d 0a 0d 0a')
  await expect(verdict(page)).toContainText(/not Kafka/i)
  await expect(diagnosis(page)).toContainText('HTTP request')
  await expect(page.getByRole('button', { name: 'Open in editor' })).toBeHidden()
})

test('a response that fits several APIs is called none of them until one is chosen', async ({ page }) => {
  await paste(page, '0000000a 00000007 00000000 0000')
  await expect(verdict(page).getByRole('status')).toHaveText(/^Well-formed\. Decoding it as .+ is a guess/)
  await page.getByText('Other ways to decode it', { exact: true }).click()
  await page
    .getByRole('button', { name: /^Decode as / })
    .first()
    .click()
  await expect(verdict(page).getByRole('status')).toHaveText('Well-formed')
})

test('a request that is newer than the catalog says so, and its header is read', async ({ page }) => {
  const header = '0003 000f 00000009 0003 617070 01 00 10 12345678123456781234567812345678'
  await paste(page, `0000003c ${header} 02 ${'00'.repeat(16)} 07 6f7264657273 00 01 00 00`)
  await more(page, 'Expand all')
  await expect(page.getByRole('tree')).toContainText('EjRWeBI0VngSNFZ4EjRWeA')
  const sentence = page.getByRole('complementary', { name: 'Selected field' })
  await expect(sentence).toContainText(/version 15 is newer than this catalog, .* as of \d{4}-\d\d-\d\d/)
})

test('a field that a log leaves out is named at the row that lacks it', async ({ page }) => {
  await paste(
    page,
    "kafka.protocol.parser:Sending request 2 HeartbeatRequest(version=3, group_id='g', generation_id=4, member_id='m', group_instance_id=None)",
  )
  await expect(page.getByRole('tree').locator('[data-path="header"]')).toContainText('client_id is missing')
})

test('side, API and version of a frame are chosen by hand, and undo takes the choice back', async ({ page }) => {
  await paste(page, '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000')
  await openChange(page)
  const spec = page.getByRole('group', { name: 'Decode as' })
  await expect(spec.getByRole('combobox', { name: 'API' })).toHaveValue('47')
  await spec.getByRole('combobox', { name: 'Side' }).selectOption('response')
  await expect(reading(page)).toHaveText(/as you chose$/)
  await spec.getByRole('combobox', { name: 'API' }).selectOption('47')
  await expect(spec).toHaveAttribute('aria-busy', 'false')
  await spec.getByRole('combobox', { name: 'Version' }).selectOption('0')
  await expect(spec).toHaveAttribute('aria-busy', 'false')
  await spec.getByRole('combobox', { name: 'Decode as' }).selectOption('Body alone')
  await expect(spec).toHaveAttribute('aria-busy', 'false')
  await expect(pastedGrid(page, 'OffsetDelete v0 response')).toBeVisible()
  await expect(spec.getByRole('combobox', { name: 'Header' })).toBeHidden()
  for (let step = 0; step < 4; step++) await page.getByRole('button', { name: 'Undo' }).click()
  await expect(pastedGrid(page, 'OffsetDelete v0 request')).toBeVisible()
  await expect(verdict(page).getByRole('status')).toHaveText('Well-formed. A broker would reject the empty GroupId.')
})

test('a value that has no page of its own is edited where it is shown', async ({ page }) => {
  await paste(page, '0003 000000000000002a ffffffff 0000 0000019000000000')
  await openChange(page)
  await page.getByRole('combobox', { name: 'Decode as' }).selectOption('reading:OffsetCommitValue')
  await page.keyboard.press('Escape')
  const row = page.getByRole('tree').locator('[data-path$="offset"]').first()
  await row.click()
  const input = row.getByRole('textbox')
  await input.fill('43')
  await expectBytes(pastedGrid(page, /Bytes of/), '0003 000000000000002b ffffffff 0000 0000019000000000')
})

test('a request log becomes frames, and says where an empty batch replaces what it leaves out', async ({ page }) => {
  await page.goto('')
  await box(page).fill(
    '[2026-02-03] DEBUG Completed request:{"requestHeader":{"requestApiKey":0,"requestApiVersion":9,"correlationId":7,"clientId":"app"},"request":{"transactionalId":null,"acks":-1,"timeoutMs":30000,"topicData":[{"name":"orders","partitionData":[{"index":0,"recordsSizeInBytes":78}]}]},"response":{"responses":[],"throttleTimeMs":0}}',
  )
  await expect(page.locator('#paste-found')).toContainText('an empty batch of 61 bytes')
  await page.getByRole('button', { name: 'body.TopicData[0].PartitionData[0].Records' }).click()
  await expect(
    page.getByRole('tree').first().locator('[data-path="body.TopicData[0].PartitionData[0].Records"]'),
  ).toHaveAttribute('aria-selected', 'true')
})

test('a compressed batch of a record set opens in its tree', async ({ page }) => {
  // Two records, compressed with gzip.
  await paste(
    page,
    'AAAAAAAAAAAAAABbAAAAAAKYthKHAAEAAAABAAABkeBa+BgAAAGR4Fr4GP//////////////////AAAAAh+LCAAAAAAAAgOTYmBgYMrmSa9SyM9LZZACciC8kvJ8BgCGmtsfHAAAAA==',
  )
  await expect(page.getByRole('tree').locator('[data-path="records.batch[0].records[0].value"]')).toBeVisible()
  await more(page, 'Expand all')
  await expect(page.getByRole('tree').locator('[data-path="records.batch[0].records[1].value"]')).toBeVisible()
})

freshTest('reading a text is shown and can be stopped', async ({ page }) => {
  // The worker never starts, so that the reading takes as long as it has to.
  await page.route('**/paste-worker*.js', () => undefined)
  await page.goto('')
  await box(page).fill('00 0000')
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByText('Decoding was cancelled')).toBeVisible()
})

test('a password in pasted bytes is masked until it is asked for', async ({ page }) => {
  await paste(page, '0000001d 0024 0001 00000002 0003 636c69 0000000c 00 75736572 00 736563726574')
  const password = page.locator('[data-path="body.AuthBytes.password"]')
  await expect(password).toContainText('••••••••')
  await expect(box(page)).toBeHidden()
  await page.getByRole('button', { name: 'Show secrets' }).click()
  await expect(password).toContainText('secret')
  await page.getByRole('button', { name: 'Hide secrets' }).click()
  await expect(password).toContainText('••••••••')
})

test('a file is read, be it a dump or bytes as they are', async ({ page }) => {
  const frame = Buffer.from('000000120012000000000007000864656d6f2d617070', 'hex')
  for (const buffer of [frame, Buffer.from(frame.toString('hex'))]) {
    await page.goto('')
    await chooseFiles(page.getByLabel('A file with bytes'), { name: 'frame', mimeType: '', buffer })
    await expect(reading(page)).toHaveText('22 bytes, from hex')
    await expect(page.getByRole('grid', { name: /ApiVersions/ })).toBeVisible()
  }
})

test('binary data that is too large for the box is read as well', async ({ page }) => {
  // A Metadata request for 40 topics with names of 32,000 letters.
  const name = Buffer.concat([Buffer.from('7d00', 'hex'), Buffer.alloc(32_000, 'a')])
  const rest = Buffer.concat([Buffer.from('0003000000000007000000000028', 'hex'), ...Array<Buffer>(40).fill(name)])
  const size = Buffer.alloc(4)
  size.writeInt32BE(rest.length)
  await page.goto('')
  const buffer = Buffer.concat([size, rest])
  await chooseFiles(page.getByLabel('A file with bytes'), { name: 'large.bin', mimeType: '', buffer })
  await expect(page.getByPlaceholder('large.bin: binary data, 1,280,098 bytes')).toBeVisible()
  await expect(reading(page)).toHaveText('1,280,098 bytes')
  await expect(page.getByRole('grid', { name: /Metadata/ })).toBeVisible()
})

test('bytes that fit nothing are given no name', async ({ page }) => {
  await paste(page, '9092 000000f1 0000 0009 00000007 0006 73686f702d31 00 00 ffff 00007530')
  await expect(verdict(page).getByRole('status')).toHaveText(/^Not recognised\./)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Not recognised')
})

for (const [size, start] of [
  ['too large', '1092'],
  ['negative', '9092'],
])
  test(`a packet at which no frame starts says so, and is given no name, if its size is ${size}`, async ({ page }) => {
    const packet = [
      '0x0000:  4500 0046 0001 4000 4006 0000 7f00 0001',
      '0x0010:  7f00 0001 c350 2384 0000 0001 0000 0001',
      `0x0020:  5018 0200 0000 0000 ${start} 0000 00f1 0000`,
      '0x0030:  0009 0000 0007 0006 7368 6f70 2d31 0000',
      '0x0040:  ffff 0000 7530',
    ]
    await paste(page, packet.join('\n'))
    await expect(verdict(page).getByRole('status')).toHaveText(/^No frame starts here\./)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Not recognised')
  })
