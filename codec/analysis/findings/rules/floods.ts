/** Clients that send requests of one kind much faster than any needs to. */
import { API, apiName } from '../../../catalog/api-keys.ts'
import { setBounded } from '../../../conversation/bounded-collections.ts'
import { formatDuration, formatNumber } from '../../../bytes/quantities.ts'
import { countDeclared, lacksMaxWait } from '../../facts/frame-facts.ts'
import type { Client } from '../../model/parties.ts'
import { Samples } from '../../model/samples.ts'
import type { RuleResult } from '../finding.ts'
import { allClients, applicationOf, type FindingRule } from '../rule.ts'
import { adviseFor } from './settings.ts'
import { endsOf, inFrame, step } from '../evidence.ts'
import type { FrameList } from '../../../conversation/frame-list.ts'

/** Finds the time in which a client sends requests of one kind much faster than any needs to. */
class Flood {
  /** The requests of all seconds in which the rate was too high. */
  readonly frames = new Samples<number>()
  duration = 0
  #second: number[] = []
  #start = -Infinity

  add(frame: number, time: number, minRate: number): void {
    if (time - this.#start >= 1e6) {
      const isFlood = (1e6 * this.#second.length) / (time - this.#start) >= minRate
      if (isFlood) this.duration += time - this.#start
      if (isFlood) for (const one of this.#second) this.frames.add(one)
      this.#second.length = 0
      this.#start = time
    }
    this.#second.push(frame)
  }

  get rate(): number {
    return Math.round((1e6 * this.frames.count) / this.duration)
  }
}

/** Requests a second. */
const MIN_POLL_RATE = 30
/** A response that comes sooner has not waited. */
const MIN_POLL_WAIT_MICROS = 20_000

export const busyPolling: FindingRule = ({ list }) => {
  const polls = new Map<Client, { readonly flood: Flood; maxWait: number }>()
  return {
    apis: [API.Fetch],
    response({ facts, asked, session: { party }, request, index, time }) {
      if (!asked || countDeclared(facts) > 0 || facts.errors.length > 0 || asked.replicaId >= 0) return
      if (list.withoutRecords.has(index) || list.isTruncated(index) || lacksMaxWait(list, request, asked.facts)) return
      // A response with only a marker, or with news of the high watermark, comes early too.
      if (
        time - list.time(request) >= MIN_POLL_WAIT_MICROS ||
        (asked.facts.maxWait * 1000 >= MIN_POLL_WAIT_MICROS && asked.minBytes > 0)
      )
        return
      if (!polls.has(party)) setBounded(polls, party, { flood: new Flood(), maxWait: 0 })
      polls.get(party)!.flood.add(request, time, MIN_POLL_RATE)
      polls.get(party)!.maxWait = asked.facts.maxWait
    },
    review: () =>
      [...polls].flatMap(([client, { flood, maxWait }]) =>
        flood.duration > 0 ? describePolling(list, client, flood, maxWait) : [],
      ),
  }
}

function describePolling(list: FrameList, client: Client, { rate, frames }: Flood, maxWait: number): RuleResult {
  const mayWait = maxWait * 1000 >= MIN_POLL_WAIT_MICROS
  const why = mayWait ? 'because MinBytes is 0, so that MaxWaitMs has no effect' : `with MaxWaitMs ${maxWait}`
  return {
    severity: 'warning',
    outcome: 'inefficient',
    alike: allClients('polled without waiting', applicationOf(client)),
    what: `${client.name} polls without waiting: it sends ${formatNumber(rate)} Fetch requests a second that get no records, ${why}.`,
    advice: adviseFor(
      client,
      mayWait
        ? 'Set {fetchMinBytes} to at least 1.'
        : 'Raise {fetchWait}: the broker still responds as soon as records arrive.',
    ),
    evidence: [
      step(
        'A Fetch without a wait',
        "The client's Fetch does not let the broker wait.",
        inFrame(frames.first!, 'body.MaxWaitMs', 'body.MinBytes'),
      ),
      step(
        'Empty responses',
        'Each request gets an empty response at once.',
        ...endsOf(frames.list()).map((frame) => inFrame(list.partner(frame))),
      ),
    ],
    frames: frames.list(),
    count: frames.count,
    path: mayWait ? 'body.MinBytes' : 'body.MaxWaitMs',
  }
}

/** A client that retries after the default backoff of 100 ms sends half as many. */
const MIN_STORM_RATE = 20
const MIN_STORM_MICROS = 2e6
const STORM_APIS = [API.Metadata, API.OffsetCommit, API.FindCoordinator]
/** A client looks up little on each connection, so a storm on this many comes from new clients. */
const MIN_NEW_CLIENTS = 10

function adviseOnStorm(list: FrameList, apiKey: number, frames: readonly number[]): string {
  if (apiKey === API.OffsetCommit) return 'Commit less often, if more may be read again after a crash.'
  const connections = new Set(frames.filter((frame) => frame >= list.first).map((frame) => list.connection(frame)))
  return connections.size >= MIN_NEW_CLIENTS ? 'They come on one new connection after another. Reuse the client.' : ''
}

export const requestStorm: FindingRule = ({ list }) => {
  const floods = new Map<Client, Map<number, Flood>>()
  return {
    apis: STORM_APIS,
    request({ session: { party }, apiKey, index, time }) {
      if (!floods.has(party)) setBounded(floods, party, new Map())
      const own = floods.get(party)!
      if (!own.has(apiKey)) own.set(apiKey, new Flood())
      own.get(apiKey)!.add(index, time, MIN_STORM_RATE)
    },
    review: () =>
      [...floods].flatMap(([client, own]) =>
        [...own]
          .filter(([, { duration }]) => duration >= MIN_STORM_MICROS && client.node === undefined)
          .map(([apiKey, flood]) => describeStorm(list, client, apiKey, flood)),
      ),
  }
}

function describeStorm(list: FrameList, client: Client, apiKey: number, { duration, frames, rate }: Flood): RuleResult {
  return {
    severity: rate >= 2 * MIN_STORM_RATE ? 'warning' : 'info',
    outcome: 'inefficient',
    alike: allClients(`sent ${apiName(apiKey)} at least ${MIN_STORM_RATE} times a second`, applicationOf(client)),
    what: `${client.name} sent ${formatNumber(frames.count)} ${apiName(apiKey)} requests in ${formatDuration(duration)}, ${formatNumber(rate)} a second.`,
    advice: adviseOnStorm(list, apiKey, frames.list()),
    evidence: [
      step(
        'The request repeats',
        `The client sends ${formatNumber(rate)} of these requests a second.`,
        ...endsOf(frames.list()).map((frame) => inFrame(frame)),
      ),
    ],
    frames: frames.list(),
    count: frames.count,
    path: 'header.apiKey',
  }
}
