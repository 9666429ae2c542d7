/** What the analysis knows of each API, apart from its fields. A test requires a row for every API of the catalog. */
import { getApi } from '../catalog/apis.ts'
import { withCatalog } from '../catalog/own-catalog.ts'
import { API } from '../catalog/api-keys.ts'

export interface ApiTraits {
  /**
   * When a healthy broker responds: at once; once followers have copied what it wrote; within the request's MaxWaitMs;
   * or once the group's other members are ready. Without it, the request has no time that we can judge.
   */
  readonly responds?: 'at-once' | 'when-replicated' | 'when-records-arrive' | 'when-group-is-ready'
  /** What a client does before its work: open a connection, or find a broker. */
  readonly setup?: 'handshake' | 'lookup'
  /** For the APIs by which members join, stay in and leave a group. */
  readonly groupProtocol?: 'classic' | 'consumer' | 'share' | 'streams'
  /** It repeats after any response, so it is never a retry. */
  readonly isHeartbeat?: true
  readonly isTelemetry?: true
  readonly hasRecords?: true
  /** Only brokers and controllers send it. */
  readonly isFromNode?: true
  /** The part of the model that follows it. */
  readonly concerns?: 'transaction' | 'quorum' | 'shares'
  /** It commits or looks up the offsets of a group. */
  readonly hasGroupOffsets?: true
  /** Its schema does not mark the group id as one. */
  readonly hidesGroupId?: true
  /** Without an error, its response says little more than that the request was done. */
  readonly isAcknowledged?: true
}

const PROMPT = { responds: 'at-once' } as const
const REPLICATED = { responds: 'when-replicated' } as const
/** It waits for the controller, a disk or a plugin, often within a timeout of its own. */
const UNTIMED = {} as const
const ACKNOWLEDGED = { isAcknowledged: true } as const
const FROM_NODE = { isFromNode: true } as const
/** A broker that is starting accepts connections before it responds. */
const HANDSHAKE = { setup: 'handshake' } as const
const TRANSACTION = { ...REPLICATED, concerns: 'transaction' } as const
/** Since Kafka 4.0, a group coordinator responds only after its earlier writes are replicated. */
const HEARTBEAT = { ...REPLICATED, isHeartbeat: true } as const

