/** Each advertised version of each read-only API gets a harmless request, which names only what is made up. */
import { getApi } from '../../../catalog/apis.ts'
import { READ_ONLY_APIS } from '../../send/policy.ts'
import { Fault } from '../outcomes.ts'
import type { Body } from '../requests.ts'
import { SOFTWARE } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { metadataBody, UNKNOWN_TOPIC_ID } from './metadata-checks.ts'
import { reportVersions } from './version-checks.ts'

/** docs/send.md lists these as able to create an internal topic. */
const CREATING_APIS = new Set([
  'ConsumerGroupDescribe',
  'DescribeGroups',
  'DescribeShareGroupOffsets',
  'DescribeTransactions',
  'FindCoordinator',
  'OffsetFetch',
  'ShareGroupDescribe',
  'StreamsGroupDescribe',
])
/** As a resource type, and as "any" in the filter of DescribeAcls. */
const [TOPIC, CLIENT_METRICS, ANY] = [2, 16, 1]

function listBodies(name: string, version: number): Readonly<Record<string, Body>> {
  const names = { name, topic: name, topicName: name, topicId: UNKNOWN_TOPIC_ID }
  const withIndexes = [{ ...names, partitionIndexes: [0], partitions: [0] }]
  const withFields = (fields: Body): Body[] => [
    { ...names, partitions: [{ partition: 0, partitionIndex: 0, ...fields }] },
  ]
  const group = { groupId: name, topics: withIndexes }
  return {
    ApiVersions: SOFTWARE,
    ConsumerGroupDescribe: { groupIds: [name] },
    DescribeAcls: {
      resourceTypeFilter: TOPIC,
      resourceNameFilter: name,
      principalFilter: null,
      hostFilter: null,
      operation: ANY,
      permissionType: ANY,
    },
    DescribeClientQuotas: { components: [{ entityType: 'client-id', matchType: 0, match: name }] },
    DescribeCluster: {},
    DescribeConfigs: { resources: [{ resourceType: TOPIC, resourceName: name, configurationKeys: null }] },
    // A broker could take an empty array for null, which asks for all tokens.
    DescribeDelegationToken: { owners: [{ principalType: 'User', principalName: name }] },
    DescribeGroups: { groups: [name] },
    DescribeLogDirs: { topics: withIndexes },
    DescribeProducers: { topics: withIndexes },
    DescribeQuorum: { topics: withFields({}) },
    DescribeShareGroupOffsets: { groups: [group] },
    DescribeTopicPartitions: { topics: [names] },
    DescribeTransactions: { transactionalIds: [name] },
    DescribeUserScramCredentials: { users: [names] },
    Fetch: { maxWaitMs: 0, minBytes: 1, topics: withFields({ partitionMaxBytes: 1 }) },
    FindCoordinator: { key: name, coordinatorKeys: [name] },
    ListConfigResources: { resourceTypes: [CLIENT_METRICS] },
    ListGroups: {},
    ListOffsets: { replicaId: -1, topics: withFields({ timestamp: -1n }), timeoutMs: 1000 },
    ListPartitionReassignments: { topics: withIndexes },
    ListTransactions: { producerIdFilters: [2n ** 62n] },
    Metadata: metadataBody(version, version < 4 ? [] : [name]),
    OffsetFetch: { ...group, groups: [group] },
    OffsetForLeaderEpoch: { replicaId: -1, topics: withFields({}) },
    ShareGroupDescribe: { groupIds: [name] },
    StreamsGroupDescribe: { groupIds: [name] },
  }
}

/** Whether an earlier check has most likely reported the same mistake. */
function isKnown({ faults }: Probe, { details: { exchange, silence } }: Fault): boolean {
  return [...faults.values()].flat().some(({ details }) => {
    const [earlier, request] = [details.exchange?.request, exchange?.request]
    if (earlier?.api !== request?.api || details.isMild === true) return false
    return silence === undefined ? earlier?.version === request?.version : silence === details.silence
  })
}

export const READ_ONLY_CHECK: Check = {
  id: 'read-only-apis',
  expected: 'Each advertised version of a read-only API gets a well-formed response, with an error code or without.',
  after: ['api-versions'],
  async run(probe) {
    const { session, madeUpName } = probe
    const faults: Fault[] = []
    const tryApi = async (api: string, min: number, max: number): Promise<void> => {
      const { lo, hi } = getApi(api)!.versions
      for (let version = Math.min(max, hi); version >= Math.max(min, lo); version--)
        try {
          await session.call(api, listBodies(madeUpName, version)[api]!, { version, repeatOn: [] })
        } catch (error) {
          if (!(error instanceof Fault) || error.details.silence === 'unreachable') throw error
          if (!isKnown(probe, error)) faults.push(error.with({ isMild: error.details.isMismatch }))
          // Each silence takes a whole timeout.
          if (error.details.silence === 'timeout') return
        }
    }
    try {
      for (const [api, { min, max }] of session.apis)
        if (READ_ONLY_APIS.includes(api) && (session.options.allowsWrites || !CREATING_APIS.has(api)))
          await tryApi(api, min, max)
    } finally {
      reportVersions(session, faults)
    }
  },
}
