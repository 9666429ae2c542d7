/** Coordinators, and the offsets that are committed outside a group. */
import type { Field } from '../../../rules/field.ts'
import { show } from '../../../rules/response/breach.ts'
import { commit, commitAll, expectGroupResult, fetchCommits, fetchCommitted, outsiderOf, toCommit } from '../commits.ts'
import { expectError, expectNumber, expectOk, expectText, fail, findElement, findPartition } from '../outcomes.ts'
import type { Check, Probe } from './check.ts'
import { addressOf, askMetadata, isReachedNode } from './metadata-checks.ts'

const OFFSET = 100
/** Neither an int32 nor a float holds it. */
const LARGE_OFFSET = 2 ** 40 + 1
const FROM_OUTSIDE = 'from outside a group'
const METADATA = 'wirescope é'
const KEEPS_METADATA = 'OffsetFetch returns the metadata that was committed with the offset.'
const KEEPS_EPOCH = 'OffsetFetch returns the leader epoch that was committed with the offset, or else -1 (KIP-320).'

/** A new group that has committed OFFSET for the first partition. */
async function createGroup(probe: Probe): Promise<string> {
  const group = await probe.coordinators.findOwnId('group')
  const { first } = probe.topic
  const committedLeaderEpoch = probe.topic.leaderEpochs.get(first)
  const partitions = [toCommit(first, OFFSET, { committedMetadata: METADATA, committedLeaderEpoch })]
  expectOk(findPartition(await commitAll(probe, outsiderOf(group), partitions, { note: FROM_OUTSIDE }), first))
  return group
}

function expectEpoch({ session }: Probe, result: Field, epoch = -1): Promise<void> {
  const wanted = session.versionOf('OffsetCommit') >= 6 ? epoch : -1
  return session.prefer(KEEPS_EPOCH, () => expectNumber(result.get('CommittedLeaderEpoch'), wanted))
}

/** For the commit of `createGroup`. */
async function expectStored(probe: Probe, result: Field): Promise<void> {
  const { session, topic } = probe
  expectNumber(result.get('CommittedOffset'), OFFSET)
  await session.tolerate(() => expectText(result.get('Metadata'), METADATA), {
    expected: KEEPS_METADATA,
    key: KEEPS_METADATA,
  })
  await expectEpoch(probe, result, topic.leaderEpochs.get(topic.first))
}

async function expectSeveralGroups(
  { session, topic, coordinators }: Probe,
  group: string,
  version: number,
): Promise<void> {
  const topics = [{ ...topic.names, partitionIndexes: [topic.first] }]
  const wanted = new Map([
    [await coordinators.findOwnId('group'), -1],
    [group, OFFSET],
  ])
  const groups = [...wanted.keys()].map((groupId) => ({ groupId, topics }))
  const results = (await session.call('OffsetFetch', { groups }, { version, note: 'for two groups' })).get('Groups')
  for (const [id, offset] of wanted) {
    const result = findElement(results, 'GroupId', id) ?? fail(`The group “${id}” is missing.`, { at: results })
    expectGroupResult(result)
    expectNumber(findPartition(result.get('Topics'), topic.first).get('CommittedOffset'), offset)
  }
}

async function expectOnlyCommitted(probe: Probe, topics: Field): Promise<void> {
  if (topics.elements.length === 0)
    fail('Topics is empty, but the group has committed an offset.', {
      at: topics,
      cause: 'In OffsetFetch, a null array of topics asks for all offsets of the group.',
    })
  await expectStored(probe, findPartition(topics, probe.topic.first))
  await probe.session.prefer('A null array of topics gets only the partitions with a committed offset.', () => {
    const count = topics.elements.flatMap((one) => one.get('Partitions').elements).length
    if (count > 1) fail(`The response has ${count} partitions, but the group has committed one.`, { at: topics })
  })
}

