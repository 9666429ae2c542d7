/** Consumers that jump over records. */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { formatCount } from '../../../bytes/quantities.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import type { Partition } from '../../model/partitions.ts'
import type { OffsetSkip, Reader } from '../../model/readers.ts'
import type { Sight } from '../../model/sight.ts'
import { inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import { isOutOfRange } from './offsets.ts'
import { byClientAndTopic, describeEach, type FindingRule, formatPartitions, groupOf, isOnSameRead } from '../rule.ts'
import { adviseFor, adviseToReadFromStart } from './settings.ts'
import { API } from '../../../catalog/api-keys.ts'
import { showsPosition } from '../../api-traits.ts'
import { formatSeveral } from '../joined-finding.ts'

interface Skip extends Omit<OffsetSkip, 'reason'> {
  readonly reason: OffsetSkip['reason'] | 'new-partition' | 'new-group'
  readonly reader: Reader
}

export const offsetsSkipped: FindingRule = ({ model }) => ({
  review(sight) {
    const skips = [...model.reads].flatMap((reader) => [
      ...judgeSkips(model, sight, reader),
      ...judgeNewPartition(model, sight, reader),
    ])
    return describeEach(groupBy(skips, kindOf).flatMap(byClientAndTopic), (all) => describeSkips(model, all))
  },
})

/** Deleted records are missing for every group. The other reasons, and their remedies, belong to one. */
const kindOf = ({ reason, reader }: Skip): string =>
  reason === 'out-of-range' || reason === 'start' ? reason : `${reason} ${groupOf(reader)}`

/** The members of a new group join within this time. */
const GROUP_START_MICROS = 10e6

/** A group that starts at the end does so again in each rebalance before its first commit. It merely starts later. */
function isGroupStarting(model: ClusterModel, sight: Sight, reader: Reader, skip: OffsetSkip): boolean {
  const { list } = model
  const { partition, progress } = reader
  const first = firstFetchOf(partition, progress.group)
  const isEarly = first >= list.first && first < skip.lookup && skip.end - list.time(first) < GROUP_START_MICROS
  const hasNoRestart = model
    .groupOf(reader)
    ?.members.every(
      ({ departure, session }) => ((departure ?? session?.connection.closed)?.time ?? Infinity) > skip.end,
    )
  const mayCommitLater = progress.lastCommit > skip.end || !sight.keptAll(skip.end, Infinity, [API.OffsetCommit])
  return skip.reason === 'no-commit' && isEarly && hasNoRestart === true && mayCommitLater
}

/** A seek is what remains when nothing else explains a jump. */
function mayHaveOtherCause(
  { list, topics }: ClusterModel,
  sight: Sight,
  reader: Reader,
  { reason, end }: OffsetSkip,
): boolean {
  const { client, progress, fetching } = reader
  const lacks = (...apis: number[]): boolean => !sight.keptAllOf(client, -Infinity, end, apis)
  // A log that omits the records does not show how far a consumer has come.
  if (list.withoutRecords.size > 0) return true
  // A member keeps its position through a rebalance, also one that it has reached before the capture.
  if (reason === 'start' && (lacks(API.Fetch) || client.activity.lastOlderFetch > -Infinity)) return true
  if (progress.group !== undefined && !fetching.isGroupGuessed) return false
  // It can follow its group's offset. Fetch has a topic's id where commits have its name, and only Metadata joins them.
  const lacksName = topics.unnamed.has(reader.partition.topic.name) || lacks(API.Metadata)
  return lacks(API.OffsetFetch) || (client.group !== undefined && lacksName)
}

function judgeSkips(model: ClusterModel, sight: Sight, reader: Reader): Skip[] {
  const { skips = [], partition, client } = reader
  // Without a commit, what any member of the group has received counts.
  function isSeen({ reason, since, end, lookup }: OffsetSkip): boolean {
    if (reason === 'no-commit') return sight.sawAll(since, end, showsPosition)
    // Only the first fetch after the lookup is the start.
    if (reason === 'start' && !sight.keptAllOf(client, model.list.time(lookup), end, [API.Fetch])) return false
    return sight.sawAllOf(client, since, end, showsPosition)
  }
  return skips.filter(isSeen).flatMap((skip): Skip | [] => {
    if (isGroupStarting(model, sight, reader, skip)) return { ...skip, reader, reason: 'new-group' }
    // sarama compares its offset with ListOffsets, and so never gets OFFSET_OUT_OF_RANGE.
    const isSeek = skip.reason === 'start' && skip.from >= (partition.logStartOffset.value ?? 0)
    const reason = isSeek ? 'seek' : skip.reason
    return reason === 'seek' && mayHaveOtherCause(model, sight, reader, skip) ? [] : { ...skip, reader, reason }
  })
}

const readersIn = ({ readers }: Partition, group: string | undefined): Reader[] =>
  [...(readers?.values() ?? [])].flat().filter(({ progress }) => progress.group === group)

/** A group's first Fetch request for a partition; Infinity without one. */
const firstFetchOf = (partition: Partition, group: string | undefined): number =>
  readersIn(partition, group).reduce(
    (first, { fetching }) => Math.min(first, fetching.start?.source.frame ?? Infinity),
    Infinity,
  )

/** A new group starts at the end on purpose. One that was already reading the topic is owed all of a new partition. */
function judgeNewPartition({ list }: ClusterModel, sight: Sight, reader: Reader): Skip[] {
  const { partition, progress, fetching } = reader
  const { addition: before, topic } = partition
  if (!before || before.frame < list.first || !fetching.start) return []
  const { offset: to, committed, listed, source } = fetching.start
  if (committed?.value !== -1 || listed?.of !== 'end' || listed.offset !== to || to === 0) return []
  const wasReading = [...topic.partitions.values()].some((one) => firstFetchOf(one, progress.group) < before.frame)
  const [since, end] = [list.time(before.frame), list.time(source.frame)]
  if (!wasReading || firstFetchOf(partition, progress.group) < source.frame || !sight.sawAll(since, end, showsPosition))
    return []
  return [
    { reader, reason: 'new-partition', from: 0, to, start: end, end, source, before, since, lookup: committed.frame },
  ]
}

const DELETED =
  "Records were deleted before the consumer read them. Unless a tool deleted them, raise the topic's retention.ms or retention.bytes."
const SKIP_REASONS: Readonly<Record<Skip['reason'], string>> = {
  'out-of-range': 'after OFFSET_OUT_OF_RANGE',
  start: 'because its committed offset is before the start of the log',
  'no-commit': 'because it started again without a committed offset',
  'new-partition': 'because the partition is new, and it started at its end',
  'new-group': 'because its group rebalanced before its first commit',
  seek: 'likely by a seek',
}

/** Whether the group had received records of the partition before it skipped some. */
const followsRecords = ({ reader: { partition, progress }, from }: Skip): boolean =>
  readersIn(partition, progress.group).some(({ fetching }) => (fetching.start?.offset ?? from) < from)

function describeSkips({ list }: ClusterModel, all: readonly Skip[]): RuleResult {
  const { reader, from, to, reason, source, before } = all[0]!
  const { client, partition } = reader
  const logStart = partition.logStartOffset.at()
  const wasDeleted =
    (reason === 'out-of-range' || reason === 'start') && logStart !== undefined && from < logStart.value
  const why = SKIP_REASONS[reason]
  const lacksCommit = reason === 'no-commit' || reason === 'new-partition'
  // A partition without records gets no commit, however often its consumer commits.
  const prevention = adviseToReadFromStart(client) + (all.some(followsRecords) ? ', and commit after processing' : '')
  // A reset to the latest offset also skips the records that are still there.
  const rest =
    wasDeleted && to > logStart.value ? ` Those from ${logStart.value} on are still there: check {offsetReset}.` : ''
  const firsts = groupBy(all, (one) => one.reader.partition.name).map((own) => maxBy(own, (one) => -one.from))
  const targets = firsts.map((one) => `${one.reader.partition.name} to offset ${one.from}`).join(', ')
  const reset = `To read them, stop the group and reset only ${targets}. Later records there are then read again.`
  const recovery = lacksCommit ? `${reset} In future, ${prevention}.` : ''
  const clients = unique(all.map((one) => one.reader.client.name))
  const who = clients.length > 1 ? `, ${formatSeveral(clients, 'client')}` : ' it'
  const total = formatCount(
    sumOf(all, (one) => one.to - one.from),
    'offset',
  )
  return {
    severity: reason === 'seek' || reason === 'new-group' ? 'info' : 'error',
    outcome: 'lost',
    alike: { kind: kindOf(all[0]!) },
    subject: { kind: 'partition', name: partition.name },
    what: `${client.name} skipped ${formatCount(to - from, 'offset')} of ${partition.name}, from ${from} to ${to}, ${why}.${all.length > 1 ? ` In all${who} skipped ${total} of ${formatPartitions(firsts.map((one) => one.reader.partition))}.` : ''}`,
    advice: wasDeleted ? adviseFor(client, DELETED + rest) : recovery,
    evidence: [
      reason === 'new-partition'
        ? step('The partition is new', `${partition.name} appears while the group reads its topic.`, before)
        : step("The consumer's position", `The next offset to read from ${partition.name} is ${from}.`, before),
      wasDeleted && step('The start of the log', `The log starts at offset ${logStart.value}.`, logStart),
      lacksCommit && step('No offset is committed', 'Its group has no committed offset.', inFrame(all[0]!.lookup)),
      step('The consumer skips ahead', `${client.name} fetches offset ${to}.`, source),
    ],
    frames: all.map((one) => one.source.frame),
    path: fieldPath(list, source),
    targets: all.map((one) => one.reader.partition),
    explains: (other, self) => reason === 'out-of-range' && isOutOfRange(other) && isOnSameRead(other, self),
  }
}
