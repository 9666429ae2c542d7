/**
 * The values of fields in example messages, as rules that match field names. The first rule that matches wins, so the
 * most specific come first. Topics, brokers and members are in `example-cluster.ts`.
 */
import type { ExampleValue, ExampleRow } from './example-cluster.ts'

/** `at` is matched against `Message Struct.Field:kind version`. */
export interface ValueRule {
  readonly at: RegExp
  /** The elements of an array use these values in turn. */
  readonly values: readonly ExampleValue[]
  /**
   * Instead of `values`, a column of the example cluster: `topic.id`. If the elements of an array identify rows of a
   * table (`topic.topic`), the array gets one element for each row.
   */
  readonly from?: string
  /** Only for rows with these values. */
  readonly where?: ExampleRow
}

const is = (at: RegExp, ...values: readonly ExampleValue[]): ValueRule => ({ at, values })
const from = (at: RegExp, column: string, where: ExampleRow = {}): ValueRule => ({
  at,
  values: [],
  from: column,
  where,
})

/** `not-a-secret`. Kafka's documentation has `alice-secret`, so real logins have that too. */
const PASSWORD = '6e6f742d612d736563726574'

/** In hex. These values are never masked. */
export const SAMPLE_SECRETS = {
  password: PASSWORD,
  // SASL PLAIN: an empty authorization id, user and password, separated by zero bytes.
  login: `00616c69636500${PASSWORD}`,
  key: '9f2c41d87be05a6613f4c8902d7e5b1a4409e6d37c85f0b21a6894cd3e57f012',
  salt: '6b3d9e0142f7a8c5',
} as const

/** The partitions that a message is about. Many requests go to a leader, which responds only for its own. */
export const PARTITION_FILTERS: readonly { readonly at: RegExp; readonly where: ExampleRow }[] = [
  { at: /^(Vote|BeginQuorumEpoch|EndQuorumEpoch|DescribeQuorum|FetchSnapshot)Re/, where: { log: 'quorum' } },
  {
    at: /^(Produce|Fetch|ListOffsets|DeleteRecords|OffsetForLeaderEpoch|DescribeProducers|WriteTxnMarkers|AlterPartition|Share(Fetch|Acknowledge))Re[qs]/,
    where: { log: 'data', leader: 1 },
  },
  {
    at: /^(OffsetCommit|TxnOffsetCommit|OffsetFetch|LeaveGroup|(Consumer|Share)GroupHeartbeat)Re|^ConsumerProtocolAss/,
    where: { log: 'data', instance: 'shop-1' },
  },
  { at: /^Streams/, where: { log: 'data', topic: 'orders' } },
  { at: /./, where: { log: 'data' } },
]

/** Fields that an ordinary message does not fill: null if they can be, else with their default. */
export const ABSENT_FIELDS = new RegExp(
  [
    'ErrorMessage|Documentation|\\w*Cursor|Reason|AuthorizedOperations|\\w*Id(Epoch)?Pattern|DurationFilter',
    '(Principal|Host)Filter|SubscribedTopicRegex|ServerAssignor|UserEndpoint|SinkTopic|PreviousBrokerEpoch|Ongoing\\w+',
    'RecordErrors|AbortedTransactions|ForgottenTopicsData|(Offline|(?<!Reassignment\\.)Adding|Removing)Replicas|LastKnownElr|EligibleLeader\\w+',
    'NodeEndpoints|Observers|Synonyms|UnknownStateFilters|Status|PartitionsByUserEndpoint',
  ]
    .map((names) => `\\.\\w*?(${names}):`)
    .join('|') +
    '|ProduceRequest\\.TransactionalId|Topic\\.Assignments|(Fetch|Heartbeat)Request\\.RackId|SaslAuthenticateResponse\\.Auth' +
    '|OffsetFetchRequestGroup\\.Member|FetchPartition\\.(Last|LogStart)|ApiVersionsRequest\\.(ClusterId|NodeId)' +
    '|HeartbeatRequest\\.(ClientTags|Task)|HeartbeatResponse\\.(Standby|Warmup)|DescribedGroup\\.TopologyDescription',
)

