/** Brokers that are down or slow, and partitions without a leader. */
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { capitalise, formatCount, formatDuration, formatNames } from '../../bytes/quantities.ts'
import type { ClusterModel } from '../model/model.ts'
import { fieldPath } from '../model/observed.ts'
import { findOutages, type Outage } from '../model/outages.ts'
import type { Session } from '../model/parties.ts'
import { type LeaderChange, NO_LEADER } from '../model/partitions.ts'
import { isRetriable } from '../model/retries.ts'
import { MIN_WAIT_MICROS, type Wait } from '../model/waits.ts'
import type { Finding, RuleResult } from './finding-log.ts'
import {
  formatTimes,
  groupBy,
  isWithinMargin,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  maxBy,
  EFFECT_MARGIN_MICROS,
  type FindingRule,
  type RuleContext,
  sumOf,
} from './rule.ts'

/** The codes of findings that a failing broker can cause in its clients. */
const SYMPTOM_CODES: readonly string[] = [
  'slow-broker',
  'slow-replication',
  'partition-offline',
  'acks0-connection-closed',
  'stale-leader',
  'session-timed-out',
  'open-transaction',
  'consumer-lag',
  'request-storm',
  'retries',
]

const isSymptom = ({ code, error }: Finding): boolean =>
  code === 'error-response'
    ? isRetriable(error!) || error === ERROR.OUT_OF_ORDER_SEQUENCE_NUMBER
    : SYMPTOM_CODES.includes(code)

const lengthOf = ({ start, end }: Pick<Wait, 'start' | 'end'>): number => end - start
const atTime = (time: number): string => `${(time / 1e6).toFixed(1)} s`

const isNodeOrSilent = ({ party, last }: Session): boolean => party.node !== undefined || last < 0

export const brokerDown: FindingRule = ({ list, model }) => ({
  review() {
    const outages = findOutages(model)
    const waits = outages.length > 0 ? model.waits.all() : []
    const hasPendingRequest = (session: Session): boolean => model.parties.oldestPending(session) >= 0
    return outages.flatMap((outage): RuleResult | [] => {
      const { listener, start, end, closed, refused, moved, stuck, delay } = outage
      const name = model.brokers.nameOf(listener)
      const { key } = model.brokers.brokerAt(listener)
      const isOwn = (session: Session): boolean => model.brokers.brokerAt(session.listener).key === key
      const isOffline = stuck.length > 0 || outage.offline.length > 0
      // The controller notices a crash after broker.session.timeout.ms, and removes the broker from the ISR at the same
      // time.
      const settled = isOffline ? (end ?? list.endTime) : moved.reduce((max, { time }) => Math.max(max, time), start)
      const stalls = waits.filter(
        (wait) =>
          wait.isReplicated &&
          (Math.abs(wait.start - start) < EFFECT_MARGIN_MICROS ||
            (!outage.hasWorked && wait.start < start && start < wait.end)),
      )
      const stall = stalls.length > 0 ? maxBy(stalls, lengthOf) : undefined
      const isLong = Math.max(delay, stall ? lengthOf(stall) : 0) >= LONG_DELAY_MICROS
      // The other brokers then wait for it as a follower.
      const isMissed = stalls.some(
        (one) => !isOwn(one.session) && one.end - Math.max(one.start, start) >= LONG_DELAY_MICROS,
      )
      if (outage.isDoubtful && !(isMissed && closed.some(hasPendingRequest))) return []
      // Nodes that stop while no client needs them are not worth a finding.
      if (!isLong && !outage.hasWorked && model.parties.sessions.every(isNodeOrSilent)) return []
      const until = Math.max(settled, stall?.end ?? start, end ?? start)
      const frames = [
        ...closed.map((one) => Math.max(model.parties.oldestPending(one), one.last)),
        ...refused.map((one) => ~one.connection.index),
      ]
      const advice =
        outage.offline.length > 0 && end === undefined
          ? 'Start it again. With more replicas, another broker could take over.'
          : 'Check its log and its host. A controlled shutdown hands partitions over first; after a crash, that takes broker.session.timeout.ms.'
      return {
        severity: isLong ? 'warning' : 'info',
        outcome: !isLong ? 'recovered' : isOffline && end === undefined ? 'open' : 'delayed',
        subject: { kind: 'broker', name },
        start,
        end: end ?? list.endTime,
        what: describeOutage(model.brokers.describe(listener), outage, stall, isLong),
        advice: isLong ? advice : '',
        seriousAdvice: advice,
        frames,
        count: 1,
        path: frames[0]! < 0 ? undefined : 'header',
        explains: (other, session) =>
          other.code === 'closed-by-broker' || other.code === 'tls-failed'
            ? isOwn(session) && isWithinMargin(other, start - EFFECT_MARGIN_MICROS, end ?? Infinity)
            : other.code === 'advertised-listener-unreachable'
              ? other.subject.name === name
              : (isSymptom(other) || other.code === 'duplicate-records') &&
                isWithinMargin(
                  other,
                  outage.hasHandedOver || isOffline ? start - EFFECT_MARGIN_MICROS : start,
                  until + EFFECT_MARGIN_MICROS,
                ),
      }
    })
  },
})

