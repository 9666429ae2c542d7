/** What a broker offers in ApiVersions can end a client before it sends any request that could be rejected. */
import { groupBy } from '../../../bytes/lists.ts'
import { capitalise, formatCount } from '../../../bytes/quantities.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import { RESPONSE_HEAD } from '../../../conversation/frame-start.ts'
import { bodyOf } from '../../../conversation/message-body.ts'
import { hashOf } from '../../../conversation/names.ts'
import type { Listener, Session } from '../../model/parties.ts'
import type { Sight } from '../../model/sight.ts'
import { closeOf, inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { allClients, applicationOf, type RuleContext, type SeenFrame } from '../rule.ts'

/** A broker that takes Produce is no controller, so clients expect these of it. */
const BASIC_APIS = [API.Metadata, API.Fetch, API.ListOffsets]
/** A tool can ask once or twice only to see the versions. */
const MIN_FUTILE_CONNECTIONS = 3
/** A broker that is being written changes its offer between runs. */
const MAX_OFFERS_PER_LISTENER = 8

interface Offer {
  readonly versions: NonNullable<Listener['versions']>
  /** The connections that got it, each with its response. */
  readonly sessions: Map<Session, number>
}

const lacks = ({ versions }: Offer, api: number): boolean => !versions.some(({ apiKey }) => apiKey === api)

function describeRange({ versions }: Offer, api: number): string {
  const { minVersion, maxVersion } = versions.find(({ apiKey }) => apiKey === api) ?? {}
  if (minVersion === undefined) return `no ${apiName(api)}`
  return minVersion === maxVersion
    ? `${apiName(api)} only v${minVersion}`
    : `${apiName(api)} v${minVersion} to v${maxVersion}`
}

export class Offers {
  /** By a hash of the response's body. */
  readonly #byListener = new Map<Listener, Map<number, Offer>>()

  constructor(private readonly context: RuleContext) {}

  /** Consumes an ApiVersions response. */
  take(frame: SeenFrame): void {
    const { session, bytes, facts, index, list } = frame
    // A list that a tool has printed has no request, and can be an excerpt.
    const isWhole = list.isComplete(index) && list.partner(index) >= 0
    if (facts.isMalformed || facts.errors.length > 0 || !isWhole) return
    const offers = this.#byListener.get(session.listener) ?? new Map<number, Offer>()
    this.#byListener.set(session.listener, offers)
    const hash = hashOf(bytes, RESPONSE_HEAD, bytes.length)
    if (!offers.has(hash) && offers.size < MAX_OFFERS_PER_LISTENER) {
      const { apiKeys: versions } = bodyOf<{ apiKeys: Offer['versions'] }>(frame)
      if (versions) offers.set(hash, { versions, sessions: new Map() })
    }
    offers.get(hash)?.sessions.set(session, index)
  }

  *review(sight: Sight): Iterable<RuleResult> {
    for (const offers of this.#byListener.values())
      for (const offer of offers.values()) {
        for (const [session, frame] of offer.sessions)
          if (frame < this.context.list.first) offer.sessions.delete(session)
        const responses = [...offer.sessions]
        const stops = groupBy(responses, ([{ party }]) => party).filter((own) => this.#stopsAfterOffer(own, sight))
        yield* stops.map((own) => this.#describeStop(offer, own))
        const missing = lacks(offer, API.Produce) ? [] : BASIC_APIS.filter((api) => lacks(offer, api))
        if (stops.length === 0 && missing.length > 0 && responses.length > 0)
          yield this.#describeLack(missing, responses)
      }
  }

  /** A health check can send only ApiVersions too, but it does not name its software. */
  #stopsAfterOffer(responses: readonly [Session, number][], sight: Sight): boolean {
    const { list, model } = this.context
    const [{ party }, first] = responses[0]!
    const [from, to] = [list.time(first), list.time(responses.at(-1)![1])]
    const endsThere = ([{ last }, response]: [Session, number]): boolean => last === response
    const givenUp = responses.filter(([{ connection }]) => connection.closed?.by === 'client')
    // A client that works also connects to brokers that it turns out not to need.
    const worksMeanwhile = (other: Session): boolean =>
      other.party === party && other.hasWorked && other.lastResponse >= from && other.firstResponse <= to
    return (
      party.software !== undefined &&
      givenUp.length >= MIN_FUTILE_CONNECTIONS &&
      responses.every(endsThere) &&
      !model.parties.sessions.some(worksMeanwhile) &&
      sight.sawAllOf(party, from, to)
    )
  }

  #describeStop(offer: Offer, responses: readonly [Session, number][]): RuleResult {
    const [session, first] = responses[0]!
    const ranges = [API.Metadata, API.Produce, API.Fetch, API.ListOffsets].map((api) => describeRange(offer, api))
    const offered = `${capitalise(this.context.listenerOf(session))} offers ${ranges.join(', ')}.`
    return {
      severity: 'info',
      outcome: 'open',
      what: `${session.client} sent nothing after ApiVersions, on ${formatCount(responses.length, 'connection')}. ${offered}`,
      advice: 'If it should go on, compare these versions with those that the client supports.',
      alike: allClients('sent nothing after ApiVersions', applicationOf(session.party)),
      evidence: [
        step('The broker offers its versions', offered, inFrame(first, 'body.ApiKeys')),
        step(
          'The client gives up',
          `${session.client} closes the connection without another request.`,
          closeOf(responses.find(([{ connection }]) => connection.closed)![0]),
        ),
      ],
      frames: responses.map(([, frame]) => frame),
      path: 'body.ApiKeys',
    }
  }

  #describeLack(missing: readonly number[], responses: readonly [Session, number][]): RuleResult {
    const [session, first] = responses[0]!
    const names = missing.map((api) => apiName(api)).join(' or ')
    const what = `${capitalise(this.context.listenerOf(session))} offers Produce, but not ${names}.`
    return {
      severity: 'info',
      outcome: 'open',
      what,
      advice: `${missing.includes(API.Metadata) ? 'Producers and consumers need Metadata to find the leaders' : 'Consumers need Fetch to read, and ListOffsets to find the start or end of a log'}.`,
      evidence: [step('The broker offers its versions', what, inFrame(first, 'body.ApiKeys'))],
      frames: responses.map(([, frame]) => frame),
      path: 'body.ApiKeys',
    }
  }
}
