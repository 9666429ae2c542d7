import { describe, expect, it } from 'vitest'
import { ConversationNotes, encodeFrame, FrameList, matchesFilter, parseFilter, type Exchange } from '../../index.ts'
import { Scene } from '../../testdata/scene.ts'
import { completeFilter, decodeFrame, filterForRow, narrowFilter, timeRangeOf, withTimeRange } from '../../index.ts'

const ID = 'AAAAAAAAAAAAAAAAAAAABw'

const metadata = encodeFrame({
  ...{ side: 'response', apiKey: 3, version: 12, header: { correlationId: 1 } },
  body: { topics: [{ name: 'orders', topicId: ID, partitions: [] }] },
})
const fetchRequest = encodeFrame({
  ...{ side: 'request', apiKey: 1, version: 13, header: { correlationId: 7, clientId: 'shop-1' } },
  body: { topics: [{ topicId: ID, partitions: [{ partition: 0 }] }] },
})
const fetchResponse = encodeFrame({
  ...{ side: 'response', apiKey: 1, version: 13, header: { correlationId: 7 } },
  body: { responses: [{ topicId: ID, partitions: [{ partitionIndex: 0, errorCode: 6 }] }] },
})

/** What the notes say of frames in a list. */
function notesOf(frames: readonly { bytes: Uint8Array; isResponse?: boolean; apiKey: number; version: number }[]) {
  const list = new FrameList()
  const { index: connection } = list.connect()
  const notes = new ConversationNotes(list)
  const facts = frames.map(({ bytes, isResponse = false, apiKey, version }) => {
    const common = { connection, isComplete: true, correlationId: 7, place: 0, mark: 0, time: 0 }
    return notes.take(list.add({ ...common, isResponse, apiKey, version, size: bytes.length }), bytes)
  })
  return facts
}

const FETCH = { bytes: fetchRequest, apiKey: 1, version: 13 }
const METADATA = { bytes: metadata, isResponse: true, apiKey: 3, version: 12 }

describe('the facts of a frame', () => {
  it('have the id of a topic until an earlier frame has named it', () => {
    expect(notesOf([FETCH])[0]).toMatchObject({ clientId: 'shop-1', topics: [ID] })
    const response = { ...FETCH, bytes: fetchResponse, isResponse: true }
    const [named, , failed] = notesOf([METADATA, FETCH, response])
    expect(named!.topics).toEqual(['orders'])
    expect(failed).toMatchObject({ topics: ['orders'], errors: [{ code: 6, name: 'NOT_LEADER_OR_FOLLOWER' }] })
  })

  it('say that a Produce request with acks=0 has no response', () => {
    for (const acks of [0, 1, -1]) {
      const bytes = encodeFrame({ side: 'request', apiKey: 0, version: 9, body: { acks, topicData: [] } })
      expect(notesOf([{ bytes, apiKey: 0, version: 9 }])[0]!.isOneWay).toBe(acks === 0)
    }
  })
})

/** A Fetch exchange that took 150 ms and failed. */
function exchange(): Exchange {
  const list = new FrameList()
  list.start = 1
  const { index: connection } = list.connect()
  const common = { connection, isComplete: true, apiKey: 1, version: 13, correlationId: 7, place: 0, mark: 0 }
  const request = list.add({ ...common, isResponse: false, time: 1000, size: fetchRequest.length })
  const response = list.add({ ...common, isResponse: true, time: 151_000, size: 20_000 })
  list.pair(request, response)
  const facts = notesOf([METADATA, FETCH, { ...FETCH, bytes: fetchResponse, isResponse: true }]).slice(1)
  return {
    ...{ list, request, response, bytes: () => [fetchRequest, fetchResponse], facts: () => facts },
    notes: () => [{ kind: 'retry', text: 'Sent again after NOT_LEADER_OR_FOLLOWER' }],
  }
}

