/** Producers that waste the brokers' resources. */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { API } from '../../../catalog/api-keys.ts'
import { setBounded } from '../../../conversation/bounded-collections.ts'
import { formatCount, formatDuration, formatNumber } from '../../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import { countDeclared } from '../../facts/frame-facts.ts'
import { PartitionRow } from '../../facts/partition-rows.ts'
import { fieldPath, type FieldRef } from '../../model/observed.ts'
import type { Client, Session } from '../../model/parties.ts'
import { Samples } from '../../model/samples.ts'
import type { FindingVerdict, RuleResult } from '../finding.ts'
import { allClients, applicationOf, type FindingRule, isStormAfter, LONG_DELAY_MICROS, overlaps } from '../rule.ts'
import { hasSetting, settingOf } from './settings.ts'
import { type Claim, inFrame, openingOf, step } from '../evidence.ts'
import type { FrameList } from '../../../conversation/frame-list.ts'
import { hashOf } from '../../../conversation/names.ts'
import { forEachKey } from '../../../records/walk-records.ts'
import type { ClusterModel } from '../../model/model.ts'
import { logEndOf, type Partition, type Topic } from '../../model/partitions.ts'
import type { Sight } from '../../model/sight.ts'
import { MAX_KEY_BYTES, nameKey } from './keys.ts'

const MIN_SMALL_REQUESTS = 30
const MAX_RECORDS_PER_BATCH = 2
/** A quarter of the default batch.size. */
const MAX_SMALL_BYTES = 4096
/** Records that are further apart would not share a batch with any usual linger.ms. */
const MAX_LINGER_MICROS = 100_000
/** Requests a second. Fewer are a trivial load. */
const MIN_COSTLY_RATE = 50

/** A longer time between two requests is a pause, and does not lower the rate. */
const MAX_ACTIVE_GAP_MICROS = 1e6

/** The Produce requests of one client. */
interface Sending {
  requests: number
  batches: number
  records: number
  /** Small requests that closely followed another to the same broker. */
  quick: number
  /** The time of the latest, and the time in which it was sending. */
  time: Micros
  active: Micros
}

const recordsPerBatch = ({ records, batches }: Sending): number => Math.round((10 * records) / batches) / 10

const couldBatch = (sums: Sending): boolean =>
  sums.quick >= Math.max(MIN_SMALL_REQUESTS, sums.requests / 2) && recordsPerBatch(sums) <= MAX_RECORDS_PER_BATCH

const RECORD_COUNT = 'body.TopicData[0].PartitionData[0].Records.batch[0].recordCount'

export const smallBatches: FindingRule = ({ list, notes, report }) => {
  const clients = new Map<string, Sending>()
  /** By connection: the time of its latest Produce request. Requests to different leaders cannot share a batch. */
  const latest: number[] = []
  let allRequests = 0
  return {
    apis: [API.Produce],
    request(frame) {
      const { time, facts, index, session } = frame
      const batches = notes.details.recordSets.length
      if (batches === 0 || !list.hasTimes || notes.retryCause) return
      const sums = clients.get(session.client) ?? { requests: 0, batches: 0, records: 0, quick: 0, time, active: 0 }
      if (sums.requests++ === 0) setBounded(clients, session.client, sums)
      const isSmall =
        countDeclared(facts) <= MAX_RECORDS_PER_BATCH * batches && list.size(index) < MAX_SMALL_BYTES * batches
      allRequests++
      sums.batches += batches
      sums.records += countDeclared(facts)
      if (isSmall && time - (latest[session.connection.index] ?? -Infinity) < MAX_LINGER_MICROS) sums.quick++
      sums.active += Math.min(MAX_ACTIVE_GAP_MICROS, time - sums.time)
      sums.time = latest[session.connection.index] = time
      if (!isSmall) return
      report(frame, '', () => ({
        path: RECORD_COUNT,
        judge(frames, sight) {
          const isSeen = sight.keptAllOf(session.party, time, sums.time, [API.Produce])
          return isSeen && couldBatch(sums) ? describeSmallBatches(session, sums, allRequests, frames) : undefined
        },
      }))
    },
  }
}

