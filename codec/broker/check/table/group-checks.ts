/** Groups with the classic protocol, from the first JoinGroup to LeaveGroup. */
import type { Field } from '../../../rules/field.ts'
import { commit, fetchCommitted, outsiderOf } from '../commits.ts'
import { GroupMember, lifetimeOf, type Versions } from '../group-member.ts'
import {
  expectBytes,
  expectError,
  expectExactError,
  expectNumber,
  expectOk,
  expectText,
  fail,
  Fault,
  Skip,
} from '../outcomes.ts'
import type { Check, Probe } from './check.ts'
import { describeGroup, expectDescribed, expectListed, expectMember, ownAssignment } from './group-descriptions.ts'
import { reportVersions } from './version-checks.ts'

const STRANGER = 'wirescope-stranger'
/** The time for a request to arrive. */
const PAUSE_MS = 100
const ON_UNKNOWN_MEMBER = 'Only on this error does a consumer that was removed drop its member id, and join again.'
const ON_OLD_GENERATION =
  'On this error, a consumer that has missed a rebalance gives up its partitions, and joins again.'

function expectMembers(reply: Field, members: readonly GroupMember[]): void {
  const listed = reply.get('Members')
  if (listed.elements.length !== members.length)
    fail(`The leader gets ${listed.elements.length} members, but the group has ${members.length}.`, {
      at: listed,
      cause: 'The leader assigns partitions to exactly these members.',
    })
  for (const member of members)
    expectBytes(
      expectMember(listed, member.id).get('Metadata'),
      member.subscriptionFor(member.protocol),
      'The leader gets the metadata that each member sent for the chosen protocol.',
    )
}

/** Joins and syncs as the only member. */
async function leadAlone(probe: Probe, member: GroupMember, note: string): Promise<void> {
  const reply = await member.join(note)
  expectText(reply.get('Leader'), member.id, { cause: 'The only member is the leader.' })
  expectMembers(reply, [member])
  if (member.generation < 0)
    fail(`GenerationId is ${member.generation}.`, { at: reply.get('GenerationId'), cause: '-1 means no generation.' })
  const assignment = ownAssignment(probe, member)
  await member.sync([[member, assignment]], assignment, `as the only member, after JoinGroup v${reply.version}`)
}

async function createGroup(probe: Probe, versions: Versions = {}): Promise<GroupMember> {
  for (const api of ['JoinGroup', 'SyncGroup', 'Heartbeat']) probe.session.require(api)
  const member = new GroupMember(probe, await probe.coordinators.findOwnId('group'), { versions })
  await leadAlone(probe, member, 'as the first member of a new group')
  return member
}

/** The first member of a stable group. A heartbeat keeps its session alive. */
async function findMember(probe: Probe): Promise<GroupMember> {
  const { session, member } = probe
  const isAlive = member !== undefined && session.host.now() - member.lastSeen < lifetimeOf(session) / 2
  if (!isAlive || (await member.heartbeat('from the member')).get('ErrorCode').number !== 0)
    return (probe.member = await createGroup(probe))
  member.lastSeen = session.host.now()
  return member
}

async function expectHeartbeat(member: GroupMember): Promise<void> {
  expectOk(await member.heartbeat('from the member of a stable group'))
}

async function expectCommit(probe: Probe, member: GroupMember): Promise<void> {
  expectOk(await commit(probe, member.committer, 1, member.optionsFor('OffsetCommit', 'from a member of the group')))
  expectNumber(await fetchCommitted(probe, member.groupId), 1, [[-1, 'The commit of a member is not stored.']])
}

