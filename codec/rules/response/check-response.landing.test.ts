/** Mistakes of the four kinds in any API. cli/tests/responses.test.ts has those that were recorded with real clients. */
import { describe, expect, it } from 'vitest'
import {
  applyEdit,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  getApi,
  getMessage,
  type Layout,
  listApis,
  type SampleKind,
  sampleValue,
  type Side,
  type Value,
} from '../../index.ts'
import { batch } from '../../testdata/rules/sound-requests.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'
import { checkResponse } from './check-response.ts'

type Body = Record<string, Value>

function layOut(message: string, side: Side, body: Body | SampleKind): Layout {
  const [name, number] = message.split(' v')
  const api = getApi(name!)!
  const spec = { side, apiKey: api.apiKey, version: Number(number ?? api.versions.hi) }
  const value = typeof body === 'string' ? sampleValue(getMessage(api[side]), spec.version, body) : body
  return decodeFrame(encodeFrame({ ...spec, body: value }), spec)
}

/** The kind and the last field of each mismatch. */
const check = (message: string, request: Body | SampleKind, response: Body | SampleKind): string[] =>
  checkResponse(layOut(message, 'response', response), layOut(message, 'request', request)).map(
    ({ kind, path }) => `${kind} ${path.replace(/.*\./, '')}`,
  )

const versionsOf = ({ name, versions: { lo, hi } }: ReturnType<typeof listApis>[number]) =>
  Array.from({ length: hi - lo + 1 }, (_, i) => `${name} v${lo + i}`)
const MESSAGES = listApis().flatMap(versionsOf)
const SAMPLED = sweep(listApis(), { landing: isCommonApi }).flatMap(versionsOf)

it('accepts the example of every API and version, so that an edit is blamed only for itself', () => {
  expect(MESSAGES.flatMap((one) => check(one, 'example', 'example').map((found) => `${one} ${found}`))).toEqual([])
})

it('accepts every example without its request, and still finds what a response contradicts in itself', () => {
  const checkAlone = (message: string, response: Body | SampleKind): string[] =>
    checkResponse(layOut(message, 'response', response), undefined).map(({ path }) => `${message} ${path}`)
  expect(MESSAGES.flatMap((one) => checkAlone(one, 'example'))).toEqual([])
  for (const kind of ['smallest', 'defaults', 'nulls', 'populated'] as const)
    for (const one of SAMPLED) expect(() => checkAlone(one, kind)).not.toThrow()
  expect(checkAlone('Metadata v12', { controllerId: 7 })).toEqual(['Metadata v12 body.ControllerId'])
})

it.each([
  ['DeleteTopics v6', 'responses'],
  ['Metadata v12', 'topics'],
])('marks the name or the id of a topic in %s, whichever the request uses', (message, array) => {
  const [asked, other] = ['3Rprz7eSSfWZMA2bdIxRZg', '4Rprz7eSSfWZMA2bdIxRZg'] as const
  const wrong = { name: 'a', topicId: other, errorCode: 3 }
  const byId = { topics: [{ name: null, topicId: asked }] }
  expect(check(message, byId, { [array]: [wrong] })).toEqual(['mirror TopicId'])
  expect(check(message, byId, { [array]: [{ ...wrong, name: 'b', topicId: asked }, wrong] })).toEqual([
    'mirror TopicId',
  ])
  expect(check(message, { topics: [{ name: 'b' }] }, { [array]: [wrong] })).toEqual(['mirror Name'])
})

it('throws for no pair of samples', () => {
  const kinds = ['smallest', 'defaults', 'nulls', 'populated'] as const
  for (const message of SAMPLED)
    for (const request of kinds)
      for (const response of kinds) expect(() => check(message, request, response), message).not.toThrow()
})

it.each([
  ['ListOffsets', 'Topics[0].Partitions'],
  ['OffsetCommit', 'Topics[0].Partitions'],
  ['OffsetFetch v5', 'Topics[0].Partitions'],
  ['OffsetFetch', 'Groups[0].Topics'],
  ['FindCoordinator', 'Coordinators'],
  ['LeaveGroup', 'Members'],
  ['CreateTopics', 'Topics'],
  ['DeleteTopics v3', 'Responses'],
  ['DeleteGroups', 'Results'],
  ['DescribeConfigs', 'Results'],
  ['CreateAcls', 'Results'],
  ['AddPartitionsToTxn v3', 'ResultsByTopicV3AndBelow[0].ResultsByPartition'],
  ['DescribeTransactions', 'TransactionStates'],
  ['DescribeUserScramCredentials', 'Results'],
  ['ElectLeaders', 'ReplicaElectionResults[0].PartitionResult'],
  ['ShareAcknowledge', 'Responses'],
])('misses an element of %s in %s', async (message, array) => {
  const example = layOut(message, 'response', 'example')
  const response = example.subject.read(await applyEdit(example, { op: 'remove', path: `body.${array}[0]` }))
  expect(checkResponse(response, layOut(message, 'request', 'example'))).toMatchObject([
    { kind: 'mirror', path: `body.${array}`, request: { label: 'Asked for here' } },
  ])
})

it.each([
  ['OffsetCommit v8', 0, true],
  ['OffsetCommit v8', 1, false],
  ['ListOffsets v7', 1, true],
])('%s for partition 0 gets one more result, for partition %i: harmless is %s', (message, extra, isHarmless) => {
  const listing = (...indexes: number[]): Body => ({
    topics: [{ name: 'a', partitions: indexes.map((partitionIndex) => ({ partitionIndex })) }],
  })
  const found = checkResponse(layOut(message, 'response', listing(0, extra)), layOut(message, 'request', listing(0)))
  expect(found.filter(({ kind }) => kind === 'mirror').map((one) => one.isHarmless === true)).toEqual([isHarmless])
})

