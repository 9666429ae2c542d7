/** A stage that decrypts a connection if it starts with a TLS record. Other connections pass unchanged. */
import { concat } from '../../bytes/byte-arrays.ts'
import {
  type ByteStream,
  type Connection,
  type Origin,
  otherPeer,
  type Peer,
  type PeerClose,
  PEERS,
  type TlsFailure,
  type TlsProblem,
} from '../byte-stream.ts'
import { TlsDirection } from './direction.ts'
import { CLIENT_HELLO, Handshake, SERVER_HELLO } from './handshake.ts'
import type { KeyLog } from './key-log.ts'
import { RecordIndex } from './record-index.ts'
import type { TlsCrypto } from './record-key.ts'
import { HANDSHAKE, HEADER_LENGTH, isRecordType, recordLengthAt } from './record-splitter.ts'

type Side = TlsFailure['by']

/** An encrypted alert has 23 to 31 bytes, and 40 with Java's padding. A Finished message or a Kafka frame has at least 36. */
const isAlertSize = (length: number): boolean => length < 36 || length === 40
/** These two end a connection without an error (RFC 8446, section 6.1). */
const CLOSE_NOTIFY = 0
const USER_CANCELED = 90

/** Infers from the order and sizes of records whether a handshake failed, even if they cannot be decrypted. */
export class FailureDetector {
  #readable: TlsFailure | undefined
  /** The side that first sent an encrypted record that can only be an alert. */
  #firstAlert: Side | undefined
  /** Encrypted records of the client that are more than an alert, and whether the broker has sent one after the first. */
  #clientRecords = 0
  #isServed = false
  #hasBrokerRecord = false

  addAlert(by: Side, alert: number | undefined): void {
    if (alert !== undefined && alert !== CLOSE_NOTIFY && alert !== USER_CANCELED)
      this.#readable ??= { by, alert, hasAlert: true }
  }

  addEncrypted(by: Side, length: number): void {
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

export interface Decryption {
  readonly keys: KeyLog
  /** The cipher implementations. Without them nothing is decrypted. */
  readonly crypto?: TlsCrypto | undefined
  /** Receives an index of each peer's records, for reading frames again. */
  readonly indexes?: Map<Connection, readonly [RecordIndex, RecordIndex]> | undefined
}

export class TlsStage implements ByteStream {
  readonly #next: ByteStream
  readonly #connection: Connection
  readonly #decryption: Decryption
  /** The next stage, or a TLS session in front of it. Undefined until the first bytes decide. */
  #target: Omit<ByteStream, 'begin'> | undefined
  #held: { readonly peer: Peer; readonly data: Uint8Array; readonly origin: Origin } | undefined

  constructor(next: ByteStream, connection: Connection, decryption: Decryption) {
    this.#next = next
    this.#connection = connection
    this.#decryption = decryption
  }

  begin(client: Peer): void {
    this.#next.begin(client)
  }

  push(peer: Peer, data: Uint8Array, start: number, end: number, origin: Origin): void {
    if (!this.#target) {
      const held = this.#held
      if (held ? held.peer !== peer : !isRecordType(data[start]!)) this.#choose(this.#next)
      else {
        const fresh = data.subarray(start, Math.min(end, start + HEADER_LENGTH + 1))
        const head = concat(held ? [held.data, fresh] : [fresh])
        if (head.length > HEADER_LENGTH) this.#choose(this.#startSession(peer, head) ?? this.#next)
        else this.#held = { peer, data: head, origin: held?.origin ?? { ...origin } }
      }
    }
    this.#target?.push(peer, data, start, end, origin)
  }

  miss(peer: Peer, length: number, time: number): void {
    this.#flush().miss(peer, length, time)
  }

  end(time: number, close?: PeerClose): void {
    this.#flush().end(time, close)
  }

  #flush(): Omit<ByteStream, 'begin'> {
    if (this.#held) this.#choose(this.#next)
    return this.#target ?? this.#next
  }

  #choose(target: Omit<ByteStream, 'begin'>): void {
    const held = this.#held
    this.#target = target
    this.#held = undefined
    if (held) target.push(held.peer, held.data, 0, held.data.length, held.origin)
  }

  #startSession(peer: Peer, head: Uint8Array): Session | undefined {
    const message = head[0] === HANDSHAKE ? head[HEADER_LENGTH] : undefined
    const isHello = message === CLIENT_HELLO || message === SERVER_HELLO
    // A connection that was captured too late is held back too, so that no ciphertext is taken for a frame.
    if (recordLengthAt(head, 0, isHello) === 0) return undefined
    const opener = this.#connection.client
    const client = !isHello ? (opener ?? peer) : message === CLIENT_HELLO ? peer : otherPeer(peer)
    if (isHello) this.#next.begin(client)
    const lateStart = opener === undefined ? 'no-handshake' : 'packets-missing'
    return new Session(
      this.#next,
      this.#connection,
      this.#decryption,
      client,
      message === CLIENT_HELLO ? undefined : lateStart,
    )
  }
}

