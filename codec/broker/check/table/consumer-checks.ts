/** Groups with the consumer protocol of KIP-848, in which the coordinator assigns the partitions. */
import { utf8Encode } from '../../../bytes/utf8.ts'
import { uuidText } from '../../../bytes/uuid.ts'
import type { Field } from '../../../rules/field.ts'
import { exists } from '../../../rules/response/breach.ts'
import { commit, type Committer, fetchCommitted } from '../commits.ts'
import { lifetimeOf } from '../group-member.ts'
import {
  expectError,
  expectExactError,
  expectNumber,
  expectOk,
  expectText,
  fail,
  findElement,
  hasCode,
  skip,
} from '../outcomes.ts'
import type { Body } from '../requests.ts'
import type { Line } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { expectListed, expectMember } from './group-descriptions.ts'

const API = 'ConsumerGroupHeartbeat'
const RACK = 'wirescope'
const [JOIN_EPOCH, LEAVE_EPOCH] = [0, -1]
/** Kafka's largest heartbeat interval by default. A broker may take one for each step of a rebalance. */
const MAX_INTERVAL_MS = 15_000

/** Clients make up a UUID. */
const makeMemberId = ({ coordinators }: Probe): string => uuidText(utf8Encode(coordinators.makeId()).slice(-16))

class Consumer {
  id: string
  epoch = JOIN_EPOCH
  /** What the coordinator has assigned last. The next heartbeat acknowledges it. */
  partitions: readonly number[] = []
  intervalMs = 0
  #isAcknowledged = true
  #isInGroup = false
  readonly #line: Line

