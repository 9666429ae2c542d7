/** Findings about late and missing responses. `wait-causes.ts` has the tests for their causes. */
import { groupBy, maxBy, unique } from '../../bytes/lists.ts'
import { API, apiName } from '../../catalog/api-keys.ts'
import {
  capitalise,
  formatCount,
  formatDuration,
  formatNames,
  formatNumber,
  formatSize,
} from '../../bytes/quantities.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Partition } from '../model/partitions.ts'
import { type Wait } from '../model/waits.ts'
import type { Sight } from '../model/sight.ts'
import { hasCode } from './codes.ts'
import { byTime, type Claim, closeOf, endsOf, inFrame, openingOf, sentences, step } from './evidence.ts'
import type { Finding, RuleResult, ScopedFinding } from './finding-log.ts'
import {
  EFFECT_MARGIN_MICROS,
  type FindingRule,
  isShortageEffect,
  lengthOf,
  overlaps,
  type RuleContext,
} from './rule.ts'
import { claimMeanwhile, claimRepeat, claimWait, proveWait } from './wait-evidence.ts'
import { adviseFor, hasSetting } from './settings.ts'
import { ageAt, findEndedAt, idleBefore, type Losses, overlap, sortWaits, stallsOf, topicsOf } from './wait-causes.ts'
import {
  apisOf,
  brokersOf,
  clientsOf,
  type Delay,
  describeDelay,
  formatDelay,
  formatRepeats,
  isNotable,
  judgeDelay,
} from './wait-delay.ts'

export const slowBroker: FindingRule = (context) => ({
  review(sight) {
    const { model } = context
    const { forBroker, forFollowers, onSlowPath } = sortWaits(context, sight)
    const names = new Map([...model.parties.listeners.values()].map((one) => [one, model.brokers.nameOf(one)]))
    const paths = groupBy(onSlowPath, ({ session }) => session.listener).map(judgeDelay)
    const stalls = groupBy(forBroker, ({ session }) => names.get(session.listener))
      .map(judgeDelay)
      .filter(isNotable)
      .map((delay) => {
        const { longest } = delay
        const isWitness = (wait: Wait): boolean => wait.session !== longest.session && overlap(wait, longest)
        const witness = delay.waits.find(isWitness) ?? forFollowers.find(isWitness)
        // A stall is a time without any prompt response. Exchanges at its edges refute nothing.
        const margin = lengthOf(longest) / 4
        const isSeen = sight.keptAll(longest.start + margin, longest.end - margin)
        return describeSlowBroker(model, delay, isSeen ? witness : undefined)
      })
    return [...paths.map((delay) => describeSlowPath(model, delay)), ...stalls]
  },
})

function describeSlowPath(model: ClusterModel, delay: Delay): RuleResult {
  const { listener } = delay.longest.session
  const { frame, latency, count } = listener.fastest!
  const others = [...model.parties.listeners.values()].filter((one) => one !== listener && one.fastest)
  const quickest = others.length > 0 ? maxBy(others, (one) => -one.fastest!.latency) : undefined
  const exchange = (response: number) => [model.list.partner(response), response].map(byTime)
  const evidence = [
    step(
      'This broker is always slow',
      `Each of the ${formatNumber(count)} responses from ${listener.address} took ${formatDuration(latency)} or more, whatever the API.`,
      ...exchange(frame),
    ),
    quickest &&
      quickest.fastest!.latency < latency / 2 &&
      step(
        'Another broker is quick',
        `The quickest from ${quickest.address} took ${formatDuration(quickest.fastest!.latency)}.`,
        ...exchange(quickest.fastest!.frame),
      ),
  ]
  return {
    ...describeDelay(model, delay),
    subject: { kind: 'broker', name: model.brokers.nameOf(listener) },
    count: 1,
    what: `${sentences(evidence)} That delays ${clientsOf(delay.waits)}.`,
    advice:
      'A delay that every request has is likely on the way there. Check the network and proxies, then the request queue of the broker.',
    evidence,
  }
}

/** `witness` waited at the same time on another connection. */
function describeSlowBroker(model: ClusterModel, delay: Delay, witness: Wait | undefined): RuleResult {
  const { longest, waits } = delay
  const { listener } = longest.session
  const broker = capitalise(model.brokers.describe(listener))
  const [length, requests] = [formatDelay(delay) + formatRepeats(delay), `${apisOf(waits)} of ${clientsOf(waits)}`]
  return {
    ...describeDelay(model, delay),
    subject: { kind: 'broker', name: model.brokers.nameOf(listener) },
    what: witness
      ? `${broker} stalled for ${length}, which delayed ${requests}.`
      : `${broker} was late to respond to ${requests}, by ${length}. The capture does not show whether the broker or the network was slow.`,
    advice: witness
      ? 'Check the broker for garbage collection pauses, a slow disk and a busy CPU, and the network to it for packet loss.'
      : '',
    evidence: [
      claimWait(longest),
      witness && claimWait(witness),
      delay.stalls > 1 &&
        claimRepeat(
          waits.filter((one) => one !== witness),
          longest,
        ),
    ],
  }
}

