/**
 * What Apache Kafka puts into the fields that are no check's subject. Each rule applies to every response of a run, in
 * every version that has the field, and only warns. To cover a field, add a row, and a mistake to field-mistakes.ts.
 */
import type { Field } from '../../../rules/field.ts'
import type { Value } from '../../../schema/types.ts'
import { RESOURCE_TYPES } from '../configs.ts'
import { findElement, showValue } from '../outcomes.ts'
import type { Session } from '../session.ts'
import type { TopicClient } from '../topic-client.ts'
import { LATEST, MAX_TIMESTAMP } from './offsets.ts'

export interface Situation {
  /** The body of the request. */
  readonly request: Field
  readonly session: Session
  readonly topic: TopicClient
}

/** Undefined if the rule does not apply. */
type Reader<Result> = (field: Field, situation: Situation) => Result | undefined

export type FieldRule = {
  /** The API, the arrays, and the field, joined by dots. */
  readonly at: readonly string[]
  readonly expected: string
} & (
  | { readonly is: Reader<Value | Field> }
  | { readonly holds: (field: Field, situation: Situation) => boolean }
  /** All fields with this name and subject have one value. */
  | { readonly sameFor: Reader<string> }
)

const NOT_REQUESTED = -(2 ** 31)
const INTERNAL_TOPICS: readonly unknown[] = ['__consumer_offsets', '__transaction_state']
/** The ConfigSource of a config that is set for the topic itself. */
export const SET_FOR_TOPIC = 1
/** That of a config which nobody has set. Other sources can differ between a broker and its controller. */
const DEFAULT_CONFIG = 5
const [BOOLEAN, STRING, INT, LONG, LIST] = [1, 2, 3, 5, 7]
/** Configs that every topic has, with their ConfigType. */
export const COMMON_CONFIGS: ReadonlyMap<string, number> = new Map([
  ['cleanup.policy', LIST],
  ['compression.type', STRING],
  ['max.message.bytes', INT],
  ['message.timestamp.type', STRING],
  ['min.insync.replicas', INT],
  ['retention.bytes', LONG],
  ['retention.ms', LONG],
  ['unclean.leader.election.enable', BOOLEAN],
])

const within = (prefixes: readonly string[], ...names: readonly string[]): string[] =>
  prefixes.flatMap((prefix) => names.map((name) => `${prefix}.${name}`))

const DESCRIBED = ['Metadata.Topics', 'DescribeTopicPartitions.Topics']
const [FETCHED, LISTED] = ['Fetch.Responses.Partitions', 'ListOffsets.Topics.Partitions']
const LOG_STARTS = within([FETCHED, 'Produce.Responses.PartitionResponses'], 'LogStartOffset')
const COMMITS = ['OffsetFetch.Topics.Partitions', 'OffsetFetch.Groups.Topics.Partitions']
const COORDINATORS = ['FindCoordinator', 'FindCoordinator.Coordinators']
const MEMBERS = ['DescribeGroups.Groups.Members', 'ConsumerGroupDescribe.Groups.Members']
const CONFIGS = 'DescribeConfigs.Results.Configs'

const isFilled = ({ value }: Field): boolean => Boolean(value)
const isNotNegative = ({ number }: Field): boolean => number >= 0
const echo: Reader<Field> = ({ name }, { request }) => request.get(name)
const indexOf = (field: Field): number => field.sibling('PartitionIndex').number
/** Requests have one topic, and the same values for each partition. */
const askedTopic = ({ request }: Situation): Field => request.get('Topics').elements[0] ?? request
const askedTime = (situation: Situation): number =>
  askedTopic(situation).get('Partitions').elements[0]!.get('Timestamp').number
const isCommonConfig = (field: Field): boolean =>
  field.parent.sibling('ResourceType').number === RESOURCE_TYPES.topic &&
  COMMON_CONFIGS.has(field.sibling('Name').value as string)
