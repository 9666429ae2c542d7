/** Acknowledged records that no consumer can get, because the high watermark stands. */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { formatCount, formatDuration, formatNames } from '../../../bytes/quantities.ts'
import { API } from '../../../catalog/api-keys.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import type { Reader } from '../../model/readers.ts'
import type { Sight } from '../../model/sight.ts'
import { MIN_STANDSTILL_MICROS, type Standstill, type Waiter } from '../../model/standstills.ts'
import { type Span, spanOfAll } from '../episodes.ts'
import { type Claim, inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { formatSeveral } from '../joined-finding.ts'
import { describeEach, type FindingRule, formatPartitions, lengthOf } from '../rule.ts'
import { listRefusals } from './refusals.ts'

/** The part of a standstill that the capture can vouch for. */
export interface SeenStandstill extends Span, Omit<Standstill, 'waiters'> {
  /** The one that waited last comes first. */
  readonly waiters: readonly (Waiter & { readonly reader: Reader })[]
  /** Set if the capture shows that the ISR lacked a replica. */
  readonly shortage: Claim | undefined
}

export function listStandstills(model: ClusterModel, sight: Sight): SeenStandstill[] {
  const refusals = model.standstills.all.length > 0 ? listRefusals(model).short : []
  return model.standstills.all.flatMap((standstill) => {
    const { first, partition } = standstill
    const waiters = [...standstill.waiters]
      .map(([reader, waiter]) => ({ ...waiter, reader }))
      // Within a fetch session, only one response says that the high watermark has moved.
      .filter(
        (one) => one.shown.frame === one.last || sight.sawAllOf(one.reader.client, one.shownAt, one.end, [API.Fetch]),
      )
      .sort((a, b) => b.end - a.end)
    const span = { start: first.time, end: waiters[0]?.end ?? -Infinity }
    if (lengthOf(span) < MIN_STANDSTILL_MICROS) return []
    const refusal = refusals.find(
      (one) => one.partition === partition && one.time >= span.start && one.time <= span.end,
    )
    const text = `${partition.name} refused writes with acks=all: fewer replicas were in sync than min.insync.replicas.`
    const shortage = refusal ? step('Too few replicas are in sync', text, refusal) : claimShortIsr(standstill)
    return { ...standstill, ...span, waiters, shortage }
  })
}

/** The minimum is in no frame of a producer or consumer. */
function claimShortIsr({ partition: { name, replicas = [] }, shortIsr }: Standstill): Claim | undefined {
  if (!shortIsr) return undefined
  const missing = replicas.filter((node) => !shortIsr.value.includes(node)).map(String)
  const lacked = `${missing.length > 1 ? 'brokers' : 'broker'} ${formatNames(missing)}`
  const text = `The ISR of ${name} lacked ${lacked}. That left ${shortIsr.value.length} of ${replicas.length} replicas in sync, likely fewer than min.insync.replicas.`
  return step(
    'The ISR is short',
    text,
    shortIsr,
    shortIsr.field === 'IsrNodes' && { ...shortIsr, field: 'ReplicaNodes' },
  )
}

export const highWatermarkStalled: FindingRule = ({ model }) => ({
  review: (sight) =>
    describeEach(
      listStandstills(model, sight).map((one) => [one]),
      (all) => describeStandstills(model, all),
    ),
})

/** Records that the next standstill of their partition holds back again count once. */
function countRecords(all: readonly SeenStandstill[]): number {
  const countOnce = (own: readonly SeenStandstill[]): number => {
    const offsets = maxBy(own, ({ last }) => last.end).last.end - maxBy(own, (one) => -one.highWatermark).highWatermark
    return Math.min(
      offsets,
      sumOf(own, ({ records }) => records),
    )
  }
  return sumOf(
    groupBy(all, ({ partition }) => partition),
    countOnce,
  )
}

/** The longest of those that show their cause. */
function chooseExample(all: readonly SeenStandstill[]): SeenStandstill {
  const explained = all.filter(({ shortage }) => shortage)
  return maxBy(explained.length > 0 ? explained : all, lengthOf)
}

/** What the producers were told, and what became of it. */
function formatStandstills(all: readonly SeenStandstill[]): string {
  const example = chooseExample(all)
  const writers = formatSeveral(
    all.flatMap((one) => [...one.writers.keys()].map(({ name }) => name)),
    'client',
  )
  const partitions = unique(all.map(({ partition }) => partition))
  partitions.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  const stayed = `${example.partition.name} stayed at ${example.highWatermark} for ${formatDuration(lengthOf(example))}`
  const why =
    partitions.length > 1
      ? `the high watermark did not advance in ${formatPartitions(partitions)}. That of ${stayed}`
      : `the high watermark of ${stayed}`
  return `Consumers could not get ${formatCount(countRecords(all), 'acknowledged record')} that ${writers} wrote with acks=1: ${why}.`
}

/** For a broker's outage that has caused them. */
export function claimStandstills(all: readonly SeenStandstill[]): Claim | undefined {
  if (all.length === 0) return undefined
  const { start, last, waiters, shortage } = chooseExample(all)
  const text = `${formatStandstills(all)}${shortage ? ` ${shortage.text}` : ''}`
  // A response from before the outage would put this step ahead of its cause.
  const waiter = waiters[0]!
  const waiting = waiter.shownAt >= start ? waiter.shown : inFrame(waiter.last, 'body.Responses')
  return step('The high watermark stalls', text, last, waiting, ...(shortage?.proofs ?? []))
}

const ADVICE =
  'The high watermark waits for all in-sync replicas (the ISR). Since Kafka 3.7, it also waits while they are fewer than the topic requires. Find the replica that is down or behind, and bring it back: kafka-topics.sh --describe shows the ISR.'

function describeStandstills({ list }: ClusterModel, all: readonly SeenStandstill[]): RuleResult {
  const example = chooseExample(all)
  const { partition, highWatermark, first, last, shortage } = example
  const waiter = example.waiters[0]!
  const waiters = [example, ...all].flatMap((one) => one.waiters)
  const consumers = formatSeveral(
    waiters.map(({ reader }) => reader.client.name),
    'consumer',
  )
  const isOver = ({ partition: { highWatermark: now }, highWatermark: then }: SeenStandstill): boolean =>
    (now.value ?? -1) > then
  const omission =
    waiter.shown.frame === waiter.last
      ? ''
      : ' In a fetch session, a response omits the partitions in which nothing has changed.'
  const hasEnded = all.every(isOver)
  const waited = `The log grew to offset ${last.end} while ${consumers} waited${hasEnded ? ', until the high watermark advanced' : ''}.`
  return {
    severity: 'warning',
    outcome: hasEnded ? 'delayed' : 'open',
    subject: { kind: 'partition', name: partition.name },
    targets: all.map((one) => one.partition),
    ...spanOfAll(all),
    alike: {},
    what: `${formatStandstills(all)} ${waited} ${shortage?.text ?? 'The capture does not show why it stalled.'}`,
    advice: ADVICE,
    evidence: [
      step(
        'The leader acknowledges records',
        `With acks=1, the leader of ${partition.name} responds before any follower has the records.`,
        inFrame(first.request, 'body.Acks'),
        first,
      ),
      step(
        'A consumer waits at the high watermark',
        `${waiter.reader.client.name} has reached the high watermark, ${highWatermark}. Consumers get no record from there on.`,
        waiter.firstShown,
      ),
      shortage,
      step(
        'The high watermark stalls',
        `After ${formatDuration(lengthOf(example))}, the log ends at ${last.end}, but ${waiter.reader.client.name} gets none of the new records.${omission}`,
        omission ? inFrame(waiter.last, 'body.Responses') : waiter.shown,
        last,
      ),
    ],
    frames: unique([
      ...waiters.map(({ shown }) => shown.frame),
      ...waiters.map((one) => one.last),
      ...all.flatMap((one) => [...one.writers.values()]),
    ]),
    count: maxBy(
      groupBy(all, (one) => one.partition),
      ({ length }) => length,
    ).length,
    path: fieldPath(list, waiter.shown),
  }
}
