/** A consumer reads each offset once, and commits what it has read. These read records again, skip them, or commit too far. */
import { ERROR } from '../../catalog/api-keys.ts'
import { formatCount, formatDuration, formatNames, formatNumber } from '../../bytes/quantities.ts'
import type { ClusterModel } from '../model/model.ts'
import { fieldPath } from '../model/observed.ts'
import type { Partition, Topic } from '../model/partitions.ts'
import type { EarlyCommit, OffsetSkip, Reader, Rewind } from '../model/readers.ts'
import type { Sight } from '../model/sight.ts'
import { type Claim, endsOf, inFrame, step } from './evidence.ts'
import type { Finding, RuleResult } from './finding-log.ts'
import {
  byClientAndTopic,
  type FindingRule,
  formatTimes,
  groupBy,
  lengthOf,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  maxBy,
  sumOf,
} from './rule.ts'
import { adviseFor, adviseToReadFromStart } from './settings.ts'

const isOutOfRange = ({ error }: Finding): boolean => error === ERROR.OFFSET_OUT_OF_RANGE

const andMore = (count: number): string =>
  count > 1 ? ` The same holds for ${formatCount(count - 1, 'more partition')}.` : ''

/** A rebalance or a pause makes a healthy consumer fetch the same offset a few times. */
const MIN_REWINDS = 4
const MIN_RESTARTS = 2

interface Repetition {
  readonly reader: Reader
  readonly rewind: Rewind
  readonly kind: 'reset' | 'uncommitted' | 'stuck' | 'passed'
}

function judgeRewind(
  { progress: { committed, lastCommit }, lastLookup }: Reader,
  rewind: Rewind,
): Repetition['kind'] | undefined {
  if (rewind.isReset) return 'reset'
  if (rewind.restarts > 0 && committed.value === -1 && lastCommit === -Infinity) return 'uncommitted'
  const hasPassed = (committed.value ?? -1) > rewind.offset
  // Clients that back off between attempts need longer for as many. No rebalance explains these.
  const isOwnChoice = committed.value === rewind.offset && lastLookup < rewind.source.frame
  if (isOwnChoice && rewind.frames.count >= MIN_RESTARTS && lengthOf(rewind) >= LONG_RECOVERY_MICROS) return 'stuck'
  if (rewind.frames.count < MIN_REWINDS && (hasPassed || rewind.restarts < MIN_RESTARTS)) return undefined
  return hasPassed ? 'passed' : 'stuck'
}

/** A group that commits other topics reads this one from the start on purpose, as each new member does with a changelog. */
function isRestoring({ partitions }: ClusterModel, { partition, progress, rewind }: Reader): boolean {
  const hasCommits = (topic: Topic): boolean =>
    [...topic.partitions.values()].some(({ groups }) => (groups?.get(progress.group ?? '')?.committed.value ?? -1) >= 0)
  return rewind!.restarts > 0 && !hasCommits(partition.topic) && partitions.topics.some(hasCommits)
}

export const readAgain: FindingRule = ({ model }) => ({
  review() {
    const renewed = new Set(model.partitions.topicEnds.map(({ topic }) => topic))
    const repeating = [...model.reads].flatMap((reader): Repetition | [] => {
      const kind = reader.rewind && judgeRewind(reader, reader.rewind)
      // The offsets of a topic that was created again are those of other records.
      if (kind === 'reset' && renewed.has(reader.partition.topic)) return []
      if (kind && kind !== 'reset' && isRestoring(model, reader)) return []
      return kind ? { reader, rewind: reader.rewind!, kind } : []
    })
    // Members that replace each other share a rewind.
    const latest = groupBy(repeating, ({ rewind }) => rewind).map((all) => maxBy(all, ({ reader }) => reader.lastFetch))
    const repeaters = new Set(latest.map(({ reader }) => reader.client))
    const overlaps = [...model.reads]
      .filter(({ client }) => !repeaters.has(client))
      .flatMap((reader) => reader.fetching.overlaps?.map((rewind) => ({ reader, rewind })) ?? [])
    return [
      ...byClientAndTopic(latest).map((all) => describeRepetition(model, all)),
      ...byClientAndTopic(overlaps)
        .filter((all) => all.length >= MIN_OVERLAPS)
        .map((all) => describeOverlaps(model, all)),
    ]
  },
})

/** A consumer can stop with one record unprocessed, but hardly each time. */
const MIN_OVERLAPS = 4

