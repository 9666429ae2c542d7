/** Each advertised version of each read-only API gets a harmless request, which names only what is made up. */
import { getApi } from '../../../catalog/apis.ts'
import { show } from '../../../rules/response/breach.ts'
import { READ_ONLY_APIS } from '../../send/policy.ts'
import { fail, Fault } from '../outcomes.ts'
import type { Body } from '../requests.ts'
import { SOFTWARE } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { askMetadata, metadataBody, nameForMetadata, UNKNOWN_TOPIC_ID } from './metadata-checks.ts'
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
const SECOND_TOPIC_ID = 'd2lyZXNjb3BlLWNoZWNrMg'

/** Arrays have two elements, so that it shows if a broker reads only the first, or repeats a topic for each partition. */
function listBodies(name: string, version: number): Readonly<Record<string, Body>> {
  const [both, indexes] = [
    [name, `${name}-2`],
    [0, 1],
  ]
  const topics = both.map((one, i) => ({
    name: one,
    topic: one,
    topicName: one,
    topicId: i ? SECOND_TOPIC_ID : UNKNOWN_TOPIC_ID,
  }))
  const withIndexes = topics.map((topic) => ({ ...topic, partitionIndexes: indexes, partitions: indexes }))
  const withFields = (fields: Body): Body[] =>
    topics.map((topic) => ({
      ...topic,
      partitions: indexes.map((i) => ({ partition: i, partitionIndex: i, ...fields })),
    }))
  const groups = both.map((groupId) => ({ groupId, topics: withIndexes }))
  return {
    ApiVersions: SOFTWARE,
    ConsumerGroupDescribe: { groupIds: both },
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
    DescribeConfigs: {
      resources: both.map((resourceName) => ({ resourceType: TOPIC, resourceName, configurationKeys: null })),
    },
    // A broker could take an empty array for null, which asks for all tokens.
    DescribeDelegationToken: { owners: [{ principalType: 'User', principalName: name }] },
    DescribeGroups: { groups: both },
    DescribeLogDirs: { topics: withIndexes },
    DescribeProducers: { topics: withIndexes },
    DescribeQuorum: { topics: withFields({}) },
    DescribeShareGroupOffsets: { groups },
    DescribeTopicPartitions: { topics },
    DescribeTransactions: { transactionalIds: both },
    DescribeUserScramCredentials: { users: both.map((user) => ({ name: user })) },
    Fetch: { maxWaitMs: 0, minBytes: 1, topics: withFields({ partitionMaxBytes: 1 }) },
    FindCoordinator: { key: name, coordinatorKeys: both },
    ListConfigResources: { resourceTypes: [CLIENT_METRICS] },
    ListGroups: {},
    ListOffsets: { replicaId: -1, topics: withFields({ timestamp: -1n }), timeoutMs: 1000 },
    ListPartitionReassignments: { topics: withIndexes },
    ListTransactions: { producerIdFilters: [2n ** 62n] },
    Metadata: metadataBody(version, version < 4 ? [] : both),
    OffsetFetch: { ...groups[0], groups },
    OffsetForLeaderEpoch: { replicaId: -1, topics: withFields({}) },
    ShareGroupDescribe: { groupIds: both },
    StreamsGroupDescribe: { groupIds: both },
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

/** Kafka creates a topic only after it has responded that the topic is unknown, so this comes late in a run. */
async function expectNoneCreated(probe: Probe): Promise<void> {
  const { session, madeUpName } = probe
  const names = ((await session.aside(() => askMetadata(session)))?.get('Topics').elements ?? []).map((one) =>
    one.get('Name'),
  )
  const [ofMetadata, ofOthers] = [
    names.find(({ value }) => typeof value === 'string' && value.startsWith(nameForMetadata(probe))),
    names.find(({ value }) => value === madeUpName),
  ]
  const at = ofMetadata ?? ofOthers
  if (!at) return
  const cause = ofMetadata ? 'Metadata ignores AllowAutoTopicCreation false.' : 'An API other than Metadata creates it.'
  fail(`The made-up topic ${show(at)} now exists.`, {
    at,
    cause: `${cause} Delete the topics that begin with “${madeUpName}”.`,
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
      const name = api === 'Metadata' ? nameForMetadata(probe) : madeUpName
      for (let version = Math.min(max, hi); version >= Math.max(min, lo); version--)
        try {
          await session.call(api, listBodies(name, version)[api]!, { version, repeatOn: [] })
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
    await session.prefer('No request creates a topic that it only asks about.', () => expectNoneCreated(probe))
  },
}
