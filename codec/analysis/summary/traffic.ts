/** Sums exchanges by client, API, topic, broker and time. */
import { API, apiName } from '../../catalog/api-keys.ts'
import type { CaveatCounts } from '../../conversation/coverage.ts'
import { clientIdOf } from '../filter/filter-terms.ts'
import { type FrameFacts, isTlsAlert, NO_FACTS } from '../facts/frame-facts.ts'
import { type Exchange, firstFrameOf, hasFailed, latencyOf, waitOf } from '../outcome.ts'
import type { Listener, Session } from '../model/parties.ts'
import type { Inspection } from './inspection.ts'
import type { RecordLoad } from './record-loads.ts'
import { describeClients } from '../findings/rules/quiet.ts'

const MAX_EXACT_VALUES = 2048
/** Each bucket is 1 % wider than the one before. The last begins at seven hours. */
const BUCKETS_PER_E = 100
const BUCKETS = 2400

const bucketOf = (micros: number): number => Math.min(BUCKETS - 1, Math.round(Math.log(micros + 1) * BUCKETS_PER_E))

/** Percentiles in bounded memory: exact for few values, and within half a per cent for many. */
export class Latencies {
  #count = 0
  readonly #values: number[] = []
  #buckets: Uint32Array | undefined

  get count(): number {
    return this.#count
  }

