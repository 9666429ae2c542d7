import { describe, expect, test } from 'vitest'
import {
  convertExactly,
  decodeFrame,
  encodeFrame,
  getApi,
  getMessage,
  hexEncode,
  listApis,
  sampleValue,
  SIDES,
  utf8Encode,
  valueOf,
  type Side,
  type StructValue,
} from '../../index.ts'
import { encodeBatch } from '../../records/encode.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'
import { changeVersion, type VersionChange } from './change-version.ts'
import type { VersionedFrame } from './edit-history.ts'

const KINDS = sweep(['populated', 'nulls', 'defaults', 'smallest'] as const)

function messageOf(name: string, side: Side = 'request') {
  const api = getApi(name)!
  const decode = ({ bytes, version }: VersionedFrame) => decodeFrame(bytes, { side, apiKey: api.apiKey, version })
  return {
    decode,
    body: (frame: VersionedFrame) => (valueOf(decode(frame)) as StructValue).body,
    encode: (version: number, body: StructValue, correlationId = 1) => ({
      version,
      bytes: encodeFrame({ side, apiKey: api.apiKey, version, header: { correlationId }, body }),
    }),
    change: (frame: VersionedFrame, version: number, previous?: VersionChange) =>
      changeVersion(frame, { api, side, version, steps: previous?.steps })!,
  }
}

test.each(sweep(listApis(), { landing: isCommonApi }))(
  '$name: every version and back gives the same bytes, also after an edit',
  (api) => {
    const versions = Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => api.versions.lo + i)
    for (const side of SIDES)
      for (const kind of KINDS)
        for (const from of versions) {
          const { encode, change } = messageOf(api.name, side)
          const body = sampleValue(getMessage(api[side]), from, kind) as StructValue
          const [original, expected] = [encode(from, body), hexEncode(encode(from, body, 2).bytes)]
          for (const to of versions.filter((version) => version !== from)) {
            const where = `${kind} ${side}, v${from} to v${to}`
            const there = change(original, to)
            expect(change(there, from, there).bytes, where).toBe(original.bytes)
            // The last byte of the correlation ID.
            const edited = { version: to, bytes: there.bytes.with(side === 'request' ? 11 : 7, 2) }
            expect(hexEncode(change(edited, from, there).bytes), where).toBe(expected)
          }
        }
  },
)

test.each([
  ['Metadata', 12, { topics: null }, 0, { topics: [] }],
  ['FindCoordinator', 3, { key: 'mine' }, 4, { coordinatorKeys: ['mine'] }],
  ['OffsetFetch', 7, { groupId: 'mine', topics: null }, 8, { groups: [{ groupId: 'mine', topics: null }] }],
  ['Fetch', 14, { replicaId: 5 }, 15, { replicaState: { replicaId: 5 } }],
  ['LeaveGroup', 2, { memberId: 'mine' }, 5, { members: [{ memberId: 'mine' }] }],
  ['DeleteTopics', 5, { topicNames: ['a', 'b'] }, 6, { topics: [{ name: 'a' }, { name: 'b' }] }],
  ['UpdateFeatures', 0, { featureUpdates: [{ allowDowngrade: true }] }, 1, { featureUpdates: [{ upgradeType: 2 }] }],
] as const)('%s keeps its meaning in both directions', (name, from, before, to, after) => {
  const { encode, change, body } = messageOf(name)
  expect(body(change(encode(from, before), to))).toMatchObject(after)
  expect(body(change(encode(to, after), from))).toMatchObject(before)
})

test('Metadata v0 says that it cannot request zero topics', () => {
  const { encode, change } = messageOf('Metadata')
  expect(change(encode(1, { topics: [] }), 0).dropped).toEqual([expect.stringContaining('no topics')])
})

test('a tagged field counts as dropped only if it was sent', () => {
  const { encode, change } = messageOf('Fetch', 'response')
  const partition = { currentLeader: { leaderId: 1, leaderEpoch: 2 } }
  const { dropped } = change(encode(12, { responses: [{ topic: 'orders', partitions: [partition] }] }), 11)
  expect(dropped).toEqual(['CurrentLeader'])
})

describe.each([1, 3, 500])('with %i partitions', (count) => {
  const { encode, change, body } = messageOf('Fetch')
  const partitions = Array.from({ length: count + 1 }, (_, partition) => ({
    partition,
    currentLeaderEpoch: 111 + partition,
  }))
  const withPartitions = (list: readonly StructValue[], topic = 'mine') => ({ topics: [{ topic, partitions: list }] })

  test('a made-up id is named as long as it is there, and is no loss', () => {
    const up = change(encode(12, withPartitions(partitions)), 13)
    const edited = encode(13, { ...(body(up) as StructValue), maxWaitMs: 5 })
    const standIn = [{ name: 'TopicId', source: 'stand-in' }]
    expect([up.filled, change(edited, 14, up).filled]).toEqual([standIn, standIn])
    expect(change(edited, 12, up)).toMatchObject({ dropped: [], givenUp: [], filled: [] })
  })
})