function describeOutage(name: string, outage: Outage, stall: Wait | undefined, isLong: boolean): string {
  const { listener, start, end, refused, moved, stuck, node, hasWorked } = outage
  const title = node === null ? `The broker at ${name}` : `${capitalise(name)} (${listener.address})`
  const isRefusing = refused.some(({ connection }) => connection.failure === 'refused')
  const how =
    refused.length === 0 ? 'closed its connections' : isRefusing ? 'refused connections' : 'ignored connections'
  const back =
    end === undefined
      ? 'The capture has no later response from it'
      : `Its next response came ${formatDuration(end - start)} later`
  const elected = moved.filter(({ to }) => to !== NO_LEADER)
  // Partitions in use come first.
  const offline = [...new Set(outage.offline)]
    .sort((a, b) => b.lastUsed - a.lastUsed || 0)
    .map((partition) => partition.name)
  const [first] = elected
  const more = elected.length > 1 ? `, and so did ${formatCount(elected.length - 1, 'more partition')}` : ''
  return [
    hasWorked && outage.hasHandedOver && !isLong
      ? `${title} stopped at ${atTime(start)}, after it had handed its partitions over`
      : hasWorked
        ? `${title} went down at ${atTime(start)}: it ${how}`
        : `${title} is down: it ${how} from ${atTime(start)} on`,
    stall &&
      `${stall.apiKey === API.Produce ? 'Writes with acks=all' : stall.apiKey === API.Heartbeat ? 'Heartbeats' : 'Commits'} stalled for ${formatDuration(lengthOf(stall))}`,
    first && `${first.partition.name} moved to broker ${first.to} after ${formatDuration(first.time - start)}${more}`,
    offline.length > 0 && `No leader was left for ${formatNames(offline)}`,
    isLong && stuck.length > 0 && `No other broker took over ${formatNames(stuck.map((one) => one.name))}`,
    back,
  ]
    .filter(Boolean)
    .map((sentence) => `${String(sentence)}.`)
    .join(' ')
}

/** Waits that overlap are one stall. */
function stallsOf(waits: readonly Wait[]): { start: number; end: number }[] {
  const stalls: { start: number; end: number }[] = []
  for (const { start, end } of waits) {
    const last = stalls.at(-1)
    if (last && start <= last.end + MIN_WAIT_MICROS / 10) last.end = Math.max(last.end, end)
    else stalls.push({ start, end })
  }
  return stalls
}

