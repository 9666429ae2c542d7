/** TLS handshakes that fail. Up to TLS 1.2 the alert is readable; in TLS 1.3 it mostly is not. */
import { setBounded } from '../../../conversation/bounded-collections.ts'
import { capitalise, formatCount, formatNames } from '../../../bytes/quantities.ts'
import type { TlsFailure } from '../../../net/byte-stream.ts'
import type { Session } from '../../model/parties.ts'
import { allClients, type FindingRule } from '../rule.ts'
import { type Claims, closeOf, openingOf, step } from '../evidence.ts'

interface Alert {
  readonly name: string
  /** Completes "rejects the certificate of ...". Undefined if it is not about a certificate. */
  readonly certificate?: string
  readonly advice?: string
}

const TRUST_ADVICE = "Add the CA that signed the certificate to the other side's trust store."

/** RFC 8446, section 6.2. */
const ALERTS: Readonly<Record<number, Alert>> = {
  40: {
    name: 'handshake_failure',
    advice: 'Check for a common cipher suite, and whether the listener requires a client certificate.',
  },
  42: {
    name: 'bad_certificate',
    certificate: 'it is missing, not trusted or not valid for this host',
    advice: "Check the certificate's names, dates and CA.",
  },
  43: { name: 'unsupported_certificate', certificate: 'its type or key usage is unsupported' },
  44: { name: 'certificate_revoked', certificate: 'it is revoked', advice: 'Replace it.' },
  45: {
    name: 'certificate_expired',
    certificate: 'it has expired or is not valid yet',
    advice: 'Renew the certificate, and check both clocks.',
  },
  46: {
    name: 'certificate_unknown',
    certificate: 'it does not trust it, or it has expired or names another host',
    advice: "Check the certificate's CA, dates and names.",
  },
  48: { name: 'unknown_ca', certificate: 'it does not trust its CA', advice: TRUST_ADVICE },
  70: {
    name: 'protocol_version',
    advice: "Enable a TLS version on the client that is in the broker's ssl.enabled.protocols.",
  },
  71: { name: 'insufficient_security', advice: 'Enable stronger cipher suites.' },
  80: { name: 'internal_error' },
  112: { name: 'unrecognized_name', advice: 'Check the host name that the client sends as SNI.' },
  116: {
    name: 'certificate_required',
    certificate: 'there is none',
    advice: 'Give the client a certificate: the listener has ssl.client.auth=required.',
  },
}

/** `alert 45, certificate_expired`, if the number can be read. */
export function nameAlert({ alert }: TlsFailure): string {
  if (alert === undefined) return 'encrypted alert'
  return [`alert ${alert}`, ALERTS[alert]?.name].filter(Boolean).join(', ')
}

function describe(
  { host }: Session,
  listeners: readonly string[],
  { by, alert: code, hasAlert }: TlsFailure,
  count: number,
): [what: string, advice: string] {
  const listener = formatNames(listeners)
  const s = by === 'broker' && listeners.length > 1 ? '' : 's'
  const client = `a client at ${host}`
  const alert = code === undefined ? undefined : (ALERTS[code] ?? { name: `number ${code}` })
  const [sender, receiver] = by === 'client' ? [`A client at ${host}`, listener] : [capitalise(listener), client]
  const see = `The log of the ${by} has the reason.`
  if (alert?.certificate !== undefined)
    return [
      `${sender} reject${s} the certificate of ${receiver}: ${alert.certificate} (TLS alert ${alert.name}).`,
      alert.advice ?? see,
    ]
  if (alert)
    return [`${sender} end${s} the TLS handshake with ${receiver} by the alert ${alert.name}.`, alert.advice ?? see]
  return by === 'client'
    ? [
        `${sender} ends the TLS handshake with ${listener} after it has got the certificate, which it likely does not trust. ${hasAlert ? 'The alert is encrypted' : 'It sends no request'}.`,
        "Check the certificate's CA, dates and names. The client's log has the reason.",
      ]
    : [
        `${sender} end${s} ${count === 1 ? 'a TLS connection' : formatCount(count, 'TLS connection')} of ${client} right after the handshake. ${s ? 'It' : 'Each'} likely requires a client certificate, or does not trust the one that it got.`,
        "Check the client's certificate against the broker's ssl.client.auth and trust store.",
      ]
}

const MIN_REPEATS = 3

/** What one connection shows of an alert. */
function describeAlert({ host, broker }: Session, failure: TlsFailure): string {
  const [sender, receiver] =
    failure.by === 'client' ? [`The client at ${host}`, broker] : [broker, `the client at ${host}`]
  return failure.alert === undefined
    ? `${sender} sends ${receiver} an encrypted record whose size is that of a TLS alert. Its number cannot be read without a key log.`
    : `${sender} sends ${receiver} TLS ${nameAlert(failure)}.`
}

function proveFailures(what: string, sessions: readonly Session[]): Claims {
  const [first, last] = [sessions[0]!, sessions.at(-1)!]
  const failure = first.connection.tls!.failure!
  const [title, text] = failure.hasAlert
    ? [`The ${failure.by} sends an alert`, describeAlert(first, failure)]
    : ['TLS fails', what]
  const repeats = `${formatCount(sessions.length, 'connection')} fail in this way. This is the last of them.`
  return [
    step(title, text, openingOf(first), closeOf(first)),
    sessions.length > 1 && step('The failure repeats', repeats, openingOf(last), closeOf(last)),
  ]
}

export const tlsFailed: FindingRule = ({ list, model, listenerOf, report }) => {
  /** Hosts and listeners with a connection that got beyond the handshake. */
  const served = new Map<string, true>()
  return {
    end(session) {
      const { tls, closed, isSilent } = session.connection
      const failure = tls?.failure
      const pair = `${session.host} ${session.broker}`
      if (tls && !failure && isSilent !== true) setBounded(served, pair, true)
      if (!failure) return
      session.isExplained = true
      const key = [session.host, failure.by, failure.alert].join()
      const judge = (positions: readonly number[]) => {
        // Without a readable alert, it can be a broker that was stopping, or a health check.
        const isDoubtful = failure.hasAlert
          ? failure.by === 'broker' && served.has(pair) && positions.length < MIN_REPEATS
          : served.has(pair) || positions.length < MIN_REPEATS
        if (failure.alert === undefined && isDoubtful) return undefined
        const sessions = positions.map((position) => model.parties.sessionOf(~position))
        const listeners = [...new Map(sessions.map((one) => [one.listener, one])).values()].map(listenerOf)
        const [what, advice] = describe(session, listeners, failure, positions.length)
        const subject = { kind: 'broker', name: session.broker } as const
        const end = list.connections[~positions.at(-1)!]?.closed?.time ?? closed?.time
        return {
          severity: 'error',
          outcome: 'failed',
          subject,
          what,
          advice,
          alike: { ...allClients('failed in the TLS handshake'), kind: [failure.by, failure.alert].join() },
          evidence: proveFailures(what, sessions),
          ...(end === undefined ? {} : { end }),
        } as const
      }
      report({ session, index: -1 }, key, () => ({ judge }), true)
    },
  }
}
