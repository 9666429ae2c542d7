/** Where an error code occurs: the APIs that return it, and the response field that carries it. */
import { type ApiInfo, listApis, stableVersion } from '../catalog/apis.ts'
import { apiHelp } from '../catalog/help.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import type { FieldSchema } from '../schema/types.ts'
import { inRange } from '../schema/versions.ts'

/**
 * By API: errors that it can return, but that its help does not explain. Kafka has no complete list; the source is the
 * comments of the response classes and schemas in kafka-clients 4.1.0.
 */
const OTHER_ERRORS: Readonly<Record<string, string>> = {
  Produce:
    'CORRUPT_MESSAGE INVALID_TOPIC_EXCEPTION RECORD_LIST_TOO_LARGE NOT_ENOUGH_REPLICAS_AFTER_APPEND INVALID_REQUIRED_ACKS CLUSTER_AUTHORIZATION_FAILED INVALID_TIMESTAMP UNSUPPORTED_FOR_MESSAGE_FORMAT DUPLICATE_SEQUENCE_NUMBER INVALID_TXN_STATE INVALID_PRODUCER_ID_MAPPING TRANSACTIONAL_ID_AUTHORIZATION_FAILED KAFKA_STORAGE_ERROR UNKNOWN_PRODUCER_ID UNSUPPORTED_COMPRESSION_TYPE INVALID_RECORD UNKNOWN_TOPIC_ID TRANSACTION_ABORTABLE CONCURRENT_TRANSACTIONS',
  Fetch:
    'CORRUPT_MESSAGE UNKNOWN_TOPIC_OR_PARTITION REPLICA_NOT_AVAILABLE UNSUPPORTED_FOR_MESSAGE_FORMAT KAFKA_STORAGE_ERROR INVALID_FETCH_SESSION_EPOCH UNSUPPORTED_COMPRESSION_TYPE INCONSISTENT_TOPIC_ID INCONSISTENT_CLUSTER_ID BROKER_NOT_AVAILABLE FETCH_SESSION_TOPIC_ID_ERROR',
  ListOffsets: 'REPLICA_NOT_AVAILABLE UNSUPPORTED_FOR_MESSAGE_FORMAT KAFKA_STORAGE_ERROR UNKNOWN_LEADER_EPOCH',
  Metadata: 'REPLICA_NOT_AVAILABLE REBOOTSTRAP_REQUIRED',
  OffsetCommit:
    'UNKNOWN_TOPIC_OR_PARTITION COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID INVALID_COMMIT_OFFSET_SIZE TOPIC_AUTHORIZATION_FAILED UNKNOWN_TOPIC_ID REQUEST_TIMED_OUT GROUP_ID_NOT_FOUND FENCED_MEMBER_EPOCH',
  OffsetFetch: 'UNKNOWN_TOPIC_OR_PARTITION COORDINATOR_NOT_AVAILABLE UNKNOWN_TOPIC_ID GROUP_ID_NOT_FOUND',
  JoinGroup: 'COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID',
  Heartbeat: 'COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID',
  LeaveGroup: 'COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID',
  SyncGroup: 'COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID GROUP_AUTHORIZATION_FAILED',
  DescribeGroups: 'COORDINATOR_NOT_AVAILABLE',
  CreateTopics: 'REQUEST_TIMED_OUT INVALID_PARTITIONS INVALID_REPLICA_ASSIGNMENT NOT_CONTROLLER',
  DeleteTopics: 'REQUEST_TIMED_OUT NOT_CONTROLLER INVALID_TOPIC_EXCEPTION UNSUPPORTED_VERSION',
  InitProducerId: 'COORDINATOR_NOT_AVAILABLE INVALID_PRODUCER_EPOCH TRANSACTION_ABORTABLE',
  AddPartitionsToTxn:
    'UNKNOWN_TOPIC_OR_PARTITION COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE INVALID_PRODUCER_EPOCH INVALID_TXN_STATE',
  AddOffsetsToTxn:
    'COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE INVALID_PRODUCER_EPOCH INVALID_TXN_STATE TRANSACTION_ABORTABLE',
  EndTxn: 'COORDINATOR_LOAD_IN_PROGRESS INVALID_PRODUCER_EPOCH TRANSACTION_ABORTABLE',
  TxnOffsetCommit:
    'UNKNOWN_TOPIC_OR_PARTITION COORDINATOR_NOT_AVAILABLE OFFSET_METADATA_TOO_LARGE INVALID_COMMIT_OFFSET_SIZE TOPIC_AUTHORIZATION_FAILED TRANSACTION_ABORTABLE REQUEST_TIMED_OUT UNSUPPORTED_FOR_MESSAGE_FORMAT',
  CreatePartitions: 'REQUEST_TIMED_OUT NOT_CONTROLLER REASSIGNMENT_IN_PROGRESS',
  StreamsGroupHeartbeat:
    'COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR CLUSTER_AUTHORIZATION_FAILED GROUP_ID_NOT_FOUND GROUP_MAX_SIZE_REACHED',
  AlterShareGroupOffsets: 'COORDINATOR_NOT_AVAILABLE INVALID_REQUEST KAFKA_STORAGE_ERROR',
  BeginQuorumEpoch: 'UNKNOWN_TOPIC_OR_PARTITION BROKER_NOT_AVAILABLE',
  ConsumerGroupDescribe: 'INVALID_REQUEST',
  ConsumerGroupHeartbeat:
    'COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR TOPIC_AUTHORIZATION_FAILED INVALID_REQUEST GROUP_MAX_SIZE_REACHED',
  DeleteShareGroupOffsets: 'COORDINATOR_NOT_AVAILABLE INVALID_REQUEST KAFKA_STORAGE_ERROR',
  DeleteShareGroupState: 'GROUP_ID_NOT_FOUND FENCED_STATE_EPOCH',
  DescribeQuorum: 'BROKER_NOT_AVAILABLE',
  DescribeShareGroupOffsets: 'INVALID_REQUEST GROUP_ID_NOT_FOUND',
  EndQuorumEpoch: 'UNKNOWN_TOPIC_OR_PARTITION BROKER_NOT_AVAILABLE',
  FindCoordinator: 'COORDINATOR_LOAD_IN_PROGRESS',
  OffsetDelete: 'COORDINATOR_NOT_AVAILABLE INVALID_GROUP_ID',
  ReadShareGroupState: 'GROUP_ID_NOT_FOUND',
  ReadShareGroupStateSummary: 'GROUP_ID_NOT_FOUND FENCED_LEADER_EPOCH',
  ShareAcknowledge: 'KAFKA_STORAGE_ERROR UNKNOWN_TOPIC_ID',
  ShareFetch: 'CORRUPT_MESSAGE UNKNOWN_TOPIC_OR_PARTITION INVALID_REQUEST KAFKA_STORAGE_ERROR',
  ShareGroupDescribe: 'INVALID_REQUEST',
  ShareGroupHeartbeat: 'COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR',
  StreamsGroupDescribe: 'INVALID_REQUEST',
  UpdateFeatures: 'INVALID_REQUEST',
  Vote: 'UNKNOWN_TOPIC_OR_PARTITION BROKER_NOT_AVAILABLE',
  WriteShareGroupState: 'GROUP_ID_NOT_FOUND',
  WriteTxnMarkers:
    'CORRUPT_MESSAGE REQUEST_TIMED_OUT MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE NOT_ENOUGH_REPLICAS_AFTER_APPEND INVALID_REQUIRED_ACKS',
}

