/** Producer ids and committed offsets. */
import { ERROR } from '../../../catalog/api-keys.ts'
import type { Field } from '../../../rules/field.ts'
import { show } from '../../../rules/response/breach.ts'
import { expectNumber, expectOk, fail, findElement, findPartition, skip } from '../outcomes.ts'
import type { Session } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { addressOf, askMetadata, isReachedNode } from './metadata-checks.ts'

/** What is committed, plus the version, so that each commit differs. */
const FIRST_COMMIT = 100

async function initProducer(session: Session, version?: number): Promise<Field> {
  const reply = await session.call(
    'InitProducerId',
    { transactionalId: null, transactionTimeoutMs: 60_000 },
    { version },
  )
  expectOk(reply)
  return reply
}

async function fetchCommitted(
  { session, topic, group: groupId }: Probe,
  partition: number,
  version?: number,
): Promise<Field> {
  const topics = [{ ...topic.names, partitionIndexes: [partition] }]
  const reply = await session.call('OffsetFetch', { groupId, topics, groups: [{ groupId, topics }] }, { version })
  const group = reply.get('Groups').elements[0] ?? reply
  expectOk(group)
  const result = findPartition(group.get('Topics'), partition)
  expectOk(result)
  return result.get('CommittedOffset')
}

export const COORDINATOR_CHECKS: readonly Check[] = [
  {
    id: 'producer-id',
    expected: 'InitProducerId gives each producer its own id.',
    after: ['api-versions'],
    needs: 'writes',
    api: 'InitProducerId',
    async run({ session }, version) {
      const first = (await initProducer(session, version)).get('ProducerId')
      if (version !== undefined || session.objections.length > 0) return
      const second = (await initProducer(session)).get('ProducerId')
      if (second.value === first.value) fail(`ProducerId is ${show(second)} again.`, { at: second, isMild: true })
    },
  },
  {
    id: 'retry',
    expected: 'A repeated batch of an idempotent producer is stored once.',
    after: ['producer-id', 'offsets'],
    isMild: true,
    async run({ session, topic }) {
      const reply = await initProducer(session)
      const producer = {
        producerId: reply.get('ProducerId').value as bigint,
        producerEpoch: reply.get('ProducerEpoch').number,
      }
      const batch = await topic.makeBatch(2, { ...producer, baseSequence: 0 })
      await topic.produce([[topic.first, batch]])
      const { offset } = batch.records[0]!.place!
      // A duplicate would have two places.
      topic.log.forget(batch.records)
      const result = await topic.offer(topic.first, batch)
      expectOk(result)
      expectNumber(result.get('BaseOffset'), offset, [[offset + 2, 'The retry is stored again, as a duplicate.']])
    },
  },
  {
    id: 'coordinator',
    expected: 'FindCoordinator names a broker of Metadata.',
    after: ['topic', 'metadata'],
    unless: ['address'],
    needs: 'writes',
    api: 'FindCoordinator',
    async run({ session, group }, version) {
      const reply = await session.call('FindCoordinator', { key: group, coordinatorKeys: [group] }, { version })
      const result = reply.get('Coordinators').elements[0] ?? reply
      if (result.get('ErrorCode').number === ERROR.COORDINATOR_NOT_AVAILABLE)
        skip('no coordinator is available, as in a cluster with fewer brokers than offsets.topic.replication.factor')
      expectOk(result)
      const [id, brokers] = [result.get('NodeId'), (await askMetadata(session, [])).get('Brokers')]
      const node = findElement(brokers, 'NodeId', id.value)
      if (!node) fail(`The coordinator, node ${show(id)}, is not in Metadata.`, { at: id, isMild: true })
      const differing = ['Host', 'Port'].find((name) => result.get(name).value !== node.get(name).value)
      if (differing !== undefined)
        fail(`The coordinator is at ${addressOf(result)}, but at ${addressOf(node)} in Metadata.`, {
          at: result.get(differing),
          isMild: isReachedNode(session, result),
        })
    },
  },
  {
    id: 'commit',
    expected: 'OffsetFetch returns the committed offset, and -1 where the group has committed none.',
    after: ['coordinator'],
    api: 'OffsetCommit',
    async run(probe, version) {
      const { session, topic, group } = probe
      const offset = FIRST_COMMIT + (version ?? session.versionOf('OffsetCommit'))
      if (version === undefined) {
        await expectOwnGroup(probe)
        const ifZero = 'A consumer takes 0 for a committed offset, and ignores auto.offset.reset.'
        expectNumber(await fetchCommitted(probe, topic.first), -1, [[0, ifZero]])
      }
      const partitions = [{ partitionIndex: topic.first, committedOffset: BigInt(offset), committedMetadata: '' }]
      const body = {
        groupId: group,
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ ...topic.names, partitions }],
      }
      expectOk(findPartition((await session.call('OffsetCommit', body, { version })).get('Topics'), topic.first))
      expectNumber(await fetchCommitted(probe, topic.first), offset, [
        [-1, 'The commit is not stored.'],
        [offset + 1, 'A client commits the next offset to read. Store it unchanged.'],
      ])
      if (topic.partitions.length > 1)
        expectNumber(await fetchCommitted(probe, topic.second), -1, [
          [offset, 'The partitions share one committed offset.'],
        ])
    },
  },
]

/** No other broker is asked, so the group must be one that this broker coordinates. */
async function expectOwnGroup({ session, group }: Probe): Promise<void> {
  const reply = await session.call('FindCoordinator', { key: group, coordinatorKeys: [group] })
  const isAlone = (await askMetadata(session, [])).get('Brokers').elements.length === 1
  if (!isAlone && !isReachedNode(session, reply.get('Coordinators').elements[0] ?? reply))
    skip('another broker is the coordinator of the group')
}

/** For `versions`, once `commit` has passed. */
export const OFFSET_FETCH_CHECK: Check = {
  id: 'commit',
  expected: '',
  api: 'OffsetFetch',
  async run(probe, version) {
    const committed = await fetchCommitted(probe, probe.topic.first)
    expectNumber(await fetchCommitted(probe, probe.topic.first, version), committed.number)
  },
}
