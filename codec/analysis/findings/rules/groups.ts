/** Members that keep their group from working. */
import { groupBy, maxBy, unique } from '../../../bytes/lists.ts'
import { quotedText } from '../../../bytes/visible-text.ts'
import { API } from '../../../catalog/api-keys.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import type { FrameList } from '../../../conversation/frame-list.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import { type Group, type GroupMember, leavesOnClose } from '../../model/members.ts'
import type { Rebalance } from '../../model/rebalances.ts'
import { isMembershipError } from '../../usual-errors.ts'
import type { RuleResult, ScopedFinding } from '../finding.ts'
import { allClients, type FindingRule, formatTime, formatTimes, overlaps } from '../rule.ts'
import { adviseFor, adviseOnPolling, hasSetting } from './settings.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Sight } from '../../model/sight.ts'
import { hasCode } from '../codes.ts'
import { closeOf, endsOf, inFrame, step } from '../evidence.ts'
import { changesMembership, showsMembership } from '../../api-traits.ts'

/** A member that drops out accounts for these findings, and for membership errors, in its group. */
const explainsIn =
  ({ name }: Group) =>
  (other: ScopedFinding, self: ScopedFinding): boolean => {
    if (!other.scope.groups.includes(name)) return false
    // The member itself notices only when its application resumes, which can be much later.
    const isOwnReturn = other.client === self.client && other.start >= self.start
    if (isMembershipError(other.error))
      return other.session.party.groupProtocol !== undefined && (isOwnReturn || overlaps(other, self))
    if (other.code === 'consumer-lag') return overlaps(other, self)
    return hasCode(other, 'rebalance-loop', 'slow-rebalance', 'read-again') && (isOwnReturn || overlaps(other, self))
  }

const memberPath = ({ protocol }: Group): string => (protocol === 'classic' ? 'body.GroupId' : 'body.MemberEpoch')

/** A member that left because its application did not poll in time. */
interface LatePoll {
  readonly member: GroupMember
  /** 0 if unknown. */
  readonly intervalMs: number
  /** Whether it gave that reason. Other clients give none, but join again without a restart. */
  readonly isCertain: boolean
  readonly rejoin: FrameIndex
}

function findLatePolls(sight: Sight, { members }: Group): LatePoll[] {
  const latestJoins = new Map(members.flatMap((one) => (one.joined ? [[one.joined.session, one] as const] : [])))
  return members.flatMap((member) => {
    const { departure, session, pollIntervalMs, lastJoin = 0 } = member
    if (departure?.how !== 'left') return []
    const successor = latestJoins.get(session!)
    const intervalMs = pollIntervalMs ?? successor?.pollIntervalMs ?? 0
    const rejoin = successor?.joined!.frame ?? -1
    const isCertain = /poll.(?:timeout|interval)/i.test(departure.reason ?? '')
    const hasOutlasted = intervalMs > 0 && departure.time - lastJoin >= intervalMs * 1000
    const isLikely = departure.reason === undefined && hasOutlasted && rejoin > departure.frame
    const isSeen = (): boolean =>
      sight.keptAllOf(session!.party, member.lastJoin ?? departure.time - intervalMs * 1000, departure.time, [
        API.JoinGroup,
      ])
    return isCertain || (isLikely && isSeen()) ? { member, intervalMs, isCertain, rejoin } : []
  })
}

export const pollIntervalExceeded: FindingRule = ({ model }) => ({
  review: (sight) =>
    model.groups.all
      .values()
      .flatMap((group) =>
        groupBy(findLatePolls(sight, group), ({ member }) => member.session!.party).map((all) =>
          describeLatePolls(group, all),
        ),
      ),
})

function describeLatePolls(group: Group, all: readonly LatePoll[]): RuleResult {
  const { member, intervalMs, isCertain, rejoin } = all[0]!
  const { session, client, departure, frames } = member
  const interval = intervalMs > 0 ? ` of ${formatDuration(intervalMs * 1000)}` : ''
  const times = all.length > 1 ? ` ${formatTimes(all.length)}` : ''
  const path = isCertain ? 'body.Members[0].Reason' : memberPath(group)
  const isWorker = !group.isOfConsumers || /^worker/i.test(departure!.reason ?? '')
  return {
    severity: isCertain ? 'error' : 'warning',
    outcome: 'delayed',
    subject: { kind: 'group', name: group.name },
    alike: allClients(`${isCertain ? '' : 'likely '}exceeded the poll interval`, group),
    what: isCertain
      ? `${client} exceeded its poll interval${interval} and left group ${group.name}${times}: ${quotedText(departure!.reason!.replace(/\.$/, ''), 200)}.`
      : `${client} likely exceeded its poll interval${interval}: it left group ${group.name}${times} and rejoined on the same connection.`,
    advice: isWorker
      ? `Find out what blocks the worker, or raise its ${WORKER_TIMEOUT}.`
      : adviseFor(session!.party, `${adviseOnPolling(session!.party)}, or raise {pollInterval}.`),
    evidence: [
      intervalMs > 0 &&
        step(
          'The member joins',
          `${client} joins with a poll interval${interval}.`,
          inFrame(frames.join, 'body.RebalanceTimeoutMs'),
        ),
      step('The member leaves', `It leaves at ${formatTime(departure!.time)}.`, inFrame(departure!.frame, path)),
      rejoin > departure!.frame &&
        step(
          'The member comes back',
          'The member joins again on the same connection.',
          inFrame(rejoin, memberPath(group)),
        ),
    ],
    frames: all.map((one) => one.member.departure!.frame),
    path,
    explains: explainsIn(group),
  }
}

