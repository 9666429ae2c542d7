/** Connections that do not open, and closes that no other rule explains. */
import { groupBy } from '../../../bytes/lists.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import { MAX_FRAME_BYTES } from '../../../layout/problem.ts'
import { API } from '../../../catalog/api-keys.ts'
import type { FrameFacts } from '../../facts/frame-facts.ts'
import { decodeListedFrame } from '../../../conversation/message-body.ts'
import { findField, pathOf } from '../../../layout/find-field.ts'
import { setBounded } from '../../../conversation/bounded-collections.ts'
import { normaliseAddress } from '../../../net/byte-stream.ts'
import { type Advertised, advertisedIn, mayBeAt } from '../../model/brokers.ts'
import { MAX_SHUTDOWN_MICROS, SYN_TIMEOUT_MICROS } from '../../model/outages.ts'
import { type Session } from '../../model/parties.ts'
import { capitalise, formatCount, formatDuration, formatSize } from '../../../bytes/quantities.ts'
import { titleOf } from './requests.ts'
import {
  allClients,
  failureDraft,
  type FindingRule,
  formatTimes,
  LONG_DELAY_MICROS,
  overlaps,
  type RuleContext,
  type SeenFrame,
} from '../rule.ts'
import { adviseFor, hasSetting } from './settings.ts'
import { isHandshake, traitsOf } from '../../api-traits.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { FindingVerdict } from '../finding.ts'
import { keptAllOn, sawFramesOn, type Sight } from '../../model/sight.ts'
import { closeOf, inFrame, openingOf, step } from '../evidence.ts'
import { instant, spanOfAll } from '../episodes.ts'
import { sessionAt } from '../symptom.ts'

/** Fewer lookups without any other request are not worth a finding. */
const MIN_LOOKUPS = 4
/** Clients back off for about a second between attempts. */
const MAX_BACKOFF_MICROS = 1.5e6
const FIX_LISTENERS =
  'Set advertised.listeners to an address that this client can reach, and check that the broker is running.'

interface Advertisement extends Advertised {
  readonly path: string | undefined
  /** The responses that advertise this address. */
  readonly frames: FrameIndex[]
}

function hostPath(frame: SeenFrame, node: number): string | undefined {
  const layout = decodeListedFrame(frame)
  return pathOf(
    layout,
    findField(layout, /^NodeId$/, (value) => value === node),
  )?.replace(/NodeId$/, 'Host')
}

/** A tool that only reads metadata looks the same, so no cause is named. */
function describeLookups(
  client: string,
  { address, path }: Advertisement,
  frames: readonly number[],
  isStuck: boolean,
): FindingVerdict {
  return {
    severity: isStuck ? 'warning' : 'info',
    outcome: 'open',
    alike: allClients('only looked up brokers'),
    what: `${client} looked up brokers ${formatTimes(frames.length)} and sent nothing else. It was given the advertised address ${address}, and the capture has no response from there.`,
    advice: '',
    evidence: [
      step('The client gets an address', `${client} is given the address ${address}.`, inFrame(frames[0]!, path)),
      step('The lookup repeats', 'The client only repeats the lookup.', inFrame(frames.at(-1)!)),
    ],
  }
}

/** Whether one connection repeats a lookup that it can read, at the pace of retries. */
function keepsRetrying({ list, factsOf }: RuleContext, frames: readonly number[]): boolean {
  const sound = frames.filter((frame) => !factsOf(frame).isMalformed)
  return groupBy(sound, (frame) => list.connection(frame)).some((own) => {
    const length = list.time(own.at(-1)!) - list.time(own[0]!)
    return own.length >= MIN_LOOKUPS && length >= LONG_DELAY_MICROS && length < own.length * MAX_BACKOFF_MICROS
  })
}

/** `index` is the response that gave `session` the address. */
function describeUnreachable(
  session: Session,
  attempt: Session,
  { node, address, path }: Advertisement,
  index: number,
): FindingVerdict {
  const isSame = normaliseAddress(address) === normaliseAddress(attempt.broker)
  const result = attempt.connection.failure === 'refused' ? 'refuses connections' : 'does not respond'
  return {
    severity: 'error',
    outcome: 'failed',
    subject: { kind: 'broker', name: `broker ${node}` },
    alike: allClients(`${isSame ? '' : 'likely '}could not reach ${address}, the advertised address of broker ${node}`),
    what: `${session.client} ${isSame ? '' : 'likely '}cannot reach ${address}, the advertised address of broker ${node}: ${isSame ? 'it' : attempt.broker} ${result}.`,
    advice: FIX_LISTENERS,
    evidence: [
      step('The broker advertises an address', `Broker ${node} advertises ${address}.`, inFrame(index, path)),
      step('The connection fails', `${attempt.broker} ${result}.`, openingOf(attempt)),
    ],
  }
}