/** Without the permission to describe configs, Kafka leaves out a new topic's settings. */
const hasSettings = (field: Field): boolean => !field.sibling('TopicConfigErrorCode').number

const onRequest = (place: string, flag: string): FieldRule => ({
  at: [place],
  expected: `The authorized operations are a bit set if the request has ${flag}, and else ${NOT_REQUESTED}.`,
  holds: ({ number }, { request }) => (request.get(flag).value === true ? number >= 0 : number === NOT_REQUESTED),
})

const CLUSTER_RULES: readonly FieldRule[] = [
  {
    at: ['ApiVersions.ApiKeys.MinVersion', 'ApiVersions.ApiKeys.MaxVersion'],
    expected: 'Every version of ApiVersions lists the same ranges.',
    sameFor: (field) => String(field.sibling('ApiKey').number),
  },
  {
    // The epoch is tagged, so its default of -1 is not on the wire.
    at: ['ApiVersions.FinalizedFeatures'],
    expected: 'Finalized features count only if FinalizedFeaturesEpoch is 0 or above.',
    holds: (field) => !isFilled(field) || isNotNegative(field.sibling('FinalizedFeaturesEpoch')),
  },
  {
    at: ['ApiVersions.FinalizedFeatures.MaxVersionLevel'],
    expected: 'The level of a finalized feature is within its supported range.',
    holds(field) {
      const range = findElement(field.body.get('SupportedFeatures'), 'Name', field.sibling('Name').value)
      return (
        !range || (range.get('MinVersion').number <= field.number && field.number <= range.get('MaxVersion').number)
      )
    },
  },
  {
    at: ['Metadata.ClusterId', 'DescribeCluster.ClusterId'],
    expected: 'Metadata and DescribeCluster always give the same cluster id.',
    sameFor: () => 'cluster',
  },
  { at: ['DescribeCluster.ClusterId'], expected: 'A cluster has an id.', holds: isFilled },
  { at: ['DescribeCluster.ControllerId'], expected: 'ControllerId names a node.', holds: isNotNegative },
  { at: ['DescribeCluster.EndpointType'], expected: 'The response repeats the EndpointType of its request.', is: echo },
  { at: ['DescribeCluster.Brokers.IsFenced'], expected: 'Fenced brokers are listed only on request.', is: () => false },
  {
    at: ['Metadata.Brokers.Rack', 'DescribeCluster.Brokers.Rack'],
    expected: 'A broker has the same rack in all responses, or null.',
    sameFor: ({ parent }) => showValue(parent.get('NodeId').value ?? parent.get('BrokerId').value),
  },
  {
    at: within(DESCRIBED, 'IsInternal'),
    expected: 'The topics of the group and transaction coordinators are internal.',
    is: (field) => INTERNAL_TOPICS.includes(field.sibling('Name').value) || undefined,
  },
  {
    at: within(DESCRIBED, 'Partitions.LeaderId', 'Partitions.LeaderEpoch', 'Partitions.ReplicaNodes'),
    expected: 'Without an election or a reassignment, a partition keeps its leader, its epoch and its replicas.',
    sameFor: (field, { topic }) =>
      field.parent.sibling('Name').value === topic.name ? String(indexOf(field)) : undefined,
  },
  {
    at: ['Metadata.Topics.Partitions.LeaderEpoch'],
    expected:
      'A broker with OffsetForLeaderEpoch gives each leader an epoch. Without one, consumers miss a truncation.',
    holds: ({ number }, { session }) => number !== -1 || !session.apis.has('OffsetForLeaderEpoch'),
  },
  {
    at: [
      ...within(DESCRIBED, 'TopicAuthorizedOperations'),
      ...within(['Metadata', 'DescribeCluster'], 'ClusterAuthorizedOperations'),
    ],
    expected: 'Each API gives the same authorized operations for a topic, and for the cluster.',
    sameFor: (field) => (field.number > 0 ? showValue(field.sibling('Name').value) : undefined),
  },
  onRequest('Metadata.Topics.TopicAuthorizedOperations', 'IncludeTopicAuthorizedOperations'),
  onRequest('Metadata.ClusterAuthorizedOperations', 'IncludeClusterAuthorizedOperations'),
  onRequest('DescribeCluster.ClusterAuthorizedOperations', 'IncludeClusterAuthorizedOperations'),
]

