import { expect, it } from 'vitest'
import {
  ConversationWriter,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  FrameList,
  KafkaStream,
  markdownTable,
  parseFilter,
} from '../../index.ts'
import type { WriterOptions } from './writer-options.ts'

const records = await encodeRecords([
  { records: [0, 1].map((offsetDelta) => ({ offsetDelta, key: null, value: new Uint8Array(50) })) },
])
const produce = { apiKey: 0, version: 7, header: { correlationId: 1 } }
const REQUEST = encodeFrame({
  ...produce,
  side: 'request',
  body: { acks: 1, topicData: [{ name: 'a&lt;$', partitionData: [{ records }] }] },
})
const RESPONSE = encodeFrame({ ...produce, side: 'response', body: {} })

/** One exchange, whose request lacks its last bytes. */
function writeExchange(options: WriterOptions, missing = 0) {
  const list = new FrameList()
  list.hasTimes = true
  const writer = new ConversationWriter(list, options)
  const connection = list.connect(['192.0.2.1:40000', '192.0.2.2:9092'])
  const stream = new KafkaStream(list, connection, writer.take)
  const origin = { time: 0, place: 0, mark: 0 }
  stream.begin(0)
  stream.push(0, REQUEST, 0, REQUEST.length - missing, origin)
  stream.miss(0, missing, 0)
  stream.push(1, RESPONSE, 0, RESPONSE.length, origin)
  const text = (): string => Buffer.from(writer.output()).toString()
  const reset = (): void => {
    stream.end(5e5, { peer: 1, reset: true, time: 5e5 })
    writer.close(connection)
  }
  return {
    writer,
    list,
    text,
    reset,
    lines: () => (text().match(/.+/g) ?? []).map((line) => JSON.parse(line) as unknown),
  }
}

it('holds the newest line of a connection for its close', () => {
  const { lines, reset } = writeExchange({ format: 'jsonl' })
  expect(lines()).toMatchObject([{ dir: 'request', client: '192.0.2.1:40000', broker: '192.0.2.2:9092' }])
  reset()
  expect(lines()).toMatchObject([{ request: 0, closed: { by: 'broker', reset: true, t: 0.5 } }])
})

it('counts a close that comes after its line was released', () => {
  const { writer, lines, reset } = writeExchange({ format: 'jsonl' })
  writer.release()
  expect(lines()).toHaveLength(2)
  reset()
  expect([lines(), writer.lateCloses]).toEqual([[], 1])
})

it.each([
  [true, 1],
  [false, 0],
])('counts an omitted exchange that no line can mark (released: %s)', (isReleased, count) => {
  const { writer, list } = writeExchange({ format: 'jsonl', holdsLastLine: true })
  if (isReleased) writer.release()
  writer.omit({ list, request: 0, response: 1, facts: () => [] })
  writer.end()
  expect(writer.unmarkedExchanges).toBe(count)
})

it('pairs the response to a truncated request', () => {
  const { writer, lines } = writeExchange({ format: 'jsonl' }, 20)
  writer.end()
  expect(lines()).toMatchObject([{ n: null }, { n: 0, apiName: 'Produce', version: 7, request: null }])
})

it.each([
  [20, '0 records (+2 or more truncated)'],
  [records.length - 30, '0 records (+1 or more truncated)'],
])('counts the records of a batch that lacks %i bytes', (missing, count) => {
  expect(writeExchange({ filter: parseFilter('records') }, missing).text()).toContain(count)
  expect(writeExchange({ filter: parseFilter('-records'), format: 'raw' }, missing).text()).toBe('')
})

it('escapes entities and maths in Markdown', () => {
  expect([...markdownTable(decodeFrame(REQUEST))].join('\n')).toContain('"a\\&lt;\\$"')
})
