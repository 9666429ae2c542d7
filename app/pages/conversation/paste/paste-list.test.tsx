/** The list of a paste, and the same paste as a conversation. */
import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { API, encodeFrame, hexEncode } from '../../../../codec/index.ts'
import { largeMetadata } from '../../../../codec/testdata/large-frames.ts'
import { logOf, STRAYS } from '../../../../codec/testdata/paste/long-logs.ts'
import { shownPaste, clickAndLoad, find, findAll, renderApp, textOf } from '../../../testing/render-app.tsx'
import { readInput } from '../../../workers/engine.ts'
import { appendText } from './insert-text.ts'

const REQUEST = '0000000b 0012 0000 00000007 0001 63'
const RESPONSE = '00000010 00000007 0000 00000001 0012 0000 0004'
const TOO_LARGE = '0000000f 0012 0000 00000009 0001 63'
const ERROR = 'org.apache.kafka.common.errors.RecordTooLargeException: too big'

const logProduce = (acks: number, errorCode = 0, name = 't'): string =>
  JSON.stringify({
    requestHeader: { requestApiKey: 0, requestApiVersion: 3, correlationId: 1, clientId: 'c' },
    request: {
      transactionalId: null,
      acks,
      timeoutMs: 1,
      topicData: [{ name: 't', partitionData: [{ index: 0, recordsSizeInBytes: 80 }] }],
    },
    response: {
      responses: [{ name, partitionResponses: [{ index: 0, errorCode, baseOffset: 0, logAppendTimeMs: -1 }] }],
      throttleTimeMs: 0,
    },
  })

const read = (text: string) => readInput(text, undefined, () => undefined)
const expectText = (selector: string, text: string) => waitFor(() => expect(textOf(find(selector))).toContain(text))

async function paste(...lines: string[]) {
  const user = await renderApp('?paste')
  fireEvent.change(find('textarea'), { target: { value: lines.join('\n') } })
  await act(() => shownPaste().settled())
  return user
}

const openConversation = async () => clickAndLoad(await screen.findByRole('button', { name: 'Open as a conversation' }))

it('ranks malformed, broken rule, error, error code, frame, record, routine error and guess in this order', async () => {
  const texts = [
    TOO_LARGE,
    logProduce(5),
    logProduce(1, 0, 'other'),
    ERROR,
    logProduce(1, 10),
    logProduce(1),
    'Offset:1\tpier\thigh',
    'org.apache.kafka.common.errors.RebalanceInProgressException',
    "producer.send('orders', b'hello')",
  ]
  const found = await Promise.all(texts.map(read))
  expect(found.map(({ items }) => Math.min(...items.map(({ rank }) => rank)))).toEqual([0, 1, 1, 2, 3, 4, 5, 6, 7])
})

it.each([
  REQUEST,
  'Sending RequestHeader(apiKey=API_VERSIONS, apiVersion=0, clientId=c, correlationId=7, headerVersion=1): ApiVersionsRequestData()',
])('pairs each attempt at a response with %s', async (request) => {
  const { items } = await read([request, RESPONSE, RESPONSE.replace(/4$/, '3')].join('\n'))
  expect(items.map(({ partner }) => partner)).toEqual([2, 0, 0])
})

it('marks a broken rule as a warning', async () => {
  await paste(logProduce(5), ERROR)
  // A row gets its warning with the worker's diagnosis, after the paste has settled.
  await waitFor(() => expect(findAll('.paste-items strong').map(textOf)).toEqual(['Warning: Acks must be -1, 0 or 1.']))
})

it('labels each error with the client of its own line', async () => {
  await paste(
    '%3|1700000000.123|FAIL|rdkafka#producer-1| [thrd:localhost:9092/1]: Local: Message timed out',
    'kafka.errors.NoBrokersAvailable: NoBrokersAvailable',
  )
  await waitFor(() =>
    expect(findAll('.paste-items [role=option] > small:last-child').map(textOf)).toEqual([
      'librdkafka message',
      'kafka-python message',
    ]),
  )
  expect(textOf(find('.paste-reading'))).toContain('from a text without bytes')
})

it('adds a short paste to a log with a long preamble', async () => {
  await paste('INFO starting up\n'.repeat(1500), REQUEST)
  act(() => void appendText(shownPaste(), RESPONSE))
  await expectText('h1', 'request and response')
})