/** What Kafka Connect has in place of max.poll.interval.ms. */
const WORKER_TIMEOUT = 'rebalance.timeout.ms'
/** The default of group.min.session.timeout.ms, for members whose own timeout is unknown. */
const MIN_SESSION_TIMEOUT_MS = 6000

const silenceOf = ({ departure, lastAccepted = Infinity }: GroupMember): number => departure!.time - lastAccepted

function hasTimedOut(sight: Sight, member: GroupMember): boolean {
  const { departure, session, lastAccepted, sessionTimeoutMs = MIN_SESSION_TIMEOUT_MS } = member
  if (departure?.how !== 'expelled' || silenceOf(member) < sessionTimeoutMs * 1000) return false
  return sight.sawAllOf(session!.party, lastAccepted!, departure.time, showsMembership)
}

export const sessionTimedOut: FindingRule = ({ model }) => ({
  review: (sight) =>
    model.groups.all.values().flatMap((group) => {
      const silent = group.members.filter((one) => hasTimedOut(sight, one))
      return groupBy(silent, ({ session }) => session?.party).map((members) =>
        describeTimeouts(model.list, group, members),
      )
    }),
})

const errorPath = (list: FrameList, frame: number): string =>
  list.apiKey(frame) === API.OffsetCommit ? 'body.Topics[0].Partitions[0].ErrorCode' : 'body.ErrorCode'

/** A static member also falls silent when it exceeds its poll interval, which a longer session timeout does not cure. */
const adviseOnSilence = ({ instanceId }: GroupMember): string =>
  `Find out why its heartbeats stop${instanceId === undefined ? ', or raise {sessionTimeout}' : ''}.`

function describeTimeouts(list: FrameList, group: Group, members: readonly GroupMember[]): RuleResult {
  const longest = maxBy(members, silenceOf)
  const { client, session, sessionTimeoutMs, frames, departure } = longest
  const timeout = sessionTimeoutMs === undefined ? '' : formatDuration(sessionTimeoutMs * 1000)
  const limit = timeout ? `beyond its session timeout of ${timeout}` : 'likely beyond its session timeout'
  const silence = formatDuration(silenceOf(longest))
  return {
    severity: 'warning',
    outcome: 'delayed',
    subject: { kind: 'group', name: group.name },
    start: members[0]!.lastAccepted!,
    alike: allClients('got no heartbeat through in time', group),
    what: `${client} was removed from group ${group.name}${members.length > 1 ? ` ${formatTimes(members.length)}` : ''}: none of its heartbeats got through for ${silence}, ${limit}.`,
    advice: adviseFor(session!.party, adviseOnSilence(longest)),
    evidence: [
      timeout !== '' &&
        step(
          'The member joins',
          `${client} joins with a session timeout of ${timeout}.`,
          inFrame(frames.join, 'body.SessionTimeoutMs'),
        ),
      step(
        'Its last sign of life',
        'The coordinator hears from the member for the last time.',
        inFrame(frames.accepted, 'body.ErrorCode'),
      ),
      step(
        'The session has expired',
        `${silence} later, the coordinator no longer knows the member.`,
        inFrame(departure!.frame, errorPath(list, departure!.frame)),
      ),
    ],
    frames: members.map((one) => one.departure!.frame),
    path: errorPath(list, members[0]!.departure!.frame),
    explains: explainsIn(group),
  }
}

/** A member that has ended, with the members before it that it had replaced. */
interface Ending {
  readonly member: GroupMember
  readonly time: Micros
  readonly hasVanished: boolean
}

/** A member that dies sends nothing, but its connection closes, or the group goes on without it. */
function endingOf(member: GroupMember): Ending | undefined {
  const { departure, session, lastAccepted } = member
  if (departure && departure.how !== 'dropped') return { member, time: departure.time, hasVanished: false }
  const closed = session?.connection.closed
  const time = closed?.by === 'client' ? closed.time : departure && (lastAccepted ?? departure.time)
  return time === undefined ? undefined : { member, time, hasVanished: true }
}

