/** Whole tasks of a client's author, done by fields alone. Typing itself is in keystrokes.spec.ts. */
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { decodeFrame } from '#sources'
import { dropSchema, openExample } from '../support/built-frame.ts'
import { expectValue, hex, pick } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const PARTITIONS = 'body.TopicData[0].PartitionData'
const RECORDS = `${PARTITIONS}[0].Records`
const BATCH = `${RECORDS}.batch[0]`
const RECORD = `${BATCH}.records[0]`
const FETCHED = 'body.Responses[0].Partitions[0]'
const LAST_TIMESTAMP = BigInt(Date.UTC(2026, 2, 2, 9, 30, 0, 40))

test.describe('records', () => {
  test('a transactional, idempotent batch of a typed date, with a tombstone', async ({ page }) => {
    const frame = await openExample(page, 'Produce', 9)
    await frame.type('body.TransactionalId', 'tx-1')
    await frame.menu(`${RECORD}.value`, 'Set to null')
    await frame.unfold(BATCH)
    await frame.focus(`${BATCH}.attributes`)
    await frame.row(`${BATCH}.attributes`).getByRole('button', { name: 'transactional' }).click()
    await frame.type(`${BATCH}.baseTimestamp`, '2026-05-01T12:00:00Z')
    await frame.focus(`${BATCH}.producerId`)
    await frame.typeOn(`${BATCH}.producerId`, '4000\t2\t17\n')
    await frame.expectValues('body.', { TransactionalId: 'tx-1' })
    await frame.expectValues(`${BATCH}.`, {
      attributes: 16,
      baseTimestamp: BigInt(Date.UTC(2026, 4, 1, 12)),
      maxTimestamp: BigInt(Date.UTC(2026, 4, 1, 12) + 40),
      producerId: 4000n,
      producerEpoch: 2,
      baseSequence: 17,
      'records[0].value': null,
    })
  })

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

  test('records are moved, duplicated and removed', async ({ page }) => {
    const frame = await openExample(page, 'Produce', 9)
    await frame.menu(RECORD, 'Move down')
    await frame.expectValues(`${BATCH}.`, { 'records[0].key': 'order-1002', 'records[1].key': 'order-1001' })
    await frame.menu(RECORD, 'Duplicate')
    await frame.expectValues(`${BATCH}.`, { recordCount: 4, lastOffsetDelta: 3, 'records[1].key': 'order-1002' })
    await frame.menu(RECORD, 'Remove')
    await frame.expectValues(`${BATCH}.`, { recordCount: 3, lastOffsetDelta: 2 })
  })

  test('a second partition has its own index, and a batch that continues the time', async ({ page }) => {
    const frame = await openExample(page, 'Produce', 9)
    await frame.menu(PARTITIONS, 'Add partition')
    await frame.typeOn(`${PARTITIONS}[1].Index`, '\t\t\tk\tv\n')
    await frame.expectValues(`${PARTITIONS}[1].`, {
      Index: 1,
      'Records.batch[0].baseTimestamp': LAST_TIMESTAMP,
      'Records.batch[0].records[0].key': 'k',
      'Records.batch[0].records[0].value': 'v',
    })
    await expect(page.getByRole('group', { name: 'Verdict' })).toHaveText('Well-formed')
  })

  test('a longer Fetch response continues its offsets, and ends with a marker', async ({ page }) => {
    const frame = await openExample(page, 'Fetch', 12, 'response')
    await frame.menu(`${FETCHED}.Records.batch[0].records[2]`, 'Remove')
    await frame.menu(`${FETCHED}.Records.batch[0]`, 'Duplicate')
    await frame.expectValues(`${FETCHED}.`, { 'Records.batch[1].baseOffset': 2n, HighWatermark: 4n })
    await frame.menu(`${FETCHED}.Records`, 'Add abort marker')
    const marker = `${FETCHED}.Records.batch[2]`
    await frame.expectValues(`${marker}.`, { baseOffset: 4n, attributes: 48, 'records[0].key.Type': 0 })
    await frame.typeOn(`${marker}.records[0].key.Type`, 'commit\n')
    await expectValue(page, 'response', `${marker}.records[0].key.Type`, 'int16 1')
    await frame.expectValues(`${FETCHED}.`, { HighWatermark: 5n, LastStableOffset: 5n })
  })

  test('a message set grows by messages, and becomes a batch in Produce v3', async ({ page }) => {
    const frame = await openExample(page, 'Produce', 2)
    await frame.menu(RECORDS, 'Add message')
    await frame.typeOn(`${RECORDS}.message[3].key`, 'k\tv\n')
    await frame.expectValues(`${RECORDS}.message[3].`, { magic: 1, offset: 3n, key: 'k', value: 'v' })
    await frame.stepTo(3)
    await frame.expectValues(`${BATCH}.`, { magic: 2, recordCount: 4, 'records[3].value': 'v' })
    await frame.stepTo(1)
    await frame.menu(RECORDS, 'Set to null')
    await frame.menu(RECORDS, 'Add message')
    await frame.typeOn(`${RECORDS}.message[0].key`, 'first\n')
    await frame.expectValues(`${RECORDS}.message[0].`, { magic: 0, key: 'first' })
  })
})

