/** Error codes that no other rule explains. Their severity comes from what follows. */
import { unique } from '../../bytes/lists.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { pushBounded } from '../../conversation/bounded-collections.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { formatDuration, formatNames } from '../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { FrameError } from '../facts/frame-facts.ts'
import type { Failure } from '../model/failures.ts'
import type { Group } from '../model/members.ts'
import type { Client } from '../model/parties.ts'
import { isRetriable } from '../model/retries.ts'
import type { Write } from '../model/writes.ts'
import { isMembershipError, isRoutineError, isTransientError } from '../usual-errors.ts'
import { adviseOnError, locateError } from './error-text.ts'
import type { FindingSeverity, FindingVerdict, ScopedFinding } from './finding-log.ts'
import {
  type FindingRule,
  formatTimes,
  isStormAfter,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  overlaps,
  type SeenFrame,
} from './rule.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Sight } from '../model/sight.ts'
import { inFrame, step } from './evidence.ts'
import { NEW_GROUP_CAVEAT } from './settings.ts'
import { showsMembership } from '../api-traits.ts'

/** Healthy clients get these while a topic is created or a leader moves. */
const STALE_METADATA_ERRORS: readonly number[] = [
  ERROR.UNKNOWN_TOPIC_OR_PARTITION,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.FENCED_LEADER_EPOCH,
  ERROR.UNKNOWN_LEADER_EPOCH,
  ERROR.UNKNOWN_TOPIC_ID,
]
const REDIRECT_ERRORS: readonly number[] = [ERROR.NOT_LEADER_OR_FOLLOWER, ERROR.NOT_COORDINATOR]
/** A producer resends after these too, with another sequence or epoch if it has to. */
const RESEND_ERRORS: readonly number[] = [ERROR.OUT_OF_ORDER_SEQUENCE_NUMBER, ERROR.UNKNOWN_PRODUCER_ID]
/** An error that clients retry is persistent after this many attempts without success. */
const MIN_PERSISTENT_ATTEMPTS = 3
/** A new coordinator or topic can take this long to be ready. */
const LONG_START_MICROS = 15e6

/** To an admin client, "there is none" is an ordinary result: it tries another API, creates the topic, or does without ACLs. */
const isAbsence = (apiKey: number, name: string): boolean =>
  (/NOT_FOUND$|^UNKNOWN_TOPIC/.test(name) && /Describe|Delete|OffsetFetch/.test(apiName(apiKey))) ||
  (name === 'SECURITY_DISABLED' && apiName(apiKey) === 'DescribeAcls')

/** For a failure that no later success repairs. */
function severityOf(apiKey: number, { code, name }: FrameError, attempts: number): FindingSeverity | undefined {
  const isPersistent = attempts >= MIN_PERSISTENT_ATTEMPTS
  if (isTransientError(code)) return isPersistent ? 'warning' : undefined
  if (apiKey === API.Metadata && STALE_METADATA_ERRORS.includes(code)) return isPersistent ? 'error' : 'info'
  if (isAbsence(apiKey, name)) return 'info'
  const mayPass = !isPersistent && apiKey !== API.Produce
  if (name === 'ELECTION_NOT_NEEDED' || (mayPass && STALE_METADATA_ERRORS.includes(code))) return 'info'
  return mayPass && isRetriable(code) ? 'warning' : 'error'
}

const hasJustLeft = (group: Group | undefined, { session, time }: SeenFrame): boolean => {
  const { departure } = group?.members.findLast((one) => one.session === session) ?? {}
  return departure?.how === 'left' && time - departure.time < LONG_DELAY_MICROS
}

/** A broker with ZooKeeper gives this code to each partition whose state it already has, as in a controlled shutdown. */
const isKnownState = (frame: SeenFrame, { name }: FrameError): boolean =>
  name === 'STALE_CONTROLLER_EPOCH' &&
  frame.apiKey === API.LeaderAndIsr &&
  bodyOf<{ errorCode: number }>(frame).errorCode === 0

/** One error code that one client gets for one API, with what its occurrences have collected. */
interface ErrorSeries {
  readonly client: Client
  readonly apiKey: number
  readonly error: FrameError
  /** Set if the error is about membership in this group. */
  readonly group: string | undefined
  /** The first commit that it sent without being a member, with generation -1; otherwise undefined. */
  outsiderCommit: FrameIndex | undefined
  readonly failures: Failure[]
  /** Batches that are lost unless they are sent again. */
  readonly rejected: Write[]
}