/**
 * In a loop, the member that goes is the one that came last. In a deployment, the replacements stay. So each member that joins
 * is taken to replace one that has ended, if possible with its client id, and the longest such chain is returned.
 */
function longestChain({ members }: Group): readonly Ending[] {
  // A static member restarts without a rebalance (KIP-345).
  const endings = members
    .flatMap((one) => (one.instanceId === undefined ? (endingOf(one) ?? []) : []))
    .sort((a, b) => a.time - b.time)
  const chains = new Map<GroupMember, readonly Ending[]>()
  const unreplaced: Ending[] = []
  let longest: readonly Ending[] = []
  let next = 0
  for (const member of members) {
    if (!member.joined) continue
    while (next < endings.length && endings[next]!.time <= member.joined.time) unreplaced.push(endings[next++]!)
    const same = unreplaced.findLastIndex((one) => one.member.client === member.client)
    const [replaced] = unreplaced.splice(same, 1)
    if (!replaced) continue
    const chain = [...(chains.get(replaced.member) ?? []).slice(-MAX_CHAIN_LENGTH), replaced]
    chains.set(member, chain)
    if (chain.length > longest.length) longest = chain
  }
  return longest
}

const JOIN_AND_LEAVE = [API.JoinGroup, API.LeaveGroup]
const MAX_CHAIN_LENGTH = 200
const MIN_CRASHES = 2
const MIN_RESTARTS = 3
/**
 * Rebalances with the same members. A cooperative rebalance has two rounds, and Kafka Streams adds more when it starts.
 */
const MIN_IDLE_REBALANCES = 5
/** A group that is stable for twice the default of max.poll.interval.ms is in no loop. */
const MIN_STABLE_MICROS = 600e6

/** A member and its replacements, which keep ending. Times are in microseconds. */
interface Restarts {
  readonly chain: readonly Ending[]
  readonly start: Micros
  readonly end: Micros
  readonly hasVanished: boolean
  /** Whether they all had one connection. */
  readonly isOneProcess: boolean
  /** Whether they closed their connections without leaving. */
  readonly hasCrashed: boolean
}

/** Rebalances in which no member came or went. */
interface Rejoins {
  readonly run: readonly Rebalance[]
  readonly length: number
}

export const rebalanceLoop: FindingRule = ({ list, model, notes }) => ({
  review(sight) {
    const classic = notes.rebalances.all.filter(({ first }) => list.apiKey(first) === API.JoinGroup)
    const groupOf = ({ group, first }: Rebalance): Group | undefined =>
      model.groups.all.get(group, model.clusterAt(first))
    const byGroup = new Map(groupBy(classic, groupOf).map((all) => [groupOf(all[0]!), all]))
    return model.groups.all.values().flatMap((group) => {
      const restarts = judgeRestarts(sight, group)
      if (restarts) return describeRestarts(group, restarts)
      // Connect's workers rebalance for each connector and task.
      const rejoins = group.isOfConsumers && judgeRejoins(model, sight, group, byGroup.get(group) ?? [])
      return rejoins ? describeRejoins(model, group, rejoins) : []
    })
  },
})

function judgeRestarts(sight: Sight, group: Group): Restarts | undefined {
  const chain = longestChain(group)
  // Its request to leave can be among the missing packets.
  const isSeen = ({ member: { session, lastAccepted }, time }: Ending): boolean =>
    !session || sight.sawAllOf(session.party, lastAccepted ?? time, time, changesMembership)
  const vanished = chain.filter((one) => one.hasVanished && isSeen(one))
  const [start, end] = [chain[0]?.time ?? 0, chain.at(-1)?.time ?? 0]
  if (!sight.keptAllOfPresent(start, end, JOIN_AND_LEAVE)) return undefined
  // Consumers that run one after another disturb nobody.
  const hasBystander = group.members.some(
    (one) => (one.joined?.time ?? -Infinity) < (chain.at(-2)?.time ?? start) && (endingOf(one)?.time ?? Infinity) > end,
  )
  const isOneProcess = chain.every(({ member }) => member.session === chain[0]!.member.session)
  const hasVanished = vanished.length >= MIN_CRASHES
  const keepsLeaving = chain.length >= MIN_RESTARTS && (hasBystander || isOneProcess)
  if (!(hasVanished || keepsLeaving) || end - start > MIN_STABLE_MICROS * chain.length) return undefined
  const closes = vanished.filter(
    ({ member }) => member.session?.connection.closed?.by === 'client' && leavesOnClose(group, member),
  )
  return { chain, start, end, hasVanished, isOneProcess, hasCrashed: !isOneProcess && closes.length >= MIN_CRASHES }
}

