/** Requests that were built from the examples by edits of fields alone, against a real broker. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  applyEdit,
  changeVersion,
  decodeFrame,
  type Edit,
  encodeFrame,
  exampleFrame,
  getApi,
  type Layout,
  type StructValue,
  utf8Encode,
  type Value,
  valueOf,
} from '../../codec/index.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 300_000
const RETRY_MS = 100
const MAX_RETRIES = 600
/** The topic or the coordinator is not ready yet. */
const TRANSIENT = /"errorCode":(3|5|6|14|15|16)\b/

let kafka: Awaited<ReturnType<typeof startKafka>>

const set = (path: string, value: Value): Edit => ({ op: 'set', path, value })

async function build(api: string, version: number, edits: readonly Edit[]): Promise<Uint8Array> {
  let bytes = exampleFrame(getApi(api)!, 'request', version)
  for (const edit of edits) bytes = await applyEdit(decodeFrame(bytes), { ...edit, follow: true })
  return bytes
}

async function send(frame: Uint8Array): Promise<{ layout: Layout; body: StructValue }> {
  const { apiKey, version, schema } = decodeFrame(frame).subject
  for (let attempt = 0; ; attempt++) {
    const response = await sendFrame(kafka.addresses[0]!, frame, schema!.name)
    const layout = decodeFrame(response, { side: 'response', apiKey, version })
    const { body } = valueOf(layout) as { body: StructValue }
    const text = JSON.stringify(body, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))
    if (attempt === MAX_RETRIES || !TRANSIENT.test(text)) return { layout, body }
    await sleep(RETRY_MS)
  }
}

const request = (api: string, version: number, body: StructValue) =>
  send(encodeFrame({ side: 'request', apiKey: getApi(api)!.apiKey, version, body }))

beforeAll(async () => {
  kafka = await startKafka()
  const topics = ['orders', 'payments'].map((name) => ({
    name,
    numPartitions: 3,
    replicationFactor: 1,
    configs: [{ name: 'retention.ms', value: '-1' }],
  }))
  await request('CreateTopics', 7, { topics, timeoutMs: 30_000 })
  // Waits until every partition has its leader, because a Produce that is sent again would append twice.
  const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex, timestamp: -1n }))
  await request('ListOffsets', 7, { replicaId: -1, topics: topics.map(({ name }) => ({ name, partitions })) })
  await request('FindCoordinator', 4, { coordinatorKeys: ['shop'] })
}, TIMEOUT_MS)

afterAll(() => kafka.stop(), TIMEOUT_MS)

const PARTITIONS = 'body.TopicData[0].PartitionData'
const TWO_MORE: Edit = { op: 'insert', path: PARTITIONS, values: [undefined, undefined] }
const ACCEPTED = [0, 1, 2].map((index) => ({ index, errorCode: 0, baseOffset: 0n }))

it('accepts a Produce to three partitions', { timeout: TIMEOUT_MS }, async () => {
  const value = set(`${PARTITIONS}[2].Records.batch[0].records[0].value`, utf8Encode('third'))
  const { body } = await send(await build('Produce', 9, [TWO_MORE, value]))
  const [{ partitionResponses }] = body.responses as [{ partitionResponses: { index: number }[] }]
  expect(partitionResponses.toSorted((a, b) => a.index - b.index)).toMatchObject(ACCEPTED)
})

it('accepts message sets that a step to v3 made batches', { timeout: TIMEOUT_MS }, async () => {
  const message: Edit = { op: 'insert', path: `${PARTITIONS}[0].Records` }
  const bytes = await build('Produce', 2, [set('body.TopicData[0].Name', 'payments'), message, TWO_MORE])
  const options = { api: getApi('Produce')!, side: 'request', version: 3 } as const
  const { body } = await send(changeVersion({ bytes, version: 2 }, options)!.bytes)
  const [{ partitionResponses }] = body.responses as [{ partitionResponses: { index: number }[] }]
  expect(partitionResponses.toSorted((a, b) => a.index - b.index)).toMatchObject(ACCEPTED)
})

it('accepts a JoinGroup with a subscription v3, and reads its topics', { timeout: TIMEOUT_MS }, async () => {
  const metadata = 'body.Protocols[2].Metadata'
  const frame = await build('JoinGroup', 9, [
    { op: 'insert', path: 'body.Protocols' },
    set('body.Protocols[2].Name', 'roundrobin'),
    set(`${metadata}.version`, 3),
    { op: 'insert', path: `${metadata}.Topics` },
    set(`${metadata}.RackId`, 'eu-1a'),
    { op: 'move', path: 'body.Protocols[2]', to: 0 },
  ])
  const { body, layout } = await send(frame)
  expect(body).toMatchObject({ errorCode: 0, protocolName: 'roundrobin' })
  expect(layout.value(layout.row('body.Members[0].Metadata.RackId'))).toBe('eu-1a')
  // The coordinator parses the subscription to protect the offsets of its topics. If it could not, it would protect all.
  const topics = ['orders', 'payments'].map((name) => ({ name, partitions: [{ partitionIndex: 0 }] }))
  const deleted = await request('OffsetDelete', 0, { groupId: 'shop', topics })
  const errors = (deleted.body.topics as { name: string; partitions: [{ errorCode: number }] }[]).map(
    ({ name, partitions }) => [name, partitions[0].errorCode],
  )
  const GROUP_SUBSCRIBED_TO_TOPIC = 86
  expect(Object.fromEntries(errors)).toEqual({ orders: GROUP_SUBSCRIBED_TO_TOPIC, payments: 0 })
})
