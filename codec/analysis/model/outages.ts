/**
 * Finds the periods in which a broker was down. All its connections together show when it was responding. A gap between these
 * periods is an outage if the broker refused connections in it, or closed them all and the cluster went on without it.
 */
import { bisect } from '../../bytes/bisect.ts'
import type { Micros } from '../../conversation/units.ts'
import { METADATA_TOPIC } from '../facts/topic-index.ts'
import type { ClusterModel } from './model.ts'
import type { Listener, Session } from './parties.ts'
import { type LeaderChange, NO_LEADER, type Partition } from './partitions.ts'

/** Times are in microseconds. */
export interface Outage {
  readonly listener: Listener
  readonly node: number | null
  readonly start: Micros
  /** The time of the broker's next response; undefined if there is none. */
  readonly end: Micros | undefined
  /** Whether the capture has a response from before. */
  readonly hasWorked: boolean
  /** Whether it had handed partitions over before, as in a controlled shutdown. */
  readonly hasHandedOver: boolean
  /** Whether it led no partition in use when it stopped. A capture need not show the handover itself. */
  readonly isControlled: boolean
  /** The connections that it closed, and the attempts that failed. */
  readonly closed: readonly Session[]
  readonly refused: readonly Session[]
  /** The partitions in use that it led: those that got another leader or none, and those that did not. */
  readonly moved: readonly LeaderChange[]
  readonly stuck: readonly Partition[]
  /** The partitions that were left without a leader, in use or not. */
  readonly offline: readonly Partition[]
  /** Set if it has only closed its connections, which a proxy or an idle timeout can do too. */
  readonly isDoubtful: boolean
  /** For how long clients were evidently still sent to it. */
  readonly delay: Micros
}

/** TCP repeats a SYN after this time (RFC 6298). */
export const SYN_TIMEOUT_MICROS = 1e6
/** A partition without a success in this time before an outage was idle. */
const MAX_IDLE_MICROS = 5e6
/** A broker that shuts down hands its partitions over within this time before it closes its connections. */
export const MAX_SHUTDOWN_MICROS = 30e6

export function findOutages(model: ClusterModel): Outage[] {
  const { list, parties, brokers } = model
  if (!list.hasTimes) return []
  const keys = new Map([...parties.listeners.values()].map((listener) => [listener, brokers.brokerAt(listener).key]))
  const byBroker = new Map<string, Session[]>()
  for (const session of parties.sessions) {
    const key = keys.get(session.listener) ?? session.listener.address
    if (!byBroker.has(key)) byBroker.set(key, [])
    byBroker.get(key)!.push(session)
  }
  return [...byBroker.values()].flatMap((sessions) => {
    const gaps = gapsOf(sessions)
    for (const session of sessions) {
      const { failure, closed, time = 0 } = session.connection
      const hasFailed = failure === 'refused' || (failure === 'unanswered' && list.endTime - time >= SYN_TIMEOUT_MICROS)
      if (hasFailed) gapAt(gaps, time)?.refused.push(session)
      else if (closed?.by === 'broker') gapAt(gaps, closed.time)?.closed.push(session)
    }
    return gaps.flatMap((gap) => toOutage(model, gap) ?? [])
  })
}

interface Gap {
  readonly after: number
  readonly before: number
  readonly closed: Session[]
  readonly refused: Session[]
}

/** The periods in which no connection is between its first and last response. */
function gapsOf(sessions: readonly Session[]): Gap[] {
  const gaps: Gap[] = []
  let after = -Infinity
  const served = sessions.filter(({ firstResponse }) => firstResponse < Infinity)
  for (const { firstResponse, lastResponse } of served.sort((a, b) => a.firstResponse - b.firstResponse)) {
    if (firstResponse > after) gaps.push({ after, before: firstResponse, closed: [], refused: [] })
    after = Math.max(after, lastResponse)
  }
  return [...gaps, { after, before: Infinity, closed: [], refused: [] }]
}

function gapAt(gaps: readonly Gap[], time: number): Gap | undefined {
  const gap = gaps[bisect(0, gaps.length - 1, (i) => gaps[i]!.before <= time)]!
  return gap.after <= time ? gap : undefined
}

const openedAt = ({ connection }: Session): number => connection.time ?? 0

