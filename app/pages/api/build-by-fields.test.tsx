/** Whole tasks of a client's author, done by fields alone. */
import { act, screen, waitFor, within } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { openExample } from '../../testing/built-frame.ts'
import {
  expectHex,
  expectValue,
  fillIn,
  find,
  giveGridsSize,
  grid,
  hex,
  showTab,
  textOf,
} from '../../testing/render-app.tsx'

const PARTITIONS = 'body.TopicData[0].PartitionData'
const RECORDS = `${PARTITIONS}[0].Records`
const BATCH = `${RECORDS}.batch[0]`
const FETCHED = 'body.Responses[0].Partitions[0]'
const RECORD = `${BATCH}.records[0]`
const LAST_TIMESTAMP = BigInt(Date.UTC(2026, 2, 2, 9, 30, 0, 40))

describe('records', () => {
  test('a transactional, idempotent batch of a typed date, with a tombstone', async () => {
    const frame = await openExample('Produce', 9)
    await frame.type('body.TransactionalId', 'tx-1')
    await frame.menu(`${RECORD}.value`, 'Set to null')
    await frame.unfold(BATCH)
    await frame.focus(`${BATCH}.attributes`)
    await frame.user.click(within(frame.row(`${BATCH}.attributes`)).getByRole('button', { name: 'transactional' }))
    await frame.type(`${BATCH}.baseTimestamp`, '2026-05-01T12:00:00Z')
    await frame.focus(`${BATCH}.producerId`)
    await frame.typeOn(`${BATCH}.producerId`, '4000{Tab}2{Tab}17{Enter}')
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

  test('records are moved, duplicated and removed', async () => {
    const frame = await openExample('Produce', 9)
    await frame.menu(RECORD, 'Move down')
    await frame.expectValues(`${BATCH}.`, { 'records[0].key': 'order-1002', 'records[1].key': 'order-1001' })
    await frame.menu(RECORD, 'Duplicate')
    await frame.expectValues(`${BATCH}.`, { recordCount: 4, lastOffsetDelta: 3, 'records[1].key': 'order-1002' })
    await frame.menu(RECORD, 'Remove')
    await frame.expectValues(`${BATCH}.`, { recordCount: 3, lastOffsetDelta: 2 })
  })

  test('a second partition has its own index, and a batch that continues the time', async () => {
    const frame = await openExample('Produce', 9)
    await frame.menu(PARTITIONS, 'Add partition')
    await frame.typeOn(`${PARTITIONS}[1].Index`, '{Tab}{Tab}{Tab}k{Tab}v{Enter}')
    await frame.expectValues(`${PARTITIONS}[1].`, {
      Index: 1,
      'Records.batch[0].baseTimestamp': LAST_TIMESTAMP,
      'Records.batch[0].records[0].key': 'k',
      'Records.batch[0].records[0].value': 'v',
    })
    await waitFor(() => expect(textOf(screen.getByRole('group', { name: 'Verdict' }))).toBe('Well-formed'))
  })

  test('a longer Fetch response continues its offsets, and ends with a marker', async () => {
    const frame = await openExample('Fetch', 12, 'response')
    await frame.menu(`${FETCHED}.Records.batch[0].records[2]`, 'Remove')
    await frame.menu(`${FETCHED}.Records.batch[0]`, 'Duplicate')
    await frame.expectValues(`${FETCHED}.`, { 'Records.batch[1].baseOffset': 2n, HighWatermark: 4n })
    await frame.menu(`${FETCHED}.Records`, 'Add abort marker')
    const marker = `${FETCHED}.Records.batch[2]`
    await frame.expectValues(`${marker}.`, { baseOffset: 4n, attributes: 48, 'records[0].key.Type': 0 })
    await frame.typeOn(`${marker}.records[0].key.Type`, 'commit{Enter}')
    await expectValue('response', `${marker}.records[0].key.Type`, 'int16 1')
    await frame.expectValues(`${FETCHED}.`, { HighWatermark: 5n, LastStableOffset: 5n })
  })

  test('a message set grows by messages, and becomes a batch in Produce v3', async () => {
    const frame = await openExample('Produce', 2)
    await frame.menu(RECORDS, 'Add message')
    await frame.typeOn(`${RECORDS}.message[3].key`, 'k{Tab}v{Enter}')
    await frame.expectValues(`${RECORDS}.message[3].`, { magic: 1, offset: 3n, key: 'k', value: 'v' })
    await frame.stepTo(3)
    await frame.expectValues(`${BATCH}.`, { magic: 2, recordCount: 4, 'records[3].value': 'v' })
    await frame.stepTo(1)
    await frame.menu(RECORDS, 'Set to null')
    await frame.menu(RECORDS, 'Add message')
    await frame.typeOn(`${RECORDS}.message[0].key`, 'first{Enter}')
    await frame.expectValues(`${RECORDS}.message[0].`, { magic: 0, key: 'first' })
  })
})

describe('fields', () => {
  test('a dashed UUID, and a known and an unknown tagged field', async () => {
    const frame = await openExample('Fetch', 13)
    await frame.type('body.Topics[0].TopicId', '00112233-4455-6677-8899-aabbccddeeff')
    await frame.menu('body.ClusterId', 'Add ClusterId')
    await frame.typeOn('body.ClusterId', 'east{Enter}')
    await frame.menu('body.RackId', 'Add tagged field…')
    const form = await screen.findByRole('group', { name: 'Add a tagged field' })
    await fillIn(frame.user, within(form).getByLabelText('Tag'), '99')
    await frame.user.keyboard('{Enter}')
    await waitFor(() => expect(hex('request')).toMatch(/00112233445566778899aabbccddeeff.*02000505656173746300$/))
  })

  test('an array and a struct become null, and come back', async () => {
    const metadata = await openExample('Metadata', 12)
    await metadata.menu('body.Topics', 'Set to null')
    await metadata.expectValues('body.', { 'Topics.length': -1 })
    await metadata.menu('body.Topics', 'Add topic')
    await metadata.expectValues('body.', { 'Topics.length': 1 })
    const cursor = await openExample('DescribeTopicPartitions', 0)
    await cursor.menu('body.Cursor', 'Set to empty struct')
    await cursor.typeOn('body.Cursor.TopicName', 'orders{Enter}')
    await cursor.expectValues('body.Cursor.', { TopicName: 'orders' })
    await cursor.menu('body.Cursor', 'Set to null')
    await cursor.expectValues('body.Cursor.', { TopicName: undefined })
  })

  test('operations are switched on by name', async () => {
    const frame = await openExample('Metadata', 12, 'response')
    const path = 'body.Topics[0].TopicAuthorizedOperations'
    await frame.focus(path)
    await frame.user.click(within(frame.row(path)).getByRole('button', { name: 'READ' }))
    await frame.expectValues(path, { '': 8 })
    await frame.user.click(within(frame.row(path)).getByRole('button', { name: 'WRITE' }))
    await frame.expectValues(path, { '': 24 })
  })

  test('the response keeps the correlation id of the request, in one undo step, until they differ', async () => {
    const frame = await openExample('Produce', 9)
    const responseId = (): number => parseInt(hex('response').slice(8, 16), 16)
    await showTab(frame.user, 'Both')
    await frame.unfold('header')
    await frame.type('header.correlationId', '42')
    await waitFor(() => expect(responseId()).toBe(42))
    await frame.user.keyboard('{Control>}z{/Control}')
    await frame.expectValues('header.', { correlationId: 7 })
    expect(responseId()).toBe(7)
    const other = await openExample('Produce', 9, 'response')
    await other.unfold('header')
    await other.type('header.correlationId', '8')
    await showTab(frame.user, 'Both')
    await frame.unfold('header')
    await frame.type('header.correlationId', '81')
    await frame.expectValues('header.', { correlationId: 81 })
    expect(responseId()).toBe(8)
  })
})

describe('versions', () => {
  test('an edited Fetch comes back whole, and its topics get an id each', async () => {
    const frame = await openExample('Fetch', 12)
    await frame.menu('body.Topics[0]', 'Duplicate')
    await frame.type('body.Topics[1].Topic', 'payments')
    await frame.type('body.RackId', 'east')
    await frame.expectValues('body.', { RackId: 'east' })
    const edited = hex('request')
    for (const version of [4, 17]) await frame.stepTo(version)
    const layout = frame.layout()
    expect(new Set([0, 1].map((i) => layout.value(layout.row(`body.Topics[${i}].TopicId`)))).size).toBe(2)
    await frame.stepTo(12)
    await expectHex('request', edited)
  })

  test('a partition gets its own epoch back after another was removed', async () => {
    const partitions = 'body.Topics[0].Partitions'
    const fetch = await openExample('Fetch', 11)
    await fetch.type(`${partitions}[0].CurrentLeaderEpoch`, '111')
    await fetch.menu(`${partitions}[0]`, 'Duplicate')
    await fetch.type(`${partitions}[1].CurrentLeaderEpoch`, '222')
    await fetch.stepTo(8)
    await fetch.menu(`${partitions}[0]`, 'Remove')
    await fetch.type(`${partitions}[0].FetchOffset`, '42')
    await fetch.stepTo(13)
    await fetch.stepTo(11)
    await fetch.expectValues(partitions, { '[0].CurrentLeaderEpoch': 222, '[0].FetchOffset': 42n, '[1]': undefined })
  })

  test('a new protocol has a subscription, which follows its version', async () => {
    const frame = await openExample('JoinGroup', 9)
    const metadata = 'body.Protocols[2].Metadata'
    await frame.menu('body.Protocols', 'Add protocol')
    await frame.typeOn('body.Protocols[2].Name', 'roundrobin{Tab}')
    const versions = within(frame.row(`${metadata}.version`)).getByRole('combobox')
    await frame.user.selectOptions(versions, '3 · adds RackId')
    await frame.type(`${metadata}.RackId`, 'east')
    await frame.expectValues(`${metadata}.`, { version: 3, GenerationId: -1, RackId: 'east' })
    await frame.type(`${metadata}.version`, '2')
    await screen.findByText(/^The new content cannot carry RackId\./)
    await frame.expectValues(`${metadata}.`, { version: 2, RackId: undefined })
    await frame.user.keyboard('{Control>}z{/Control}')
    await frame.expectValues(`${metadata}.`, { version: 3, RackId: 'east' })
  })

  test('a wrong version and a repeated key stay as they are typed', async () => {
    giveGridsSize()
    const frame = await openExample('JoinGroup', 9)
    await frame.type('body.Protocols[1].Name', 'range')
    await frame.expectValues('body.Protocols', { '[0].Name': 'range', '[1].Name': 'range' })
    const expected = Buffer.from(hex('request'), 'hex')
    const layout = frame.layout()
    expected.writeInt16BE(3, layout.start(layout.row('body.Protocols[0].Metadata.version')))
    await frame.user.click(find('.row-name', frame.row('body.Protocols[0].Metadata.version')))
    act(() => grid('request').focus())
    await frame.user.keyboard('0003')
    await expectHex('request', expected.toString('hex'))
  })

  test('the request in an Envelope gets another version and API', async () => {
    const frame = await openExample('Envelope', 0)
    await frame.type('body.RequestData.header.apiVersion', '4')
    await frame.expectValues('body.RequestData.', { 'header.apiVersion': 4, 'body.Topics[0].Name': 'payments' })
    await frame.type('body.RequestData.header.apiKey', 'DeleteTopics')
    await frame.expectValues('body.RequestData.', { 'header.apiKey': 20, 'body.TopicNames[0]': undefined })
    await frame.user.click(within(frame.row('body.RequestData.body.TopicNames')).getByRole('button', { name: /^Add/ }))
    await frame.type('body.RequestData.body.TopicNames[0]', 'old')
    await frame.expectValues('body.RequestData.', { 'header.apiKey': 20, 'body.TopicNames[0]': 'old' })
  })
})

describe('nested values', () => {
  test('another assignment in SyncGroup', async () => {
    const frame = await openExample('SyncGroup', 5)
    const topics = 'body.Assignments[2].Assignment.AssignedPartitions'
    await frame.menu('body.Assignments', 'Add assignment')
    await frame.typeOn('body.Assignments[2].MemberId', 'shop-3{Enter}')
    await frame.menu(topics, 'Add assigned partition')
    await frame.typeOn(`${topics}[0].Topic`, 'returns{Enter}')
    await frame.expectValues('body.Assignments[2].', { MemberId: 'shop-3' })
    await frame.expectValues(topics, { '[0].Topic': 'returns' })
  })

  test('sticky user data', async () => {
    const frame = await openExample('JoinGroup', 9)
    const data = 'body.Protocols[0].Metadata.UserData'
    await frame.type('body.Protocols[0].Name', 'sticky')
    await frame.menu(data, 'Fill with', 'StickyAssignorUserData v1')
    await frame.typeOn(`${data}.generation`, '5{Enter}')
    await frame.expectValues(`${data}.`, { generation: 5 })
  })

  test('the JoinGroup of a Connect worker', async () => {
    const frame = await openExample('JoinGroup', 9)
    await frame.menu('body.Protocols[1]', 'Remove')
    await frame.type('body.ProtocolType', 'connect')
    await frame.menu('body.Protocols[0].Metadata', 'Fill with', 'ConnectWorkerMetadata')
    await frame.type('body.Protocols[0].Metadata.Url', 'http://worker:8083/')
    await frame.expectValues('body.Protocols[0].Metadata.', { Url: 'http://worker:8083/' })
  })

  test('a SCRAM message from the menu', async () => {
    const frame = await openExample('SaslAuthenticate', 2)
    await frame.menu('body.AuthBytes', 'Fill with', 'SCRAM client-first')
    await frame.type('body.AuthBytes.username', 'carol')
    await frame.type('body.AuthBytes.nonce', 'abc')
    await frame.expectValues('body.', { AuthBytes: 'n,,n=carol,r=abc' })
  })

  test('a committed offset in __consumer_offsets', async () => {
    const frame = await openExample('Fetch', 12, 'response')
    const record = `${FETCHED}.Records.batch[0].records[0]`
    await frame.menu(`${FETCHED}.Records`, 'Set to null')
    await frame.type('body.Responses[0].Topic', '__consumer_offsets')
    await frame.menu(`${FETCHED}.Records`, 'Add batch')
    await frame.menu(record, 'Fill with', 'OffsetCommitKey and its value')
    await frame.focus(`${record}.key.group`)
    await frame.typeOn(`${record}.key.group`, 'shop{Tab}orders{Tab}2{Tab}3{Tab}41{Enter}')
    await frame.expectValues(`${record}.`, {
      'key.group': 'shop',
      'key.topic': 'orders',
      'key.partition': 2,
      'value.version': 3,
      'value.offset': 41n,
    })
  })
})
