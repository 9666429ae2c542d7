/** What can go wrong with a request of any API. */
import { getApi } from '../../catalog/apis.ts'
import { formatProblem } from '../../layout/format-problem.ts'
import { isBroken } from '../../layout/problem.ts'
import { inRange } from '../../schema/versions.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import type { FrameError } from '../facts/frame-facts.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { layoutOf } from '../../conversation/message-body.ts'
import { remember } from '../../conversation/remember.ts'
import { isRetriable } from '../retries.ts'
import type { Session } from '../summary/cluster.ts'
import { isRoutineError, isTransientError } from '../usual-errors.ts'
import { formatCount, formatDuration, formatNames } from '../../conversation/wording.ts'
import { adviceFor, locateError } from './error-text.ts'
import type { FindingSeverity } from './finding-log.ts'
import { type Rule, type SeenFrame, settled } from './rule.ts'

export const titleOf = (list: FrameList, frame: number): string =>
  `${apiName(list.apiKey(frame))} v${String(list.version(frame))}`

export const malformedFrame: Rule = ({ list, notes, cluster, report }) => {
  const lastMalformed = new WeakMap<Session, number>()
  /** A side that cannot parse a frame normally closes the connection. */
  const isTolerated = (frame: number): boolean =>
    list.isResponse(frame) ? cluster.sessionOf(list.connection(frame)).lastRequest > frame : list.partner(frame) >= 0
  const check = (frame: SeenFrame): void => {
    if (!notes.details.isMalformed) return
    const { session, index } = frame
    const isResponse = list.isResponse(index)
    const title = `${titleOf(list, index)} ${isResponse ? 'response' : 'request'}`
    if (!isResponse) lastMalformed.set(session, index)
    report(frame, title, () => {
      const problem = layoutOf(frame).problems.find(({ severity }) => isBroken(severity))
      const what = `${session.client} ${isResponse ? 'received' : 'sent'} a malformed ${title}.${problem ? ` ${formatProblem(problem).replace(/\. .*/, '.')}` : ''}`
      return {
        path: problem?.path,
        judge: (frames) =>
          frames.every(isTolerated) || (isResponse && problem?.code === 'trailing-bytes')
            ? {
                severity: 'info',
                what,
                advice: isResponse ? 'The client likely tolerates it.' : 'The broker responded anyway.',
              }
            : {
                severity: 'error',
                what,
                advice: `Correct or upgrade the ${isResponse ? 'broker or proxy' : 'client'}; decoding the frame shows the likely fix.`,
              },
      }
    })
  }
  return {
    request: check,
    response: check,
    close(session) {
      if (session.connection.protocol !== 'other' || session.listener.lastResponse === undefined)
        return session.pending >= 0 && (lastMalformed.get(session) ?? -1) >= cluster.oldestPending(session)
      return report({ session, index: -1 }, session.broker, () =>
        settled(
          'error',
          `A client at ${session.host} sent bytes that are not a Kafka request, and ${session.broker} closed the connection.`,
          'Check for an HTTP client or health check on this port. A request starts with its size as a big-endian int32.',
        ),
      )
    },
  }
}

export const unsupportedVersion: Rule = ({ list, cluster, report }) => {
  const found = (session: Session, index: number, evidence: string, path = 'header.apiVersion'): true =>
    report({ session, index }, titleOf(list, index), () =>
      settled(
        'error',
        `${session.client} sends ${titleOf(list, index)}, ${evidence}`,
        'Upgrade the older side, or let the client negotiate versions (librdkafka: api.version.request=true; kafka-python: api_version; sarama: Config.Version).',
        path,
      ),
    )
  /** Undefined if the broker should support the request. */
  const objection = ({ listener }: Session, apiKey: number, version: number): string | undefined => {
    const offered = listener.versions?.find((one) => one.apiKey === apiKey)
    if (listener.versions && !offered) return 'an API that the broker does not support'
    if (offered && (version < offered.minVersion || version > offered.maxVersion))
      return `but the broker supports only v${String(offered.minVersion)} to v${String(offered.maxVersion)}`
    const current = getApi(apiKey)?.brokerVersions ?? null
    // Kafka 4 rejects Produce v0 to v2 but still announces them, because librdkafka looks for them (KAFKA-18659).
    const isRemoved = apiKey === API.Produce && version < 3 && (offered?.maxVersion ?? Infinity) >= 12
    if (isRemoved || (!offered && current && version < current.lo))
      return 'which the broker likely no longer supports (Kafka 4.0 removed it)'
    return offered || inRange(current, version) ? undefined : 'which the broker likely does not support'
  }
  return {
    error(frame, { code, name }) {
      if (code !== ERROR.UNSUPPORTED_VERSION || frame.apiKey === API.ApiVersions) return false
      const { path, quote } = locateError(frame, code)
      return found(frame.session, frame.index, `which the broker rejects with ${name}.${quote}`, path)
    },
    close(session) {
      const request = session.pending < 0 ? session.unconfirmed : cluster.oldestPending(session)
      const reason = request < list.first ? undefined : objection(session, list.apiKey(request), list.version(request))
      return reason !== undefined && found(session, request, `${reason}: it closed the connection.`)
    },
  }
}