export const slowReplication: FindingRule = (context) => ({
  review(sight) {
    const { forFollowers } = sortWaits(context, sight)
    // Commits and heartbeats that wait at the same time as writes belong to them.
    const stalls = stallsOf(forFollowers.filter(({ apiKey }) => apiKey === API.Produce))
    return groupBy(forFollowers, (wait) => stalls.some((stall) => overlap(stall, wait)))
      .map(judgeDelay)
      .filter(isNotable)
      .map((delay) => describeSlowReplication(context, sight, delay))
  },
})

/** The follower that the others have waited for, if later metadata shows it. */
function findDropout(
  { partitions }: ClusterModel,
  topics: readonly string[],
  start: number,
): [number, Partition] | undefined {
  for (const topic of partitions.topics.filter(({ name }) => topics.includes(name)))
    for (const partition of topic.partitions.values()) {
      const { replicas, isr } = partition
      const node = isr.time > start ? replicas?.find((one) => !isr.value!.includes(one)) : undefined
      if (node !== undefined) return [node, partition]
    }
  return undefined
}

/** A partition of these topics that refused writes for lack of replicas, from the end of the wait on. */
function findShortage({ partitions }: ClusterModel, topics: readonly string[], wait: Wait): Partition | undefined {
  const followsWait = (time = -Infinity): boolean => time > wait.start && time < wait.end + EFFECT_MARGIN_MICROS
  return partitions.topics
    .filter(({ name }) => topics.includes(name))
    .flatMap((topic) => [...topic.partitions.values()])
    .find(({ shortOfReplicas }) => followsWait(shortOfReplicas?.time))
}

const hasRecovered = ({ shortOfReplicas, acknowledged }: Partition): boolean =>
  (acknowledged?.time ?? -Infinity) > shortOfReplicas!.time

/** Writes are refused for as long as the follower is missing. Once one was accepted, later trouble can have another cause. */
function isPartOfShortage(short: Partition, other: ScopedFinding, from: number): boolean {
  const beginsWithIt = other.start <= short.shortOfReplicas!.time + EFFECT_MARGIN_MICROS
  return isShortageEffect([short], other, from) && (beginsWithIt || !hasRecovered(short))
}

