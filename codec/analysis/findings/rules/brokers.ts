/** Brokers that are down, and what that does to their clients. */
import { groupBy, maxBy, unique } from '../../../bytes/lists.ts'
import { API } from '../../../catalog/api-keys.ts'
import { capitalise, formatCount, formatDuration, formatNames } from '../../../bytes/quantities.ts'
import type { Micros } from '../../../conversation/units.ts'
import type { Drop } from '../../model/brokers.ts'
import type { ClusterModel } from '../../model/model.ts'
import { findOutages, isLeaderUnconfirmed, MAX_SHUTDOWN_MICROS, type Outage } from '../../model/outages.ts'
import type { Session } from '../../model/parties.ts'
import { type LeaderChange, NO_LEADER, type Partition } from '../../model/partitions.ts'
import type { Wait } from '../../model/waits.ts'
import { hasCode } from '../codes.ts'
import { type Claim, type Claims, closeOf, inFrame, openingOf, sentences, step } from '../evidence.ts'
import { positionOf, type RuleResult, type ScopedFinding } from '../finding.ts'
import { adviseOnReplicas, lostLeaderOf } from './leaders.ts'
import {
  EFFECT_MARGIN_MICROS,
  type FindingRule,
  formatPartitions,
  formatTime,
  isBrokerSymptom,
  isWithinMargin,
  lengthOf,
  LONG_DELAY_MICROS,
  mayDependOn,
  needsLongWait,
} from '../rule.ts'
import {
  type Absence,
  describeHarm,
  describeStall,
  findHarm,
  type HarmToWrites,
  isHarm,
  spanWithStall,
} from './outage-harm.ts'
import { BROKER_SESSION_MICROS } from './refusals.ts'
import type { Sight } from '../../model/sight.ts'
import { OwnMoves } from './leader-moves.ts'

const CHECK_BROKER = "Check the broker's log and its host."
const adviseToStart = (offline: Iterable<Partition>): string =>
  `Start the broker again.${adviseOnReplicas([...offline])}`

interface JudgedOutage extends Absence {
  readonly outage: Outage
  readonly isLong: boolean
  /** Whether partitions were left without a working leader. */
  readonly isOffline: boolean
  /** The partitions that evidently stayed with it. */
  readonly unmoved: readonly Partition[]
  /** When the cluster had got over it. */
  readonly until: Micros
}

/** A broker that Metadata dropped, while the capture has no connection to it that would show why. */
interface Delisting extends Absence {
  readonly node: number
  readonly drop: Drop
  readonly time: Micros
  readonly moved: readonly LeaderChange[]
  /** The changes that left its partitions without a leader. */
  readonly losses: readonly LeaderChange[]
}

export const brokerDown: FindingRule = ({ model }) => ({
  review(sight) {
    const outages = findOutages(model)
    const waits = model.waits.all().filter(({ isReplicated }) => isReplicated)
    const judged = outages.flatMap((outage) => judgeOutage(model, sight, outage, waits) ?? [])
    const delistings = [...model.brokers.listings]
      .flatMap(([node, { drops }]) => drops.flatMap((drop) => judgeDelisting(model, node, drop, waits) ?? []))
      .filter((one) => !outages.some((outage) => isSameAbsence(outage, one)))
    const harms = findHarm(model, sight, [...judged, ...delistings])
    return [
      ...judged.map((one) => describeOutage(model, one, harms.get(one)!, new OwnMoves(model, one.outage, outages))),
      ...delistings.map((one) => describeDelisting(model, one, harms.get(one)!)),
    ]
  },
})

/** Metadata drops a broker before a controlled stop, and lists it again only some time after its start. */
const isSameAbsence = ({ node, start, end = Infinity }: Outage, delisting: Delisting): boolean =>
  node === delisting.node &&
  delisting.time < end + MAX_SHUTDOWN_MICROS &&
  (delisting.end ?? Infinity) > start - MAX_SHUTDOWN_MICROS

const isNodeOrSilent = ({ party, last }: Session): boolean => party.node !== undefined || last < 0

const isAt = ({ brokers }: ClusterModel, { listener }: Outage, session: Session): boolean =>
  brokers.brokerAt(session.listener).key === brokers.brokerAt(listener).key

