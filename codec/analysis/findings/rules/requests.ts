/** What can go wrong with a request of any API. */
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import { getApi } from '../../../catalog/apis.ts'
import type { FrameList } from '../../../conversation/frame-list.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import { inRange } from '../../../schema/versions.ts'
import { traitsOf } from '../../api-traits.ts'
import type { Listener, Session } from '../../model/parties.ts'
import { usualError } from '../../usual-errors.ts'
import { locateError } from './error-text.ts'
import { Offers } from './offers.ts'
import type { ScopedFinding } from '../finding.ts'
import { allClients, failureDraft, type FindingRule, isStormAfter, isWithinMargin } from '../rule.ts'
import { hasSetting, settingOf } from './settings.ts'
import { closeOf, endsOf, inFrame, step } from '../evidence.ts'
import { findOwnVersion } from '../../../frame/header.ts'

export const titleOf = (list: FrameList, frame: number): string =>
  `${apiName(list.apiKey(frame), list.version(frame))} v${String(list.version(frame))}`

/** Whether Kafka 4 no longer has this version, or its whole API. */
function isBeforeKafka4(apiKey: number, version: number): boolean {
  const api = getApi(apiKey)
  return api !== undefined && version < (api.brokerVersions?.lo ?? Infinity)
}

const isRepeatOf = (other: ScopedFinding, self: ScopedFinding): boolean =>
  other.client === self.client &&
  other.scope.sharesApi(self.scope) &&
  (other.error === ERROR.UNSUPPORTED_VERSION || isStormAfter(other, self.start))

export const unsupportedVersion: FindingRule = (context) => {
  const { list, model, report } = context
  const { parties } = model
  const offers = new Offers(context)
  /** By listener and API key: the versions that it has responded to. */
  const served = new WeakMap<Listener, Set<number>[]>()
  const found = (session: Session, index: number, evidence: string, path = 'header.apiVersion'): true =>
    report({ session, index }, titleOf(list, index), () =>
      failureDraft({
        // An error code leaves the connection open.
        ...(list.isResponse(index) && { explains: isRepeatOf }),
        alike: allClients(`failed with ${titleOf(list, index)}`),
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
    const versions = served.get(listener) ?? []
    if (versions[apiKey]?.has(version)) return undefined
    const offered = listener.versions?.find((one) => one.apiKey === apiKey)
    if (listener.versions && !offered) return 'an API that the broker does not support'
    if (offered && (version < offered.minVersion || version > offered.maxVersion))
      return `but the broker supports only v${String(offered.minVersion)} to v${String(offered.maxVersion)}`
    // The rest assumes Kafka 4, which neither serves removed versions nor has a controller with ZooKeeper.
    const isOlder = versions.some((all, key) => [...all].some((one) => isBeforeKafka4(key, one)))
    const isFromOlderNode = traitsOf(apiKey).isFromNode === true && isBeforeKafka4(apiKey, version)
    if (isOlder || isFromOlderNode || findOwnVersion({ apiKey, version })) return undefined
    const current = getApi(apiKey)?.brokerVersions ?? null
    // Kafka 4 rejects Produce v0 to v2 but still announces them, because librdkafka looks for them (KAFKA-18659).
    const isRemoved = apiKey === API.Produce && version < 3 && (offered?.maxVersion ?? Infinity) >= 12
    if (isRemoved || (!offered && current && version < current.lo))
      return 'which the broker likely no longer supports (Kafka 4.0 removed it)'
    return offered || inRange(current, version) ? undefined : 'which the broker likely does not support'
  }
  return {
    review: (sight) => offers.review(sight),
    response(frame) {
      const { session, apiKey, index } = frame
      const { listener } = session
      if (apiKey === API.ApiVersions) offers.take(frame)
      let byApi = served.get(listener)
      if (!byApi) served.set(listener, (byApi = []))
      const versions = (byApi[apiKey] ??= new Set())
      versions.add(list.version(index))
    },
    error(frame, { code, name }) {
      if (code !== ERROR.UNSUPPORTED_VERSION || usualError(frame.apiKey, code) !== undefined) return false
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
    if (frame.facts.throttle === 0 || frame.facts.isMalformed) return
    const { apiKey, session } = frame
    const quota = QUOTAS[apiName(apiKey)] ?? ''
    report(frame, quota, () => ({
      path: 'body.ThrottleTimeMs',
      judge: (frames) => ({
        severity: 'warning',
        outcome: 'delayed',
        alike: { ...allClients('exceeded a quota'), kind: quota },
        what: `${session.client} exceeds a quota: the broker throttled it for up to ${formatDuration(1000 * frames.reduce((max, one) => Math.max(max, factsOf(one).throttle), 0))} after ${apiName(apiKey)}.`,
        advice: `Send less, or raise its quota (${quota ? `${quota} or ` : ''}request_percentage).`,
        evidence: [
          step(
            'The client is throttled',
            'The broker tells the client to wait.',
            ...endsOf(frames).map((one) => inFrame(one, 'body.ThrottleTimeMs')),
          ),
        ],
        explains: (other) =>
          other.code === 'consumer-lag' &&
          apiKey !== API.Produce &&
          other.client === session.client &&
          isWithinMargin(other, list.time(frames[0]!), list.time(frames.at(-1)!)),
      }),
    }))
  },
})
