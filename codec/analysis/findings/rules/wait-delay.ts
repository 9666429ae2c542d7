/** How long some waits last together, and what the findings about them have in common. */
import { maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { apiName } from '../../../catalog/api-keys.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import type { ClusterModel } from '../../model/model.ts'
import { MIN_WAIT_MICROS, type Wait } from '../../model/waits.ts'
import { hasCode } from '../codes.ts'
import type { RuleResult, ScopedFinding } from '../finding.ts'
import {
  EFFECT_MARGIN_MICROS,
  formatTimes,
  isBrokerSymptom,
  isWithinMargin,
  lengthOf,
  LONG_DELAY_MICROS,
  mayDependOn,
  needsLongWait,
} from '../rule.ts'
import { type Span, stallsOf } from './wait-causes.ts'
import { sharedTime, spanOfAll, splitAtPauses } from '../episodes.ts'
import { isMoveSymptom } from './leader-moves.ts'

/** How bad some waits are together. */
export interface Delay extends Span {
  readonly waits: readonly Wait[]
  readonly longest: Wait
  readonly stalls: number
  readonly isLong: boolean
  /** Whether the longest lasts beyond the capture. */
  readonly isOpen: boolean
}

export function judgeDelay(waits: readonly Wait[]): Delay {
  const stalls = stallsOf(waits)
  const longest = maxBy(waits, lengthOf)
  return {
    waits,
    longest,
    start: stalls[0]!.start,
    end: stalls.at(-1)!.end,
    stalls: stalls.length,
    // Several shorter stalls add up.
    isLong: lengthOf(longest) >= LONG_DELAY_MICROS || sumOf(stalls, lengthOf) >= 2 * LONG_DELAY_MICROS,
    isOpen: !longest.isAnswered && !longest.session.connection.closed,
  }
}

/** Brokers wait for each other while they start and stop. */
export const isNotable = ({ isLong, waits }: Delay): boolean =>
  isLong || waits.some(({ session }) => session.party.node === undefined)

/** Describes waits that are notable, and lets the log do so again for those of single episodes. */
export function describeWaits(waits: readonly Wait[], describe: (delay: Delay) => RuleResult): RuleResult[] {
  const delay = judgeDelay(waits)
  if (!isNotable(delay)) return []
  const byRequest = new Map(waits.map((wait) => [wait.request, wait]))
  const spanOf = (request: number): Wait => byRequest.get(request)!
  return [
    { ...describe(delay), series: { spanOf, judge: (requests) => describeWaits(requests.map(spanOf), describe)[0] } },
  ]
}

/** Clients that time out, back off and wait again are still in the same trouble. */
const MAX_CALM_MICROS = 30e6
/** For adding its partitions, for its writes, for its end, and for its markers. */
const MAX_WAITS_PER_TRANSACTION = 4

export function formatDelay({ waits, longest, isOpen }: Delay): string {
  const bound = waits.length > 1 ? 'up to ' : ''
  return `${isOpen ? 'at least ' : bound}${formatDuration(lengthOf(longest))}`
}

export const formatRepeats = ({ stalls }: Delay): string => (stalls > 1 ? `, ${formatTimes(stalls)}` : '')
export const clientsOf = (waits: readonly Wait[]): string =>
  formatNames(unique(waits.map(({ session }) => session.client)))
export const apisOf = (waits: readonly Wait[]): string =>
  formatNames(unique(waits.map(({ apiKey }) => apiName(apiKey))))
export const brokersOf = ({ brokers }: ClusterModel, waits: readonly Wait[]): string =>
  formatNames(unique(unique(waits.map(({ session }) => session.listener)).map((one) => brokers.nameOf(one))).sort())

/** What the findings about waits have in common. */
export function describeDelay(model: ClusterModel, { waits, longest, start, end, isLong, isOpen, stalls }: Delay) {
  const past = isLong ? 'delayed' : 'recovered'
  const node = model.brokers.nodeAt(longest.session.listener)
  const clients = new Set(waits.map(({ session }) => session.client))
  const isOwnClose = ({ code, session }: ScopedFinding): boolean =>
    code === 'closed-by-broker' && model.brokers.nodeAt(session.listener) === node
  const stalled = stallsOf(waits)
  const fillsMuchOf = (other: ScopedFinding): boolean =>
    sumOf(stalled, (one) => Math.max(0, sharedTime(one, other))) >= lengthOf(other) / 2
  function isInReach(other: ScopedFinding, self: ScopedFinding): boolean {
    // Records that wait for followers are above the high watermark, where they are no lag. Nor do they move a leader.
    if (
      self.code === 'slow-replication' &&
      (hasCode(other, 'consumer-lag', 'consumer-stalled') || isMoveSymptom(other))
    )
      return false
    if (needsLongWait(other) && !fillsMuchOf(other)) return false
    // A transaction that outlasts several slow responses is not merely waiting for them.
    if (other.code === 'open-transaction' && lengthOf(other) > MAX_WAITS_PER_TRANSACTION * lengthOf(longest))
      return false
    // A client that waits sends fewer requests, not more.
    if (other.code === 'request-storm' && !other.scope.isFailing) return false
    if (clients.has(other.client) || other.scope.touches(self.scope.targets) || other.scope.sharesGroup(self.scope))
      return true
    // A consumer that this broker held up would be among those that wait.
    if (hasCode(other, 'consumer-lag', 'consumer-stalled', 'open-transaction')) return false
    return self.code === 'slow-broker' && mayDependOn(model, other, node)
  }
  const periods = splitAtPauses(waits, (wait) => wait, MAX_CALM_MICROS).map(spanOfAll)
  const endsTogether = (other: ScopedFinding): boolean =>
    other.code === 'slow-replication' && Math.abs(other.end - end) < MIN_WAIT_MICROS / 2
  return {
    severity: isLong ? 'warning' : 'info',
    outcome: isOpen ? 'open' : past,
    start,
    end,
    frames: waits.map(({ request }) => request),
    count: stalls,
    path: 'header',
    explains: (other: ScopedFinding, self: ScopedFinding): boolean =>
      (isLong || endsTogether(other)) &&
      periods.some((one) => isWithinMargin(other, one.start, one.end + EFFECT_MARGIN_MICROS)) &&
      (isOwnClose(other) || (isBrokerSymptom(other, start) && isInReach(other, self))),
  } as const
}