const isWork = (apiKey: number): boolean => traitsOf(apiKey).setup === undefined

/** Whether the client can have used the address in exchanges that were left out. */
const mayHaveWorked = (sight: Sight, { party }: Session): boolean =>
  !sight.keptAllOf(party, -Infinity, Infinity, isWork)

/** A capture can begin after a broker has died. Once the cluster has dropped it, clients no longer need its address. */
const hasLeftCluster = ({ brokers }: ClusterModel, node: number, time: Micros): boolean =>
  brokers.delistings.some((one) => one.node === node && Math.abs(one.time - time) < MAX_SHUTDOWN_MICROS)

export const advertisedListenerUnreachable: FindingRule = (context) => {
  const { list, model, report } = context
  const { parties } = model
  const advertisements = new Map<string, Advertisement>()
  const byFacts = new WeakMap<FrameFacts, Advertisement[]>()
  /** Clients that got beyond looking up brokers, or whose attempts to connect are in the capture. */
  const accounted = new Map<string, true>()
  const advertise = (frame: SeenFrame): Advertisement[] =>
    advertisedIn(frame.facts).map((one) => {
      const key = `${String(frame.apiKey)} ${one.address}`
      if (!advertisements.has(key))
        setBounded(advertisements, key, { ...one, path: hostPath(frame, one.node), frames: [] })
      return advertisements.get(key)!
    })
  const respondedAfter = (time: number, isAt: (address: string) => boolean): boolean =>
    [...parties.listeners.values()].some(({ address, lastResponse }) => lastResponse > time && isAt(address))

  /** A name that does not resolve, or a capture filter, leaves no SYN to see. */
  const reportLookup = (frame: SeenFrame, all: readonly Advertisement[]): void => {
    const { client } = frame.session
    const isUsed = (isSame: (advertised: string, address: string) => boolean): boolean =>
      all.some((one) => respondedAfter(-Infinity, (address) => isSame(one.address, address)))
    report(frame, '', () => ({
      path: all[0]!.path,
      judge(frames, sight) {
        if (mayHaveWorked(sight, frame.session)) return undefined
        const isReached = accounted.has(client) || isUsed((a, b) => normaliseAddress(a) === normaliseAddress(b))
        return frames.length < MIN_LOOKUPS || isReached
          ? undefined
          : describeLookups(client, all[0]!, frames, !isUsed(mayBeAt) && keepsRetrying(context, frames))
      },
    }))
  }

  /** The latest response that gave this client's host the address. */
  const findSource = ({ host, broker, connection: { time = 0 } }: Session) =>
    [...advertisements.values()]
      .filter(({ address }) => mayBeAt(address, broker))
      .map((one) => ({
        ...one,
        index:
          one.frames.findLast(
            (at) => at >= list.first && list.time(at) <= time && parties.sessionOf(list.connection(at)).host === host,
          ) ?? -1,
      }))
      .sort((a, b) => b.index - a.index)[0]

  return {
    request({ apiKey, session }) {
      if (isWork(apiKey) && !accounted.has(session.client)) setBounded(accounted, session.client, true)
    },
    response(frame) {
      const { facts, session, index } = frame
      if (facts.brokers.length === 0 || session.listener.address === '') return
      if (!byFacts.has(facts)) byFacts.set(facts, advertise(frame))
      const all = byFacts.get(facts)!
      for (const { frames } of all) {
        frames.push(index)
        while (frames[0]! < list.first) frames.shift()
      }
      if (!accounted.has(session.client)) reportLookup(frame, all)
    },
    end(attempt) {
      const { failure: reason, time = 0 } = attempt.connection
      if (reason === undefined || (reason === 'unanswered' && list.endTime - time < SYN_TIMEOUT_MICROS)) return
      // An address that has worked is right.
      const source = attempt.listener.firstResponse < time ? undefined : findSource(attempt)
      // A broker restarts, or `localhost` is tried over IPv6 first.
      const isReached = (): boolean =>
        respondedAfter(time, (address) => normaliseAddress(address) === normaliseAddress(attempt.broker))
      if (!source || source.index < 0 || isReached()) return
      const { index, address, path } = source
      const session = parties.sessionOf(list.connection(index))
      setBounded(accounted, session.client, true)
      const verdict = describeUnreachable(session, attempt, source, index)
      report({ session, index }, address, () => ({
        path,
        judge(_, sight) {
          if (isReached()) return undefined
          if (mayHaveWorked(sight, session)) return { ...verdict, severity: 'info', advice: '' }
          return hasLeftCluster(model, source.node, time)
            ? { ...verdict, severity: 'warning', outcome: 'delayed' }
            : verdict
        },
      }))
    },
  }
}