interface JudgedSeries {
  readonly severity: FindingSeverity
  /** The failures without a later success. */
  readonly open: readonly Failure[]
  readonly isRepaired: boolean
  readonly hasLostRecords: boolean
  /** The longest time until a repair, and whether that is long. */
  readonly delay: Micros
  readonly isLong: boolean
}

export const errorResponse: FindingRule = ({ model, report }) => {
  const allSeries = new WeakMap<Client, Map<string, ErrorSeries>>()
  /** By client: its latest OffsetCommit request, if that has no generation. */
  const outsiderCommits = new WeakMap<Client, number>()
  return {
    apis: [API.OffsetCommit],
    request(frame) {
      const { party } = frame.session
      // A member that has lost its place can commit without a generation too.
      if (party.groupProtocol !== undefined) return
      const { generationIdOrMemberEpoch = 0 } = bodyOf<{ generationIdOrMemberEpoch: number }>(frame)
      if (generationIdOrMemberEpoch < 0) outsiderCommits.set(party, frame.index)
    },
    error(frame, error) {
      const { apiKey, session, asked } = frame
      const { code, name } = error
      if (isRoutineError(apiKey, code) && (!isTransientError(code) || apiKey === API.Heartbeat)) return true
      if (isKnownState(frame, error)) return true
      const { party: client } = session
      const group = isMembershipError(code) ? asked?.facts.groups.at(-1) : undefined
      // A request that was on its way when its member left.
      if (group !== undefined && hasJustLeft(model.groups.all.get(group), frame)) return true
      const key = `${apiKey} ${name} ${client.host}`
      const own = allSeries.get(client) ?? new Map<string, ErrorSeries>()
      const series = own.get(key) ?? {
        client,
        apiKey,
        error,
        group,
        outsiderCommit: undefined,
        failures: [],
        rejected: [],
      }
      allSeries.set(client, own.set(key, series))
      collect(model, series, frame)
      if (code === ERROR.UNKNOWN_MEMBER_ID && outsiderCommits.get(client) === frame.request)
        series.outsiderCommit ??= frame.request
      return report(frame, key, () => {
        const { path, quote } = locateError(frame, code)
        return {
          path,
          judge(frames, sight) {
            const judged = judgeSeries(model, sight, series, frames.length)
            return judged && describeSeries(model, series, judged, { frames, path, quote })
          },
        }
      })
    },
  }
}

function collect(
  model: ClusterModel,
  { error: { code }, failures, rejected }: ErrorSeries,
  { asked }: SeenFrame,
): void {
  for (const { failure, code: own = code } of model.failures.latest)
    if (own === code && (failure.attempts === 1 || !failures.includes(failure))) pushBounded(failures, failure)
  if (isRetriable(code) || RESEND_ERRORS.includes(code)) return
  for (const write of asked?.writes ?? []) if (write.error?.code === code) pushBounded(rejected, write)
}

/** A capture of some brokers cannot show the retry at another. A client that is still lost comes back sooner. */
function hasGoneElsewhere({ list, parties, brokers }: ClusterModel, { start, end }: Failure): boolean {
  const served = [...parties.listeners.values()].filter(({ lastResponse }) => lastResponse > -Infinity)
  if (end - start >= LONG_DELAY_MICROS || unique(served.map((one) => brokers.nodeAt(one) ?? one)).length > 1)
    return false
  return (
    list.endTime - end >= LONG_DELAY_MICROS ||
    list.connections.some(({ closed }) => closed?.by === 'broker' && closed.time > end)
  )
}

/** Whether the success that would repair a failure can be missing from the capture. */
function mayBeRepairedUnseen(
  model: ClusterModel,
  sight: Sight,
  { client, error, group, apiKey }: ErrorSeries,
  failure: Failure,
): boolean {
  const { subject, start, end } = failure
  const isRedirect = REDIRECT_ERRORS.includes(error.code) || error.code === ERROR.FENCED_LEADER_EPOCH
  if (isRedirect && hasGoneElsewhere(model, failure)) return true
  if (end - start >= LONG_DELAY_MICROS || !(isRetriable(error.code) || group !== undefined)) return false
  const leader = typeof subject === 'string' ? undefined : subject.leader.value
  const hasUnseenLeader =
    isRedirect &&
    leader !== undefined &&
    leader >= 0 &&
    !sight.seesBroker(client, leader) &&
    model.list.endTime - end >= LONG_DELAY_MICROS
  return hasUnseenLeader || !sight.sawAllOf(client, start, model.list.endTime, [apiKey])
}