function toOutage(model: ClusterModel, { after, before, closed, refused: failed }: Gap): Outage | undefined {
  // Another listener of the same broker can have a wrong address.
  const refused = failed.filter((one) => after === -Infinity || one.listener.firstResponse < openedAt(one))
  // A capture can begin so late that it has only the end of a connection.
  const wasOpen = ({ listener, connection }: Session): boolean =>
    after === -Infinity && listener === refused[0]?.listener && connection.closed!.time < openedAt(refused[0])
  const served = closed.filter((one) => (one.hasWorked || wasOpen(one)) && !one.isExplained)
  const hasWorked = after > -Infinity || served.length > 0
  const { listener } = refused[0] ?? served[0] ?? {}
  if (!listener) return undefined
  const { id: node } = model.brokers.brokerAt(listener)
  const start = Math.min(
    served.reduce((min, one) => Math.min(min, one.connection.closed!.time), Infinity),
    refused[0] ? openedAt(refused[0]) : Infinity,
  )
  const isNear = ({ time }: { time: number }): boolean => time > start - MAX_SHUTDOWN_MICROS && time < before
  // A capture that begins mid-stream may not show who has led a partition that goes offline.
  const changes = model.partitions.leaderChanges.filter(
    (one) =>
      isNear(one) &&
      (one.from === node ||
        (one.from === NO_LEADER && one.to === NO_LEADER && one.partition.replicas?.includes(node!))),
  )
  const delisting = model.brokers.delistings.find((one) => one.node === node && isNear(one))
  const isConfirmed = changes.length > 0 || delisting !== undefined
  // Without a response from before, only the cluster can tell a dead broker from a wrong address or one that is starting.
  if (!hasWorked && !isConfirmed) return undefined
  const isDoubtful = refused.length === 0 && !isConfirmed
  if (isDoubtful && before < Infinity) return undefined
  const isInUse = ({ lastUsed, topic }: Partition): boolean =>
    lastUsed > start - MAX_IDLE_MICROS && topic.name !== METADATA_TOPIC
  const moved = changes.filter(({ partition, hasResigned, time }) => time > start && !hasResigned && isInUse(partition))
  const stuck = [...model.partitions].filter(
    (one) => one.leader.value === node && one.leader.time < start && one.resigned !== node && isInUse(one),
  )
  const delay = measureDelay(model, { start, before, served, refused, moved, stuck, delisting })
  return {
    listener,
    node,
    start,
    end: before < Infinity ? before : undefined,
    hasWorked,
    isControlled: hasWorked && moved.length === 0 && stuck.length === 0,
    hasHandedOver: changes.some(({ time, to }) => time <= start && to !== NO_LEADER),
    offline: changes.flatMap(({ partition, to }) => (to === NO_LEADER ? partition : [])),
    isDoubtful,
    closed: closed.filter(({ last }) => last >= 0),
    refused,
    moved,
    stuck,
    delay,
  }
}

/** Whether the Metadata responses since then were all about other partitions. It can have moved unseen. */
export const isLeaderUnconfirmed = (
  { brokers }: ClusterModel,
  { leaderConfirmed }: Partition,
  since: Micros,
): boolean => brokers.lastMetadata > since && leaderConfirmed <= since

interface Aftermath extends Pick<Outage, 'start' | 'refused' | 'moved' | 'stuck'> {
  /** The time of the broker's next response. */
  readonly before: Micros
  readonly served: readonly Session[]
  readonly delisting: { readonly time: number; readonly listed: number } | undefined
}

/** A broker that shuts down hands its partitions over first, so that no Metadata response names it afterwards. */
function measureDelay(model: ClusterModel, aftermath: Aftermath): number {
  const { start, before, served, refused, moved, stuck, delisting } = aftermath
  const lastRefusal = (until: number): number => refused.map(openedAt).findLast((time) => time <= until) ?? start
  // Followers stop fetching from a broker that has handed its partitions over. The metadata quorum keeps trying.
  const isFollowing = (one: Session): boolean =>
    one.party.node !== undefined && one.party.id.includes('-fetcher-') && model.parties.oldestPending(one) >= 0
  const untilUnfollowed = served.some(isFollowing) ? lastRefusal(Math.min(before, start + MAX_SHUTDOWN_MICROS)) : start
  const untilDelisted = delisting && delisting.listed > start ? lastRefusal(delisting.time) : start
  const untilMoved = ({ confirmed, time }: LeaderChange): number => (confirmed > start ? time : lastRefusal(time))
  const untilLastNamed = (one: Partition): number =>
    isLeaderUnconfirmed(model, one, start)
      ? start
      : Math.max(Math.min(one.leaderConfirmed, before), lastRefusal(before))
  const ends = [untilUnfollowed, untilDelisted, ...moved.map(untilMoved), ...stuck.map(untilLastNamed)]
  return ends.reduce((max, time) => Math.max(max, time - start), 0)
}
