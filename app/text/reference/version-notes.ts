/** What each version of an API changes in behaviour, and the KIP behind it. The fields that change are in the schemas. */
import type { ApiInfo } from '../../../codec/index.ts'

const FLEXIBLE = 'Lengths become compact, and tagged fields can be added without a new version (KIP-482).'
const THROTTLE_TIME = 'The response says how long the client was throttled for exceeding a quota (KIP-124).'
const THROTTLE_AFTER =
  'A throttled client must wait for ThrottleTimeMs itself: the broker responds first, instead of delaying the response (KIP-219).'
const FENCED =
  'A producer that was replaced by a newer one gets PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH (KIP-588).'
const ABORTABLE = 'The client declares that it understands TRANSACTION_ABORTABLE (KIP-890).'
const STATIC_MEMBER =
  'A member can send its group.instance.id, so that the coordinator can lock out an older member with the same ID (KIP-345).'
const MUTATION_QUOTA =
  'A client that exceeds its quota of partition changes gets THROTTLING_QUOTA_EXCEEDED, instead of only being delayed (KIP-599).'
const PREFIXED_ACLS = `An ACL can cover all names with a prefix (KIP-290). ${THROTTLE_AFTER}`
const USER_ACLS = 'An ACL can have the resource type USER, for creating and describing another user’s tokens (KIP-373).'
const BROKER_EPOCH =
  'The request has the broker’s epoch, so the broker can ignore requests from before its restart (KIP-380).'
const FROM_KRAFT = 'A KRaft controller can send this request during a migration from ZooKeeper (KIP-866).'
const OFFSETS_BY_ID = 'Topics are named by ID, so offsets cannot be confused with those of a deleted topic of that name'
const SHARE_STABLE = 'The first stable version. Version 0 was the early access of Kafka 4.0 (KIP-932).'
const DYNAMIC_QUORUM =
  'Voters have directory IDs, and the leader’s endpoints are sent, so that voters can change (KIP-853).'