export const throttled: Rule = ({ notes, factsOf, report }) => ({
  response(frame) {
    if (frame.facts.throttle === 0 || notes.details.isMalformed) return
    const { apiKey, session } = frame
    const quota =
      apiKey === API.Produce
        ? 'producer_byte_rate'
        : apiKey === API.Fetch
          ? 'consumer_byte_rate'
          : 'controller_mutation_rate'
    report(frame, quota, () => ({
      path: 'body.ThrottleTimeMs',
      judge: (frames) => ({
        severity: 'warning',
        what: `${session.client} exceeds a quota: the broker throttled it for up to ${formatDuration(1000 * frames.reduce((max, one) => Math.max(max, factsOf(one).throttle), 0))} after ${apiName(apiKey)}.`,
        advice: `Send less, or raise its quota (${quota} or request_percentage).`,
      }),
    }))
  },
})

/** Healthy clients get these while a topic is created or a leader moves. */
const STALE_METADATA: readonly number[] = [
  ERROR.UNKNOWN_TOPIC_OR_PARTITION,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.FENCED_LEADER_EPOCH,
  ERROR.UNKNOWN_LEADER_EPOCH,
  ERROR.UNKNOWN_TOPIC_ID,
]
const MANY_RETRIES = 5

export const retries: Rule = ({ notes, report }) => ({
  request(frame) {
    const cause = notes.retryCause
    if (cause === undefined) return
    const { apiKey, session } = frame
    const isProduce = apiKey === API.Produce
    // Other requests repeat with the same bytes without being retries.
    if (!isProduce && (cause === 'no response' || apiKey === API.Metadata || !isRetriable(cause.code))) return
    if (cause !== 'no response' && isTransientError(cause.code)) return
    const reason = cause === 'no response' ? cause : cause.name
    report(frame, `${String(apiKey)} ${reason}`, () => ({
      path: isProduce ? 'body.TopicData[0].PartitionData[0].Records' : undefined,
      judge: ({ length }) => ({
        severity: length >= MANY_RETRIES || cause === 'no response' ? 'warning' : 'info',
        what: `${session.client} retried ${apiName(apiKey)} ${formatCount(length, 'time')} after ${reason}.`,
        advice: `${cause === 'no response' ? 'Check request.timeout.ms' : 'Remove the cause, or raise retry.backoff.ms'}.${isProduce ? ' Without enable.idempotence=true, retries can duplicate or reorder records.' : ''}`,
      }),
    }))
  },
})

/** An error that clients retry is persistent after this many attempts without success. */
const PERSISTENT = 3

function severityOf(
  apiKey: number,
  { code, name }: FrameError,
  count: number,
  hasRecovered: boolean,
): FindingSeverity | undefined {
  const isPersistent = !hasRecovered && count >= PERSISTENT
  if (isTransientError(code)) return isPersistent ? 'warning' : undefined
  if (apiKey === API.Metadata && STALE_METADATA.includes(code))
    return hasRecovered ? undefined : isPersistent ? 'error' : 'info'
  // To an admin client, "there is none" is an ordinary result.
  if (/NOT_FOUND$|^UNKNOWN_TOPIC/.test(name) && /Describe|Delete|OffsetFetch/.test(apiName(apiKey))) return 'info'
  const mayPass = hasRecovered || (!isPersistent && apiKey !== API.Produce)
  if (name === 'ELECTION_NOT_NEEDED' || (mayPass && STALE_METADATA.includes(code))) return 'info'
  return mayPass && isRetriable(code) ? 'warning' : 'error'
}

export const errorResponse: Rule = ({ list, notes, factsOf, report }) => {
  /** By API, then by client and topic or group: the latest successful response after an error. */
  const successes = new Map<number, Map<string, number>>()
  const subjectsOf = (response: number, topics = factsOf(response).topics): readonly string[] =>
    topics.length > 0 ? topics : [factsOf(list.partner(response)).groups.join(' or ')]
  const failedIn = (response: number): readonly string[] => subjectsOf(response, factsOf(response).failedTopics ?? [])
  return {
    response({ apiKey, index, session, facts: { errors, failedTopics } }) {
      const watched = successes.get(apiKey)
      if (!watched || (errors.length > 0 && !failedTopics)) return
      for (const subject of [...subjectsOf(index), ...subjectsOf(index, [])]) {
        const key = `${subject}\n${session.client}`
        if (watched.has(key) && failedTopics?.includes(subject) !== true) watched.set(key, index)
      }
    },
    error(frame, error) {
      const { apiKey } = frame
      const { code, name } = error
      if (isRoutineError(apiKey, code) && (!isTransientError(code) || apiKey === API.Heartbeat)) return true
      const { client } = frame.session
      const watched = successes.get(apiKey) ?? new Map<string, number>()
      successes.set(apiKey, watched)
      for (const key of failedIn(frame.index).map((subject) => `${subject}\n${client}`))
        if (!watched.has(key)) remember(watched, key, -1)
      const isOpen = (response: number): boolean =>
        failedIn(response).some((subject) => (watched.get(`${subject}\n${client}`) ?? -1) < response)
      return report(frame, `${String(apiKey)} ${name}`, () => {
        const { path, quote } = locateError(frame, code)
        return {
          path,
          judge(frames) {
            const open = frames.filter(isOpen).length
            const severity = severityOf(apiKey, error, open, open === 0)
            if (!severity) return undefined
            const subjects = formatNames([...new Set(frames.flatMap(failedIn).map(notes.topicName))].filter(Boolean))
            const later = open === 0 && isRetriable(code) ? '; a later request succeeded' : ''
            const what = `${client} got ${name} for ${apiName(apiKey)}${subjects && ` (${subjects})`}${later}.${quote}`
            return { severity, what, advice: adviceFor(error) }
          },
        }
      })
    },
  }
}