async function expectLeaving({ session, passed }: Probe, member: GroupMember): Promise<void> {
  const memberId = member.id
  await member.leave()
  const reply = await member.heartbeat('from a member that has left', { memberId })
  expectError(reply, 'UNKNOWN_MEMBER_ID', [[0, 'The member is still in the group, and keeps its partitions.']])
  await session.prefer('LeaveGroup refuses an unknown member.', async () => {
    const body = { groupId: member.groupId, memberId, members: [{ memberId }] }
    const again = await member.call('LeaveGroup', body, 'from a member that has left')
    expectError(again.get('Members').elements[0] ?? again, 'UNKNOWN_MEMBER_ID', [])
  })
  if (!passed.has('group-describe')) return
  await session.prefer('A group whose last member has left is Empty.', async () => {
    const group = await describeGroup(member, member.groupId, 'after the last member has left')
    expectOk(group)
    expectText(group.get('GroupState'), 'Empty')
    if (group.get('Members').elements.length > 0) fail('Members is not empty.', { at: group.get('Members') })
  })
}

async function expectRebalance({ session }: Probe, member: GroupMember, note: string): Promise<void> {
  const reply = await session.poll(
    () => member.heartbeat(note),
    (one) => one.get('ErrorCode').number !== 0,
  )
  expectExactError(reply, 'REBALANCE_IN_PROGRESS', 'Only this error tells a member to join again, and keep its id.')
}

/** Both members end in the next generation, each with its own assignment. */
async function addMember(probe: Probe, first: GroupMember, second: GroupMember): Promise<void> {
  const before = first.generation
  const joining = second.join('as a second member')
  // A refusal of the second member is the better explanation for a rebalance that never starts.
  const noticing = expectRebalance(probe, first, 'after a second member has sent JoinGroup')
  await Promise.race([noticing, joining.then(() => noticing)]).finally(() => noticing.catch(() => undefined))
  const note = 'from a member, before it joins a rebalance'
  if (probe.passed.has('group-commit'))
    await probe.session.tolerate(async () =>
      expectOk(await commit(probe, first.committer, 2, first.optionsFor('OffsetCommit', note)), [
        [undefined, 'A consumer commits its offsets before it gives up its partitions.'],
      ]),
    )
  const replies = [await first.join('again, after REBALANCE_IN_PROGRESS'), await joining] as const
  const generation = replies[0].get('GenerationId')
  if (generation.number <= before)
    fail(`GenerationId is ${generation.number}, and was ${before} before the rebalance.`, { at: generation })
  expectNumber(replies[1].get('GenerationId'), generation.number, [[undefined, 'All members end in one generation.']])
  const leaderId = replies[0].get('Leader').value as string
  expectText(replies[1].get('Leader'), leaderId, { cause: 'A group has one leader.' })
  const [leader, follower] = leaderId === second.id ? [second, first] : [first, second]
  expectMembers(replies[leader === first ? 0 : 1], [first, second])
  const [own, other] = [leader.assignmentOf([]), ownAssignment(probe, follower)]
  const waiting = follower.sync([], other, 'from a follower, before the leader has sent the assignments')
  const leading = probe.session.host.wait(PAUSE_MS).then(() =>
    leader.sync(
      [
        [leader, own],
        [follower, other],
      ],
      own,
      'as the leader of two members',
    ),
  )
  await Promise.all([waiting, leading]).finally(() => Promise.allSettled([waiting, leading]))
  for (const member of [first, second]) await expectHeartbeat(member)
}

/** The parts of a member's life, by the API and by the check that has passed in its newest version. */
const LIFE: readonly (readonly [
  api: string,
  check: string,
  step: (probe: Probe, member: GroupMember) => Promise<void>,
])[] = [
  ['Heartbeat', 'group-join', (_, member) => expectHeartbeat(member)],
  ['OffsetCommit', 'group-commit', expectCommit],
  ['DescribeGroups', 'group-describe', expectDescribed],
  [
    'ListGroups',
    'group-list',
    (probe, member) => expectListed(probe, member.groupId, 'classic', member.optionsFor('ListGroups')),
  ],
  ['LeaveGroup', 'group-leave', expectLeaving],
]

