/**
 * What a field of a request or response holds that a proxy may have to rewrite. The schemas' `entityType`, the types and
 * the tap's rule for addresses say most of it. `LISTED` has the rest.
 */
import { resolveMessage } from '../schema/resolve.ts'
import type { FieldSchema, MessageSchema, ResolvedStruct } from '../schema/types.ts'
import { isBroker } from './forward/broker-plans.ts'

/** The labels, by the names that URLs and copies have. */
export const CONTENT_KINDS = {
  'broker-address': 'Broker address',
  'controller-address': 'Controller address',
  'application-address': 'Application address',
  'client-host': 'Client host',
  'topic-name': 'Topic name',
  'topic-id': 'Topic id',
  'group-id': 'Group id',
  'transactional-id': 'Transactional id',
  records: 'Records',
} as const

export type ContentKind = keyof typeof CONTENT_KINDS

export interface FieldContent {
  readonly kind: ContentKind
  /** When or how the field holds it, if not always and by itself. It continues the kind's label. */
  readonly condition?: string
  /** Set if `entityType` has a value for this kind, but the field lacks it. */
  readonly isUnmarked?: true
}

const ENTITY_KINDS: Readonly<Record<string, ContentKind>> = {
  topicName: 'topic-name',
  groupId: 'group-id',
  transactionalId: 'transactional-id',
}

/** A kind is held always, or under a condition. */
type Listed = Readonly<Partial<Record<ContentKind, true | string>>>

const endpoints = (...structs: string[]): string[] => structs.flatMap((struct) => [`${struct}.Host`, `${struct}.Port`])
const IN_SHARE_KEY = 'inside group:topicId:partition if KeyType is 2'
const FORWARDED = 'inside the forwarded message, if that has one'
const IN_METRICS = 'inside the metrics, if the client labels them with it'
const AS_PATTERN = 'as a regular expression'
const inAcl = (type: number): string => `if the resource type is ${type}; it can be a prefix or *`

