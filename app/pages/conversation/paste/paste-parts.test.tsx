/** What the decode page says about each kind of input: other protocols, guesses, logs, records and unknown bytes. */
import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../../../codec/index.ts'
import { click, clickButton, waitForElement } from '../../../testing/controls.ts'
import {
  DIAGNOSIS,
  findList,
  gridOf,
  ITEMS,
  openChange,
  openDecode,
  paste,
  STATUS,
  VERDICT,
} from '../../../testing/decode-page.ts'
import { expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { clickAndLoad, findAll, inspector, more, row, textOf } from '../../../testing/render-app.tsx'

const RECORD = '34 00 f0e7f7dd5b 06 0e 746573744b6579 12 7465737456616c7565 00'

it('names what is not Kafka, and claims nothing of it', async () => {
  await paste('47 45 54 20 2f 20 48 54 54 50 2f 31 2e 31 0d 0a 48 6f 73 74 3a 20 78 0d 0a 0d 0a')
  await expectToContain(VERDICT, /not Kafka/i)
  await expectToContain(DIAGNOSIS, 'HTTP request')
  expect(screen.queryByRole('button', { name: /Open in editor/ })).toBeNull()
})

it('calls a response that fits several APIs none of them until one is chosen', async () => {
  const user = await paste('0000000a 00000007 00000000 0000')
  await expectTexts(STATUS, /^Well-formed\. Decoding it as .+ is a guess/)
  await user.click(await screen.findByText('Other ways to decode it'))
  await user.click((await screen.findAllByRole('button', { name: /^Decode as / }))[0]!)
  await expectTexts(STATUS, 'Well-formed')
})

it('says that a request is newer than the catalog, and reads its header', async () => {
  const header = '0003 000f 00000009 0003 617070 01 00 10 12345678123456781234567812345678'
  const user = await paste(`0000003c ${header} 02 ${'00'.repeat(16)} 07 6f7264657273 00 01 00 00`)
  await more(user, 'Expand all')
  await expectToContain('[role=tree]', 'EjRWeBI0VngSNFZ4EjRWeA')
  await expectToContain(inspector, /version 15 is newer than this catalog, .* as of \d{4}-\d\d-\d\d/)
})

it('names a field that a log leaves out at the row that lacks it', async () => {
  await paste(
    "kafka.protocol.parser:Sending request 2 HeartbeatRequest(version=3, group_id='g', generation_id=4, member_id='m', group_instance_id=None)",
  )
  await expectToContain('[role=tree] [data-path="header"]', 'client_id is missing')
})

it('makes frames of a request log, and says where an empty batch replaces what it leaves out', async () => {
  const path = 'body.TopicData[0].PartitionData[0].Records'
  const user = await paste(
    '[2026-02-03] DEBUG Completed request:{"requestHeader":{"requestApiKey":0,"requestApiVersion":9,"correlationId":7,"clientId":"app"},"request":{"transactionalId":null,"acks":-1,"timeoutMs":30000,"topicData":[{"name":"orders","partitionData":[{"index":0,"recordsSizeInBytes":78}]}]},"response":{"responses":[],"throttleTimeMs":0}}',
  )
  await expectToContain('#paste-found', 'an empty batch of 61 bytes')
  await clickButton(user, path)
  await waitFor(() => expect(row('request', path).getAttribute('aria-selected')).toBe('true'))
})

it('opens a compressed batch of a record set in its tree', async () => {
  // Two records, compressed with gzip.
  const user = await paste(
    'AAAAAAAAAAAAAABbAAAAAAKYthKHAAEAAAABAAABkeBa+BgAAAGR4Fr4GP//////////////////AAAAAh+LCAAAAAAAAgOTYmBgYMrmSa9SyM9LZZACciC8kvJ8BgCGmtsfHAAAAA==',
  )
  await waitForElement('[role=tree] [data-path="records.batch[0].records[0].value"]')
  await more(user, 'Expand all')
  await waitForElement('[role=tree] [data-path="records.batch[0].records[1].value"]')
})

it('masks a password in pasted bytes until it is asked for', async () => {
  const user = await paste('0000001d 0024 0001 00000002 0003 636c69 0000000c 00 75736572 00 736563726574')
  const password = '[data-path="body.AuthBytes.password"]'
  await expectToContain(password, '••••••••')
  const box = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Bytes in any form' })
  expect(box.value).toMatch(/ 75736572 00 \*{12}$/)
  expect(document.body.innerHTML).not.toContain('736563')
  await clickButton(user, 'Show secrets')
  expect(box.value).toMatch(/ 00 736563726574$/)
  await expectToContain(password, 'secret')
  await clickButton(user, 'Hide secrets')
  await expectToContain(password, '••••••••')
})

it('gives no name to bytes that fit nothing', async () => {
  await paste('9092 000000f1 0000 0009 00000007 0006 73686f702d31 00 00 ffff 00007530')
  await expectTexts(STATUS, /^Not recognised\./)
  await expectTexts('h1', 'Not recognised')
})

it.each([
  ['too large', '1092'],
  ['negative', '9092'],
])('says that no frame starts at a packet whose size is %s, and gives it no name', async (_, start) => {
  const packet = [
    '0x0000:  4500 0046 0001 4000 4006 0000 7f00 0001',
    '0x0010:  7f00 0001 c350 2384 0000 0001 0000 0001',
    `0x0020:  5018 0200 0000 0000 ${start} 0000 00f1 0000`,
    '0x0030:  0009 0000 0007 0006 7368 6f70 2d31 0000',
    '0x0040:  ffff 0000 7530',
  ]
  await paste(packet.join('\n'))
  await expectTexts(STATUS, /^No frame starts here\./)
  await expectTexts('h1', 'Not recognised')
})

it('has the help for unrecognised bytes in one place, and offers no alternative with errors', async () => {
  const user = await paste(RECORD.slice(0, -3))
  await within(await waitForElement('.api-question')).findByRole('button', { name: 'Decode as key or value' })
  expect(screen.getAllByRole('button', { name: /Decode as key or value/ })).toHaveLength(1)
  expect(textOf(document.body)).not.toMatch(/Other ways to decode it/i)
  await openChange(user)
  const format = await findList('Decode as')
  expect(textOf(document.body)).not.toMatch(/has errors/i)
  await user.selectOptions(format, 'Record')
  await expectToContain(DIAGNOSIS, '27 bytes')
})

it('says what it understood of a text without bytes', async () => {
  await paste(
    'org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1213486160 larger than 104857600)',
  )
  await expectTexts(
    () => findAll('p').filter((one) => textOf(one).includes('is not a size')),
    /1213486160 is not a size.*HTTP/,
  )
})

it('explains errors beside a list of versions on request', async () => {
  const user = await paste('Produce(0): 0 to 9,\nFetch(1): 0 to 12\nkafka: UNSUPPORTED_VERSION')
  await expectTexts('h1', '1 frame and 1 error message')
  await clickAndLoad(findAll(ITEMS).at(-1)!)
  await expectToContain('.error-answer', 'UNSUPPORTED_VERSION')
  expect(screen.queryAllByRole('alert')).toEqual([])
  await click(user, ITEMS)
  await waitForElement(gridOf('ApiVersions v0 response'))
})

it('does not mark a routine error like another in a list', async () => {
  const pair = [
    '0000001c000300090000000100046d696e650002076f72646572730001000000',
    '0000003900000001000000000002000000010a6c6f63616c686f7374000023840000000000000102001d076f7264657273000180000000008000000000',
  ]
  const message = { apiKey: 8, version: 8, header: { correlationId: 7 } } as const
  const topics = (errorCodes: number[]) => [
    { name: 'clicks', partitions: errorCodes.map((errorCode, partitionIndex) => ({ partitionIndex, errorCode })) },
  ]
  const request = {
    groupId: 'g',
    topics: [{ name: 'clicks', partitions: [{ partitionIndex: 0 }, { partitionIndex: 1 }] }],
  }
  const frames = [
    encodeFrame({ ...message, side: 'request', body: request }),
    encodeFrame({ ...message, side: 'response', body: { topics: topics([27, 12]) } }),
  ]
  await paste([...pair, ...frames.map((frame) => hexEncode(frame))].join('\n'))
  await waitForElement(`${VERDICT}[aria-busy=false]`)
  await expectTexts('.paste-items code[data-routine]', 'REBALANCE_IN_PROGRESS')
  await expectTexts(() => findAll('.paste-items code:not([data-routine])').slice(-1), 'OFFSET_METADATA_TOO_LARGE')
})

it.each([
  ['0000000f000300010000000700016300000000', 'The count comes first: 00 00 00 00 is 0, so no element follows.'],
  ['0000000f0003000100000007000163ffffffff', 'The count comes first: ff ff ff ff means null, so no element follows.'],
  [
    '0000001c000300090000000100046d696e650002076f72646572730001000000',
    'The count is stored plus one, as a varint: 02 is 2, so 1 element follows.',
  ],
])('explains the count of topics in %s', async (frame, sentence) => {
  await openDecode(`?paste&at=body.Topics#hex=${frame}`)
  await expectToContain('.inspector-brief .node-steps', sentence)
})
