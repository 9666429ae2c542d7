/** A consumer fetches the partitions that it owns. These are live members that do not. */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { formatCount, formatDuration } from '../../../bytes/quantities.ts'
import type { Micros } from '../../../conversation/units.ts'
import type { Group, GroupMember } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import { type Sighting } from '../../model/observed.ts'
import type { Client } from '../../model/parties.ts'
import { logEndOf, NO_LEADER, type Partition } from '../../model/partitions.ts'
import type { Reader } from '../../model/readers.ts'
import type { Sight } from '../../model/sight.ts'
import { hasCode } from '../codes.ts'
import { inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import {
  allClients,
  describeEach,
  type FindingRule,
  formatPartitions,
  formatTime,
  isOnSameRead,
  LONG_DELAY_MICROS,
} from '../rule.ts'
import { API } from '../../../catalog/api-keys.ts'
import { changesMembership, showsMembership, showsPosition } from '../../api-traits.ts'

/** A partition that a live member owns and does not fetch. Times are in microseconds. */
interface Stall {
  readonly member: GroupMember
  readonly group: Group
  readonly partition: Partition
  /** Undefined if it has never fetched the partition. */
  readonly reader: Reader | undefined
  readonly start: Micros
  /** Offsets behind its position; undefined if the capture does not show any. */
  readonly waiting: number | undefined
  /** Whether the capture would have its fetches, whichever replica they went to. */
  readonly isCertain: boolean
}

/** Applications take this long for one batch of records, and do not fetch meanwhile. */
const MIN_STALL_MICROS = 15e6

export const consumerStalled: FindingRule = ({ model }) => ({
  review(sight) {
    const readers = new Map(groupBy(model.reads, ({ client }) => client).map((own) => [own[0]!.client, own]))
    const lists = model.groups.all.values().flatMap((group) =>
      [...group.current.values()].flatMap((member) => {
        const own = readers.get(member.session?.party as Client) ?? []
        const stalls = listOwned(model, group, member, own).flatMap(
          (one) => judgeStall(model, sight, group, member, one) ?? [],
        )
        const stuck = isWorkingOffBuffer(model, member, own)
          ? stalls.filter(({ reader }) => !hasBuffer(reader))
          : stalls
        return groupBy(stuck, ({ partition }) => partition.topic)
      }),
    )
    return describeEach(lists, (all) => describeStall(model, all, readers.get(all[0]!.member.session!.party) ?? []))
  },
})

const lastFetchOf = ({ list }: ClusterModel, { fetching: { run } }: Reader): number =>
  run.last < list.first ? -Infinity : list.time(run.last)

const findActive = (model: ClusterModel, readers: readonly Reader[], end: Micros): Reader | undefined =>
  readers.find((one) => lastFetchOf(model, one) > end - MIN_STALL_MICROS / 2)

/** Share groups and running rebalances have no single owner, and a streams group assigns tasks. */
function listOwned(model: ClusterModel, group: Group, member: GroupMember, readers: readonly Reader[]): Partition[] {
  const isSettled = group.protocol === 'consumer' || (group.protocol === 'classic' && group.state.value === 'Stable')
  if (!isSettled || !member.session || member.departure || member.status.value !== 'member') return []
  const assigned = member.assignment.value
  const cluster = model.clusters.find(member.session.connection)
  if (assigned)
    return assigned.flatMap(({ topic, partitions }) =>
      partitions.flatMap((index) => model.partitions.named(topic, index, cluster) ?? []),
    )
  // It joined before the capture, and owns what it has fetched since its epoch was first confirmed.
  if (member.lastJoin !== undefined || member.session.party.group !== group.name) return []
  const hasFetchedAsMember = (reader: Reader): boolean => lastFetchOf(model, reader) > member.epoch.time
  return readers
    .filter(
      (one) =>
        (one.progress.group ?? group.name) === group.name && one.progress.fetcher === one && hasFetchedAsMember(one),
    )
    .map(({ partition }) => partition)
}

const hasBuffer = (reader: Reader | undefined): boolean =>
  (reader?.position.value ?? -1) >
  Math.max(reader?.progress.committed.value ?? -1, reader?.fetching.start?.offset ?? -1)

/** A client that has fetched far ahead stops fetching, and commits as its application catches up. */
function isWorkingOffBuffer(
  model: ClusterModel,
  { lastAccepted = 0 }: GroupMember,
  readers: readonly Reader[],
): boolean {
  return readers.some((reader) => {
    const { time } = reader.progress.committed
    return time > lastAccepted - MIN_STALL_MICROS && time > lastFetchOf(model, reader) + LONG_DELAY_MICROS
  })
}

/** Whether the broker has served its last fetch, and given it no reason to go elsewhere. */
function hasStoppedByItself({ list, parties }: ClusterModel, { fetching: { run, hasFailed } }: Reader): boolean {
  if (run.last < list.first || hasFailed || list.partner(run.last) < 0) return false
  const { closed } = parties.sessionOf(list.connection(run.last)).connection
  return closed?.by !== 'broker' || closed.time > list.time(run.last) + MIN_STALL_MICROS
}

/** The brokers from which a partition can be fetched. One that is listed without replicas has only its leader. */
const serversOf = ({ replicas, isListed, leader }: Partition): readonly number[] | undefined =>
  replicas ?? (isListed ? [leader.value!] : undefined)

const canEndStall = (apiKey: number): boolean =>
  showsPosition(apiKey) || changesMembership(apiKey) || apiKey === API.SyncGroup

/** A stall counts only if it lasts until the member's last sign of life. */
const sawStall = (sight: Sight, client: Client, start: Micros, end: Micros): boolean =>
  sight.sawAllOf(client, start, end, canEndStall) && sight.keptAllOf(client, end, Infinity, showsMembership)

/** A Fetch need not name a partition: it can have a topic id without a name, or a session from before the capture. */
const mayFetchUnnamed = ({ topics }: ClusterModel, { activity }: Client, since: Micros): boolean =>
  topics.unnamed.size > 0 || activity.lastOlderFetch >= since

function judgeStall(
  model: ClusterModel,
  sight: Sight,
  group: Group,
  member: GroupMember,
  partition: Partition,
): Stall | undefined {
  const client = member.session!.party
  const fetchers = partition.readers?.get(client)?.filter(({ lastFetch }) => lastFetch >= 0) ?? []
  const reader = fetchers.length > 0 ? maxBy(fetchers, ({ fetching }) => fetching.run.last) : undefined
  const { committed } = partition.groups?.get(group.name) ?? {}
  const start = Math.max(reader ? lastFetchOf(model, reader) : 0, member.assignment.time, member.lastJoin ?? 0)
  const end = member.lastAccepted ?? 0
  const idle = end - Math.max(start, committed?.time ?? 0)
  if (idle < Math.max(MIN_STALL_MICROS, 2 * (reader?.fetching.longestPause ?? 0))) return undefined
  if (partition.leader.value === NO_LEADER || !sawStall(sight, client, start, end)) return undefined
  const isCertain = serversOf(partition)?.every((node) => sight.seesBroker(client, node)) === true
  const wouldBeSeen = isCertain && !mayFetchUnnamed(model, client, start)
  // A capture can be cut to some connections. Those with the partition's new records, or with other fetches, are a sign against that.
  const isInUse = partition.logEndOffset.time > start || client.activity.apis.some(({ apiKey }) => apiKey === API.Fetch)

  const isSeen = reader ? hasStoppedByItself(model, reader) : wouldBeSeen && isInUse
  if (!isSeen) return undefined
  const waiting = countWaiting(partition, reader?.position.value, committed?.value)
  const hasReadHere = (reader?.fetching.lastDelivery ?? -1) >= 0
  if (waiting === 'refuted' || !(isCertain || hasReadHere)) return undefined
  return { member, group, partition, reader, start, waiting, isCertain }
}

/** A commit beyond the position shows that it fetches where the capture cannot see it. */
function countWaiting(
  partition: Partition,
  position: number | undefined,
  committed = -1,
): number | 'refuted' | undefined {
  if (committed > (position ?? Infinity)) return 'refuted'
  const from = position ?? committed
  const waiting = from < 0 ? 0 : (logEndOf(partition)?.value ?? 0) - from
  return waiting > 0 ? waiting : undefined
}

function describeStall(model: ClusterModel, all: readonly Stall[], readers: readonly Reader[]): RuleResult {
  const { member, group, partition, reader, start } = maxBy(all, ({ waiting = 0 }) => waiting)
  const { client, lastAccepted: end = start } = member
  const waiting = sumOf(all, (one) => one.waiting ?? 0)
  const names = formatPartitions(all.map((one) => one.partition))
  const them = all.length > 1 ? 'them' : 'it'
  const position = reader?.position.at()
  // A client fetches ahead of its application, so the commit is nearer to a record on which that fails.
  const committed = reader?.progress.committed.at()
  const isBehind = position && committed && committed.value >= 0 && committed.value < position.value
  const progress = isBehind ? ` Its committed offset in ${partition.name} is ${committed.value}.` : ''
  const where = position && !isBehind && all.length === 1 ? ` at offset ${position.value}` : ''
  const last = maxBy(all, (one) => one.start).start
  const first = maxBy(all, (one) => -one.start)
  const earlier =
    last - first.start >= MIN_STALL_MICROS ? ` (${first.partition.name} at ${formatTime(first.start)})` : ''
  const when = `${formatTime(first.start) === formatTime(last) ? 'at' : 'by'} ${formatTime(last)}${earlier}`
  const stop = all.some((one) => one.reader)
    ? `stopped fetching ${names}${where} ${when}`
    : `has not fetched ${names} since it got ${them} ${when}`
  const active = findActive(model, readers, end)
  const behind = waiting > 0 ? ` ${formatCount(waiting, 'offset is', 'offsets are')} waiting.` : ''
  const owns = `${formatDuration(end - last)} later it is still a member of group ${group.name}, and owns ${them}`
  const lastFetch = reader?.fetching.run.last ?? -1
  const logEnd: Sighting<number> | undefined = waiting > 0 ? logEndOf(partition) : undefined
  const later = [
    step(
      'It is still a member',
      `At ${formatTime(end)}, ${client} is still a member of group ${group.name}, and owns ${names}.`,
      inFrame(member.frames.accepted, 'body.ErrorCode'),
    ),
    logEnd && step('Records are waiting', `The log of ${partition.name} reaches offset ${logEnd.value}.`, logEnd),
    active &&
      step(
        'Other fetches go on',
        `${client} goes on fetching ${active.partition.name}.`,
        inFrame(active.fetching.run.last),
        active.position.at(),
      ),
  ]
  // A member can own partitions for others that fetch them, as the driver of micro-batches does.
  const isFetcher = readers.some((one) => one.lastFetch >= 0)
  // Kafka Streams pauses partitions while it restores their state.
  const isAlarm =
    (waiting > 0 || (isFetcher && all.every(({ isCertain }) => isCertain))) && group.assignor.value !== 'stream'
  const advice = active
    ? `Check whether the application has paused ${them}, or has a thread for ${them} that is blocked.`
    : "Check the client's log and threads. Its heartbeats keep the group from giving the partitions to another member."
  return {
    severity: isAlarm ? 'warning' : 'info',
    outcome: 'open',
    client,
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    alike: {
      ...allClients(`of group ${group.name} owned partitions without fetching them`),
      span: { start: first.start, end: last },
    },
    what: `${client} ${stop}. ${owns}.${progress}${behind}${active ? ` It goes on fetching ${active.partition.name}.` : ''}`,
    advice: isFetcher || isAlarm ? advice : '',
    evidence: [
      step('The consumer does not fetch', `${client} ${stop}.`, member.assignment.at(), position, inFrame(lastFetch)),
      ...later,
    ],
    frames: reader ? unique([lastFetch, reader.lastFetch]) : [member.frames.accepted],
    count: 1,
    path: 'header',
    targets: all.map((one) => one.partition),
    explains: (other, self) => hasCode(other, 'consumer-lag', 'read-again') && isOnSameRead(other, self),
  }
}