const LISTED: readonly (readonly [contents: Listed, paths: readonly string[]])[] = [
  [
    { 'broker-address': true },
    [
      ...endpoints('BrokerRegistrationRequest.Listeners', 'UpdateMetadataRequest.LiveBrokers.Endpoints'),
      'UpdateMetadataRequest.LiveBrokers.V0Host',
      'UpdateMetadataRequest.LiveBrokers.V0Port',
      'LeaderAndIsrRequest.LiveLeaders.HostName',
      'LeaderAndIsrRequest.LiveLeaders.Port',
    ],
  ],
  [
    { 'broker-address': 'unless EndpointType is 2', 'controller-address': 'if EndpointType is 2' },
    endpoints('DescribeClusterResponse.Brokers'),
  ],
  [{ 'controller-address': 'if a controller responds' }, endpoints('FetchResponse.NodeEndpoints')],
  [
    { 'controller-address': true },
    endpoints(
      'VoteResponse.NodeEndpoints',
      'BeginQuorumEpochRequest.LeaderEndpoints',
      'BeginQuorumEpochResponse.NodeEndpoints',
      'EndQuorumEpochRequest.LeaderEndpoints',
      'EndQuorumEpochResponse.NodeEndpoints',
      'DescribeQuorumResponse.Nodes.Listeners',
      'FetchSnapshotResponse.NodeEndpoints',
      'ControllerRegistrationRequest.Listeners',
      'AddRaftVoterRequest.Listeners',
      'UpdateRaftVoterRequest.Listeners',
      'UpdateRaftVoterResponse.CurrentLeader',
    ),
  ],
  [
    { 'application-address': true },
    endpoints(
      'StreamsGroupHeartbeatRequest.UserEndpoint',
      'StreamsGroupHeartbeatResponse.PartitionsByUserEndpoint.UserEndpoint',
      'StreamsGroupDescribeResponse.Groups.Members.UserEndpoint',
    ),
  ],
  [
    { 'client-host': true },
    [
      'DescribeGroupsResponse.Groups.Members.ClientHost',
      'ConsumerGroupDescribeResponse.Groups.Members.ClientHost',
      'ShareGroupDescribeResponse.Groups.Members.ClientHost',
      'StreamsGroupDescribeResponse.Groups.Members.ClientHost',
      'EnvelopeRequest.ClientHostAddress',
      'DescribeAclsRequest.HostFilter',
      'DescribeAclsResponse.Resources.Acls.Host',
      'CreateAclsRequest.Creations.Host',
      'DeleteAclsRequest.Filters.HostFilter',
      'DeleteAclsResponse.FilterResults.MatchingAcls.Host',
    ],
  ],
  [
    { 'group-id': true },
    [
      'InitializeShareGroupStateRequest.GroupId',
      'ReadShareGroupStateRequest.GroupId',
      'WriteShareGroupStateRequest.GroupId',
      'DeleteShareGroupStateRequest.GroupId',
      'ReadShareGroupStateSummaryRequest.GroupId',
    ],
  ],
  [{ 'group-id': 'in v0, or if KeyType is 0', 'transactional-id': 'if KeyType is 1' }, ['FindCoordinatorRequest.Key']],
  [
    {
      'group-id': `if KeyType is 0, and ${IN_SHARE_KEY}`,
      'transactional-id': 'if KeyType is 1',
      'topic-id': IN_SHARE_KEY,
    },
    ['FindCoordinatorRequest.CoordinatorKeys', 'FindCoordinatorResponse.Coordinators.Key'],
  ],
  [
    { 'topic-name': inAcl(2), 'group-id': inAcl(3), 'transactional-id': inAcl(5) },
    [
      'DescribeAclsRequest.ResourceNameFilter',
      'DescribeAclsResponse.Resources.ResourceName',
      'CreateAclsRequest.Creations.ResourceName',
      'DeleteAclsRequest.Filters.ResourceNameFilter',
      'DeleteAclsResponse.FilterResults.MatchingAcls.ResourceName',
    ],
  ],
  [
    { 'topic-name': 'if ResourceType is 2', 'group-id': 'if ResourceType is 32' },
    [
      'DescribeConfigsRequest.Resources.ResourceName',
      'DescribeConfigsResponse.Results.ResourceName',
      'AlterConfigsRequest.Resources.ResourceName',
      'AlterConfigsResponse.Responses.ResourceName',
      'IncrementalAlterConfigsRequest.Resources.ResourceName',
      'IncrementalAlterConfigsResponse.Responses.ResourceName',
      'ListConfigResourcesResponse.ConfigResources.ResourceName',
    ],
  ],
  [
    {
      'topic-name': 'inside the bytes if the protocol type is consumer',
      'application-address':
        'inside the bytes if Kafka Streams has an application.server, or if the protocol type is connect',
    },
    [
      'JoinGroupRequest.Protocols.Metadata',
      'JoinGroupResponse.Members.Metadata',
      'SyncGroupRequest.Assignments.Assignment',
      'SyncGroupResponse.Assignment',
      'DescribeGroupsResponse.Groups.Members.MemberMetadata',
      'DescribeGroupsResponse.Groups.Members.MemberAssignment',
    ],
  ],
  [
    { 'topic-name': FORWARDED, 'topic-id': FORWARDED, 'group-id': FORWARDED, 'transactional-id': FORWARDED },
    ['EnvelopeRequest.RequestData', 'EnvelopeResponse.ResponseData'],
  ],
  [
    { 'topic-name': IN_METRICS, 'group-id': IN_METRICS, 'transactional-id': IN_METRICS },
    ['PushTelemetryRequest.Metrics'],
  ],
  [
    { 'topic-name': AS_PATTERN },
    [
      'ConsumerGroupHeartbeatRequest.SubscribedTopicRegex',
      'ConsumerGroupDescribeResponse.Groups.Members.SubscribedTopicRegex',
      'StreamsGroupHeartbeatRequest.Topology.Subtopologies.SourceTopicRegex',
    ],
  ],
  [{ 'transactional-id': AS_PATTERN }, ['ListTransactionsRequest.TransactionalIdPattern']],
]

/** By the message's name and the names down to the field, joined with dots. */
export const LISTED_CONTENTS: ReadonlyMap<string, Listed> = new Map(
  LISTED.flatMap(([contents, paths]) => paths.map((path) => [path, contents] as const)),
)

/** Whether the tap takes the field at `names` for the host or the port of a broker. */
function isRewritten({ fields, tagged }: ResolvedStruct, [name, ...rest]: readonly string[]): boolean {
  if (rest.length === 0)
    return fields.some(
      (port, i) => isBroker(fields[i - 2], fields[i - 1], port) && [fields[i - 1]!.name, port.name].includes(name!),
    )
  const type = [...fields, ...tagged].find((field) => field.name === name)?.type
  const inner = type?.kind === 'array' ? type.element : type
  return inner?.kind === 'struct' && isRewritten(inner.struct, rest)
}

/** `names` lead from the message to the field, and `version` has it. */
export function listContents(
  message: MessageSchema,
  names: readonly string[],
  field: FieldSchema,
  version: number,
): FieldContent[] {
  const marked = ENTITY_KINDS[field.entityType ?? '']
  const mayBeAddress = message.type === 'response' && /Host|Port/.test(field.name)
  const contents: Listed = {
    ...(marked && { [marked]: true }),
    ...(field.type === 'records' && { records: true }),
    ...(field.type === 'uuid' && field.name === 'TopicId' && { 'topic-id': true }),
    ...(mayBeAddress && isRewritten(resolveMessage(message, version), names) && { 'broker-address': true }),
    ...LISTED_CONTENTS.get([message.name, ...names].join('.')),
  }
  return (Object.entries(contents) as [ContentKind, true | string][]).map(([kind, condition]) => ({
    kind,
    ...(condition !== true && { condition }),
    ...(kind !== marked && Object.values(ENTITY_KINDS).includes(kind) && { isUnmarked: true }),
  }))
}
