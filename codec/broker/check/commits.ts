/** Commits offsets of the topic, and fetches them. */
import type { Field } from '../../rules/field.ts'
import { expectOk, fail, findElement, findPartition, hasCode } from './outcomes.ts'
import type { Body } from './requests.ts'
import type { CallOptions, Session } from './session.ts'
import type { TopicClient } from './topic-client.ts'

export interface Clients {
  readonly session: Session
  readonly topic: TopicClient
}

export interface Committer {
  readonly groupId: string
  readonly memberId: string
  readonly generationIdOrMemberEpoch: number
  readonly groupInstanceId?: string | undefined
}

/** A consumer that assigns partitions to itself, or an admin client. */
export const outsiderOf = (groupId: string): Committer => ({ groupId, memberId: '', generationIdOrMemberEpoch: -1 })

export const toCommit = (partitionIndex: number, offset: number, more: Body = {}): Body => ({
  partitionIndex,
  committedOffset: BigInt(offset),
  committedMetadata: '',
  ...more,
})

/** The topics of the response, which are not judged. */
export async function commitAll(
  { session, topic }: Clients,
  committer: Committer,
  partitions: readonly Body[],
  options?: CallOptions,
): Promise<Field> {
  const body = { ...committer, topics: [{ ...topic.names, partitions }] }
  return (await session.call('OffsetCommit', body, options)).get('Topics')
}

/** The result for the first partition, which is not judged. */
export async function commit(
  clients: Clients,
  committer: Committer,
  offset: number,
  options?: CallOptions,
): Promise<Field> {
  const { first } = clients.topic
  return findPartition(await commitAll(clients, committer, [toCommit(first, offset)], options), first)
}

interface FetchOptions extends CallOptions {
  /** More fields of the body, and of the group. */
  readonly fields?: Body
}

export function expectGroupResult(result: Field): void {
  if (hasCode(result, 'GROUP_ID_NOT_FOUND'))
    fail('ErrorCode is 69 (GROUP_ID_NOT_FOUND), but should be 0 (no error).', {
      at: result.get('ErrorCode'),
      cause:
        'A group that does not exist has the offset -1 for each partition. A consumer that uses assign() starts with that.',
      key: 'unknown group',
    })
  expectOk(result)
}

/** The topics of the group's result. Null asks for all partitions. */
export async function fetchCommits(
  { session, topic }: Clients,
  groupId: string,
  partitionIndexes: readonly number[] | null,
  options: FetchOptions = {},
): Promise<Field> {
  const group = { groupId, topics: partitionIndexes && [{ ...topic.names, partitionIndexes }], ...options.fields }
  const reply = await session.call('OffsetFetch', { ...group, groups: [group] }, options)
  const result = findElement(reply.get('Groups'), 'GroupId', groupId) ?? reply
  expectGroupResult(result)
  return result.get('Topics')
}

/** The field CommittedOffset of the first partition. */
export async function fetchCommitted(clients: Clients, groupId: string, options?: FetchOptions): Promise<Field> {
  const { first } = clients.topic
  const result = findPartition(await fetchCommits(clients, groupId, [first], options), first)
  expectOk(result)
  return result.get('CommittedOffset')
}
