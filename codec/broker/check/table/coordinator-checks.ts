/** Coordinators, and the offsets that are committed outside a group. */
import type { Field } from '../../../rules/field.ts'
import { show } from '../../../rules/response/breach.ts'
import { commit, commitAll, expectGroupResult, fetchCommits, fetchCommitted, outsiderOf, toCommit } from '../commits.ts'
import { expectNumber, expectOk, expectText, fail, findElement, findPartition } from '../outcomes.ts'
import type { Check, Probe } from './check.ts'
import { addressOf, askMetadata, isReachedNode } from './metadata-checks.ts'

const OFFSET = 100
const FROM_OUTSIDE = 'from outside a group'
const METADATA = 'wirescope é'

/** A new group that has committed OFFSET for the first partition. */
async function createGroup(probe: Probe): Promise<string> {
  const group = await probe.coordinators.findOwnId('group')
  const { first } = probe.topic
  const partitions = [toCommit(first, OFFSET, { committedMetadata: METADATA })]
  expectOk(findPartition(await commitAll(probe, outsiderOf(group), partitions, { note: FROM_OUTSIDE }), first))
  return group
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

function expectOnlyCommitted(topics: Field, partition: number): void {
  if (topics.elements.length === 0)
    fail('Topics is empty, but the group has committed an offset.', {
      at: topics,
      cause: 'In OffsetFetch, a null array of topics asks for all offsets of the group.',
    })
  expectNumber(findPartition(topics, partition).get('CommittedOffset'), OFFSET)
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
      const hasEpochs = session.versionOf('OffsetCommit') >= 6 && topic.leaderEpochs.size > 0
      const cases = [
        [7, null, 'with a lower offset, and null metadata'],
        [0, METADATA, 'with the offset 0, and metadata'],
      ] as const
      for (const [offset, committedMetadata, note] of cases) {
        const commits = partitions.map((one, i) =>
          toCommit(one, offset + i, { committedMetadata, committedLeaderEpoch: topic.leaderEpochs.get(one) }),
        )
        const results = await commitAll(probe, outsiderOf(group), commits, { note })
        for (const partition of partitions) expectOk(findPartition(results, partition))
        const fetched = await fetchCommits(probe, group, partitions, { note: `after a commit ${note}` })
        for (const [i, partition] of partitions.entries()) {
          const result = findPartition(fetched, partition)
          expectNumber(result.get('CommittedOffset'), offset + i)
          if (committedMetadata !== null) expectText(result.get('Metadata'), committedMetadata)
          const epoch = topic.leaderEpochs.get(partition) ?? -1
          if (hasEpochs)
            await session.tolerate(() => expectNumber(result.get('CommittedLeaderEpoch'), epoch), {
              isMild: true,
              key: 'commit epoch',
            })
        }
      }
    },
  },
  {
    id: 'offset-fetch',
    expected: 'OffsetFetch returns the offsets of named partitions, of all partitions, and of several groups.',
    after: ['commit'],
    api: 'OffsetFetch',
    async run(probe, version = probe.session.versionOf('OffsetFetch')) {
      const group = await createGroup(probe)
      expectNumber(await fetchCommitted(probe, group, { version, fields: { requireStable: true } }), OFFSET)
      if (version >= 2)
        expectOnlyCommitted(
          await fetchCommits(probe, group, null, { version, note: 'for all offsets of a group' }),
          probe.topic.first,
        )
      if (version >= 8) await probe.session.tolerate(() => expectSeveralGroups(probe, group, version))
    },
  },
]
