/**
 * Rules for topics and partitions that cannot exist, and for reading them: `KafkaApis`, `FetchManager`,
 * `ReplicaManager`, `DescribeTopicPartitionsRequestHandler`.
 */
import { ZERO_UUID } from '../bytes/uuid.ts'
import type { Field } from './field.ts'
import { inApis, isEmpty, isIllegalTopic, isNegative, isNull, TOPIC_NAME_SENTENCE, type BrokerRule } from './rule.ts'

const INTERNAL_TOPICS: readonly unknown[] = ['__consumer_offsets', '__transaction_state', '__share_group_state']
const ADMIN_CLIENT_ID = '__admin_client'

/** `FetchSessionCache` divides the positive ids among its shards, and fails on an id outside them. */
const SESSION_SHARDS = 8
const SESSIONS_PER_SHARD = Math.floor(0x7fffffff / SESSION_SHARDS)

/** The first version of ListOffsets for each special timestamp. */
const TIMESTAMP_VERSIONS: Readonly<Record<number, number>> = { 1: 0, 2: 0, 3: 7, 4: 8, 5: 9, 6: 11 }

/** Brokers report a topic's error for each of its partitions, so a topic without any has none. */
const hasPartitions = (topic: Field): boolean =>
  ['Partitions', 'PartitionData', 'PartitionIndexes'].some((name) => topic.get(name).number > 0)

/** A ShareFetch that closes its session or renews records fetches nothing. */
const isIgnored = ({ body }: Field): boolean =>
  body.layout.subject.schema?.name === 'ShareFetchRequest' &&
  (body.get('ShareSessionEpoch').value === -1 || body.get('IsRenewAck').value === true)

/** With one topic id, Metadata ignores all names. */
const requestsById = ({ body }: Field): boolean =>
  body.version >= 12 && body.get('Topics').elements.some((topic) => topic.get('TopicId').value !== ZERO_UUID)

const opensShareSession = (field: Field): boolean =>
  field.body.get('ShareSessionEpoch').value === 0 && !isIgnored(field)

const isInternal = (name: Field): boolean => INTERNAL_TOPICS.includes(name.value) && hasPartitions(name.parent)