function describeSmallBatches(
  { client, party }: Session,
  sums: Sending,
  allRequests: number,
  frames: readonly number[],
): FindingVerdict {
  const share = sums.requests === allRequests ? '' : `, ${((100 * sums.requests) / allRequests).toFixed(0)}% of all`
  const what = `${client} sends ${formatCount(recordsPerBatch(sums), 'record')} per batch, in ${formatCount(sums.requests, 'Produce request')}${share}.`
  return {
    severity: (1e6 * sums.requests) / sums.active >= MIN_COSTLY_RATE ? 'warning' : 'info',
    outcome: 'inefficient',
    what,
    alike: allClients('sent small batches', applicationOf(party)),
    advice: hasSetting(party, 'linger')
      ? `To send fewer requests, raise ${settingOf(party, 'linger')}. That does not help if the application flushes or waits after each send.`
      : 'To send fewer requests, pass several records to each send.',
    evidence: [
      step(
        'The batches are small',
        what,
        ...frames.slice(0, 3).map((frame) => inFrame(frame, 'body.TopicData[0].PartitionData[0].Records')),
      ),
    ],
  }
}

const MIN_PRODUCERS = 5
const MANY_PRODUCERS = 10
const MAX_RECORDS_PER_PRODUCER = 20

/** The Java client numbers the producers of a process, and applications append UUIDs. */
const processOf = (client: Client): string => `${client.host} ${applicationOf(client)}`

/** The responses that gave a client a producer id, and the first Produce request of each of its connections. */
type Starts = Record<'ids' | 'connections', Samples<number>>

interface Churn {
  readonly clients: readonly Client[]
  readonly frames: readonly FrameIndex[]
  readonly ids: number
  readonly producers: number
  readonly records: number
}

export const producerChurn: FindingRule = ({ list, model }) => {
  const starts = new Map<Client, Starts>()
  const producing = new WeakSet<object>()
  const startsOf = (client: Client): Starts => {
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
    review: (sight) =>
      // A log that omits the records cannot say how many each producer sent.
      groupBy(list.withoutRecords.size > 0 ? [] : starts.keys(), processOf).flatMap((clients) => {
        const churn = judgeChurn(model, clients, clients.map(startsOf))
        return churn && sawRecords(list, sight, churn) ? describeChurn(model, churn) : []
      }),
  }
}

function sawRecords(list: FrameList, sight: Sight, { clients, frames }: Churn): boolean {
  const [from, to] = [maxBy(frames, (frame) => -frame), maxBy(frames, Number)].map((frame) => list.time(frame))
  return clients.every((client) => sight.keptAllOf(client, from!, to!, [API.Produce]))
}

/** Connections that one client opens to a broker one after another, although the earlier ones are still open. */
function findLeaked(list: FrameList, sessions: readonly Session[]): Session[] {
  const opened = sessions.filter(({ connection, first }) => !connection.closed && connection.time !== list.time(first))
  // A pool opens its connections together.
  const isGradual = (all: Session[]): boolean => all.at(-1)!.firstResponse - all[0]!.firstResponse >= LONG_DELAY_MICROS
  return groupBy(opened, ({ client, broker }) => `${client} ${broker}`)
    .filter((all) => all.length >= MANY_PRODUCERS && isGradual(all))
    .flat()
}

function judgeChurn(
  { list, parties }: ClusterModel,
  clients: readonly Client[],
  starts: readonly Starts[],
): Churn | undefined {
  const ids = sumOf(starts, (one) => one.ids.count)
  const frames = starts.flatMap((one) => one[ids > 0 ? 'ids' : 'connections'].list())
  const sessions = frames.flatMap((frame) => (frame < list.first ? [] : parties.sessionOf(list.connection(frame))))
  // One producer has a connection to each leader, and keeps it.
  const closed = sessions.filter(({ connection }) => connection.closed?.by === 'client')
  const abandoned = unique([...closed, ...findLeaked(list, sessions)])
  const reconnects = (abandoned.length / sessions.length) * sumOf(starts, (one) => one.connections.count)
  const isOneEach = reconnects <= new Set(sessions.map(({ listener }) => listener)).size
  const producers = ids || (isOneEach ? 0 : reconnects)
  const records = sumOf(clients, ({ produced }) => produced)
  const maxEach = ids >= MANY_PRODUCERS ? MAX_RECORDS_PER_PRODUCER : 2
  return producers >= MIN_PRODUCERS && records <= maxEach * producers
    ? { clients, frames, ids, producers, records }
    : undefined
}