/** Arrays that are empty in an ordinary message. */
export const EMPTY_ARRAYS =
  /GroupHeartbeatRequest\.(TopicPartitions|ActiveTasks):|OwnedPartitions:|RemainingPartitions:|(Standby|Warmup)Tasks:|ClientTags:|FetchPartition\.Ack|Deletions:|SourceTopicRegex:|ProducerIdFilters:|Repartition\w+:|CopartitionGroups:|GlobalStores:|Node\.(Stores|Successors):/

/** Tagged fields that are sent in an ordinary message. The others are left out. */
export const SENT_TAGS = /ApiVersionsResponse\.(Supported|Finalized)/

const MEMBER_BYTES = /(JoinGroup\w+|DescribeGroups\w+|member)\w* \w+\.(Metadata|MemberMetadata|subscription):bytes/i

/** Nested messages in bytes fields, with their version before them: `ConsumerProtocolAssignment` of the same member. */
export const NESTED_MESSAGES: readonly { readonly at: RegExp; readonly message: string; readonly version: number }[] = [
  { at: MEMBER_BYTES, message: 'ConsumerProtocolSubscription', version: 1 },
  { at: /\.(Assignment|MemberAssignment):bytes/i, message: 'ConsumerProtocolAssignment', version: 1 },
  { at: /\.RequestPrincipal:/, message: 'DefaultPrincipalData', version: 0 },
]

/** Bytes fields as hexadecimal. */
export const BYTES_RULES: readonly ValueRule[] = [
  is(/SaslAuthenticateRequest\.AuthBytes:/, SAMPLE_SECRETS.login),
  // A CreateTopics v7 request for `payments` and its response without the sizes, as a broker forwards them to the controller.
  is(/\.RequestData:/, '0013000700000007000673686f702d310002097061796d656e7473000000010003010100000075300000'),
  is(
    /\.ResponseData:/,
    '00000007000000000002097061796d656e7473876919cb7a0145fea9274750bcdf2c5c000000000000010003010000',
  ),
  is(/\.ClientHostAddress:/, 'c0a8000a'),
  is(/\.Metrics:/, '0a00'),
  is(/\.(Hmac|SaltedPassword|ServerKey|StoredKey):/, SAMPLE_SECRETS.key),
  is(/\.Salt:/, SAMPLE_SECRETS.salt),
  is(/\.key:/, '7a6f6e65'),
  is(/\.value:/, '65752d31'),
]

