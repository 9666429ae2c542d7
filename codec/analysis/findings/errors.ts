/** Error codes and retries that no other rule explains. Their severity comes from what follows. */
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { pushBounded } from '../../conversation/bounded-collections.ts'
import { formatDuration, formatNames } from '../../bytes/quantities.ts'
import type { FrameError } from '../facts/frame-facts.ts'
import type { Failure } from '../model/failures.ts'
import type { Group } from '../model/members.ts'
import type { Client } from '../model/parties.ts'
import { isRetriable } from '../model/retries.ts'
import type { Resend, Write } from '../model/writes.ts'
import { isMembershipError, isRoutineError, isTransientError } from '../usual-errors.ts'
import { adviseOnError, locateError } from './error-text.ts'
import type { FindingSeverity } from './finding-log.ts'
import {
  formatTimes,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
  type FindingRule,
  type SeenFrame,
  sumOf,
} from './rule.ts'
import { adviseFor } from './settings.ts'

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

/** To an admin client, "there is none" is an ordinary result: it tries another API, or creates the topic. */
const isAbsence = (apiKey: number, name: string): boolean =>
  /NOT_FOUND$|^UNKNOWN_TOPIC/.test(name) && /Describe|Delete|OffsetFetch/.test(apiName(apiKey))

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

/** What the occurrences of one finding have collected. */
interface Collected {
  readonly failures: Failure[]
  /** Batches that are lost unless they are sent again. */
  readonly rejected: Write[]
}

export const errorResponse: FindingRule = ({ list, model, report }) => {
  /** A capture of one broker cannot show the retry at another. A client that is still lost comes back sooner. */
  const hasGoneElsewhere = ({ start, end }: Failure): boolean => {
    const served = [...model.parties.listeners.values()].filter(({ lastResponse }) => lastResponse > -Infinity)
    if (end - start >= LONG_DELAY_MICROS || new Set(served.map((one) => model.brokers.nodeAt(one) ?? one)).size > 1)
      return false
    return (
      list.endTime - end >= LONG_DELAY_MICROS ||
      list.connections.some(({ closed }) => closed?.by === 'broker' && closed.time > end)
    )
  }
  const collected = new WeakMap<Client, Map<string, Collected>>()
  const collect = (client: Client, key: string): Collected => {
    const own = collected.get(client) ?? new Map<string, Collected>()
    collected.set(client, own)
    if (!own.has(key)) own.set(key, { failures: [], rejected: [] })
    return own.get(key)!
  }
  return {
    error(frame, error) {
      const { apiKey, session, asked } = frame
      const { code, name } = error
      if (isRoutineError(apiKey, code) && (!isTransientError(code) || apiKey === API.Heartbeat)) return true
      const { party } = session
      const group = isMembershipError(code) ? asked?.facts.groups.at(-1) : undefined
      // A request that was on its way when its member left.
      if (group !== undefined && hasJustLeft(model.groups.all.get(group), frame)) return true
      // The partition can have gone to another member, whose commit then counts.
      const isCommittedByOther = ({ subject, end }: Failure): boolean =>
        group !== undefined && typeof subject !== 'string' && (subject.groups?.get(group)?.lastCommit ?? -1) > end
      const key = `${apiKey} ${name} ${party.host}`
      const { failures, rejected } = collect(party, key)
      const fresh = model.failures.latest.filter((one) => (one.code ?? code) === code)
      for (const { failure } of fresh)
        if (failure.attempts === 1 || !failures.includes(failure)) pushBounded(failures, failure)
      if (!isRetriable(code) && !RESEND_ERRORS.includes(code))
        for (const write of asked?.writes ?? []) if (write.error?.code === code) pushBounded(rejected, write)
      return report(frame, key, () => {
        const { path, quote } = locateError(frame, code)
        return {
          path,
          judge(frames) {
            const open = failures.filter((one) => one.repairedAt === undefined && !isCommittedByOther(one))
            const lost = sumOf(rejected, ({ resend, records }) => (resend?.storedAt === undefined ? records : 0))
            const isRepaired = failures.length > 0 && open.length === 0 && lost === 0
            // A client that tries again much later has not been waiting.
            const delay = failures.reduce(
              (max, { start, end, repairedAt = end }) =>
                Math.max(max, Math.min(repairedAt, end + LONG_RECOVERY_MICROS / 2) - start),
              0,
            )
            const isStarting =
              isTransientError(code) || (apiKey === API.Metadata && STALE_METADATA_ERRORS.includes(code))
            const isLong = delay >= (isStarting ? LONG_START_MICROS : LONG_RECOVERY_MICROS)
            const attempts = Math.min(
              frames.length,
              open.reduce((max, one) => Math.max(max, one.attempts), 0),
            )
            const isRedirected = open.length > 0 && REDIRECT_ERRORS.includes(code) && open.every(hasGoneElsewhere)
            const severity = isRedirected
              ? 'info'
              : !isRepaired
                ? severityOf(apiKey, error, attempts)
                : isLong
                  ? 'warning'
                  : isStarting
                    ? undefined
                    : 'info'
            // Nodes learn of each other's changes through errors.
            if (!severity || (party.node !== undefined && (isRetriable(code) || isRepaired))) return undefined
            const names = (open.length > 0 ? open : failures).map(({ subject }) =>
              typeof subject === 'string' ? model.topics.nameOf(subject) : subject.name,
            )
            const subjects = formatNames([...new Set(names)].filter(Boolean))
            const later = isRepaired
              ? `; a later request succeeded${isLong ? ` after ${formatDuration(delay)}` : ''}`
              : ''
            return {
              severity,
              outcome: isRepaired ? (isLong ? 'delayed' : 'recovered') : lost > 0 ? 'lost' : 'failed',
              error: code,
              what: `${party.name} got ${name} for ${apiName(apiKey)}${subjects && ` (${subjects})`}${later}.${quote}`,
              advice: (isRepaired && !isLong) || isAbsence(apiKey, name) ? '' : adviseOnError(error, party),
              explains: (other) =>
                other.client === party.name &&
                (other.code === 'retries'
                  ? other.error === code
                  : other.code === 'request-storm' && severity !== 'info'),
            }
          },
        }
      })
    },
  }
}

