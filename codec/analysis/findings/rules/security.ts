/** Client and listener disagree about TLS or SASL. */
import { utf8Decode } from '../../../bytes/utf8.ts'
import { capitalise, formatDuration } from '../../../bytes/quantities.ts'
import { portOf } from '../../../net/byte-stream.ts'
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import { bodyOf } from '../../../conversation/message-body.ts'
import { isTlsAlert } from '../../facts/frame-facts.ts'
import { type Session } from '../../model/parties.ts'
import { locateError } from './error-text.ts'
import { allClients, failureDraft, type FindingRule, isReconnectSymptom, type SeenFrame } from '../rule.ts'
import { familyOf, hasSetting, settingOf } from './settings.ts'
import { isHandshake } from '../../api-traits.ts'
import { closeOf, inFrame, openingOf, step } from '../evidence.ts'
import type { FindingDraft } from '../finding.ts'
import { keptAllOn, sawFramesOn } from '../../model/sight.ts'

/** A broker that rejects a request closes within this time. */
const MAX_REJECT_DELAY_MICROS = 5e6
/** Lower ports belong to other services. */
const MIN_PORT = 1024

/** Some clients have one setting for TLS and SASL, others one for each. */
const useProtocol = ({ party }: Session, protocol: string, otherwise: string): string =>
  hasSetting(party, 'securityProtocol') ? `Set ${settingOf(party, 'securityProtocol')} to ${protocol}` : otherwise

export const tlsRequired: FindingRule = ({ list, listenerOf, report }) => {
  const found = (session: Session, evidence: string): true => {
    session.isExplained = true
    const what = (): string =>
      `${session.client} connects without TLS to ${listenerOf(session)}, which requires it: ${evidence}.`
    return report({ session, index: session.last }, session.broker, () =>
      failureDraft({
        what,
        alike: allClients('connected without TLS to a listener that requires it'),
        advice: `${useProtocol(session, 'SSL or SASL_SSL', 'Turn on TLS')}, or use a plaintext listener.`,
        evidence: [
          step('A plaintext request', `${session.client} sends a request without TLS.`, inFrame(session.first, 'size')),
          step(
            "The broker's reaction",
            `${capitalise(evidence)}.`,
            session.last > session.first && inFrame(session.last, 'size'),
            closeOf(session),
          ),
        ],
        path: 'size',
      }),
    )
  }
  return {
    end(session) {
      if (session.last >= 0 && isTlsAlert(list, session.last)) found(session, 'the broker responded with a TLS alert')
    },
    close: (session) =>
      session.last >= 0 &&
      !session.connection.tls &&
      session.listener.hasTls === true &&
      session.listener.hasPlaintext !== true &&
      found(session, 'the broker closed the connection, and speaks TLS to others on this port'),
  }
}

export const tlsToPlaintext: FindingRule = ({ listenerOf, report }) => ({
  close(session) {
    const { connection, listener, broker } = session
    if (connection.protocol !== 'tls' || connection.isSilent !== true) return false
    const mayBePlaintext = (): boolean =>
      listener.hasPlaintext === true || (listener.hasTls !== true && portOf(broker) >= MIN_PORT)
    // In live traffic, later connections can still show what the listener speaks.
    const judge: FindingDraft['judge'] = (frames, sight) =>
      mayBePlaintext() ? draftTlsToPlaintext(session, listenerOf(session)).judge(frames, sight) : undefined
    return mayBePlaintext() && report({ session, index: -1 }, broker, () => ({ judge }))
  },
})

