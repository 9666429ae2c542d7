/** A client that gives up each Fetch before the time that it lets the broker wait. */
import { groupBy } from '../../../bytes/lists.ts'
import { formatCount, formatDuration } from '../../../bytes/quantities.ts'
import { API } from '../../../catalog/api-keys.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import type { Session } from '../../model/parties.ts'
import { sawFramesOn, type Sight } from '../../model/sight.ts'
import { MIN_WAIT_MICROS } from '../../model/waits.ts'
import type { Span } from '../episodes.ts'
import { closeOf, endsOf, inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { allClients, applicationOf, lengthOf, overlaps, type RuleContext, type SeenFrame } from '../rule.ts'
import { adviseFor } from './settings.ts'

/** A Fetch from its request to the client's close. */
interface GivenUp extends Span {
  readonly session: Session
  readonly request: FrameIndex
  readonly maxWait: Micros
}

const MIN_TIMEOUTS = 3
/** Clients check their timeouts only now and then, so the waits differ by up to this share. */
const MAX_SPREAD = 0.2

export class LongPolls {
  /** The latest Fetch of each connection that lets the broker wait long enough to matter. */
  readonly #latest = new WeakMap<Session, FrameIndex>()

  constructor(private readonly context: RuleContext) {}

  /** Consumes a Fetch request. */
  take({ session, index, facts }: SeenFrame): void {
    if (facts.maxWait * 1000 > MIN_WAIT_MICROS) this.#latest.set(session, index)
  }

  review(sight: Sight): RuleResult[] {
    return groupBy(this.context.model.parties.sessions, ({ party }) => party).flatMap((sessions) => {
      const givenUp = sessions.flatMap((session) => this.#judge(session) ?? []).sort((a, b) => a.request - b.request)
      if (givenUp.length < MIN_TIMEOUTS) return []
      const timeouts = selectTimeouts(this.#selectSurvived(givenUp, sessions))
      const isSeen = (): boolean =>
        sight.keptAllOf(sessions[0]!.party, timeouts[0]!.start, timeouts.at(-1)!.end, [API.Fetch])
      return timeouts.length >= MIN_TIMEOUTS && isSeen() ? describeTimeouts(timeouts) : []
    })
  }

  #judge(session: Session): GivenUp | undefined {
    const { list, factsOf } = this.context
    const { closed } = session.connection
    const request = this.#latest.get(session) ?? -1
    if (closed?.by !== 'client' || request < list.first) return undefined
    const [start, end, maxWait] = [list.time(request), closed.time, factsOf(request).maxWait * 1000]
    // The broker can still send its response to the closed connection.
    const response = list.partner(request)
    const isWaiting = (response < 0 || list.time(response) > end) && sawFramesOn(session, start, end)
    const isEarly = end - start >= MIN_WAIT_MICROS && end - start < maxWait
    return isWaiting && isEarly ? { session, request, start, end, maxWait } : undefined
  }

  /** A program that ends during a long poll closes too. One that lives on still uses an older connection afterwards. */
  #selectSurvived(all: readonly GivenUp[], sessions: readonly Session[]): GivenUp[] {
    const { list } = this.context
    // A producer can be another program with the same client id.
    const witnesses = sessions
      .filter(({ lastRequest }) => lastRequest >= list.first && list.apiKey(lastRequest) !== API.Produce)
      .sort((a, b) => a.first - b.first)
    let [next, aliveUntil] = [0, -Infinity]
    return all.filter(({ request, end }) => {
      for (; next < witnesses.length && witnesses[next]!.first < request; next++)
        aliveUntil = Math.max(aliveUntil, list.time(witnesses[next]!.lastRequest))
      return aliveUntil > end
    })
  }
}

/** Those that end after about the same time, one after another: franz-go closes several at once when it is healthy. */
function selectTimeouts(all: readonly GivenUp[]): GivenUp[] {
  const usual = all.map(lengthOf).sort((a, b) => a - b)[all.length >> 1] ?? 0
  const timeouts: GivenUp[] = []
  for (const one of all)
    if (Math.abs(lengthOf(one) - usual) <= MAX_SPREAD * usual && one.start >= (timeouts.at(-1)?.end ?? -Infinity))
      timeouts.push(one)
  return timeouts
}

function describeTimeouts(all: readonly GivenUp[]): RuleResult {
  const { session, request, start, maxWait } = all[0]!
  const { client, party } = session
  const [waited, allowed] = [lengthOf(all[0]!), maxWait].map(formatDuration) as [string, string]
  const deed = `gave up ${formatCount(all.length, 'Fetch request')} after about ${waited} each`
  return {
    severity: 'warning',
    outcome: 'delayed',
    start,
    end: all.at(-1)!.end,
    alike: allClients('gave up Fetch requests before MaxWaitMs', applicationOf(party)),
    what: `${client} ${deed}, although it lets the broker wait ${allowed} (MaxWaitMs).`,
    advice: adviseFor(party, 'Keep {responseTimeout} above {fetchWait}.'),
    evidence: [
      step(
        'The broker may wait',
        `${client} lets the broker wait ${allowed} for records.`,
        inFrame(request, 'body.MaxWaitMs'),
      ),
      step(
        'The client gives up',
        `It ${deed}, and closed their connections.`,
        ...endsOf(all).map((one) => closeOf(one.session)),
      ),
    ],
    frames: all.map((one) => one.request),
    path: 'body.MaxWaitMs',
    // Each close makes the client refresh its metadata, and a group's leader can rebalance for that.
    explains: (other, self) => other.code === 'rebalance-loop' && other.client === client && overlaps(other, self),
  }
}
