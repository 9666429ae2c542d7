/** A consumer reads each offset once, and commits what it has read. These read records again, or commit too far. */
import { groupBy, maxBy } from '../../../bytes/lists.ts'
import { API, ERROR } from '../../../catalog/api-keys.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import { type GroupMember, leavesOnClose } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import type { Topic } from '../../model/partitions.ts'
import type { EarlyCommit, Reader, Rewind } from '../../model/readers.ts'
import { type Claim, endsOf, inFrame, step } from '../evidence.ts'
import type { Likeness, RuleResult, ScopedFinding } from '../finding.ts'
import {
  allClients,
  byClientAndTopic,
  describeEach,
  type FindingRule,
  formatPartitions,
  formatTimes,
  groupOf,
  isOnSameRead,
  lengthOf,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  overlaps,
} from '../rule.ts'
import { changesMembership, showsPosition } from '../../api-traits.ts'
import type { Sight } from '../../model/sight.ts'

export const isOutOfRange = ({ error }: ScopedFinding): boolean => error === ERROR.OFFSET_OUT_OF_RANGE

/** Names the partitions beside the example, whose offsets and counts do not hold for them. */
function alsoIn(verb: string, all: readonly { readonly reader: Reader }[], example: Reader): string {
  const others = all.map(({ reader }) => reader.partition).filter((one) => one !== example.partition)
  return others.length > 0 ? ` It also ${verb} in ${formatPartitions(others)}.` : ''
}

/** A rebalance or a pause makes a healthy consumer fetch the same offset a few times. */
const MIN_REWINDS = 4
const MIN_RESTARTS = 2