function draftTlsToPlaintext(session: Session, listenerName: string): FindingDraft {
  const { security, hasPlaintext } = session.listener
  const protocol = security === 'sasl' ? 'SASL_PLAINTEXT' : security ? 'PLAINTEXT' : 'PLAINTEXT or SASL_PLAINTEXT'
  return failureDraft({
    what: () =>
      `A client at ${session.host} uses TLS with ${listenerName}, which is ${hasPlaintext ? '' : 'likely '}a plaintext listener: the broker closed the connection after the ClientHello.`,
    alike: allClients('used TLS with a listener that likely has none'),
    advice: `Connect with the security protocol ${protocol}, or to a TLS listener.`,
    evidence: [
      step('The client starts TLS', 'The client connects, and sends a TLS ClientHello.', openingOf(session)),
      step('The connection is closed', 'The broker closes the connection without sending a byte.', closeOf(session)),
    ],
  })
}

export const saslNotEnabled: FindingRule = ({ listenerOf, report }) => ({
  error(frame, { code, name }) {
    const { session } = frame
    if (frame.apiKey !== API.SaslHandshake || code !== ERROR.ILLEGAL_SASL_STATE || session.listener.security === 'sasl')
      return false
    session.isExplained = true
    return report(frame, session.broker, () =>
      failureDraft({
        alike: allClients('tried SASL on a listener without it'),
        what: () => `${session.client} tries SASL on ${listenerOf(session)}, where it is not enabled (${name}).`,
        advice: `${useProtocol(session, session.connection.tls ? 'SSL' : 'PLAINTEXT', 'Turn off SASL')}, or connect to a SASL listener.`,
        evidence: [
          step(
            'The mechanism is refused',
            `SaslHandshake gets ${name}.`,
            inFrame(frame.request, 'body.Mechanism'),
            inFrame(frame.index, 'body.ErrorCode'),
          ),
        ],
        path: 'body.ErrorCode',
      }),
    )
  },
})

const checkCredentials = ({ party }: Session): string => `Check the credentials in ${settingOf(party, 'password')}.`

/** The nonce of the server's first SCRAM message, or of the client's last (RFC 5802). */
const nonceIn = (frame: SeenFrame): string | undefined =>
  /^(?:c=[^,]*,)?r=([^,]+),/.exec(
    utf8Decode(bodyOf<{ authBytes: Uint8Array }>(frame).authBytes ?? new Uint8Array(0)),
  )?.[1]