function describeRestarts(
  group: Group,
  { chain, start, end, hasVanished, isOneProcess, hasCrashed }: Restarts,
): RuleResult {
  const { session, client } = chain.at(-1)!.member
  const names = formatNames(unique(chain.map(({ member }) => member.client)))
  const party = session?.party
  // Under KIP-848, a static member that has crashed shuts its successor out until its session expires.
  const canReturn = group.protocol === 'classic' || (group.protocol === 'consumer' && !hasVanished)
  const canBeStatic = party && hasSetting(party, 'instanceId') && group.isOfConsumers && canReturn
  const beStatic = canBeStatic
    ? adviseFor(party, ' With its own {instanceId}, a restart within the session timeout causes no rebalance.')
    : ''
  const claims = endsOf(chain).flatMap(({ member, time, hasVanished: isGone }) => {
    const next = group.members.find(({ joined }) => joined && joined.time >= time)
    const proof =
      member.session?.connection.closed && isGone ? closeOf(member.session) : inFrame(member.departure?.frame ?? -1)
    return [
      step(
        'A member drops out',
        `${member.client} ${isGone ? 'vanishes' : 'is out of the group'} at ${formatTime(time)}.`,
        proof,
      ),
      next &&
        step(
          'A new member joins',
          `${next.client} joins as a new member.`,
          inFrame(next.joined!.frame, 'body.MemberId'),
        ),
    ]
  })
  return {
    severity: 'warning',
    outcome: 'delayed',
    client,
    subject: { kind: 'group', name: group.name },
    start,
    end,
    what: `${names} ${hasVanished ? 'vanished' : 'left'} and rejoined ${formatTimes(chain.length)} in ${formatDuration(end - start)}, which makes group ${group.name} rebalance.${hasCrashed ? ' It did not leave the group, so it likely crashes or is killed.' : ''}`,
    advice: isOneProcess ? 'Find out why the member leaves.' : `Find out why the member restarts.${beStatic}`,
    evidence: claims,
    frames: chain.flatMap(
      ({ member }) => member.joined?.frame ?? member.session?.last ?? member.departure?.frame ?? [],
    ),
    count: chain.length,
    path: 'header',
    explains: explainsIn(group),
  }
}

function judgeRejoins(
  { list, rounds }: ClusterModel,
  sight: Sight,
  group: Group,
  rebalances: readonly Rebalance[],
): Rejoins | undefined {
  const changes = group.members
    .flatMap(({ joined, departure }) => [joined?.frame ?? -1, departure?.frame ?? -1])
    .sort((a, b) => a - b)
  let changesBefore = 0
  const runs = groupBy(rebalances, ({ last }) => {
    while (changes[changesBefore]! <= last) changesBefore++
    return changesBefore
  })
  const run = runs.length > 0 ? maxBy(runs, ({ length }) => length).slice(1) : []
  if (run.length < MIN_IDLE_REBALANCES - 1) return undefined
  const [start, end] = [list.time(run[0]!.first), list.time(run.at(-1)!.first)]
  if (!sight.keptAll(start, end, JOIN_AND_LEAVE)) return undefined
  // Only the leader's frames show the members outside the capture.
  const knowsAll = rounds
    .of(group)
    .every((round) => round.end < start || round.end > end || round.subscriptions.size <= round.joins.length)
  const hasLeader = rounds
    .of(group)
    .some((round) => round.end >= start && round.joins.some(({ member }) => member.id === round.leaderId))
  return end - start > MIN_STABLE_MICROS * run.length || !(knowsAll && hasLeader)
    ? undefined
    : { run, length: end - start }
}

function describeRejoins({ list, parties }: ClusterModel, group: Group, { run, length }: Rejoins): RuleResult {
  const frames = run.map(({ first }) => first)
  const clientAt = (frame: number): string => parties.sessionOf(list.connection(frame)).client
  const client = clientAt(maxBy(groupBy(frames, clientAt), (own) => own.length)[0]!)
  const reason = run.findLast((one) => one.reason !== undefined)?.reason
  return {
    severity: 'warning',
    outcome: 'delayed',
    client,
    subject: { kind: 'group', name: group.name },
    what: `Group ${group.name} rebalanced ${formatTimes(run.length)} in ${formatDuration(length)} with the same members; ${client} began most of them.${reason === undefined ? '' : ` Its last reason: ${quotedText(reason, 200)}.`}`,
    advice: '',
    evidence: endsOf(frames).map((frame) =>
      step(
        'A rebalance begins',
        `At ${formatTime(list.time(frame))}, ${clientAt(frame)} begins a rebalance.`,
        inFrame(frame, 'body.MemberId'),
      ),
    ),
    frames,
    path: memberPath(group),
    explains: explainsIn(group),
  }
}
