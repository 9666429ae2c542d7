/** After a rebalance, each subscribed partition has one owner, who subscribed to it. */
import { unique } from '../../../bytes/lists.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import { clientOfMemberId, type Group, type GroupMember } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Partition } from '../../model/partitions.ts'
import { type Round, type Stated } from '../../model/rounds.ts'
import type { Sight } from '../../model/sight.ts'
import { hasCode } from '../codes.ts'
import { inFrame, sentences, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { type FindingRule, LONG_RECOVERY_MICROS, overlaps } from '../rule.ts'
import { adviseFor, adviseToReadFromStart, NEW_GROUP_CAVEAT } from './settings.ts'
import { API } from '../../../catalog/api-keys.ts'

/** What is wrong with the assignment of one generation. */
interface Misassignment {
  readonly round: Round
  /** Subscribed partitions without an owner, and a subscription to the first. */
  readonly unowned: readonly Partition[]
  readonly subscription: Stated<unknown> | undefined
  /** A member with partitions of a topic that it did not subscribe to. */
  readonly foreign: { readonly memberId: string; readonly names: readonly string[] } | undefined
  /** A partition with two owners. */
  readonly shared: { readonly name: string; readonly memberIds: readonly string[] } | undefined
}

/** A leader needs a moment to learn of a new partition. */
const MIN_UNOWNED_MICROS = 15e6

export const wrongAssignment: FindingRule = ({ model }) => ({
  review: (sight) =>
    model.groups.all.values().flatMap((group) => {
      // A cooperative rebalance leaves partitions without an owner for one short generation. Streams assigns tasks.
      const lasting = model.rounds
        .of(group)
        .filter((one) => one.stableUntil - one.end >= LONG_RECOVERY_MICROS && one.assignor !== 'stream')
        .filter((one) => sight.keptAllOfPresent(one.end, one.stableUntil, [API.JoinGroup]))
      const wrong = lasting
        .map((round) => judgeAssignment(model, round))
        .findLast((one) => one.unowned[0] ?? one.foreign ?? one.shared)
      return wrong && group.isOfConsumers ? describeMisassignment(group, wrong) : []
    }),
})

function judgeAssignment({ partitions }: ClusterModel, round: Round): Misassignment {
  const owners = new Map<string, string>()
  let foreign: Misassignment['foreign']
  let shared: Misassignment['shared']
  for (const [memberId, { value: topics }] of round.assignments)
    for (const { topic, partitions: indices } of topics) {
      const names = indices.map((index) => `${topic}-${index}`)
      const subscribed = round.subscriptions.get(memberId)?.value ?? []
      if (subscribed.length > 0 && !subscribed.includes(topic)) foreign ??= { memberId, names }
      for (const name of names) {
        if (owners.has(name)) shared ??= { name, memberIds: [owners.get(name)!, memberId] }
        owners.set(name, memberId)
      }
    }
  const subscriptions = [...round.subscriptions.values()]
  const wanted = new Set(round.plan < 0 || owners.size === 0 ? [] : subscriptions.flatMap(({ value }) => value))
  const wasKnown = ({ leader }: Partition): boolean =>
    leader.value !== undefined && leader.time < Math.max(round.end, round.stableUntil - MIN_UNOWNED_MICROS)
  const unowned = partitions.topics
    .filter(({ name }) => wanted.has(name))
    .flatMap((topic) => [...topic.partitions.values()].filter((one) => wasKnown(one) && !owners.has(one.name)))
    .sort((a, b) => a.topic.id - b.topic.id || a.index - b.index)
  const subscription = subscriptions.find(({ value }) => value.includes(unowned[0]?.topic.name ?? ''))
  return { round, unowned, subscription, foreign, shared }
}

const proofOf = (stated: Stated<unknown> | undefined) => stated && inFrame(stated.frame, stated.path)

function describeMisassignment(
  group: Group,
  { round, unowned, subscription, foreign, shared }: Misassignment,
): RuleResult {
  const { subscriptions, assignments, plan } = round
  const nameOf = (id: string): string => group.members.findLast((one) => one.id === id)?.client ?? clientOfMemberId(id)
  const topics = formatNames(unique(unowned.map(({ topic }) => topic.name)))
  // That a partition exists needs a proof only if the plan has others of its topic.
  const isPartlyAssigned = [...assignments.values()].some(({ value }) =>
    value.some(({ topic }) => topic === unowned[0]?.topic.name),
  )
  const claims = [
    unowned[0] &&
      step(
        'Partitions have no owner',
        `No member of group ${group.name} is assigned ${formatNames(unowned.map(({ name }) => name))}, although the group subscribes to ${topics}.`,
        proofOf(subscription),
        inFrame(plan, 'body.Assignments'),
        isPartlyAssigned && unowned[0].leader.at(),
      ),
    foreign &&
      step(
        'A member gets the wrong topic',
        `${nameOf(foreign.memberId)} is assigned ${formatNames(foreign.names)}, which it did not subscribe to.`,
        proofOf(subscriptions.get(foreign.memberId)),
        proofOf(assignments.get(foreign.memberId)),
      ),
    shared &&
      step(
        'A partition has two owners',
        `${shared.name} is assigned to both ${shared.memberIds.map(nameOf).join(' and ')}.`,
        ...shared.memberIds.map((id) => proofOf(assignments.get(id))),
      ),
  ]
  const differ = unique([...subscriptions.values()].map(({ value }) => value.toSorted().join())).length > 1
  const isNewer = unowned.length > 0 && unowned.every(({ leader }) => leader.time > round.end)
  const ignoresSubscriptions = differ && (foreign !== undefined || (unowned.length > 0 && !isNewer))
  const leader = round.joins.find(({ member }) => member.id === round.leaderId)?.member.session?.party
  const stale =
    isNewer && leader
      ? adviseFor(
          leader,
          `If the partitions are new, the group's leader notices them only after {metadataAge}. Members that start at the latest offset will skip their records so far, also in a rolling restart. To avoid that, stop all members, ${adviseToReadFromStart(leader)}, and start them again. Valid committed offsets still apply.`,
        )
      : ''
  const misplaced = new Set([...(foreign?.names ?? []), shared?.name])
  const own = assignments.get(foreign?.memberId ?? '')
  return {
    severity: 'warning',
    outcome: 'open',
    subject: { kind: 'group', name: group.name },
    start: round.end,
    end: round.stableUntil,
    what: sentences(claims),
    advice: ignoresSubscriptions
      ? `The members subscribe to different topics, which the assignor of ${nameOf(round.leaderId)} ignores. Give each application its own group id. ${NEW_GROUP_CAVEAT}`
      : stale,
    evidence: [
      ...claims,
      step(
        'Nothing corrects it',
        `The assignment still holds ${formatDuration(round.stableUntil - round.end)} later.`,
        inFrame(round.heartbeat, 'body.ErrorCode'),
      ),
    ],
    frames: [plan < 0 ? (own?.frame ?? round.response) : plan],
    path: plan < 0 ? own?.path : 'body.Assignments',
    explains(other, self) {
      if (!other.scope.groups.includes(group.name) || !overlaps(other, self)) return false
      if (other.code === 'no-partitions') return true
      return (
        hasCode(other, 'consumer-stalled', 'consumer-lag') &&
        other.scope.partitions.some(({ name }) => misplaced.has(name))
      )
    },
  }
}

/** A subscription that does not fit its format matters only if the group's leader then leaves instead of assigning. */
export function findFatalSubscriptions({ groups, rounds, list }: ClusterModel, sight: Sight): RuleResult[] {
  return groups.all.values().flatMap((group) => {
    const leaderOf = ({ joins, leaderId }: Round) => joins.find(({ member }) => member.id === leaderId)?.member
    const fatal = rounds.of(group).find((round) => {
      const { departure, session } = leaderOf(round) ?? {}
      if (!round.malformed || round.plan >= 0 || departure?.how !== 'left') return false
      return (
        departure.time - round.end < LONG_RECOVERY_MICROS &&
        sight.sawAllOf(session!.party, round.end, departure.time, [API.SyncGroup])
      )
    })
    return fatal && fatal.malformed!.frame >= list.first ? describeFatal(group, fatal.malformed!, leaderOf(fatal)!) : []
  })
}

function describeFatal(group: Group, malformed: Stated<string>, leader: GroupMember): RuleResult {
  const client = clientOfMemberId(malformed.value)
  const evidence = [
    step('A subscription is malformed', `The subscription of ${client} is malformed.`, proofOf(malformed)),
    step(
      'The group leader leaves',
      `${leader.client}, the leader of group ${group.name}, received it and left instead of assigning the partitions.`,
      inFrame(leader.departure!.frame, 'body.GroupId'),
    ),
  ]
  return {
    severity: 'warning',
    outcome: 'failed',
    client,
    subject: { kind: 'group', name: group.name },
    what: sentences(evidence),
    advice: `Correct or upgrade ${client}; decoding the frame shows the likely fix.`,
    evidence,
    frames: [malformed.frame],
    path: malformed.path,
  }
}
