/** Members that keep their group from working. */
import { quotedText } from '../../bytes/visible-text.ts'
import { API } from '../../catalog/api-keys.ts'
import { formatDuration, formatNames } from '../../bytes/quantities.ts'
import type { Group, GroupMember } from '../model/members.ts'
import type { Client, Session } from '../model/parties.ts'
import type { Rebalance } from '../model/rebalances.ts'
import { isMembershipError } from '../usual-errors.ts'
import type { Finding, RuleResult } from './finding-log.ts'
import { formatTimes, groupBy, maxBy, type FindingRule } from './rule.ts'
import { adviseFor, hasSetting } from './settings.ts'

/**
 * Builds `explains` for a member that drops out: it accounts for these findings, and for membership errors, in its
 * group.
 */
const explainsIn =
  ({ name }: Group, codes: readonly string[]) =>
  (other: Finding, { party }: Session): boolean =>
    party.group === name && (codes.includes(other.code) || isMembershipError(other.error))

const EFFECT_CODES: readonly string[] = ['rebalance-loop', 'read-again', 'consumer-lag']

const memberPath = ({ protocol }: Group): string => (protocol === 'classic' ? 'body.GroupId' : 'body.MemberEpoch')

const pollFaster = (client: Client): string =>
  adviseFor(
    client,
    `${hasSetting(client, 'pollRecords') ? 'Lower {pollRecords}' : 'Poll more often'}, or raise {pollInterval}.`,
  )

export const pollIntervalExceeded: FindingRule = ({ model }) => ({
  review: () =>
    [...model.groups.all.values()].flatMap((group) => {
      const latestJoins = new Map(
        group.members.flatMap((one) => (one.joined ? [[one.joined.session, one] as const] : [])),
      )
      const blamesPollInterval = ({ departure }: GroupMember): boolean =>
        /poll.(?:timeout|interval)/i.test(departure?.reason ?? '')
      // Other clients give no reason, but join again without a restart.
      const intervalOf = (one: GroupMember): number =>
        one.pollIntervalMs ?? latestJoins.get(one.session!)?.pollIntervalMs ?? 0
      const isLikely = (one: GroupMember): boolean =>
        one.departure!.reason === undefined &&
        intervalOf(one) > 0 &&
        one.departure!.time - (one.lastJoin ?? 0) >= intervalOf(one) * 1000 &&
        (latestJoins.get(one.session!)?.joined!.frame ?? -1) > one.departure!.frame
      const late = group.members.filter(
        (one) => one.departure?.how === 'left' && (blamesPollInterval(one) || isLikely(one)),
      )
      return groupBy(late, ({ session }) => session!.party).map((members): RuleResult => {
        const { session, client, departure } = members[0]!
        const pollIntervalMs = intervalOf(members[0]!)
        const isCertain = blamesPollInterval(members[0]!)
        const interval = pollIntervalMs > 0 ? ` of ${formatDuration(pollIntervalMs * 1000)}` : ''
        const times = members.length > 1 ? ` ${formatTimes(members.length)}` : ''
        return {
          severity: isCertain ? 'error' : 'warning',
          outcome: 'delayed',
          subject: { kind: 'group', name: group.name },
          what: isCertain
            ? `${client} exceeded its poll interval${interval} and left group ${group.name}${times}: ${quotedText(departure!.reason!.replace(/\.$/, ''), 200)}.`
            : `${client} likely exceeded its poll interval${interval}: it left group ${group.name}${times} and rejoined on the same connection.`,
          advice: pollFaster(session!.party),
          frames: members.map((one) => one.departure!.frame),
          path: isCertain ? 'body.Members[0].Reason' : memberPath(group),
          explains: explainsIn(group, EFFECT_CODES),
        }
      })
    }),
})

/** The default of group.min.session.timeout.ms, for members whose own timeout is unknown. */
const MIN_SESSION_TIMEOUT_MICROS = 6e6

export const sessionTimedOut: FindingRule = ({ model }) => ({
  review: () =>
    [...model.groups.all.values()].flatMap((group) => {
      const silenceOf = ({ departure, lastAccepted = Infinity }: GroupMember): number => departure!.time - lastAccepted
      const silent = group.members.filter(
        (one) =>
          one.departure?.how === 'expelled' &&
          silenceOf(one) >=
            (one.sessionTimeoutMs === undefined ? MIN_SESSION_TIMEOUT_MICROS : one.sessionTimeoutMs * 1000),
      )
      return groupBy(silent, ({ session }) => session?.party).map((members): RuleResult => {
        const longest = maxBy(members, silenceOf)
        const { client, session, sessionTimeoutMs } = longest
        const limit =
          sessionTimeoutMs === undefined
            ? 'likely beyond its session timeout'
            : `beyond its session timeout of ${formatDuration(sessionTimeoutMs * 1000)}`
        return {
          severity: 'warning',
          outcome: 'delayed',
          subject: { kind: 'group', name: group.name },
          start: members[0]!.lastAccepted!,
          what: `${client} was removed from group ${group.name}${members.length > 1 ? ` ${formatTimes(members.length)}` : ''}: no heartbeat of it got through for ${formatDuration(silenceOf(longest))}, ${limit}.`,
          advice: adviseFor(session!.party, 'Check it for long pauses and its network, or raise {sessionTimeout}.'),
          frames: members.map((one) => one.departure!.frame),
          path: 'body.ErrorCode',
          explains: explainsIn(group, EFFECT_CODES),
        }
      })
    }),
})