function judgeOutage(
  model: ClusterModel,
  sight: Sight,
  outage: Outage,
  waits: readonly Wait[],
): JudgedOutage | undefined {
  const { start, end, closed, moved, stuck, offline, delay, hasWorked, node } = outage
  const coincides = (wait: Wait): boolean =>
    Math.abs(wait.start - start) < EFFECT_MARGIN_MICROS || (!hasWorked && wait.start < start && start < wait.end)
  const stalls = waits.filter(coincides)
  const stall = stalls.length > 0 ? maxBy(stalls, lengthOf) : undefined
  // Clients can have learnt of other leaders in responses that were left out.
  const lastNamed = stuck.reduce((min, { leaderConfirmed }) => Math.min(min, leaderConfirmed), start)
  const seenDelay = sight.keptAllOfPresent(lastNamed, start + delay, [API.Metadata]) ? delay : 0
  const isLong = Math.max(seenDelay, stall ? lengthOf(stall) : 0) >= LONG_DELAY_MICROS
  // The other brokers then wait for it as a follower.
  const isMissed = stalls.some(
    (one) => !isAt(model, outage, one.session) && one.end - Math.max(one.start, start) >= LONG_DELAY_MICROS,
  )
  const hasDroppedRequest = closed.some((session) => model.parties.oldestPending(session) >= 0)
  if (outage.isDoubtful && !(isMissed && hasDroppedRequest)) return undefined
  // Nodes that stop while no client needs them are not worth a finding.
  if (!isLong && !hasWorked && model.parties.sessions.every(isNodeOrSilent)) return undefined
  const isOffline = stuck.length > 0 || offline.length > 0
  // The controller notices a crash after broker.session.timeout.ms, and removes the broker from the ISR at the same time.
  const settled = isOffline ? (end ?? model.list.endTime) : Math.max(start, ...moved.slice(-1).map(({ time }) => time))
  const until = Math.max(settled, stall?.end ?? start, end ?? start)
  const hasAllMetadata = sight.keptAll(start, end ?? Infinity, [API.Metadata])
  const unmoved = isLong && hasAllMetadata ? stuck.filter((one) => !isLeaderUnconfirmed(model, one, start)) : []
  const earliest = start - EFFECT_MARGIN_MICROS
  return { outage, node, start, end, earliest, stall, isLong, isOffline, unmoved, until }
}

function judgeDelisting(model: ClusterModel, node: number, drop: Drop, waits: readonly Wait[]): Delisting | undefined {
  const { list, partitions, brokers, parties } = model
  if (drop.frame < list.first) return undefined
  const time = list.time(drop.frame)
  const end = drop.back === undefined ? undefined : list.time(drop.back)
  const hasRespondedSince = [...parties.listeners.values()].some(
    (one) => brokers.nodeAt(one) === node && one.lastResponse > time + EFFECT_MARGIN_MICROS,
  )
  if (end === undefined && hasRespondedSince) return undefined
  // Writes wait for a dead follower until the controller fences it, and from then on Metadata omits it.
  const listed = drop.listedUntil
  const endsAtDrop = (wait: Wait): boolean =>
    wait.end > listed - EFFECT_MARGIN_MICROS && wait.end < time + EFFECT_MARGIN_MICROS
  const stalls = waits.filter((wait) => wait.start < time && endsAtDrop(wait))
  const stall = stalls.length > 0 ? maxBy(stalls, lengthOf) : undefined
  const start = stall?.start ?? time
  const changes = partitions.leaderChanges.filter((one) => one.time >= start && one.time < (end ?? Infinity))
  const moved = changes.filter(({ from }) => from === node)
  const losses = changes.filter((one) => one.to === NO_LEADER && lostLeaderOf(one) === node)
  const earliest = listed - BROKER_SESSION_MICROS - EFFECT_MARGIN_MICROS
  return { node, drop, time, start, end, earliest, moved, losses, stall }
}

function describeMoves(
  { list }: ClusterModel,
  moved: readonly LeaderChange[],
  start: number | undefined,
): Claim | undefined {
  const elections = moved.filter(({ to }) => to !== NO_LEADER)
  const [first, ...others] = groupBy(elections, ({ partition }) => partition).map(([one]) => one!)
  if (!first) return undefined
  // A saved part can lack the first response that named the new leader.
  const bound = list.omitted.length > 0 ? 'within' : 'after'
  const when = start === undefined ? '' : ` ${bound} ${formatDuration(first.time - start)}`
  const nodes = unique(others.map(({ to }) => to)).sort((a, b) => a - b)
  const leaders = `${nodes.length > 1 ? 'brokers' : 'broker'} ${formatNames(nodes.map(String))}`
  const more = others.length > 0 ? `; ${formatCount(others.length, 'more partition')} moved to ${leaders}` : ''
  return step(
    `${first.partition.name} gets a new leader`,
    `Partition ${first.partition.name} moved to broker ${first.to}${when}${more}.`,
    first.source,
    others[0]?.source,
  )
}