test.describe('fields', () => {
  test('a dashed UUID, and a known and an unknown tagged field', async ({ page }) => {
    const frame = await openExample(page, 'Fetch', 13)
    await frame.type('body.Topics[0].TopicId', '00112233-4455-6677-8899-aabbccddeeff')
    await frame.menu('body.ClusterId', 'Add ClusterId')
    await frame.typeOn('body.ClusterId', 'east\n')
    await frame.menu('body.RackId', 'Add tagged field…')
    await page.getByRole('group', { name: 'Add a tagged field' }).getByLabel('Tag').fill('99')
    await page.keyboard.press('Enter')
    await expect.poll(() => hex(page, 'request')).toMatch(/00112233445566778899aabbccddeeff.*02000505656173746300$/)
  })

  test('an array and a struct become null, and come back', async ({ page }) => {
    const metadata = await openExample(page, 'Metadata', 12)
    await metadata.menu('body.Topics', 'Set to null')
    await metadata.expectValues('body.', { 'Topics.length': -1 })
    await metadata.menu('body.Topics', 'Add topic')
    await metadata.expectValues('body.', { 'Topics.length': 1 })
    const describe = await openExample(page, 'DescribeTopicPartitions', 0)
    await describe.menu('body.Cursor', 'Set to empty struct')
    await describe.typeOn('body.Cursor.TopicName', 'orders\n')
    await describe.expectValues('body.Cursor.', { TopicName: 'orders' })
    await describe.menu('body.Cursor', 'Set to null')
    await describe.expectValues('body.Cursor.', { TopicName: undefined })
  })

  test('operations are switched on by name', async ({ page }) => {
    const frame = await openExample(page, 'Metadata', 12, 'response')
    const path = 'body.Topics[0].TopicAuthorizedOperations'
    await frame.focus(path)
    await frame.row(path).getByRole('button', { name: 'READ', exact: true }).click()
    await frame.expectValues(path, { '': 8 })
    await frame.row(path).getByRole('button', { name: 'WRITE', exact: true }).click()
    await frame.expectValues(path, { '': 24 })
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

  test('the response keeps the correlation id of the request, in one undo step, until they differ', async ({
    page,
  }) => {
    const frame = await openExample(page, 'Produce', 9)
    const responseId = async (): Promise<number> => parseInt((await hex(page, 'response')).slice(8, 16), 16)
    await page.getByRole('tab', { name: 'Both' }).click()
    await frame.unfold('header')
    await frame.type('header.correlationId', '42')
    await expect.poll(responseId).toBe(42)
    await page.keyboard.press('ControlOrMeta+z')
    await frame.expectValues('header.', { correlationId: 7 })
    expect(await responseId()).toBe(7)
    const other = await openExample(page, 'Produce', 9, 'response')
    await other.unfold('header')
    await other.type('header.correlationId', '8')
    await page.getByRole('tab', { name: 'Both' }).click()
    await frame.unfold('header')
    await frame.type('header.correlationId', '81')
    await frame.expectValues('header.', { correlationId: 81 })
    expect(await responseId()).toBe(8)
  })
})

test.describe('versions', () => {
  test('an edited Fetch comes back whole, and its topics get an id each', async ({ page }) => {
    const frame = await openExample(page, 'Fetch', 12)
    await frame.menu('body.Topics[0]', 'Duplicate')
    await frame.type('body.Topics[1].Topic', 'payments')
    await frame.type('body.RackId', 'east')
    await frame.expectValues('body.', { RackId: 'east' })
    const edited = await frame.bytes()
    for (const version of [4, 17]) await frame.stepTo(version)
    const layout = await frame.layout()
    expect(new Set([0, 1].map((i) => layout.value(layout.row(`body.Topics[${i}].TopicId`)))).size).toBe(2)
    await frame.stepTo(12)
    await expect.poll(frame.bytes).toEqual(edited)
  })

  test('a new protocol has a subscription, which follows its version', async ({ page }) => {
    const frame = await openExample(page, 'JoinGroup', 9)
    const metadata = 'body.Protocols[2].Metadata'
    await frame.menu('body.Protocols', 'Add protocol')
    await frame.typeOn('body.Protocols[2].Name', 'roundrobin\t')
    const versions = frame.row(`${metadata}.version`).getByRole('combobox')
    await versions.selectOption({ label: '3 · adds RackId' })
    await frame.type(`${metadata}.RackId`, 'east')
    await frame.expectValues(`${metadata}.`, { version: 3, GenerationId: -1, RackId: 'east' })
    await frame.type(`${metadata}.version`, '2')
    await expect(page.getByText(/^The new content cannot carry RackId\./)).toBeVisible()
    await frame.expectValues(`${metadata}.`, { version: 2, RackId: undefined })
    await page.keyboard.press('ControlOrMeta+z')
    await frame.expectValues(`${metadata}.`, { version: 3, RackId: 'east' })
  })

  test('a wrong version and a repeated key stay as they are typed', async ({ page }) => {
    const frame = await openExample(page, 'JoinGroup', 9)
    await frame.type('body.Protocols[1].Name', 'range')
    await frame.expectValues('body.Protocols', { '[0].Name': 'range', '[1].Name': 'range' })
    const expected = await frame.bytes()
    const layout = await frame.layout()
    expected.writeInt16BE(3, layout.start(layout.row('body.Protocols[0].Metadata.version')))
    await frame.row('body.Protocols[0].Metadata.version').locator('.row-name').click()
    await page.getByRole('grid', { name: 'Bytes of the request' }).focus()
    await page.keyboard.type('0003')
    await expect.poll(frame.bytes).toEqual(expected)
  })

  test('the request in an Envelope gets another version and API', async ({ page }) => {
    const frame = await openExample(page, 'Envelope', 0)
    await frame.type('body.RequestData.header.apiVersion', '4')
    await frame.expectValues('body.RequestData.', { 'header.apiVersion': 4, 'body.Topics[0].Name': 'payments' })
    await frame.type('body.RequestData.header.apiKey', 'DeleteTopics')
    await frame.expectValues('body.RequestData.', { 'header.apiKey': 20, 'body.TopicNames[0]': undefined })
    await frame.row('body.RequestData.body.TopicNames').getByRole('button', { name: /^Add/ }).click()
    await frame.type('body.RequestData.body.TopicNames[0]', 'old')
    await frame.expectValues('body.RequestData.', { 'header.apiKey': 20, 'body.TopicNames[0]': 'old' })
  })
})

test.describe('nested values', () => {
  test('another assignment in SyncGroup', async ({ page }) => {
    const frame = await openExample(page, 'SyncGroup', 5)
    const topics = 'body.Assignments[2].Assignment.AssignedPartitions'
    await frame.menu('body.Assignments', 'Add assignment')
    await frame.typeOn('body.Assignments[2].MemberId', 'shop-3\n')
    await frame.menu(topics, 'Add assigned partition')
    await frame.typeOn(`${topics}[0].Topic`, 'returns\n')
    await frame.expectValues('body.Assignments[2].', { MemberId: 'shop-3' })
    await frame.expectValues(topics, { '[0].Topic': 'returns' })
  })

  test('sticky user data', async ({ page }) => {
    const frame = await openExample(page, 'JoinGroup', 9)
    const data = 'body.Protocols[0].Metadata.UserData'
    await frame.type('body.Protocols[0].Name', 'sticky')
    await frame.menu(data, 'Fill with', 'StickyAssignorUserData v1')
    await frame.typeOn(`${data}.generation`, '5\n')
    await frame.expectValues(`${data}.`, { generation: 5 })
  })

  test('the JoinGroup of a Connect worker', async ({ page }) => {
    const frame = await openExample(page, 'JoinGroup', 9)
    await frame.menu('body.Protocols[1]', 'Remove')
    await frame.type('body.ProtocolType', 'connect')
    await frame.menu('body.Protocols[0].Metadata', 'Fill with', 'ConnectWorkerMetadata')
    await frame.type('body.Protocols[0].Metadata.Url', 'http://worker:8083/')
    await frame.expectValues('body.Protocols[0].Metadata.', { Url: 'http://worker:8083/' })
  })

  test('a SCRAM message from the menu', async ({ page }) => {
    const frame = await openExample(page, 'SaslAuthenticate', 2)
    await frame.menu('body.AuthBytes', 'Fill with', 'SCRAM client-first')
    await frame.type('body.AuthBytes.username', 'carol')
    await frame.type('body.AuthBytes.nonce', 'abc')
    await frame.expectValues('body.', { AuthBytes: 'n,,n=carol,r=abc' })
  })

  test('a committed offset in __consumer_offsets', async ({ page }) => {
    const frame = await openExample(page, 'Fetch', 12, 'response')
    const record = `${FETCHED}.Records.batch[0].records[0]`
    await frame.menu(`${FETCHED}.Records`, 'Set to null')
    await frame.type('body.Responses[0].Topic', '__consumer_offsets')
    await frame.menu(`${FETCHED}.Records`, 'Add batch')
    await frame.menu(record, 'Fill with', 'OffsetCommitKey and its value')
    await frame.focus(`${record}.key.group`)
    await frame.typeOn(`${record}.key.group`, 'shop\torders\t2\t3\t41\n')
    await frame.expectValues(`${record}.`, {
      'key.group': 'shop',
      'key.topic': 'orders',
      'key.partition': 2,
      'value.version': 3,
      'value.offset': 41n,
    })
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
})
