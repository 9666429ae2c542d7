/** Kafka Improvement Proposals that changed a message, with the version and the field that they brought. */
import { RECORD, type Idea } from './ideas.ts'

/** Those that added a whole API are in the catalog. */
export interface Kip extends Omit<Idea, 'name' | 'terms'> {
  readonly kip: number
}

const PARTITION = 'body.Topics[0].Partitions[0]'
const ANSWER = 'body.Responses[0].PartitionResponses[0]'

const row = (kip: number, about: string, api: string, version: number, path: string): Kip => ({
  kip,
  about,
  api,
  version,
  path,
})
const answer = (...of: Parameters<typeof row>): Kip => ({ ...row(...of), side: 'response' })

export const KIPS: readonly Kip[] = [
  answer(13, 'Byte-rate quotas: the response has the throttle time.', 'Produce', 1, 'body.ThrottleTimeMs'),
  answer(32, 'Records have timestamps, and the log can set them.', 'Produce', 2, `${ANSWER}.LogAppendTimeMs`),
  row(62, 'A rebalance has a timeout of its own.', 'JoinGroup', 1, 'body.RebalanceTimeoutMs'),
  row(74, 'A limit for the size of the whole response.', 'Fetch', 3, 'body.MaxBytes'),
  answer(78, 'Clusters have an id.', 'Metadata', 2, 'body.ClusterId'),
  row(79, 'Finds the first offset at or after a timestamp.', 'ListOffsets', 1, `${PARTITION}.Timestamp`),
  row(82, 'Record headers.', 'Produce', 3, `${RECORD}.headers[0]`),
  row(98, 'Transactions: records of a producer belong to one.', 'Produce', 3, 'body.TransactionalId'),
  answer(
    112,
    'A broker keeps running when one of its disks fails.',
    'Metadata',
    5,
    'body.Topics[0].Partitions[0].OfflineReplicas',
  ),
  answer(124, 'Quotas for the rate of requests.', 'ApiVersions', 1, 'body.ThrottleTimeMs'),
  answer(
    219,
    'Throttled clients get the response at once, and themselves wait before the next request.',
    'Produce',
    6,
    'body.ThrottleTimeMs',
  ),
  row(226, 'Configs say where their values come from.', 'DescribeConfigs', 1, 'body.IncludeSynonyms'),
  row(227, 'Fetch sessions: later requests name only what has changed.', 'Fetch', 7, 'body.SessionId'),
  answer(
    279,
    'A follower also learns the epoch that its offset belongs to.',
    'OffsetForLeaderEpoch',
    1,
    `${PARTITION}.LeaderEpoch`,
  ),
  row(290, 'Prefixed ACLs.', 'CreateAcls', 1, 'body.Creations[0].ResourcePatternType'),
  row(
    320,
    'The leader epoch of the client, so that old leaders are noticed.',
    'Fetch',
    9,
    `${PARTITION}.CurrentLeaderEpoch`,
  ),
  row(345, 'Static membership: a consumer keeps its place after a restart.', 'JoinGroup', 5, 'body.GroupInstanceId'),
  row(360, 'A producer bumps its epoch to recover from an error.', 'InitProducerId', 3, 'body.ProducerId'),
  answer(
    368,
    'Connections re-authenticate before their session expires.',
    'SaslAuthenticate',
    1,
    'body.SessionLifetimeMs',
  ),
  row(373, 'Delegation tokens for other users.', 'CreateDelegationToken', 3, 'body.OwnerPrincipalName'),
  row(
    380,
    'Brokers have an epoch, so that requests from before a restart are noticed.',
    'ControlledShutdown',
    2,
    'body.BrokerEpoch',
  ),
  row(392, 'Consumers fetch from the closest replica.', 'Fetch', 11, 'body.RackId'),
  row(394, 'A new member first gets its id, and then joins with it.', 'JoinGroup', 4, 'body.MemberId'),
  row(405, 'Tiered storage: the first offset that is still on the broker.', 'ListOffsets', 8, `${PARTITION}.Timestamp`),
  row(430, 'Responses list the operations that are allowed.', 'Metadata', 8, 'body.IncludeTopicAuthorizedOperations'),
  row(447, 'Consumers wait for the offsets of open transactions.', 'OffsetFetch', 7, 'body.RequireStable'),
  row(460, 'Unclean leader election on request.', 'ElectLeaders', 1, 'body.ElectionType'),
  answer(467, 'The response names the records that were refused.', 'Produce', 8, `${ANSWER}.RecordErrors`),
  row(482, 'Flexible versions: compact types and tagged fields.', 'Metadata', 9, 'body._tags'),
  row(511, 'Clients report their software name and version.', 'ApiVersions', 3, 'body.ClientSoftwareName'),
  answer(516, 'Topics have ids, which are never used again.', 'Metadata', 10, 'body.Topics[0].TopicId'),
  row(518, 'Groups are listed by their state.', 'ListGroups', 4, 'body.StatesFilter'),
  answer(525, 'The response has the configs of the new topic.', 'CreateTopics', 5, 'body.Topics[0].Configs'),
  answer(559, 'The response repeats type and name of the protocol.', 'JoinGroup', 7, 'body.ProtocolType'),
  row(569, 'Configs come with their type and documentation.', 'DescribeConfigs', 3, 'body.IncludeDocumentation'),
  row(699, 'Several coordinators in one request.', 'FindCoordinator', 4, 'body.CoordinatorKeys'),
  row(
    704,
    'A leader that was not in sync says so until it has recovered.',
    'AlterPartition',
    1,
    `${PARTITION}.LeaderRecoveryState`,
  ),
  row(709, 'The offsets of several groups in one request.', 'OffsetFetch', 8, 'body.Groups'),
  row(734, 'Finds the record with the highest timestamp.', 'ListOffsets', 7, `${PARTITION}.Timestamp`),
  row(800, 'A consumer says why it joins or leaves.', 'JoinGroup', 8, 'body.Reason'),
  answer(814, 'A static leader that comes back need not assign again.', 'JoinGroup', 9, 'body.SkipAssignment'),
  answer(827, 'Size and free space of a log directory.', 'DescribeLogDirs', 4, 'body.Results[0].TotalBytes'),
  row(890, 'Brokers check that a transaction is open.', 'AddPartitionsToTxn', 4, 'body.Transactions[0].VerifyOnly'),
  answer(893, 'Nullable structs.', 'ConsumerGroupHeartbeat', 0, 'body.Assignment'),
  row(
    903,
    'A replica that has lost its disk cannot get back into the ISR unnoticed.',
    'AlterPartition',
    3,
    `${PARTITION}.NewIsrWithEpochs`,
  ),
  answer(951, 'An error about a leader comes with the new leader, in tagged fields.', 'Fetch', 16, 'body._tags'),
  row(994, 'Transactions are listed by their duration.', 'ListTransactions', 1, 'body.DurationFilter'),
  row(1005, 'The last offset in tiered storage.', 'ListOffsets', 9, `${PARTITION}.Timestamp`),
  row(1023, 'The first offset that is not in tiered storage yet.', 'ListOffsets', 11, `${PARTITION}.Timestamp`),
  answer(1043, 'A group that does not exist is an error.', 'DescribeGroups', 6, 'body.Groups[0].ErrorMessage'),
  answer(1066, 'Log directories that take no new replicas.', 'DescribeLogDirs', 5, 'body.Results[0].IsCordoned'),
  row(1073, 'Fenced brokers can be listed too.', 'DescribeCluster', 2, 'body.IncludeFencedBrokers'),
  row(1075, 'A time limit for offsets that are looked up in tiered storage.', 'ListOffsets', 10, 'body.TimeoutMs'),
  answer(1102, 'A broker can tell clients to rebootstrap.', 'Metadata', 13, 'body.ErrorCode'),
  row(1142, 'Lists everything that can have configs, by type.', 'ListConfigResources', 1, 'body.ResourceTypes'),
  row(
    1152,
    'Transactions are listed by a pattern for their ids.',
    'ListTransactions',
    2,
    'body.TransactionalIdPattern',
  ),
  row(1166, 'Followers learn a new high watermark sooner.', 'Fetch', 18, `${PARTITION}.HighWatermark`),
  row(1242, 'A client says which cluster and broker it expects at an address.', 'ApiVersions', 5, 'body.ClusterId'),
]