it.each([40, 200])('adds a response with %i topics to the text, and a frame after it', async (count) => {
  await paste(REQUEST)
  for (const text of [hexEncode(largeMetadata(count)), REQUEST]) {
    act(() => expect(appendText(shownPaste(), text)).toBe(true))
    await act(() => shownPaste().settled())
  }
  expect(shownPaste().state.found?.frames).toHaveLength(3)
  expect(appendText(shownPaste(), 'syntax = "proto3";\nmessage Order { int32 id = 1; }')).toBe(false)
})

const TOPIC_ID = 'oKOmqayvsrW4u77BxMfKzQ'
const METADATA = hexEncode(largeMetadata(2))
const FETCH_BY_ID = hexEncode(
  encodeFrame({
    side: 'request',
    apiKey: API.Fetch,
    version: 13,
    header: { correlationId: 8, clientId: 'c' },
    body: { topics: [{ topicId: TOPIC_ID, partitions: [{ partition: 8 }] }] },
  }),
)

it('gives topic names to the frames before and after the one that has them', async () => {
  const { frames } = await read([FETCH_BY_ID, METADATA, FETCH_BY_ID].join('\n'))
  expect(frames.map(({ topics }) => topics?.names.get(TOPIC_ID))).toEqual(['payments.t0', undefined, 'payments.t0'])
})

it('names a topic id of a shown frame for as long as the text has its name', async () => {
  await paste(FETCH_BY_ID)
  act(() => void appendText(shownPaste(), METADATA))
  await act(() => shownPaste().settled())
  act(() => shownPaste().select(0))
  await expectText('.row-topic', 'payments.t0')
  expect(textOf(find('.paste-items'))).toMatch(/Fetch request v13\s*payments\.t0/)
  act(() => void shownPaste().history.undo())
  await expectText('h1', 'Fetch request')
  expect(findAll('.row-topic')).toEqual([])
})

it.each([
  ['a broker', logProduce(1), 'The log omits these records'],
  [
    'a client',
    'Sending PRODUCE request with header RequestHeader(apiKey=PRODUCE, apiVersion=9, clientId=c, correlationId=1, headerVersion=2) and timeout 30000 to node 1: {acks=-1,timeout=30000,partitionSizes=[t-0=108]}',
    'omits 108 bytes',
  ],
])('judges no records that the log of %s omits, on either page', async (_, line, note) => {
  const user = await paste(line, REQUEST)
  await expectText('.verdict', 'Well-formed')
  await openConversation()
  await screen.findByRole('tab', { name: /Exchanges/ })
  await user.keyboard('j')
  await expectText('.conversation-exchange', note)
  await expectText('.verdict', 'Well-formed')
})

it.each([
  [0, 'No findings', 'true'],
  [10, '1 finding', 'false'],
])('opens the first error only without findings: error code %i', async (code, findings, isOpen) => {
  await paste(logProduce(1, code), ERROR, 'org.apache.kafka.common.errors.InvalidTopicException')
  await openConversation()
  await expectText('main', findings)
  await waitFor(() =>
    expect(findAll('.error-list header > button').map((one) => one.getAttribute('aria-expanded'))).toEqual([
      isOpen,
      'false',
    ]),
  )
})

it.each([
  [TOO_LARGE, '1 frame has a size that is too large'],
  ['0000000f 0012 0000 00000009 0005 63', '1 frame is truncated'],
])('says what is wrong with the size of %s', async (frame, note) => {
  await paste(REQUEST, RESPONSE, frame)
  await openConversation()
  await expectText('main', note)
})

it('says that a long log has strays, and keeps a secret of its values masked', async () => {
  const value = (i: number) => i % 20_000 === 7 && `got b'{"id": ${i}, "password": "made-up-77"}'`
  await paste(...logOf(36_000, (i) => value(i) || (i % 12_000 === 50 && STRAYS['a token']!(i))))
  await expectText('#paste-found', 'strays in 3 lines, first in line 51.')
  await expectText('.paste-side', '20007')
  expect(textOf(find('.paste-side')) + textOf(find('[role=tree], [role=treegrid]'))).not.toContain('made-up-77')
})

it('says that the link to a pasted conversation lacks its frames', async () => {
  await paste(REQUEST, '', RESPONSE, '', TOO_LARGE)
  await openConversation()
  await clickAndLoad(await screen.findByLabelText('Share'))
  await expectText('.share-what', 'It does not contain the frames')
})
