/** Real clients send the largest value that the page "Record size" names, and then one byte more. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  fillProduce,
  type FitQuestion,
  judgeFit,
  listSizeLimits,
  type PlannedRecords,
  SIZE_CLIENTS,
  type SizeClient,
} from '../../codec/index.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendSizes } from '../../scripts/kafka/incidents/sizes/send-sizes.ts'
import { sendFrame } from './send-frame.ts'

/** Nothing here may fail because the machine is slow. */
const TIMEOUT_MS = 900_000
const BROKER = { 'socket.request.max.bytes': 3_000_000 }
const TOPICS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  orders: {},
  'small-segments': { 'max.message.bytes': 2_500_000, 'segment.bytes': 1_500_000 },
  'with-a-name-longer-than-an-id': { 'max.message.bytes': 5_000_000 },
}
const [USUAL, SEGMENTS, LARGE] = Object.keys(TOPICS) as [string, string, string]

const PLAIN: PlannedRecords = { key: 0, value: 0, headers: [], count: 1 }
const HEADERS = [
  { name: 11, value: 55 },
  { name: 64, value: 9000 },
  { name: 1, value: 0 },
]
const SHAPES = [PLAIN, { ...PLAIN, key: 70 }, { ...PLAIN, key: 36, headers: HEADERS }]

/** The limit that decides, the topic, the client's settings, and its error for one byte more. */
type Scene = readonly [limit: string, topic: string, settings: Record<string, number>, error: RegExp]

/** `raised` lifts the client's own limit. */
const listBrokerScenes = (raised: string, batch: RegExp, segment: RegExp, closed: RegExp): Scene[] => [
  ['max.message.bytes', USUAL, { [raised]: 4_000_000 }, batch],
  ['segment.bytes', SEGMENTS, { [raised]: 4_000_000 }, segment],
  ['socket.request.max.bytes', LARGE, { [raised]: 4_000_000 }, closed],
]

const FRANZ_REFUSAL = /MESSAGE_TOO_LARGE.*uncompressed_bytes/
const SCENES: Readonly<Record<SizeClient['id'], readonly Scene[]>> = {
  java: [
    ['max.request.size', USUAL, {}, /RecordTooLargeException: The message is 1048577 bytes.*max\.request\.size/],
    ['buffer.memory', USUAL, { 'buffer.memory': 500_000 }, /RecordTooLargeException.*buffer\.memory/],
    ...listBrokerScenes('max.request.size', /RecordTooLarge.*server/, /RecordBatchTooLarge/, /NetworkException/),
  ],
  librdkafka: [
    ['message.max.bytes', USUAL, {}, /^not sent.*MSG_SIZE_TOO_LARGE.*Broker:/],
    ...listBrokerScenes('message.max.bytes', /^sent.*MSG_SIZE_TOO_LARGE/, /RECORD_LIST_TOO_LARGE/, /_TRANSPORT/),
  ],
  sarama: [
    ['max.message.bytes', USUAL, {}, /kafka server: Message was too large/],
    ['Producer.MaxMessageBytes', LARGE, {}, /ConfigurationError.*MaxMessageBytes/],
    ['MaxRequestSize', USUAL, { MaxRequestSize: 500_000 }, /PacketEncodingError/],
    ...listBrokerScenes('Producer.MaxMessageBytes', /was too large/, /segment size/, /EOF|reset|broken pipe/),
  ],
  'franz-go': [
    ['ProducerBatchMaxBytes', USUAL, {}, FRANZ_REFUSAL],
    ['BrokerMaxWriteBytes', USUAL, { BrokerMaxWriteBytes: 1_000_012 }, FRANZ_REFUSAL],
    ['BrokerMaxWriteBytes', LARGE, { BrokerMaxWriteBytes: 1_000_012 }, FRANZ_REFUSAL],
    ...listBrokerScenes(
      'ProducerBatchMaxBytes',
      /MESSAGE_TOO_LARGE/,
      /RECORD_LIST_TOO_LARGE/,
      /retried too many times/,
    ),
  ],
}