export const STRING_RULES: readonly ValueRule[] = [
  // The first join of a member: the coordinator responds with its id. In version 4 it would reject a member that has
  // neither a member id nor an instance id.
  is(/JoinGroupRequest\.MemberId:string (?!4$)/, ''),
  is(/^Share\w+ .*\.(GroupId|Groups|GroupIds):/, 'shop-packing'),
  is(/^Streams\w+ .*\.(GroupId|Groups|GroupIds):/, 'shop-totals'),
  is(/\w*ShareGroup\w* .*\.GroupId:/, 'shop-packing'),
  from(/Config\w*\.(Name|Key|key):|ConfigRecord\.Name|DescribeConfigs\w+\.Name:|ConfigurationKeys/, 'config.config'),
  from(/Config\w*\.(Value|value):|DescribeConfigs\w+\.Value:/, 'config.value'),
  from(/\.Documentation:/, 'config.about'),
  // Version 4 is the first that can have a feature whose lowest version is 0.
  from(/^(ApiVersionsResponse Supported|BrokerRegistrationRequest )Feature\w*\.Name:string [0-3]$/, 'feature.feature', {
    feature: 'metadata.version',
  }),
  from(/Feature\w*\.(Name|Feature):|\.Feature:/, 'feature.feature'),
  is(
    /^(Vote|BeginQ|EndQ|DescribeQ|FetchSn|AddRaft|UpdateRaft|Controller).*(Endpoint|Listener)\w*\.Name:/,
    'CONTROLLER',
  ),
  is(/(End[pP]oint|Listener)\w*\.(Name|Listener):/, 'PLAINTEXT'),
  from(/Protocol\w*\.Name:/, 'assignor.assignor'),
  is(/\.(ServerAssignor|AssignorName):/, 'uniform'),
  is(/\.ProtocolName:|\.protocol:|\.ProtocolData:|(?<!Server)\bAssignor/, 'range'),
  is(/\.protocolType:/i, 'consumer'),
  is(/(Principal|User|Scram)\w*\.(Name|User):|\.User:/, 'alice'),
  is(/\.(PrincipalName|OwnerPrincipalName|TokenRequesterPrincipalName):/, 'alice'),
  is(/Principal\w*Type:|DefaultPrincipalData\.Type:/, 'User'),
  is(/\.(Principal|PrincipalFilter|Owner|Requester|Renewers):/, 'User:alice'),
  is(/BeginTransactionRecord\.Name:/, 'create topics'),
  is(/TopologyDescriptionNode\.Name:/, 'KSTREAM-SOURCE-0000000000'),
  from(/\.CoordinatorKeys:|FindCoordinatorRequest\.Key:|Coordinator\.Key:/, 'group.group'),
  is(/\.EntityType:/, 'client-id'),
  is(/\.(EntityName|Match):/, 'shop-1'),
  is(/(ClientQuotaRecord|OpData|ValueData)\.Key:/, 'producer_byte_rate'),
  is(/KeyValue\.Key:/, 'cleanup.policy'),
  is(/KeyValue\.Value:/, 'compact'),
  from(/\.(GroupId|Groups|GroupIds|GroupsNames|group):/, 'group.group'),
  is(/\.(GroupState|StatesFilter):/, 'Stable'),
  is(/\.UnknownStateFilters:/, 'Asleep'),
  is(/\.(GroupType|TypesFilter):/, 'classic'),
  is(/\.(TransactionState|StateFilters):/, 'Ongoing'),
  is(/\.\w*TransactionalIdPattern:/, 'billing-.*'),
  is(/\.\w*TransactionalIds?:/, 'billing-1'),
  from(/^(ConsumerGroup|Share|StreamsGroup)\w+ .*\.MemberId:/, 'member.uuid'),
  from(/\.(Leader|MemberId|memberId):/i, 'member.member'),
  from(/\.\w*InstanceId:/i, 'member.instance'),
  from(/\.(ClientHost|HostFilter):/i, 'member.host'),
  from(/\.ClientId:/i, 'member.instance'),
  is(/(Acl\w*|AccessControlEntryRecord)\.Host:/, '*'),
  is(/AddRaftVoterRequest .*\.Host:/, 'broker-3.example'),
  from(/\.(Host|V0Host|HostName):/, 'broker.host'),
  is(/\.ClientSoftwareName:/, 'apache-kafka-java'),
  is(/\.ClientSoftwareVersion:/, '4.4.0'),
  is(/\.ClusterId:/, 'd2lyZXNjb3BlLWthZmthLg'),
  from(/(Member|Request)\w*\.RackId:/, 'member.rack'),
  from(/\.(Rack|RackId|Racks):/, 'broker.rack'),
  is(/\.(LogDir|Path):/, '/var/lib/kafka/data'),
  is(/\.(SinkTopic|RepartitionSinkTopics|RepartitionSourceTopics):/, 'orders-by-customer'),
  is(/TopicInfo\.Name:/, 'shop-totals-order-counts-changelog'),
  is(/^Streams.*\.SourceTopics:|\.(ResourceName|ResourceNameFilter):/, 'orders'),
  is(/\.(SourceTopicRegex|SubscribedTopicRegex|RegularExpression):/, 'orders.*'),
  is(/\.(CommittedMetadata|Metadata):/i, ''),
  is(/\.Mechanism:/, 'PLAIN'),
  from(/\.Mechanisms:/, 'mechanism.mechanism'),
  is(/\.\w*ErrorMessage:/, 'Success'),
  is(/\.StatusDetail:/, 'All source topics are there.'),
  is(/\.Reason:/, 'the consumer is being closed'),
  is(/\.(SubtopologyId):/, '0'),
  from(/\.ProcessId:/, 'member.process'),
  is(/\.TokenId:/, 'ZT3lY0PjQ5aXw8RkN1cVbg'),
  is(/\.Stores:/, 'order-counts'),
  is(/\.RequestedMetrics:/, 'org.apache.kafka.consumer.'),
  is(/\.namedTopology:/, 'main'),
  is(/Successors:/, 'KSTREAM-SINK-0000000001'),
  from(/\.(\w*Topics?|TopicName|TopicNames|SubscribedTopicNames|Name):/i, 'topic.topic'),
]

