/** A rebalance ends in time. These did not, with the member that they waited for. */
import { maxBy } from '../../../bytes/lists.ts'
import { API } from '../../../catalog/api-keys.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import { type Group, type GroupMember, owesRevocation } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import { type Reminders, type Round, ROUND_MARGIN_MICROS } from '../../model/rounds.ts'
import type { Sight } from '../../model/sight.ts'
import { type Claim, closeOf, inFrame, sentences, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { type FindingRule, formatTimes, isWithinMargin, lengthOf, LONG_RECOVERY_MICROS } from '../rule.ts'
import { adviseFor, adviseOnPolling } from './settings.ts'
import { endOfWait } from '../../../conversation/unseen.ts'
import { changesMembership, showsMembership } from '../../api-traits.ts'

/** Members learn of a rebalance at their next heartbeat, and a new group waits some seconds for more of them. */
const LONG_REBALANCE_MICROS = 10e6

/** A member that a rebalance waited for: it was alive but did not rejoin or release partitions, or it was silent. */
interface Straggler {
  readonly member: GroupMember
  readonly how: 'busy' | 'revoking' | 'silent'
  readonly reminders?: Reminders | undefined
}

/** Times are in microseconds. */
interface HeldRebalance {
  readonly start: Micros
  readonly end: Micros
  /** The frames at which the wait began and ended; `last` is -1 if it goes on. */
  readonly first: FrameIndex
  readonly last: FrameIndex
  readonly straggler: Straggler | undefined
  /** The client whose JoinGroup was the first. */
  readonly joiner?: string
  /** Whether only new members waited, so that no reading was interrupted. */
  readonly isStart: boolean
}

export const slowRebalance: FindingRule = ({ model }) => ({
  review: (sight) =>
    model.groups.all.values().flatMap((group) => {
      const held = [
        ...model.rounds.of(group).flatMap((round) => judgeRound(group, round) ?? []),
        ...judgeRunning(model, group),
        ...group.members.flatMap((member) => judgeRevocation(model, member) ?? []),
      ]
        .filter((one) => lengthOf(one) >= LONG_REBALANCE_MICROS && isSeen(model, sight, one))
        .map((one) => withSeenStraggler(sight, one))
      return held.length > 0 ? describeHeld(group, held) : []
    }),
})

function isSeen(
  { list, parties }: ClusterModel,
  sight: Sight,
  { first, start, end, straggler }: HeldRebalance,
): boolean {
  if (first < list.first) return false
  // One JoinGroup that took so long is proof enough, whatever a filter left out.
  const isOneWait = list.partner(first) > first && list.time(list.partner(first)) - start >= LONG_REBALANCE_MICROS
  const sessions = [parties.sessionOf(list.connection(first)), straggler?.member.session]
  return sessions.every(
    (session) => !session || sight.sawAllOf(session.party, start, end, isOneWait ? [] : changesMembership),
  )
}

/** A member is not silent if its heartbeats were left out. */
function withSeenStraggler(sight: Sight, held: HeldRebalance): HeldRebalance {
  const silent = held.straggler?.how === 'silent' ? held.straggler.member.session : undefined
  return !silent || sight.keptAllOf(silent.party, held.start, held.end, showsMembership)
    ? held
    : { ...held, straggler: undefined }
}

/** A member of the group at `start` whose last sign of life is from before `end`. */
const wasMemberAt = ({ departure, lastAccepted, joined }: GroupMember, start: number): boolean =>
  lastAccepted !== undefined && (joined?.time ?? -Infinity) < start && (departure?.time ?? Infinity) > start

function findAbsent(absent: readonly GroupMember[], start: number): Straggler | undefined {
  const member = absent.findLast((one) => wasMemberAt(one, start))
  return member && { member, how: member.lastAccepted! > start + LONG_RECOVERY_MICROS ? 'busy' : 'silent' }
}

function judgeRound(group: Group, { joins, end, response }: Round): HeldRebalance | undefined {
  if (joins.length === 0) return undefined
  const [first, last] = [maxBy(joins, ({ time }) => -time), maxBy(joins, ({ time }) => time)]
  const start = first.time
  if (end - start < LONG_REBALANCE_MICROS) return undefined
  const isNew = ({ joined }: GroupMember): boolean => (joined?.time ?? -Infinity) >= start
  const hasEndedIt = end - last.time < ROUND_MARGIN_MICROS && last.reminders !== undefined
  const present = new Set(joins.map(({ member }) => member))
  const straggler: Straggler | undefined = hasEndedIt
    ? { member: last.member, how: 'busy', reminders: last.reminders }
    : findAbsent(
        group.members.filter((one) => !present.has(one) && one.lastAccepted! <= end),
        start,
      )
  const isStart = !straggler && joins.every(({ member }) => isNew(member))
  return { start, end, first: first.request, last: response, straggler, isStart, joiner: first.member.client }
}

/** A rebalance whose JoinGroup requests still wait when the capture ends. */
function judgeRunning({ list, parties, rounds }: ClusterModel, group: Group): HeldRebalance[] {
  const isWaiting = ({ session, frames }: GroupMember): boolean =>
    session !== undefined &&
    !session.connection.closed &&
    frames.join >= 0 &&
    parties.oldestPending(session) === frames.join
  const members = [...group.current.values()]
  const waiting = members.filter((one) => isWaiting(one) && list.apiKey(one.frames.join) === API.JoinGroup)
  if (waiting.length === 0) return []
  const { lastJoin: start = 0, frames } = maxBy(waiting, ({ lastJoin = 0 }) => -lastJoin)
  const absent = findAbsent(
    members.filter((one) => !waiting.includes(one)),
    start,
  )
  const straggler = absent && { ...absent, reminders: rounds.remindersOf(absent.member) }
  return [{ start, end: endOfWait(list, frames.join), first: frames.join, last: -1, straggler, isStart: false }]
}

/** Under KIP-848, a partition has no reader from when its owner is told to release it until it does. */
function judgeRevocation({ list }: ClusterModel, member: GroupMember): HeldRebalance | undefined {
  const { assignment, lastAccepted = 0, slowestRevocation: past } = member
  const common = { straggler: { member, how: 'revoking' }, isStart: false } as const
  if (owesRevocation(member) && lastAccepted - assignment.time > (past?.length ?? 0))
    return { ...common, start: assignment.time, end: lastAccepted, first: assignment.frame, last: -1 }
  return (
    past && { ...common, start: list.time(past.asked), end: list.time(past.done), first: past.asked, last: past.done }
  )
}

function describeStraggler({ member, how, reminders }: Straggler): [Claim, advice: string] {
  const { client, session, frames } = member
  const accepted = inFrame(frames.accepted, 'body.ErrorCode')
  const party = session!.party
  const leaving =
    member.instanceId === undefined
      ? 'If the application has exited, make it close its consumer first.'
      : 'A static member does not leave when it closes.'
  if (how === 'silent')
    return [
      step(
        'A member is silent',
        `The group waited for ${client}, which had stopped sending heartbeats without leaving.`,
        accepted,
        closeOf(session!),
      ),
      adviseFor(party, `${leaving} Until {sessionTimeout} has passed, the coordinator waits for it.`),
    ]
  const heartbeats = reminders
    ? [reminders.first, reminders.last].map((frame) => inFrame(frame, 'body.ErrorCode'))
    : [accepted]
  const busy = `A consumer does that once it has finished its records, so ${client} was likely busy.`
  const duty = how === 'busy' ? 'join again' : 'release its partitions'
  return [
    step(
      'A member holds up the group',
      `The group waited for ${client}, which kept sending heartbeats but did not ${duty}.`,
      ...heartbeats,
    ),
    `${busy} ${adviseOnPolling(party)}.`,
  ]
}

function describeHeld(group: Group, all: readonly HeldRebalance[]): RuleResult {
  const longest = maxBy(all, lengthOf)
  const { start, end, first, last, straggler, isStart, joiner } = longest
  const length = `${last < 0 ? 'at least ' : ''}${formatDuration(end - start)}`
  const times = all.length > 1 ? `, and was that slow ${formatTimes(all.length)}` : ''
  const wait = step(
    'The rebalance is slow',
    `A rebalance of group ${group.name} took ${length}${times}.`,
    inFrame(first),
    inFrame(last),
  )
  const [cause, advice = ''] = straggler ? describeStraggler(straggler) : []
  return {
    severity: isStart ? 'info' : 'warning',
    outcome: last < 0 ? 'open' : 'delayed',
    ...(straggler && { client: straggler.member.client }),
    subject: { kind: 'group', name: group.name },
    start,
    end,
    alike: { origin: group, sentence: ({ subjects }) => `${subjects} took long to rebalance.` },
    what: sentences([wait, cause]),
    advice: group.isOfConsumers ? advice : '',
    evidence:
      cause && last >= 0
        ? [
            step(
              'The rebalance begins',
              `A rebalance of group ${group.name} begins${joiner === undefined ? '' : `, with the JoinGroup of ${joiner}`}.`,
              inFrame(first),
            ),
            cause,
            step('The rebalance is slow', wait.text, inFrame(last)),
          ]
        : [wait, cause],
    frames: [longest, ...all.filter((one) => one !== longest)].map((one) => one.first),
    path: 'header',
    explains: (other) =>
      other.scope.groups.includes(group.name) && other.code === 'consumer-lag' && isWithinMargin(other, start, end),
  }
}