export const PARTITION_RULES: readonly BrokerRule[] = [
  {
    code: 'illegal-topic',
    fields: [
      'Produce.TopicData[].Name',
      ...inApis('Fetch OffsetForLeaderEpoch', 'Topics[].Topic'),
      ...inApis('ListOffsets OffsetCommit TxnOffsetCommit OffsetDelete DeleteRecords', 'Topics[].Name'),
      'AddPartitionsToTxn.V3AndBelowTopics[].Name',
      'AlterPartitionReassignments.Topics[].Name',
      'AlterShareGroupOffsets.Topics[].TopicName',
      'ElectLeaders.TopicPartitions[].Topic',
    ],
    isBroken: (name) => isIllegalTopic(name) && hasPartitions(name.parent),
    reaction: 'UNKNOWN_TOPIC_OR_PARTITION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'illegal-topic',
    fields: inApis('DescribeTopicPartitions DescribeProducers', 'Topics[].Name'),
    isBroken: (name) => isIllegalTopic(name) && name.sibling('PartitionIndexes').value !== 0,
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'illegal-topic',
    fields: ['Metadata.Topics[].Name'],
    isBroken: (name, isRepeated) => isIllegalTopic(name) && !isRepeated(name.body, '') && !requestsById(name),
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'zero-topic-id',
    fields: [
      'Produce.TopicData[].TopicId',
      ...inApis('Fetch OffsetCommit TxnOffsetCommit', 'Topics[].TopicId'),
      'OffsetFetch.Groups[].Topics[].TopicId',
    ],
    isBroken: (id) => id.value === ZERO_UUID && hasPartitions(id.parent),
    reaction: 'UNKNOWN_TOPIC_ID',
    sentence: 'No topic has the id zero.',
  },
  {
    code: 'zero-topic-id',
    fields: inApis('ShareFetch ShareAcknowledge', 'Topics[].TopicId'),
    isBroken: (id) => id.value === ZERO_UUID && hasPartitions(id.parent) && !isIgnored(id),
    reaction: 'UNKNOWN_TOPIC_ID',
    // An authorizer fails on the topic without a name.
    otherError: 'UNKNOWN_SERVER_ERROR',
    sentence: 'No topic has the id zero.',
  },
  {
    code: 'negative-partition',
    fields: [
      'Produce.TopicData[].PartitionData[].Index',
      ...inApis('Fetch OffsetForLeaderEpoch', 'Topics[].Partitions[].Partition'),
      ...inApis(
        'ListOffsets OffsetCommit TxnOffsetCommit OffsetDelete DeleteRecords ShareFetch ShareAcknowledge AlterPartitionReassignments',
        'Topics[].Partitions[].PartitionIndex',
      ),
      'AddPartitionsToTxn.V3AndBelowTopics[].Partitions[]',
      'DescribeProducers.Topics[].PartitionIndexes[]',
      'ElectLeaders.TopicPartitions[].Partitions[]',
    ],
    isBroken: (index) => isNegative(index) && !isIgnored(index),
    reaction: 'UNKNOWN_TOPIC_OR_PARTITION',
    sentence: 'Partitions are numbered from 0.',
  },
  {
    code: 'negative-partition',
    fields: ['AlterShareGroupOffsets.Topics[].Partitions[].PartitionIndex'],
    isBroken: isNegative,
    reaction: 'UNKNOWN_SERVER_ERROR',
    otherError: 'UNKNOWN_TOPIC_OR_PARTITION',
    sentence: 'Partitions are numbered from 0.',
  },
  {
    code: 'negative-partition',
    fields: ['DescribeShareGroupOffsets.Groups[].Topics[].Partitions[]'],
    isBroken: isNegative,
    reaction: undefined,
    sentence: 'Brokers may reject a negative partition: they fail if the topic exists.',
  },
  {
    code: 'internal-topic',
    fields: ['Produce.TopicData[].Name'],
    isBroken: (name) => {
      const clientId = isInternal(name) ? name.layout.row('header.clientId') : -1
      return clientId >= 0 && name.layout.value(clientId) !== ADMIN_CLIENT_ID
    },
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: 'Clients must not write to an internal topic.',
  },
  {
    code: 'internal-topic',
    fields: ['DeleteRecords.Topics[].Name'],
    isBroken: isInternal,
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: 'Clients must not delete records of an internal topic.',
  },
  {
    code: 'internal-topic',
    fields: ['AddPartitionsToTxn.V3AndBelowTopics[].Name'],
    isBroken: isInternal,
    reaction: 'TOPIC_AUTHORIZATION_FAILED',
    sentence: 'Clients must not add an internal topic to a transaction.',
  },
  {
    code: 'fetch-session',
    fields: ['Fetch.SessionEpoch'],
    isBroken: (epoch) => epoch.number !== 0 && epoch.number !== -1 && epoch.sibling('SessionId').value === 0,
    reaction: 'FETCH_SESSION_ID_NOT_FOUND',
    sentence: 'Without a SessionId, SessionEpoch must be 0 or -1.',
    fix: () => -1,
  },
  {
    code: 'fetch-session',
    fields: ['Fetch.SessionEpoch'],
    isBroken: ({ number }) => number < -1,
    reaction: 'INVALID_FETCH_SESSION_EPOCH',
    otherError: 'FETCH_SESSION_ID_NOT_FOUND',
    sentence: 'SessionEpoch must be -1 or more.',
  },
  {
    code: 'fetch-session',
    fields: ['Fetch.SessionId'],
    isBroken: ({ number }) => number <= -SESSIONS_PER_SHARD || number >= SESSION_SHARDS * SESSIONS_PER_SHARD,
    reaction: 'UNKNOWN_SERVER_ERROR',
    releases: '4.0 to 4.4',
    sentence: 'SessionId must be 0, or the id that the broker returned.',
  },
  {
    code: 'fetch-session',
    fields: ['Fetch.SessionId'],
    isBroken: (id) => isNegative(id) && id.sibling('SessionEpoch').number > 0,
    reaction: 'FETCH_SESSION_ID_NOT_FOUND',
    sentence: 'No session has a negative id.',
  },
  {
    code: 'isolation-level',
    fields: inApis('Fetch ListOffsets', 'IsolationLevel'),
    isBroken: (level) =>
      level.number !== 0 && level.number !== 1 && level.sibling('Topics').elements.some(hasPartitions),
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'IsolationLevel must be 0 or 1.',
  },
  {
    code: 'acquire-mode',
    fields: ['ShareFetch.ShareAcquireMode'],
    isBroken: (mode) =>
      mode.number !== 0 && mode.number !== 1 && !isIgnored(mode) && mode.sibling('Topics').elements.some(hasPartitions),
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'ShareAcquireMode must be 0 or 1.',
  },
  {
    code: 'negative-offset',
    fields: ['Fetch.Topics[].Partitions[].FetchOffset'],
    isBroken: isNegative,
    reaction: 'OFFSET_OUT_OF_RANGE',
    sentence: 'FetchOffset must be 0 or more. ListOffsets finds the earliest and the latest offset.',
  },
  {
    code: 'negative-offset',
    fields: ['DeleteRecords.Topics[].Partitions[].Offset'],
    isBroken: ({ number }) => number < -1,
    reaction: 'OFFSET_OUT_OF_RANGE',
    sentence: 'Offset must be 0 or more, or -1 for the high watermark.',
  },
  {
    code: 'negative-fetch-size',
    fields: [...inApis('Fetch ShareFetch', 'MaxBytes'), 'Fetch.Topics[].Partitions[].PartitionMaxBytes'],
    isBroken: (size) => isNegative(size) && !isIgnored(size),
    reaction: undefined,
    sentence: 'Brokers may reject a negative $: they fail as soon as there are records to return.',
  },
  {
    code: 'negative-leader-epoch',
    fields: inApis('ListOffsets OffsetForLeaderEpoch', 'Topics[].Partitions[].CurrentLeaderEpoch'),
    isBroken: ({ number }) => number < -1,
    reaction: 'FENCED_LEADER_EPOCH',
    sentence: 'CurrentLeaderEpoch must be 0 or more, or -1 if it is unknown.',
    fix: () => -1,
  },
  {
    code: 'duplicate-partition',
    fields: ['ListOffsets.Topics[].Partitions[].PartitionIndex'],
    isBroken: (index, isRepeated) =>
      isRepeated(index.body, `${index.number} ${index.parent.sibling('Name').value as string}`),
    reaction: 'INVALID_REQUEST',
    sentence: 'A partition may be listed only once.',
  },
  {
    code: 'duplicate-partition',
    fields: ['ShareFetch.Topics[].Partitions[].PartitionIndex'],
    isBroken: (index, isRepeated) =>
      opensShareSession(index) &&
      isRepeated(index.body, `${index.number} ${index.parent.sibling('TopicId').value as string}`),
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'A partition may be listed only once.',
  },
  {
    code: 'share-id',
    fields: ['ShareFetch.GroupId'],
    isBroken: (id) => isEmpty(id) && opensShareSession(id) && id.sibling('Topics').elements.some(hasPartitions),
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'GroupId must not be empty.',
  },
  {
    code: 'special-timestamp',
    fields: ['ListOffsets.Topics[].Partitions[].Timestamp'],
    isBroken: ({ number, version }) => number < 0 && version < (TIMESTAMP_VERSIONS[-number] ?? Infinity),
    reaction: 'UNSUPPORTED_VERSION',
    releases: '4.0 and later',
    sentence: 'This version lacks the special timestamp: -3 needs v7, -4 needs v8, -5 needs v9, and -6 needs v11.',
  },
  {
    code: 'metadata-topic-id',
    fields: ['Metadata.Topics[].Name'],
    versions: '10-11',
    isBroken: isNull,
    reaction: 'INVALID_REQUEST',
    sentence: 'A null topic name requires Metadata v12 or later.',
  },
  {
    code: 'metadata-topic-id',
    fields: ['Metadata.Topics[].TopicId'],
    versions: '10-11',
    isBroken: ({ value }) => value !== ZERO_UUID,
    reaction: 'INVALID_REQUEST',
    sentence: 'A topic id requires Metadata v12 or later.',
    fix: (id) => (isNull(id.sibling('Name')) ? undefined : ZERO_UUID),
  },
  {
    code: 'unnamed-topic',
    fields: ['Metadata.Topics[].Name'],
    versions: '12+',
    isBroken: (name, isRepeated) => isNull(name) && !isRepeated(name.body, '') && !requestsById(name),
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'A topic needs a name or an id.',
  },
  {
    code: 'cursor',
    fields: ['DescribeTopicPartitions.Cursor.TopicName'],
    isBroken: ({ body, value }) => {
      const topics = body.get('Topics').elements
      return topics.length > 0 && topics.every((topic) => topic.get('Name').value !== value)
    },
    reaction: 'INVALID_REQUEST',
    sentence: 'The topic of the cursor must be in Topics.',
  },
  {
    code: 'cursor',
    fields: ['DescribeTopicPartitions.Cursor.PartitionIndex'],
    isBroken: isNegative,
    reaction: 'INVALID_REQUEST',
    sentence: 'The partition of the cursor must be 0 or more.',
    fix: () => 0,
  },
]
