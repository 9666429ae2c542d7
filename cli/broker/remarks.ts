/** Words connection errors for users, and reports each only once until its cause is gone. */
import type { PeerCertificate } from 'node:tls'
import type { TlsOptions } from './broker-link.ts'

const UNTRUSTED = 'its certificate is not trusted. Pass its CA certificate with --ca'
const WITHOUT_TLS = 'it does not seem to use TLS. If so, leave out --tls, and SSL:// or SASL_SSL:// before the address'

/** Other errors keep their own message. */
const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ENOTFOUND: 'the host name does not resolve',
  EAI_AGAIN: 'the DNS lookup failed',
  EADDRINUSE: 'the port is already in use',
  EADDRNOTAVAIL: 'this machine does not have this address',
  EACCES: 'permission denied for this port',
}

/** The same for connections with TLS, with the option that helps. */
const TLS_REASONS: Readonly<Record<string, string>> = {
  // Kafka closes the connection; other programs respond in plaintext.
  ECONNRESET: WITHOUT_TLS,
  ERR_SSL_WRONG_VERSION_NUMBER: WITHOUT_TLS,
  DEPTH_ZERO_SELF_SIGNED_CERT: UNTRUSTED,
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED,
  ERR_TLS_CERT_ALTNAME_INVALID: 'its certificate is for another name. Choose one of its names with --servername',
}

/** The TLS alerts about a client certificate. Java sends the same ones if there is no certificate. */
const CERTIFICATE_ALERT = /_ALERT_(?:.*CERTIFICATE|UNKNOWN_CA)/

/** `tls` has the options of the connection, if it uses TLS. */
export function describeSocketError(error: unknown, tls?: TlsOptions): string {
  if (!(error instanceof Error)) return String(error)
  const { code = '', cert } = error as NodeJS.ErrnoException & { cert?: PeerCertificate }
  if (tls && CERTIFICATE_ALERT.test(code))
    return tls.cert === undefined
      ? 'it requires a client certificate; see --cert and --key'
      : 'it does not accept the certificate of --cert'
  const names = cert?.subjectaltname === undefined ? '' : ` (${cert.subjectaltname})`
  const reason = (tls && TLS_REASONS[code]) ?? REASONS[code] ?? (error.message || code)
  return `${reason}${names}`
}

export class RemarkLog {
  readonly #report: (text: string) => void
  readonly #lastTexts = new Map<string, string>()

  constructor(report: (text: string) => void) {
    this.#report = report
  }

  /** Reports the text, unless it was the last one for this subject. */
  report(subject: string, text: string): void {
    if (this.#lastTexts.get(subject) === text) return
    this.#lastTexts.set(subject, text)
    this.#report(text)
  }

  /** Lets the subject's last text be reported again. */
  forget(subject: string): void {
    this.#lastTexts.delete(subject)
  }
}
