/** Rules of creating, changing and deleting topics: `ControllerApis`, `ReplicationControlManager`. */
import { ZERO_UUID } from '../bytes/uuid.ts'
import type { Field } from './field.ts'
import {
  hasNoElements,
  inApis,
  isIllegalTopic,
  isNegative,
  isNotIn,
  isNull,
  isRepeatedElement,
  isRepeatedKey,
  TOPIC_NAME_SENTENCE,
  type BrokerRule,
} from './rule.ts'

const MAX_NEW_PARTITIONS = 10_000
/** The admin client's request.timeout.ms. */
const DEFAULT_TIMEOUT_MS = 30_000

const REPLICAS = [
  ...inApis('CreateTopics CreatePartitions', 'Topics[].Assignments[].BrokerIds'),
  'AlterPartitionReassignments.Topics[].Partitions[].Replicas',
]

const hasAssignments = (field: Field): boolean => field.sibling('Assignments').number > 0
const isBadCount = (count: Field): boolean => count.number < 1 && count.number !== -1 && !hasAssignments(count)
const countPartitions = (topic: Field): number =>
  topic.get('Assignments').number || Math.max(1, topic.get('NumPartitions').number)

export const TOPIC_RULES: readonly BrokerRule[] = [
  {
    code: 'duplicate-topic',
    fields: inApis('CreateTopics CreatePartitions DeleteTopics', 'Topics[].Name'),
    isBroken: isRepeatedKey,
    reaction: 'INVALID_REQUEST',
    sentence: 'A topic may be listed only once.',
  },
  {
    code: 'duplicate-topic',
    fields: inApis('DeleteTopics', 'TopicNames[]', 'Topics[].TopicId'),
    isBroken: (topic, isRepeated) => topic.value !== ZERO_UUID && isRepeated(topic.body, topic.value),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'A topic may be listed only once.',
  },
  {
    code: 'name-or-id',
    fields: ['DeleteTopics.Topics[].Name'],
    isBroken: (name) => isNull(name) === (name.sibling('TopicId').value === ZERO_UUID),
    reaction: 'INVALID_REQUEST',
    sentence: 'Identify the topic either by name, with an all-zero id, or by id, with a null name.',
  },
  {
    code: 'illegal-topic',
    fields: ['CreateTopics.Topics[].Name'],
    isBroken: isIllegalTopic,
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'illegal-topic',
    fields: [
      ...inApis('CreatePartitions DeleteTopics', 'Topics[].Name'),
      'DeleteTopics.TopicNames[]',
      'DeleteShareGroupOffsets.Topics[].TopicName',
    ],
    isBroken: isIllegalTopic,
    reaction: 'UNKNOWN_TOPIC_OR_PARTITION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'internal-topic',
    fields: ['CreateTopics.Topics[].Name'],
    isBroken: ({ value }) => value === '__cluster_metadata',
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'The name __cluster_metadata is reserved.',
  },
  {
    code: 'too-many-partitions',
    fields: ['CreateTopics.Topics'],
    isBroken: ({ elements }) => elements.reduce((sum, topic) => sum + countPartitions(topic), 0) > MAX_NEW_PARTITIONS,
    reaction: 'POLICY_VIOLATION',
    releases: '4.0 and later',
    sentence: 'One request can create at most 10,000 partitions.',
  },
  {
    code: 'null-config',
    fields: ['CreateTopics.Topics[].Configs[].Value'],
    isBroken: isNull,
    reaction: 'INVALID_CONFIG',
    sentence: 'A config value must not be null.',
  },
  {
    code: 'assignments-and-counts',
    fields: inApis('CreateTopics', 'Topics[].NumPartitions', 'Topics[].ReplicationFactor'),
    isBroken: (count) => count.number !== -1 && hasAssignments(count),
    reaction: 'INVALID_REQUEST',
    sentence: 'With Assignments, $ must be -1.',
    fix: () => -1,
  },
  {
    code: 'replication-factor',
    fields: ['CreateTopics.Topics[].ReplicationFactor'],
    isBroken: isBadCount,
    reaction: 'INVALID_REPLICATION_FACTOR',
    sentence: 'ReplicationFactor must be positive, or -1 for the default.',
    fix: () => -1,
  },
  {
    code: 'partition-count',
    fields: ['CreateTopics.Topics[].NumPartitions'],
    isBroken: isBadCount,
    reaction: 'INVALID_PARTITIONS',
    sentence: 'NumPartitions must be positive, or -1 for the default.',
    fix: () => -1,
  },
  {
    code: 'partition-count',
    fields: ['CreatePartitions.Topics[].Count'],
    isBroken: ({ number }) => number < 2,
    reaction: 'INVALID_PARTITIONS',
    sentence: 'Count is the new total, so it must be 2 or more.',
  },
  {
    code: 'assignments',
    fields: ['CreateTopics.Topics[].Assignments[].PartitionIndex'],
    isBroken: (index, isRepeated) =>
      isNegative(index) ||
      index.number >= index.parent.sibling('Assignments').number ||
      isRepeatedKey(index, isRepeated),
    reaction: 'INVALID_REPLICA_ASSIGNMENT',
    sentence: 'Assignments must number the partitions from 0, each once and without gaps.',
  },
  {
    code: 'assignments',
    fields: ['CreatePartitions.Topics[].Assignments'],
    isBroken: (list) => hasNoElements(list) || list.number >= list.sibling('Count').number,
    reaction: 'INVALID_REPLICA_ASSIGNMENT',
    sentence: 'Assignments must be null, or have one element for each new partition.',
    fix: (list) => (hasNoElements(list) ? null : undefined),
  },
  {
    code: 'replicas',
    fields: REPLICAS,
    isBroken: hasNoElements,
    reaction: 'INVALID_REPLICA_ASSIGNMENT',
    sentence: 'A partition needs at least one replica.',
  },
  {
    code: 'replicas',
    fields: REPLICAS.map((path) => `${path}[]`),
    isBroken: (id, isRepeated) => isNegative(id) || isRepeatedElement(id, isRepeated),
    reaction: 'INVALID_REPLICA_ASSIGNMENT',
    sentence: 'The broker ids of a partition must be distinct, and 0 or more.',
  },
  {
    code: 'assignments',
    fields: inApis('CreateTopics CreatePartitions', 'Topics[].Assignments'),
    isBroken: ({ elements }) => new Set(elements.map((partition) => partition.get('BrokerIds').value)).size > 1,
    reaction: 'INVALID_REPLICA_ASSIGNMENT',
    sentence: 'All partitions must have the same number of replicas.',
  },
  {
    code: 'admin-timeout',
    fields: [
      'CreateTopics.timeoutMs',
      ...inApis('DeleteTopics CreatePartitions AlterPartitionReassignments ElectLeaders', 'TimeoutMs'),
    ],
    // A request without topics never enters the controller's queue.
    isBroken: (timeout) =>
      timeout.number <= 0 &&
      ['Topics', 'TopicNames', 'TopicPartitions'].every((name) => timeout.sibling(name).value !== 0),
    reaction: 'REQUEST_TIMED_OUT',
    releases: '4.0 and later',
    sentence: '$ must be positive.',
    fix: () => DEFAULT_TIMEOUT_MS,
  },
  {
    code: 'election-type',
    fields: ['ElectLeaders.ElectionType'],
    isBroken: isNotIn(0, 1),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'ElectionType must be 0 or 1.',
  },
]