/** The judgement that `slowBroker` and `slowReplication` share. `waits` are in the order of their start. */
function judgeWaits(model: ClusterModel, waits: readonly Wait[]) {
  const stalls = stallsOf(waits)
  const longest = maxBy(waits, lengthOf)
  // Several shorter stalls add up.
  const isLong = lengthOf(longest) >= LONG_DELAY_MICROS || sumOf(stalls, lengthOf) >= 2 * LONG_DELAY_MICROS
  const isOpen = !longest.isAnswered && !longest.session.connection.closed
  const [start, end] = [stalls[0]!.start, stalls.at(-1)!.end]
  return {
    longest,
    duration:
      `${stalls.length > 1 || waits.length > 1 ? 'up to ' : ''}${isOpen ? 'at least ' : ''}${formatDuration(lengthOf(longest))}`.replace(
        'up to at least',
        'at least',
      ),
    times: stalls.length > 1 ? `, ${formatTimes(stalls.length)}` : '',
    found: {
      severity: isLong ? 'warning' : 'info',
      outcome: isOpen ? 'open' : isLong ? 'delayed' : 'recovered',
      start,
      end,
      frames: waits.map(({ request }) => request),
      explains: (other: Finding, session: Session): boolean =>
        // Waits that end together have one cause.
        (isLong || (other.code === 'slow-replication' && Math.abs(other.end - end) < MIN_WAIT_MICROS / 2)) &&
        isWithinMargin(other, start, end + EFFECT_MARGIN_MICROS) &&
        (isSymptom(other) ||
          (other.code === 'closed-by-broker' &&
            model.brokers.nodeAt(session.listener) === model.brokers.nodeAt(longest.session.listener))),
    } as const,
  }
}

const topicsOf = ({ model, factsOf }: RuleContext, { request }: Wait): string[] =>
  factsOf(request).topics.map(model.topics.nameOf)

/** A write to a topic with one replica waits for no follower. */
function selectWaits(context: RuleContext, isReplicated: boolean): Wait[] {
  const waits = context.model.waits.all()
  if (waits.length === 0) return []
  const single = new Set(
    context.model.partitions.topics.flatMap(({ name, partitions }) =>
      [...partitions.values()].every(({ replicas }) => replicas?.length === 1) ? name : [],
    ),
  )
  const isAlone = (wait: Wait): boolean =>
    single.size > 0 && wait.apiKey === API.Produce && topicsOf(context, wait).every((name) => single.has(name))
  return waits.filter(
    (wait) => wait.request >= context.list.first && (wait.isReplicated && !isAlone(wait)) === isReplicated,
  )
}

export const slowBroker: FindingRule = (context) => ({
  review() {
    const { model } = context
    const names = new Map([...model.parties.listeners.values()].map((one) => [one, model.brokers.nameOf(one)]))
    const all = selectWaits(context, false)
    return groupBy(all, ({ session }) => names.get(session.listener)).flatMap((waits): RuleResult | [] => {
      const { longest, duration, times, found } = judgeWaits(model, waits)
      if (found.severity === 'info' && waits.every(({ session }) => session.party.node !== undefined)) return []
      const name = model.brokers.nameOf(longest.session.listener)
      const clients = [...new Set(waits.map(({ session }) => session.client))]
      const apis = [...new Set(waits.map(({ apiKey }) => apiName(apiKey)))]
      return {
        ...found,
        subject: { kind: 'broker', name },
        what: `${capitalise(model.brokers.describe(longest.session.listener))} stalled for ${duration}${times}: it was that late to respond to ${formatNames(apis)} of ${formatNames(clients)}.`,
        advice:
          'Check it for garbage collection pauses, a slow disk and a busy CPU, and the network to it for packet loss.',
        path: 'header',
      }
    })
  },
})