export const UUID_RULES: readonly ValueRule[] = [
  // A request by name has no id beside it.
  is(/MetadataRequestTopic\.TopicId:|DeleteTopicState\.TopicId:/, 'AAAAAAAAAAAAAAAAAAAAAA'),
  is(/DirectoryData\.Id|\.LogDirs:|(Offline|Cordoned)LogDirs/, 'qM1YtB7wSzKc0uXeJ9LgFQ'),
  is(
    /(Vote|BeginQuorumEpoch)Request .*VoterDirectoryId|EndQuorumEpochRequest .*CandidateDirectoryId/,
    'Zr4oC6nHRbaD2iVmP8TkEw',
  ),
  is(/(Add|Remove)RaftVoterRequest\.VoterDirectoryId/, 'eU5sGy0JQwiX3lNfA7OtYA'),
  from(/Director/, 'broker.directory'),
  from(/\.(TopicId|topicId):|TopicIdPartitionEntry\.Id/, 'topic.id'),
  is(/ClientInstanceId/, 'wS0bT9eKQ4uL7iRzH3dMfA'),
  is(/Controller.*IncarnationId/, 'tR5kV8yLQbC0nWgX2uEjHw'),
  is(/IncarnationId/, 'c3ZpN6oSTmK9aYfUe1IqDg'),
  is(/./, 'nJ6aV1tXR0qP5yGcE8oUkw', 'bD9mL4hZSxKf2wYrN7uQjQ'),
]