const mayFollowLoss = (model: ClusterModel, other: ScopedFinding, node: number | undefined, time: number): boolean =>
  (isBrokerSymptom(other, time) || hasCode(other, 'duplicate-records', 'log-truncated')) &&
  mayDependOn(model, other, node)

/** Whether the broker had a replica of a finding's partition, or at least served its client. */
const heldLogOf = ({ node, closed }: Outage, { client, scope }: ScopedFinding): boolean =>
  scope.partitions.some(({ replicas }) => replicas?.includes(node!)) || closed.some((one) => one.client === client)

function describeStop(model: ClusterModel, { outage, isLong, stall }: JudgedOutage): Claim {
  const { listener, start, refused, closed, node, hasWorked, hasHandedOver } = outage
  const name = model.brokers.describe(listener)
  const title = node === null ? `The broker at ${name}` : `${capitalise(name)} (${listener.address})`
  const failure = refused.some(({ connection }) => connection.failure === 'refused') ? 'refused' : 'ignored'
  const how = refused.length === 0 ? 'closed its connections' : `${failure} connections`
  const shown = closed.find(({ party }) => party === stall?.session.party) ?? closed[0]
  const proofs = [shown && closeOf(shown), refused[0] && openingOf(refused[0])]
  if (!hasWorked)
    return step('The broker is down', `${title} is down: it ${how} from ${formatTime(start)} on.`, ...proofs)
  if (!hasHandedOver || isLong)
    return step('The broker goes down', `${title} went down at ${formatTime(start)}: it ${how}.`, ...proofs)
  const handover = model.partitions.leaderChanges.findLast((one) => one.from === node && one.time <= start)
  return step(
    'The broker shuts down',
    `${title} stopped at ${formatTime(start)}, after it had handed its partitions over.`,
    handover?.source,
    ...proofs,
  )
}

function describeLeaderless({ outage: { offline }, unmoved }: JudgedOutage): Claims {
  // Partitions in use come first.
  const leaderless = [...new Set(offline)].sort((a, b) => b.lastUsed - a.lastUsed || 0)
  const claim = (text: string, all: readonly Partition[]): Claim | false =>
    all.length > 0 &&
    step('The partitions are offline', `${text} ${formatPartitions(all)}.`, ...all.map(({ leader }) => leader.at()))
  return [claim('No leader was left for', leaderless), claim('No other broker took over', unmoved)]
}

function describeOutage(model: ClusterModel, judged: JudgedOutage, harm: HarmToWrites, moves: OwnMoves): RuleResult {
  const { outage, isLong, isOffline, until } = judged
  const { listener, start, end, closed, refused, moved } = outage
  const name = model.brokers.nameOf(listener)
  const stalled = describeStall(judged)
  const evidence = [
    describeStop(model, judged),
    stalled,
    describeMoves(model, moved, start),
    ...describeLeaderless(judged),
    ...describeHarm(harm),
  ]
  const back =
    end === undefined
      ? `The capture has no later response from ${name}.`
      : `The next response from ${name} came ${formatDuration(end - start)} later.`
  const frames = [
    ...closed.map((one) => Math.max(model.parties.oldestPending(one), one.last)),
    ...refused.map(positionOf),
  ]
  const isStillOffline = outage.offline.length > 0 && end === undefined
  const advice = isStillOffline ? adviseToStart(outage.offline) : CHECK_BROKER
  const firstEffect = Math.min(moves.start, outage.hasHandedOver || isOffline ? start - EFFECT_MARGIN_MICROS : start)
  const outcome = isOffline && end === undefined ? 'open' : 'delayed'
  return {
    severity: isLong ? 'warning' : 'info',
    outcome: isLong ? outcome : 'recovered',
    subject: { kind: 'broker', name },
    start,
    end: end ?? model.list.endTime,
    what: `${sentences(evidence)} ${back}`,
    advice: isLong ? advice : '',
    seriousAdvice: advice,
    evidence: spanWithStall(judged, stalled, evidence),
    frames,
    count: 1,
    path: frames[0]! < 0 ? undefined : 'header',
    explains(other) {
      if (hasCode(other, 'closed-by-broker', 'tls-failed'))
        return (
          isAt(model, outage, other.session) && isWithinMargin(other, start - EFFECT_MARGIN_MICROS, end ?? Infinity)
        )
      if (other.code === 'advertised-listener-unreachable') return other.subject.name === name
      if (isHarm(harm, other, firstEffect, end)) return true
      const isOwnMove = moves.explain(other)
      if (isOwnMove !== undefined) return isOwnMove
      if (other.code === 'log-truncated' && !heldLogOf(outage, other)) return false
      const isHarmless = !isLong && !isOffline && (outage.hasHandedOver || moved.length === 0)
      if (isHarmless && needsLongWait(other)) return false
      const isAtItsTime = isWithinMargin(other, firstEffect, until + EFFECT_MARGIN_MICROS)
      return isAtItsTime && mayFollowLoss(model, other, outage.node ?? undefined, firstEffect)
    },
  }
}