  constructor(
    private readonly probe: Probe,
    readonly groupId: string,
    private readonly version = probe.session.versionOf(API),
  ) {
    // From v1 on, the client makes up its id (KIP-1082).
    this.id = version === 0 ? '' : makeMemberId(probe)
    this.#line = probe.session.createLine(async () => {
      if (this.#isInGroup && this.id !== '') await this.leave()
    })
  }

  get committer(): Committer {
    return { groupId: this.groupId, memberId: this.id, generationIdOrMemberEpoch: this.epoch }
  }

  /** Whether it has acknowledged so many partitions. */
  owns(count: number): boolean {
    return this.#isAcknowledged && this.partitions.length === count
  }

  /** The response is not judged. */
  send(fields: Body, note: string): Promise<Field> {
    const body = { groupId: this.groupId, memberId: this.id, memberEpoch: this.epoch, ...fields }
    return this.probe.session.call(API, body, { version: this.version, line: this.#line, note })
  }

  /** As in the Java client, a field is null unless it has changed. */
  async heartbeat(): Promise<Field> {
    const { session, topic } = this.probe
    const isJoining = this.epoch === JOIN_EPOCH
    const owned = this.partitions.length > 0 ? [{ topicId: session.topicId, partitions: this.partitions }] : []
    const subscription = { rebalanceTimeoutMs: lifetimeOf(session), subscribedTopicNames: [topic.name], rackId: RACK }
    const fields = {
      ...(isJoining && subscription),
      ...((isJoining || !this.#isAcknowledged) && { topicPartitions: owned }),
    }
    this.#isInGroup = true
    const reply = await this.send(fields, isJoining ? 'to join a group' : 'from a member')
    if (isJoining && hasCode(reply, 'UNSUPPORTED_VERSION')) skip('the consumer protocol is not enabled')
    expectOk(reply)
    this.#isAcknowledged = true
    this.#accept(reply)
    return reply
  }

  async leave(): Promise<void> {
    const reply = await this.send({ memberEpoch: LEAVE_EPOCH }, 'to leave the group')
    expectOk(reply)
    this.#isInGroup = false
  }

  #accept(reply: Field): void {
    const [id, epoch, interval] = [reply.get('MemberId'), reply.get('MemberEpoch'), reply.get('HeartbeatIntervalMs')]
    if (this.id === '') this.id = (id.value as string | null) ?? ''
    if (this.id === '') fail('The new member gets no id.', { at: id })
    if (epoch.number < Math.max(1, this.epoch))
      fail(`MemberEpoch is ${epoch.number}, after ${this.epoch} in the request.`, {
        at: epoch,
        cause: 'A member’s epoch is above 0, and never goes back.',
      })
    if (interval.number <= 0)
      fail(`HeartbeatIntervalMs is ${interval.number}.`, {
        at: interval,
        cause: 'A consumer waits that long between heartbeats.',
      })
    this.epoch = epoch.number
    this.intervalMs = Math.min(interval.number, MAX_INTERVAL_MS)
    const topics = reply.get('Assignment').get('TopicPartitions')
    if (!exists(topics)) return
    for (const one of topics.elements)
      expectText(one.get('TopicId'), this.probe.session.topicId!, { cause: 'A consumer looks the id up in Metadata.' })
    const partitions = topics.elements.flatMap((one) => one.get('Partitions').elements.map(({ number }) => number))
    this.#isAcknowledged = String(partitions) === String(this.partitions)
    this.partitions = partitions
  }
}

async function expectAll({ session, topic }: Probe, consumer: Consumer): Promise<void> {
  const isDone = (): boolean => consumer.owns(topic.partitionCount)
  await consumer.heartbeat()
  const reply = await session.poll(() => consumer.heartbeat(), isDone, 2 * consumer.intervalMs)
  if (!isDone())
    fail(`The only member has ${consumer.partitions.length} of ${topic.partitionCount} partitions.`, {
      at: reply.get('Assignment'),
    })
}

/** The only member of a new group, once it has all partitions. */
async function createGroup(probe: Probe, version?: number): Promise<Consumer> {
  probe.session.require(API)
  if (probe.session.topicId === undefined) skip('the topic has no id')
  const consumer = new Consumer(probe, await probe.coordinators.findOwnId('group'), version)
  await expectAll(probe, consumer)
  return consumer
}

/** The partitions must pass from the first member to the second, and never belong to both. */
async function share({ session, topic }: Probe, first: Consumer, second: Consumer): Promise<void> {
  let held = first.partitions
  const step = async (): Promise<Field> => {
    const reply = await second.heartbeat()
    const shared = second.partitions.find((partition) => held.includes(partition))
    if (shared !== undefined)
      fail(`Partition ${shared} is assigned to a second member, while the first still owns it.`, {
        at: reply.get('Assignment'),
        cause: 'A partition moves only after its owner has acknowledged an assignment without it.',
      })
    const acknowledged = first.partitions
    await first.heartbeat()
    held = [...acknowledged, ...first.partitions]
    return reply
  }
  const isDone = (): boolean =>
    first.owns(topic.partitionCount - second.partitions.length) &&
    (topic.partitionCount === 1 || (first.partitions.length > 0 && second.partitions.length > 0))
  const reply = await session.poll(step, isDone, 3 * first.intervalMs)
  if (!isDone())
    fail(
      `The members have ${first.partitions.length} and ${second.partitions.length} of ${topic.partitionCount} partitions.`,
      {
        at: reply.get('Assignment'),
      },
    )
}

export const CONSUMER_CHECKS: readonly Check[] = [
  {
    id: 'consumer-join',
    expected: 'With ConsumerGroupHeartbeat, the only member of a group gets all partitions, and can leave.',
    after: ['coordinator', 'same-connection', 'connections'],
    async run(probe) {
      for (const version of probe.session.listVersions(API)) {
        const consumer = await createGroup(probe, version)
        await consumer.leave()
      }
    },
  },
  {
    id: 'consumer-fencing',
    expected: 'ConsumerGroupHeartbeat refuses an unknown member, and another epoch.',
    after: ['consumer-join'],
    async run(probe) {
      const consumer = await createGroup(probe)
      const reaction = 'On this error, a consumer gives up its partitions, and joins again.'
      const unknown = await consumer.send({ memberId: makeMemberId(probe) }, 'from an unknown member')
      // Clients treat both errors alike.
      if (!hasCode(unknown, 'FENCED_MEMBER_EPOCH')) expectExactError(unknown, 'UNKNOWN_MEMBER_ID', reaction)
      const ahead = await consumer.send({ memberEpoch: consumer.epoch + 5 }, 'with another epoch')
      if (!hasCode(ahead, 'UNKNOWN_MEMBER_ID')) expectExactError(ahead, 'FENCED_MEMBER_EPOCH', reaction)
      await probe.session.prefer('ConsumerGroupHeartbeat refuses an assignor that the broker lacks.', async () =>
        expectError(
          await consumer.send({ serverAssignor: 'wirescope' }, 'with an unknown assignor'),
          'UNSUPPORTED_ASSIGNOR',
          [],
        ),
      )
      const leaver = await createGroup(probe)
      await leaver.leave()
      expectError(await leaver.send({}, 'from a member that has left'), 'UNKNOWN_MEMBER_ID', [
        [0, 'The member is still in the group, and keeps its partitions.'],
      ])
    },
  },
  {
    id: 'consumer-commit',
    expected: 'A group with the consumer protocol takes commits only from a member with its epoch.',
    after: ['consumer-join', 'commit'],
    async run(probe) {
      probe.session.require('OffsetCommit', 9)
      const { committer, groupId, id, epoch } = await createGroup(probe)
      expectOk(await commit(probe, committer, 1, { note: 'from a member, with its epoch' }))
      const ifAccepted = [[0, 'It overwrites the offset of the partition’s owner.']] as const
      const unknown = await commit(probe, { ...committer, memberId: makeMemberId(probe) }, 9, {
        note: 'from an unknown member',
      })
      expectError(unknown, 'UNKNOWN_MEMBER_ID', ifAccepted)
      const ahead = await commit(probe, { ...committer, generationIdOrMemberEpoch: epoch + 5 }, 9, {
        note: 'with another epoch',
      })
      if (!hasCode(ahead, 'FENCED_MEMBER_EPOCH')) expectError(ahead, 'STALE_MEMBER_EPOCH', ifAccepted)
      const options = { fields: { memberId: id, memberEpoch: epoch }, note: 'from a member' }
      expectNumber(await fetchCommitted(probe, groupId, options), 1, [[9, 'A refused commit is stored.']])
    },
  },
  {
    id: 'consumer-describe',
    expected: 'ConsumerGroupDescribe and ListGroups show a group with the consumer protocol.',
    after: ['consumer-join'],
    uses: ['group-list'],
    async run(probe) {
      const { session, topic } = probe
      const versions = session.listVersions('ConsumerGroupDescribe')
      const { groupId, id, epoch } = await createGroup(probe)
      for (const version of versions) {
        const note = 'for a stable group with one member'
        const groups = (
          await session.call(
            'ConsumerGroupDescribe',
            { groupIds: [groupId], includeAuthorizedOperations: true },
            { version, note },
          )
        ).get('Groups')
        const group = groups.elements[0] ?? fail('Groups is empty.', { at: groups })
        expectOk(group)
        expectText(group.get('GroupState'), 'Stable')
        const member = expectMember(group.get('Members'), id)
        expectNumber(member.get('MemberEpoch'), epoch)
        const topics = member.get('Assignment').get('TopicPartitions')
        const assigned = findElement(topics, 'TopicId', session.topicId)
        if (assigned)
          expectText(assigned.get('TopicName'), topic.name, { cause: 'Admin clients name the partitions by it.' })
        const count = assigned?.get('Partitions').elements.length ?? 0
        if (count !== topic.partitionCount)
          fail(`The member is described with ${count} of its ${topic.partitionCount} partitions.`, { at: topics })
        await session.prefer('A member is described with its rack, its instance id or null, and its target.', () => {
          expectText(member.get('RackId'), RACK)
          expectText(member.get('InstanceId'), null)
          const targets = member.get('TargetAssignment').get('TopicPartitions')
          if (findElement(targets, 'TopicId', session.topicId)?.get('Partitions').elements.length !== count)
            fail('TargetAssignment differs from Assignment, but the group is stable.', { at: targets })
        })
      }
      await session.prefer('ConsumerGroupDescribe gives an unknown group GROUP_ID_NOT_FOUND.', async () => {
        const reply = await session.call('ConsumerGroupDescribe', {
          groupIds: [await probe.coordinators.findOwnId('group')],
        })
        for (const group of reply.get('Groups').elements) expectError(group, 'GROUP_ID_NOT_FOUND', [])
      })
      if (probe.passed.has('group-list')) await expectListed(probe, groupId, 'consumer')
    },
  },
  {
    id: 'consumer-rebalance',
    expected: 'A second member gets partitions once the first has released them, and returns them when it leaves.',
    after: ['consumer-join'],
    async run(probe) {
      const first = await createGroup(probe)
      const second = new Consumer(probe, first.groupId)
      await share(probe, first, second)
      await second.leave()
      await expectAll(probe, first)
    },
  },
]
