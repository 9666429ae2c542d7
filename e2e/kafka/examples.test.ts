/** The examples and a running Apache Kafka: the requests of the shop, sent to a cluster of three brokers. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  exampleFrame,
  getApi,
  hexDecode,
  hexEncode,
  listApis,
  utf8Encode,
  valueOf,
  type ApiInfo,
  type StructValue,
} from '../../codec/index.ts'
import { EXAMPLE_CLUSTER } from '../../codec/message/example-cluster.ts'
import { sendFrame } from './send-frame.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'

const TIMEOUT_MS = 600_000

/** APIs whose examples create what others need, in this order, and those that delete it again. */
const FIRST =
  'CreateTopics Metadata Produce Fetch FindCoordinator JoinGroup SyncGroup Heartbeat OffsetCommit InitProducerId AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit DescribeTransactions WriteTxnMarkers EndTxn LeaveGroup AlterUserScramCredentials InitializeShareGroupState ReadShareGroupState WriteShareGroupState ReadShareGroupStateSummary DeleteShareGroupState'
const LAST =
  'OffsetDelete DeleteGroups DeleteShareGroupOffsets DeleteRecords CreatePartitions DeleteTopics UnregisterController UnregisterBroker'

/** What a plain cluster of three brokers refuses, with the error code of its response. All other examples succeed. */
const REFUSED: Readonly<Record<string, readonly [code: number, why: string]>> = {
  SaslHandshake: [34, 'the listener has no SASL'],
  SaslAuthenticate: [34, 'the listener has no SASL'],
  DescribeAcls: [54, 'the cluster has no authorizer'],
  CreateAcls: [54, 'the cluster has no authorizer'],
  DeleteAcls: [54, 'the cluster has no authorizer'],
  CreateDelegationToken: [64, 'tokens need an authenticated connection'],
  RenewDelegationToken: [64, 'tokens need an authenticated connection'],
  ExpireDelegationToken: [64, 'tokens need an authenticated connection'],
  DescribeDelegationToken: [64, 'tokens need an authenticated connection'],
  AlterReplicaLogDirs: [57, 'the brokers have other folders'],
  ElectLeaders: [84, 'the preferred replicas lead already'],
  PushTelemetry: [117, 'nobody has subscribed to metrics'],
  ShareAcknowledge: [122, 'it goes on with a session that the broker does not have'],
  AddRaftVoter: [7, 'the new controller does not exist, so the leader cannot ask for its versions'],
  RemoveRaftVoter: [127, 'broker 3 is not a controller'],
  AlterShareGroupOffsets: [68, 'the group has a member'],
  DeleteShareGroupOffsets: [68, 'the group has a member'],
  DeleteGroups: [68, 'the group has a member'],
  OffsetDelete: [86, 'the group reads these topics'],
  StreamsGroupTopologyDescriptionUpdate: [35, 'the brokers have no plugin for it'],
  UnregisterController: [136, 'broker 3 is not a controller'],
}

/** The first requests to a coordinator. Its topic is created at the first lookup. */
const COORDINATED: Readonly<Record<string, StructValue>> = {
  InitProducerId: { keyType: 1, coordinatorKeys: ['billing-1'] },
  InitializeShareGroupState: { keyType: 2, coordinatorKeys: [`shop-packing:${EXAMPLE_CLUSTER.topic[0].id}:0`] },
}

/** Transient errors: the broker does not know the topic yet, or the request belongs to another broker. */
const LATER = new Set([-1, 3, 6, 14, 15, 16, 51, 100])

/** All error codes in a value that are not 0. */
function errorsIn(value: unknown, name = ''): number[] {
  if (typeof value === 'number') return /errorCode$/i.test(name) && value !== 0 ? [value] : []
  if (value === null || typeof value !== 'object' || value instanceof Uint8Array) return []
  return Object.entries(value).flatMap(([key, part]) => errorsIn(part, key))
}

/** The version that the broker supports and that cannot change any more. */
const newest = ({ brokerVersions, latestVersionUnstable }: ApiInfo): number =>
  brokerVersions!.hi - (latestVersionUnstable ? 1 : 0)

it(
  'accepts the example of each request that a plain cluster can accept',
  async () => {
    const kafka = await startKafka({ brokers: 3 })
    try {
      /** What the cluster chose itself: ids of topics, members and producers, in the place of ours. */
      const chosen = new Map<string, string>()
      const exchange = async (name: string, frame: Uint8Array, version: number): Promise<StructValue> => {
        const text = [...chosen].reduce((hex, [ours, theirs]) => hex.replaceAll(ours, theirs), hexEncode(frame))
        for (let attempt = 0; ; attempt++) {
          const address = kafka.addresses[attempt % kafka.addresses.length]!
          const response = await sendFrame(address, hexDecode(text)!, name)
          const layout = decodeFrame(response, { side: 'response', apiKey: getApi(name)!.apiKey, version })
          expect(layout.problems, name).toEqual([])
          const { body } = valueOf(layout) as { body: StructValue }
          if (attempt === 300 || !errorsIn(body).some((code) => LATER.has(code))) return body
          await sleep(100)
        }
      }
      const rank = ({ name, apiKey }: ApiInfo): number => {
        const [first, last] = [FIRST, LAST].map((names) => names.split(' ').indexOf(name)) as [number, number]
        return first >= 0 ? first - 1000 : last >= 0 ? last + 1000 : apiKey
      }
      const responses: Record<string, number> = {}
      const apis = listApis().filter(({ brokerVersions, listeners }) => brokerVersions && listeners.includes('broker'))
      for (const api of apis.toSorted((a, b) => rank(a) - rank(b))) {
        const { name } = api
        const version = newest(api)
        const coordinated = COORDINATED[name]
        if (coordinated)
          await exchange(
            'FindCoordinator',
            encodeFrame({ side: 'request', apiKey: 10, version: 6, body: coordinated }),
            6,
          )
        const body = await exchange(name, exampleFrame(api, 'request', version), version)
        responses[name] = errorsIn(body)[0] ?? 0
        if (name === 'CreateTopics')
          for (const topic of body.topics as { name: string; topicId: string }[])
            chosen.set(
              uuidHex(EXAMPLE_CLUSTER.topic.find((own) => own.topic === topic.name)!.id),
              uuidHex(topic.topicId),
            )
        if (name === 'JoinGroup')
          chosen.set(
            hexEncode(utf8Encode(EXAMPLE_CLUSTER.member[0].member)),
            hexEncode(utf8Encode(body.memberId as string)),
          )
        if (name === 'InitProducerId')
          chosen.set((4000).toString(16).padStart(16, '0'), (body.producerId as bigint).toString(16).padStart(16, '0'))
      }
      const expected = apis.map(({ name }) => [name, REFUSED[name]?.[0] ?? 0] as const)
      expect(responses).toEqual(Object.fromEntries(expected))
    } finally {
      await kafka.stop()
    }
  },
  TIMEOUT_MS,
)

const uuidHex = (uuid: string): string => Buffer.from(uuid, 'base64url').toString('hex')
