/** Each partition has a leader, with an address of its own. These are the cases in which clients cannot reach one. */
import { maxBy, unique } from '../../../bytes/lists.ts'
import { API, ERROR } from '../../../catalog/api-keys.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import { COORDINATOR_TOPICS } from '../../../nested/field-formats.ts'
import type { SharedAddress } from '../../model/brokers.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import type { Client } from '../../model/parties.ts'
import { type LeaderChange, NO_LEADER, type Partition } from '../../model/partitions.ts'
import { hasCode } from '../codes.ts'
import { inFrame, step } from '../evidence.ts'
import { type RuleResult } from '../finding.ts'
import {
  describeEach,
  EFFECT_MARGIN_MICROS,
  type FindingRule,
  formatPartitions,
  formatTime,
  isBrokerSymptom,
  isStormAfter,
  isWithinMargin,
  LONG_RECOVERY_MICROS,
  mayDependOn,
} from '../rule.ts'
import type { Sight } from '../../model/sight.ts'

const MISROUTING_ERRORS: readonly (number | undefined)[] = [ERROR.NOT_LEADER_OR_FOLLOWER, ERROR.NOT_COORDINATOR]

export const sharedAddress: FindingRule = ({ model }) => {
  const misrouted = new WeakSet<Client>()
  return {
    error({ session }, { code }) {
      if (MISROUTING_ERRORS.includes(code)) misrouted.add(session.party)
      return false
    },
    review: () =>
      [...model.brokers.sharedAddresses.values()].map((one) => describeSharedAddress(model, one, misrouted)),
  }
}

/** A proxy that routes each request itself can do this on purpose, so only the effects make it an alarm. */
function describeSharedAddress(
  model: ClusterModel,
  { address, frame, brokers }: SharedAddress,
  misrouted: WeakSet<Client>,
): RuleResult {
  const nodes = brokers.map(({ node }) => node).sort((a, b) => a - b)
  const what = `Brokers ${formatNames(nodes.map(String))} all advertise ${address}, so a client cannot choose which of them it reaches.`
  const paths = brokers
    .slice(0, 3)
    .flatMap(({ at }) => ['Host', 'Port', 'NodeId'].map((name) => `body.Brokers[${at}].${name}`))
  return {
    severity: 'info',
    outcome: 'failed',
    subject: { kind: 'broker', name: address },
    what,
    advice: '',
    seriousAdvice:
      'Give each broker its own address in advertised.listeners. A load balancer can serve only for the bootstrap.',
    evidence: [step('Brokers share one address', what, inFrame(frame, ...paths))],
    frames: [frame],
    path: paths[0],
    isAside: true,
    explains(other, { start }) {
      const isSearch = isStormAfter(other, start) && misrouted.has(other.session.party)
      const isMisrouting = MISROUTING_ERRORS.includes(other.error) || other.code === 'stale-leader'
      return (isMisrouting || isSearch) && nodes.some((node) => mayDependOn(model, other, node))
    },
  }
}

/** A time without a leader. Nothing is known of a partition after the last Metadata response that has it. */
interface Offline {
  readonly loss: LeaderChange
  election: LeaderChange | undefined
}

const endOf = ({ loss, election }: Offline): number =>
  election?.time ?? Math.max(loss.time, loss.partition.leaderConfirmed)
const offlineFor = (period: Offline): number => endOf(period) - period.loss.time

/** A capture that begins mid-stream may not show who has led a partition, unless it has only one replica. */
export const lostLeaderOf = ({ from, partition: { replicas } }: LeaderChange): number =>
  from === NO_LEADER && replicas?.length === 1 ? replicas[0]! : from

/** What one broker has led is alike. Partitions that have a leader again are another kind. */
const kindOf = ({ loss, election }: Offline): string => `${lostLeaderOf(loss)} ${election === undefined}`