/** Whether clients get over it by themselves: they retry, rejoin, reset their offset or split their batch. */
function isRepairable({ error: { code, name }, group, rejected }: ErrorSeries): boolean {
  if (name === 'MESSAGE_TOO_LARGE') return rejected.every(({ records }) => records > 1)
  return isRetriable(code) || group !== undefined || RESEND_ERRORS.includes(code) || code === ERROR.OFFSET_OUT_OF_RANGE
}

/** Whether the exchange that repairs a failure can be among those that were left out of a saved file. */
function mayBeRepairedInGap(sight: Sight, series: ErrorSeries, { start }: Failure): boolean {
  const { client, apiKey, error, group, outsiderCommit } = series
  if (!isRepairable(series)) return false
  if (group !== undefined && outsiderCommit === undefined) return !sight.keptAll(start, Infinity, showsMembership)
  const uses = error.name.startsWith('UNKNOWN_TOPIC') ? [API.Produce, API.Fetch] : []
  return !sight.keptAllOf(client, start, Infinity, [apiKey, ...uses])
}

/** A follower can lack an offset that the leader then serves (KIP-392). */
const isFollowerBehind = ({ client, error, failures }: ErrorSeries): boolean =>
  error.code === ERROR.OFFSET_OUT_OF_RANGE &&
  failures.every(
    ({ subject }) =>
      typeof subject !== 'string' && subject.readers?.get(client)?.some((one) => one.fetching.wasServedElsewhere),
  )

/** A topic can come back without the failed request being repeated: the client writes to it, or fetches it by its new id. */
function hasFoundTopic({ partitions, topics }: ClusterModel, series: ErrorSeries, { subject, end }: Failure): boolean {
  const { client, apiKey, error } = series
  if (!error.name.startsWith('UNKNOWN_TOPIC')) return false
  if (typeof subject !== 'string') {
    const successor = subject.topic.partitions.get(subject.index)
    if (successor !== subject) return (successor?.lastUsed ?? -Infinity) > end
    const isRenewed = partitions.topicEnds.some(({ renewal }) => renewal !== undefined)
    return isRenewed && topics.unnamed.has(subject.topic.name) && (client.lastSuccess[apiKey] ?? -Infinity) > end
  }
  const isUsed = (index: number): boolean => (partitions.named(subject, index)?.lastUsed ?? -Infinity) > end
  return (
    apiKey === API.Metadata &&
    Array.from({ length: topics.partitionCounts.get(subject) ?? 0 }, (_, i) => i).some(isUsed)
  )
}

function judgeSeries(model: ClusterModel, sight: Sight, series: ErrorSeries, count: number): JudgedSeries | undefined {
  const { client, apiKey, error, group, failures, rejected } = series
  // The partition can have gone to another member, whose commit then counts.
  const isCommittedByOther = ({ subject, end }: Failure): boolean =>
    group !== undefined &&
    series.outsiderCommit === undefined &&
    typeof subject !== 'string' &&
    (subject.groups?.get(group)?.lastCommit ?? -1) > end
  const isOver = (one: Failure): boolean => isCommittedByOther(one) || hasFoundTopic(model, series, one)
  const open = failures.filter((one) => one.repairedAt === undefined && !isOver(one))
  const hasLostRecords = rejected.some(({ resend, records }) => records > 0 && resend?.storedAt === undefined)
  const isRepaired = failures.length > 0 && open.length === 0 && !hasLostRecords
  // Nodes learn of each other's changes through errors.
  if (client.node !== undefined && (isRetriable(error.code) || isRepaired)) return undefined
  // A client that tries again much later has not been waiting.
  const delayOf = ({ start, end, repairedAt = end }: Failure): number =>
    Math.min(repairedAt, end + LONG_RECOVERY_MICROS / 2) - start
  // Otherwise it can be several short failures.
  const isUnbroken = (one: Failure): boolean => sight.keptAllOf(client, one.start, one.start + delayOf(one), [apiKey])
  const delay = failures.filter(isUnbroken).reduce((max, one) => Math.max(max, delayOf(one)), 0)
  const isStarting =
    isTransientError(error.code) || (apiKey === API.Metadata && STALE_METADATA_ERRORS.includes(error.code))
  const isLong = delay >= (isStarting ? LONG_START_MICROS : LONG_RECOVERY_MICROS)
  const judged = (severity: FindingSeverity | undefined): JudgedSeries | undefined =>
    severity && { severity, open, isRepaired, hasLostRecords, delay, isLong }
  if (isRepaired && isLong) return judged('warning')
  if (isRepaired) return judged(isStarting || isFollowerBehind(series) ? undefined : 'info')
  const mayBeRepaired = (one: Failure): boolean =>
    mayBeRepairedUnseen(model, sight, series, one) || (!isLong && mayBeRepairedInGap(sight, series, one))
  // With no failure open, only the resending of a rejected batch is in question.
  const isUnknown =
    open.length > 0 ? open.every(mayBeRepaired) : failures.some((one) => mayBeRepairedInGap(sight, series, one))
  const attempts = open.reduce((max, one) => Math.max(max, one.attempts), 0)
  const severity = severityOf(apiKey, error, Math.min(count, attempts))
  return judged(isUnknown && (severity ?? REDIRECT_ERRORS.includes(error.code)) ? 'info' : severity)
}

