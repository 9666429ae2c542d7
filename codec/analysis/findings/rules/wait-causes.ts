/**
 * A request gets its response in time. Where one did not, these are the causes and their tests, in order:
 *
 *     an idle connection was dropped    all lost requests followed a longer idle time than any that got a response
 *     large requests are dropped        all lost requests are larger than any that got a response
 *     old connections are ended         three or more were lost at the greatest age that any connection reached
 *     the way to an address is slow     none of many responses from there was quick, whatever its API
 *     a follower is slow                the request waits for followers, no later write to its partitions was quicker, and
 *                                       the leader responded to others meanwhile, or a follower then left the ISR
 *     only this request is slow         the broker responded on other connections meanwhile
 *     the broker stalled                it responded to nothing, and several connections waited together
 *
 * If none passes, the finding has the facts and no advice.
 */
import { groupBy, unique } from '../../../bytes/lists.ts'
import { API } from '../../../catalog/api-keys.ts'
import { traitsOf } from '../../api-traits.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Session } from '../../model/parties.ts'
import { keptAllOn, sawFramesOn, type Sight } from '../../model/sight.ts'
import { MIN_WAIT_MICROS, type Wait } from '../../model/waits.ts'
import { lengthOf, type RuleContext } from '../rule.ts'

/** The requests of one client that got no response, and what they have in common. */
export interface Losses {
  readonly waits: readonly Wait[]
  readonly cause: 'idle' | 'size' | 'age' | undefined
}

/** Each list is in the order of the waits' start. */
interface SortedWaits {
  readonly lost: Losses[]
  readonly onSlowPath: Wait[]
  readonly forFollowers: Wait[]
  readonly alone: Wait[]
  readonly forBroker: Wait[]
}

/** No device between client and broker drops a connection sooner. */
const MIN_IDLE_MICROS = 4e6
/** A smaller request fits into one packet on any path (RFC 8200). */
const MIN_DROPPED_BYTES = 1200

/** Timers are not exact, and two equal ages can be chance. */
const AGE_SHARE = 0.9
const MIN_AGE_LOSSES = 3

/** A broker that is merely busy or pausing responds quickly now and then. */
const MIN_PATH_LATENCY_MICROS = MIN_WAIT_MICROS / 4
const MIN_PATH_RESPONSES = 10

const isOnSlowPath = ({
  isAnswered,
  session: {
    listener: { fastest },
  },
}: Wait): boolean =>
  isAnswered &&
  fastest !== undefined &&
  !fastest.hasOnlyPolls &&
  fastest.count >= MIN_PATH_RESPONSES &&
  fastest.latency >= MIN_PATH_LATENCY_MICROS

export const idleBefore = ({ list }: ClusterModel, { request, session }: Wait): number =>
  list.time(request) - session.lastResponse

/** The age of its connection when that ended or fell silent; NaN if the capture lacks its start. */
export function ageAt({ list }: ClusterModel, { request, session: { connection, first } }: Wait): number {
  const { time = NaN, closed } = connection
  return time === list.time(first) ? NaN : (closed?.by === 'broker' ? closed.time : list.time(request)) - time
}

/** The connections of any client that the other side closed at about this age. */
export const findEndedAt = ({ parties }: ClusterModel, age: number): Session[] =>
  parties.sessions.filter(({ connection: { time = NaN, closed } }) => {
    const own = closed?.by === 'broker' ? closed.time - time : NaN
    return own >= AGE_SHARE * age && AGE_SHARE * own <= age
  })

export const overlap = (a: Span, b: Span): boolean => a.start <= b.end && a.end >= b.start

export interface Span {
  readonly start: number
  end: number
}

/** Waits that overlap are one stall. */
export function stallsOf(waits: readonly Wait[]): Span[] {
  const stalls: Span[] = []
  for (const { start, end } of waits) {
    const last = stalls.at(-1)
    if (last && start <= last.end + MIN_WAIT_MICROS / 10) last.end = Math.max(last.end, end)
    else stalls.push({ start, end })
  }
  return stalls
}

/** Requests to which the other side responded with a reset, too quickly to be a wait. */
function findResets({ list, parties }: ClusterModel): Wait[] {
  return parties.sessions.flatMap((session) => {
    const { closed } = session.connection
    const request = closed?.by === 'broker' && !session.isExplained ? parties.oldestPending(session) : -1
    const [start, end] = [request < 0 ? 0 : list.time(request), closed?.time ?? 0]
    if (request < 0 || end - start >= MIN_WAIT_MICROS || !sawFramesOn(session, start, end)) return []
    // A broker closes a connection whose SASL session has expired in the same way.
    if (session.login && session.login.lifetime !== 0) return []
    return {
      session,
      request,
      apiKey: list.apiKey(request),
      sentAt: start,
      start,
      end,
      isReplicated: false,
      isAnswered: false,
      meanwhile: -1,
    }
  })
}