export const partitionOffline: FindingRule = ({ model }) => ({
  review(sight) {
    const periods = findOffline(model).filter((one) => isSeen(sight, one))
    return describeEach(
      periods.map((one) => [one]),
      (all) => describeOffline(model, all),
    )
  },
})

/** An election can be in a response that was left out. */
function isSeen(sight: Sight, period: Offline): boolean {
  const isDecided = period.election !== undefined || offlineFor(period) >= LONG_RECOVERY_MICROS
  return sight.keptAllOfPresent(period.loss.time, isDecided ? endOf(period) : Infinity, [API.Metadata])
}

function findOffline({ partitions }: ClusterModel): Offline[] {
  const periods: Offline[] = []
  const latest = new Map<Partition, Offline>()
  for (const change of partitions.leaderChanges) {
    const period = latest.get(change.partition)
    if (period) period.election ??= change
    if (change.to !== NO_LEADER) continue
    periods.push({ loss: change, election: undefined })
    latest.set(change.partition, periods.at(-1)!)
  }
  return periods
}

/** Empty, or a sentence with a leading space. */
export const adviseOnReplicas = (offline: readonly Partition[]): string =>
  offline.some(({ replicas }) => replicas?.length === 1)
    ? ' With more than one replica, another broker could take over.'
    : ''

function describeOffline({ list }: ClusterModel, all: readonly Offline[]): RuleResult {
  const longest = maxBy(all, offlineFor)
  const { partition, time, source } = longest.loss
  const isOpen = all.some(({ election }) => !election)
  const isLong = offlineFor(longest) >= LONG_RECOVERY_MICROS
  const targets = unique([longest, ...all].map(({ loss }) => loss.partition))
  const [has, its] = targets.length > 1 ? ['have', 'Their'] : ['has', 'Its']
  const nodes = targets.every((one) => one.replicas) ? unique(targets.flatMap((one) => one.replicas!)) : []
  const replicas = formatNames(nodes.map((node) => `broker ${node}`))
  const bound = all.some((one) => offlineFor(one) < offlineFor(longest)) ? 'up to ' : ''
  const [start, end] = [all[0]!.loss.time, isOpen ? list.endTime : endOf(maxBy(all, endOf))]
  const lastLoss = formatTime(all.at(-1)!.loss.time)
  const earlier = lastLoss === formatTime(start) ? '' : ` (${all[0]!.loss.partition.name} since ${formatTime(start)})`
  const lack = isOpen
    ? `${has} had no leader since ${lastLoss}${earlier}`
    : `had no leader for ${bound}${formatDuration(offlineFor(longest))}`
  const { election } = longest
  const isOfCoordinators = targets.some(({ topic }) => COORDINATOR_TOPICS.includes(topic.name))
  const past = isLong ? 'delayed' : 'recovered'
  return {
    severity: isLong || isOpen ? 'warning' : 'info',
    outcome: isOpen ? 'failed' : past,
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    what: `${formatPartitions(targets)} ${lack}, so no client can write or read there.${replicas && ` ${its} replicas are on ${replicas}.`}`,
    advice: isLong || isOpen ? `Start a broker that has an in-sync replica.${adviseOnReplicas(targets)}` : '',
    evidence: [
      step('The partition is offline', `At ${formatTime(time)}, ${partition.name} has no leader.`, source),
      election &&
        step(
          'A leader is elected',
          `At ${formatTime(election.time)}, broker ${election.to} leads the partition.`,
          election.source,
        ),
    ],
    frames: [source.frame],
    alike: { kind: kindOf(longest) },
    path: fieldPath(list, source),
    targets,
    explains: (other) =>
      isBrokerSymptom(other, start - EFFECT_MARGIN_MICROS) &&
      (other.scope.touches(targets) || (isOfCoordinators && other.scope.groups.length > 0)) &&
      !hasCode(other, 'consumer-lag', 'open-transaction') &&
      isWithinMargin(other, start - EFFECT_MARGIN_MICROS, end),
  }
}
