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
  const inSync = `${shortIsr.value.length > 1 ? 'brokers' : 'broker'} ${formatNames(shortIsr.value.map(String))}`
  const text = `Of the ${replicas.length} replicas of ${name}, the ISR had only ${inSync}, likely fewer than min.insync.replicas.`
  return step('The ISR is short', text, shortIsr)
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
  const stood = `${example.partition.name} stood at ${example.highWatermark} for ${formatDuration(lengthOf(example))}`
  const why =
    partitions.length > 1
      ? `the high watermark stood in ${formatPartitions(partitions)}. That of ${stood}`
      : `the high watermark of ${stood}`
  return `Consumers could not get ${formatCount(countRecords(all), 'record')} acknowledged to ${writers} with acks=1: ${why}.`
}

/** For a broker's outage that has caused them. */
export function claimStandstills(all: readonly SeenStandstill[]): Claim | undefined {
  if (all.length === 0) return undefined
  const { last, waiters, shortage } = chooseExample(all)
  const text = `${formatStandstills(all)}${shortage ? ` ${shortage.text}` : ''}`
  return step('The high watermark stands', text, last, waiters[0]!.shown, ...(shortage?.proofs ?? []))
}

const ADVICE =
  'The high watermark waits for each follower in the ISR. Since Kafka 3.7, it also stands while the ISR is below its minimum size. Find the replica that is down or behind, and bring it back: kafka-topics.sh --describe shows the ISR.'

function describeStandstills({ list }: ClusterModel, all: readonly SeenStandstill[]): RuleResult {
  const example = chooseExample(all)
  const { partition, highWatermark, first, last, shortage } = example
  const waiter = example.waiters[0]!
  const waiters = [example, ...all].flatMap((one) => one.waiters)
  const waited = `${formatSeveral(
    waiters.map(({ reader }) => reader.client.name),
    'consumer',
  )} waited`
  const isOver = ({ partition: { highWatermark: now }, highWatermark: then }: SeenStandstill): boolean =>
    (now.value ?? -1) > then
  const omission =
    waiter.shown.frame === waiter.last
      ? ''
      : ' In a fetch session, a response omits the partitions in which nothing has changed.'
  return {
    severity: 'warning',
    outcome: all.every(isOver) ? 'delayed' : 'open',
    subject: { kind: 'partition', name: partition.name },
    targets: all.map((one) => one.partition),
    ...spanOfAll(all),
    alike: {},
    what: `${formatStandstills(all)} ${waited} there, while the log grew to offset ${last.end}. ${shortage?.text ?? 'The capture does not show why.'}`,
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
        waiter.shown,
      ),
      shortage,
      step(
        'The high watermark stands',
        `After ${formatDuration(lengthOf(example))}, the log ends at ${last.end}, and the consumer still gets nothing.${omission}`,
        omission ? inFrame(waiter.last, 'body.Responses') : waiter.shown,
        last,
      ),
    ],
    frames: unique([
      ...waiters.map(({ shown }) => shown.frame),
      ...waiters.map((one) => one.last),
      ...all.flatMap((one) => [...one.writers.values()]),
    ]),
    count: all.length,
    path: fieldPath(list, waiter.shown),
  }
}