export const NUMBER_RULES: readonly ValueRule[] = [
  is(/InitProducerIdRequest\.Producer/, -1),
  // A tagged field is only sent with another value than its default, here because the configs may not be read.
  is(/\.TopicConfigErrorCode:/, 29),
  is(/ErrorCode:/i, 0),
  from(/ApiVersion\.ApiKey:/, 'api.api'),
  from(/ApiVersion\.MinVersion:/, 'api.from'),
  from(/ApiVersion\.MaxVersion:/, 'api.to'),
  is(/\.RequestApiKey:/, 18),
  is(/\.RequestApiVersion:/, 0),
  is(/\.CorrelationId:/, 7),
  // A finalized feature has a single level, the newest.
  from(/FinalizedFeatureKey\.MinVersionLevel:/, 'feature.to'),
  from(/Feature\w*\.(Min\w*Version\w*):/, 'feature.from'),
  from(/Feature\w*\.(Max\w*Version\w*|FeatureLevel):/, 'feature.to'),
  is(/\.KRaftVersion:/, 1),
  is(/ConsumerGroupRegularExpressionValue\.Version/, 42),
  is(/SubscriptionInfoData\.(version|latestSupportedVersion)|AssignmentInfo/, 11),
  is(/\.(Version):/, 0),
  is(/\.TransactionVersion:|ClientTransactionVersion/, 2),
  is(/^(Vote|BeginQ|EndQ|DescribeQ|FetchSn|AddRaft|UpdateRaft|Controller).*Port:/, 9093),
  is(/\.(\w*Port):/, 9092),
  is(/(Fetch|ListOffsets|OffsetForLeaderEpoch)Request\.ReplicaId:/, -1),
  is(/\.Acks:/, -1),
  is(/\.(AddingReplicas|RemovingReplicas|OfflineReplicas|LastKnownElr|EligibleLeaderReplicas):/, 3),
  is(/\.PreferredReadReplica:/, -1),
  is(/FetchRequest\.SessionEpoch:|\.ZkVersion:/i, 0),
  // Broker 1 asks broker 2 for its vote, and there is no leader yet.
  is(/(Vote|BeginQuorumEpoch)Request\.VoterId:/, 2),
  is(/VoteResponse .*\.LeaderId:/, -1),
  is(/(Unregister|RemoveRaft|AddRaft)\w+Request\.\w+Id:/, 3),
  // A member joins with epoch 0, and a share session opens with it.
  is(/HeartbeatRequest\.MemberEpoch:|ShareFetchRequest\.ShareSessionEpoch:/, 0),
  is(/\.(MemberEpoch|ShareSessionEpoch):int32/, 1),
  is(/\.(GenerationId\w*|GroupEpoch|AssignmentEpoch|LastEpoch):int32/i, 1),
  // A candidate begins a new epoch, in which nothing is written yet.
  is(/VoteRequest .*\.LastOffsetEpoch:/, 4),
  is(/^(Vote|BeginQ|EndQ|DescribeQ|FetchSn|UpdateRaft).*Epoch:int32/, 5),
  // The end of a transaction gives its producer the next epoch.
  is(/(EndTxnResponse|WritableTxnMarker)\.ProducerEpoch:int16 (?!1$)/, 1),
  is(/Epoch:int(32|16)/, 0),
  from(/(Partition|LeaderIdAndEpoch)\w*\.(LeaderId|Leader):/, 'partition.leader'),
  // The leader resigns, and names the others.
  is(/\.PreferredSuccessors:|EndQuorumEpochRequest .*\.CandidateId:|FetchSnapshotRequest\.ReplicaId:/, 2),
  is(/\.(LeaderId|Leader|ControllerId|CandidateId|VotedId):/, 1),
  from(
    /\.(Isr|NewIsr|IsrNodes|Replicas|ReplicaNodes|BrokerIds|PreferredSuccessors|NodeId|BrokerId|ReplicaId|VoterId|Id|\w+Voters):/,
    'broker.broker',
  ),
  // As many as the topology needs.
  is(/TopicInfo\.(Partitions|ReplicationFactor):/, 0),
  from(/\.NumPartitions:/, 'topic.partitions'),
  is(/CreatePartitionsTopic\.Count:/, 6),
  from(
    /\.(PartitionId|Partition|PartitionIndex|Index|PartitionIds|PartitionIndexes|Partitions|PartitionIndexs):/i,
    'partition.partition',
  ),
  is(/\.ReplicationFactor:/, 3),
  is(/\.ThrottleTimeMs:|\.BatchIndex:|\.OffsetDelta:/, 0),
  is(/\.ProducerIdLen:/, 1000),
  is(/\.(MaxWaitMs|AcceptableRecoveryLagLegacy):/, 500),
  is(/\.MinBytes:/, 1),
  is(/\.(PartitionMaxBytes|TelemetryMaxBytes):/, 1048576),
  is(/\.MaxBytes:/, 52428800),
  is(/\.(SessionTimeoutMs|sessionTimeout):/, 45000),
  is(/\.(RebalanceTimeoutMs|rebalanceTimeout):/, 300000),
  is(/\.HeartbeatIntervalMs:/, 3000),
  is(/\.TransactionTimeoutMs:/, 60000),
  is(/\.PushIntervalMs:|TaskOffsetIntervalMs|AcquisitionLockTimeoutMs/, 30000),
  is(/timeoutMs:/i, 30000),
  is(/OffsetCommit.*\.(RetentionTimeMs|CommitTimestamp):/, -1),
  is(/\.(RetentionTimeMs|MaxLifetimeMs|ExpiryTimePeriodMs):/, 604800000),
  is(/\.(RenewPeriodMs):/, 86400000),
  is(/\.SessionLifetimeMs:/, 0),
  is(/\.DurationFilter:/, 10000),
  // -1 requests the latest offset, which has no timestamp; and the topic does not use log-append time.
  is(/ListOffsetsPartition\w*\.Timestamp:|\.LogAppendTimeMs:/, -1),
  // The token is valid for as long as requested: a day when it is renewed, otherwise a week.
  is(/RenewDelegationToken.*ExpiryTimestamp/, 1772530200000),
  is(/DelegationToken.*(Expiry|Max)Timestamp/, 1773048600000),
  // 2026-03-02 09:30:00 UTC, and a minute later.
  is(/ExpiryTimestamp|MaxTimestamp|LastTimestamp|expireTimestamp/, 1772443860000),
  is(/ReplicaState\.Last\w+Timestamp:/, 1772443800000),
  is(/Timestamp|TimeMs:/i, 1772443800000, 1772443860000),
  is(/AuthorizedOperations:/, 264),
  is(/\.Iterations:/, 4096),
  is(/PartitionSnapshot\.Size:/, 4096),
  is(/\.SegmentSizeInBytes:/, 199),
  from(/\.PartitionSize:/, 'partition.size'),
  is(/\.TotalBytes:/, 536870912000),
  is(/\.UsableBytes:/, 322122547200),
  is(/\.Position:/, 136),
  is(/FetchRequest\.SessionId:/, 0),
  is(/\.(SessionId|SubscriptionId):/, 811204),
  is(/\.\w*ProducerId(Start|Filters)?:/, 4000),
  // Offsets in the log of the cluster's metadata.
  is(/\.(BrokerEpoch|PreviousBrokerEpoch|ReplicaEpoch|Epoch|FinalizedFeaturesEpoch):int64/, 5016),
  // The share group has not acknowledged any record.
  from(/ShareGroupOffsets.*\.Lag:/, 'partition.end'),
  is(/\.(OffsetLag|Lag|AcceptableRecoveryLag):/, 0),
  // The first record is deleted.
  is(/DeleteRecords.*\.(Offset|LowWatermark):/, 1),
  // No transaction is open.
  is(/\.CurrentTxnStartOffset:/, -1),
  is(/\.(FetchOffset|LogStartOffset|FirstOffset|StartOffset|BaseOffset|UnstableOffset):/, 0),
  is(/^Vote.*\.LastOffset:/, 5120),
  is(/ShareGroupState.*\.LastOffset:/, 0),
  is(/\.LastOffset:/, 2),
  is(/\.CurrentMetadataOffset:/, 5119),
  from(/offset\w*:int64|Watermark:/i, 'partition.end'),
  is(/\.MetadataHash:/, 6148914691236517),
  is(/\.Crc:/, 3735928559),
  is(/(LeaderChangeMessage|ControlRecordTypeSchema)\.Type:/, 1),
  is(/\.ResourceTypes?:|\.ResourceTypeFilter:/, 2),
  is(/\.(PatternType|PatternTypeFilter|ResourcePatternType):/, 3),
  is(/(DescribeAclsRequest|DeleteAclsFilter)\.(PermissionType|Operation):/, 1),
  is(/\.PermissionType:/, 3),
  is(/(Acl|AccessControlEntry)\w*\.Operation:/, 3),
  is(/\.(ConfigSource|Source):/, 1),
  from(/\.ConfigType:/, 'config.type'),
  is(/\.IsolationLevel:/, 0),
  // Released by its consumer, so that another can acquire it.
  is(/\.(DeliveryState|DeliveryCompleteCount):/, 0),
  is(/\.(AcknowledgeTypes|AcceptedCompressionTypes):/, 1),
  is(/\.UpgradeType:/, 1),
  is(/\.MatchType:|\.KeyType:|\.ElectionType:|\.ConfigOperation:|\.SecurityProtocol:|\.CompressionType:/, 0),
  is(/\.LeaderRecoveryState:|\.ShareAcquireMode:/, 0),
  is(/\.(DeliveryCount|Count|MaxNumOffsets):/, 1),
  is(/\.(MaxRecords|BatchSize):/, 500),
  is(/\.ResponsePartitionLimit:/, 2000),
  is(/Sequence:/, 2),
  is(/:float64/, 1048576),
  is(/(Source|Repartition)\w*:int16/, 0),
]

/** Flags that are false in a typical message; all others are true. */
export const FALSE_FLAGS =
  /\.(IsInternal|IsNew|IsFenced|Fenced|IsSensitive|ReadOnly|IsDefault|ValidateOnly|VerifyOnly|Remove|DeletePartitions?|Want\w+|ShouldShutDown|InControlledShutdown|IsMigratingZkBroker|(?<!ApiVersionsResponse\.)ZkMigrationReady|Shutdown\w+|Terminating|IsFutureKey|TokenAuthenticated|IsCordoned|PreVote|Enable2Pc|KeepPreparedTxn|SkipAssignment|Include\w+|IsRenewAck|AllowDowngrade|IsClassic|Strict|TopologyDescriptionRequired|RequireStable):/i
