/** Client and listener disagree about TLS or SASL. */
import { portOf } from '../../net/byte-stream.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { isTlsAlert } from '../outcome.ts'
import { HANDSHAKE_APIS, type Session } from '../summary/cluster.ts'
import { locateError } from './error-text.ts'
import { type Rule, settled } from './rule.ts'

/** A broker that rejects a request closes within this time, in microseconds. */
const PROMPT = 5e6
/** Lower ports belong to other services. */
const MIN_PORT = 1024

export const tlsRequired: Rule = ({ list, report }) => {
  const found = (session: Session, evidence: string): true => {
    session.isExplained = true
    const what = `${session.client} connects without TLS to ${session.broker}, which requires it: ${evidence}.`
    return report({ session, index: session.last }, session.broker, () =>
      settled('error', what, 'Set security.protocol to SSL or SASL_SSL, or use a plaintext listener.', 'size'),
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

export const tlsToPlaintext: Rule = ({ report }) => ({
  close(session) {
    const { connection, listener, broker } = session
    const isPlaintext = listener.hasPlaintext === true
    if (connection.protocol !== 'tls' || connection.isSilent !== true) return false
    if (!isPlaintext && (listener.hasTls === true || portOf(broker) < MIN_PORT)) return false
    const protocol =
      listener.security === 'sasl' ? 'SASL_PLAINTEXT' : listener.security ? 'PLAINTEXT' : 'PLAINTEXT or SASL_PLAINTEXT'
    return report({ session, index: -1 }, broker, () =>
      settled(
        'error',
        `A client at ${session.host} uses TLS with ${broker}, which is ${isPlaintext ? '' : 'likely '}a plaintext listener: the broker closed the connection after the ClientHello.`,
        `Set security.protocol to ${protocol}, or put a TLS listener into bootstrap.servers.`,
      ),
    )
  },
})

export const saslNotEnabled: Rule = ({ report }) => ({
  error(frame, { code, name }) {
    const { session } = frame
    if (frame.apiKey !== API.SaslHandshake || code !== ERROR.ILLEGAL_SASL_STATE || session.listener.security === 'sasl')
      return false
    session.isExplained = true
    return report(frame, session.broker, () =>
      settled(
        'error',
        `${session.client} tries SASL on ${session.broker}, where it is not enabled (${name}).`,
        `Set security.protocol to ${session.connection.tls ? 'SSL' : 'PLAINTEXT (SSL with TLS)'}, or put a SASL listener into bootstrap.servers.`,
        'body.ErrorCode',
      ),
    )
  },
})

const CHECK_CREDENTIALS = 'Check the credentials in sasl.jaas.config (librdkafka: sasl.username and sasl.password).'

export const saslFailed: Rule = ({ list, report }) => ({
  error(frame, { code, name }) {
    if (code !== ERROR.SASL_AUTHENTICATION_FAILED && code !== ERROR.UNSUPPORTED_SASL_MECHANISM) return false
    if (!HANDSHAKE_APIS.includes(frame.apiKey)) return false
    const { session } = frame
    session.isExplained = true
    return report(frame, name, () => {
      const { path, quote } = locateError(frame, code)
      const { mechanisms } = bodyOf<{ mechanisms: string[] }>(frame)
      const advice = mechanisms
        ? `Set sasl.mechanism to ${mechanisms.join(' or ') || 'an enabled mechanism'}, or extend the broker's sasl.enabled.mechanisms.`
        : CHECK_CREDENTIALS
      return settled(
        'error',
        `${session.client} failed SASL authentication at ${session.broker} (${name}).${quote}`,
        advice,
        path,
      )
    })
  },
  // After SaslHandshake v0 there is no response that could carry an error.
  close(session) {
    const { last, client, broker } = session
    if (last < 0 || list.isResponse(last)) return false
    if (list.kind(last) !== 'sasl-token' && list.apiKey(last) !== API.SaslAuthenticate) return false
    return report({ session, index: last }, '', () =>
      settled(
        'error',
        `${client} likely failed SASL authentication: ${broker} closed the connection after its token.`,
        CHECK_CREDENTIALS,
      ),
    )
  },
})

export const saslRequired: Rule = ({ list, cluster, report }) => {
  const found = (session: Session, index: number, evidence: string, path: string | undefined): true => {
    const likely = session.listener.security === 'sasl' ? '' : 'likely '
    session.isExplained = true
    return report({ session, index }, session.broker, () =>
      settled(
        'error',
        `${session.client} does not authenticate, but ${session.broker} ${likely}requires SASL: ${evidence}.`,
        `Set security.protocol to ${session.connection.tls ? 'SASL_SSL' : 'SASL_PLAINTEXT (SASL_SSL with TLS)'}, with sasl.mechanism and credentials.`,
        path,
      ),
    )
  }
  return {
    error: (frame, { code, name }) =>
      code === ERROR.ILLEGAL_SASL_STATE &&
      !HANDSHAKE_APIS.includes(frame.apiKey) &&
      found(frame.session, frame.index, `the broker responded with ${name}`, locateError(frame, code).path),
    close(session, time) {
      const request = cluster.oldestPending(session)
      if (request < 0 || session.hasSasl || session.hasWorked || time - list.time(request) > PROMPT) return false
      const apiKey = list.apiKey(request)
      const { security } = session.listener
      // In a capture that begins later, the login is missing for another reason.
      const isStart =
        apiKey === API.Metadata || (list.apiKey(session.first) === API.ApiVersions && apiKey !== API.ApiVersions)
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