interface Repetition {
  readonly reader: Reader
  readonly rewind: Rewind
  readonly kind: 'reset' | 'uncommitted' | 'stuck' | 'passed' | 'restoring' | 'repeated'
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

/** A group that commits other topics may read this one from the start on purpose, as each new member does with a changelog. */
function mayBeRestoring({ partitions }: ClusterModel, { partition, progress, rewind }: Reader): boolean {
  const hasCommits = (topic: Topic): boolean =>
    [...topic.partitions.values()].some(({ groups }) => (groups?.get(progress.group ?? '')?.committed.value ?? -1) >= 0)
  return rewind!.restarts > 0 && !hasCommits(partition.topic) && partitions.topics.some(hasCommits)
}

const COMMITS = [API.OffsetCommit, API.TxnOffsetCommit]

/** Fetches prove that it went back. That it got no further, or commits nothing, rests on what is not there. */
function limitToSeen({ list }: ClusterModel, sight: Sight, repetition: Repetition): Repetition | [] {
  const { reader, rewind, kind } = repetition
  const since = list.time((rewind.before ?? rewind.source).frame)
  const isWhole = sight.keptAllOf(reader.client, since, rewind.end, showsPosition)
  // Only Metadata shows that the topic was created again.
  if (kind === 'reset') return isWhole && sight.keptAllOfPresent(-Infinity, Infinity, [API.Metadata]) ? repetition : []
  if (rewind.frames.count >= MIN_REWINDS) return isWhole ? repetition : { ...repetition, kind: 'repeated' }
  // A few rewinds are usual if a later commit passes them.
  const knowsOutcome = kind === 'restoring' || sight.keptAllOfPresent(rewind.end, Infinity, COMMITS)
  return isWhole && knowsOutcome ? repetition : []
}

/** A restart or rebalance repeats all topics of a group, and a reset can hit anybody. The rest has its cause in one topic. */
function likenessOf(repetition: Repetition): Likeness {
  const { kind, reader, rewind } = repetition
  if (kind === 'reset') return allClients('read records again after an offset was out of range')
  if (kind === 'uncommitted' || kind === 'restoring')
    return { ...allClients('read the same records again after a restart', groupOf(reader)), kind }
  const isOfGroup = rewind.restarts > 0 || isSentBack(repetition)
  return allClients('fetched the same records several times', isOfGroup ? groupOf(reader) : reader.partition.topic)
}

export const readAgain: FindingRule = ({ model }) => ({
  review(sight) {
    const renewed = new Set(model.partitions.topicEnds.map(({ topic }) => topic))
    const repeating = [...model.reads].flatMap((reader): Repetition | [] => {
      const kind = reader.rewind && judgeRewind(reader, reader.rewind)
      // The offsets of a topic that was created again are those of other records.
      if (kind === 'reset' && renewed.has(reader.partition.topic)) return []
      if (kind && kind !== 'reset' && mayBeRestoring(model, reader))
        return reader.rewind!.restarts < MIN_RESTARTS ? [] : { reader, rewind: reader.rewind!, kind: 'restoring' }
      return kind ? { reader, rewind: reader.rewind!, kind } : []
    })
    const seen = repeating.flatMap((one) => limitToSeen(model, sight, one))
    // Members that replace each other share a rewind.
    const latest = groupBy(seen, ({ rewind }) => rewind).map((all) => maxBy(all, ({ reader }) => reader.lastFetch))
    const repeaters = new Set(latest.map(({ reader }) => reader.client))
    const overlaps = [...model.reads]
      .filter(({ client }) => !repeaters.has(client))
      .flatMap((reader) => reader.fetching.overlaps?.map((rewind) => ({ reader, rewind })) ?? [])
    return [
      ...describeEach(byClientAndTopic(latest), (all) => describeRepetition(model, sight, all)),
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
    alike: allClients('read the last record of a partition again after restarts', groupOf(reader)),
    what: `${what} Each time, it had committed the offset of that record.`,
    advice:
      'The consumer likely commits an offset that is one too low. Commit the offset of the last processed record plus 1.',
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
    targets: all.map((one) => one.reader.partition),
  }
}

/** Whether a member of this client has closed its connection without the request to leave that a clean close sends. */
function hasCrashed(model: ClusterModel, sight: Sight, reader: Reader): boolean {
  const { client } = reader
  const group = model.groupOf(reader)
  const hasVanished = (member: GroupMember): boolean => {
    const { session, departure, joined } = member
    const closed = session?.party === client ? session.connection.closed : undefined
    // Only its request to join shows that it is not static.
    if (closed?.by !== 'client' || (departure?.how ?? 'dropped') !== 'dropped' || !joined) return false
    return leavesOnClose(group!, member) && sight.sawAllOf(client, joined.time, closed.time, changesMembership)
  }
  return group?.members.some(hasVanished) === true
}

/** Whether each of its runs gets only the last record of the log. A wrong commit does that, and so does a failure there. */
const startsAtLastRecord = ({ reader, rewind }: Repetition): boolean =>
  rewind.restarts === rewind.frames.count && reader.progress.delivered === rewind.offset + 1

/** One that goes back after a lookup was sent there by a rebalance. */
const isSentBack = ({ reader, rewind }: Repetition): boolean =>
  rewind.restarts === 0 && reader.lastLookup > rewind.source.frame

/** Why it stays at an offset. One that has not got beyond its very first record may fail on any. */
function findStuckCause(
  model: ClusterModel,
  sight: Sight,
  repetition: Repetition,
): 'commit' | 'record' | 'rebalance' | undefined {
  const { reader, rewind } = repetition
  if (isSentBack(repetition)) return 'rebalance'
  if (startsAtLastRecord(repetition)) {
    if (rewind.isOverlap) return 'commit'
    if (!hasCrashed(model, sight, reader)) return undefined
  }
  const hasReachedIt =
    reader.progress.committed.value === rewind.offset || rewind.offset > (reader.fetching.start?.offset ?? Infinity)
  return hasReachedIt ? 'record' : undefined
}

function wordRepetition(model: ClusterModel, sight: Sight, repetition: Repetition): [what: string, advice: string] {
  const { reader, rewind, kind } = repetition
  const { client, partition, progress } = reader
  const { offset, delivered, frames, restarts } = rewind
  const location = `offset ${offset} of ${partition.name}`
  const repeats = `${formatTimes(frames.count + 1)} in ${formatDuration(lengthOf(rewind))}`
  if (kind === 'repeated')
    return [`${client.name} fetched ${location} ${repeats}. Exchanges that would show why are missing.`, '']
  if (kind === 'passed') return [`${client.name} fetched ${location} ${repeats} before it got past it.`, '']
  if (kind === 'reset')
    return [
      `${client.name} reads ${partition.name} again from offset ${offset}: offset ${delivered} was out of range.`,
      '',
    ]
  if (kind === 'restoring')
    return [
      `${client.name} read the same records again ${formatTimes(restarts)} after a restart, from ${location}: group ${progress.group ?? ''} has committed offsets only for other topics.`,
      'That is normal for a cache or a changelog. Otherwise, commit after processing.',
    ]
  if (kind === 'uncommitted') {
    return [
      `${client.name} read the same records again ${restarts > 1 ? `${formatTimes(restarts)} ` : ''}after a restart, from ${location}: group ${progress.group ?? ''} has no committed offset, and it never commits one.`,
      hasCrashed(model, sight, reader)
        ? 'The consumer ends without leaving the group, so it likely crashes on one of these records before its first commit.'
        : 'Commit after processing, unless the consumer has to read everything at each start, as a cache does.',
    ]
  }
  const stuck = `${client.name} is stuck at ${location}, which it fetched ${repeats}${restarts > 0 ? ', also after restarts' : ''}.`
  const cause = findStuckCause(model, sight, repetition)
  if (cause === 'commit')
    return [
      `${client.name} read ${location} ${repeats}, once in each run. It commits ${offset}, the offset of the last record that it read.`,
      `A commit names the next offset to read, so ${offset + 1} would mark that record as read.`,
    ]
  if (cause === 'record')
    return [
      `${stuck} It likely fails on that record.`,
      'Handle the failure, or move the record to a dead-letter topic.',
    ]
  return [cause ? `${stuck} It starts over from its group's offset without having committed a later one.` : stuck, '']
}

function claimCommitted({ list }: ClusterModel, { progress }: Reader): Claim | undefined {
  const { committed, committedSource: source, group } = progress
  const seen = committed.at()
  return (
    seen &&
    step(
      "The group's offset",
      `Group ${group ?? ''} has ${seen.value < 0 ? 'no committed offset' : `committed offset ${seen.value}`}.`,
      seen.frame >= list.first && source?.frame === list.partner(seen.frame) && source,
      seen,
    )
  )
}

/** A few rewinds count only if no later commit passes them, so the last commit belongs to the evidence. */
function claimRepeats({ list }: ClusterModel, { reader, rewind, kind }: Repetition): Claim {
  const { frames, end } = rewind
  const commit = reader.progress.lastCommitSource
  const isCommitInVain = kind === 'stuck' && commit !== undefined && list.time(commit.frame) > end
  return step(
    'It happens again',
    `After the first read, the consumer goes back ${formatTimes(frames.count)} in all${isCommitInVain ? ', and its last commit gets no further' : ''}.`,
    ...endsOf(frames.list()).map((frame) => inFrame(frame)),
    isCommitInVain && commit,
  )
}

function describeRepetition(model: ClusterModel, sight: Sight, all: readonly Repetition[]): RuleResult {
  const worst = maxBy(all, ({ rewind }) => rewind.frames.count)
  const { reader, rewind, kind } = worst
  const { client, partition } = reader
  const { start, end, frames, restarts, offset, delivered, source, before } = rewind
  const [what, advice] = wordRepetition(model, sight, worst)
  const isOneRun = kind === 'repeated' || ((kind === 'passed' || kind === 'stuck') && restarts === 0)
  const isBrief = isOneRun && end - start < LONG_DELAY_MICROS
  const outcomes = {
    stuck: 'open',
    passed: isBrief ? 'recovered' : 'delayed',
    repeated: 'open',
    reset: 'duplicated',
    uncommitted: 'duplicated',
    restoring: 'duplicated',
  } as const
  return {
    severity: isBrief || kind === 'restoring' ? 'info' : 'warning',
    outcome: outcomes[kind],
    client: client.name,
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    alike: likenessOf(worst),
    what: what + alsoIn('went back', all, reader),
    advice,
    evidence: [
      kind === 'reset'
        ? step("The consumer's position", `${client.name} is at offset ${delivered} of ${partition.name}.`, before)
        : step("The consumer's progress", `${partition.name} has been read up to offset ${delivered}.`, before),
      kind !== 'reset' && claimCommitted(model, reader),
      step('The consumer goes back', `${client.name} goes back to offset ${offset}.`, source),
      frames.count > 1 && claimRepeats(model, worst),
    ],
    frames: frames.list(),
    count: frames.count,
    path: fieldPath(model.list, source),
    targets: all.map((one) => one.reader.partition),
    explains(other, self) {
      if (other.client !== client.name || kind === 'restoring') return false
      if (other.code === 'consumer-lag') return !isBrief && isOnSameRead(other, self)
      if (kind === 'reset') return isOutOfRange(other) && isOnSameRead(other, self)
      const isCause = kind === 'uncommitted' || (kind === 'stuck' && !isSentBack(worst))
      return isCause && other.code === 'rebalance-loop' && other.scope.sharesGroup(self.scope) && overlaps(other, self)
    },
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
      const isSeen = sight.sawAllOf(reader.client, list.time(commit.position.frame), list.time(commit.delivery.frame), [
        API.Fetch,
      ])
      return isSeen ? { reader, commit } : []
    })
    return describeEach(byClientAndTopic(all), (own) => describeOverreach(model, own))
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
    // A group's early commits are joined at any distance.
    alike: { ...allClients('committed records before receiving them', groupOf(reader)), maxGap: Infinity },
    what: `${client.name} committed offset ${offset} of ${partition.name} when it had only received the records before ${position.value}.${alsoIn('committed ahead', all, reader)} After a restart or rebalance, the group would skip the rest.`,
    advice: 'Commit the offset after the last record that was processed, for the partition that it came from.',
    evidence: [
      step("The consumer's position", `${client.name} is at offset ${position.value} of ${partition.name}.`, position),
      step('It commits ahead', `It commits offset ${offset}.`, source),
      step(
        'The records arrive later',
        `Only afterwards does the consumer receive the records from offset ${position.value}.`,
        delivery,
      ),
    ],
    targets: all.map((one) => one.reader.partition),
    frames: all.map((one) => one.commit.source.frame),
    path: fieldPath(list, source),
  }
}
