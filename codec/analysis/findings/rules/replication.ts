/** Writes and commits that wait for followers. `wait-causes.ts` has the test for this cause. */
import { groupBy, maxBy, unique } from '../../../bytes/lists.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import { formatNames } from '../../../bytes/quantities.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Partition } from '../../model/partitions.ts'
import { hasAcceptedSince, type Shortage } from '../../model/shortages.ts'
import { type Wait } from '../../model/waits.ts'
import type { Sight } from '../../model/sight.ts'
import { type Claim, sentences, step } from '../evidence.ts'
import type { RuleResult, ScopedFinding } from '../finding.ts'
import { EFFECT_MARGIN_MICROS, type FindingRule, isShortageEffect, lengthOf, type RuleContext } from '../rule.ts'
import { listRefusals } from './refusals.ts'
import { claimMeanwhile, claimRepeat, claimWait } from './wait-evidence.ts'
import { overlap, sortWaits, stallsOf, topicsOf } from './wait-causes.ts'
import {
  brokersOf,
  clientsOf,
  type Delay,
  describeDelay,
  describeWaits,
  formatDelay,
  formatRepeats,
} from './wait-delay.ts'

export const slowReplication: FindingRule = (context) => ({
  review(sight) {
    const { forFollowers } = sortWaits(context, sight)
    // Commits and heartbeats that wait at the same time as writes belong to them.
    const stalls = stallsOf(forFollowers.filter(({ apiKey }) => apiKey === API.Produce))
    return groupBy(forFollowers, (wait) => stalls.some((stall) => overlap(stall, wait))).flatMap((waits) =>
      describeWaits(waits, (delay) => describeSlowReplication(context, sight, delay)),
    )
  },
})

/** The follower that the others have waited for, if later metadata shows it. */
function findDropout(
  { partitions, brokers }: ClusterModel,
  topics: readonly string[],
  { start, waits }: Delay,
): [number, Partition] | undefined {
  const leaders = unique(waits.map(({ session }) => brokers.nodeAt(session.listener)))
  // A leader that stalls leaves the ISR too, but no request to it has waited for it as a follower.
  const mayBeFollower = (node: number): boolean => leaders.some((leader) => leader !== node)
  for (const topic of partitions.topics.filter(({ name }) => topics.includes(name)))
    for (const partition of topic.partitions.values()) {
      const { replicas, isr } = partition
      const node =
        isr.time > start ? replicas?.find((one) => !isr.value!.includes(one) && mayBeFollower(one)) : undefined
      if (node !== undefined) return [node, partition]
    }
  return undefined
}

/** A shortage of these topics that began with the longest wait. An older one shows in each partition only at its next write. */
function findShortage(model: ClusterModel, topics: readonly string[], { start, longest }: Delay): Shortage | undefined {
  const own = listRefusals(model).short.filter(({ partition }) => topics.includes(partition.topic.name))
  const wasShortBefore = own.some((one) => one.time < start && !hasRecovered(one))
  return wasShortBefore
    ? undefined
    : own.find(({ time }) => time > longest.start && time < longest.end + EFFECT_MARGIN_MICROS)
}

const hasRecovered = ({ partition, time }: Shortage): boolean => hasAcceptedSince(partition, time)

/** Writes are refused for as long as the follower is missing. Once one was accepted, later trouble can have another cause. */
function isPartOfShortage(short: Shortage, other: ScopedFinding, from: number): boolean {
  const beginsWithIt = other.start <= short.time + EFFECT_MARGIN_MICROS
  return isShortageEffect([short], other, from) && (beginsWithIt || !hasRecovered(short))
}

function claimShortage(sight: Sight, short: Shortage): Claim {
  const wouldBeSeen = sight.keptAll(short.time, Infinity, [API.Produce])
  const since = hasRecovered(short) || !wouldBeSeen ? '' : ', and accepted none again'
  return step(
    'Writes are refused',
    `Then ${short.partition.name} refused writes${since}: fewer replicas were in sync than min.insync.replicas.`,
    short,
  )
}

/** Whom a write with acks=all had to wait for. Only if its broker led a single partition of its topics is that certain. */
function claimReplicas(context: RuleContext, wait: Wait): Claim | undefined {
  const { partitions, brokers } = context.model
  const [node, topics] = [brokers.nodeAt(wait.session.listener), topicsOf(context, wait)]
  const [partition, other] = partitions.topics
    .filter(({ name }) => topics.includes(name))
    .flatMap((topic) => [...topic.partitions.values()])
    .filter(({ leader, produced }) => produced > 0 && leader.value === node)
  const isr = partition?.isr.at()
  if (!partition || other || !isr || isr.frame > wait.request || isr.value.length < 2) return undefined
  const text = `The ISR of ${partition.name} has brokers ${formatNames(isr.value.map(String))}. With acks=all, the leader responds only when all of them have the records.`
  return step('Writes wait for the followers', text, isr)
}

const BRING_BACK = 'A follower has left the ISR. Find out whether it is down or behind, and bring it back.'
const CHECK_FOLLOWERS =
  'waits for every follower in the ISR, so a slow follower is likely. Check the followers. A follower that stays behind leaves the ISR after replica.lag.time.max.ms.'

function describeSlowReplication(context: RuleContext, sight: Sight, delay: Delay): RuleResult {
  const { model } = context
  const { waits, longest, start } = delay
  const write = waits.find(({ apiKey }) => apiKey === API.Produce)
  const writes = waits.filter(({ apiKey }) => apiKey === API.Produce)
  const topics = unique((write ? writes : [longest]).flatMap((wait) => topicsOf(context, wait)))
  // A heartbeat says least about followers.
  const example = write ? maxBy(writes, lengthOf) : longest
  const isLeaderResponsive = example.meanwhile >= 0
  const [node, partition] = findDropout(model, topics, delay) ?? []
  const dropout =
    partition &&
    step(
      'A follower is out of sync',
      `Afterwards, broker ${node!} was not in the ISR of ${partition.name}.`,
      partition.isr.at(),
    )
  const short = findShortage(model, topics, delay)
  const shortage = short && claimShortage(sight, short)
  const isFollowerLikely = dropout !== undefined || (isLeaderResponsive && delay.isLong)
  const unknown = isFollowerLikely
    ? ''
    : 'The capture does not show whether the leader, a follower or the network was slow.'
  const waiter = write ? 'With acks=all, a write' : 'A coordinator'
  const apis = unique([write ?? longest, ...waits].map(({ apiKey }) => apiName(apiKey)))
  const requests = `${apis.length > 2 ? formatNames(apis) : apis.join(' and ')} of ${clientsOf(waits)}${topics[0] ? ` for ${formatNames(topics)}` : ''}`
  const common = describeDelay(model, delay)
  return {
    ...common,
    targets: unique(waits.flatMap((wait) => topicsOf(context, wait))),
    what: `${requests} took ${formatDelay(delay)} at ${brokersOf(model, waits)}${formatRepeats(delay)}. ${sentences([dropout, shortage]) || unknown}`.trimEnd(),
    advice: shortage ? BRING_BACK : isFollowerLikely ? `${waiter} ${CHECK_FOLLOWERS}` : '',
    evidence: [
      claimWait(example),
      isLeaderResponsive && claimMeanwhile(example),
      dropout,
      shortage,
      delay.stalls > 1 && claimRepeat(waits, example),
      write && claimReplicas(context, example),
    ],
    path: waits[0]!.apiKey === API.Produce ? 'body.Acks' : 'header',
    explains: (other, self) =>
      common.explains(other, self) || (short !== undefined && isPartOfShortage(short, other, start)),
  }
}