describe('a filter', () => {
  it.each([
    '',
    'fetch',
    'Metadata Fetch',
    'v13',
    '-v12',
    'error',
    'error:6',
    'error:not_leader',
    'NOT_LEADER',
    '>100ms <1s',
    'waiting -slow',
    'retry -leader',
    '>0.1s',
    '>=10kB',
    '>=150ms <=150ms',
    'topic:',
    '>',
    'Fet',
    '6',
    'topic:ord client:shop connection:0 id:7',
    'ORDERS',
    '"shop-1"',
    '-unanswered -incomplete -Produce',
    'Fetch error >100ms topic:orders "shop"',
    '-"kettle"',
    ...[
      'api:Fetch api:Metadata',
      'api:1',
      'api:fet',
      'api=Fetch',
      'latency>100ms',
      'latency <= 150ms',
      'size>10kB',
      'time=1ms',
    ],
    ...['Produce || Fetch', 'Produce v3||error', '(Produce || error) && v13', '-(Produce || v1)', 'Fetch ||', 'Acks='],
    ...[
      'MaxWaitMs=0',
      'max_wait_ms<500',
      'ErrorCode == 6',
      'ErrorCode=NOT_LEADER_OR_FOLLOWER',
      'Partitions.ErrorCode!=0',
    ],
    ...[
      'ClientId="shop-1"',
      'request_api_key=1',
      `TopicId=${ID}`,
      'Topics=1',
      '-Acks=0',
      'client=shop-1 topic=orders',
      'is:failed',
    ],
    // It is in "orders".
    'Fetch or Produce',
  ])('lets an exchange through that matches %j', (text) => {
    const filter = parseFilter(text)
    expect(filter.problem).toBeUndefined()
    expect(matchesFilter(filter, exchange())).toBe(true)
  })

  it.each([
    'Metadata',
    '-Fetch',
    'v1',
    '-error',
    'error:35',
    'unanswered',
    'incomplete',
    'slow',
    'records',
    'throttled',
    'transaction',
    '<100ms',
    '>1MB',
    'topic:carts',
    'group:shop',
    'kettle',
    '"kettle"',
    'Fetch error kettle',
    ...[
      'Produce || Metadata',
      '(Fetch || Produce) v1',
      '-(Fetch || v1)',
      'api:Produce',
      '-api:Fetch',
      'latency>1s',
      'time>1s',
    ],
    ...['Acks=0', 'Acks!=0', 'MaxWaitMs>500', 'body.ErrorCode=6', 'client=shop', 'ClientId=null', 'is:no-response'],
    ...['Produce or error', 'records >1B', '"a || b"'],
  ])('leaves out an exchange that does not match %j', (text) => {
    const filter = parseFilter(text)
    expect(filter.problem).toBeUndefined()
    expect(matchesFilter(filter, exchange())).toBe(false)
  })

  it('checks first what the list knows', () => {
    expect(parseFilter('"a" topic:b >1ms Fetch').terms.map(({ needs }) => needs)).toEqual([
      'list',
      'list',
      'facts',
      'bytes',
    ])
  })

  it.each([
    ['colour:red', 'no filter "colour:"'],
    ['>100', 'needs a unit'],
    ['latency>100', 'needs a unit'],
    ['Acks>all', 'needs a number'],
    ['api:Fetsh', 'no API'],
    ['(Fetch', 'parenthesis'],
    ['('.repeat(99), 'nested'],
  ])('says what is wrong with %j', (text, message) => {
    expect(parseFilter(text).problem).toContain(message)
  })
})

describe('writing a filter', () => {
  it('has hints for what is valid but probably a mistake', () => {
    expect(parseFilter('Fetch or Produce').hint).toContain('||')
    expect(parseFilter('Ackz=0').hint).toContain('"Ackz"')
  })

  it('finds a frame by the value of each of its fields', () => {
    const layout = decodeFrame(fetchRequest)
    const filters = Array.from({ length: layout.rowCount }, (_, row) => filterForRow(layout, row) ?? []).flat()
    expect(filters).toEqual(expect.arrayContaining(['ClientId=shop-1', 'Partition=0', 'RackId=""']))
    expect(filters.filter((text) => !matchesFilter(parseFilter(text), exchange()))).toEqual([])
  })

  it('narrows all alternatives, and has one time range', () => {
    expect(narrowFilter('Fetch || error', 'v1')).toBe('(Fetch || error) v1')
    const filter = withTimeRange(withTimeRange('a || b', [0, 5]), [1500, 2e6])
    expect(filter).toBe('(a || b) time>=0.001s time<=2s')
    expect(timeRangeOf(filter)).toEqual([1000, 2e6])
  })

  it.each([
    ['error -maxw', 'MaxWaitMs=', 7],
    ['(topic:or', 'topic=orders', 1],
    ['-Client:m', 'client="my app"', 1],
    ['topic!=or', 'topic!=orders', 0],
    ['topi', 'topic:', 0],
    ['is:f', 'is:failed', 0],
    ['client=', 'client="my app"', 0],
    ['lat', 'latency>', 0],
  ])('completes %j', (typed, text, start) => {
    expect(completeFilter(typed, { topic: ['errors', 'orders'], client: ['my app'] })[0]).toMatchObject({ text, start })
  })
})

it.each([
  ['time>=1.546s time<=1.546s', [1545.6, 1546.4]],
  ['time>1.546s', [1546.4, 1546.6]],
  ['time<1.546s', [1545.4, 1545.6]],
  ['time=1.546s', []],
  ['time>=1.5460s', [1546.4, 1546.6]],
  ['time<=1546.000ms', [1545.4, 1545.6]],
])('rounds as the list does only for an inclusive bound with three decimals: %s', (text, expected) => {
  const scene = new Scene()
  const { send } = scene.connect()
  const times = [1545.4, 1545.6, 1546.4, 1546.6]
  for (const time of times) send(time, 'Metadata v9')
  expect(times.filter((_, i) => matchesFilter(parseFilter(text), scene.inspection.exchangeAt(i)))).toEqual(expected)
})