/** By API and version. The first flexible version needs no entry of its own. */
const NOTES: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  Produce: {
    1: 'The response says how long the producer was throttled for exceeding its byte rate (KIP-13).',
    2: 'Messages can be in format 1, which has timestamps (KIP-32).',
    3: 'Each partition takes one batch in format 2, which brings idempotence, transactions (KIP-98) and headers (KIP-82).',
    4: 'The producer declares that it understands KAFKA_STORAGE_ERROR, the error of a failed disk (KIP-112).',
    5: 'The response has the log start offset. From it, a producer can tell that its earlier records expired and were not lost.',
    6: THROTTLE_AFTER,
    7: 'Batches may be compressed with zstd (KIP-110).',
    8: 'The response names the records that made the broker refuse a batch (KIP-467).',
    10: 'NOT_LEADER_OR_FOLLOWER comes with the new leader and its address, so the producer can retry at once (KIP-951).',
    11: 'A write outside an open transaction gets TRANSACTION_ABORTABLE instead of INVALID_TXN_STATE (KIP-890).',
    12: 'The leader adds the partition to the transaction, so the producer sends no AddPartitionsToTxn. A transactional producer may use this version only with transaction.version 2 (KIP-890).',
    13: 'Topics are named by ID, so records cannot reach a new topic with the name of a deleted one (KIP-516).',
  },
  Fetch: {
    1: 'The response says how long the consumer was throttled for exceeding its byte rate (KIP-13).',
    2: 'The client can read messages in format 1, which has timestamps (KIP-32).',
    3: 'The whole response has a size limit. Partitions are read in the order of the request, and the first batch is returned even if it is too large (KIP-74).',
    4: 'The client can read batches in format 2, and can ask for committed records only (KIP-98).',
    5: 'Leader and followers exchange their log start offsets, which DeleteRecords needs (KIP-107).',
    6: 'A failed disk gives KAFKA_STORAGE_ERROR. Earlier versions get NOT_LEADER_OR_FOLLOWER for it (KIP-112).',
    7: 'Within a fetch session, requests and responses list only the partitions that changed (KIP-227).',
    8: THROTTLE_AFTER,
    9: 'The broker checks the sender’s leader epoch, which exposes stale metadata on either side (KIP-320).',
    10: 'The client can read batches that are compressed with zstd (KIP-110).',
    11: 'The leader can send a consumer to a replica in its own rack (KIP-392).',
    12: 'The response tells a follower where its log diverges, and the KRaft quorum replicates with Fetch (KIP-595).',
    13: 'Topics are named by ID. An unknown one gets UNKNOWN_TOPIC_ID (KIP-516).',
    14: 'A follower that asks for records which are only in remote storage gets OFFSET_MOVED_TO_TIERED_STORAGE (KIP-405).',
    15: 'A follower sends its broker epoch, so that it cannot count as in sync because of a fetch from before its restart (KIP-903).',
    16: 'An error about the leader comes with the new leader and its address (KIP-951).',
    17: 'A replica of the metadata log identifies itself by its directory ID too (KIP-853).',
    18: 'A replica of the metadata log sends the high watermark that it knows, and the leader responds at once if it has a newer one (KIP-1166).',
  },
  ListOffsets: {
    1: 'The broker finds the first record at or after a timestamp. Version 0 returns the start offsets of segments (KIP-79).',
    2: `With read_committed, the latest offset is the last stable offset (KIP-98). ${THROTTLE_TIME}`,
    3: THROTTLE_AFTER,
    4: 'The broker checks the sender’s leader epoch, and returns the epoch of the offset (KIP-320).',
    5: 'A new leader whose high watermark still lags returns OFFSET_NOT_AVAILABLE instead of LEADER_NOT_AVAILABLE (KIP-207).',
    7: 'The timestamp -3 asks for the record with the highest timestamp (KIP-734).',
    8: 'The timestamp -4 asks for the first offset on the broker’s own disk (KIP-405).',
    9: 'The timestamp -5 asks for the last offset in remote storage (KIP-1005).',
    10: 'A lookup in remote storage has a time limit from the request (KIP-1075).',
    11: 'The timestamp -6 asks for the first offset that is not yet copied to remote storage (KIP-1023).',
  },
  Metadata: {
    1: 'A null Topics array asks for all topics, and an empty array for none. The response names the controller (KIP-4), racks and internal topics.',
    2: 'The response identifies the cluster (KIP-78).',
    3: THROTTLE_TIME,
    4: 'The client can forbid the automatic creation of the topics that it asks for.',
    5: 'The response lists the replicas that are offline, as after a disk failure (KIP-112).',
    6: `${THROTTLE_AFTER} A leader without the client’s listener gives LISTENER_NOT_FOUND instead of LEADER_NOT_AVAILABLE.`,
    7: 'Leader epochs let a client ignore metadata that is older than what it has (KIP-320).',
    8: 'The client can ask which operations it is authorized for (KIP-430).',
    10: 'The response has the ID of each topic. Asking by ID does not work yet (KIP-516).',
    11: 'The authorized operations of the cluster move to DescribeCluster (KIP-700).',
    12: 'Topics can be requested by ID (KIP-516).',
    13: 'The response can tell the client to start again from its bootstrap servers (KIP-1102).',
  },
  LeaderAndIsr: {
    1: 'The controller marks new replicas, so that a broker with a failed disk does not create the others again (KIP-112).',
    2: BROKER_EPOCH,
    3: 'The request names the replicas that a reassignment adds and removes (KIP-455).',
    5: 'Brokers learn the IDs of topics (KIP-516).',
    6: 'A leader learns that its election was unclean (KIP-704).',
    7: FROM_KRAFT,
  },
  StopReplica: {
    1: BROKER_EPOCH,
    3: 'A request with an old leader epoch gets FENCED_LEADER_EPOCH (KIP-570).',
    4: FROM_KRAFT,
  },
  UpdateMetadata: {
    1: 'A broker can have an endpoint for each security protocol.',
    2: 'Brokers learn each other’s racks.',
    3: 'Listeners have names, so that several can use one security protocol.',
    4: 'Brokers learn which replicas are offline (KIP-112).',
    5: BROKER_EPOCH,
    7: 'Brokers learn the IDs of topics (KIP-516).',
    8: FROM_KRAFT,
  },
  ControlledShutdown: {
    1: 'The request has the usual header. The header of version 0 lacks the client ID.',
    2: 'The controller ignores a request from before the broker’s restart (KIP-380).',
  },
  OffsetCommit: {
    1: 'Offsets are stored in __consumer_offsets instead of ZooKeeper, and the coordinator checks the member and its generation.',
    2: 'The client chooses how long the offsets are kept, instead of giving each a timestamp.',
    3: THROTTLE_TIME,
    4: THROTTLE_AFTER,
    5: 'Only the broker decides how long offsets are kept (KIP-211).',
    6: 'The leader epoch is stored with the offset, so that the next consumer can detect truncation (KIP-320).',
    7: STATIC_MEMBER,
    9: 'Members of the consumer protocol can commit, with their member epoch. The response can have STALE_MEMBER_EPOCH and GROUP_ID_NOT_FOUND (KIP-848).',
    10: `${OFFSETS_BY_ID} (KIP-848).`,
  },
  OffsetFetch: {
    1: 'Offsets are read from __consumer_offsets instead of ZooKeeper.',
    2: 'A null Topics array asks for all of the group’s offsets, and an error of the group is reported once (KIP-88).',
    3: THROTTLE_TIME,
    4: THROTTLE_AFTER,
    5: 'The response has the leader epoch that was committed with each offset (KIP-320).',
    7: 'A consumer can ask for UNSTABLE_OFFSET_COMMIT while an open transaction has a newer offset (KIP-447).',
    8: 'One request can ask for several groups (KIP-709).',
    9: 'A member of the consumer protocol identifies itself, and the coordinator checks its epoch (KIP-848).',
    10: `${OFFSETS_BY_ID} (KIP-848).`,
  },
  FindCoordinator: {
    1: `The request also finds transaction coordinators (KIP-98). ${THROTTLE_TIME}`,
    2: THROTTLE_AFTER,
    4: 'One request can look up several keys (KIP-699).',
    5: ABORTABLE,
    6: 'Key type 2 finds the share coordinator of a share group’s partition (KIP-932).',
  },
  JoinGroup: {
    1: 'A rebalance has its own timeout, so that the session timeout can be short while processing is slow (KIP-62).',
    2: THROTTLE_TIME,
    3: THROTTLE_AFTER,
    4: 'A new member first gets MEMBER_ID_REQUIRED with its ID, and then joins again with it (KIP-394).',
    5: 'A static member can restart and take its place again without a rebalance (KIP-345).',
    7: 'The response has the protocol type, so that a proxy can decode the members’ metadata (KIP-559).',
    8: 'The member says why it joins, for the broker’s log (KIP-800).',
    9: 'If the group’s leader is a static member and returns after a restart, it is told not to assign the partitions again (KIP-814).',
  },
  Heartbeat: { 1: THROTTLE_TIME, 2: THROTTLE_AFTER, 3: STATIC_MEMBER },
  LeaveGroup: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    3: 'One request can remove several members, and static ones by their instance ID (KIP-345).',
    5: 'The member says why it leaves, for the broker’s log (KIP-800).',
  },
  SyncGroup: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    3: STATIC_MEMBER,
    5: 'Both sides name the protocol, and the coordinator refuses one that is not the group’s (KIP-559).',
  },
  DescribeGroups: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    3: 'The client can ask which operations it is authorized for (KIP-430).',
    4: 'The response has the instance IDs of static members (KIP-345).',
    6: 'An unknown group gets GROUP_ID_NOT_FOUND instead of the state Dead (KIP-1043).',
  },
  ListGroups: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    4: 'Groups come with their state, and can be filtered by it (KIP-518).',
    5: 'Groups come with their type, and can be filtered by it (KIP-848).',
  },
  SaslHandshake: {
    1: 'The SASL messages that follow are wrapped in SaslAuthenticate, so a failure has an error code (KIP-152).',
  },
  ApiVersions: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    3: 'The client names its software (KIP-511), and the response can list features (KIP-584). The response header keeps version 0.',
    4: 'The response includes supported features whose lowest level is 0. Earlier versions leave them out, because old clients fail on them.',
    5: 'The client can say which cluster and broker it expects. Any other broker returns REBOOTSTRAP_REQUIRED (KIP-1242).',
  },
  CreateTopics: {
    1: 'A request can be validated without creating anything, and errors have messages (KIP-108).',
    2: THROTTLE_TIME,
    3: THROTTLE_AFTER,
    4: 'The number of partitions and the replication factor may be -1, for the broker’s defaults (KIP-464).',
    5: 'The response has the configs of the new topic (KIP-525).',
    6: MUTATION_QUOTA,
    7: 'The response has the ID of the new topic (KIP-516).',
  },
  DeleteTopics: {
    1: THROTTLE_TIME,
    2: THROTTLE_AFTER,
    3: 'If deletion is disabled, the error is TOPIC_DELETION_DISABLED instead of INVALID_REQUEST (KIP-322).',
    5: MUTATION_QUOTA,
    6: 'Topics can be deleted by ID (KIP-516).',
  },
  DeleteRecords: { 1: THROTTLE_AFTER },
  InitProducerId: {
    1: THROTTLE_AFTER,
    3: 'A producer can ask for a new epoch for its ID, to recover from an error (KIP-360).',
    4: FENCED,
    5: ABORTABLE,
    6: 'A transaction can take part in an external two-phase commit (KIP-939).',
  },
  OffsetForLeaderEpoch: {
    1: 'The response says to which epoch the end offset belongs, so that a follower truncates far enough (KIP-279).',
    2: 'The broker checks the sender’s leader epoch, and consumers use the API to detect truncation (KIP-320).',
    3: 'The sender says whether it is a follower or a consumer (KIP-392).',
  },
  AddPartitionsToTxn: {
    1: THROTTLE_AFTER,
    2: FENCED,
    4: 'From this version on, only brokers send the request. It can cover several transactions, and can verify a partition without adding it (KIP-890).',
    5: ABORTABLE,
  },
  AddOffsetsToTxn: { 1: THROTTLE_AFTER, 2: FENCED, 4: ABORTABLE },
  EndTxn: {
    1: THROTTLE_AFTER,
    2: FENCED,
    4: ABORTABLE,
    5: 'Each transaction ends with a new producer epoch, so that a late write cannot slip into the next one. This version needs transaction.version 2 (KIP-890).',
  },
  WriteTxnMarkers: {
    2: 'The leader learns the transaction version, and can check the marker’s epoch strictly (KIP-1228).',
  },
  TxnOffsetCommit: {
    1: THROTTLE_AFTER,
    2: 'The leader epoch is stored with the offset (KIP-320).',
    3: 'The coordinator checks the consumer’s membership, so one producer can serve all of its input partitions (KIP-447).',
    4: ABORTABLE,
    5: 'The coordinator adds the offsets to the transaction, so the producer sends no AddOffsetsToTxn. This version needs transaction.version 2 (KIP-890).',
    6: `${OFFSETS_BY_ID} (KIP-1319).`,
  },
  DescribeAcls: { 1: PREFIXED_ACLS, 3: USER_ACLS },
  CreateAcls: { 1: PREFIXED_ACLS, 3: USER_ACLS },
  DeleteAcls: { 1: PREFIXED_ACLS, 3: USER_ACLS },
  DescribeConfigs: {
    1: 'Each value comes with its source, and on request with the values that it overrides (KIP-226).',
    2: THROTTLE_AFTER,
    3: 'Each config comes with its type, and on request with its documentation (KIP-569).',
  },
  AlterConfigs: { 1: THROTTLE_AFTER },
  AlterReplicaLogDirs: { 1: THROTTLE_AFTER },
  DescribeLogDirs: {
    1: THROTTLE_AFTER,
    3: 'A client without authorization gets an error instead of an empty list (KIP-784).',
    4: 'The response has the size and free space of each volume (KIP-827).',
    5: 'The response says which directories take no new replicas (KIP-1066).',
  },
  SaslAuthenticate: {
    1: 'The broker can limit the session, and the client authenticates again before it ends (KIP-368).',
  },
  CreatePartitions: { 1: THROTTLE_AFTER, 3: MUTATION_QUOTA },
  CreateDelegationToken: { 1: THROTTLE_AFTER, 3: 'A token can be created for another user (KIP-373).' },
  RenewDelegationToken: { 1: THROTTLE_AFTER },
  ExpireDelegationToken: { 1: THROTTLE_AFTER },
  DescribeDelegationToken: { 1: THROTTLE_AFTER, 3: 'The response says who requested each token (KIP-373).' },
  DeleteGroups: {
    1: THROTTLE_AFTER,
    3: 'An error comes with a message, which gives the cause of GROUP_DELETION_FAILED.',
  },
  ElectLeaders: { 1: 'An election can be unclean (KIP-460).' },
  AlterPartitionReassignments: {
    1: 'The client can forbid a reassignment to change the replication factor (KIP-860).',
  },
  Vote: {
    1: DYNAMIC_QUORUM,
    2: 'A voter first asks for pre-votes, and raises the epoch only if a majority would elect it (KIP-996).',
  },
  BeginQuorumEpoch: { 1: DYNAMIC_QUORUM },
  EndQuorumEpoch: { 1: DYNAMIC_QUORUM },
  DescribeQuorum: {
    1: 'The response says when each replica last fetched and last caught up (KIP-836).',
    2: 'The response has directory IDs and the voters’ endpoints (KIP-853).',
  },
  AlterPartition: {
    1: 'A leader reports that it has recovered from an unclean election (KIP-704).',
    2: 'Topics are named by ID, and a fenced or stopping broker is refused for the ISR with INELIGIBLE_REPLICA (KIP-841).',
    3: 'The new ISR comes with broker epochs, so that a replica that has restarted since is refused (KIP-903).',
  },
  UpdateFeatures: {
    1: 'A downgrade says whether it may lose metadata, and a request can be validated without applying it (KIP-778).',
    2: 'The response has one result for all features.',
  },
  FetchSnapshot: { 1: DYNAMIC_QUORUM },
  DescribeCluster: {
    1: 'An admin client can ask a controller for the controllers (KIP-919).',
    2: 'Fenced brokers can be listed too (KIP-1073).',
  },
  BrokerRegistration: {
    1: 'A broker that still uses ZooKeeper can register for a migration (KIP-866).',
    2: 'The broker lists its log directories (KIP-858).',
    3: 'The broker’s previous epoch shows whether it shut down cleanly (KIP-966).',
    4: 'The broker can list features whose lowest level is 0.',
  },
  BrokerHeartbeat: {
    1: 'The broker reports log directories that have failed (KIP-858).',
    2: 'The broker reports log directories that take no new replicas (KIP-1066).',
  },
  ListTransactions: {
    1: 'Transactions can be filtered by how long they have been running (KIP-994).',
    2: 'Transactions can be filtered by a pattern for their IDs (KIP-1152).',
  },
  ConsumerGroupHeartbeat: {
    1: 'The coordinator can evaluate a subscription by pattern (KIP-848), and the consumer must generate its own member ID (KIP-1082).',
  },
  ConsumerGroupDescribe: { 1: 'The response says which members still use the classic protocol (KIP-1099).' },
  ListConfigResources: {
    1: 'The response lists any type of resource, not only subscriptions to client metrics (KIP-1142).',
  },
  ShareGroupHeartbeat: { 1: SHARE_STABLE },
  ShareGroupDescribe: { 1: SHARE_STABLE },
  ShareFetch: {
    1: SHARE_STABLE,
    2: 'MaxRecords can be a strict limit (KIP-1206), and a consumer can renew the lock of a record (KIP-1222).',
  },
  ShareAcknowledge: { 1: SHARE_STABLE, 2: 'A consumer can renew the lock of a record (KIP-1222).' },
  AddRaftVoter: {
    1: 'The leader can respond before the change is committed, for controllers that add themselves (KIP-1186).',
  },
  WriteShareGroupState: {
    1: 'The state counts the records whose delivery is complete, which gives the lag (KIP-1226).',
  },
  ReadShareGroupStateSummary: { 1: 'The response counts the records whose delivery is complete (KIP-1226).' },
  StreamsGroupHeartbeat: {
    1: 'The coordinator can ask for a description of the topology (KIP-1331), and report the status MISSING_CLIENT_TAGS.',
  },
  StreamsGroupDescribe: {
    1: 'The response can have the topology’s description (KIP-1331), and names the assignor (KIP-1357).',
  },
  DescribeShareGroupOffsets: { 1: 'The response has the lag of each partition (KIP-1226).' },
}

/** Empty for the first version of an API. */
export function versionNote(api: ApiInfo, version: number): string {
  const isFirstFlexible = version === api.flexible?.lo && version > api.versions.lo
  return [NOTES[api.name]?.[version], isFirstFlexible && FLEXIBLE].filter(Boolean).join(' ')
}

/** The versions whose notes cite a KIP. */
export const listVersionsOfKip = (kip: number, api: ApiInfo): number[] =>
  Array.from({ length: api.versions.hi + 1 }, (_, version) => version).filter((version) =>
    versionNote(api, version).includes(`(KIP-${kip})`),
  )