let kafka: Kafka
beforeAll(async () => {
  kafka = await startKafka({ settings: BROKER })
  const topics = Object.entries(TOPICS).map(([name, settings]) => {
    const configs = Object.entries(settings).map(([name, value]) => ({ name, value: String(value) }))
    return { name, numPartitions: 1, replicationFactor: 1, configs }
  })
  const body = { topics, timeoutMs: TIMEOUT_MS }
  await sendFrame(kafka.addresses[0]!, encodeFrame({ side: 'request', apiKey: 19, version: 5, body }), 'CreateTopics')
  // The clients do not retry, so each partition must have its leader.
  for (const topic of Object.keys(TOPICS)) while ((await produce(PLAIN, topic)) !== 0) await sleep(100)
}, TIMEOUT_MS)
afterAll(() => kafka.stop(), TIMEOUT_MS)

/** Sends the request that the page opens in the editor, and returns its error code. */
async function produce(records: PlannedRecords, topic: string): Promise<unknown> {
  const frame = fillProduce(records, { version: 9, clientId: '', topic }, Date.now())
  const response = await sendFrame(kafka.addresses[0]!, frame, 'Produce')
  const layout = decodeFrame(response, { side: 'response', apiKey: 0, version: 9 })
  return layout.value(layout.row('body.Responses[0].PartitionResponses[0].ErrorCode'))
}

/** The trial with the largest value that fits, and the limit that decides it. */
function findLargest(client: SizeClient, records: PlannedRecords, topic: string, settings: Scene[2]) {
  const question = { client, records, request: { version: client.version, clientId: client.clientId, topic } }
  const { limit, maxValue } = judgeFit({ ...question, settings: { ...BROKER, ...TOPICS[topic], ...settings } }).tightest
  const withMore = (bytes: number): FitQuestion => ({
    ...question,
    records: { ...records, value: maxValue + bytes },
    settings,
  })
  return { limit: limit.name, withMore }
}

it.each(SIZE_CLIENTS)('$name meets each limit at the byte', { timeout: TIMEOUT_MS }, async (client) => {
  const scenes = SCENES[client.id]
  expect(new Set(scenes.map(([limit]) => limit))).toEqual(new Set(listSizeLimits(client).map(({ name }) => name)))
  const cases = scenes.flatMap(([name, topic, settings, error]) =>
    SHAPES.map((records) => ({ name, error, ...findLargest(client, records, topic, settings) })),
  )
  const trials = cases.flatMap(({ withMore }) => [withMore(0), withMore(1)])
  const { release, results } = await sendSizes(client.id, kafka.addresses[0]!, trials)
  expect.soft(release).toBe(client.release)
  for (const [i, { name, limit, error }] of cases.entries())
    expect.soft([limit, ...results.slice(2 * i, 2 * i + 2)]).toEqual([name, 'ok', expect.stringMatching(error)])
})

it('franz-go takes 3 more bytes after its first response', { timeout: TIMEOUT_MS }, async () => {
  const client = SIZE_CLIENTS.find(({ id }) => id === 'franz-go')!
  const { withMore } = findLargest(client, PLAIN, USUAL, { earlier: 1 })
  const { results } = await sendSizes(client.id, kafka.addresses[0]!, [withMore(3), withMore(4)])
  expect(results).toEqual(['ok', expect.stringMatching(FRANZ_REFUSAL)])
})

it('a broker counts several records as the page does', { timeout: TIMEOUT_MS }, async () => {
  const { withMore } = findLargest(SIZE_CLIENTS[0]!, { ...PLAIN, key: 8, count: 9000 }, USUAL, {})
  expect([await produce(withMore(0).records, USUAL), await produce(withMore(1).records, USUAL)]).toEqual([0, 10])
})