const LOG_RULES: readonly FieldRule[] = [
  {
    at: LOG_STARTS,
    expected: 'LogStartOffset is the earliest offset of the log, which is 0 in a new topic.',
    holds: ({ number }, { topic }) => (topic.isNew ? number === 0 : number >= 0),
  },
  {
    at: [`${FETCHED}.LastStableOffset`],
    expected: 'LastStableOffset is the high watermark, or the start of the oldest open transaction.',
    holds: isNotNegative,
  },
  {
    at: [`${FETCHED}.PreferredReadReplica`],
    expected: 'A consumer without a rack is not sent to another replica.',
    is: (_, { request }) => (isFilled(request.get('RackId')) ? undefined : -1),
  },
  {
    at: [`${FETCHED}.AbortedTransactions`],
    expected: 'Only a read_committed consumer gets aborted transactions.',
    holds: (field, { request }) => !isFilled(field) || isFilled(request.get('IsolationLevel')),
  },
  {
    at: [`${FETCHED}.Records.partitionLeaderEpoch`],
    expected: 'The leader writes its epoch, as in Metadata, into each batch that it appends.',
    is({ parent: batch, layout }, { topic }) {
      const isOwn = topic.log.isOwnBatch(layout.bytes.subarray(layout.start(batch.row)))
      return isOwn ? topic.leaderEpochs.get(indexOf(batch)) : undefined
    },
  },
  {
    at: [`${LISTED}.Timestamp`],
    expected: 'Timestamp is -1 for the start and the end of the log, and if no record was found.',
    is(field, situation) {
      const isSearch = askedTime(situation) >= 0 || askedTime(situation) === MAX_TIMESTAMP
      return isSearch && field.sibling('Offset').number >= 0 ? undefined : -1
    },
  },
  {
    at: [`${LISTED}.LeaderEpoch`],
    expected: 'ListOffsets gives the leader epoch of the offset, or -1 if no record was found.',
    is(field, situation) {
      const { topic } = situation
      if (field.sibling('Offset').number < 0) return -1
      const epoch = topic.leaderEpochs.get(indexOf(field))
      return epoch === 0 || askedTime(situation) === LATEST ? epoch : undefined
    },
  },
  {
    at: ['OffsetForLeaderEpoch.Topics.Partitions.LeaderEpoch'],
    expected: 'For the present leader epoch, OffsetForLeaderEpoch responds with that epoch.',
    is: (field, { topic }) =>
      field.parent.sibling('Topic').value === topic.name
        ? topic.leaderEpochs.get(field.sibling('Partition').number)
        : undefined,
  },
  {
    at: ['InitProducerId.ProducerEpoch'],
    expected: 'A producer without a transactional id starts in epoch 0.',
    is: (_, { request }) => (isFilled(request.get('TransactionalId')) ? undefined : 0),
  },
  {
    at: ['InitProducerId.OngoingTxnProducerId', 'InitProducerId.OngoingTxnProducerEpoch'],
    expected: 'Without KeepPreparedTxn, no transaction stays open.',
    is: () => -1,
  },
  {
    at: ['EndTxn.ProducerId'],
    expected: 'A producer keeps its id after a transaction, until its epochs run out.',
    is: echo,
  },
  {
    at: ['EndTxn.ProducerEpoch'],
    expected: 'From v5 on, EndTxn gives the producer its next epoch (KIP-890).',
    is: (_, { request }) => request.get('ProducerEpoch').number + 1,
  },
]

