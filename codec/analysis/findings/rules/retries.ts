/** Requests and batches that are sent again, unless another rule explains why. */
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import { pushBounded, setBounded } from '../../../conversation/bounded-collections.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import type { FrameError } from '../../facts/frame-facts.ts'
import type { Client } from '../../model/parties.ts'
import { isRetriable } from '../../model/retries.ts'
import type { Resend } from '../../model/writes.ts'
import { isTransientError } from '../../usual-errors.ts'
import { explainError } from './error-text.ts'
import type { FindingVerdict } from '../finding.ts'
import { allClients, type FindingRule, formatTimes, LONG_RECOVERY_MICROS } from '../rule.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Sight } from '../../model/sight.ts'
import { endsOf, inFrame, step } from '../evidence.ts'
import { Episodes, instant } from '../episodes.ts'
import { unique } from '../../../bytes/lists.ts'
import type { FailureSubject } from '../../model/failures.ts'

const MANY_RETRIES = 5

/** The retries of one client with one API, after one error or after no response. */
interface RetrySeries {
  readonly client: Client
  readonly apiKey: number
  readonly error: FrameError | undefined
  /** The batches that these retries have resent. */
  readonly resends: readonly Resend[]
  readonly failed: readonly FailureSubject[]
}

interface JudgedRetries {
  readonly isRepaired: boolean
  readonly isSerious: boolean
  readonly isIdempotent: boolean
  readonly delay: Micros
  /** The request before the first retry; -1 if unknown. */
  readonly first: FrameIndex
}

interface RetryEpisode {
  readonly resends: Resend[]
  /** A request also names partitions that have not failed. */
  readonly failed: readonly FailureSubject[]
}

export const retries: FindingRule = ({ model, report }) => {
  const allSeries = new Map<string, Episodes<RetryEpisode>>()
  return {
    request(frame) {
      const cause = model.retryCause
      if (cause === undefined) return
      const { apiKey, session, asked } = frame
      const { party: client } = session
      const error = cause === 'no response' ? undefined : cause
      // Other requests repeat with the same bytes without being retries.
      const isRetry =
        apiKey === API.Produce || (error !== undefined && apiKey !== API.Metadata && isRetriable(error.code))
      // What follows these is a new transaction.
      if (error?.code === ERROR.INVALID_PRODUCER_EPOCH || error?.code === ERROR.PRODUCER_FENCED) return
      if (!isRetry || client.node !== undefined || (error && isTransientError(error.code))) return
      const key = `${apiKey} ${error?.name ?? ''} ${client.name}`
      const episodes = allSeries.get(key) ?? new Episodes()
      setBounded(allSeries, key, episodes)
      const episode = episodes.add(frame, () => ({
        resends: [],
        failed: error ? model.failures.listFailing(client, apiKey).filter(Boolean) : [],
      }))
      for (const { resend } of asked?.writes ?? [])
        if (resend && (resend.attempts.length === 2 || episode.resends.lastIndexOf(resend) < 0))
          pushBounded(episode.resends, resend)
      report(frame, key, () => ({
        path: apiKey === API.Produce ? 'body.TopicData[0].PartitionData[0].Records' : undefined,
        spanOf: (one) => instant(model.list.time(one)),
        judge(frames, sight) {
          const own = episodes.of(frames)
          const failed = own.flatMap((one) => one.failed)
          const series = { client, apiKey, error, failed, resends: unique(own.flatMap(({ resends }) => resends)) }
          return {
            ...describeRetries(model, series, judgeRetries(model, sight, series, frames), frames),
            targets: failed.length > 0 ? failed : undefined,
          }
        },
      }))
    },
  }
}

function judgeRetries(
  model: ClusterModel,
  sight: Sight,
  { client, apiKey, error, resends }: RetrySeries,
  frames: readonly number[],
): JudgedRetries {
  const { list, failures } = model
  const last = list.time(frames.at(-1)!)
  const success = client.lastSuccess[apiKey] ?? -Infinity
  // Without times, only the order of failures and successes tells.
  const isRepaired = success > last || (success === last && !failures.isFailing(client, apiKey))
  const related = resends.filter(({ attempts }) =>
    attempts.some((one) => one.error?.code === error?.code && one.outcome !== 'stored'),
  )
  const delayOf = ({ attempts, storedAt = attempts.at(-1)!.time }: Resend): number => storedAt - attempts[0]!.time
  const since = related[0]?.attempts[0]!.time ?? last
  const isSeen = sight.sawAllOf(client, since, Infinity, [apiKey])
  const isFrequent = frames.length >= MANY_RETRIES && sight.keptAllOf(client, since, Infinity, [apiKey])
  const delay = related.reduce((max, one) => Math.max(max, delayOf(one)), 0)
  const keepsFailing = !isRepaired && (isFrequent || (!error && isSeen))
  return {
    isRepaired,
    delay,
    isSerious: (delay >= LONG_RECOVERY_MICROS && (isSeen || frames.length >= MANY_RETRIES)) || keepsFailing,
    isIdempotent: related.some(({ attempts }) => attempts[0]!.producerId >= 0),
    first: related[0]?.attempts[0]!.request ?? -1,
  }
}

function describeRetries(
  { list, failures }: ClusterModel,
  { client, apiKey, error, failed }: RetrySeries,
  judged: JudgedRetries,
  frames: readonly number[],
): FindingVerdict {
  const { isRepaired, isSerious, isIdempotent, delay, first } = judged
  const isLong = delay >= LONG_RECOVERY_MICROS
  const after = error?.name ?? 'no response'
  const heldUp = isLong ? ` A batch was held up for ${formatDuration(delay)}.` : ''
  const retried = `${client.name} retried ${apiName(apiKey)} ${formatTimes(frames.length)} after ${after}.${heldUp}`
  const success =
    isIdempotent && !error
      ? ' The producer is idempotent, so the broker stored the batch once.'
      : ' A later request succeeded.'
  // A later request can succeed because it leaves out what has failed.
  const failing = new Set(failures.listFailing(client, apiKey))
  const hasGivenUp = failed.length > 0 && failed.every((one) => failing.has(one))
  const repaired = isLong ? 'delayed' : 'recovered'
  return {
    severity: isSerious ? 'warning' : 'info',
    outcome: isRepaired ? repaired : 'failed',
    error: error?.code,
    alike: allClients(`retried ${apiName(apiKey)} after ${after}`),
    what: retried + (isRepaired && !hasGivenUp ? success : ''),
    advice: isSerious && error ? explainError(error) : '',
    evidence: [
      first >= 0 &&
        step(
          'The first attempt fails',
          `The first attempt gets ${after}.`,
          inFrame(first),
          inFrame(list.partner(first)),
        ),
      step(
        'The client retries',
        retried,
        ...endsOf(frames).flatMap((frame) => [inFrame(frame), inFrame(list.partner(frame))]),
      ),
    ],
  }
}