/** A client whose requests end in a close this often has not recovered, even if other requests succeed. */
const MIN_PERSISTENT_CLOSES = 3
/** An earlier close is no idle timeout. The broker's default is ten minutes. */
const MIN_IDLE_TIMEOUT_MICROS = 10e6

/** Nobody limits requests to less. */
const MIN_REFUSED_BYTES = 4096
const SEND_LESS =
  "Raise the broker's socket.request.max.bytes or a proxy's limit. Or lower {requestSize}, if every record still fits."

export const closedByBroker: FindingRule = (context) => ({
  close(session, time) {
    const { list, model, report } = context
    const { party, listener } = session
    // Nodes reconnect by themselves. If one stays down, that is a finding of its own.
    if (session.last < 0 || party.node !== undefined) return false
    const index = model.parties.oldestPending(session)
    const spanOf = (frame: number) => instant(closeTimeAt(model, frame))
    // It was not idle, and how its last request ended is unknown.
    if (index < 0 && !keptAllOn(session, list.time(session.last), time)) return false
    // The response can be among the missing packets.
    if (index < 0 || !sawFramesOn(session, list.time(index), time))
      return report({ session, index: session.last }, listener.address, () => ({
        spanOf,
        judge: (frames) => describeIdleClose(model, frames),
      }))
    if (list.size(index) > MAX_FRAME_BYTES || (!list.isComplete(index) && list.size(index) > 1e6))
      return report({ session, index }, 'size', () => draftOversized(model, session, index))
    return report({ session, index }, `${titleOf(list, index)} ${listener.address}`, () => ({
      path: 'header.apiKey',
      spanOf,
      judge: (frames, sight) => describeDrops(model, frames[0]!, judgeDrops(context, sight, session, frames)),
    }))
  },
})

const closeTimeAt = ({ list }: ClusterModel, frame: number): number =>
  list.connections[list.connection(frame)]!.closed!.time

/** `Broker 2`, or the proxy before it. */
function formatCloser({ brokers, proxies }: ClusterModel, { listener }: Session): string {
  const target = proxies.targets.get(listener)
  const { id, key } = brokers.brokerAt(listener)
  // A client can also send the same request to two brokers.
  const isProxy = target && (id === null || key === brokers.brokerAt(target).key)
  return isProxy
    ? `${listener.address}, probably a proxy for ${brokers.describe(target)},`
    : capitalise(brokers.describe(listener))
}

const formatClose = (model: ClusterModel, session: Session): string =>
  `${formatCloser(model, session)} ${session.connection.closed!.reset ? 'reset' : 'closed'} a connection of ${session.client}`

function describeIdleClose(model: ClusterModel, frames: readonly number[]): FindingVerdict {
  const session = sessionAt(model, frames[0]!)
  const { party, last } = session
  const { time } = session.connection.closed!
  const idle = Math.max(0, time - model.list.time(last))
  const what = `${formatClose(model, session)} that was idle for ${formatDuration(idle)}.`
  const mayBeTimeout = idle >= MIN_IDLE_TIMEOUT_MICROS && hasSetting(party, 'idleTimeout')
  return {
    severity: 'info',
    outcome: 'recovered',
    ...spanOfAll(frames.map((frame) => instant(closeTimeAt(model, frame)))),
    what,
    alike: {
      kind: `idle ${session.broker}`,
      sentence: ({ clients, count }) =>
        `${formatCloser(model, session)} closed ${formatCount(count, 'idle connection')} of ${clients}.`,
    },
    advice: mayBeTimeout ? adviseFor(party, "If that is an idle timeout, keep {idleTimeout} below the broker's.") : '',
    evidence: [step('An idle connection is closed', what, inFrame(last), closeOf(session))],
  }
}

const formatDrop = (model: ClusterModel, session: Session, request: number): string =>
  `${formatClose(model, session)} without responding to ${titleOf(model.list, request)}`

