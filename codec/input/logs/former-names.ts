/** Finds the API or field for a name in a log. Kafka's classes print the names of their own release, and some were changed since 2.7. */
import { type ApiInfo, getApi } from '../../catalog/apis.ts'
import type { FieldSchema } from '../../schema/types.ts'

type Renames = Readonly<Record<string, string>>

const ALTER_PARTITION: Renames = { TopicName: 'Name', PartitionEpoch: 'CurrentIsrVersion' }
const OFFSET_FOR_LEADER_EPOCH: Renames = { Topic: 'Name', Partition: 'PartitionIndex' }

/** By message: the name in the catalog, and the former one. From the schemas in the kafka-clients jars. */
const FORMER_NAMES: Readonly<Record<string, Renames>> = {
  AddPartitionsToTxnRequest: {
    V3AndBelowTransactionalId: 'TransactionalId',
    V3AndBelowProducerId: 'ProducerId',
    V3AndBelowProducerEpoch: 'ProducerEpoch',
    V3AndBelowTopics: 'Topics',
  },
  AddPartitionsToTxnResponse: {
    ResultsByTopicV3AndBelow: 'Results',
    ResultsByPartition: 'Results',
    PartitionErrorCode: 'ErrorCode',
  },
  AlterPartitionRequest: ALTER_PARTITION,
  AlterPartitionResponse: ALTER_PARTITION,
  DescribeLogDirsRequest: { Partitions: 'PartitionIndex' },
  ElectLeadersRequest: { Partitions: 'PartitionId' },
  FetchResponse: { Partitions: 'PartitionResponses', PartitionIndex: 'Partition', Records: 'RecordSet' },
  LeaderAndIsrRequest: { PartitionEpoch: 'ZkVersion' },
  ListConfigResourcesResponse: { ConfigResources: 'ClientMetricsResources', ResourceName: 'Name' },
  OffsetCommitRequest: { GenerationIdOrMemberEpoch: 'GenerationId' },
  OffsetForLeaderEpochRequest: OFFSET_FOR_LEADER_EPOCH,
  OffsetForLeaderEpochResponse: OFFSET_FOR_LEADER_EPOCH,
  ProduceResponse: { Name: 'Topic', Index: 'Partition', LogAppendTimeMs: 'LogAppendTime' },
  StreamsGroupHeartbeatResponse: { AcceptableRecoveryLagLegacy: 'AcceptableRecoveryLag' },
  TxnOffsetCommitRequest: { GenerationIdOrMemberEpoch: 'GenerationId' },
  VoteRequest: { ReplicaEpoch: 'CandidateEpoch', ReplicaId: 'CandidateId', ReplicaDirectoryId: 'CandidateDirectoryId' },
}

/** The key that older brokers write for a field in their request log, if it was renamed. */
export const findFormerKey = (message: string, field: string): string | undefined =>
  FORMER_NAMES[message]?.[field]?.replace(/^./, (letter) => letter.toLowerCase())

/** `topic_id` and `TopicId` are the same name. */
const normalise = (name: string): string => name.replaceAll('_', '').toLowerCase()

const FORMER_APIS: Renames = { listoffset: 'ListOffsets', alterisr: 'AlterPartition' }

/** By the name of a message's class, or of a constant in `ApiKeys`. */
export function findLoggedApi(name: string): ApiInfo | undefined {
  const bare = normalise(name.replace(/(?:Request|Response)$/, ''))
  return getApi(name) ?? getApi(FORMER_APIS[bare] ?? bare)
}

type FieldFinder = (name: string, current: number) => FieldSchema | undefined

/** A log prints the same structs again and again. */
const finders = new WeakMap<readonly FieldSchema[], FieldFinder>()

export function getFieldFinder(message: string, fields: readonly FieldSchema[]): FieldFinder {
  if (!finders.has(fields)) finders.set(fields, createFieldFinder(message, fields))
  return finders.get(fields)!
}

/**
 * For one struct of a message. A former name can be another field's
 * name today, so it counts only if its field comes after the one at the index `current`.
 */
function createFieldFinder(message: string, fields: readonly FieldSchema[]): FieldFinder {
  const renames = FORMER_NAMES[message] ?? {}
  const byName = new Map(fields.map((field) => [normalise(field.name), field]))
  const byFormerName = new Map(fields.map((field) => [normalise(renames[field.name] ?? ''), field]))
  const keys = new Map(fields.map(({ name }) => [name.charAt(0).toLowerCase() + name.slice(1), normalise(name)]))
  return (name, current) => {
    const key = keys.get(name) ?? normalise(name)
    const renamed = byFormerName.get(key)
    return renamed && fields.indexOf(renamed) > current ? renamed : byName.get(key)
  }
}
