/** Findings about late and missing responses. `wait-causes.ts` has the tests for their causes. */
import { groupBy, maxBy, unique } from '../../../bytes/lists.ts'
import {
  capitalise,
  formatCount,
  formatDuration,
  formatNames,
  formatNumber,
  formatSize,
} from '../../../bytes/quantities.ts'
import { API } from '../../../catalog/api-keys.ts'
import type { ClusterModel } from '../../model/model.ts'
import { type Wait } from '../../model/waits.ts'
import { hasCode } from '../codes.ts'
import { byTime, closeOf, endsOf, inFrame, openingOf, sentences, step } from '../evidence.ts'
import type { RuleResult, ScopedFinding } from '../finding.ts'
import { allClients, EFFECT_MARGIN_MICROS, type FindingRule, lengthOf, overlaps } from '../rule.ts'
import { LongPolls } from './long-polls.ts'
import { claimMeanwhile, claimRepeat, claimWait, proveWait } from './wait-evidence.ts'
import { adviseFor, hasSetting } from './settings.ts'
import { ageAt, findEndedAt, idleBefore, type Losses, overlap, sortWaits } from './wait-causes.ts'
import {
  apisOf,
  brokersOf,
  clientsOf,
  type Delay,
  describeDelay,
  describeWaits,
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
    const stalls = groupBy(forBroker, ({ session }) => names.get(session.listener)).flatMap((waits) =>
      describeWaits(waits, (delay) => {
        const { longest } = delay
        const isWitness = (wait: Wait): boolean => wait.session !== longest.session && overlap(wait, longest)
        const witness = delay.waits.find(isWitness) ?? forFollowers.find(isWitness)
        // A stall is a time without any prompt response. Exchanges at its edges refute nothing.
        const margin = lengthOf(longest) / 4
        const isSeen = sight.keptAll(longest.start + margin, longest.end - margin)
        return describeSlowBroker(model, delay, isSeen ? witness : undefined)
      }),
    )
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
    what: `${sentences(evidence)} The longest waits were those of ${clientsOf(delay.waits)}.`,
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
  const describe = (): string => {
    if (witness) return `${broker} stalled for ${length}, which delayed ${requests}.`
    if (!longest.isAnswered) return describeSilence(model.brokers.describe(listener), delay)
    return `${broker} was late to respond to ${requests}, by ${length}. The capture does not show whether the broker or the network was slow.`
  }
  return {
    ...describeDelay(model, delay),
    subject: { kind: 'broker', name: model.brokers.nameOf(listener) },
    what: describe(),
    advice: witness ? "Check the broker's log, its host and the network to it for that time." : '',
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

/** A response that never came is not known to be late. */
function describeSilence(broker: string, delay: Delay): string {
  const { waits, longest } = delay
  const unanswered = waits.filter(({ isAnswered }) => !isAnswered)
  const [sent, length] = [
    `${clientsOf(unanswered)} sent ${apisOf(unanswered)}`,
    formatDuration(longest.end - longest.sentAt),
  ]
  const others = unanswered.length < waits.length ? ' Other responses came late.' : ''
  return `${sent}, and ${broker} had not responded after ${length}${formatRepeats(delay)}.${others} The capture does not show whether the broker was slow, or the request or its response was lost.`
}

/** The effects of a fault that only one client sees. */
const isOwnRetry = (waits: readonly Wait[], other: ScopedFinding): boolean =>
  other.client === waits[0]!.session.client &&
  hasCode(other, 'retries', 'closed-by-broker') &&
  other.error === undefined &&
  waits.some((wait) => overlaps(other, wait))

export const slowRequest: FindingRule = (context) => ({
  review: (sight) =>
    groupBy(sortWaits(context, sight).alone, ({ session }) => session.party).flatMap((waits) =>
      describeWaits(waits, (delay) => describeSlowRequest(context.model, delay)),
    ),
})

function describeSlowRequest(model: ClusterModel, delay: Delay): RuleResult {
  const { waits, longest } = delay
  return {
    ...describeDelay(model, delay),
    alike: {
      ...allClients('got late responses, while other requests got theirs in time'),
      // Slow requests are one incident only within 5 s.
      maxGap: EFFECT_MARGIN_MICROS,
    },
    what: `${apisOf(waits)} of ${clientsOf(waits)} took ${formatDelay(delay)} at ${brokersOf(model, waits)}${formatRepeats(delay)}, while other requests there got their responses in time.`,
    advice: '',
    evidence: [claimWait(longest), claimMeanwhile(longest), delay.stalls > 1 && claimRepeat(waits, longest)],
    explains: (other) => isOwnRetry(waits, other),
  }
}

export const noResponse: FindingRule = (context) => {
  const longPolls = new LongPolls(context)
  return {
    apis: [API.Fetch],
    request: (frame) => longPolls.take(frame),
    review: (sight) => [
      ...longPolls.review(sight),
      ...sortWaits(context, sight).lost.flatMap((losses) => judgeLosses(context.model, losses)),
    ],
  }
}

function judgeLosses(model: ClusterModel, losses: Losses): RuleResult[] {
  // A cause on the path is proven by all its losses together.
  if (!losses.cause)
    return describeWaits(losses.waits, (delay) => describeLosses(model, { ...losses, waits: delay.waits }, delay))
  const delay = judgeDelay(losses.waits)
  return isNotable(delay) ? [describeLosses(model, losses, delay)] : []
}

function describeLosses(model: ClusterModel, { waits, cause }: Losses, delay: Delay): RuleResult {
  const { party } = delay.longest.session
  const requests = `${formatCount(waits.length, 'request')} of ${party.name} (${apisOf(waits)}) got no response from ${brokersOf(model, waits)}`
  const witness = waits.find(({ meanwhile }) => meanwhile >= 0)
  const lost = step('Requests get no response', `${requests}.`, ...endsOf(waits).flatMap(proveWait))
  const common = {
    ...describeDelay(model, delay),
    alike: { ...allClients('sent requests that got no response'), kind: cause ?? '' },
    explains: (other: ScopedFinding) => isOwnRetry(waits, other),
  }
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
