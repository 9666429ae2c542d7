import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  exampleFrame,
  getApi,
  listApis,
  maskSecrets,
  type Side,
  type StructValue,
} from '../../index.ts'
import { findConsequence } from './consequences.ts'
import { findMisrouting } from './misrouting.ts'
import { decodeRequest, findRejection, findSendRefusal, READ_ONLY_APIS } from './policy.ts'
import { withOwnSecrets } from '../../testdata/planted-secrets.ts'

const frame = (api: string, version: number, body: StructValue = {}, side: Side = 'request') =>
  encodeFrame({ side, apiKey: getApi(api)!.apiKey, version, body })
const sized = (...bytes: number[]) => Uint8Array.from([0, 0, 0, bytes.length, ...bytes])
const topics = [{ name: 'new' }]
const harmless = frame('ListGroups', 0)
const replicaState = (id: number) => [1, 13, id, id, id, id, ...Array<number>(9).fill(0)]

it('names a field by its last unambiguous part', () => {
  const deletion = frame('DeleteRecords', 0, { topics: [{ name: 'a', partitions: [{ partitionIndex: 1 }] }] })
  const truncated = sized(...deletion.subarray(4, -6))
  const creation = frame('CreateTopics', 4, { topics: [{ name: 'a b', numPartitions: 1, replicationFactor: 1 }] })
  const texts = [findSendRefusal(truncated, false), findConsequence(truncated)?.doubt, findRejection(creation)]
  expect(texts).toEqual([
    expect.stringContaining(': Partitions[0].Offset at 0x001d'),
    expect.stringContaining(', Topics[0].Partitions.length declares'),
    expect.stringContaining(', Topics[0].Name: '),
  ])
})

describe('read-only mode', () => {
  it('allows exactly the APIs that the manual lists', () => {
    const listed = readFileSync('docs/send.md', 'utf8').match(/^> .*/gm)!.join().match(/\w+/g)
    const allowed = listApis().filter(
      ({ name, versions }) => findSendRefusal(frame(name, versions.hi), false) === undefined,
    )
    expect(allowed.map(({ name }) => name).sort()).toEqual(listed)
    expect(READ_ONLY_APIS).toEqual(listed)
  })

  it.each([
    ['all topics', frame('Metadata', 1, { topics: null })],
    ['all topics at v0', frame('Metadata', 0)],
    ['a topic without creation', frame('Metadata', 4, { topics, allowAutoTopicCreation: false })],
    ['a topic id', frame('Metadata', 12, { topics: [{ name: null }] })],
    ['a consumer', frame('Fetch', 12, { replicaId: -1 })],
  ])('allows %s', (_, bytes) => expect(findSendRefusal(bytes, false)).toBeUndefined())

  it.each([
    ['Metadata before the flag existed', frame('Metadata', 3, { topics })],
    ['Metadata with creation', frame('Metadata', 13, { topics, allowAutoTopicCreation: true })],
    ['replica 0', frame('Fetch', 14, { replicaId: 0 })],
    ['a future replica', frame('Fetch', 4, { replicaId: -3 })],
    ['a replica in a tagged field', frame('Fetch', 15, { replicaState: { replicaId: 2 } })],
    [
      'a replica in a duplicate tag',
      sized(...frame('Fetch', 15).subarray(4, -1), 2, ...replicaState(1), ...replicaState(255)),
    ],
    ['two frames', Uint8Array.from([...harmless, ...harmless])],
    ['a byte after the body', sized(...harmless.subarray(4), 0)],
    ['a truncated frame', harmless.subarray(0, -1)],
    ['a frame without its size', harmless.subarray(4)],
    ['one byte', Uint8Array.of(0)],
    ['an unknown API', harmless.with(4, 9)],
    ['a newer version', frame('ListGroups', 5).with(7, 6)],
  ])('needs the flag for %s', (_, bytes) => {
    expect(findSendRefusal(bytes, false)).toContain('--allow-writes')
    expect(findSendRefusal(bytes, true)).toBeUndefined()
  })
})

it.each(['SaslAuthenticate', 'AlterUserScramCredentials', 'RenewDelegationToken'])(
  'refuses a masked %s, also a broken one',
  (name) => {
    const bytes = withOwnSecrets(exampleFrame(getApi(name)!, 'request', 0))
    const masked = maskSecrets(decodeRequest(bytes))
    expect(findSendRefusal(bytes, true)).toBeUndefined()
    for (const variant of [masked, masked.subarray(4), masked.subarray(0, -1)])
      expect(findSendRefusal(variant, true)).toContain('masked')
  },
)

it.each(['AlterConfigs', 'IncrementalAlterConfigs'])("refuses %s with a mask of Kafka's log", (api) => {
  const refusal = (value: string) =>
    findSendRefusal(frame(api, 1, { resources: [{ configs: [{ name: 'ssl.key.password', value }] }] }), true)
  expect(refusal('[hidden]')).toContain('masked')
  expect(refusal('REDACTED')).toContain('masked')
  expect(refusal('hidden')).toBeUndefined()
})

it('diagnoses a missing size', () => {
  expect(findSendRefusal(harmless.subarray(4), false)).toContain('lacks its size. Put 10 before it')
})

const ID = 'AQIDBAUGBwgJCgsMDQ4PEA'
const both = { transactionalId: 't', groupId: 'g' }
it.each<[string, number, StructValue, StructValue, unknown]>([
  [
    'Produce',
    9,
    {},
    { responses: [{ name: 'a' }, { name: 'b', partitionResponses: [{}, { index: 3, errorCode: 6 }] }] },
    { kind: 'leader', topic: 'b', partition: 3 },
  ],
  [
    'Fetch',
    13,
    {},
    { responses: [{ topicId: ID, partitions: [{ partitionIndex: 1, errorCode: 6 }] }] },
    { kind: 'leader', topic: ID, partition: 1 },
  ],
  [
    'OffsetForLeaderEpoch',
    4,
    {},
    { topics: [{ topic: 'a', partitions: [{ partition: 2, errorCode: 6 }] }] },
    { kind: 'leader', topic: 'a', partition: 2 },
  ],
  [
    'DescribeGroups',
    5,
    { groups: ['a', 'b'] },
    { groups: [{ groupId: 'a' }, { groupId: 'b', errorCode: 16 }] },
    { kind: 'groupId', key: 'b' },
  ],
  ['AddOffsetsToTxn', 3, both, { errorCode: 16 }, { kind: 'transactionalId', key: 't' }],
  ['TxnOffsetCommit', 3, both, { topics: [{ partitions: [{ errorCode: 16 }] }] }, { kind: 'groupId', key: 'g' }],
  ['Heartbeat', 4, { groupId: 'g' }, { errorCode: 25 }, undefined],
])('finds what %s v%i sent to the wrong broker', (api, version, request, response, expected) => {
  const layout = decodeFrame(frame(api, version, response, 'response'), {
    side: 'response',
    apiKey: getApi(api)!.apiKey,
    version,
  })
  expect(findMisrouting(decodeRequest(frame(api, version, request)), layout)).toEqual(expected)
})