  add(micros: number): void {
    this.#count++
    if (this.#buckets) this.#buckets[bucketOf(micros)]!++
    else if (this.#values.push(micros) > MAX_EXACT_VALUES) {
      this.#buckets = new Uint32Array(BUCKETS)
      for (const value of this.#values.splice(0)) this.#buckets[bucketOf(value)]!++
    }
  }

  /** By the nearest-rank method, in milliseconds; null without values. */
  percentile(percent: number): number | null {
    if (this.#count === 0) return null
    let rank = Math.ceil((this.#count * percent) / 100)
    const micros = this.#buckets
      ? Math.exp(this.#buckets.findIndex((count) => (rank -= count) <= 0) / BUCKETS_PER_E) - 1
      : Float64Array.from(this.#values).sort()[rank - 1]!
    return Math.round(micros) / 1000
  }
}

/** docs/json-output.md describes these. Programs depend on the names. */
export interface TrafficFigures {
  readonly requests: number
  readonly bytes: number
  readonly requestBytes: number
  readonly responseBytes: number
  /** Null if none was counted, but a malformed response can hide one. */
  readonly errors: number | null
  readonly p50Ms: number | null
  readonly p99Ms: number | null
  readonly longPolls: number
  readonly longPollMs: number
  readonly queuedMs: number
  /** The records that were seen, produced and fetched. Those in log files count as fetched. */
  readonly records: number
  /** Null where a log omits records. */
  readonly produced: number | null
  readonly fetched: number | null
  readonly batches: number
  readonly recordsPerBatch: number | null
  readonly compressionRatio: number | null
}

interface Subjects {
  readonly clients: {
    readonly id: string
    readonly software: string | null
    readonly version: string | null
    /** A few sentences on what it does, over the whole input. */
    readonly activity: readonly string[]
  }
  readonly apis: { readonly apiKey: number; readonly name: string }
  readonly topics: {
    readonly name: string
    /** Only if the row adds up topics of this name in several clusters: their ids. */
    readonly clusters?: readonly string[]
  }
  readonly brokers: { readonly id: number | null; readonly addresses: string[] }
}

export type TrafficTables = { readonly [Table in keyof Subjects]: readonly (Subjects[Table] & TrafficFigures)[] }

/** One exchange. Times are in microseconds. */
interface Measured {
  readonly isRequest: boolean
  readonly isProduce: boolean
  readonly omitsRecords: boolean
  readonly requestBytes: number
  readonly responseBytes: number
  readonly isFailed: boolean
  readonly hasMalformedResponse: boolean
  /** At most one of these two is defined. Neither includes the time queued. */
  readonly latency: number | undefined
  readonly longPoll: number | undefined
  readonly queued: number
  readonly loads: readonly RecordLoad[]
}

const NO_LOADS: readonly RecordLoad[] = []

const ratio = (a: number, b: number): number | null => (b === 0 ? null : Math.round((100 * a) / b) / 100)

/** With more long polls than this, the other requests are too few to speak for a row. */
const MAX_LONG_POLL_SHARE = 0.9

class Sums {
  #requests = 0
  #requestBytes = 0
  #responseBytes = 0
  #errors = 0
  #hasMalformedResponse = false
  #longPolls = 0
  #longPollTime = 0
  #queued = 0
  #produced = 0
  #omitsProduced = false
  #omitsFetched = false
  readonly #load = { batches: 0, records: 0, bytes: 0, uncompressedBytes: 0 }
  readonly #latencies = new Latencies()

  /** A topic gets only its `share` of the bytes, and its own error and records. */
  add(measured: Measured, share = 1, isFailed = measured.isFailed, loads = measured.loads): void {
    if (measured.isRequest) this.#requests++
    if (isFailed) this.#errors++
    this.#hasMalformedResponse ||= measured.hasMalformedResponse
    this.#requestBytes += measured.requestBytes * share
    this.#responseBytes += measured.responseBytes * share
    this.#queued += measured.queued
    if (measured.latency !== undefined) this.#latencies.add(measured.latency)
    if (measured.longPoll !== undefined) this.#longPolls++
    this.#longPollTime += measured.longPoll ?? 0
    if (measured.omitsRecords && measured.isProduce) this.#omitsProduced = true
    else if (measured.omitsRecords) this.#omitsFetched = true
    for (const { batches, records, bytes, uncompressedBytes } of loads) {
      this.#load.batches += batches
      this.#load.records += records
      if (measured.isProduce) this.#produced += records
      this.#load.bytes += bytes
      this.#load.uncompressedBytes += uncompressedBytes
    }
  }

  /** Latencies leave out long polls, but not those that overran. Null where their median would misrepresent the row. */
  #median(): number | null {
    const median = this.#latencies.percentile(50)
    const longPollShare = this.#longPolls / (this.#longPolls + this.#latencies.count)
    if (median === null || longPollShare > MAX_LONG_POLL_SHARE) return null
    // Long polls are the majority, and on average quicker than that median.
    const areMostFaster = longPollShare > 0.5 && this.#longPollTime / this.#longPolls < median * 1000
    return areMostFaster ? null : median
  }

  figures(): TrafficFigures {
    const [requestBytes, responseBytes] = [Math.round(this.#requestBytes), Math.round(this.#responseBytes)]
    const { batches, records, bytes, uncompressedBytes } = this.#load
    return {
      requests: this.#requests,
      bytes: requestBytes + responseBytes,
      requestBytes,
      responseBytes,
      errors: this.#errors === 0 && this.#hasMalformedResponse ? null : this.#errors,
      p50Ms: this.#median(),
      p99Ms: this.#latencies.percentile(99),
      longPolls: this.#longPolls,
      longPollMs: Math.round(this.#longPollTime) / 1000,
      queuedMs: Math.round(this.#queued) / 1000,
      records,
      produced: this.#omitsProduced ? null : this.#produced,
      fetched: this.#omitsFetched ? null : records - this.#produced,
      batches,
      recordsPerBatch: ratio(records, batches),
      compressionRatio: ratio(uncompressedBytes, bytes),
    }
  }
}

class Table<Subject> {
  readonly #rows = new Map<string | number, { readonly subject: Subject; readonly sums: Sums }>()

  row(key: string | number, describe: () => Subject): { readonly subject: Subject; readonly sums: Sums } {
    let row = this.#rows.get(key)
    if (!row) this.#rows.set(key, (row = { subject: describe(), sums: new Sums() }))
    return row
  }

  /** The busiest first. */
  report(): (Subject & TrafficFigures)[] {
    return [...this.#rows.values()]
      .map(({ subject, sums }) => ({ ...subject, ...sums.figures() }))
      .sort((a, b) => b.requests - a.requests)
  }
}

/** Equal intervals, in microseconds. */
export interface TimeScale {
  readonly start: number
  readonly step: number
  readonly count: number
}

export const intervalAt = ({ start, step, count }: TimeScale, time: number): number =>
  Math.max(0, Math.min(count - 1, Math.floor((time - start) / step)))

/** A broker's lane on the timeline: its requests and errors in each interval. */
export interface BrokerLane {
  /** The broker's name, in the same form as in findings. */
  readonly name: string
  readonly requests: number[]
  readonly errors: number[]
}

export class Traffic {
  readonly #clients = new Table<Omit<Subjects['clients'], 'activity'>>()
  readonly #apis = new Table<Subjects['apis']>()
  readonly #topics = new Table<{ readonly name: string; readonly clusters: Set<string> }>()
  readonly #brokers = new Table<Subjects['brokers']>()
  readonly #intervals: Sums[]
  readonly #byConnection: ReturnType<Table<Omit<Subjects['clients'], 'activity'>>['row']>[] = []
  readonly #byListener = new Map<Listener, { readonly sums: Sums; readonly lane: BrokerLane }>()
  readonly #lanes = new Map<string, BrokerLane>()
  #malformedFrames = 0

  constructor(
    private readonly inspection: Inspection,
    private readonly scale?: TimeScale,
  ) {
    this.#intervals = Array.from({ length: scale?.count ?? 0 }, () => new Sums())
  }

  /** Adds the exchange that begins with this frame. */
  add(first: number): void {
    const { list, model } = this.inspection
    // A tool's output says nothing about traffic.
    if (list.kind(first) === 'printed-record') return
    const exchange = this.inspection.exchangeAt(first)
    const measured = this.#measure(exchange)
    const facts = exchange.facts()
    for (const { isMalformed } of facts) if (isMalformed) this.#malformedFrames++
    const cluster = model.clusters.find(list.connections[list.connection(first)])
    this.#addTopics(measured, cluster, facts[0] ?? NO_FACTS, facts.at(-1) ?? NO_FACTS)
    if (this.scale) this.#intervals[intervalAt(this.scale, list.time(first))]!.add(measured)
    if (list.kind(first) !== 'message' && list.kind(first) !== 'sasl-token') return
    const session = model.parties.sessionOf(list.connection(first))
    const apiKey = list.apiKey(first)
    this.#clientSums(session, clientIdOf(exchange)).add(measured)
    this.#apis.row(apiKey, () => ({ apiKey, name: apiKey < 0 ? 'Unknown' : apiName(apiKey) })).sums.add(measured)
    if (session.listener.address === '') return
    const { sums, lane } = this.#brokerAt(session.listener)
    sums.add(measured)
    if (!this.scale) return
    const interval = intervalAt(this.scale, list.time(first))
    lane.requests[interval]!++
    if (measured.isFailed) lane.errors[interval]!++
  }

  tables(): TrafficTables {
    const { model } = this.inspection
    const activities = describeClients(model)
    return {
      clients: this.#clients.report().map((row) => ({ ...row, activity: activities.get(row.id) ?? [] })),
      apis: this.#apis.report(),
      topics: this.#topics
        .report()
        .map(({ clusters, ...row }) =>
          clusters.size > 1 ? { ...row, clusters: [...clusters].map((key) => model.clusters.idOf(key)!).sort() } : row,
        ),
      brokers: this.#brokers.report(),
    }
  }

  /** What the tables leave out. */
  caveats(): CaveatCounts {
    return { 'uncounted-frame': this.#malformedFrames }
  }

  timeline(): TrafficFigures[] {
    return this.#intervals.map((sums) => sums.figures())
  }

  lanes(): BrokerLane[] {
    return [...this.#lanes.values()].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  }

  #measure(exchange: Exchange): Measured {
    const { list, request, response } = exchange
    const facts = exchange.facts()
    const hasResponse = response >= 0 && !isTlsAlert(list, response)
    const queued = this.inspection.queued.get(request) ?? 0
    const latency = list.hasTimes && hasResponse ? latencyOf(exchange) : undefined
    const time = latency === undefined ? undefined : Math.max(0, latency - queued)
    const isLongPoll = waitOf(exchange) === 'waits'
    const carrier = (facts[0]?.records ?? 0) > 0 ? firstFrameOf(exchange) : (facts[1]?.records ?? 0) > 0 ? response : -1
    return {
      isRequest: request >= 0 && list.kind(request) === 'message',
      isProduce: request >= 0 && list.apiKey(request) === API.Produce,
      omitsRecords: list.withoutRecords.has(request) || list.withoutRecords.has(response),
      requestBytes: request < 0 ? 0 : list.size(request),
      responseBytes: hasResponse ? list.size(response) : 0,
      isFailed: hasFailed(exchange),
      hasMalformedResponse: hasResponse && this.inspection.factsOf(response)?.isMalformed === true,
      latency: isLongPoll ? undefined : time,
      longPoll: isLongPoll ? time : undefined,
      queued,
      loads: carrier < 0 ? NO_LOADS : this.inspection.loads.of(carrier),
    }
  }

  /** Each topic gets the bytes of its records, and an equal part of the rest. */
  #addTopics(measured: Measured, cluster: string | undefined, request: FrameFacts, response: FrameFacts): void {
    const { topicName, topicOf } = this.inspection.notes
    const sumsOf = (name: string): Sums => {
      const { subject, sums } = this.#topics.row(name, () => ({ name, clusters: new Set() }))
      if (cluster !== undefined) subject.clusters.add(cluster)
      return sums
    }
    const first = request.topics[0] ?? response.topics[0]
    if (first === undefined) return
    if (request.topics.length <= 1 && response.topics.every((name) => name === first)) {
      sumsOf(topicName(first)).add(measured)
      return
    }
    const loads = new Map<string, RecordLoad[]>()
    for (const { topics } of [request, response]) for (const name of topics) loads.set(topicName(name), [])
    for (const load of measured.loads) loads.get(topicName(topicOf(load.topic)))?.push(load)
    const failed = response.failedTopics && new Set(response.failedTopics.map(topicName))
    const shareOf = (some: readonly RecordLoad[]): number =>
      some.reduce((sum, { bytes }) => sum + bytes, 0) / (measured.requestBytes + measured.responseBytes)
    const rest = (1 - shareOf(measured.loads)) / loads.size
    for (const [name, own] of loads)
      sumsOf(name).add(measured, shareOf(own) + rest, measured.isFailed && (failed?.has(name) ?? true), own)
  }

  #clientSums({ connection, software }: Session, id: string): Sums {
    const known = this.#byConnection[connection.index]
    if (known?.subject.id === id) return known.sums
    const { name = null, version = null } = software ?? this.inspection.model.parties.software.get(id) ?? {}
    const row = this.#clients.row([id, name, version].join('\n'), () => ({ id, software: name, version }))
    this.#byConnection[connection.index] = row
    return row.sums
  }

  #brokerAt(listener: Listener): { readonly sums: Sums; readonly lane: BrokerLane } {
    const known = this.#byListener.get(listener)
    if (known) return known
    const { brokers } = this.inspection.model
    const { id, key } = brokers.brokerAt(listener)
    const { subject, sums } = this.#brokers.row(key, () => ({ id, addresses: [] }))
    subject.addresses.push(listener.address)
    subject.addresses.sort()
    const zeros = (): number[] => this.#intervals.map(() => 0)
    const lane = this.#lanes.get(key) ?? { name: brokers.nameOf(listener), requests: zeros(), errors: zeros() }
    this.#lanes.set(key, lane)
    this.#byListener.set(listener, { sums, lane })
    return { sums, lane }
  }
}