function describeOverlaps({ list }: ClusterModel, all: readonly Omit<Repetition, 'kind'>[]): RuleResult {
  const { reader, rewind } = all[0]!
  const { client, partition } = reader
  const what = `After restarts, ${client.name} read the last record of a partition of ${partition.topic.name} again, ${formatTimes(all.length)}.`
  return {
    severity: 'warning',
    outcome: 'duplicated',
    subject: { kind: 'partition', name: partition.name },
    what: `${what} Each time, it had committed the offset of that record.`,
    advice: 'It likely commits one too low. Commit the offset of the last processed record plus 1.',
    evidence: [
      step(
        "The consumer's progress",
        `${partition.name} has been read up to offset ${rewind.offset}, inclusive.`,
        rewind.before,
      ),
      step(
        'It resumes at its commit',
        `${client.name} starts again at its committed offset, ${rewind.offset}.`,
        rewind.source,
      ),
      step('Records are fetched again', what, ...endsOf(all).map((one) => one.rewind.source)),
    ],
    frames: all.map((one) => one.rewind.source.frame).sort((a, b) => a - b),
    path: fieldPath(list, rewind.source),
  }
}

/** Whether a member of this client has closed its connection without leaving its group. */
const hasCrashed = ({ groups }: ClusterModel, { client, progress }: Reader): boolean =>
  groups.all
    .get(progress.group ?? '')
    ?.members.some(
      ({ session, departure }) =>
        session?.party === client &&
        session.connection.closed?.by === 'client' &&
        (departure?.how ?? 'dropped') === 'dropped',
    ) === true

/**
 * Why it stays at an offset. One that goes back after a lookup was sent there by a rebalance. One that has not got beyond
 * its very first record may fail on any.
 */
function findStuckCause({ reader, rewind }: Repetition): 'record' | 'rebalance' | undefined {
  if (rewind.restarts === 0 && reader.lastLookup > rewind.source.frame) return 'rebalance'
  const hasReachedIt =
    reader.progress.committed.value === rewind.offset || rewind.offset > (reader.fetching.start?.offset ?? Infinity)
  return hasReachedIt ? 'record' : undefined
}

function wordRepetition(model: ClusterModel, repetition: Repetition): [what: string, advice: string] {
  const { reader, rewind, kind } = repetition
  const { client, partition, progress } = reader
  const { offset, delivered, frames, restarts } = rewind
  const location = `offset ${offset} of ${partition.name}`
  const repeats = `${formatTimes(frames.count + 1)} in ${formatDuration(lengthOf(rewind))}`
  if (kind === 'passed') return [`${client.name} fetched ${location} ${repeats} before it got past it.`, '']
  if (kind === 'reset')
    return [
      `${client.name} reads ${partition.name} again from offset ${offset}: offset ${delivered} was out of range.`,
      'The log was likely truncated, or the topic created again.',
    ]
  if (kind === 'uncommitted') {
    return [
      `${client.name} read the same records again ${restarts > 1 ? `${formatTimes(restarts)} ` : ''}after a restart, from ${location}: group ${progress.group ?? ''} has no committed offset, and it never commits one.`,
      hasCrashed(model, reader)
        ? 'It ends without leaving the group, so it likely crashes on one of them before its first commit.'
        : 'Commit after processing, unless it has to read everything at each start, as a cache does.',
    ]
  }
  const stuck = `${client.name} is stuck at ${location}, which it fetched ${repeats}${restarts > 0 ? ', also after restarts' : ''}.`
  const cause = findStuckCause(repetition)
  if (cause === 'record')
    return [
      `${stuck} It likely fails on that record.`,
      'Handle the failure, or move the record to a dead-letter topic.',
    ]
  return [cause ? `${stuck} It starts over from its group's offset without having committed a later one.` : stuck, '']
}

function claimCommitted({ progress: { committed, group } }: Reader): Claim | undefined {
  const seen = committed.at()
  return (
    seen &&
    step(
      "The group's offset",
      `Group ${group ?? ''} has ${seen.value < 0 ? 'no committed offset' : `committed offset ${seen.value}`}.`,
      seen,
    )
  )
}

