/** Logs of Java clients and brokers have times, latencies and connections, and claim nothing that their lines do not show. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { FrameList } from '../../conversation/frame-list.ts'
import { readTextFrames } from '../../sources/text/text.ts'

const readLog = (name: string): string =>
  gunzipSync(readFileSync(new URL(`../../testdata/logs/${name}.log.gz`, import.meta.url))).toString()

async function read(text: string, sectionLength?: number, list = new FrameList()): Promise<FrameList> {
  async function* chunks() {
    yield await Promise.resolve(Buffer.from(text))
  }
  await readTextFrames({ name: '', chunks: chunks() }, list, {}, sectionLength)
  return list
}

const indexes = (list: FrameList): number[] => Array.from({ length: list.length }, (_, i) => i)
const millis = (list: FrameList): number[] => indexes(list).map((i) => list.time(i) / 1000)
const latencies = (list: FrameList): number[] =>
  indexes(list)
    .filter((i) => list.isResponse(i))
    .map((i) => (list.time(i) - list.time(list.partner(i))) / 1000)
const ends = (list: FrameList): string[] =>
  list.connections.map(({ names, closed, failure }) => `${names[1]} ${failure ?? closed?.by ?? 'open'}`)

const header = (id: number) => `RequestHeader(apiKey=HEARTBEAT, apiVersion=0, clientId=a, correlationId=${id})`
const REQUEST = "HeartbeatRequestData(groupId='g', generationId=1, memberId='m', groupInstanceId=null)"
const sent = (id: number, node: number | string = 1) =>
  `Sending HEARTBEAT request with header ${header(id)} and timeout 30000 to node ${node}: ${REQUEST}`
const received = (id: number, node: number | string = 1) =>
  `Received HEARTBEAT response from node ${node} for request with header ${header(id)}: HeartbeatResponseData(throttleTimeMs=0, errorCode=0)`
const attempt = (node: number | string = 1) =>
  `Initiating connection to node kafka-1:9092 (id: ${node} rack: null) using address kafka-1/10.0.0.1`
const FAILED = 'Connection to node 1 (kafka-1/10.0.0.1:9092) could not be established. Broker may not be available.'
const DISCONNECTED = 'Node 1 disconnected.'

const NOON = Date.UTC(2026, 2, 2, 12)
type Layout = (time: string, message: string) => string
const LOG4J: Layout = (time, message) => `[${time.slice(0, -1).replace('T', ' ').replace('.', ',')}] DEBUG ${message}`
const toLog = (lines: [number, string, string?][], layout = LOG4J, start = NOON): string =>
  lines
    .map(([ms, text, client = 'a']) =>
      layout(new Date(start + ms).toISOString(), `[Consumer clientId=${client}, groupId=g] ${text}`),
    )
    .join('\n')

describe('a Java client', () => {
  const EXCHANGE: [number, string][] = [
    [1, attempt()],
    [11, sent(1)],
    [261, received(1)],
    [900, DISCONNECTED],
  ]

  it.each<[string, Layout]>([
    ['Kafka', LOG4J],
    ['Logback', (time, message) => `${time.slice(11, -1)} [main] DEBUG o.a.k.clients.NetworkClient - ${message}`],
    ['journald', (time, message) => `Mar  2 ${time.slice(11, 19)} host java[7]: ${LOG4J(time, message)}`],
    ['Compose', (time, message) => `app-1  | ${LOG4J(time, message)}`],
    ['its own', (time, message) => `<7>shop|${time}|debug|${message}`],
    ['Logstash', (time, message) => JSON.stringify({ '@timestamp': time, message })],
    ['Docker', (time, log) => JSON.stringify({ log, stream: 'stdout', time })],
  ])('has times and a connection in the layout of %s', async (_, layout) => {
    const list = await read(toLog(EXCHANGE, layout))
    expect(millis(list)).toEqual([10, 260])
    expect(list.connections).toMatchObject([{ names: ['', 'kafka-1:9092'], closed: { by: 'broker', time: 899_000 } }])
  })

  it('goes on past midnight without dates', async () => {
    const log = toLog(EXCHANGE, (time, message) => `${time.slice(11, -1)} DEBUG ${message}`, NOON + 12 * 3600e3 - 100)
    expect(latencies(await read(log))).toEqual([250])
  })

  it('has no times where the log has whole seconds', async () => {
    const list = await read(toLog(EXCHANGE, (time, message) => `${time.slice(11, 19)} DEBUG ${message}`))
    expect([list.hasTimes, list.partner(1)]).toEqual([false, 0])
  })

  it('sorts a log whose newest line is first', async () => {
    expect(latencies(await read(toLog(EXCHANGE.toReversed())))).toEqual([250])
  })

  it('keeps clients with the same correlation ids apart', async () => {
    const log = toLog([
      [1, sent(1), 'a'],
      [2, sent(1), 'b'],
      [5, received(1), 'b'],
      [9, received(1), 'a'],
    ])
    expect(latencies(await read(log))).toEqual([3, 8])
  })

  it('counts the times of a second file from the first', async () => {
    const list = await read(toLog(EXCHANGE))
    await read(toLog(EXCHANGE, LOG4J, NOON + 5000), undefined, list)
    expect(millis(list)).toEqual([10, 260, 5010, 5260])
  })

  it.each([
    ['broker', 100, DISCONNECTED],
    ['client', 30_000, 'Disconnecting from node 1 due to request timeout.'],
    ['client', 100, 'Client requested disconnect from node 1'],
    ['client', 100, 'Client requested connection close from node 1'],
    ['client', 540_000, 'Idle connection to node 1 disconnected.'],
    ['open', 540_000, DISCONNECTED],
    ['open', 100, 'Client requested disconnect from node 1, which is already disconnected'],
    ['open', 100, 'Node 12 disconnected.'],
  ])('names who ended a connection: %s after %i ms of "%s"', async (by, ms, line) => {
    const list = await read(toLog([...EXCHANGE.slice(0, 3), [261 + ms, line]]))
    expect(ends(list)).toEqual([`kafka-1:9092 ${by}`])
  })

  it('tells a refusal from an attempt without a response', async () => {
    const log = toLog([
      ...EXCHANGE,
      [1000, attempt()],
      [1002, DISCONNECTED],
      [1002, FAILED],
      [2000, attempt()],
      [12_000, 'Disconnecting from node 1 due to socket connection setup timeout. The timeout value is 10000 ms.'],
    ])
    expect(ends(await read(log))).toEqual(['broker', 'refused', 'unanswered'].map((end) => `kafka-1:9092 ${end}`))
  })

  it.each([2147483646, '+1'])('finds the address of coordinator %s in a later line', async (node) => {
    const log = toLog([
      [1, sent(1, node)],
      [2, received(1, node)],
      [3, attempt(1)],
    ])
    expect(ends(await read(log))).toEqual(['kafka-1:9092 open'])
  })

  it('does not miss a response that the lines must have left out', async () => {
    const log = toLog([
      [1, sent(1, 1)],
      [2, sent(2, 2)],
      [30_002, 'Disconnecting from node 2 due to request timeout.'],
      [40_000, sent(3, 3)],
    ])
    expect([...(await read(log)).loggedAlone]).toEqual([0])
  })

  it.each([undefined, 20_000])(
    'shows a dead broker, in sections of %s characters',
    { tags: 'landing' },
    async (length) => {
      const list = await read(readLog('java-debug'), length)
      expect(ends(list)).toEqual([
        '127.0.0.13:23109 broker',
        '127.0.0.11:23109 open',
        '127.0.0.12:23109 open',
        '127.0.0.13:23109 broker',
        ...Array<string>(5).fill('127.0.0.13:23109 refused'),
      ])
      expect(latencies(list).slice(0, 3)).toEqual([635, 235, 279])
    },
  )
})

describe('a broker', () => {
  const CONNECTION = '10.0.0.1:9092-10.0.0.7:4312'
  const asJson = (id: number, totalTimeMs: number) =>
    JSON.stringify({
      requestHeader: { requestApiKey: 12, requestApiVersion: 0, correlationId: id, clientId: 'a' },
      request: { groupId: 'g', generationId: 1, memberId: 'm' },
      response: { errorCode: 0 },
      connection: `${CONNECTION}${id}-0`,
      totalTimeMs,
    })
  const asText = (id: number, total: number) =>
    `${header(id)} -- {group_id=g,generation_id=1,member_id=m},response:{error_code=0} from connection ${CONNECTION}${id}-0;totalTime:${total},requestQueueTime:0.1`

  it.each([
    ['JSON', asJson],
    ['the text of 2.7', asText],
  ])('lists a slow request where it arrived, from %s', async (_, print) => {
    const lines = [
      `[2026-03-02 12:00:01,000] DEBUG Completed request:${print(1, 2.5)} (kafka.request.logger)`,
      `[2026-03-02 12:00:01,500] DEBUG Completed request:${print(2, 1500)} (kafka.request.logger)`,
    ]
    const list = await read(lines.join('\n'))
    expect(millis(list)).toEqual([0, 997.5, 1000, 1500])
    expect(indexes(list).map((i) => list.partner(i))).toEqual([3, 2, 1, 0])
    expect(list.connections.map(({ names }) => names[0])).toEqual(['10.0.0.7:43122', '10.0.0.7:43121'])
  })

  it('has the latency that it logs for each request', async () => {
    const log = readLog('broker-2-requests').split('\n').slice(0, 200).join('\n')
    const logged = Array.from(log.matchAll(/"totalTimeMs":([\d.]+)/g), ([, ms]) => Number(ms))
    expect(latencies(await read(log, 50_000))).toEqual(logged)
  })
})
