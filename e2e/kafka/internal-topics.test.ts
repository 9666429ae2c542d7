/** Which read-only requests make a new broker create an internal topic. docs/send.md must name exactly those. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { requestOf } from '../../cli/testing/scripted-broker.ts'
import { decodeFrame, exampleFrame, getApi, partOf, READ_ONLY_APIS, type StructValue } from '../../codec/index.ts'
import { findMisrouting } from '../../codec/broker/send/misrouting.ts'
import { sendFrame } from './send-frame.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'

const TIMEOUT_MS = 600_000
const TABLE = readFileSync('docs/send.md', 'utf8').match(/^\|.*`__\w+`.*/gm)!
const namedIn = (rows: string[]) => READ_ONLY_APIS.filter((api) => new RegExp(`\\b${api}\\b`).test(rows.join()))
const DIRECT = namedIn(TABLE.filter((row) => !row.includes('lookup')))

let kafka: Kafka
beforeAll(async () => {
  kafka = await startKafka({ settings: { 'auto.create.topics.enable': 'false' } })
}, TIMEOUT_MS)
afterAll(() => kafka.stop(), TIMEOUT_MS)

async function exchange(bytes: Uint8Array) {
  const request = decodeFrame(bytes)
  const { apiKey, version } = request.subject
  const response = await sendFrame(kafka.addresses[0]!, bytes, `API ${apiKey!} v${version!}`)
  return [request, decodeFrame(response, { side: 'response', apiKey, version })] as const
}
const sendRequest = async (api: string, version: number, body: StructValue) =>
  partOf((await exchange(requestOf(api, version, body)))[1], 'body') as { topics: { name: string }[] }
const topicNames = async () =>
  (await sendRequest('Metadata', 12, { topics: null })).topics.map(({ name }) => name).sort()

async function createTopic(name: string): Promise<void> {
  await sendRequest('CreateTopics', 7, {
    timeoutMs: TIMEOUT_MS,
    topics: [{ name, numPartitions: 3, replicationFactor: 1 }],
  })
  await expect.poll(topicNames).toContain(name)
}

it('creates internal topics only for the requests that the manual names', { timeout: TIMEOUT_MS }, async () => {
  await createTopic('orders')
  const lookups = new Map<string, string>()
  const send = async (name: string, bytes: Uint8Array) => {
    const { kind = 'leader' } = findMisrouting(...(await exchange(bytes))) ?? {}
    if (kind !== 'leader') lookups.set(name, kind === 'groupId' ? '__consumer_offsets' : '__transaction_state')
  }
  for (const name of READ_ONLY_APIS.filter((api) => !DIRECT.includes(api))) {
    const api = getApi(name)!
    for (let version = api.brokerVersions!.lo; version <= api.brokerVersions!.hi; version++)
      await send(name, exampleFrame(api, 'request', version))
  }
  const internal = ['__consumer_offsets', '__share_group_state', '__transaction_state']
  await sendRequest('Metadata', 12, { topics: internal.map((name) => ({ name })), allowAutoTopicCreation: false })
  const describeOffsets = (topics: StructValue[] | null) =>
    send('DescribeShareGroupOffsets', requestOf('DescribeShareGroupOffsets', 0, { groups: [{ groupId: 'g', topics }] }))
  await describeOffsets(null)
  // The controller creates topics in order, so an earlier one would be there too.
  await createTopic('sentinel')
  expect(await topicNames()).toEqual(['orders', 'sentinel'])

  for (const topic of ['__consumer_offsets', '__transaction_state'])
    expect([...lookups.keys()].filter((name) => lookups.get(name) === topic).sort()).toEqual(
      namedIn(TABLE.filter((row) => row.includes('lookup') && row.includes(topic))),
    )

  expect(DIRECT).toEqual(['DescribeShareGroupOffsets', 'FindCoordinator'])
  // The response waits until the new topic has a coordinator.
  await describeOffsets([{ topicName: 'orders', partitions: [0] }])
  await expect.poll(topicNames).toContain('__share_group_state')
  for (const keyType of [0, 1]) await sendRequest('FindCoordinator', 3, { key: 'g', keyType })
  await expect.poll(topicNames).toEqual([...internal, 'orders', 'sentinel'])
})