/** One step for the partitions with and without a new leader, so that the other claims have room. */
function describeSuccession(model: ClusterModel, { moved, losses }: Delisting): Claim | undefined {
  const moves = describeMoves(model, moved, undefined)
  if (losses.length === 0) return moves
  const text = `No leader was left for ${formatPartitions(losses.map(({ partition }) => partition))}.`
  const offline = step('Partitions are offline', text, losses[0]!.source, ...(moves?.proofs ?? []))
  return { ...offline, text: sentences([offline, moves]) }
}

function describeDelisting(model: ClusterModel, delisting: Delisting, harm: HarmToWrites): RuleResult {
  const { list } = model
  const { node, drop, time, start, end, moved, losses, stall } = delisting
  const offline = new Set(losses.map(({ partition }) => partition))
  const isStillOffline = end === undefined && [...offline].some(({ leader }) => leader.value === NO_LEADER)
  const advice = isStillOffline ? adviseToStart(offline) : CHECK_BROKER
  const isLong = stall !== undefined && lengthOf(stall) >= LONG_DELAY_MICROS
  const listings = [drop.listed, drop.frame].map((frame) => inFrame(frame, 'body.Brokers'))
  const gone = `Broker ${node} left the cluster: Metadata no longer listed it${list.hasTimes ? ` at ${formatTime(time)}` : ''}.`
  const stalled = describeStall(delisting)
  const left = step('Metadata drops the broker', gone, ...listings)
  const effects = [describeSuccession(model, delisting), ...describeHarm(harm)]
  const evidence = [left, stalled, ...effects]
  const outcome = isStillOffline ? 'open' : 'delayed'
  const moves = new OwnMoves(model, { node, start, end, isControlled: false }, [])
  const hasStalledFirst = stall !== undefined && stall.end <= time
  return {
    severity: isLong ? 'warning' : 'info',
    outcome: isLong ? outcome : 'recovered',
    subject: { kind: 'broker', name: `broker ${node}` },
    start,
    end: end ?? list.endTime,
    what:
      sentences(evidence) +
      (end === undefined ? '' : ` It was listed again${list.hasTimes ? ` at ${formatTime(end)}` : ''}.`),
    advice: isLong ? advice : '',
    seriousAdvice: advice,
    evidence: hasStalledFirst ? [stalled, left, ...effects] : spanWithStall(delisting, stalled, evidence),
    frames: [drop.frame],
    path: 'body.Brokers',
    explains(other) {
      if (isHarm(harm, other, start, end) || moves.explain(other)) return true
      const isOwnLoss = other.code === 'partition-offline' && other.scope.partitions.every((one) => offline.has(one))
      if (isOwnLoss && isWithinMargin(other, start, end ?? Infinity)) return true
      const isHarmless = !isLong && moved.length === 0
      if (isHarmless && needsLongWait(other)) return false
      // Clients notice the loss before Metadata shows it.
      if (!mayFollowLoss(model, other, node, start - EFFECT_MARGIN_MICROS)) return false
      // A write whose partition is left without enough replicas waits until its own timeout.
      if (other.code === 'slow-replication') {
        const short = harm.short.map(({ partition }) => partition)
        const spansDrop = other.start < time && time < other.end && other.scope.touches(short)
        return spansDrop || Math.abs(other.start - start) < EFFECT_MARGIN_MICROS
      }
      return isWithinMargin(other, start, time + EFFECT_MARGIN_MICROS)
    },
  }
}
