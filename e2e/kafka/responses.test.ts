/** The unusual responses of a real cluster keep the rules for a response. rules.test.ts checks its error responses too. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { checkResponse, decodeFrame, ERROR, type Layout, responseSpec, decodeAs } from '../../codec/index.ts'
import { batch, encodeRequest } from '../../codec/testdata/rules/sound-requests.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 300_000
const POLL = { timeout: TIMEOUT_MS / 2, interval: 100 }
const FETCHED = 'Responses[0].Partitions[0]'

type Body = Parameters<typeof encodeRequest>[2]

let kafka: Awaited<ReturnType<typeof startKafka>>
const mismatches: string[] = []

function numberAt(layout: Layout, path: string): number {
  const row = layout.row(`body.${path}`)
  return row < 0 ? NaN : Number(layout.value(row))
}

/** Returns a function that reads a number of the response. Mismatches are collected, since polling would retry a failure. */
async function call(api: string, version: number, body: Body): Promise<(path: string) => number> {
  const request = decodeFrame(await encodeRequest(api, version, body))
  const bytes = await sendFrame(kafka.addresses[0]!, request.bytes, api)
  const response = decodeAs(bytes, responseSpec(request.subject, bytes))
  mismatches.push(...checkResponse(response, request).map(({ title }) => `${api} v${version}: ${title}`))
  return (path) => numberAt(response, path)
}

const produce = async (name: string): Promise<number> => {
  const partitionData = [{ index: 0, records: [batch({ baseTimestamp: BigInt(Date.now()) })] }]
  return (await call('Produce', 9, { acks: 1, topicData: [{ name, partitionData }] }))(
    'Responses[0].PartitionResponses[0].ErrorCode',
  )
}

const fetch = (topic: string, fetchOffset: bigint, more: Body = {}, version = 12) =>
  call('Fetch', version, { topics: [{ topic, partitions: [{ fetchOffset, partitionMaxBytes: 1 << 20 }] }], ...more })

/** With one batch of two records. */
async function createTopic(name: string, settings: Record<string, string> = {}, brokerIds = [1]): Promise<void> {
  const configs = Object.entries(settings).map(([key, value]) => ({ name: key, value }))
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments: [{ brokerIds }], configs }]
  expect((await call('CreateTopics', 7, { topics, timeoutMs: 30_000 }))('Topics[0].ErrorCode')).toBe(0)
  await expect.poll(() => produce(name), POLL).toBe(0)
}

const keepsRules = (title: string, run: () => Promise<void>): void =>
  it(title, { timeout: TIMEOUT_MS }, async () => {
    await run()
    expect(mismatches.splice(0)).toEqual([])
  })

beforeAll(async () => {
  kafka = await startKafka({ brokers: 2, settings: { 'log.cleaner.enable': 'true', 'log.cleaner.backoff.ms': 100 } })
}, TIMEOUT_MS)

afterAll(() => kafka.stop(), TIMEOUT_MS)

keepsRules('a fetch session, in which each side leaves out what has not changed', async () => {
  await createTopic('session')
  const sessionId = (await fetch('session', 0n, { sessionEpoch: 0 }))('SessionId')
  expect((await fetch('session', 2n, { sessionId, sessionEpoch: 1 }))('Responses')).toBe(0)
  await produce('session')
  expect((await call('Fetch', 12, { sessionId, sessionEpoch: 2, minBytes: 1, maxWaitMs: 30_000 }))('Responses')).toBe(1)
  expect((await fetch('session', 2n, { sessionId, sessionEpoch: 9 }))('ErrorCode')).toBe(
    ERROR.INVALID_FETCH_SESSION_EPOCH,
  )
  expect((await fetch('session', 2n, { sessionId, sessionEpoch: -1 }))('SessionId')).toBe(0)
})

keepsRules('a follower, which reads past the high watermark', async () => {
  // The high watermark stays while fewer replicas than this are in sync.
  await createTopic('followed', { 'min.insync.replicas': '2' }, [1, 2])
  await kafka.signal(1, 'SIGKILL')
  await produce('followed')
  const at = await fetch('followed', 2n, { replicaId: 2 })
  expect(at(`${FETCHED}.Records.batch[0].baseOffset`)).toBeGreaterThanOrEqual(at(`${FETCHED}.HighWatermark`))
  await fetch('followed', 0n)
  await call('Metadata', 12, { topics: null })
})

keepsRules('a compacted log, whose records start after the fetch offset', async () => {
  await createTopic('compacted', { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' })
  const findFirstOffset = async (): Promise<number> => {
    await produce('compacted')
    return (await fetch('compacted', 0n))(`${FETCHED}.Records.batch[0].baseOffset`)
  }
  await expect.poll(findFirstOffset, POLL).toBeGreaterThan(0)
})

keepsRules('errors, size limits, and requests that repeat or omit their subjects', async () => {
  await createTopic('odd')
  await produce('odd')
  for (const version of [4, 7, 12]) {
    expect((await fetch('odd', 99n, {}, version))(`${FETCHED}.ErrorCode`)).toBe(ERROR.OFFSET_OUT_OF_RANGE)
    expect((await fetch('none', 0n, {}, version))(`${FETCHED}.ErrorCode`)).toBe(ERROR.UNKNOWN_TOPIC_OR_PARTITION)
    for (const maxBytes of [0, 1, 120]) await fetch('odd', 1n, { maxBytes }, version)
  }
  const topic = (name: string, ...indexes: number[]): Body => ({
    name,
    topic: name,
    partitionIndexes: indexes,
    partitions: indexes.map((index) => ({ partition: index, partitionIndex: index, timestamp: -1n })),
  })
  const versions = {
    Fetch: 12,
    ListOffsets: 7,
    Metadata: 12,
    OffsetFetch: 7,
    OffsetCommit: 8,
    DeleteRecords: 2,
    OffsetForLeaderEpoch: 4,
    DescribeProducers: 0,
    DescribeTopicPartitions: 0,
  }
  for (const [api, version] of Object.entries(versions))
    for (const topics of [
      [],
      [topic('odd')],
      [topic('odd', 0, 0, 7)],
      [topic('odd', 0), topic('none', 0), topic('odd', 7)],
    ])
      await call(api, version, { groupId: 'g', replicaId: -1, allowAutoTopicCreation: false, topics })
})

keepsRules('a throttled fetch, which has no partitions', async () => {
  await createTopic('throttled')
  const entity = [{ entityType: 'client-id', entityName: 'rules' }]
  await call('AlterClientQuotas', 1, { entries: [{ entity, ops: [{ key: 'consumer_byte_rate', value: 1 }] }] })
  await expect.poll(async () => (await fetch('throttled', 0n))('Responses'), POLL).toBe(0)
  for (const version of [4, 12])
    expect((await fetch('throttled', 0n, { sessionEpoch: 0 }, version))('ThrottleTimeMs')).toBeGreaterThan(0)
})