function describeRepetition(model: ClusterModel, all: readonly Repetition[]): RuleResult {
  const worst = maxBy(all, ({ rewind }) => rewind.frames.count)
  const { reader, rewind, kind } = worst
  const { client, partition } = reader
  const { start, end, frames, restarts, offset, delivered, source, before } = rewind
  const [what, advice] = wordRepetition(model, worst)
  const isBrief = (kind === 'passed' || kind === 'stuck') && restarts === 0 && end - start < LONG_DELAY_MICROS
  const outcomes = {
    stuck: 'open',
    passed: isBrief ? 'recovered' : 'delayed',
    reset: 'duplicated',
    uncommitted: 'duplicated',
  } as const
  return {
    severity: isBrief ? 'info' : 'warning',
    outcome: outcomes[kind],
    client: client.name,
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    what: what + andMore(all.length),
    advice,
    evidence: [
      step("The consumer's progress", `${partition.name} has been read up to offset ${delivered}.`, before),
      kind !== 'reset' && claimCommitted(reader),
      step('The consumer goes back', `${client.name} goes back to offset ${offset}.`, source),
      frames.count > 1 &&
        step(
          'It happens again',
          `After the first read, it goes back ${formatTimes(frames.count)} in all.`,
          ...endsOf(frames.list()).map((frame) => inFrame(frame)),
        ),
    ],
    frames: frames.list(),
    count: frames.count,
    path: fieldPath(model.list, source),
    explains(other) {
      if (other.client !== client.name) return false
      if (other.code === 'consumer-lag') return true
      if (kind === 'reset') return isOutOfRange(other)
      const isCause = kind === 'uncommitted' || (kind === 'stuck' && findStuckCause(worst) !== 'rebalance')
      return isCause && other.code === 'rebalance-loop'
    },
  }
}

interface Skip extends Omit<OffsetSkip, 'reason'> {
  readonly reason: OffsetSkip['reason'] | 'new-partition' | 'new-group'
  readonly reader: Reader
}

export const offsetsSkipped: FindingRule = ({ model }) => ({
  review: (sight) =>
    byClientAndTopic(
      [...model.reads].flatMap((reader) => [
        ...judgeSkips(model, sight, reader),
        ...judgeNewPartition(model, sight, reader),
      ]),
    )
      .flatMap((all) => groupBy(all, ({ reason }) => reason))
      .map((all) => describeSkips(model, all)),
})

/** The members of a new group join within this time. */
const GROUP_START_MICROS = 10e6

/** A group that starts at the end does so again in each rebalance before its first commit. It merely starts later. */
function isGroupStarting({ list, groups }: ClusterModel, { partition, progress }: Reader, skip: OffsetSkip): boolean {
  const first = firstFetchOf(partition, progress.group)
  const isEarly = first >= list.first && first < skip.lookup && skip.end - list.time(first) < GROUP_START_MICROS
  const hasNoRestart = groups.all
    .get(progress.group ?? '')
    ?.members.every(
      ({ departure, session }) => ((departure ?? session?.connection.closed)?.time ?? Infinity) > skip.end,
    )
  return skip.reason === 'no-commit' && isEarly && hasNoRestart === true && progress.lastCommit > skip.end
}

function judgeSkips(model: ClusterModel, sight: Sight, reader: Reader): Skip[] {
  const { skips = [], partition, client } = reader
  // Without a commit, what any member of the group has received counts.
  const isSeen = ({ reason, since, end }: OffsetSkip): boolean =>
    reason === 'no-commit' ? sight.sawAll(since, end) : sight.sawAllOf(client, since, end)
  return skips.filter(isSeen).flatMap((skip): Skip | [] => {
    if (isGroupStarting(model, reader, skip)) return { ...skip, reader, reason: 'new-group' }
    // sarama compares its offset with ListOffsets, and so never gets OFFSET_OUT_OF_RANGE.
    const isSeek = skip.reason === 'start' && skip.from >= (partition.logStartOffset.value ?? 0)
    const reason = isSeek ? 'seek' : skip.reason
    // A log that omits the records does not show how far a consumer has come.
    return reason === 'seek' && model.list.withoutRecords.size > 0 ? [] : { ...skip, reader, reason }
  })
}

/** A group's first Fetch request for a partition; Infinity without one. */
const firstFetchOf = ({ readers }: Partition, group: string | undefined): number =>
  [...(readers?.values() ?? [])]
    .flat()
    .filter(({ progress }) => progress.group === group)
    .reduce((first, { fetching }) => Math.min(first, fetching.start?.source.frame ?? Infinity), Infinity)

/** A new group starts at the end on purpose. One that was already reading the topic is owed all of a new partition. */
function judgeNewPartition({ list }: ClusterModel, sight: Sight, reader: Reader): Skip[] {
  const { partition, progress, fetching } = reader
  const { addition: before, topic } = partition
  if (!before || before.frame < list.first || !fetching.start) return []
  const { offset: to, committed, listed, source } = fetching.start
  if (committed?.value !== -1 || listed?.of !== 'end' || listed.offset !== to || to === 0) return []
  const wasReading = [...topic.partitions.values()].some((one) => firstFetchOf(one, progress.group) < before.frame)
  const [since, end] = [list.time(before.frame), list.time(source.frame)]
  if (!wasReading || firstFetchOf(partition, progress.group) < source.frame || !sight.sawAll(since, end)) return []
  return [
    { reader, reason: 'new-partition', from: 0, to, start: end, end, source, before, since, lookup: committed.frame },
  ]
}

