/** Clients that waste the brokers' resources. */
import { API, apiName } from '../../catalog/api-keys.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { formatCount, formatDuration, formatNumber } from '../../bytes/quantities.ts'
import { countDeclared } from '../facts/frame-facts.ts'
import { fieldPath } from '../model/observed.ts'
import type { Client } from '../model/parties.ts'
import { Samples } from '../model/samples.ts'
import type { RuleResult } from './finding-log.ts'
import { groupBy, maxBy, type FindingRule, sumOf } from './rule.ts'
import { adviseFor, hasSetting, settingOf } from './settings.ts'

const MIN_SMALL_REQUESTS = 30
const MAX_RECORDS_PER_BATCH = 2
/** A quarter of the default batch.size. */
const MAX_SMALL_BYTES = 4096
/** Records that are further apart would not share a batch with any usual linger.ms. */
const MAX_LINGER_MICROS = 100_000
/** Requests a second. Fewer are a trivial load. */
const MIN_COSTLY_RATE = 50

export const smallBatches: FindingRule = ({ list, notes, report }) => {
  const clients = new Map<
    string,
    { requests: number; batches: number; records: number; quick: number; time: number; busy: number }
  >()
  let allRequests = 0
  return {
    apis: [API.Produce],
    request(frame) {
      const { time, facts, index } = frame
      const batches = notes.details.recordSets.length
      if (batches === 0 || !list.hasTimes || notes.retryCause) return
      const { client, party } = frame.session
      const sums = clients.get(client) ?? { requests: 0, batches: 0, records: 0, quick: 0, time: -Infinity, busy: 0 }
      if (sums.requests++ === 0) setBounded(clients, client, sums)
      const isSmall =
        countDeclared(facts) <= MAX_RECORDS_PER_BATCH * batches && list.size(index) < MAX_SMALL_BYTES * batches
      allRequests++
      sums.batches += batches
      sums.records += countDeclared(facts)
      if (isSmall && time - sums.time < MAX_LINGER_MICROS) {
        sums.quick++
        sums.busy += time - sums.time
      }
      sums.time = time
      if (!isSmall) return
      report(frame, '', () => ({
        path: 'body.TopicData[0].PartitionData[0].Records.batch[0].recordCount',
        judge() {
          const perBatch = Math.round((10 * sums.records) / sums.batches) / 10
          if (sums.quick < Math.max(MIN_SMALL_REQUESTS, sums.requests / 2) || perBatch > MAX_RECORDS_PER_BATCH)
            return undefined
          const isFast = (1e6 * sums.quick) / sums.busy >= MIN_COSTLY_RATE
          const share =
            sums.requests === allRequests ? '' : `, ${((100 * sums.requests) / allRequests).toFixed(0)}% of all`
          return {
            severity: isFast ? 'warning' : 'info',
            outcome: 'inefficient',
            what: `${client} sends ${formatCount(perBatch, 'record')} per batch, in ${formatCount(sums.requests, 'Produce request')}${share}.`,
            advice: hasSetting(party, 'linger')
              ? `To send fewer requests, raise ${settingOf(party, 'linger')}. A flush after each send would defeat that.`
              : 'To send fewer requests, pass several records to each send.',
          }
        },
      }))
    },
  }
}

const MIN_PRODUCERS = 5
const MANY_PRODUCERS = 10
const MAX_RECORDS_PER_PRODUCER = 20

/** The Java client numbers the producers of a process, and applications append UUIDs. */
const applicationOf = ({ name, host }: Client): string => `${host} ${name.replace(/[\da-f-]{32,36}$|\d{1,20}$/i, '')}`

export const producerChurn: FindingRule = ({ list, model }) => {
  /** By client: the responses that gave it a producer id, and the first Produce request of each connection. */
  const starts = new Map<Client, Record<'ids' | 'connections', Samples<number>>>()
  const producing = new WeakSet<object>()
  const startsOf = (client: Client) => {
    if (!starts.has(client)) setBounded(starts, client, { ids: new Samples(), connections: new Samples() })
    return starts.get(client)!
  }
  return {
    apis: [API.Produce, API.InitProducerId],
    request({ session, apiKey, index }) {
      if (apiKey !== API.Produce || producing.has(session) || model.retryCause) return
      producing.add(session)
      startsOf(session.party).connections.add(index)
    },
    response({ session, apiKey, facts, index }) {
      if (apiKey === API.InitProducerId && facts.errors.length === 0) startsOf(session.party).ids.add(index)
    },
    review: () =>
      groupBy(starts.keys(), applicationOf).flatMap((clients): RuleResult | [] => {
        const ids = sumOf(clients, (one) => starts.get(one)!.ids.count)
        const frames = clients.flatMap((one) => starts.get(one)![ids > 0 ? 'ids' : 'connections'].list())
        const sessions = frames.flatMap((frame) =>
          frame < list.first ? [] : model.parties.sessionOf(list.connection(frame)),
        )
        // One producer has a connection to each leader, and keeps it.
        const closedShare =
          sessions.filter(({ connection }) => connection.closed?.by === 'client').length / sessions.length
        const reconnects = closedShare * sumOf(clients, (one) => starts.get(one)!.connections.count)
        const isOneEach = reconnects <= new Set(sessions.map(({ listener }) => listener)).size
        const producers = ids > 0 ? ids : isOneEach ? 0 : reconnects
        const records = sumOf(clients, ({ produced }) => produced)
        const isMany = producers >= MANY_PRODUCERS
        if (!(producers >= MIN_PRODUCERS) || records > (isMany && ids > 0 ? MAX_RECORDS_PER_PRODUCER : 2) * producers)
          return []
        const times = frames.filter((frame) => frame >= list.first).map((frame) => list.time(frame))
        const length = times.reduce((a, b) => Math.max(a, b), 0) - times.reduce((a, b) => Math.min(a, b), Infinity)
        const connections = formatCount(
          sumOf(clients, (one) => one.connections),
          'connection',
        )
        return {
          severity: isMany && records > 0 ? 'warning' : 'info',
          outcome: 'inefficient',
          what: `${clients[0]!.name} likely creates a producer for each send: ${ids > 0 ? `${formatCount(ids, 'producer id')} and ` : ''}${connections} for ${formatCount(records, 'record')} in ${formatDuration(length)}.`,
          advice: `Reuse one producer.${ids > 0 ? ' The broker keeps each id in memory for producer.id.expiration.ms.' : ''}`,
          frames,
          count: Math.round(producers),
          path: ids > 0 ? 'body.ProducerId' : 'body.TopicData',
          explains: (other, { party }) =>
            ['small-batches', 'request-storm'].includes(other.code) &&
            applicationOf(party) === applicationOf(clients[0]!),
        }
      }),
  }
}