describe('Metadata', () => {
  const broker = { nodeId: 1, host: 'kafka-1', port: 9092 }
  const topic = (partition: Body = {}): Body => ({
    name: 'a',
    partitions: [{ leaderId: 1, replicaNodes: [1], isrNodes: [1], ...partition }],
  })
  it.each<[string, Body]>([
    ['', {}],
    ['', { topics: [topic({ errorCode: 5, leaderId: -1 })] }],
    ['', { topics: [topic({ replicaNodes: [], isrNodes: [] })] }],
    ['mirror Name', { topics: [topic(), topic()] }],
    ['reference LeaderId', { topics: [topic({ leaderId: -1 })] }],
    ['reference ReplicaNodes', { topics: [topic({ replicaNodes: [] })] }],
    ['reference IsrNodes', { topics: [topic({ isrNodes: [1, 2] })] }],
    ['reference Partitions', { topics: [topic({ partitionIndex: 1 })] }],
    ['reference ControllerId', { controllerId: 0 }],
    ['reference NodeId', { brokers: [broker, broker] }],
    ['reference Host', { brokers: [{ ...broker, host: 'kafka-1:9092' }] }],
  ])('gives "%s" (%#)', (expected, change) => {
    const response = { brokers: [broker], topics: [topic()], ...change }
    expect(check('Metadata v4', { topics: [{ name: 'a' }] }, response).join()).toBe(expected)
  })
})

describe('Fetch from offset 2, with batches of two records', () => {
  it.each<[string, number[], Body, Body?]>([
    ['', [2, 4], {}],
    ['', [1, 4], {}],
    ['', [2, 4], { highWatermark: 4n }],
    ['', [2, 4], { lastStableOffset: 2n }],
    ['', [2, 4], { highWatermark: 2n }, { replicaId: 2 }],
    ['', [], { errorCode: 1, highWatermark: -1n, records: null }],
    ['offsets baseOffset', [2, 3], {}],
    ['offsets baseOffset', [0], {}, { sessionEpoch: 1 }],
    ['offsets HighWatermark', [2, 4], { highWatermark: 5n }],
    ['offsets HighWatermark', [], { highWatermark: -1n }],
    ['offsets LastStableOffset', [2], { lastStableOffset: 0n }, { isolationLevel: 1 }],
    ['offsets LastStableOffset', [2], { lastStableOffset: 7n }],
    ['offsets LogStartOffset', [2], { logStartOffset: 6n }],
    ['offsets Records', [], { records: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 2, 0, 0, 0, 90, 0, 0, 0, 0, 2) }],
    ['mirror PartitionIndex', [2], { partitionIndex: 1 }],
  ])('gives "%s" (%#)', async (expected, offsets, partition, asked = {}) => {
    const records = await encodeRecords(offsets.map((offset) => batch({ baseOffset: BigInt(offset) })))
    const request = { topics: [{ topic: 'a', partitions: [{ fetchOffset: 2n }] }], ...asked }
    const response = { responses: [{ topic: 'a', partitions: [{ highWatermark: 6n, records, ...partition }] }] }
    expect(check('Fetch v11', request, response).join()).toBe(expected)
  })
})

const inTopic = (partition: Body): Body => ({ topics: [{ name: 'a', partitions: [partition] }] })
const JOIN = { memberId: 'm', protocols: [{ name: 'range' }] }
const JOINED = { memberId: 'm', leader: 'm', protocolName: 'range', members: [{ memberId: 'm' }] }

it.each<[string, string, Body, Body]>([
  ['JoinGroup v5', 'reference Members', JOIN, { ...JOINED, members: [] }],
  ['JoinGroup v5', 'reference Leader', JOIN, { ...JOINED, leader: 'x' }],
  ['JoinGroup v5', 'mirror MemberId', { ...JOIN, memberId: 'x' }, JOINED],
  ['SyncGroup v5', 'mirror ProtocolName', { protocolName: 'range' }, { protocolName: 'sticky' }],
  ['SaslHandshake', 'mirror Mechanisms', { mechanism: 'PLAIN' }, { mechanisms: ['GSSAPI'] }],
  ['Fetch v11', 'mirror SessionId', { sessionId: 4, sessionEpoch: 1 }, { sessionId: 5 }],
  ['ApiVersions v3', 'mirror MaxVersion', {}, { apiKeys: [{ apiKey: 18, maxVersion: 2 }] }],
  ['FindCoordinator v2', 'reference Port', {}, { host: 'kafka-1' }],
  ['InitProducerId v0', 'reference ProducerId', {}, { producerId: -1n }],
  ['ListOffsets v0', 'offsets OldStyleOffsets', inTopic({ timestamp: -1n }), inTopic({})],
  ['ListOffsets v1', 'offsets Timestamp', inTopic({ timestamp: 9n }), inTopic({ timestamp: 8n, offset: 0n })],
  ['DeleteRecords', 'offsets LowWatermark', inTopic({ offset: 5n }), inTopic({ lowWatermark: 0n })],
])('%s gives "%s"', (message, expected, request, response) => {
  expect(check(message, request, response)).toEqual([expected])
})