const DELETED =
  "Records were deleted before it read them. Unless a tool deleted them, raise the topic's retention.ms or retention.bytes."
const SKIP_REASONS: Readonly<Record<Skip['reason'], string>> = {
  'out-of-range': 'after OFFSET_OUT_OF_RANGE',
  start: 'because its committed offset is before the start of the log',
  'no-commit': 'because it started again without a committed offset',
  'new-partition': 'because the partition is new, and it started at its end',
  'new-group': 'because its group rebalanced before its first commit',
  seek: 'likely by a seek',
}

function describeSkips({ list }: ClusterModel, all: readonly Skip[]): RuleResult {
  const { reader, from, to, reason, source, before } = all[0]!
  const { client, partition } = reader
  const logStart = partition.logStartOffset.at()
  const wasDeleted =
    (reason === 'out-of-range' || reason === 'start') && logStart !== undefined && from < logStart.value
  const why = SKIP_REASONS[reason]
  const lacksCommit = reason === 'no-commit' || reason === 'new-partition'
  const prevention = reason === 'no-commit' ? 'commit after processing' : adviseToReadFromStart(client)
  // A reset to the latest offset also skips the records that are still there.
  const rest =
    wasDeleted && to > logStart.value ? ` Those from ${logStart.value} on are still there: check {offsetReset}.` : ''
  const firsts = groupBy(all, (one) => one.reader.partition.name).map((own) => maxBy(own, (one) => -one.from))
  const targets = firsts.map((one) => `${one.reader.partition.name} to offset ${one.from}`).join(', ')
  const reset = `To read them, stop the group and reset only ${targets}. Later records there are then read again.`
  const recovery = lacksCommit ? `${reset} In future, ${prevention}.` : ''
  const total = formatNumber(sumOf(all, (one) => one.to - one.from))
  return {
    severity: reason === 'seek' || reason === 'new-group' ? 'info' : 'error',
    outcome: 'lost',
    subject: { kind: 'partition', name: partition.name },
    what: `${client.name} skipped ${formatCount(to - from, 'offset')} of ${partition.name}, from ${from} to ${to}, ${why}.${all.length > 1 ? ` In all it skipped ${total} of ${formatNames(firsts.map((one) => one.reader.partition.name))}.` : ''}`,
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
    explains: (other) => reason === 'out-of-range' && other.client === client.name && isOutOfRange(other),
  }
}

interface Overreach {
  readonly reader: Reader
  readonly commit: EarlyCommit
}

export const earlyCommit: FindingRule = ({ list, model }) => ({
  review(sight) {
    const all = [...model.reads].flatMap((reader): Overreach | [] => {
      const { earlyCommit: commit, connections } = reader.fetching
      // Two consumers can share a client id, but not a connection.
      if (!commit?.delivery || connections > 1 || commit.position.frame < list.first) return []
      const isSeen = sight.sawAllOf(reader.client, list.time(commit.position.frame), list.time(commit.delivery.frame))
      return isSeen ? { reader, commit } : []
    })
    return byClientAndTopic(all).map((own) => describeOverreach(model, own))
  },
})

function describeOverreach({ list }: ClusterModel, all: readonly Overreach[]): RuleResult {
  const { reader, commit } = all[0]!
  const { offset, position, source, delivery } = commit
  const { client, partition } = reader
  return {
    severity: 'warning',
    outcome: 'open',
    subject: { kind: 'partition', name: partition.name },
    what: `${client.name} committed offset ${offset} of ${partition.name} when it had only received the records before ${position.value}. After a restart or rebalance, the group would skip the rest.${andMore(all.length)}`,
    advice: 'Commit the offset after the last record that was processed, for the partition that it came from.',
    evidence: [
      step("The consumer's position", `${client.name} is at offset ${position.value} of ${partition.name}.`, position),
      step('It commits ahead', `It commits offset ${offset}.`, source),
      step(
        'The records arrive later',
        `Only afterwards does it receive the records from offset ${position.value}.`,
        delivery,
      ),
    ],
    frames: all.map((one) => one.commit.source.frame),
    path: fieldPath(list, source),
  }
}