export const saslFailed: FindingRule = ({ list, listenerOf, report }) => {
  const nonces = new WeakMap<Session, { readonly nonce: string; readonly frame: number }>()
  const hasOtherNonce = new WeakSet<Session>()
  return {
    apis: [API.SaslAuthenticate],
    request(frame) {
      const [sent, received] = [nonceIn(frame), nonces.get(frame.session)?.nonce]
      if (sent !== undefined && received !== undefined && sent !== received) hasOtherNonce.add(frame.session)
    },
    response(frame) {
      const nonce = nonceIn(frame)
      if (nonce !== undefined) nonces.set(frame.session, { nonce, frame: frame.index })
    },
    error(frame, { code, name }) {
      if (code !== ERROR.SASL_AUTHENTICATION_FAILED && code !== ERROR.UNSUPPORTED_SASL_MECHANISM) return false
      if (!isHandshake(frame.apiKey)) return false
      const { session } = frame
      const { client, party } = session
      session.isExplained = true
      if (hasOtherNonce.has(session))
        return report({ session, index: frame.request }, 'nonce', () =>
          failureDraft({
            alike: allClients('failed SASL authentication over the SCRAM nonce'),
            what: () =>
              `${client} failed SCRAM authentication at ${listenerOf(session)}: it returns another nonce than the broker sent, so its password was not checked.`,
            advice:
              familyOf(party) === 'librdkafka'
                ? 'Upgrade librdkafka to 2.6.1 or later. Older versions repeat their own nonce, which newer brokers refuse.'
                : 'Correct or upgrade the client: RFC 5802 requires the same nonce.',
            evidence: [
              step(
                "The broker's nonce",
                'The broker sends a nonce.',
                inFrame(nonces.get(session)!.frame, 'body.AuthBytes.nonce'),
              ),
              step(
                "The client's nonce differs",
                `${client} returns another one.`,
                inFrame(frame.request, 'body.AuthBytes.nonce'),
              ),
              step('Authentication fails', `The broker responds with ${name}.`, inFrame(frame.index, 'body.ErrorCode')),
            ],
            path: 'body.AuthBytes',
          }),
        )
      return report(frame, name, () => {
        const { path, quote } = locateError(frame, code)
        const { mechanisms } = bodyOf<{ mechanisms: string[] }>(frame)
        const advice = mechanisms
          ? `Set ${settingOf(party, 'saslMechanism')} to ${mechanisms.join(' or ') || 'an enabled mechanism'}, or extend the broker's sasl.enabled.mechanisms.`
          : checkCredentials(session)
        return failureDraft({
          alike: allClients(`failed SASL authentication with ${name}`),
          what: () => `${client} failed SASL authentication at ${listenerOf(session)} (${name}).${quote}`,
          advice,
          evidence: [
            step(
              'Authentication fails',
              `${apiName(frame.apiKey)} gets ${name}.`,
              inFrame(frame.request),
              inFrame(frame.index, path),
            ),
          ],
          path,
        })
      })
    },
    // After SaslHandshake v0 there is no response that could carry an error.
    close(session) {
      const { last, client } = session
      if (last < 0 || list.isResponse(last)) return false
      if (list.kind(last) !== 'sasl-token' && list.apiKey(last) !== API.SaslAuthenticate) return false
      return report({ session, index: last }, '', () =>
        failureDraft({
          alike: allClients('likely failed SASL authentication'),
          what: () =>
            `${client} likely failed SASL authentication: ${listenerOf(session)} closed the connection after its token.`,
          advice: checkCredentials(session),
          evidence: [
            step('A SASL token is sent', `${client} sends a SASL token.`, inFrame(last)),
            step('The connection is closed', 'The broker closes the connection.', closeOf(session)),
          ],
        }),
      )
    },
  }
}

/** The broker starts the lifetime a little before its response is captured. */
const LIFETIME_SHARE = 0.98
const MIN_LIFETIME_MICROS = 1e6
const MAX_EXPIRY_DELAY_MICROS = 200_000

export const saslSessionExpired: FindingRule = ({ list, model: { parties }, listenerOf, report }) => ({
  // A broker notices it at the next request (KIP-368).
  close(session, time) {
    const { login, last, client } = session
    if (!login || login.lifetime === 0 || list.isResponse(last) || time - list.time(last) > MAX_EXPIRY_DELAY_MICROS)
      return false
    if (!keptAllOn(session, login.time, time, [API.SaslAuthenticate])) return false
    const { lifetime } = login
    if (time - login.time < (lifetime === undefined ? MIN_LIFETIME_MICROS : LIFETIME_SHARE * lifetime)) return false
    report({ session, index: Math.max(login.frame, list.first) }, '', () => ({
      path: lifetime === undefined ? 'body.ErrorCode' : 'body.SessionLifetimeMs',
      judge(frames) {
        const closes = frames.map((frame) => parties.sessionOf(list.connection(frame)).connection.closed!.time)
        const end = closes.reduce((a, b) => Math.max(a, b))
        const age = closes.reduce((min, close, i) => Math.min(min, close - list.time(frames[i]!)), Infinity)
        // Connections that all close at one time have another cause.
        if (lifetime === undefined && closes.every((close) => end - close < MIN_LIFETIME_MICROS)) return undefined
        return {
          severity: 'warning',
          outcome: 'failed',
          end,
          what:
            lifetime === undefined
              ? `${client} cannot re-authenticate, and its SASL sessions likely expire: ${listenerOf(session)} closes its connections at the first request after a lifetime of about ${formatDuration(age)}.`
              : `${client} does not re-authenticate: ${listenerOf(session)} closed its connection when its SASL session had expired, after a lifetime of ${formatDuration(lifetime)}.`,
          advice:
            "Upgrade to a client that re-authenticates (KIP-368), or raise the broker's connections.max.reauth.ms.",
          evidence: [
            step(
              'The session begins',
              `${client} authenticates.`,
              inFrame(login.frame, lifetime === undefined ? 'body.ErrorCode' : 'body.SessionLifetimeMs'),
            ),
            step(
              'The connection is closed',
              `${formatDuration(time - login.time)} later, the broker closes the connection at a request.`,
              inFrame(last),
              closeOf(session),
            ),
          ],
          alike: allClients('did not re-authenticate'),
          explains: isReconnectSymptom,
        }
      },
    }))
    // The close stays a finding of its own, as an effect.
    return false
  },
})