function describeChurn(
  { list, parties }: ClusterModel,
  { clients, frames, ids, producers, records }: Churn,
): RuleResult {
  const times = frames.filter((frame) => frame >= list.first).map((frame) => list.time(frame))
  const length = times.reduce((a, b) => Math.max(a, b), 0) - times.reduce((a, b) => Math.min(a, b), Infinity)
  const connections = formatCount(
    sumOf(clients, (one) => one.connections),
    'connection',
  )
  const path = ids > 0 ? 'body.ProducerId' : 'body.TopicData'
  const habit =
    ids > 0
      ? 'The client asks for one new producer id after another.'
      : 'The client sends its records on one new connection after another.'
  const proofs = frames
    .filter((frame) => frame >= list.first)
    .slice(0, 3)
    .flatMap((frame) => [ids === 0 && openingOf(parties.sessionOf(list.connection(frame))), inFrame(frame, path)])
  return {
    severity: producers >= MANY_PRODUCERS && records > 0 ? 'warning' : 'info',
    outcome: 'inefficient',
    alike: allClients('likely created a producer for each send', applicationOf(clients[0]!)),
    what: `${clients[0]!.name} likely creates a producer for each send: ${ids > 0 ? `${formatCount(ids, 'producer id')} and ` : ''}${connections} for ${formatCount(records, 'record')} in ${formatDuration(length)}.`,
    advice: `Reuse one producer.${ids > 0 ? ' The broker keeps each id in memory for producer.id.expiration.ms.' : ''}`,
    evidence: [step('The producer keeps starting over', habit, ...proofs)],
    frames,
    count: Math.round(producers),
    path,
    explains: (other, self) =>
      (other.code === 'small-batches' || isStormAfter(other, self.start)) &&
      processOf(other.session.party) === processOf(clients[0]!) &&
      overlaps(other, self),
  }
}

const MIN_HOT_RECORDS = 200

/** The keys of a partition's first records. Boyer and Moore's vote finds one that most of them have. */
interface KeySample {
  batches: number
  keyed: number
  candidate: number
  /** The start of its bytes. */
  key?: Uint8Array
  votes: number
  /** The first and the latest of the sampled batches that begin with the candidate. */
  examples: FieldRef[]
}

const MAX_SAMPLED_BATCHES = 200
const MAX_SAMPLED_KEYS = 1000

interface Skew {
  readonly hot: Partition
  /** The records and partitions that it is compared with. */
  readonly total: number
  readonly count: number
  readonly isCostly: boolean
}

export const hotPartition: FindingRule = ({ model }) => {
  const samples = new WeakMap<Partition, KeySample>()
  return {
    batch({ apiKey, index, facts }, { set, records }) {
      if (apiKey !== API.Produce) return
      const partition = model.partitions.of(set)
      const sample = samples.get(partition) ?? { batches: 0, keyed: 0, candidate: 0, votes: 0, examples: [] }
      if (sample.batches === MAX_SAMPLED_BATCHES || sample.keyed >= MAX_SAMPLED_KEYS) return
      if (sample.batches++ === 0) samples.set(partition, sample)
      forEachKey(records, (start, end, record) => {
        const hash = hashOf(records, start, end)
        if (sample.votes === 0 && (hash !== sample.candidate || !sample.key))
          Object.assign(sample, {
            candidate: hash,
            key: records.slice(start, Math.min(end, start + MAX_KEY_BYTES)),
            examples: [],
          })
        if (record === 0 && hash === sample.candidate && set instanceof PartitionRow && !facts.isMalformed)
          sample.examples = [...sample.examples.slice(0, 1), { frame: index, field: 'Records', place: set.place }]
        sample.votes += hash === sample.candidate ? 1 : -1
        sample.keyed++
      })
    },
    review: (sight) =>
      model.partitions.topics.flatMap((topic) => {
        const skew = judgeSkew(model, sight, topic)
        return skew ? describeSkew(model, skew, samples.get(skew.hot)) : []
      }),
  }
}

