/** Tells from the order and sizes of records whether a handshake failed, also where they cannot be decrypted. */
import type { TlsFailure } from '../net/byte-stream.ts'

type Side = TlsFailure['by']

/** An encrypted alert of TLS 1.3 has 24 bytes, and 40 with Java's padding. A Finished message has at least 58. */
const MAX_ALERT_RECORD = 48
/** These two end a connection without an error (RFC 8446, section 6.1). */
const CLOSE_NOTIFY = 0
const USER_CANCELED = 90

export class FailureDetector {
  #readable: TlsFailure | undefined
  /** Who was the first to send an encrypted record that can only be an alert. */
  #firstAlert: Side | undefined
  /** Encrypted records of the client that are more than an alert, and whether the broker has sent one after the first. */
  #clientRecords = 0
  #isServed = false

  takeAlert(by: Side, alert: number | undefined): void {
    if (alert !== undefined && alert !== CLOSE_NOTIFY && alert !== USER_CANCELED)
      this.#readable ??= { by, alert, hasAlert: true }
  }

  takeEncrypted(by: Side, length: number): void {
    if (length <= MAX_ALERT_RECORD) this.#firstAlert ??= by
    else if (by === 'client') {
      // An empty Certificate message is as small as an alert, but Finished follows it.
      if (this.#clientRecords === 0 && this.#firstAlert === 'client') this.#firstAlert = undefined
      this.#clientRecords++
    } else this.#isServed ||= this.#clientRecords > 0
  }

  /** `isWhole` is false if the handshake or any bytes are missing. */
  judge(isWhole: boolean, closedBy: Side | undefined): TlsFailure | undefined {
    if (this.#readable || !isWhole) return this.#readable
    const alert = this.#firstAlert
    // Node.js checks the certificate after the handshake, and then closes without a request.
    if (this.#clientRecords === 1 && (alert ?? closedBy) === 'client') return { by: 'client', hasAlert: false }
    if (this.#isServed) return undefined
    if (this.#clientRecords === 0) return alert === 'client' ? { by: 'client', hasAlert: true } : undefined
    return (alert ?? closedBy) === 'broker' ? { by: 'broker', hasAlert: alert !== undefined } : undefined
  }
}