function draftOversized(model: ClusterModel, session: Session, request: number) {
  const size = formatSize(model.list.size(request))
  return failureDraft({
    alike: allClients('lost a connection after a very large request'),
    what: () => `${formatDrop(model, session, request)}, likely because it has ${size}.`,
    advice: adviseFor(session.party, SEND_LESS),
    evidence: [
      step('A large request is sent', `The request has ${size}.`, inFrame(request, 'size')),
      step('No response comes', 'The connection is closed.', closeOf(session)),
    ],
    path: 'size',
  })
}

/** Closes that each took a request of one kind with them. */
interface Drops {
  readonly start: Micros
  readonly end: Micros
  readonly isRepaired: boolean
  /** Whether each request was larger than any of this client that got a response. */
  readonly isTooLarge: boolean
  readonly severity: FindingVerdict['severity']
}

function judgeDrops(
  { list, model, factsOf }: RuleContext,
  sight: Sight,
  { party }: Session,
  frames: readonly number[],
): Drops {
  const apiKey = list.apiKey(frames[0]!)
  const closes = frames.map((frame) => closeTimeAt(model, frame))
  const [start, end] = [closes[0]!, closes.reduce((a, b) => Math.max(a, b))]
  // A client that looks for a broker, or polls, can go on with something else.
  const isLookup = isHandshake(apiKey) || apiKey === API.Metadata
  const successes = isLookup ? party.lastSuccess : [party.lastSuccess[apiKey] ?? -1]
  const isPersistent = new Set(closes.map((close) => Math.round((close - start) / 1e6))).size >= MIN_PERSISTENT_CLOSES
  const isRepaired = successes.some((success) => success > end) && !isPersistent
  const isUnknown = !isPersistent && !sight.sawAllOf(party, end, Infinity, isLookup ? undefined : [apiKey])
  // A consumer nearly always has a long poll pending, and only repeats it.
  const lasting = factsOf(frames[0]!).maxWait > 0 ? 'warning' : 'error'
  const limit = Math.max(MIN_REFUSED_BYTES, party.activity.largestRequest)
  const isTooLarge =
    frames.every((frame) => list.size(frame) > limit) && sight.keptAllOf(party, -Infinity, Infinity, [apiKey])
  return { start, end, isRepaired, isTooLarge, severity: isRepaired || isUnknown ? 'info' : lasting }
}

const MANY_CONNECTIONS = 10

const countOpenBeside = ({ parties }: ClusterModel, { host, listener }: Session, time: Micros): number =>
  parties.sessions.filter(
    (one) =>
      one.listener === listener &&
      one.host === host &&
      one.firstResponse < time &&
      (one.connection.closed?.time ?? Infinity) > time,
  ).length

function describeDrops(
  model: ClusterModel,
  request: number,
  { start, end, isRepaired, isTooLarge, severity }: Drops,
): FindingVerdict {
  const { list, parties } = model
  const session = parties.sessionOf(list.connection(request))
  const what = `${formatDrop(model, session, request)}, after ${formatDuration(Math.max(0, start - list.time(request)))}.`
  const size = isTooLarge
    ? ` The request has ${formatSize(list.size(request))}, more than any request that got a response.`
    : ''
  const isNewConnection = request === session.first && list.apiKey(request) === API.ApiVersions
  const open = isNewConnection && !isRepaired ? countOpenBeside(model, session, start) : 0
  const limit =
    open >= MANY_CONNECTIONS ? ` Its host had ${open} connections open there: compare max.connections.per.ip.` : ''
  const advice = isTooLarge
    ? adviseFor(session.party, SEND_LESS)
    : `The log of the broker, or of a proxy before it, has the reason.${limit}`
  return {
    severity,
    outcome: isRepaired ? 'recovered' : 'failed',
    start,
    end,
    alike: {
      kind: `pending ${session.broker}`,
      origin: isTooLarge && !isRepaired,
      // A write without a response matters most: it may or may not be stored.
      weight: Number(list.apiKey(request) === API.Produce),
      sentence: ({ clients, count }) =>
        `${formatCloser(model, session)} closed ${formatCount(count, 'connection')} of ${clients} without responding to a request.`,
    },
    what: what + (isRepaired ? ' A later request succeeded.' : size),
    advice: isRepaired ? '' : advice,
    evidence: [
      step('A close instead of a response', what, inFrame(request), closeOf(session)),
      isTooLarge && step('The request is unusually large', size.trim(), inFrame(request, 'size')),
    ],
    explains: (other, self) =>
      other.code === 'retries' && other.client === session.client && other.error === undefined && overlaps(other, self),
  }
}
