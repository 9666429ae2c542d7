/** The codec and a running Apache Kafka: the broker accepts our requests, and we can read its responses. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ApiInfo, StructValue } from '../../codec/index.ts'
import {
  decodeFrame,
  encodeFrame,
  encodeRecords,
  getApi,
  getMessage,
  hexEncode,
  listApis,
  sampleValue,
  utf8Encode,
  valueOf,
} from '../../codec/index.ts'
import { sendFrame } from './send-frame.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'

/** Nothing here may fail because the machine is slow. */
const TIMEOUT_MS = 600_000

let kafka: Kafka
beforeAll(async () => void (kafka = await startKafka()), TIMEOUT_MS)
afterAll(() => kafka.stop(), TIMEOUT_MS)

/** Sends a request, checks that the response decodes and encodes to the same bytes, and gives its body. */
async function sendRequest({ apiKey, name }: ApiInfo, version: number, body: StructValue): Promise<StructValue> {
  const request = encodeFrame({
    side: 'request',
    apiKey,
    version,
    header: { correlationId: 7, clientId: 'live' },
    body,
  })
  const response = await sendFrame(kafka.addresses[0]!, request, `${name} v${version}`)
  const layout = decodeFrame(response, { side: 'response', apiKey, version })
  expect(layout.problems, `${name} v${version}`).toEqual([])
  const value = valueOf(layout) as { header: StructValue; body: StructValue }
  expect(hexEncode(encodeFrame({ side: 'response', apiKey, version, ...value }))).toBe(hexEncode(response))
  return value.body
}

/** The APIs that a broker supports, by the catalog. Without a plugin that receives metrics, it does not take telemetry. */
const APIS = listApis().filter(
  ({ brokerVersions, listeners, group }) => brokerVersions && listeners.includes('broker') && group !== 'telemetry',
)

/** The newest version that a broker supports: a version that can still change has to be enabled first. */
const newest = ({ brokerVersions, latestVersionUnstable }: ApiInfo): number =>
  brokerVersions!.hi - (latestVersionUnstable ? 1 : 0)

const sendNewest = (name: string, body: StructValue): Promise<StructValue> => {
  const api = getApi(name)!
  return sendRequest(api, newest(api), body)
}

it('offers the APIs and versions of the catalog', async () => {
  const { apiKeys } = await sendNewest('ApiVersions', { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1' })
  expect(apiKeys).toMatchObject(
    APIS.map((api) => ({
      apiKey: api.apiKey,
      // Kafka offers Produce v0 to v2 only for the sake of librdkafka, and refuses them (KAFKA-18659).
      minVersion: api.name === 'Produce' ? 0 : api.brokerVersions!.lo,
      maxVersion: newest(api),
    })),
  )
})

it(
  'creates a topic, produces to it and fetches the same record',
  async () => {
    const created = await sendNewest('CreateTopics', {
      topics: [{ name: 'live', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
      timeoutMs: 60_000,
    })
    expect(created.topics).toMatchObject([{ name: 'live', errorCode: 0, numPartitions: 1 }])
    const { topicId } = (created.topics as { topicId: string }[])[0]!

    // The broker learns of the topic a little later than the controller, which has responded.
    const isKnown = async (): Promise<boolean> => {
      const { topics } = await sendNewest('Metadata', { topics: [{ topicId, name: null }] })
      return (topics as StructValue[])[0]?.errorCode === 0
    }
    await expect.poll(isKnown, { timeout: TIMEOUT_MS }).toBe(true)

    // The broker writes the epoch of the partition's leader into the batch: 0 at first.
    const records = await encodeRecords([
      {
        partitionLeaderEpoch: 0,
        baseTimestamp: BigInt(Date.now()),
        records: [{ key: null, value: utf8Encode('hello') }],
      },
    ])
    const topicData = [{ topicId, partitionData: [{ index: 0, records }] }]
    const produced = await sendNewest('Produce', { acks: -1, timeoutMs: 60_000, topicData })
    expect(produced.responses).toMatchObject([{ topicId, partitionResponses: [{ errorCode: 0, baseOffset: 0n }] }])

    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1_000_000 }]
    const fetched = await sendNewest('Fetch', { maxWaitMs: 60_000, minBytes: 1, topics: [{ topicId, partitions }] })
    expect(fetched.responses).toMatchObject([{ topicId, partitions: [{ errorCode: 0, records }] }])
  },
  TIMEOUT_MS,
)

it(
  'responds to a sample of each request at each version',
  async () => {
    for (const api of APIS)
      for (let version = api.brokerVersions!.lo; version <= newest(api); version++) {
        const body = sampleValue(getMessage(api.request), version, 'populated') as StructValue
        // In one group, each new member would wait for the session of the one before it to expire.
        await sendRequest(api, version, api.name === 'JoinGroup' ? { ...body, groupId: `joined-v${version}` } : body)
      }
  },
  TIMEOUT_MS,
)
