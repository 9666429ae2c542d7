/** Which fields say what a frame is about, by what the schemas say of them. */
import type { Wanted } from '../message/skim.ts'

/** What a field tells. */
export const WHATS = [
  ...(['client', 'topic', 'topicId', 'group', 'error', 'records', 'throttle', 'acks', 'maxWait', 'isolation'] as const),
  ...(['reason', 'node', 'host', 'port', 'partition', 'leader', 'highWatermark', 'stableOffset'] as const),
  ...(['session', 'epoch', 'forgotten', 'forgottenId', 'forgottenPartition'] as const),
  ...(['subscription', 'assignment', 'keyType', 'forwarded'] as const),
]
export type What = (typeof WHATS)[number]

/** Fields of single messages, by their names in the schema. */
const FIELDS: Readonly<Record<string, Readonly<Record<string, What>>>> = {
  ProduceRequest: { Acks: 'acks' },
  ProduceResponse: { Index: 'partition', LeaderId: 'leader' },
  FetchRequest: {
    ...{ MaxWaitMs: 'maxWait', IsolationLevel: 'isolation', SessionId: 'session', SessionEpoch: 'epoch' },
    Partition: 'partition',
  },
  FetchResponse: {
    ...{ SessionId: 'session', PartitionIndex: 'partition', LeaderId: 'leader' },
    ...{ HighWatermark: 'highWatermark', LastStableOffset: 'stableOffset' },
  },
  ShareFetchRequest: { MaxWaitMs: 'maxWait' },
  MetadataResponse: { NodeId: 'node', Host: 'host', Port: 'port', PartitionIndex: 'partition', LeaderId: 'leader' },
  FindCoordinatorRequest: { KeyType: 'keyType', Key: 'group', CoordinatorKeys: 'group' },
  FindCoordinatorResponse: { Key: 'group', NodeId: 'node', Host: 'host', Port: 'port' },
  JoinGroupRequest: { RebalanceTimeoutMs: 'maxWait', Reason: 'reason', Metadata: 'subscription' },
  JoinGroupResponse: { Metadata: 'subscription' },
  SyncGroupRequest: { Assignment: 'assignment' },
  SyncGroupResponse: { Assignment: 'assignment' },
  DescribeGroupsResponse: { MemberMetadata: 'subscription', MemberAssignment: 'assignment' },
  LeaveGroupRequest: { Reason: 'reason' },
  EnvelopeRequest: { RequestData: 'forwarded' },
}

export const wanted: Wanted<What> = ({ name, type, schema }, message, parent) => {
  const { kind } = type
  if (message.schema.type === 'header') return name === 'ClientId' ? 'client' : undefined
  if (parent?.name === 'ForgottenTopicsData')
    return kind === 'uuid' ? 'forgottenId' : kind === 'string' ? 'forgotten' : 'forgottenPartition'
  const own = FIELDS[message.schema.name]?.[name]
  if (own !== undefined) return own
  if (name === 'ThrottleTimeMs') return 'throttle'
  if (kind === 'records') return 'records'
  if (kind === 'uuid') return /^topicid$/i.test(name) ? 'topicId' : undefined
  if (kind === 'int16') return /errorcode$/i.test(name) ? 'error' : undefined
  const of = kind === 'array' ? type.element.kind : kind
  if (of !== 'string') return undefined
  const { entityType } = schema
  return entityType === 'topicName'
    ? 'topic'
    : entityType === 'groupId' || entityType === 'transactionalId'
      ? 'group'
      : undefined
}
