/** What can go wrong with a request of any API. */
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { decodeListedFrame } from '../../conversation/message-body.ts'
import { formatDuration } from '../../bytes/quantities.ts'
import { formatProblem } from '../../layout/format-problem.ts'
import { isBroken } from '../../layout/problem.ts'
import { inRange } from '../../schema/versions.ts'
import type { Session } from '../model/parties.ts'
import { locateError } from './error-text.ts'
import { failureDraft, isWithinMargin, type FindingRule, type SeenFrame } from './rule.ts'
import { hasSetting, settingOf } from './settings.ts'
import { closeOf, endsOf, inFrame, openingOf, step } from './evidence.ts'
import { findFatalSubscriptions } from './assignments.ts'

export const titleOf = (list: FrameList, frame: number): string =>
  `${apiName(list.apiKey(frame))} v${String(list.version(frame))}`

export const malformedFrame: FindingRule = ({ list, model, listenerOf, report }) => {
  const { parties } = model
  const lastMalformed = new WeakMap<Session, number>()
  /** A side that cannot parse a frame normally closes the connection. */
  const isTolerated = (frame: number): boolean =>
    list.isResponse(frame) ? parties.sessionOf(list.connection(frame)).lastRequest > frame : list.partner(frame) >= 0
  const check = (frame: SeenFrame): void => {
    if (!frame.details.isMalformed) return
    const { session, index } = frame
    const isResponse = list.isResponse(index)
    const title = `${titleOf(list, index)} ${isResponse ? 'response' : 'request'}`
    if (!isResponse) lastMalformed.set(session, index)
    report(frame, title, () => {
      const layout = decodeListedFrame(frame)
      const problem = layout.problems.find(({ severity }) => isBroken(severity))
      const what = `${session.client} ${isResponse ? 'received' : 'sent'} a malformed ${title}.${problem ? ` ${formatProblem(problem).replace(/\. .*/, '.')}` : ''}`
      // A field that could not be read has no row. Its bytes do.
      const row = problem ? layout.at(Math.min(problem.start, layout.end(0) - 1)) : -1
      const isRead = problem !== undefined && layout.row(problem.path) >= 0
      const evidence = [
        step('A frame is malformed', what, inFrame(index, isRead ? problem.path : row >= 0 && layout.path(row))),
      ]
      return {
        path: problem?.path,
        judge: (frames) =>
          frames.every(isTolerated) || (isResponse && problem?.code === 'trailing-bytes')
            ? {
                severity: 'info',
                outcome: 'recovered',
                what,
                evidence,
                advice: isResponse ? 'The client likely tolerates it.' : 'The broker responded anyway.',
              }
            : {
                severity: 'error',
                outcome: 'failed',
                what,
                evidence,
                advice: `Correct or upgrade the ${isResponse ? 'broker or proxy' : 'client'}; decoding the frame shows the likely fix.`,
              },
      }
    })
  }
  return {
    review: (sight) => findFatalSubscriptions(model, sight),
    request: check,
    response: check,
    close(session) {
      if (session.connection.protocol !== 'other' || session.listener.lastResponse === -Infinity)
        return session.pending >= 0 && (lastMalformed.get(session) ?? -1) >= parties.oldestPending(session)
      return report({ session, index: -1 }, session.broker, () =>
        failureDraft({
          what: () =>
            `A client at ${session.host} sent bytes that are not a Kafka request, and ${listenerOf(session)} closed the connection.`,
          advice:
            'Check for an HTTP client or health check on this port. A request starts with its size as a big-endian int32.',
          evidence: [
            step(
              'This is not Kafka',
              'A connection carries another protocol, and the broker closes it.',
              openingOf(session),
              closeOf(session),
            ),
          ],
        }),
      )
    },
  }
}

export const unsupportedVersion: FindingRule = ({ list, model: { parties }, report }) => {
  const found = (session: Session, index: number, evidence: string, path = 'header.apiVersion'): true =>
    report({ session, index }, titleOf(list, index), () =>
      failureDraft({
        what: () => `${session.client} sends ${titleOf(list, index)}, ${evidence}`,
        advice: `Upgrade the older side${hasSetting(session.party, 'apiVersion') ? `, or change ${settingOf(session.party, 'apiVersion')}` : ', and let the client negotiate versions'}.`,
        evidence: [
          step(
            'The request and its version',
            `${session.client} sends ${titleOf(list, index)}.`,
            inFrame(list.isResponse(index) ? list.partner(index) : index, 'header.apiVersion'),
          ),
          list.isResponse(index)
            ? step('The version is rejected', 'The broker rejects it.', inFrame(index, path))
            : step('The connection is closed', 'The broker closes the connection.', closeOf(session)),
        ],
        path,
      }),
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
      const request = session.pending < 0 ? session.unconfirmed : parties.oldestPending(session)
      const reason = request < list.first ? undefined : objection(session, list.apiKey(request), list.version(request))
      return reason !== undefined && found(session, request, `${reason}: it closed the connection.`)
    },
  }
}

/** Every API also counts against request_percentage. */
const QUOTAS: Readonly<Record<string, string>> = {
  Produce: 'producer_byte_rate',
  Fetch: 'consumer_byte_rate',
  ShareFetch: 'consumer_byte_rate',
  CreateTopics: 'controller_mutation_rate',
  CreatePartitions: 'controller_mutation_rate',
  DeleteTopics: 'controller_mutation_rate',
}

export const throttled: FindingRule = ({ list, factsOf, report }) => ({
  response(frame) {
    if (frame.facts.throttle === 0 || frame.details.isMalformed) return
    const { apiKey, session } = frame
    const quota = QUOTAS[apiName(apiKey)] ?? ''
    report(frame, quota, () => ({
      path: 'body.ThrottleTimeMs',
      judge: (frames) => ({
        severity: 'warning',
        outcome: 'delayed',
        what: `${session.client} exceeds a quota: the broker throttled it for up to ${formatDuration(1000 * frames.reduce((max, one) => Math.max(max, factsOf(one).throttle), 0))} after ${apiName(apiKey)}.`,
        advice: `Send less, or raise its quota (${quota ? `${quota} or ` : ''}request_percentage).`,
        evidence: [
          step(
            'The client is throttled',
            'The broker tells it to wait.',
            ...endsOf(frames).map((one) => inFrame(one, 'body.ThrottleTimeMs')),
          ),
        ],
        explains: (other) =>
          other.code === 'consumer-lag' &&
          other.client === session.client &&
          isWithinMargin(other, list.time(frames[0]!), list.time(frames.at(-1)!)),
      }),
    }))
  },
})