export const API_TRAITS: Readonly<Record<string, ApiTraits>> = {
  // Only with acks=all.
  Produce: { ...REPLICATED, hasRecords: true, ...ACKNOWLEDGED },
  Fetch: { responds: 'when-records-arrive', hasRecords: true },
  ListOffsets: PROMPT,
  Metadata: { ...PROMPT, setup: 'lookup' },
  LeaderAndIsr: { ...FROM_NODE, ...ACKNOWLEDGED },
  StopReplica: { ...FROM_NODE, ...ACKNOWLEDGED },
  UpdateMetadata: { ...FROM_NODE, ...ACKNOWLEDGED },
  ControlledShutdown: FROM_NODE,
  OffsetCommit: { ...REPLICATED, hasGroupOffsets: true, ...ACKNOWLEDGED },
  OffsetFetch: { ...PROMPT, hasGroupOffsets: true },
  FindCoordinator: { ...PROMPT, setup: 'lookup' },
  JoinGroup: { responds: 'when-group-is-ready', groupProtocol: 'classic' },
  Heartbeat: { ...HEARTBEAT, groupProtocol: 'classic', ...ACKNOWLEDGED },
  LeaveGroup: { ...REPLICATED, groupProtocol: 'classic', ...ACKNOWLEDGED },
  SyncGroup: { responds: 'when-group-is-ready', groupProtocol: 'classic' },
  DescribeGroups: PROMPT,
  ListGroups: PROMPT,
  SaslHandshake: HANDSHAKE,
  ApiVersions: HANDSHAKE,
  CreateTopics: UNTIMED,
  DeleteTopics: ACKNOWLEDGED,
  DeleteRecords: UNTIMED,
  InitProducerId: TRANSACTION,
  OffsetForLeaderEpoch: PROMPT,
  AddPartitionsToTxn: { ...TRANSACTION, ...ACKNOWLEDGED },
  AddOffsetsToTxn: { ...TRANSACTION, ...ACKNOWLEDGED },
  EndTxn: { ...TRANSACTION, ...ACKNOWLEDGED },
  WriteTxnMarkers: { ...TRANSACTION, ...ACKNOWLEDGED },
  TxnOffsetCommit: { ...TRANSACTION, hasGroupOffsets: true, ...ACKNOWLEDGED },
  DescribeAcls: PROMPT,
  CreateAcls: ACKNOWLEDGED,
  DeleteAcls: UNTIMED,
  DescribeConfigs: PROMPT,
  AlterConfigs: ACKNOWLEDGED,
  AlterReplicaLogDirs: ACKNOWLEDGED,
  DescribeLogDirs: UNTIMED,
  SaslAuthenticate: HANDSHAKE,
  CreatePartitions: ACKNOWLEDGED,
  CreateDelegationToken: UNTIMED,
  RenewDelegationToken: UNTIMED,
  ExpireDelegationToken: UNTIMED,
  DescribeDelegationToken: PROMPT,
  DeleteGroups: { ...REPLICATED, ...ACKNOWLEDGED },
  ElectLeaders: UNTIMED,
  IncrementalAlterConfigs: ACKNOWLEDGED,
  AlterPartitionReassignments: ACKNOWLEDGED,
  ListPartitionReassignments: UNTIMED,
  OffsetDelete: { ...REPLICATED, ...ACKNOWLEDGED },
  DescribeClientQuotas: PROMPT,
  AlterClientQuotas: ACKNOWLEDGED,
  DescribeUserScramCredentials: PROMPT,
  AlterUserScramCredentials: ACKNOWLEDGED,
  Vote: { ...FROM_NODE, concerns: 'quorum' },
  BeginQuorumEpoch: { ...FROM_NODE, concerns: 'quorum', ...ACKNOWLEDGED },
  EndQuorumEpoch: { ...FROM_NODE, concerns: 'quorum', ...ACKNOWLEDGED },
  DescribeQuorum: { concerns: 'quorum' },
  AlterPartition: FROM_NODE,
  UpdateFeatures: ACKNOWLEDGED,
  Envelope: FROM_NODE,
  FetchSnapshot: { hasRecords: true },
  DescribeCluster: PROMPT,
  DescribeProducers: PROMPT,
  BrokerRegistration: FROM_NODE,
  BrokerHeartbeat: { ...FROM_NODE, isHeartbeat: true },
  UnregisterBroker: ACKNOWLEDGED,
  DescribeTransactions: PROMPT,
  ListTransactions: PROMPT,
  AllocateProducerIds: FROM_NODE,
  ConsumerGroupHeartbeat: { ...HEARTBEAT, groupProtocol: 'consumer' },
  ConsumerGroupDescribe: PROMPT,
  ControllerRegistration: { ...FROM_NODE, ...ACKNOWLEDGED },
  GetTelemetrySubscriptions: { ...PROMPT, isTelemetry: true },
  PushTelemetry: { isTelemetry: true, ...ACKNOWLEDGED },
  AssignReplicasToDirs: { ...FROM_NODE, ...ACKNOWLEDGED },
  ListConfigResources: PROMPT,
  DescribeTopicPartitions: PROMPT,
  ShareGroupHeartbeat: { ...HEARTBEAT, groupProtocol: 'share' },
  ShareGroupDescribe: PROMPT,
  ShareFetch: { responds: 'when-records-arrive', hasRecords: true, concerns: 'shares' },
  ShareAcknowledge: { ...REPLICATED, concerns: 'shares', ...ACKNOWLEDGED },
  AddRaftVoter: ACKNOWLEDGED,
  RemoveRaftVoter: ACKNOWLEDGED,
  UpdateRaftVoter: UNTIMED,
  InitializeShareGroupState: { hidesGroupId: true, ...ACKNOWLEDGED },
  ReadShareGroupState: { hidesGroupId: true },
  WriteShareGroupState: { hidesGroupId: true, concerns: 'shares', ...ACKNOWLEDGED },
  DeleteShareGroupState: ACKNOWLEDGED,
  ReadShareGroupStateSummary: UNTIMED,
  StreamsGroupHeartbeat: { ...HEARTBEAT, groupProtocol: 'streams' },
  StreamsGroupDescribe: PROMPT,
  DescribeShareGroupOffsets: UNTIMED,
  AlterShareGroupOffsets: ACKNOWLEDGED,
  DeleteShareGroupOffsets: ACKNOWLEDGED,
  StreamsGroupTopologyDescriptionUpdate: UNTIMED,
  UnregisterController: ACKNOWLEDGED,
}

/** All rows with the same properties, so that reading one stays fast. */
const NO_TRAITS: { readonly [Trait in keyof Required<ApiTraits>]: ApiTraits[Trait] | undefined } = {
  responds: undefined,
  setup: undefined,
  groupProtocol: undefined,
  isHeartbeat: undefined,
  isTelemetry: undefined,
  hasRecords: undefined,
  isFromNode: undefined,
  concerns: undefined,
  hasGroupOffsets: undefined,
  hidesGroupId: undefined,
  isAcknowledged: undefined,
}
const byKey: (typeof NO_TRAITS | undefined)[] = []

/** An unknown API has none. */
export function traitsOf(apiKey: number): typeof NO_TRAITS {
  const known = apiKey < 0 ? NO_TRAITS : byKey[apiKey]
  if (known) return known
  // A draft can have another name for the key.
  const api = withCatalog(undefined, () => getApi(apiKey))
  return api ? (byKey[apiKey] = { ...NO_TRAITS, ...API_TRAITS[api.name] }) : NO_TRAITS
}

export const isHandshake = (apiKey: number): boolean => traitsOf(apiKey).setup === 'handshake'

/** Whether the broker may hold the request back on purpose. */
export function isLongPoll(apiKey: number): boolean {
  const { responds } = traitsOf(apiKey)
  return responds === 'when-records-arrive' || responds === 'when-group-is-ready'
}

/** Whether its exchanges show that a member of a group is alive, or has come or gone. */
export const showsMembership = (apiKey: number): boolean =>
  traitsOf(apiKey).groupProtocol !== undefined || apiKey === API.OffsetCommit

/** Whether a member can join or leave its group with it. In the newer protocols, a heartbeat does that. */
export const changesMembership = (apiKey: number): boolean =>
  traitsOf(apiKey).groupProtocol !== undefined && apiKey !== API.Heartbeat && apiKey !== API.SyncGroup

/** Whether its exchanges show where a consumer is in a partition. */
export const showsPosition = (apiKey: number): boolean =>
  apiKey === API.Fetch || traitsOf(apiKey).hasGroupOffsets === true