function judgeSkew({ list, parties }: ClusterModel, sight: Sight, { partitions }: Topic): Skew | undefined {
  const all = [...partitions.values()]
  const total = sumOf(all, ({ produced }) => produced)
  if (total < MIN_HOT_RECORDS) return undefined
  const hot = maxBy(all, ({ produced }) => produced)
  if (!hot.firstWrite || hot.firstWrite.frame < list.first) return undefined
  const { party } = parties.sessionOf(list.connection(hot.firstWrite.frame))
  if (!sight.keptAllOfPresent(list.time(hot.firstWrite.frame), hot.lastUsed, [API.Produce])) return undefined
  // What a partition with a leader outside the capture gets is unknown.
  const count = all.filter(({ produced, leader }) => produced > 0 || sight.seesBroker(party, leader.value ?? -1)).length
  // Halfway between an even share and everything.
  if (count < 2 || hot.produced / total < (1 + 1 / count) / 2) return undefined
  const length = hot.lastUsed - list.time(hot.firstWrite.frame)
  // Skew matters once the requests are a load, by the measure of `smallBatches`.
  const writes = sumOf(all, ({ writeCount }) => writeCount)
  const isCostly = length > 0 && total <= MAX_RECORDS_PER_BATCH * writes && (1e6 * writes) / length >= MIN_COSTLY_RATE
  return { hot, total, count, isCostly }
}

/** The other side of the comparison. */
function claimOthers({ hot, total, count }: Skew): Claim | undefined {
  const next = maxBy([...hot.topic.partitions.values()], (one) => (one === hot ? -1 : one.produced))
  if (!next.firstWrite) return undefined
  const own = `${next.name} gets ${formatCount(next.produced, 'record')}.`
  const all = `The other ${count - 1} partitions get ${formatCount(total - hot.produced, 'record')} together.`
  const text = count > 2 ? `${all} The busiest of them, ${next.name}, gets ${formatNumber(next.produced)}.` : own
  return step('The others get few', text, logEndOf(next) ?? next.firstWrite)
}

function describeSkew({ list }: ClusterModel, skew: Skew, keys: KeySample | undefined): RuleResult {
  const { hot, total, count, isCostly } = skew
  const source = hot.firstWrite!
  const share = `Partition ${hot.index} of ${hot.topic.name} gets ${Math.round((100 * hot.produced) / total)}% of the produced records: ${formatNumber(hot.produced)} of ${formatNumber(total)}, with ${count} partitions.`
  const hasOneKey = keys !== undefined && keys.votes > keys.keyed / 4
  const name = hasOneKey ? nameKey(keys.key!, hot.topic.name) : undefined
  const key = name === undefined ? 'the same key' : `the key ${name}`
  const noKeys =
    keys?.keyed === 0
      ? ' The records have no keys, so the producer chose the partition. Many producers stay on one partition until a batch is full.'
      : ''
  return {
    severity: isCostly ? 'warning' : 'info',
    outcome: 'inefficient',
    subject: { kind: 'partition', name: hot.name },
    end: Math.max(hot.lastUsed, list.time(source.frame)),
    what: share + noKeys,
    advice: hasOneKey
      ? `Most of these records have ${key}, so one consumer does most of the work. If they need no common order, choose a key with more values.`
      : '',
    evidence: [
      step('One partition gets most records', share, logEndOf(hot) ?? source),
      claimOthers(skew),
      hasOneKey && step('The records share a key', `Most records of ${hot.name} have ${key}.`, ...keys.examples),
    ],
    frames: [source.frame],
    path: fieldPath(list, source),
  }
}