/** Errors that belong to a specific field, if the response has it. `error` is matched against "API ERROR_NAME". */
const FIELD_ERRORS: readonly (readonly [error: RegExp, field: RegExp])[] = [
  [/TOPIC/, /\.Topics\[0\]\.\w+$/],
  [/MEMBER_ID|INSTANCE_ID/, /\.Members\[0\]\.\w+$/],
  [/RECORD_STATE/, /\.AcknowledgeErrorCode$/],
  [/^AddPartitionsToTxn \w*COORDINATOR|^ShareAcknowledge INVALID_REQUEST/, /Partition\w*\[0\]\.\w+$/],
]

/**
 * Errors about the whole request or its group. All others are in the most deeply nested error code, such as a
 * partition's.
 */
const TOP_LEVEL_ERRORS =
  /SESSION|(CLUSTER|GROUP)_AUTHORIZATION|COORDINATOR|CONTROLLER|STALE|CLUSTER_ID|MEMBER|GROUP_ID|NON_EMPTY|TIMED_OUT|INVALID_REQUEST|UNSUPPORTED_VERSION|SECURITY|REBOOTSTRAP/

/** The APIs that return the error with this name. */
export const listApisReturning = (error: string): ApiInfo[] =>
  listApis().filter(
    (api) =>
      apiHelp(api.apiKey).errors.some(({ name }) => name === error) ||
      OTHER_ERRORS[api.name]?.split(' ').includes(error),
  )

/** The errors of an API that its help does not explain. */
export const listOtherErrors = ({ name, apiKey }: ApiInfo): string[] =>
  (OTHER_ERRORS[name]?.split(' ') ?? [])
    .filter((error) => apiHelp(apiKey).errors.every((explained) => explained.name !== error))
    .sort()

/** The latest version that clients send. From v4, only brokers send AddPartitionsToTxn (KIP-890). */
export const clientVersion = (api: ApiInfo): number => (api.name === 'AddPartitionsToTxn' ? 3 : stableVersion(api))

/** The path of the field that carries an error in a response. Undefined if that version has no error code. */
export function findErrorField(api: ApiInfo, version: number, error: string): string | undefined {
  const { fields, commonStructs } = getMessage(api.response)
  const codesIn = (struct: readonly FieldSchema[], parent: string): string[] =>
    struct
      .filter(({ versions }) => inRange(versions, version))
      .flatMap(({ name, type, fields: own }) => {
        const path = `${parent}.${name}`
        if (name.endsWith('ErrorCode')) return path
        const inner = own ?? commonStructs.find((common) => common.name === type.replace('[]', ''))?.fields ?? []
        return codesIn(inner, type.startsWith('[]') ? `${path}[0]` : path)
      })
  const codes = codesIn(fields, 'body').sort((a, b) => depth(a) - depth(b))
  for (const [about, fieldPattern] of FIELD_ERRORS) {
    const specific = about.test(`${api.name} ${error}`) && codes.find((path) => fieldPattern.test(path))
    if (specific) return specific
  }
  return TOP_LEVEL_ERRORS.test(error) ? codes[0] : codes.find((path) => depth(path) === depth(codes.at(-1)!))
}

const depth = (path: string): number => path.split('.').length
