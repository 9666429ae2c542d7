/** Consumers that fall behind, read records again, skip them, or wait behind a transaction. */
import { ERROR } from '../../catalog/api-keys.ts'
import { formatCount, formatDuration, formatNames, formatNumber } from '../../bytes/quantities.ts'
import { fieldPath } from '../model/observed.ts'
import type { Partition } from '../model/partitions.ts'
import type { LagSample, LagTrend, Reader, Rewind } from '../model/readers.ts'
import type { Finding, RuleResult } from './finding-log.ts'
import {
  formatTimes,
  groupBy,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  maxBy,
  type FindingRule,
  sumOf,
} from './rule.ts'
import { adviseFor, hasSetting } from './settings.ts'

/** One finding covers the partitions of a topic. */
const byClientAndTopic = <Item extends { readonly reader: Reader }>(items: readonly Item[]): Item[][] =>
  groupBy(items, ({ reader }) => reader.client).flatMap((own) => groupBy(own, ({ reader }) => reader.partition.topic))

const andMore = (count: number): string =>
  count > 1 ? ` The same holds for ${formatCount(count - 1, 'more partition')}.` : ''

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
  const rate = (last.arrived - first.arrived) / (last.time - first.time)
  return rises(a, b) && rises(b, c) && last.lag - first.lag >= Math.max(MIN_LAG_RECORDS, rate * MIN_LAG_MICROS)
}

/** The growth can have begun late, so the last half and the last quarter are tried too. */
function findGrowth(trend: LagTrend): readonly LagSample[] | undefined {
  const samples = trend.list()
  return [1, 2, 4].map((part) => samples.slice(-Math.ceil(samples.length / part))).find(isGrowing)
}

export const consumerLag: FindingRule = ({ list, model: { reads } }) => ({
  review() {
    // A client can fetch far ahead of its application. Then only its commits show the lag.
    const growing = [reads.fetchLags, reads.commitLags].flatMap((lags) =>
      [...lags].flatMap((trend) => {
        const samples = findGrowth(trend)
        return samples ? { reader: trend.reader, trend, samples, isFetched: lags === reads.fetchLags } : []
      }),
    )
    return byClientAndTopic(growing).map(([one]): RuleResult => {
      const { reader, trend, samples, isFetched } = one!
      const [first, last] = [samples[0]!, samples.at(-1)!]
      // A consumer that fetches all there is, but ever more rarely, has no lag right after a response.
      const remaining = last.lag - last.delivered
      const [from, to] = [first.lag, remaining > first.lag ? remaining : last.lag].map((lag) => lag + trend.base)
      const { client, partition } = reader
      const length = last.time - first.time
      const arrived = last.arrived - first.arrived
      const rateOf = (records: number): number => Math.max(0, Math.round((1e6 * records) / length))
      const rates = `It ${isFetched ? 'reads' : 'commits'} ${formatCount(rateOf(arrived - last.lag + first.lag), 'record')} a second while ${formatNumber(rateOf(arrived))} arrive.`
      return {
        severity: 'warning',
        outcome: 'delayed',
        client: client.name,
        start: first.time,
        end: last.time,
        what: `${client.name} falls behind on ${partition.topic.name}: its lag grew from ${formatNumber(from!)} to ${formatNumber(to!)} in ${formatDuration(length)}. ${rates}`,
        advice:
          trend.partitions > 1
            ? 'Process records faster, or add consumers to share the partitions.'
            : 'Process records faster, or spread them over more partitions and consumers.',
        frames: samples.map(({ source }) => source.frame),
        count: 1,
        path: fieldPath(list, first.source),
      }
    })
  },
})

/** A rebalance or a pause makes a healthy consumer fetch the same offset a few times. */
const MIN_REWINDS = 4
const MIN_RESTARTS = 2

function judgeRewind(reader: Reader, rewind: Rewind): 'reset' | 'uncommitted' | 'stuck' | 'passed' | undefined {
  const { committed, lastCommit } = reader.progress
  if (rewind.isReset) return 'reset'
  if (rewind.restarts > 0 && committed.value === -1 && lastCommit === -Infinity) return 'uncommitted'
  const hasPassed = (committed.value ?? -1) > rewind.offset
  // Clients that back off between attempts need longer for as many. No rebalance explains these.
  const isOwnChoice = committed.value === rewind.offset && reader.lastLookup < rewind.source.frame
  if (isOwnChoice && rewind.frames.count >= MIN_RESTARTS && rewind.end - rewind.start >= LONG_RECOVERY_MICROS)
    return 'stuck'
  if (rewind.frames.count < MIN_REWINDS && (hasPassed || rewind.restarts < MIN_RESTARTS)) return undefined
  return hasPassed ? 'passed' : 'stuck'
}

