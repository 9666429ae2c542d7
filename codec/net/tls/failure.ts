/** Tells from the order and sizes of records whether a handshake failed, also where they cannot be decrypted. */
import type { TlsFailure } from '../byte-stream.ts'

type Side = TlsFailure['by']

/** An encrypted alert has 23 to 31 bytes, and 40 with Java's padding. A Finished message or a Kafka frame has at least 36. */
const isAlertSize = (length: number): boolean => length < 36 || length === 40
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
  #hasBrokerRecord = false

  takeAlert(by: Side, alert: number | undefined): void {
    if (alert !== undefined && alert !== CLOSE_NOTIFY && alert !== USER_CANCELED)
      this.#readable ??= { by, alert, hasAlert: true }
  }

  takeEncrypted(by: Side, length: number): void {
    if (isAlertSize(length)) this.#firstAlert ??= by
    else if (by === 'client') {
      // An empty Certificate message is as small as an alert, but Finished follows it.
      if (this.#clientRecords === 0 && this.#firstAlert === 'client') this.#firstAlert = undefined
      this.#clientRecords++
    } else {
      this.#hasBrokerRecord = true
      this.#isServed ||= this.#clientRecords > 0
    }
  }

  /** `isWhole` is false if the handshake or any bytes are missing. */
  judge(isWhole: boolean, closedBy: Side | undefined): TlsFailure | undefined {
    if (this.#readable || !isWhole) return this.#readable
    const alert = this.#firstAlert
    if (this.#clientRecords === 0 && alert === 'client') return { by: 'client', hasAlert: true }
    // Node.js checks the certificate by itself, and closes without an alert: before its Finished message, or after it.
    const closer = this.#isServed ? closedBy : (alert ?? closedBy)
    if (this.#clientRecords <= 1 && this.#hasBrokerRecord && (alert === 'client' || closer === 'client'))
      return { by: 'client', hasAlert: false }
    if (this.#isServed || this.#clientRecords === 0) return undefined
    return (alert ?? closedBy) === 'broker' ? { by: 'broker', hasAlert: alert !== undefined } : undefined
  }
}