const GROUP_RULES: readonly FieldRule[] = [
  {
    at: within(COORDINATORS, 'NodeId'),
    expected: 'The only broker coordinates all groups and transactions.',
    is: (_, { topic }) => (topic.nodeCount === 1 ? topic.nodeId : undefined),
  },
  {
    at: within(COORDINATORS, 'Host', 'Port'),
    expected: 'A coordinator has one address, for groups and for transactions.',
    sameFor: (field) => String(field.sibling('NodeId').number),
  },
  {
    at: ['JoinGroup.ProtocolType', 'SyncGroup.ProtocolType', 'SyncGroup.ProtocolName'],
    expected: 'The response names the group’s protocol type and protocol (KIP-559).',
    is: echo,
  },
  {
    at: ['JoinGroup.ProtocolName'],
    expected: 'The coordinator chooses the protocol that all members list first.',
    is: (_, { request }) => request.get('Protocols').elements[0]?.get('Name'),
  },
  {
    at: ['JoinGroup.SkipAssignment'],
    expected: 'Only a static leader that restarts skips the assignment (KIP-814).',
    is: (_, { request }) => (isFilled(request.get('GroupInstanceId')) ? undefined : false),
  },
  {
    at: ['JoinGroup.Members'],
    expected: 'Only the leader gets the members.',
    holds: (field) => !isFilled(field) || field.sibling('Leader').value === field.sibling('MemberId').value,
  },
  {
    at: ['JoinGroup.Members.GroupInstanceId'],
    expected: 'The leader gets the instance id of each member, or null.',
    is: (field, situation) =>
      field.sibling('MemberId').value === field.body.get('MemberId').value ? echo(field, situation) : undefined,
  },
  {
    at: ['LeaveGroup.Members.GroupInstanceId'],
    expected: 'LeaveGroup repeats the instance id of each member, or null.',
    is: ({ name }, { request }) => request.get('Members').elements[0]?.get(name),
  },
  { at: within(MEMBERS, 'ClientHost'), expected: 'A member is described with its host.', holds: isFilled },
  { at: within(MEMBERS, 'ClientId'), expected: 'A member is described with its client id.', is: () => 'wirescope' },
  onRequest('DescribeGroups.Groups.AuthorizedOperations', 'IncludeAuthorizedOperations'),
  onRequest('ConsumerGroupDescribe.Groups.AuthorizedOperations', 'IncludeAuthorizedOperations'),
  {
    at: ['ConsumerGroupHeartbeat.MemberEpoch'],
    expected: 'A member that leaves gets its epoch -1 back.',
    is: (_, { request }) => (request.get('MemberEpoch').number === -1 ? -1 : undefined),
  },
  {
    at: within(['ConsumerGroupDescribe.Groups'], 'GroupEpoch', 'AssignmentEpoch'),
    expected: 'In a stable group, the group, its assignment and its members have one epoch.',
    is: ({ parent: group }) =>
      group.get('GroupState').value === 'Stable' ? group.get('Members').elements[0]?.get('MemberEpoch') : undefined,
  },
  {
    at: ['ConsumerGroupDescribe.Groups.AssignorName'],
    expected: 'A group is described with its assignor.',
    holds: isFilled,
  },
  {
    at: ['ConsumerGroupDescribe.Groups.Members.SubscribedTopicNames'],
    expected: 'A member is described with the topics to which it has subscribed.',
    holds: ({ elements }, { topic }) => elements.length === 1 && elements[0]!.value === topic.name,
  },
  {
    at: ['ConsumerGroupDescribe.Groups.Members.MemberType'],
    expected: 'A member with the consumer protocol has the type 1 (KIP-1099).',
    is: () => 1,
  },
  {
    at: within(COMMITS, 'Metadata'),
    expected: 'An offset without metadata has an empty string, not null.',
    is: (field) => (field.value === null || field.sibling('CommittedOffset').number < 0 ? '' : undefined),
  },
  {
    at: within(COMMITS, 'CommittedLeaderEpoch'),
    expected: 'A partition without a committed offset has the leader epoch -1.',
    is: (field) => (field.sibling('CommittedOffset').number < 0 ? -1 : undefined),
  },
]