export const readAgain: FindingRule = ({ list, model }) => ({
  review() {
    const repeating = [...model.reads].flatMap((reader) => {
      const kind = reader.rewind && judgeRewind(reader, reader.rewind)
      return kind ? { reader, rewind: reader.rewind!, kind } : []
    })
    // Members that replace each other share a rewind.
    const latest = groupBy(repeating, ({ rewind }) => rewind).map((all) => maxBy(all, ({ reader }) => reader.lastFetch))
    return byClientAndTopic(latest).map((all): RuleResult => {
      const { reader, rewind, kind } = maxBy(all, (one) => one.rewind.frames.count)
      const { client, partition, progress } = reader
      const { start, end, offset, delivered, frames, restarts } = rewind
      const location = `offset ${offset} of ${partition.name}`
      const repeats = `${formatTimes(frames.count + 1)} in ${formatDuration(end - start)}`
      const hasCrashed = model.groups.all
        .get(progress.group ?? '')
        ?.members.some(
          ({ session, departure }) =>
            session?.party === client &&
            session.connection.closed?.by === 'client' &&
            (departure?.how ?? 'dropped') === 'dropped',
        )
      const skipIt = 'Handle the failure, or move the record to a dead-letter topic.'
      const [what, advice] = {
        reset: [
          `${client.name} reads ${partition.name} again from offset ${offset}: offset ${delivered} was out of range.`,
          'The log was likely truncated, or the topic created again. Check {offsetReset}.',
        ],
        uncommitted: [
          `${client.name} read the same records again ${restarts > 1 ? `${formatTimes(restarts)} ` : ''}after a restart, from ${location}: group ${progress.group ?? ''} has no committed offset, and it never commits one.`,
          hasCrashed
            ? 'It ends without leaving the group, so it likely crashes on one of them before its first commit.'
            : hasSetting(client, 'autoCommit')
              ? 'Commit after processing, or turn on {autoCommit}.'
              : 'Commit after processing.',
        ],
        stuck: [
          `${client.name} is stuck at ${location}, which it fetched ${repeats}${restarts > 0 ? ', also after restarts' : ''}. It likely fails on that record${restarts === 0 && reader.lastLookup > rewind.source.frame ? ', or needs too long for it' : ''}.`,
          skipIt,
        ],
        passed: [`${client.name} fetched ${location} ${repeats} before it got past it.`, skipIt],
      }[kind] as [string, string]
      const isBrief = (kind === 'passed' || kind === 'stuck') && restarts === 0 && end - start < LONG_DELAY_MICROS
      return {
        severity: isBrief ? 'info' : 'warning',
        outcome: kind === 'stuck' ? 'open' : kind === 'passed' ? (isBrief ? 'recovered' : 'delayed') : 'duplicated',
        client: client.name,
        subject: { kind: 'partition', name: partition.name },
        start,
        end,
        what: what + andMore(all.length),
        advice: adviseFor(client, advice),
        frames: frames.list(),
        count: frames.count,
        path: fieldPath(list, rewind.source),
        explains: (other) =>
          other.client === client.name &&
          (other.code === 'consumer-lag' ||
            (kind === 'reset' ? isOutOfRange(other) : kind !== 'passed' && other.code === 'rebalance-loop')),
      }
    })
  },
})

const isOutOfRange = ({ error }: Finding): boolean => error === ERROR.OFFSET_OUT_OF_RANGE

export const offsetsSkipped: FindingRule = ({ list, model }) => ({
  review() {
    const skips = [...model.reads].flatMap((reader) =>
      (reader.skips ?? []).map((skip) => {
        // sarama compares its offset with ListOffsets, and so never gets OFFSET_OUT_OF_RANGE.
        const isSeek = skip.reason === 'start' && skip.from >= (reader.partition.logStartOffset.value ?? 0)
        return { ...skip, reader, reason: isSeek ? 'seek' : skip.reason }
      }),
    )
    return byClientAndTopic(skips)
      .flatMap((all) => groupBy(all, ({ reason }) => reason))
      .map((all): RuleResult => {
        const { reader, from, to, reason, source } = all[0]!
        const { client, partition } = reader
        const total = sumOf(all, (one) => one.to - one.from)
        const deleted =
          "Records were deleted before it read them. Raise the topic's retention.ms, and check {offsetReset}."
        const [why, advice] = {
          'out-of-range': [
            'after OFFSET_OUT_OF_RANGE',
            from < (partition.logStartOffset.value ?? Infinity)
              ? deleted
              : "Check {offsetReset} and the topic's retention.ms.",
          ],
          start: ['because its committed offset is before the start of the log', deleted],
          'no-commit': [
            'because it started again without a committed offset',
            'Commit after processing, and check {offsetReset}.',
          ],
          seek: ['likely by a seek', ''],
        }[reason] as [string, string]
        return {
          severity: reason === 'seek' ? 'info' : 'error',
          outcome: 'lost',
          subject: { kind: 'partition', name: partition.name },
          what: `${client.name} skipped ${formatCount(to - from, 'offset')} of ${partition.name}, from ${from} to ${to}, ${why}.${all.length > 1 ? ` In all it skipped ${formatNumber(total)} of ${partition.topic.name}.` : ''}`,
          advice: adviseFor(client, advice),
          frames: all.map((one) => one.source.frame),
          path: fieldPath(list, source),
          explains: (other) => reason === 'out-of-range' && other.client === client.name && isOutOfRange(other),
        }
      })
  },
})