test('edited records name the headers that cannot return, and the others get theirs back', () => {
  const { encode, change, body } = messageOf('Produce')
  const batch = (key: string, magic: 1 | 2 = 2) => {
    const headers = magic === 2 ? [{ key: 'trace', value: null }] : []
    return encodeBatch({ magic, records: [{ key: utf8Encode(key), value: null, headers }] })
  }
  const withRecords = (...sets: Uint8Array[]) => ({
    topicData: [{ name: 'mine', partitionData: sets.map((records, index) => ({ index, records })) }],
  })
  const down = change(encode(3, withRecords(batch('a'), batch('b'))), 2)
  const { topicData } = body(down) as ReturnType<typeof withRecords>
  const up = change(encode(2, withRecords(batch('c', 1), topicData[0]!.partitionData[1]!.records)), 9, down)
  const lost = { name: 'record headers', cause: 'records' }
  expect([down.dropped, up.dropped, up.givenUp]).toEqual([['record headers'], [], [lost]])
  expect(body(up)).toMatchObject({ topicData: [{ partitionData: [{}, { records: batch('b') }] }] })
  // They also outlast a step that did not touch them.
  const lower = change(encode(2, { ...(body(down) as StructValue), acks: 1 }), 1, down)
  expect(change(encode(1, withRecords()), 3, lower).givenUp).toEqual([])
  expect(change(encode(1, withRecords(new Uint8Array(), new Uint8Array())), 3, lower).givenUp).toContainEqual(lost)
})

test.each<[string, Side, number, StructValue, number, string[]]>([
  ['LeaveGroup', 'request', 3, { members: [] }, 2, ['an empty Members array']],
  ['FindCoordinator', 'request', 4, { coordinatorKeys: ['a', 'b'] }, 3, ['more than one of CoordinatorKeys']],
  ['OffsetFetch', 'request', 2, { topics: null }, 1, ['null in Topics']],
  ['DeleteTopics', 'request', 6, { topics: [{ name: null }, { name: 'a' }] }, 5, ['null in Name']],
  ['Fetch', 'request', 11, { rackId: '' }, 4, []],
])('%s names what it cannot carry (%#)', (name, side, from, body, to, dropped) => {
  const { encode, change } = messageOf(name, side)
  expect(change(encode(from, body), to).dropped).toEqual(dropped)
})

const inPartition = (partition: StructValue) => ({ topics: [{ partitions: [partition] }] })
const inConfig = (config: StructValue, resourceType = 2) => ({ results: [{ resourceType, configs: [config] }] })

test.each<[string, Side, number, StructValue, number, StructValue, string]>([
  ['JoinGroup', 'request', 0, { sessionTimeoutMs: 9 }, 5, { rebalanceTimeoutMs: 9 }, 'RebalanceTimeoutMs'],
  ['ListConfigResources', 'request', 0, {}, 1, { resourceTypes: [16] }, 'ResourceTypes'],
  ['ListOffsets', 'response', 0, inPartition({ oldStyleOffsets: [7n] }), 1, inPartition({ offset: 7n }), 'Offset'],
  [
    'ListOffsets',
    'response',
    1,
    inPartition({ offset: 7n }),
    0,
    inPartition({ oldStyleOffsets: [7n] }),
    'OldStyleOffsets',
  ],
  ['DescribeConfigs', 'response', 0, inConfig({ isDefault: false }), 1, inConfig({ configSource: 1 }), 'ConfigSource'],
  ['DescribeConfigs', 'response', 1, inConfig({ configSource: 5 }), 0, inConfig({ isDefault: true }), 'IsDefault'],
  [
    'OffsetFetch',
    'response',
    1,
    inPartition({ committedOffset: -1n, errorCode: 16 }),
    5,
    { errorCode: 16 },
    'ErrorCode',
  ],
])('%s derives a value and names it (%#)', (name, side, from, before, to, after, field) => {
  const { encode, change, body, decode } = messageOf(name, side)
  const result = change(encode(from, before), to)
  expect(body(result)).toMatchObject(after)
  expect(result).toMatchObject({ dropped: [], filled: [{ name: field, source: 'derived' }] })
  expect(convertExactly(decode(encode(from, before)), to)).toMatchObject({ bytes: result.bytes })
})

test('a value that returns is not called derived, and one that no rule gives is named', () => {
  const { encode, change, body, decode } = messageOf('DescribeConfigs', 'response')
  const down = change(encode(1, inConfig({ configSource: 2 })), 0)
  const up = change(encode(0, { ...inConfig({}), throttleTimeMs: 5 }), 2, down)
  expect([body(up), up.filled]).toMatchObject([inConfig({ configSource: 2 }), []])
  const ofLogger = encode(0, inConfig({}, 8))
  expect(change(ofLogger, 1).filled).toEqual([{ name: 'ConfigSource', source: 'unknown' }])
  expect(convertExactly(decode(ofLogger), 1)).toEqual({ unknown: '.body.results[].configs[].configSource' })
})

test('a broken frame is refused', () => {
  const { encode, change } = messageOf('Heartbeat')
  const down = change(encode(4, { groupInstanceId: 'mine' }), 2)
  expect(change({ version: 2, bytes: down.bytes.slice(0, -1) }, 1, down)).toBeUndefined()
})
