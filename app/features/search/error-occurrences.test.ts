import { beforeAll, expect, it } from 'vitest'
import { apiHelp, listApis } from '../../../codec/index.ts'
import { findOccurrences, type ErrorOccurrence } from './error-occurrences.ts'
import { loadIndex, type SearchIndex } from './search-index.ts'

let index: SearchIndex
beforeAll(async () => void (index = await loadIndex()))

const occurrencesOf = (error: string): ErrorOccurrence[] => findOccurrences(error)
const fieldOf = (error: string, name: string): string | undefined =>
  occurrencesOf(error)
    .find(({ api }) => api.name === name)
    ?.href.replace(/.*&at=body\./, '')

it.each([
  ['NOT_COORDINATOR', 'ConsumerGroupHeartbeat'],
  ['TRANSACTION_ABORTABLE', 'EndTxn'],
  ['INVALID_RECORD', 'Produce'],
  ['REBOOTSTRAP_REQUIRED', 'Metadata'],
  ['UNKNOWN_TOPIC_OR_PARTITION', 'Fetch'],
  ['KAFKA_STORAGE_ERROR', 'Produce'],
  ['COORDINATOR_LOAD_IN_PROGRESS', 'JoinGroup'],
])('%s occurs in %s', (error, api) => {
  expect(occurrencesOf(error).map((occurrence) => occurrence.api.name)).toContain(api)
})

it('nearly every error has an API that returns it', () => {
  const without = index.errors.filter(([, { name }]) => occurrencesOf(name).length === 0).map(([, { name }]) => name)
  expect(without).toEqual([
    'UNKNOWN_SERVER_ERROR',
    'NONE',
    'INVALID_FETCH_SIZE',
    'NETWORK_EXCEPTION',
    'UNKNOWN_CONTROLLER_ID',
    'STREAMS_INVALID_TOPOLOGY_EPOCH',
    'STREAMS_TOPOLOGY_FENCED',
  ])
})

it('an error selects the code of what it is about: the request, a group, a topic, a member or a partition', () => {
  const fields = (name: string): Record<string, string> => {
    const { errors } = apiHelp(listApis().find((api) => api.name === name)!.apiKey)
    const found: Record<string, string> = {}
    for (const { name: error } of errors) {
      const field = fieldOf(error, name)!
      found[field] = field in found ? `${found[field]!} ${error}` : error
    }
    return found
  }
  expect(fields('Fetch')).toEqual({
    ErrorCode: 'FETCH_SESSION_ID_NOT_FOUND',
    'Responses[0].Partitions[0].ErrorCode':
      'OFFSET_OUT_OF_RANGE NOT_LEADER_OR_FOLLOWER TOPIC_AUTHORIZATION_FAILED UNKNOWN_TOPIC_ID FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH OFFSET_MOVED_TO_TIERED_STORAGE',
  })
  expect(fields('Metadata')).toEqual({
    'Topics[0].ErrorCode':
      'UNKNOWN_TOPIC_OR_PARTITION TOPIC_AUTHORIZATION_FAILED INVALID_TOPIC_EXCEPTION UNKNOWN_TOPIC_ID',
    'Topics[0].Partitions[0].ErrorCode': 'LEADER_NOT_AVAILABLE LISTENER_NOT_FOUND',
  })
  expect(fieldOf('REBOOTSTRAP_REQUIRED', 'Metadata')).toBe('ErrorCode')
  expect(fields('OffsetFetch')).toEqual({
    'Groups[0].ErrorCode':
      'GROUP_AUTHORIZATION_FAILED COORDINATOR_LOAD_IN_PROGRESS NOT_COORDINATOR UNKNOWN_MEMBER_ID STALE_MEMBER_EPOCH',
    'Groups[0].Topics[0].Partitions[0].ErrorCode': 'TOPIC_AUTHORIZATION_FAILED UNSTABLE_OFFSET_COMMIT',
  })
  expect(fields('LeaveGroup')).toEqual({
    ErrorCode: 'NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS GROUP_AUTHORIZATION_FAILED',
    'Members[0].ErrorCode': 'UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID',
  })
  expect(Object.keys(fields('AddPartitionsToTxn'))).toEqual([
    'ResultsByTopicV3AndBelow[0].ResultsByPartition[0].PartitionErrorCode',
  ])
  expect(Object.keys(fields('CreateTopics'))).toEqual(['Topics[0].ErrorCode'])
  expect(fields('ElectLeaders')).toEqual({
    ErrorCode: 'CLUSTER_AUTHORIZATION_FAILED NOT_CONTROLLER REQUEST_TIMED_OUT',
    'ReplicaElectionResults[0].PartitionResult[0].ErrorCode':
      'ELECTION_NOT_NEEDED PREFERRED_LEADER_NOT_AVAILABLE ELIGIBLE_LEADERS_NOT_AVAILABLE UNKNOWN_TOPIC_OR_PARTITION',
  })
  expect(fields('OffsetDelete')).toEqual({
    ErrorCode:
      'NON_EMPTY_GROUP GROUP_ID_NOT_FOUND GROUP_AUTHORIZATION_FAILED NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS',
    'Topics[0].Partitions[0].ErrorCode':
      'GROUP_SUBSCRIBED_TO_TOPIC UNKNOWN_TOPIC_OR_PARTITION TOPIC_AUTHORIZATION_FAILED',
  })
})