const ADMIN_RULES: readonly FieldRule[] = [
  {
    at: within(['CreateTopics.Topics'], 'NumPartitions', 'ReplicationFactor'),
    expected: 'CreateTopics returns the numbers that the request names, or else the defaults that it took (KIP-525).',
    holds(field, situation) {
      const asked = askedTopic(situation).get(field.name).number
      return !hasSettings(field) || (asked > 0 ? field.number === asked : field.number > 0)
    },
  },
  {
    at: ['CreateTopics.Topics.Configs'],
    expected: 'CreateTopics returns all configs of the topic, with the defaults (KIP-525).',
    holds: (field) => !hasSettings(field) || findElement(field, 'Name', 'cleanup.policy') !== undefined,
  },
  {
    at: ['CreateTopics.Topics.Configs.Value'],
    expected: 'CreateTopics returns the configs that the request sets.',
    is: (field, situation) =>
      findElement(askedTopic(situation).get('Configs'), 'Name', field.sibling('Name').value)?.get('Value'),
  },
  {
    at: ['CreateTopics.Topics.Configs.ConfigSource'],
    expected: 'ConfigSource is 1 for a config that the request sets, and above 1 for a default.',
    holds: (field, situation) =>
      findElement(askedTopic(situation).get('Configs'), 'Name', field.sibling('Name').value)
        ? field.number === SET_FOR_TOPIC
        : field.number > SET_FOR_TOPIC,
  },
  {
    at: ['CreateTopics.Topics.Configs.Value', `${CONFIGS}.Value`],
    expected: 'CreateTopics and DescribeConfigs agree on the default of a config.',
    sameFor: (field) =>
      field.sibling('ConfigSource').number === DEFAULT_CONFIG &&
      field.parent.sibling('ResourceType').number !== RESOURCE_TYPES.broker
        ? showValue(field.sibling('Name'))
        : undefined,
  },
  {
    at: [`${CONFIGS}.ConfigSource`],
    expected: 'ConfigSource says where a value comes from: 0 is unknown, and 1 only for what is set for the topic.',
    holds: (field, { topic }) => field.number > (topic.isNew && isCommonConfig(field) ? SET_FOR_TOPIC : 0),
  },
  {
    at: [`${CONFIGS}.ConfigType`],
    expected: 'ConfigType is the type of the config, such as 2 (string), 3 (int), 5 (long) or 7 (list). 0 is unknown.',
    is: (field) => (isCommonConfig(field) ? COMMON_CONFIGS.get(field.sibling('Name').value as string) : undefined),
  },
  {
    at: within([CONFIGS], 'ReadOnly', 'IsSensitive'),
    expected: 'The common configs of a topic can be altered, and are no secrets.',
    is: (field) => (isCommonConfig(field) ? false : undefined),
  },
  {
    at: [`${CONFIGS}.Value`],
    expected: 'A config has its value or its default, unless it is sensitive.',
    holds: (field) => field.value !== null || !isCommonConfig(field),
  },
  ...['Synonyms', 'Documentation'].map((name): FieldRule => ({
    at: [`${CONFIGS}.${name}`],
    expected: `cleanup.policy has ${name} if the request has Include${name}, and else none.`,
    holds: (field, { request }) =>
      field.sibling('Name').value !== 'cleanup.policy' || isFilled(field) === isFilled(request.get(`Include${name}`)),
  })),
]

export const FIELD_RULES: readonly FieldRule[] = [...CLUSTER_RULES, ...LOG_RULES, ...GROUP_RULES, ...ADMIN_RULES]
