/** Finds the partition, group or transaction for which a request went to the wrong broker. */
import { apiName, ERROR } from '../../catalog/api-keys.ts'
import { findField } from '../../layout/find-field.ts'
import type { Layout } from '../../layout/layout.ts'

export type Misrouting =
  /** `topic` is a name or an id. */
  | { readonly kind: 'leader'; readonly topic: string; readonly partition: number }
  | { readonly kind: 'groupId' | 'transactionalId'; readonly key: string }

/** TxnOffsetCommit is missing on purpose: it names a transaction, but goes to the group's coordinator. */
const TRANSACTION_APIS = ['InitProducerId', 'AddPartitionsToTxn', 'AddOffsetsToTxn', 'EndTxn', 'DescribeTransactions']

/** What a row names, by Kafka's `entityType`. Kafka has none for topic ids. */
export function entityTypeOf(layout: Layout, row: number): string | undefined {
  const { field, role } = layout.shape(row)
  const schema = (role === 'element' ? layout.shape(layout.parent(row)).field : field)?.schema
  return schema?.name === 'TopicId' ? 'topicId' : schema?.entityType
}

/** For the first NOT_LEADER_OR_FOLLOWER or NOT_COORDINATOR of a response. */
export function findMisrouting(request: Layout, response: Layout): Misrouting | undefined {
  const error = findField(
    response,
    /errorcode$/i,
    (code) => code === ERROR.NOT_LEADER_OR_FOLLOWER || code === ERROR.NOT_COORDINATOR,
  )
  if (error < 0) return undefined
  const around = response.lineage(error).flatMap((row) => response.children(row))
  const entityAround = (...types: string[]): unknown =>
    valueAt(
      response,
      around.findLast((row) => types.includes(entityTypeOf(response, row) ?? '')),
    )
  if (response.value(error) === ERROR.NOT_LEADER_OR_FOLLOWER) {
    const topic = entityAround('topicName', 'topicId')
    const partition = valueAt(
      response,
      around.findLast((row) => /^(?:index|partition(?:index|id)?)$/i.test(response.shape(row).name)),
    )
    return typeof topic === 'string' && typeof partition === 'number' ? { kind: 'leader', topic, partition } : undefined
  }
  const kind = TRANSACTION_APIS.includes(apiName(request.subject.apiKey ?? -1)) ? 'transactionalId' : 'groupId'
  const key =
    entityAround(kind) ??
    valueAt(
      request,
      findField(request, /^/, (value, row) => typeof value === 'string' && entityTypeOf(request, row) === kind),
    )
  return typeof key === 'string' ? { kind, key } : undefined
}

const valueAt = (layout: Layout, row = -1): unknown => (row < 0 ? undefined : layout.value(row))
