/** What Metadata and DescribeTopicPartitions must say of a topic. */
import { ZERO_UUID } from '../../../bytes/uuid.ts'
import type { Field } from '../../../rules/field.ts'
import { exists, show } from '../../../rules/response/breach.ts'
import { expectError, expectOk, served } from '../outcomes.ts'
import { expectKnownOrUnknown, type Warn, wrong } from './knowledge.ts'

/** For a partition that is known to have a leader. */
export function expectLedPartition(partition: Field, warn: Warn): void {
  expectOk(partition, served('The partition has a leader'))
  const [leader, replicas] = [partition.get('LeaderId'), partition.get('ReplicaNodes')]
  if (leader.number < 0) throw wrong(leader, 'The partition has no leader, so no client can use it.')
  if (replicas.elements.length === 0)
    warn(
      wrong(
        replicas,
        'The leader is not in ReplicaNodes. The leader is one of the replicas, and is always in sync.',
        true,
      ),
    )
  if (replicas.elements.some(({ number }) => number < 0)) warn(wrong(replicas, 'A node id cannot be negative.', true))
  const offline = partition.get('OfflineReplicas')
  if (offline.elements.some(({ number }) => number === leader.number))
    warn(wrong(offline, 'Only a replica other than the leader can be offline.', true))
  expectKnownOrUnknown(partition.get('LeaderEpoch'), 'A leader epoch', warn)
}

function expectNotInternal(topic: Field, warn: Warn): void {
  const isOwnOfKafka = (topic.get('Name').value as string).startsWith('__')
  if (topic.get('IsInternal').value === true && !isOwnOfKafka)
    warn(wrong(topic.get('IsInternal'), 'Only Kafka’s own topics are internal.', true))
}

export function expectTopic(topic: Field, warn: Warn): void {
  expectOk(topic, served(`${show(topic.get('Name'))} exists`))
  expectNotInternal(topic, warn)
}

export function expectTopicId(topic: Field): void {
  const cause = `${show(topic.get('Name'))} needs a topic id, and an id of all zeros means that the topic has no id.`
  if (topic.get('TopicId').value === ZERO_UUID) throw wrong(topic.get('TopicId'), cause)
}

export function expectMissingTopic(topic: Field, warn: Warn): void {
  const cause = `${show(topic.get('Name'))} does not exist, so it needs the error for an unknown topic name.`
  expectError(topic, 'UNKNOWN_TOPIC_OR_PARTITION', [[undefined, cause]])
  const [partitions, id] = [topic.get('Partitions'), topic.get('TopicId')]
  if (partitions.elements.length > 0) warn(wrong(partitions, 'A topic that does not exist has no partitions.', true))
  if (exists(id) && id.value !== ZERO_UUID) warn(wrong(id, 'A topic that does not exist has no topic id.', true))
  expectNotInternal(topic, warn)
}

export const isLoopback = (host: unknown): boolean => /^(?:localhost|127\.[\d.]+|::1)$/i.test(String(host))

export const hasNextPage = (body: Field): boolean => exists(body.get('NextCursor').get('TopicName'))
