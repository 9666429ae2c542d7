/** A consumer's position follows the log. These fall behind, or wait behind a transaction. */
import { maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { formatCount, formatDuration, formatNames, formatNumber } from '../../../bytes/quantities.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import { type Partition } from '../../model/partitions.ts'
import type { HeldBack, LagSample, LagTrend, Reader } from '../../model/readers.ts'
import type { Transaction } from '../../model/transactions.ts'
import { closeOf, inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import {
  allClients,
  byClientAndTopic,
  describeEach,
  type FindingRule,
  formatTime,
  groupOf,
  isOnSameRead,
  lengthOf,
  LONG_DELAY_MICROS,
} from '../rule.ts'
import { adviseFor } from './settings.ts'
import { API } from '../../../catalog/api-keys.ts'
import type { Sight } from '../../model/sight.ts'
import { formatSeveral } from '../joined-finding.ts'
import { hasLossBetween } from '../../../conversation/lost-offsets.ts'

// The lag must grow for at least this long.
const MIN_LAG_SPAN_MICROS = 4e6
/** The lag must grow by this share of what arrives, in each half of the time. */
const MIN_LAG_SHARE = 0.1
/** In all, it must grow by as many records as arrive in this time, and by at least `MIN_LAG_RECORDS`. */
const MIN_LAG_MICROS = 1.5e6
const MIN_LAG_RECORDS = 30

/** Responses of several brokers to one burst come closer together. */
const MIN_LAG_STEP_MICROS = 0.5e6

/** Bursts make the lag jump, so its floor has to rise from each third of the samples to the next. */
function isGrowing(samples: readonly LagSample[]): boolean {
  const [first, last] = [samples[0]!, samples.at(-1)!]
  if (samples.length < 3 || last.time - first.time < MIN_LAG_SPAN_MICROS) return false
  const [a, b, c] = [0, 1, 2].map((third) =>
    maxBy(
      samples.slice(Math.floor((third * samples.length) / 3), Math.floor(((third + 1) * samples.length) / 3)),
      ({ lag }) => -lag,
    ),
  ) as [LagSample, LagSample, LagSample]
  const rises = (from: LagSample, to: LagSample): boolean =>
    to.time - from.time >= MIN_LAG_STEP_MICROS &&
    to.lag - from.lag > MIN_LAG_SHARE * Math.max(0, to.arrived - from.arrived)
  // A lag that grows by more than has arrived is that of a consumer which has gone back.
  if (last.lag - first.lag > last.arrived - first.arrived) return false
  const rate = (last.arrived - first.arrived) / (last.time - first.time)
  return rises(a, b) && rises(b, c) && last.lag - first.lag >= Math.max(MIN_LAG_RECORDS, rate * MIN_LAG_MICROS)
}

/** The growth can have begun late, so the last half and the last quarter are tried too. */
function findGrowth(trend: LagTrend): readonly LagSample[] | undefined {
  const samples = trend.list()
  return [1, 2, 4].map((part) => samples.slice(-Math.ceil(samples.length / part))).find(isGrowing)
}

interface Growth {
  readonly reader: Reader
  readonly trend: LagTrend
  readonly samples: readonly LagSample[]
  /** A client can fetch far ahead of its application. Then only its commits show the lag. */
  readonly by: 'reads' | 'commits'
}

const SAMPLED_API = { reads: API.Fetch, commits: API.OffsetCommit } as const

export const consumerLag: FindingRule = ({ model }) => ({
  review(sight) {
    const findIn = (trends: Iterable<LagTrend>, by: Growth['by']): Growth[] =>
      [...trends].flatMap((trend) => {
        const samples = findGrowth(trend)
        return samples ? { reader: trend.reader, trend, samples, by } : []
      })
    const growing = [...findIn(model.reads.fetchLags, 'reads'), ...findIn(model.reads.commitLags, 'commits')]
    // It can have caught up in exchanges that are missing.
    const isSeen = ({ reader, samples, by }: Growth): boolean =>
      sight.keptAllOf(reader.client, samples[0]!.time, samples.at(-1)!.time, [API.Fetch, SAMPLED_API[by]])
    const isLatest = ({ reader, samples, by }: Growth): boolean =>
      sight.keptAllOf(reader.client, samples.at(-1)!.time + MIN_LAG_MICROS, Infinity, [SAMPLED_API[by]])
    const firsts = byClientAndTopic(growing.filter(isSeen)).map((own) => own.slice(0, 1))
    return describeEach(firsts, (all) => describeGrowth(model, all, all.some(isLatest)))
  },
})

/**
 * Where the time goes after responses that leave records behind. One that does not move at all is not slow. A consumer that
 * is late to fetch again can be processing or paused, which its requests do not tell apart.
 */
function findBottleneck({ reader: { client, partition }, by }: Growth, done: number): 'fetches' | 'client' | undefined {
  if (done <= 0 || by !== 'reads') return undefined
  const own = [...partition.topic.partitions.values()].flatMap(({ readers }) => readers?.get(client) ?? [])
  const excess = sumOf(own, ({ fetching }) => fetching.waitedBehind - fetching.awayBehind)
  if (excess === 0) return undefined
  return excess > 0 ? 'fetches' : 'client'
}

const BOTTLENECKS = {
  client: 'Most of the time passes in the consumer, between a response and its next Fetch.',
  fetches:
    'The consumer spends most of its time waiting for responses that leave records behind. Raise {fetchPartitionBytes} and {fetchMaxBytes}, and check the network.',
}

/** Without `isLatest`, the file lacks how the lag went on. */
function describeGrowth({ list }: ClusterModel, all: readonly Growth[], isLatest: boolean): RuleResult {
  const growth = maxBy(all, ({ samples }) => samples.at(-1)!.lag - samples[0]!.lag)
  const { reader, trend, samples, by } = growth
  const { client, partition } = reader
  const [first, last] = [samples[0]!, samples.at(-1)!]
  // A consumer that fetches all there is, but ever more rarely, has no lag right after a response.
  const remaining = last.lag - last.delivered
  const [from, to] = [first.lag, remaining > first.lag ? remaining : last.lag].map((lag) =>
    formatNumber(lag + trend.base),
  )
  const length = last.time - first.time
  const arrived = last.arrived - first.arrived
  const done = arrived - last.lag + first.lag
  const rateOf = (records: number): number => Math.max(0, Math.round((1e6 * records) / length))
  const bottleneck = findBottleneck(growth, done)
  const { name } = partition.topic
  const topics = unique(all.map((one) => one.reader.partition.topic.name))
  const where = topics.length > 1 ? `${formatSeveral(topics, 'topic')}. On ${name},` : `${name}:`
  const counted = first.delivered > 0 ? ', counted from where it fetches' : ''
  return {
    severity: isLatest ? 'warning' : 'info',
    outcome: 'delayed',
    client: client.name,
    start: first.time,
    end: last.time,
    what: `${client.name} falls behind on ${where} its lag grew from ${from!} to ${to!} in ${formatDuration(length)}. ${topics.length > 1 ? 'There it' : 'It'} ${by} ${formatCount(rateOf(done), 'record')} a second while ${formatNumber(rateOf(arrived))} arrive.`,
    advice: bottleneck ? adviseFor(client, BOTTLENECKS[bottleneck]) : '',
    evidence: [
      step(
        'The lag at first',
        `At ${formatTime(first.time)}, the consumer's lag on ${name} is ${from!}${counted}.`,
        first.source,
      ),
      step(
        'The lag has grown',
        `At ${formatTime(last.time)}, ${formatCount(arrived, 'record')} later, the lag is ${to!}.`,
        last.source,
      ),
    ],
    frames: samples.map(({ source }) => source.frame),
    count: 1,
    path: fieldPath(list, first.source),
    targets: topics,
    alike: allClients('fell behind', groupOf(reader)),
  }
}

/** Every transaction holds records back for a moment, and some take a few seconds. */
const LONG_TRANSACTION_MICROS = 8e6
const NOTABLE_TRANSACTION_MICROS = 1e6

interface Hold {
  readonly reader: Reader
  readonly heldBack: HeldBack
}

export const openTransaction: FindingRule = ({ model }) => ({
  review(sight) {
    const holds = [...model.reads].flatMap((reader) => {
      const { heldBack, client } = reader
      if (!heldBack || lengthOf(heldBack) < (heldBack.isOver ? LONG_TRANSACTION_MICROS : NOTABLE_TRANSACTION_MICROS))
        return []
      // Within a fetch session, only one response says that the wait is over.
      const since = model.list.time(heldBack.frames.last!)
      return since === heldBack.end || sight.sawAllOf(client, since, heldBack.end, [API.Fetch])
        ? { reader, heldBack }
        : []
    })
    const inFiles = [...model.partitions, ...model.reads.unnamed.listLast()].filter((one) => isOpenInFiles(sight, one))
    return [
      ...describeEach(
        holds.map((one) => [one]),
        (all) => describeHold(model, all),
      ),
      ...describeEach(
        inFiles.map((one) => [one]),
        describeOpenInFiles,
      ),
    ]
  },
})

/** The transaction that holds a consumer back, and whether only its timeout can end it. */
function findHolder({ transactions }: ClusterModel, { reader, heldBack }: Hold): [Transaction, boolean] | undefined {
  const open = heldBack.isOver ? undefined : transactions.openAt(reader.partition, heldBack.stableOffset)
  if (!open) return undefined
  return [open, (open.session?.connection.closed?.time ?? Infinity) < heldBack.end - LONG_DELAY_MICROS]
}

const UNKNOWN_CLIENT = { id: '', software: undefined, groupProtocol: undefined }

function describeHold(model: ClusterModel, all: readonly Hold[]): RuleResult {
  const longest = maxBy(all, ({ heldBack }) => lengthOf(heldBack))
  const { client, partition } = longest.reader
  const { start, end, isOver, frames, stableOffset, source } = longest.heldBack
  const longestFirst = unique([longest, ...all])
  // The write behind the longest wait can be older than the capture.
  const proven = longestFirst.find((one) => findHolder(model, one)) ?? longest
  const [owner, isOrphan = false] = findHolder(model, proven) ?? []
  const producer = owner?.session
  const who = `${producer?.client ?? 'a producer'}${isOrphan ? ', whose connection has closed' : ''}`
  const ownsAll = all.every((one) => findHolder(model, one)?.[0] === owner)
  const whose =
    owner && `${ownsAll ? 'It' : `On ${proven.reader.partition.name}, it`} is transaction ${owner.id} of ${who}.`
  const where =
    all.length > 1
      ? formatNames(
          longestFirst.map((one) => `${one.reader.partition.name} (${formatCount(one.heldBack.offsets, 'offset')})`),
        )
      : `${partition.name} at offset ${stableOffset}`
  const bound = all.some(({ heldBack }) => formatDuration(lengthOf(heldBack)) !== formatDuration(end - start))
    ? 'up to '
    : ''
  const offsets = sumOf(all, (one) => one.heldBack.offsets)
  const held = `${isOver ? formatCount(offsets, 'offset was', 'offsets were') : formatCount(offsets, 'offset is', 'offsets are')} held back`
  return {
    severity: end - start >= LONG_TRANSACTION_MICROS || isOrphan ? 'warning' : 'info',
    outcome: isOver ? 'delayed' : 'open',
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    // A wait whose producer is known is the most useful example.
    alike: {
      ...allClients('waited behind an open transaction', owner),
      // Waits behind one transaction overlap.
      maxGap: 0,
      hasOneCause: true,
      ...(owner && { weight: Infinity }),
    },
    what: `${client.name} waited ${bound}${formatDuration(end - start)} behind an open transaction on ${where}; ${held}.${whose ? ` ${whose}` : ''}`,
    advice: adviseFor(
      producer?.party ?? UNKNOWN_CLIENT,
      'With read_committed, the consumer gets nothing until the producer commits or aborts. Lowering {transactionTimeout} of the producer limits the wait, but aborts every transaction that takes longer.',
    ),
    evidence: [
      step(
        'The last stable offset is behind',
        `The last stable offset of ${partition.name} is ${stableOffset}, below its high watermark.`,
        source,
        {
          ...source,
          field: 'HighWatermark',
        },
      ),
      step(
        'The consumer is held back',
        `${formatDuration(end - start)} later that offset has not moved, and ${held}.`,
        inFrame(frames.last!),
        inFrame(longest.reader.fetching.run.last, 'body.IsolationLevel'),
      ),
      owner &&
        step(
          'A transaction begins',
          `Transaction ${owner.id} is opened by ${who}.`,
          inFrame(owner.openedBy ?? -1),
          isOrphan && closeOf(producer!),
        ),
    ],
    frames: frames.list(),
    count: frames.count,
    path: fieldPath(model.list, source),
    targets: all.map(({ reader }) => reader.partition),
    explains: (other, self) => other.code === 'consumer-lag' && isOnSameRead(other, self),
  }
}

/** Its marker can be among the batches that were left out or unreadable, whatever their timestamps. */
const isOpenInFiles = (
  sight: Sight,
  { openTransactions, fileTimestamp, lostOffsets, scannedOffset }: Partition,
): boolean =>
  fileTimestamp >= 0 &&
  (openTransactions?.size ?? 0) > 0 &&
  sight.keptAll(-Infinity, Infinity) &&
  !hasLossBetween(lostOffsets, scannedOffset - 1)

const listOpen = ({ openTransactions }: Partition) => [...openTransactions!.values()]

const openFor = (log: Partition): number => (log.fileTimestamp - listOpen(log)[0]!.timestamp) * 1000

function describeOpenInFiles(logs: readonly Partition[]): RuleResult {
  const longest = maxBy(logs, openFor)
  const { name, scannedOffset } = longest
  const open = listOpen(longest)
  const { producerId, producerEpoch, firstOffset } = open[0]!
  const length = openFor(longest)
  const further = logs.filter((one) => one !== longest).map((one) => one.name)
  const elsewhere =
    further.length > 0
      ? ` Producer ${producerId} also has an open transaction in ${formatSeveral(further, 'other log')}.`
      : ''
  const others =
    open.length > 1
      ? ` ${formatCount(open.length - 1, 'more transaction is', 'more transactions are')} open there.`
      : ''
  return {
    severity: length >= LONG_TRANSACTION_MICROS ? 'warning' : 'info',
    outcome: 'open',
    client: '',
    subject: { kind: 'partition', name },
    what: `A transaction of producer ${producerId} is open at the end of these files: it began at offset ${firstOffset} of ${name}${length >= NOTABLE_TRANSACTION_MICROS ? `, ${formatDuration(length)} before the last batch` : ''}, and holds back ${formatCount(scannedOffset - firstOffset, 'offset')}.${others}${elsewhere}`,
    // A transaction has one epoch.
    alike: { kind: `producer ${producerId}`, origin: producerEpoch, maxGap: Infinity },
    advice:
      "The transaction's end marker can be in a later segment. If there is none, try kafka-transactions.sh find-hanging.",
    evidence: [
      step(
        'A transaction has no marker',
        `The transaction begins at offset ${firstOffset}, and no marker follows.`,
        inFrame(open[0]!.frame, 'batch[0].producerId'),
      ),
    ],
    frames: open.map(({ frame }) => frame),
    path: 'batch[0].producerId',
  }
}