export const saslRequired: FindingRule = ({ list, model: { parties }, listenerOf, report }) => {
  const found = (session: Session, index: number, evidence: string, path: string | undefined): true => {
    const likely = session.listener.security === 'sasl' ? '' : 'likely '
    session.isExplained = true
    const draft = failureDraft({
      alike: allClients(`did not authenticate on a listener that ${likely}requires SASL`),
      what: () =>
        `${session.client} does not authenticate, but ${listenerOf(session)} ${likely}requires SASL: ${evidence}.`,
      advice: `${useProtocol(session, session.connection.tls ? 'SASL_SSL' : 'SASL_PLAINTEXT', 'Turn on SASL')}, with a mechanism and credentials.`,
      evidence: [
        step('The client skips SASL', `${session.client} begins its connection without SASL.`, inFrame(session.first)),
        step("The broker's reaction", `${capitalise(evidence)}.`, inFrame(index, path), closeOf(session)),
      ],
      path,
    })
    // A broker that is stopping closes new connections too. Later traffic tells them apart.
    const isRefuted = (): boolean =>
      likely !== '' &&
      path === 'header.apiKey' &&
      (session.listener.security === 'plaintext' ||
        parties.sessions.some(
          ({ listener, connection }) => listener === session.listener && connection.failure === 'refused',
        ))
    return report({ session, index }, session.broker, () => ({
      path,
      judge: (frames, sight) => (isRefuted() ? undefined : draft.judge(frames, sight)),
    }))
  }
  return {
    error: (frame, { code, name }) =>
      code === ERROR.ILLEGAL_SASL_STATE &&
      !isHandshake(frame.apiKey) &&
      found(frame.session, frame.index, `the broker responded with ${name}`, locateError(frame, code).path),
    close(session, time) {
      const request = parties.oldestPending(session)
      if (
        request < 0 ||
        !sawFramesOn(session, 0, time) ||
        !keptAllOn(session, 0, time, (apiKey) => apiKey !== API.ApiVersions) ||
        session.hasSasl ||
        session.hasWorked ||
        time - list.time(request) > MAX_REJECT_DELAY_MICROS
      )
        return false
      const apiKey = list.apiKey(request)
      const { security, versions } = session.listener
      const lacksSasl = versions?.every((api) => api.apiKey !== API.SaslHandshake) === true
      const mayLackSasl = !versions && session.connection.gaps !== undefined
      if ((lacksSasl || mayLackSasl) && security !== 'sasl') return false
      // In a capture that begins later, the login is missing for another reason.
      const isFromStart = session.connection.time !== list.time(session.first) && !session.connection.isOlderThanCapture
      const isStart =
        (apiKey === API.Metadata && isFromStart) ||
        (list.apiKey(session.first) === API.ApiVersions && apiKey !== API.ApiVersions)
      const isLikely =
        security === 'sasl' || (security === undefined && (apiKey === API.Metadata || apiKey === API.FindCoordinator))
      return (
        isStart &&
        isLikely &&
        found(session, request, `the broker closed the connection after ${apiName(apiKey)}`, 'header.apiKey')
      )
    },
  }
}