class Session {
  readonly #handshake: Handshake
  readonly #directions: readonly TlsDirection[]
  readonly #failure = new FailureDetector()
  #hasServerData = false
  #firstAlert: PeerClose | undefined

  constructor(
    readonly next: ByteStream,
    readonly connection: Connection,
    { keys, crypto, indexes }: Decryption,
    readonly client: Peer,
    /** Why it does not start with a ClientHello. */
    readonly lateStart: TlsProblem | undefined,
  ) {
    const handshake = (this.#handshake = new Handshake(keys))
    const onAlert = (peer: Peer, time: number, alert: number | undefined): void => {
      this.#firstAlert ??= { peer, time, reset: false }
      if (!this.#directions.some((one) => one.hasPlaintext)) this.#failure.addAlert(this.#sideOf(peer), alert)
    }
    const onEncrypted = (peer: Peer, length: number): void => this.#failure.addEncrypted(this.#sideOf(peer), length)
    if (crypto) indexes?.set(connection, [new RecordIndex(), new RecordIndex()])
    this.#directions = PEERS.map((peer) => {
      const role = peer === client ? 'CLIENT' : 'SERVER'
      return new TlsDirection({
        peer,
        role,
        handshake,
        crypto,
        next,
        onAlert,
        onEncrypted,
        index: indexes?.get(connection)?.[peer],
      })
    })
    connection.tls = { failedRecords: 0 }
  }

  push(peer: Peer, data: Uint8Array, start: number, end: number, origin: Origin): void {
    this.#hasServerData ||= peer !== this.client
    this.#directions[peer]!.splitter.push(data, start, end, origin)
  }

  miss(peer: Peer, length: number, time: number): void {
    this.#hasServerData ||= peer !== this.client
    this.#directions[peer]!.splitter.miss(length, time)
  }

  end(time: number, close?: PeerClose): void {
    const { connection } = this
    for (const direction of this.#directions) direction.end(time)
    const isWhole = !this.lateStart && !this.#directions.some((one) => one.hasGap || one.hasPlaintext)
    // A client also sends an alert when a plaintext listener closes the connection.
    const failure = this.#hasServerData ? this.#failure.judge(isWhole, close && this.#sideOf(close.peer)) : undefined
    const problem = failure?.hasAlert === true ? 'handshake-failed' : this.#findProblem()
    const failedRecords = problem ? 0 : this.#directions.reduce((sum, one) => sum + one.failedRecords, 0)
    connection.tls = { problem, failure, failedRecords, unsupported: this.#handshake.unsupported }
    if (problem) connection.protocol = 'tls'
    if (problem && !this.lateStart && !this.#hasServerData) connection.isSilent = true
    // The side that receives close_notify can be the first to send a FIN.
    const alert = this.#firstAlert
    this.next.end(time, close && alert && alert.peer !== close.peer && alert.time <= close.time ? alert : close)
  }

  #sideOf(peer: Peer): TlsFailure['by'] {
    return peer === this.client ? 'client' : 'broker'
  }

  #findProblem(): TlsProblem | undefined {
    const either = (test: (direction: TlsDirection) => boolean): boolean => this.#directions.some(test)
    if (either((one) => one.hasPlaintext)) return undefined
    if (this.#handshake.unsupported !== undefined) return 'unsupported'
    if (this.lateStart && !this.#handshake.hasHellos) return this.lateStart
    const hasGap = either((one) => one.hasGap)
    if (!this.#handshake.hasHellos || !either((one) => one.isEncrypted))
      return hasGap
        ? 'packets-missing'
        : this.#firstAlert
          ? 'handshake-failed'
          : this.#hasServerData && !this.#handshake.hasHellos
            ? 'no-handshake'
            : 'handshake-unfinished'
    if (!either((one) => one.keys !== undefined)) return 'no-key'
    const hasOpened = either((one) => one.hasOpened)
    if (either((one) => one.failedRecords > 0) && !(hasGap && hasOpened)) return 'wrong-key'
    return hasGap ? 'packets-missing' : hasOpened ? undefined : 'wrong-key'
  }
}