const MIN_HOT_RECORDS = 200

export const hotPartition: FindingRule = ({ list, model }) => ({
  review: () =>
    model.partitions.topics.flatMap(({ name, partitions }): RuleResult | [] => {
      const all = [...partitions.values()]
      const count = Math.max(all.length, model.topics.partitionCounts.get(name) ?? 0)
      const total = sumOf(all, ({ produced }) => produced)
      if (count < 2 || total < MIN_HOT_RECORDS) return []
      const hot = maxBy(all, ({ produced }) => produced)
      // Halfway between an even share and everything.
      if (hot.produced / total < (1 + 1 / count) / 2 || !hot.firstWrite) return []
      const start = list.time(hot.firstWrite.frame)
      const end = Math.max(hot.lastUsed, start)
      // Skew matters once the requests are a load, by the measure of `smallBatches`.
      const writes = sumOf(all, ({ writeCount }) => writeCount)
      const isCostly =
        end > start && total <= MAX_RECORDS_PER_BATCH * writes && (1e6 * writes) / (end - start) >= MIN_COSTLY_RATE
      return {
        severity: isCostly ? 'warning' : 'info',
        outcome: 'inefficient',
        subject: { kind: 'partition', name: hot.name },
        end,
        what: `Partition ${hot.index} of ${name} gets ${Math.round((100 * hot.produced) / total)}% of the produced records: ${formatNumber(hot.produced)} of ${formatNumber(total)}, with ${count} partitions.`,
        advice: 'If most records have the same key, one consumer does most of the work. Choose a key with more values.',
        frames: [hot.firstWrite.frame],
        path: fieldPath(list, hot.firstWrite),
      }
    }),
})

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
    response({ facts, asked, session: { party }, request, time }) {
      if (!asked || countDeclared(facts) > 0 || facts.errors.length > 0 || asked.replicaId >= 0) return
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
      [...polls].flatMap(([client, { flood, maxWait }]): RuleResult | [] => {
        const waits = maxWait * 1000 >= MIN_POLL_WAIT_MICROS
        if (flood.duration === 0) return []
        return {
          severity: 'warning',
          outcome: 'inefficient',
          what: `${client.name} polls without waiting: it sends ${formatNumber(flood.rate)} Fetch requests a second that get no records, ${waits ? 'because MinBytes is 0, so that MaxWaitMs has no effect' : `with MaxWaitMs ${maxWait}`}.`,
          advice: adviseFor(
            client,
            waits
              ? 'Set {fetchMinBytes} to at least 1.'
              : 'Raise {fetchWait}: the broker still responds as soon as records arrive.',
          ),
          frames: flood.frames.list(),
          count: flood.frames.count,
          path: waits ? 'body.MinBytes' : 'body.MaxWaitMs',
        }
      }),
  }
}

/** A client that retries after the default backoff of 100 ms sends half as many. */
const MIN_STORM_RATE = 20
const MIN_STORM_MICROS = 2e6
const STORM_ADVICE: Readonly<Record<number, string>> = {
  [API.Metadata]: 'Reuse the client and its metadata, and check {metadataAge} and {retryBackoff}.',
  [API.OffsetCommit]: 'Commit once for each batch of records or each few seconds, not for each record.',
  [API.FindCoordinator]: 'Reuse the client, which remembers its coordinator, and check {retryBackoff}.',
}

export const requestStorm: FindingRule = () => {
  const floods = new Map<Client, Map<number, Flood>>()
  return {
    apis: Object.keys(STORM_ADVICE).map(Number),
    request({ session: { party }, apiKey, index, time }) {
      if (!floods.has(party)) setBounded(floods, party, new Map())
      const own = floods.get(party)!
      if (!own.has(apiKey)) own.set(apiKey, new Flood())
      own.get(apiKey)!.add(index, time, MIN_STORM_RATE)
    },
    review: () =>
      [...floods].flatMap(([client, own]) =>
        [...own].flatMap(([apiKey, { duration, frames, rate }]): RuleResult | [] =>
          duration < MIN_STORM_MICROS || client.node !== undefined
            ? []
            : {
                severity: rate >= 2 * MIN_STORM_RATE ? 'warning' : 'info',
                outcome: 'inefficient',
                what: `${client.name} sent ${formatNumber(frames.count)} ${apiName(apiKey)} requests in ${formatDuration(duration)}, ${formatNumber(rate)} a second.`,
                advice: adviseFor(client, STORM_ADVICE[apiKey]!),
                frames: frames.list(),
                count: frames.count,
                path: 'header.apiKey',
              },
        ),
      ),
  }
}
