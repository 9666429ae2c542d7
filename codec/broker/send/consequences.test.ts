import { describe, expect, it } from 'vitest'
import { decodeFrame, encodeFrame, exampleFrame, getApi, listApis, type StructValue } from '../../index.ts'
import { findConsequence, WRITE_APIS } from './consequences.ts'
import { decodeRequest, READ_ONLY_APIS } from './policy.ts'
import { summarizeResults } from './results.ts'

const request = (api: string, version: number, body: StructValue = {}) =>
  encodeFrame({ side: 'request', apiKey: getApi(api)!.apiKey, version, body })
const ID = 'vC5xQ0gMTWGnWl1KsLr4Wg'
const ANY = { resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, operation: 1, permissionType: 1 }
const ANYONE = { ...ANY, principalFilter: null, hostFilter: null }

describe('findConsequence', () => {
  it('has decided on every API', () => {
    expect([...Object.keys(WRITE_APIS), ...READ_ONLY_APIS].sort()).toEqual(
      listApis()
        .map(({ name }) => name)
        .sort(),
    )
  })

  it('names targets in every version of every example that needs confirmation', () => {
    for (const api of listApis())
      for (let version = api.versions.lo; version <= api.versions.hi; version++) {
        const found = findConsequence(exampleFrame(api, 'request', version))
        const label = `${api.name} v${version}`
        if (!WRITE_APIS[api.name]) expect(found, label).toBeUndefined()
        if (found) expect(found.targets.join('\n'), label).toMatch(/^[^?]+$/)
      }
  })

  it.each<[string, number, StructValue, string[]]>([
    ['DeleteTopics', 1, { topicNames: ['orders', 'a\u202eb'] }, ['orders', 'a\\u202eb']],
    ['DeleteTopics', 6, { topics: [{ name: null, topicId: ID }, { name: 'b' }] }, [`orders (topic id ${ID})`, 'b']],
    [
      'DeleteRecords',
      2,
      { topics: [{ name: 'a', partitions: [{ offset: -1n }, { partitionIndex: 1, offset: 7n }] }] },
      ['a: partition 0 (all records), partition 1 before offset 7'],
    ],
    [
      'OffsetDelete',
      0,
      {
        groupId: 'g',
        topics: [{ name: 'a', partitions: Array.from({ length: 9 }, (_, i) => ({ partitionIndex: i })) }],
      },
      ['group g, a: partition 0, partition 1, partition 2, partition 3, partition 4 and 4 more'],
    ],
    [
      'DeleteAcls',
      3,
      { filters: [ANYONE, { ...ANYONE, resourceTypeFilter: 2, principalFilter: 'User:a' }] },
      ['all ACLs: this filter matches everything', 'all ACLs with resource type TOPIC, principal User:a'],
    ],
    [
      'AlterConfigs',
      2,
      { resources: [{ resourceType: 4, resourceName: '1', configs: [{ name: 'ssl.key.password', value: 'secret' }] }] },
      ['BROKER 1: set ssl.key.password; reset all others'],
    ],
    ['ElectLeaders', 2, { electionType: 1, topicPartitions: null }, ['all partitions (unclean: records can be lost)']],
    ['ConsumerGroupHeartbeat', 1, { groupId: 'g', memberId: 'm', memberEpoch: -1 }, ['group g, member m']],
  ])('reads the targets of %s v%i', (api, version, body, targets) => {
    expect(findConsequence(request(api, version, body), new Map([[ID, 'orders']]))?.targets).toEqual(targets)
  })

  it('lets requests pass that only validate or join', () => {
    expect(findConsequence(request('AlterConfigs', 2, { validateOnly: true }))).toBeUndefined()
    expect(findConsequence(request('ConsumerGroupHeartbeat', 1))).toBeUndefined()
  })

  it('doubts bytes that are not exactly one request', () => {
    const deletion = request('DeleteTopics', 1, { topicNames: ['orders', 'payments'] })
    expect(findConsequence(Uint8Array.from([...request('ListGroups', 0), ...deletion]))?.doubt).toBeDefined()
    for (let length = 1; length < deletion.length; length++)
      expect(findConsequence(deletion.subarray(0, length))?.doubt).toBeDefined()
    expect(findConsequence(deletion.subarray(0, -2))?.targets).toEqual(['orders', 'payments'])
  })
})

it.each<[string, number, StructValue, string | undefined]>([
  [
    'DeleteTopics',
    5,
    { responses: [{ name: 'orders' }, { name: 'payments', errorCode: 3 }] },
    '1 deleted, 1 failed with UNKNOWN_TOPIC_OR_PARTITION (payments)',
  ],
  ['DeleteGroups', 2, { results: [{ groupId: 'a' }, { groupId: 'b' }] }, '2 deleted'],
  ['DeleteGroups', 2, { results: [{ groupId: 'a', errorCode: 69 }] }, undefined],
  [
    'Produce',
    9,
    { responses: [{ name: 'a', partitionResponses: [{ index: 0 }, { index: 1, errorCode: 6 }] }] },
    '1 succeeded, 1 failed with NOT_LEADER_OR_FOLLOWER (a-1)',
  ],
  [
    'DeleteAcls',
    3,
    { filterResults: [{ matchingAcls: [{}, {}] }, {}, { errorCode: 42 }] },
    '2 deleted, 1 failed with INVALID_REQUEST (entry 3)',
  ],
  ['OffsetDelete', 0, { errorCode: 69 }, undefined],
])('summarizes a response of %s v%i', (api, version, body, summary) => {
  const spec = { side: 'response', apiKey: getApi(api)!.apiKey, version } as const
  const response = decodeFrame(encodeFrame({ ...spec, body }), spec)
  expect(summarizeResults(decodeRequest(request(api, version)), response)).toBe(summary)
})