export const slowReplication: FindingRule = (context) => ({
  review() {
    const { model } = context
    const all = selectWaits(context, true)
    const writes = all.filter(({ apiKey }) => apiKey === API.Produce)
    // Commits and heartbeats that wait at the same time as writes belong to them.
    const stalls = stallsOf(writes)
    const isWithWrites = (wait: Wait): boolean =>
      stalls.some(({ start, end }) => wait.start <= end && wait.end >= start)
    return groupBy(all, isWithWrites).map((waits): RuleResult => {
      const { longest, duration, times, found } = judgeWaits(model, waits)
      const write = waits.find(({ apiKey }) => apiKey === API.Produce)
      const apis = [...new Set([write ?? longest, ...waits].map(({ apiKey }) => apiName(apiKey)))]
      const clients = [...new Set(waits.map(({ session }) => session.client))]
      const brokers = [...new Set(waits.map(({ session }) => session.listener))].map((one) => model.brokers.nameOf(one))
      const topics = topicsOf(context, write ?? longest)
      return {
        ...found,
        what: `${apis.join(' and ')} of ${formatNames(clients)}${topics[0] ? ` for ${formatNames(topics)}` : ''} took ${duration} at ${formatNames([...new Set(brokers)].sort())}${times}.${describeDropout(model, topics, found.start)}`,
        advice: `${write ? 'With acks=all, a write' : 'A group coordinator'} waits for every follower in the ISR, so a slow follower is likely. Check the followers and the leader for pauses and slow disks. A follower that stays behind leaves the ISR after replica.lag.time.max.ms.`,
        path: waits[0]!.apiKey === API.Produce ? 'body.Acks' : 'header',
      }
    })
  },
})

/** The follower that the others have waited for, if later metadata shows it. */
function describeDropout({ partitions }: ClusterModel, topics: readonly string[], start: number): string {
  for (const topic of partitions.topics.filter(({ name }) => topics.includes(name)))
    for (const { name, replicas, isr } of topic.partitions.values()) {
      const node = isr.time > start ? replicas?.find((one) => !isr.value!.includes(one)) : undefined
      if (node !== undefined) return ` Afterwards, broker ${node} was not in the ISR of ${name}.`
    }
  return ''
}

interface Offline {
  readonly loss: LeaderChange
  end: number | undefined
}

export const partitionOffline: FindingRule = ({ list, model }) => ({
  review() {
    const periods: Offline[] = []
    const open = new Map<object, Offline>()
    for (const change of model.partitions.leaderChanges) {
      const period = open.get(change.partition)
      if (period) period.end ??= change.time
      if (change.to === NO_LEADER)
        open.set(change.partition, periods[periods.push({ loss: change, end: undefined }) - 1]!)
    }
    // Nothing is known of a partition after the last Metadata response that has it.
    const endOf = ({ loss, end }: Offline): number => end ?? Math.max(loss.time, loss.partition.leaderConfirmed)
    const lengthOf = (period: Offline): number => endOf(period) - period.loss.time
    return groupBy(periods, ({ loss }) => loss.partition.topic).map((all): RuleResult => {
      const longest = maxBy(all, lengthOf)
      const { partition, time, source } = longest.loss
      const isOpen = all.some(({ end }) => end === undefined)
      const isLong = lengthOf(longest) >= LONG_RECOVERY_MICROS
      const names = [...new Set([longest, ...all].map(({ loss }) => loss.partition.name))]
      const replicas = partition.replicas?.map((node) => `broker ${node}`) ?? []
      const [start, end] = [all[0]!.loss.time, isOpen ? list.endTime : endOf(maxBy(all, endOf))]
      return {
        severity: isLong || isOpen ? 'warning' : 'info',
        outcome: isOpen ? 'failed' : isLong ? 'delayed' : 'recovered',
        subject: { kind: 'partition', name: partition.name },
        start,
        end,
        what: `${formatNames(names)} ${isOpen ? (names.length > 1 ? 'have had' : 'has had') : 'had'} no leader ${isOpen ? `since ${atTime(time)}` : `for ${formatDuration(lengthOf(longest))}`}, so no client can write or read there.${replicas[0] ? ` Its replicas are on ${formatNames(replicas)}.` : ''}`,
        advice:
          isLong || isOpen
            ? 'Start a broker that has an in-sync replica. More replicas let another broker take over.'
            : '',
        frames: [source.frame],
        path: fieldPath(list, source),
        explains: (other) =>
          !['consumer-lag', 'open-transaction'].includes(other.code) &&
          isSymptom(other) &&
          isWithinMargin(other, start - EFFECT_MARGIN_MICROS, end),
      }
    })
  },
})