interface Sighted {
  readonly frames: readonly FrameIndex[]
  readonly path: string | undefined
  readonly quote: string
}

function describeSeries(
  model: ClusterModel,
  series: ErrorSeries,
  judged: JudgedSeries,
  { frames, path, quote }: Sighted,
): FindingVerdict {
  const { client, apiKey, error, failures, group = '', outsiderCommit } = series
  const { severity, open, isRepaired, hasLostRecords, delay, isLong } = judged
  const failed = (open.length > 0 ? open : failures).map(({ subject }) => subject)
  const names = failed.map((subject) => (typeof subject === 'string' ? model.topics.nameOf(subject) : subject.name))
  const subjects = formatNames(unique(names).filter(Boolean))
  const got = `${client.name} got ${error.name} for ${apiName(apiKey)}${subjects && ` (${subjects})`}`
  const later = `a later request succeeded${isLong ? ` after ${formatDuration(delay)}` : ''}`
  const outsider =
    outsiderCommit !== undefined &&
    step(
      'A commit from outside the group',
      `The client commits without having joined group ${group}, which has members.`,
      inFrame(outsiderCommit, 'body.GenerationIdOrMemberEpoch'),
    )
  const advice = outsider
    ? `A consumer that assigns its partitions itself needs a group id that no subscribing consumer uses. ${NEW_GROUP_CAVEAT}`
    : adviseOnError(error, apiKey, client)
  // A nested error code can be elsewhere in other responses.
  const topLevelPath = path === 'body.ErrorCode' && path
  const [repaired, lasting] = [isLong ? 'delayed' : 'recovered', hasLostRecords ? 'lost' : 'failed'] as const
  return {
    severity,
    outcome: isRepaired ? repaired : lasting,
    error: error.code,
    what: `${got}${isRepaired ? `; ${later}` : ''}.${quote}${outsider ? ` ${outsider.text}` : ''}`,
    advice: (isRepaired && !isLong) || isAbsence(apiKey, error.name) ? '' : advice,
    evidence: [
      step('The request fails', `${got}.`, inFrame(model.list.partner(frames[0]!)), inFrame(frames[0]!, path)),
      outsider,
      frames.length > 1 &&
        step('The error repeats', `It happens ${formatTimes(frames.length)}.`, inFrame(frames.at(-1)!, topLevelPath)),
      isRepaired &&
        step('The client recovers', `Then ${later}.`, inFrame(failures.at(-1)!.repairedBy ?? -1, topLevelPath)),
    ],
    targets: failed.includes('') ? undefined : failed,
    explains(other, self) {
      if (other.client !== client.name) return false
      if (other.code === 'retries') return other.error === error.code && other.scope.sharesApi(self.scope)
      return severity !== 'info' && isStormAfter(other, self.start) && overlaps(other, self) && setsOff(self, other)
    },
  }
}

/** Whether the requests of a storm repeat those that failed, or look for another broker for them. */
function setsOff({ scope, error }: ScopedFinding, { scope: storm }: ScopedFinding): boolean {
  if (storm.sharesApi(scope)) return storm.isFailing
  const isAboutIt = storm.apiKeys.includes(API.Metadata) ? storm.touches(scope.targets) : storm.sharesGroup(scope)
  return storm.isLookup && isAboutIt && isRetriable(error!)
}