/** `late` are the stalls in which responses did come, late: a cause on the path does not explain those. */
function findPathCause(model: ClusterModel, unanswered: readonly Wait[], late: readonly Span[]): Losses | undefined {
  const { activity } = unanswered[0]!.session.party
  const own = unanswered.filter((wait) => !late.some((stall) => overlap(stall, wait)))
  // A broker that stops takes all its connections with it at once, and responds to nobody.
  const isSelective = (waits: readonly Wait[]): boolean =>
    waits.some(({ meanwhile }) => meanwhile >= 0) ||
    stallsOf(waits.filter(({ session, end }) => session.listener.lastResponse > end)).length > 1
  const idle = own.filter((wait) => {
    const length = idleBefore(model, wait)
    return length >= MIN_IDLE_MICROS && length > activity.longestIdle && length < Infinity
  })
  if (idle.length > 0 && idle.length === own.length && isSelective(idle)) return { waits: idle, cause: 'idle' }
  const isLarge = ({ request }: Wait): boolean =>
    model.list.size(request) > Math.max(MIN_DROPPED_BYTES, activity.largestRequest)
  const isSilent = own.every((wait) => lengthOf(wait) >= MIN_WAIT_MICROS)
  if (own.length > 1 && isSilent && own.every(isLarge) && isSelective(own)) return { waits: own, cause: 'size' }
  const isOldest = (wait: Wait): boolean =>
    ageAt(model, wait) >= Math.max(MIN_IDLE_MICROS, AGE_SHARE * activity.oldestConnection)
  return stallsOf(own).length >= MIN_AGE_LOSSES && own.every(isOldest) ? { waits: own, cause: 'age' } : undefined
}

/** Each cause on the path says that no other request of its kind got a response. */
function sawPattern(sight: Sight, { waits, cause }: Losses): boolean {
  if (cause === 'idle') return waits.every(({ session, start }) => keptAllOn(session, session.lastResponse, start))
  return sight.keptAllOf(waits[0]!.session.party, waits[0]!.start, waits.at(-1)!.start)
}

export const topicsOf = ({ model, factsOf }: RuleContext, { request }: Wait): string[] =>
  factsOf(request).topics.map(model.topics.nameOf)

/** The waits that a slow follower can explain. */
function selectReplicated(context: RuleContext, waits: readonly Wait[]): Set<Wait> {
  const hasOneBroker = context.model.brokers.listings.size === 1
  const unreplicated = new Set(
    context.model.partitions.topics.flatMap(({ name, partitions }) =>
      [...partitions.values()].every(({ replicas }) => (replicas ? new Set(replicas).size === 1 : hasOneBroker))
        ? name
        : [],
    ),
  )
  const hasNoFollower = (wait: Wait): boolean =>
    unreplicated.size > 0 &&
    wait.apiKey === API.Produce &&
    topicsOf(context, wait).every((name) => unreplicated.has(name))
  const candidates = waits.filter((wait) => wait.isReplicated && !hasNoFollower(wait))
  // Before Kafka 4.0 a heartbeat waits for nothing, and a request without a response may never have arrived.
  const isWrite = ({ apiKey }: Wait): boolean => !traitsOf(apiKey).isHeartbeat
  const unanswered = candidates.filter((wait) => isWrite(wait) && !wait.isAnswered)
  const isShared = unique(unanswered.map(({ session }) => session.party)).length > 1
  const stalls = stallsOf(candidates.filter((wait) => isWrite(wait) && (wait.isAnswered || isShared)))
  return new Set(candidates.filter((wait) => stalls.some((stall) => overlap(stall, wait))))
}

const sortedBySight = new WeakMap<Sight, SortedWaits>()

/** Four rules share the result, once for each report. */
export function sortWaits(context: RuleContext, sight: Sight): SortedWaits {
  if (!sortedBySight.has(sight)) sortedBySight.set(sight, sortByCause(context, sight))
  return sortedBySight.get(sight)!
}

function sortByCause(context: RuleContext, sight: Sight): SortedWaits {
  const { model, list } = context
  // The last packets of a connection can be missing without a trace, so a capture that loses any cannot vouch for them.
  const isSeen = ({ isAnswered, session, start, end }: Wait): boolean =>
    isAnswered || session.connection.closed !== undefined || sight.lostNoPacket(start, end)
  const all = model.waits.all().filter((wait) => wait.request >= list.first && isSeen(wait))
  const late = stallsOf(all.filter(({ isAnswered }) => isAnswered))
  const unanswered = [...all.filter(({ isAnswered }) => !isAnswered), ...findResets(model)].sort(
    (a, b) => a.start - b.start,
  )
  const proved = groupBy(unanswered, ({ session }) => session.party)
    .flatMap((own) => findPathCause(model, own, late) ?? [])
    .filter((losses) => sawPattern(sight, losses))
  // The quick responses can be those that were left out.
  const isAlwaysSlow = (wait: Wait): boolean =>
    isOnSlowPath(wait) && sight.keptAllOfPresent(wait.session.listener.firstResponse, wait.end)
  const onPath = new Set(proved.flatMap(({ waits }) => waits))
  const rest = all.filter((wait) => !onPath.has(wait) && !isAlwaysSlow(wait))
  const replicated = rest.length > 0 ? selectReplicated(context, rest) : new Set<Wait>()
  const others = rest.filter((wait) => !replicated.has(wait))
  const isLost = (wait: Wait): boolean =>
    !wait.isAnswered && (wait.meanwhile >= 0 || (wait.apiKey === API.Produce && wait.isReplicated))
  const unexplained = groupBy(others.filter(isLost), ({ session }) => session.party)
  return {
    lost: [...proved, ...unexplained.map((waits) => ({ waits, cause: undefined }))],
    onSlowPath: all.filter(isAlwaysSlow),
    forFollowers: [...replicated],
    alone: others.filter((wait) => wait.isAnswered && wait.meanwhile >= 0),
    forBroker: others.filter((wait) => !isLost(wait) && wait.meanwhile < 0),
  }
}