/** A member that has ended, with the members before it that it had replaced. */
interface Ending {
  readonly member: GroupMember
  readonly time: number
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

const MAX_CHAIN_LENGTH = 200
const MIN_CRASHES = 2
const MIN_RESTARTS = 3
/**
 * Rebalances with the same members. A cooperative rebalance has two rounds, and Kafka Streams adds more when it starts.
 */
const MIN_IDLE_REBALANCES = 5
/** A group that is stable for twice the default of max.poll.interval.ms is in no loop. */
const MIN_STABLE_MICROS = 600e6

export const rebalanceLoop: FindingRule = ({ list, model, notes }) => {
  const ofRestarts = (group: Group): RuleResult | undefined => {
    const chain = longestChain(group)
    const crashes = chain.filter(({ hasVanished }) => hasVanished).length
    const [start, end] = [chain[0]?.time ?? 0, chain.at(-1)?.time ?? 0]
    // Consumers that run one after another disturb nobody.
    const hasBystander = group.members.some(
      (one) =>
        (one.joined?.time ?? -Infinity) < (chain.at(-2)?.time ?? start) && (endingOf(one)?.time ?? Infinity) > end,
    )
    const isOneProcess = chain.every(({ member }) => member.session === chain[0]!.member.session)
    if (
      (crashes < MIN_CRASHES && (chain.length < MIN_RESTARTS || !(hasBystander || isOneProcess))) ||
      end - start > MIN_STABLE_MICROS * chain.length
    )
      return undefined
    const { session, client } = chain.at(-1)!.member
    const names = formatNames([...new Set(chain.map(({ member }) => member.client))])
    const party = session?.party
    const isStaticPossible = party && hasSetting(party, 'instanceId') && group.protocol !== 'share'
    return {
      severity: 'warning',
      outcome: 'delayed',
      client,
      subject: { kind: 'group', name: group.name },
      start,
      end,
      what: `${names} ${crashes >= MIN_CRASHES ? 'vanished' : 'left'} and rejoined ${formatTimes(chain.length)} in ${formatDuration(end - start)}, which makes group ${group.name} rebalance.${crashes >= MIN_CRASHES ? ' It did not leave the group, so it likely crashes or is killed.' : ''}`,
      advice: isOneProcess
        ? 'Find out why it leaves.'
        : `Find out why it restarts.${isStaticPossible ? adviseFor(party, ' With its own {instanceId}, a quick restart causes no rebalance.') : ''}`,
      frames: chain.flatMap(
        ({ member }) => member.joined?.frame ?? member.session?.last ?? member.departure?.frame ?? [],
      ),
      count: chain.length,
      path: 'header',
      explains: explainsIn(group, EFFECT_CODES),
    }
  }
  const ofRejoins = (group: Group, rebalances: readonly Rebalance[]): RuleResult | undefined => {
    const changes = group.members
      .flatMap(({ joined, departure }) => [joined?.frame ?? -1, departure?.frame ?? -1])
      .sort((a, b) => a - b)
    let changesBefore = 0
    const runs = groupBy(rebalances, ({ last }) => {
      while (changes[changesBefore]! <= last) changesBefore++
      return changesBefore
    })
    const run = runs.length > 0 ? maxBy(runs, ({ length }) => length).slice(1) : []
    const frames = run.map(({ first }) => first)
    if (run.length < MIN_IDLE_REBALANCES - 1) return undefined
    const length = list.time(frames.at(-1)!) - list.time(frames[0]!)
    if (length > MIN_STABLE_MICROS * run.length) return undefined
    const starters = groupBy(frames, (frame) => model.parties.sessionOf(list.connection(frame)).client)
    const { client } = model.parties.sessionOf(list.connection(maxBy(starters, (own) => own.length)[0]!))
    const reason = run.findLast((one) => one.reason !== undefined)?.reason
    return {
      severity: 'warning',
      outcome: 'delayed',
      client,
      subject: { kind: 'group', name: group.name },
      what: `Group ${group.name} rebalanced ${formatTimes(run.length)} in ${formatDuration(length)} with the same members; ${client} began most of them.${reason === undefined ? '' : ` Its last reason: ${quotedText(reason, 200)}.`}`,
      advice: 'Check whether it changes its subscription, or asks for rebalances.',
      frames,
      path: memberPath(group),
      explains: explainsIn(group, EFFECT_CODES),
    }
  }
  return {
    review() {
      const classic = notes.rebalances.all.filter(({ first }) => list.apiKey(first) === API.JoinGroup)
      const byGroup = new Map(groupBy(classic, ({ group }) => group).map((all) => [all[0]!.group, all]))
      return [...model.groups.all.values()].flatMap(
        (group) => ofRestarts(group) ?? ofRejoins(group, byGroup.get(group.name) ?? []) ?? [],
      )
    },
  }
}