/** The groups run at the same time, because Kafka lets each new one wait for more members. */
async function tryVersions(probe: Probe): Promise<void> {
  const { session, passed } = probe
  const steps = LIFE.filter(([, check]) => passed.has(check))
  const lists = ['JoinGroup', 'SyncGroup', ...steps.map(([api]) => api)].map(
    (api) => [api, session.listVersions(api)] as const,
  )
  const faults: Fault[] = []
  let obstacle: Skip | undefined
  const note = (error: unknown): undefined => {
    if (error instanceof Skip) obstacle = error
    else if (error instanceof Fault) faults.push(session.locate(error))
    else throw error
  }
  const live = async (age: number): Promise<void> => {
    const versions = Object.fromEntries(lists.map(([api, all]) => [api, all[age] ?? all[0]!]))
    const member = await createGroup(probe, versions).catch(note)
    if (member) for (const [, , step] of steps) await step(probe, member).catch(note)
  }
  const count = Math.max(...lists.map(([, all]) => all.length))
  await Promise.all(Array.from({ length: count - 1 }, (_, i) => live(i + 1)))
  reportVersions(session, faults)
  if (obstacle) throw obstacle
}

export const GROUP_CHECKS: readonly Check[] = [
  {
    id: 'group-join',
    expected:
      'The first member of a group becomes its leader, gets its assignment from SyncGroup, and sends heartbeats.',
    after: ['coordinator', 'same-connection', 'connections'],
    keepsMember: true,
    run: async (probe) => expectHeartbeat(await findMember(probe)),
  },
  {
    id: 'group-fencing',
    expected: 'Heartbeat and SyncGroup refuse an unknown member, and another generation.',
    after: ['group-join'],
    keepsMember: true,
    async run(probe) {
      const member = await findMember(probe)
      const cases = [
        [{ memberId: STRANGER }, 'from an unknown member', 'UNKNOWN_MEMBER_ID', ON_UNKNOWN_MEMBER],
        [{ generationId: member.generation + 5 }, 'with another generation', 'ILLEGAL_GENERATION', ON_OLD_GENERATION],
      ] as const
      for (const api of ['Heartbeat', 'SyncGroup'])
        for (const [changes, note, error, reaction] of cases)
          await probe.session.tolerate(
            async () =>
              expectExactError(await member.call(api, { ...member.identity, ...changes }, note), error, reaction),
            { key: `fencing ${error}` },
          )
      await probe.session.prefer('JoinGroup refuses a protocol type other than the group’s.', async () => {
        const reply = await member.askToJoin('with another protocol type', { protocolType: 'wirescope' })
        expectError(reply, 'INCONSISTENT_GROUP_PROTOCOL', [])
      })
      await probe.session.prefer('JoinGroup refuses a member id that the coordinator has not given out.', async () => {
        const stranger = new GroupMember(probe, member.groupId)
        stranger.id = STRANGER
        expectError(await stranger.askToJoin('from an unknown member'), 'UNKNOWN_MEMBER_ID', [])
      })
    },
  },
  {
    id: 'group-commit',
    expected: 'A group with members takes commits only from a member of its present generation.',
    after: ['group-join', 'commit'],
    keepsMember: true,
    async run(probe) {
      const member = await findMember(probe)
      const { committer } = member
      await expectCommit(probe, member)
      const cases = [
        [{ ...committer, memberId: STRANGER }, 'from an unknown member', 'UNKNOWN_MEMBER_ID'],
        [
          { ...committer, generationIdOrMemberEpoch: member.generation + 5 },
          'with another generation',
          'ILLEGAL_GENERATION',
        ],
        [outsiderOf(member.groupId), 'from outside a group that has a member', 'UNKNOWN_MEMBER_ID'],
      ] as const
      for (const [who, note, error] of cases)
        expectError(await commit(probe, who, 9, { note }), error, [
          [0, 'It overwrites the offset of the partition’s owner.'],
        ])
      expectNumber(await fetchCommitted(probe, member.groupId), 1, [[9, 'A refused commit is stored.']])
    },
  },
  {
    id: 'group-describe',
    expected: 'DescribeGroups gives the state, the protocol and the members of a group.',
    after: ['group-join'],
    keepsMember: true,
    async run(probe) {
      probe.session.require('DescribeGroups')
      await expectDescribed(probe, await findMember(probe))
    },
  },
  {
    id: 'group-list',
    expected: 'ListGroups lists a group that has a member, and applies its filters.',
    after: ['group-join'],
    keepsMember: true,
    async run(probe) {
      probe.session.require('ListGroups')
      await expectListed(probe, (await findMember(probe)).groupId, 'classic')
    },
  },
  {
    id: 'group-rebalance',
    expected:
      'A second member starts a rebalance, after which both are in the next generation, with their assignments.',
    after: ['group-join'],
    uses: ['group-commit', 'group-fencing'],
    keepsMember: true,
    async run(probe) {
      const first = await findMember(probe)
      const second = new GroupMember(probe, first.groupId, { userData: Uint8Array.of(2) })
      const generationId = first.generation
      await addMember(probe, first, second)
      first.companion = second
      if (!probe.passed.has('group-fencing')) return
      const reply = await first.heartbeat('with the generation before the rebalance', { generationId })
      expectExactError(reply, 'ILLEGAL_GENERATION', ON_OLD_GENERATION)
    },
  },
  {
    id: 'group-leave',
    expected: 'LeaveGroup removes the member, and starts a rebalance. The group keeps its offsets.',
    after: ['group-join'],
    uses: ['group-commit', 'group-describe', 'group-rebalance'],
    keepsMember: true,
    async run(probe) {
      probe.session.require('LeaveGroup')
      const [member, commits] = [await findMember(probe), probe.passed.has('group-commit')]
      probe.member = undefined
      if (member.companion) {
        await member.companion.leave()
        await expectRebalance(probe, member, 'after the other member has left')
        await leadAlone(probe, member, 'again, after the other member has left')
      }
      if (commits) await expectCommit(probe, member)
      await expectLeaving(probe, member)
      if (!commits) return
      expectNumber(await fetchCommitted(probe, member.groupId), 1, [
        [-1, 'The offsets have gone with the last member.'],
      ])
      expectOk(
        await commit(probe, outsiderOf(member.groupId), 0, { note: 'from outside a group whose members have left' }),
      )
    },
  },
  {
    id: 'group-static',
    expected: 'A static member that restarts gets its assignment back, and its old id is fenced (KIP-345).',
    after: ['group-join'],
    uses: ['group-describe'],
    async run(probe) {
      probe.session.require('JoinGroup', 5)
      for (const api of ['SyncGroup', 'Heartbeat']) probe.session.require(api, 3)
      const [groupId, options] = [await probe.coordinators.findOwnId('group'), { instanceId: 'wirescope' }]
      const [old, restarted] = [new GroupMember(probe, groupId, options), new GroupMember(probe, groupId, options)]
      await leadAlone(probe, old, 'as a static member')
      const reply = await restarted.join('as the same static member, after a restart')
      const assignment = ownAssignment(probe, restarted)
      const assigns = reply.get('Leader').value === restarted.id && reply.get('SkipAssignment').value !== true
      await restarted.sync(
        assigns ? [[restarted, assignment]] : [],
        assignment,
        'from a static member, after a restart',
      )
      const fenced = await old.heartbeat('with the member id that a static member had before its restart')
      expectExactError(
        fenced,
        'FENCED_INSTANCE_ID',
        'Only this error stops the older of two consumers with one group.instance.id.',
      )
      await probe.session.prefer('A static member restarts without a rebalance.', () =>
        expectNumber(reply.get('GenerationId'), old.generation),
      )
      if (probe.passed.has('group-describe')) await expectDescribed(probe, restarted)
    },
  },
  {
    id: 'group-versions',
    expected: 'Every advertised version of the group APIs works like the newest one.',
    after: ['group-join'],
    uses: LIFE.map(([, check]) => check),
    run: tryVersions,
  },
]
