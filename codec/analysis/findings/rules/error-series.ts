/** Judges the error codes of one client by what follows them. `errors.ts` collects and words them. */
import { unique } from '../../../bytes/lists.ts'
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import type { FrameError } from '../../facts/frame-facts.ts'
import type { Failure } from '../../model/failures.ts'
import type { Client } from '../../model/parties.ts'
import { isRetriable } from '../../model/retries.ts'
import type { Write } from '../../model/writes.ts'
import { isTransientError } from '../../usual-errors.ts'
import type { FindingSeverity } from '../finding.ts'
import { LONG_DELAY_MICROS, LONG_RECOVERY_MICROS } from '../rule.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Sight } from '../../model/sight.ts'
import { showsMembership } from '../../api-traits.ts'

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
export const RESEND_ERRORS: readonly number[] = [ERROR.OUT_OF_ORDER_SEQUENCE_NUMBER, ERROR.UNKNOWN_PRODUCER_ID]
/** An error that clients retry is persistent after this many attempts without success. */
const MIN_PERSISTENT_ATTEMPTS = 3
/** A new coordinator or topic can take this long to be ready. */
const LONG_START_MICROS = 15e6

/** To an admin client, "there is none" is an ordinary result: it tries another API, creates the topic, or does without ACLs. */
export const isAbsence = (apiKey: number, name: string): boolean =>
  (/NOT_FOUND$|^UNKNOWN_TOPIC/.test(name) && /Describe|Delete|OffsetFetch/.test(apiName(apiKey))) ||
  (name === 'SECURITY_DISABLED' && apiName(apiKey) === 'DescribeAcls')

/** For a failure that no later success repairs. */
function severityOf(
  { apiKey, error: { code, name }, isVerification }: ErrorSeries,
  attempts: number,
): FindingSeverity | undefined {
  const isPersistent = attempts >= MIN_PERSISTENT_ATTEMPTS
  if (isVerification) return isPersistent ? 'warning' : 'info'
  if (isTransientError(code)) return isPersistent ? 'warning' : undefined
  if (apiKey === API.Metadata && STALE_METADATA_ERRORS.includes(code)) return isPersistent ? 'error' : 'info'
  if (isAbsence(apiKey, name)) return 'info'
  const mayPass = !isPersistent && apiKey !== API.Produce
  if (name === 'ELECTION_NOT_NEEDED' || (mayPass && STALE_METADATA_ERRORS.includes(code))) return 'info'
  return mayPass && isRetriable(code) ? 'warning' : 'error'
}

/** What the occurrences of one episode have collected. Path and quote are those of the first. */
export interface ErrorEpisode {
  readonly path: string | undefined
  readonly quote: string
  /** The first commit that it sent without being a member, with generation -1; otherwise undefined. */
  outsiderCommit: FrameIndex | undefined
  readonly failures: Failure[]
  /** Batches that are lost unless they are sent again. */
  readonly rejected: Write[]
}

/** One error code that one client gets for one API, in one or more episodes. */
export interface ErrorSeries extends ErrorEpisode {
  readonly client: Client
  readonly apiKey: number
  readonly error: FrameError
  /** Set if the error is about membership in this group. */
  readonly group: string | undefined
  /** Whether it only says that a transaction could not be verified, or came while the coordinator was gone. */
  readonly isVerification: boolean
}

export interface JudgedSeries {
  readonly severity: FindingSeverity
  /** The failures without a later success. */
  readonly open: readonly Failure[]
  readonly isRepaired: boolean
  readonly hasLostRecords: boolean
  /** The longest time until a repair, and whether that is long. */
  readonly delay: Micros
  readonly isLong: boolean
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

export function judgeSeries(
  model: ClusterModel,
  sight: Sight,
  series: ErrorSeries,
  count: number,
): JudgedSeries | undefined {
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
  const severity = severityOf(series, Math.min(count, attempts))
  return judged(isUnknown && (severity ?? REDIRECT_ERRORS.includes(error.code)) ? 'info' : severity)
}