export const COORDINATOR_CHECKS: readonly Check[] = [
  {
    id: 'coordinator',
    expected: 'FindCoordinator names a broker of Metadata.',
    after: ['topic', 'metadata'],
    needs: 'writes',
    api: 'FindCoordinator',
    async run({ session, coordinators, usable }, version = session.versionOf('FindCoordinator')) {
      const result = await coordinators.find(coordinators.makeId(), 'group', version)
      const [id, brokers] = [result.get('NodeId'), (await askMetadata(session, [])).get('Brokers')]
      const node = findElement(brokers, 'NodeId', id.value)
      if (!node) fail(`The coordinator, node ${show(id)}, is not in Metadata.`, { at: id, isMild: true })
      const differing = ['Host', 'Port'].find((name) => result.get(name).value !== node.get(name).value)
      const isRight = isReachedNode(session, result)
      // Where only Metadata is wrong, `address` has said so.
      if (differing !== undefined && (!isRight || usable.has('address')))
        await session.tolerate(() =>
          fail(`The coordinator is at ${addressOf(result)}, but at ${addressOf(node)} in Metadata.`, {
            at: result.get(differing),
            isMild: isRight,
          }),
        )
      if (version < 4) return
      // The mirror rule expects a result for each.
      const coordinatorKeys = [coordinators.makeId(), coordinators.makeId()]
      await session.tolerate(() =>
        session.call('FindCoordinator', { coordinatorKeys }, { version, note: 'for two groups' }),
      )
    },
  },
  {
    id: 'commit',
    expected: 'OffsetCommit stores an offset, and OffsetFetch returns it, or -1 where the group has committed none.',
    after: ['coordinator'],
    api: 'OffsetCommit',
    async run(probe, version) {
      const { session, topic } = probe
      for (const api of ['OffsetCommit', 'OffsetFetch']) session.require(api)
      const group = await probe.coordinators.findOwnId('group')
      await session.tolerate(
        async () =>
          expectNumber(await fetchCommitted(probe, group, { note: 'for a new group' }), -1, [
            [0, 'A consumer takes 0 for a committed offset, and ignores auto.offset.reset.'],
            [OFFSET, 'The groups share their offsets.'],
          ]),
        { key: 'no commit' },
      )
      expectOk(await commit(probe, outsiderOf(group), OFFSET, { version, note: FROM_OUTSIDE }), [
        [
          undefined,
          'A consumer that uses assign(), or an admin client, commits from outside a group: with generation -1 and no member id.',
        ],
      ])
      expectNumber(await fetchCommitted(probe, group), OFFSET, [
        [-1, 'The commit is not stored.'],
        [OFFSET + 1, 'A client commits the next offset to read. Store it unchanged.'],
      ])
      const other = topic.partitions[1]
      if (other === undefined) return
      const result = findPartition(await fetchCommits(probe, group, [topic.first, other]), other)
      const causes = [[OFFSET, 'The partitions share one committed offset.']] as const
      await session.tolerate(() => expectNumber(result.get('CommittedOffset'), -1, causes), { key: 'no commit' })
    },
  },
  {
    id: 'commit-values',
    expected:
      'A commit replaces the one before: with a lower offset, with 0, with any metadata, and for several partitions.',
    after: ['commit'],
    async run(probe) {
      const { session, topic } = probe
      const group = await createGroup(probe)
      const partitions = topic.partitions.slice(0, 2)
      const cases = [
        [7, null, undefined, 'with a lower offset, null metadata and no leader epoch'],
        [0, METADATA, topic.leaderEpochs, 'with the offset 0, metadata and the leader epoch'],
      ] as const
      for (const [offset, committedMetadata, epochs, note] of cases) {
        const commits = partitions.map((one, i) =>
          toCommit(one, offset + i, { committedMetadata, committedLeaderEpoch: epochs?.get(one) }),
        )
        const results = await commitAll(probe, outsiderOf(group), commits, { note })
        for (const partition of partitions) expectOk(findPartition(results, partition))
        const fetched = await fetchCommits(probe, group, partitions, { note: `after a commit ${note}` })
        for (const [i, partition] of partitions.entries()) {
          const result = findPartition(fetched, partition)
          expectNumber(result.get('CommittedOffset'), offset + i)
          const metadata = result.get('Metadata')
          if (committedMetadata !== null || metadata.value !== null)
            await session.tolerate(() => expectText(metadata, committedMetadata ?? ''), {
              expected: KEEPS_METADATA,
              key: committedMetadata === null ? 'old metadata' : KEEPS_METADATA,
              isMild: committedMetadata === null,
            })
          await expectEpoch(probe, result, epochs?.get(partition))
        }
      }
      await session.prefer('A committed offset is an int64.', async () => {
        expectOk(await commit(probe, outsiderOf(group), LARGE_OFFSET))
        expectNumber(await fetchCommitted(probe, group), LARGE_OFFSET)
      })
      await session.prefer('A commit for a partition that does not exist is refused.', async () => {
        const index = topic.partitionCount + 1000
        const results = await commitAll(probe, outsiderOf(group), [
          toCommit(index, OFFSET),
          toCommit(topic.first, OFFSET),
        ])
        expectError(findPartition(results, index), 'UNKNOWN_TOPIC_OR_PARTITION', [])
        expectOk(findPartition(results, topic.first), [
          [undefined, 'The error of one partition does not affect another.'],
        ])
      })
    },
  },
  {
    id: 'offset-fetch',
    expected: 'OffsetFetch returns the offsets of named partitions, of all partitions, and of several groups.',
    after: ['commit'],
    api: 'OffsetFetch',
    async run(probe, version = probe.session.versionOf('OffsetFetch')) {
      const group = await createGroup(probe)
      await expectStored(
        probe,
        (await fetchCommitted(probe, group, { version, fields: { requireStable: true } })).parent,
      )
      if (version >= 2)
        await expectOnlyCommitted(
          probe,
          await fetchCommits(probe, group, null, { version, note: 'for all offsets of a group' }),
        )
      if (version >= 8) await probe.session.tolerate(() => expectSeveralGroups(probe, group, version))
    },
  },
]