const MANY_RETRIES = 5

export const retries: FindingRule = ({ list, model, report }) => {
  const resends = new WeakMap<Client, Resend[]>()
  return {
    request(frame) {
      const cause = model.retryCause
      if (cause === undefined) return
      const { apiKey, session, asked } = frame
      const { party } = session
      const isProduce = apiKey === API.Produce
      // Other requests repeat with the same bytes without being retries.
      if (!isProduce && (cause === 'no response' || apiKey === API.Metadata || !isRetriable(cause.code))) return
      if (party.node !== undefined || (cause !== 'no response' && isTransientError(cause.code))) return
      const error = cause === 'no response' ? undefined : cause
      const own = resends.get(party) ?? []
      resends.set(party, own)
      for (const { resend } of asked?.writes ?? []) if (resend?.attempts.length === 2) pushBounded(own, resend)
      report(frame, `${apiKey} ${error?.name ?? ''}`, () => ({
        path: isProduce ? 'body.TopicData[0].PartitionData[0].Records' : undefined,
        judge(frames) {
          const isRepaired = (party.lastSuccess[apiKey] ?? -Infinity) >= list.time(frames.at(-1)!)
          const related = isProduce
            ? own.filter(({ attempts }) =>
                attempts.some((one) => one.error?.code === error?.code && one.outcome !== 'stored'),
              )
            : []
          const delay = related.reduce(
            (max, { attempts, storedAt = attempts.at(-1)!.time }) => Math.max(max, storedAt - attempts[0]!.time),
            0,
          )
          const isLong = delay >= LONG_RECOVERY_MICROS
          const isSerious = isLong || (!isRepaired && (frames.length >= MANY_RETRIES || !error))
          const isIdempotent = related.some(({ attempts }) => attempts[0]!.producerId >= 0)
          const result = !isRepaired
            ? ''
            : isIdempotent && !error
              ? ' It is idempotent, so the broker stored the batch once.'
              : ' It succeeded.'
          return {
            severity: isSerious ? 'warning' : 'info',
            outcome: !isRepaired ? 'failed' : isLong ? 'delayed' : 'recovered',
            error: error?.code,
            what: `${party.name} retried ${apiName(apiKey)} ${formatTimes(frames.length)} after ${error?.name ?? 'no response'}${isLong ? `, for ${formatDuration(delay)}` : ''}.${result}`,
            advice: !isSerious
              ? ''
              : adviseFor(
                  party,
                  error
                    ? 'Remove the cause, or raise {retryBackoff}.'
                    : 'Check the broker and the network, and {responseTimeout}.',
                ),
          }
        },
      }))
    },
  }
}
