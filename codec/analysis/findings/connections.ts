/** Connections that do not open, and closes that no other rule explains. */
import { LARGEST_FRAME } from '../../layout/problem.ts'
import { API } from '../../catalog/api-keys.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import { findField, layoutOf, pathOf } from '../../conversation/message-body.ts'
import { remember } from '../../conversation/remember.ts'
import {
  type Advertised,
  advertisedIn,
  HANDSHAKE_APIS,
  mayBeAt,
  normaliseAddress,
  type Session,
} from '../summary/cluster.ts'
import { formatDuration, formatSize } from '../../conversation/wording.ts'
import { titleOf } from './requests.ts'
import { type Rule, type SeenFrame, settled } from './rule.ts'

/** TCP repeats a SYN after this time (RFC 6298), in microseconds. */
const SYN_TIMEOUT = 1e6
/** A client that has looked up brokers this often, and done nothing else, is stuck. */
const MIN_LOOKUPS = 4
const FIX_LISTENERS =
  'Set advertised.listeners to an address that this client can reach, and check that the broker is running.'

interface Advertisement extends Advertised {
  readonly path: string | undefined
  /** The responses that have it. */
  readonly frames: number[]
}

function hostPath(frame: SeenFrame, node: number): string | undefined {
  const layout = layoutOf(frame)
  return pathOf(
    layout,
    findField(layout, /^NodeId$/, (value) => value === node),
  )?.replace(/NodeId$/, 'Host')
}

export const advertisedListenerUnreachable: Rule = ({ list, cluster, report }) => {
  const advertisements = new Map<string, Advertisement>()
  const byFacts = new WeakMap<FrameFacts, Advertisement[]>()
  /** Clients that got beyond looking up brokers, or whose attempts to connect are in the capture. */
  const accounted = new Map<string, true>()
  const advertise = (frame: SeenFrame): Advertisement[] =>
    advertisedIn(frame.facts).map((one) => {
      const key = `${String(frame.apiKey)} ${one.address}`
      if (!advertisements.has(key))
        remember(advertisements, key, { ...one, path: hostPath(frame, one.node), frames: [] })
      return advertisements.get(key)!
    })
  const respondedAfter = (time: number, isAt: (address: string) => boolean): boolean =>
    [...cluster.listeners.values()].some(
      ({ address, lastResponse = -Infinity }) => lastResponse > time && isAt(address),
    )

  /** A name that does not resolve, or a capture filter, leaves no SYN to see. */
  const reportLookup = (frame: SeenFrame, all: readonly Advertisement[]): void => {
    const { client } = frame.session
    const isUsed = (isSame: (advertised: string, address: string) => boolean): boolean =>
      all.some((one) => respondedAfter(-Infinity, (address) => isSame(one.address, address)))
    report(frame, '', () => ({
      path: all[0]!.path,
      judge: ({ length }) =>
        length < MIN_LOOKUPS || accounted.has(client) || isUsed((a, b) => normaliseAddress(a) === normaliseAddress(b))
          ? undefined
          : {
              severity: isUsed(mayBeAt) ? 'info' : 'warning',
              what: `${client} likely cannot resolve or reach the advertised address ${all[0]!.address}: it looked up brokers ${String(length)} times and sent nothing else.`,
              advice: FIX_LISTENERS,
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
            (at) => at >= list.first && list.time(at) <= time && cluster.sessionOf(list.connection(at)).host === host,
          ) ?? -1,
      }))
      .sort((a, b) => b.index - a.index)[0]

  return {
    request({ apiKey, session }) {
      const isLookup = apiKey === API.Metadata || apiKey === API.FindCoordinator || HANDSHAKE_APIS.includes(apiKey)
      if (!isLookup && !accounted.has(session.client)) remember(accounted, session.client, true)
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
      const { failure, time = 0 } = attempt.connection
      if (failure === undefined || (failure === 'unanswered' && list.endTime - time < SYN_TIMEOUT)) return
      const source = findSource(attempt)
      // A broker restarts, or `localhost` is tried over IPv6 first.
      if (
        !source ||
        source.index < 0 ||
        respondedAfter(time, (address) => normaliseAddress(address) === normaliseAddress(attempt.broker))
      )
        return
      const { index, node, address, path } = source
      const session = cluster.sessionOf(list.connection(index))
      const likely = normaliseAddress(address) === normaliseAddress(attempt.broker) ? '' : 'likely '
      const result = `${likely ? attempt.broker : 'it'} ${failure === 'refused' ? 'refuses connections' : 'does not respond'}`
      remember(accounted, session.client, true)
      report({ session, index }, address, () =>
        settled(
          'error',
          `${session.client} ${likely}cannot reach ${address}, the advertised address of broker ${String(node)}: ${result}.`,
          FIX_LISTENERS,
          path,
        ),
      )
    },
  }
}

export const closedByBroker: Rule = ({ list, cluster, factsOf, report }) => ({
  close(session, time) {
    if (session.last < 0) return false
    const request = cluster.oldestPending(session)
    const index = request < 0 ? session.last : request
    const closed = `The broker ${session.connection.closed!.reset ? 'reset' : 'closed'} a connection of ${session.client}`
    const delay = formatDuration(Math.max(0, time - list.time(index)))
    if (request < 0)
      return report({ session, index }, '', () =>
        settled(
          'info',
          `${closed} that was idle for ${delay}.`,
          "Likely a restart or an idle timeout; keep the client's connections.max.idle.ms below the broker's.",
        ),
      )
    return report({ session, index }, titleOf(list, index), () => {
      const what = `${closed} without responding to ${titleOf(list, index)}`
      if (list.size(index) > LARGEST_FRAME || (!list.isComplete(index) && list.size(index) > 1e6))
        return settled(
          'error',
          `${what}, likely because it has ${formatSize(list.size(index))}.`,
          "Lower max.request.size, or raise the broker's socket.request.max.bytes.",
          'size',
        )
      return settled(
        // A consumer nearly always has a long poll pending, and only repeats it.
        factsOf(index).maxWait > 0 ? 'warning' : 'error',
        `${what}, after ${delay}.`,
        "The broker's log has the reason. Likely causes: a restart, socket.request.max.bytes, max.connections.per.ip, or a proxy's timeout.",
        'header.apiKey',
      )
    })
  },
})