/** Every transaction holds records back for a moment, and some take a few seconds. */
const LONG_TRANSACTION_MICROS = 8e6
const NOTABLE_TRANSACTION_MICROS = 1e6

export const openTransaction: FindingRule = ({ list, model }) => {
  const ofConsumers = (): RuleResult[] => {
    const waiting = [...model.reads].flatMap((reader) => {
      const { heldBack } = reader
      const length = heldBack ? heldBack.end - heldBack.start : 0
      return heldBack && length >= (heldBack.isOver ? LONG_TRANSACTION_MICROS : NOTABLE_TRANSACTION_MICROS)
        ? { reader, heldBack, length }
        : []
    })
    return byClientAndTopic(waiting).map((all): RuleResult => {
      const { reader, heldBack, length } = maxBy(all, (one) => one.length)
      const { client, partition } = reader
      const { start, end, isOver, frames, stableOffset } = heldBack
      const offsets = sumOf(all, (one) => one.heldBack.offsets)
      const open = isOver ? undefined : model.transactions.openOn((one) => one === partition)
      const owner = open && open.began <= heldBack.start + NOTABLE_TRANSACTION_MICROS + length ? open : undefined
      // Then only its timeout can end it.
      const isOrphan =
        owner?.session !== undefined && (owner.session.connection.closed?.time ?? Infinity) < end - LONG_DELAY_MICROS
      const whose = owner
        ? ` It is transaction ${owner.id} of ${owner.session?.client ?? 'a producer'}${isOrphan ? ', whose connection has closed' : ''}.`
        : ''
      const where =
        all.length > 1
          ? formatNames(all.map((one) => `${one.reader.partition.name} (${formatNumber(one.heldBack.offsets)})`))
          : `${partition.name} at offset ${stableOffset}`
      return {
        severity: length >= LONG_TRANSACTION_MICROS || isOrphan ? 'warning' : 'info',
        outcome: isOver ? 'delayed' : 'open',
        subject: { kind: 'partition', name: partition.name },
        start,
        end,
        what: `${client.name} waited ${formatDuration(length)} behind an open transaction on ${where}; ${isOver ? formatCount(offsets, 'offset was', 'offsets were') : formatCount(offsets, 'offset is', 'offsets are')} held back.${whose}`,
        advice: adviseFor(
          owner?.session?.party ?? UNKNOWN_CLIENT,
          'Under read_committed it gets nothing until the producer commits or aborts. To limit the wait, lower {transactionTimeout} of the producer.',
        ),
        frames: frames.list(),
        count: frames.count,
        path: fieldPath(list, heldBack.source),
        explains: (other) => other.code === 'consumer-lag' && other.client === client.name,
      }
    })
  }
  return { review: () => [...ofConsumers(), ...[...model.partitions].flatMap(openInFiles)] }
}

const UNKNOWN_CLIENT = { id: '', software: undefined, groupProtocol: undefined }

function openInFiles({ name, openTransactions, fileTimestamp, scannedOffset }: Partition): RuleResult | [] {
  const open = fileTimestamp < 0 ? [] : [...(openTransactions?.values() ?? [])]
  if (open.length === 0) return []
  const { producerId, firstOffset, timestamp } = open[0]!
  const length = (fileTimestamp - timestamp) * 1000
  const others = open.length > 1 ? ` So ${formatCount(open.length - 1, 'other is', 'others are')}.` : ''
  return {
    severity: length >= LONG_TRANSACTION_MICROS ? 'warning' : 'info',
    outcome: 'open',
    client: '',
    subject: { kind: 'partition', name },
    what: `A transaction of producer ${producerId} is open at the end of these files: it began at offset ${firstOffset} of ${name}${length >= NOTABLE_TRANSACTION_MICROS ? `, ${formatDuration(length)} before the last batch` : ''}, and holds back ${formatCount(scannedOffset - firstOffset, 'offset')}.${others}`,
    advice: 'Its marker can be in a later segment. If there is none, try kafka-transactions.sh find-hanging.',
    frames: open.map(({ frame }) => frame),
    path: 'batch[0].producerId',
  }
}