function claimShortage(sight: Sight, short: Partition): Claim {
  const { name, shortOfReplicas } = short
  const wouldBeSeen = sight.keptAll(shortOfReplicas!.time, Infinity, [API.Produce])
  const since = hasRecovered(short) || !wouldBeSeen ? '' : ', and accepted none again'
  return step(
    'Writes are refused',
    `Then ${name} refused writes${since}: fewer replicas were in sync than min.insync.replicas.`,
    shortOfReplicas,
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
  'waits for every follower in the ISR, so a slow follower is likely. Check the followers and the leader for pauses and slow disks. A follower that stays behind leaves the ISR after replica.lag.time.max.ms.'

function describeSlowReplication(context: RuleContext, sight: Sight, delay: Delay): RuleResult {
  const { model } = context
  const { waits, longest, start } = delay
  const write = waits.find(({ apiKey }) => apiKey === API.Produce)
  const writes = waits.filter(({ apiKey }) => apiKey === API.Produce)
  const topics = unique((write ? writes : [longest]).flatMap((wait) => topicsOf(context, wait)))
  // A heartbeat says least about followers.
  const example = write ? maxBy(writes, lengthOf) : longest
  const isLeaderResponsive = example.meanwhile >= 0
  const [node, partition] = findDropout(model, topics, start) ?? []
  const dropout =
    partition &&
    step(
      'A follower is out of sync',
      `Afterwards, broker ${node!} was not in the ISR of ${partition.name}.`,
      partition.isr.at(),
    )
  const short = findShortage(model, topics, longest)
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

/** The effects of a fault that only one client sees. */
const isOwnRetry = (waits: readonly Wait[], other: Finding): boolean =>
  other.client === waits[0]!.session.client &&
  hasCode(other, 'retries', 'closed-by-broker') &&
  other.error === undefined &&
  waits.some((wait) => overlaps(other, wait))

export const slowRequest: FindingRule = (context) => ({
  review: (sight) =>
    groupBy(sortWaits(context, sight).alone, ({ session }) => session.party)
      .map(judgeDelay)
      .filter(isNotable)
      .map((delay) => describeSlowRequest(context.model, delay)),
})

function describeSlowRequest(model: ClusterModel, delay: Delay): RuleResult {
  const { waits, longest } = delay
  return {
    ...describeDelay(model, delay),
    what: `${apisOf(waits)} of ${clientsOf(waits)} took ${formatDelay(delay)} at ${brokersOf(model, waits)}${formatRepeats(delay)}, while other requests there got their responses in time.`,
    advice: '',
    evidence: [claimWait(longest), claimMeanwhile(longest), delay.stalls > 1 && claimRepeat(waits, longest)],
    explains: (other) => isOwnRetry(waits, other),
  }
}

export const noResponse: FindingRule = (context) => ({
  review: (sight) =>
    sortWaits(context, sight).lost.flatMap((losses) => {
      const delay = judgeDelay(losses.waits)
      return isNotable(delay) ? describeLosses(context.model, losses, delay) : []
    }),
})

function describeLosses(model: ClusterModel, { waits, cause }: Losses, delay: Delay): RuleResult {
  const { party } = delay.longest.session
  const requests = `${formatCount(waits.length, 'request')} of ${party.name} (${apisOf(waits)}) got no response from ${brokersOf(model, waits)}`
  const witness = waits.find(({ meanwhile }) => meanwhile >= 0)
  const lost = step('Requests get no response', `${requests}.`, ...endsOf(waits).flatMap(proveWait))
  const common = { ...describeDelay(model, delay), explains: (other: Finding) => isOwnRetry(waits, other) }
  if (cause === 'idle') {
    const shortest = maxBy(waits, (wait) => -idleBefore(model, wait))
    const [idle, survived] = [idleBefore(model, shortest), party.activity.longestIdle].map(formatDuration)
    const { lastResponseFrame } = shortest.session
    const since = waits.filter(({ request }) => request >= shortest.request)
    const setting = hasSetting(party, 'idleTimeout')
      ? 'Lower {idleTimeout} below that time'
      : 'Close idle connections sooner'
    return {
      ...common,
      severity: 'warning',
      outcome: 'delayed',
      what: `Connections of ${party.name} die when they are idle: ${requests}, each after an idle time of ${idle!} or more. After up to ${survived!}, requests succeed.`,
      advice: adviseFor(
        party,
        `A load balancer, NAT or firewall likely drops idle connections. ${setting}, or raise the idle timeout there.`,
      ),
      evidence: [
        step(
          'The connection is idle',
          `A connection is idle for ${idle!} before a request.`,
          byTime(lastResponseFrame),
          inFrame(shortest.request),
        ),
        step('Requests get no response', lost.text, ...endsOf(since).flatMap(proveWait)),
        claimMeanwhile(since.find(({ meanwhile }) => meanwhile >= 0)),
      ],
    }
  }
  if (cause === 'age') {
    const youngest = maxBy(waits, (wait) => -ageAt(model, wait))
    const age = formatDuration(ageAt(model, youngest))
    const ended = findEndedAt(model, ageAt(model, youngest))
    const clients = unique([party.name, ...ended.map(({ client }) => client)])
    const closes = ended.map(({ connection }) => connection.closed!.time)
    return {
      ...common,
      severity: 'warning',
      outcome: 'delayed',
      start: closes.reduce((a, b) => Math.min(a, b), delay.start),
      end: closes.reduce((a, b) => Math.max(a, b), delay.end),
      explains: (other) =>
        common.explains(other) || (other.code === 'closed-by-broker' && ended.includes(other.session)),
      what: `Connections of ${formatNames(clients)} end at an age of about ${age}: ${requests}.`,
      advice: 'A proxy or load balancer likely limits the lifetime of connections. Raise that limit.',
      evidence: [
        step(
          'The age of a connection',
          `A connection lasts for ${age}.`,
          openingOf(youngest.session),
          ...proveWait(youngest),
        ),
        ended.length > 1 &&
          step(
            'Connections end at one age',
            `The other side closes ${formatCount(ended.length, 'connection')} at an age of about ${age}.`,
            ...endsOf(ended).flatMap((one) => [openingOf(one), closeOf(one)]),
          ),
        lost,
      ],
    }
  }
  const smallest = maxBy(waits, ({ request }) => -model.list.size(request)).request
  const sizes = `Each has ${formatSize(model.list.size(smallest))} or more, and none over ${formatSize(party.activity.largestRequest)} got one.`
  return {
    ...common,
    what: `${requests} within ${formatDuration(lengthOf(delay.longest))}${witness ? ', while other requests there did' : ''}.${cause ? ` ${sizes}` : ''}`,
    advice: cause ? "Check the path to the broker for an MTU that is too small, and for a proxy's size limit." : '',
    evidence: [
      lost,
      claimMeanwhile(witness),
      cause && step('Only large requests are lost', sizes, inFrame(smallest, 'size')),
    ],
  }
}
